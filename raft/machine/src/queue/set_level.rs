//! SetLevel: from this entry on, the machine behaves by a higher level, on all replicas alike.

use super::Queue;
use crate::base::turn::Turn;
use crate::command::queue::{Outcomes, QueueAnswer, SetLevel};
use crate::level::Level;

impl Queue {
    pub(super) fn set_level(&mut self, command: SetLevel) -> QueueAnswer {
        let before = self.level;
        self.level = before.max(Level(command.to));
        self.backlog.order.set_level(self.level);
        if !before.is_set() {
            // Until now it was in no row, and replicas that were loaded may have another one.
            self.backlog.last_turn = Turn::of_sequence(self.next_sequence - 1);
        }
        QueueAnswer::Outcomes(Outcomes::default())
    }

    /// What the machine behaves by.
    pub fn level(&self) -> Level {
        self.level
    }
}
