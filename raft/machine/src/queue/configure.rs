//! Configure: adopts the settings that the catalog holds for the queue.

use raft_types::Millis;

use super::backlog::Backlog;
use super::{ApplyContext, Queue};
use crate::Wake;
use crate::command::queue::{Configure, Outcomes, QueueAnswer};

/// What the machine must know of a queue's attributes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Settings {
    /// The version of the catalog's record; 0 before the first one was seen.
    pub(super) version: u64,
    pub(super) fifo: bool,
    pub(super) retention: Millis,
    pub(super) deduplicate_by_group: bool,
    /// How many partitions the queue has; 0 if only an older version has said anything.
    pub(super) partitions: u32,
}

impl Default for Settings {
    /// SQS's own defaults.
    fn default() -> Settings {
        Settings {
            version: 0,
            fifo: false,
            retention: Millis(4 * 24 * 60 * 60 * 1000),
            deduplicate_by_group: false,
            partitions: 1,
        }
    }
}

impl Queue {
    pub(super) fn configure(&mut self, context: ApplyContext, command: Configure) -> QueueAnswer {
        if command.version > self.settings.version {
            let was_fifo = self.settings.fifo;
            self.leave_gone();
            self.settings = Settings {
                version: command.version,
                fifo: command.fifo,
                retention: Millis(command.retention_ms),
                deduplicate_by_group: command.deduplicate_by_group,
                partitions: command.partitions,
            };
            self.wakes.insert(Wake::Settings);
            if was_fifo != command.fifo {
                let empty = Backlog::new(command.fifo, self.level);
                let backlog = std::mem::replace(&mut self.backlog, empty);
                self.backlog = backlog.into_kind(command.fifo, self.level);
            }
            self.drop_expired(context.now);
            self.judged_at = context.now;
            if let Some(delay_ms) = command.delay_ms.filter(|_| command.fifo) {
                self.redelay(context.now, Millis(delay_ms));
            }
        }
        QueueAnswer::Outcomes(Outcomes::default())
    }
}
