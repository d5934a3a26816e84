//! One replica's part in parking: detects that it is idle, closes it, and marks its log.
//!
//! An unused group is *parked*: all its replicas close to free their memory, until the next use. A
//! replica is ready for that once a checkpoint covers its whole log. Its log is then purged, and
//! the purge mark records that it is parked, with a summary of its messages. `groups/parked.rs`
//! explains parking as a whole.

use std::sync::atomic::Ordering;
use std::time::Duration;

use super::Group;
use super::entry::{decode_parked, encode_parked};
use super::types::log_id;
use crate::machine::ParkedMessages;
use crate::machine::queue::GroupLock;
use crate::types::LogIndex;
use crate::wal::{GroupLog, WalError};

/// The log of a parked FIFO partition records this many message group locks, of under 200 bytes
/// each.
const PARKED_LOCKS_MAX: usize = 5;
/// A search for locks examines this many timers at either end.
const TIMERS_MAX: usize = 1_000;

/// Identifies the last entry of a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LastEntry {
    pub index: u64,
    pub term: u64,
}

impl LastEntry {
    /// Returns the last entry that a snapshot includes, or `None` if its header is invalid or above
    /// `level`.
    pub fn of_header(
        header: &[u8],
        level: crate::feature_level::FeatureLevel,
    ) -> Option<LastEntry> {
        let id = super::wire::decode_header(header, level).ok()?.0.last_log_id?;
        let (index, term) = (id.index, *id.leader_id);
        Some(LastEntry { index, term })
    }
}

impl Group {
    /// Returns the last entry if the replica is ready to park. Then all entries are applied and
    /// checkpointed, and the machine has no pending work.
    pub(crate) fn ready_to_park(&self) -> Option<LastEntry> {
        let last = self.last_if_applied()?;
        (self.replica.checkpointed() == last.index + 1).then_some(last)
    }

    /// Like `ready_to_park`, but starts a checkpoint if only that is missing.
    pub(crate) async fn prepare_to_park(&self) -> Option<LastEntry> {
        self.last_if_applied()?;
        self.backpressure.note_parking();
        if self.ready_to_park().is_none() {
            // The fault check finds a stopped replica.
            let _ = self.checkpoint().await;
        }
        self.ready_to_park()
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

    /// Whether a snapshot transfer must keep the group open. Only a leader learns that a snapshot
    /// was installed, so other replicas do not wait once they have sent everything.
    fn sends_snapshot(&self) -> bool {
        let senders = self.replica.senders();
        !senders.is_empty() && (self.leadership().leads || !senders.have_sent_all())
    }

    /// Summarises the machine's messages, or returns `None` if it must stay open. That is so if it
    /// has pending work, or has messages and keeps its own time, which would stop while it is
    /// parked.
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

    /// Records that a client has used the group, here or at its leader. That delays parking.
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
        self.dirty_flag.mark();
    }

    /// Closes the replica, and marks its log as parked with the summary `messages`. Returns false,
    /// without the mark, if the log has advanced past `last`.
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

/// Returns a closed replica's last entry and summary of messages, if its log is marked as parked.
pub(crate) fn last_parked(log: &GroupLog) -> Option<(LastEntry, ParkedMessages)> {
    let (_, last) = log.purged().filter(|_| log.range().is_empty())?;
    let (last, kept) = decode_parked(last)?;
    let last = LastEntry { index: last.index, term: *last.leader_id };
    Some((last, kept))
}
