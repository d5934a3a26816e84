//! Detects an idle replica, and closes it for parking. See `groups/parked.rs`.

use std::sync::atomic::Ordering;
use std::time::Duration;

use super::Group;
use super::entry::{decode_parked, encode_parked};
use super::types::log_id;
use crate::machine::ParkedMessages;
use crate::machine::queue::GroupLock;
use crate::types::LogIndex;
use crate::wal::{GroupLog, WalError};

/// The locks that the log keeps for a parked FIFO partition. Each takes under 200 bytes.
const PARKED_LOCKS_MAX: usize = 5;
/// A search for locks examines this many timers at either end.
const TIMERS_MAX: usize = 1_000;

/// The last entry of a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LastEntry {
    /// Its index.
    pub index: u64,
    /// Its term.
    pub term: u64,
}

impl LastEntry {
    /// The last entry that a snapshot includes; none if its header is invalid or above `level`.
    pub fn of_header(header: &[u8], level: crate::feature_level::Level) -> Option<LastEntry> {
        let id = super::wire::header_from(header, level).ok()?.0.last_log_id?;
        let (index, term) = (id.index, *id.leader_id);
        Some(LastEntry { index, term })
    }
}

impl Group {
    /// The last entry, if nothing is left to do here: all is applied, a checkpoint has it, and the
    /// machine waits for nothing.
    pub(crate) fn at_rest(&self) -> Option<LastEntry> {
        let last = self.last_if_applied()?;
        (self.replica.checkpointed() == last.index + 1).then_some(last)
    }

    /// Like `at_rest`, but requests a checkpoint if only that is missing.
    pub(crate) async fn rest(&self) -> Option<LastEntry> {
        self.last_if_applied()?;
        self.backpressure.note_parking();
        if self.at_rest().is_none() {
            // The fault check finds a stopped replica.
            let _ = self.checkpoint().await;
        }
        self.at_rest()
    }

    fn last_if_applied(&self) -> Option<LastEntry> {
        let (index, term) = self.last_entry()?;
        let is_applied = self.replica.view(|state| {
            let applied = state.applied.map(|id| (id.index, *id.leader_id));
            applied == Some((index, term))
        });
        let is_idle = self.proposer.waiting() == 0
            && !self.sends_snapshot()
            && !self.replica.is_checkpointing()
            && !self.replica.has_ended();
        (is_applied && is_idle && self.messages_to_park().is_some())
            .then_some(LastEntry { index, term })
    }

    /// Only a leader learns that a snapshot was installed. After it has stepped down, it would keep
    /// the group open until the sender times out.
    fn sends_snapshot(&self) -> bool {
        let senders = self.replica.senders();
        !senders.is_empty() && (self.leadership().leads || !senders.have_sent_all())
    }

    /// The machine's messages, if it waits for nothing. None if it has some and its time is ahead:
    /// while it is parked, that would stand still.
    pub(crate) fn messages_to_park(&self) -> Option<ParkedMessages> {
        self.replica.read(|machine| {
            let messages = machine.parked_messages(self.time(machine))?;
            (messages.count == 0 || !self.keeps_own_time(machine)).then_some(messages)
        })
    }

    /// The oldest locks of a FIFO partition. Their message ids are empty only if a read fails.
    pub async fn group_locks(&self, max: usize) -> Vec<GroupLock> {
        let found = self.replica.read(|machine| {
            let queue = machine.as_queue()?;
            let locks = queue.group_locks(self.time(machine), TIMERS_MAX, max);
            Some((queue.peek(locks.iter().map(|lock| lock.sequence)), locks))
        });
        let Some((unread, mut locks)) = found else {
            return Vec::new();
        };
        let messages = self.read_payloads(unread).await.unwrap_or_default();
        for (lock, message) in locks.iter_mut().zip(messages) {
            lock.message_id = message.message_id;
        }
        locks
    }

    /// Notes that a client uses the group, here or at its leader.
    pub fn note_use(&self) {
        let now = self.deps.env.uptime.uptime().as_millis() as u64;
        self.used_ms.store(now, Ordering::Relaxed);
    }

    /// How long ago a client used the group here, or it was opened.
    pub fn unused_for(&self) -> Duration {
        let used = Duration::from_millis(self.used_ms.load(Ordering::Relaxed));
        self.deps.env.uptime.uptime().saturating_sub(used)
    }

    /// Turns this leader's heartbeats on or off. Turn them off only briefly, or the followers start
    /// an election. A command that finds no lease still sends one.
    pub(crate) fn set_heartbeats(&self, are_sent: bool) {
        self.is_parking.store(!are_sent, Ordering::Release);
        if !are_sent {
            self.acks.forget_grants(None);
        }
        self.dirty_flag.note();
    }

    /// Closes the replica and marks its log as parked, unless it has advanced past `last`.
    /// `messages` is its summary.
    pub(crate) async fn park(
        &self,
        last: LastEntry,
        messages: ParkedMessages,
    ) -> Result<bool, WalError> {
        let locks = self.group_locks(PARKED_LOCKS_MAX).await;
        self.shutdown().await;
        let applied = self.replica.view(|state| state.applied);
        let is_last = |index: LogIndex| index.0 == last.index;
        let end = self.log.last_index().or_else(|| self.log.purged().map(|(last, _)| last));
        let last = log_id(last.term, last.index);
        if !end.is_some_and(is_last) || applied != Some(last) {
            return Ok(false);
        }
        self.drop_state();
        self.log.purge(LogIndex(last.index), encode_parked(&last, messages, locks))?;
        Ok(true)
    }
}

/// The last entry of a closed replica, if its log says that it is parked, and its messages.
pub(crate) fn last_parked(log: &GroupLog) -> Option<(LastEntry, ParkedMessages)> {
    let (_, last) = log.purged().filter(|_| log.range().is_empty())?;
    let (last, kept) = decode_parked(last)?;
    let last = LastEntry { index: last.index, term: *last.leader_id };
    Some((last, kept))
}
