//! The queue's part in routing: its receives, and the message counts of its partitions.
//!
//! A receive goes to `long_polls.rs` if the partition is open, and to `parked_receive.rs` if it is
//! parked, which means closed while idle. Counts are read from either kind of replica. They cost no
//! log entry, and they open a parked partition only if its counts are out of date.

use std::time::Duration;

use bytes::Bytes;
use futures::FutureExt;
use raft::peers::pb;
use raft::types::GroupId;

use super::kinds::{Execution, KindHandler, failed};
use super::local::LocalExecutor;

/// Executes the receives of queue partitions.
pub struct QueueHandler;

impl KindHandler for QueueHandler {
    fn receive(
        &self,
        local: &LocalExecutor,
        id: GroupId,
        command: Bytes,
        wait: Duration,
    ) -> Execution {
        let Some(group) = local.groups.get(id) else {
            if local.groups.is_parked(id) {
                return local.clone().receive_parked(id, command, wait);
            }
            return failed(local.closed_error(id));
        };
        let admit = |()| local.admission.admit_reply(&group, &command);
        match local.check_leads(&group).and_then(admit) {
            Ok(()) => local.clone().receive(group, command, wait).boxed(),
            Err(error) => failed(error),
        }
    }

    fn waits_while_parked(&self) -> bool {
        true
    }
}

impl LocalExecutor {
    /// Returns the message counts of this node's replica of a queue partition. The reply says
    /// whether the replica leads or is parked, so the caller can tell whether the counts are
    /// current.
    pub fn counts(&self, group: GroupId) -> pb::CountsReply {
        let Some(group) = self.groups.get(group) else {
            return self.parked_counts(group);
        };
        let leadership = group.leadership();
        let stats = group.replica().read(|machine| {
            let now = group.time(machine);
            let queue = machine.as_queue()?;
            Some((queue.stats(now, usize::MAX), queue.group_stats(now)))
        });
        let (stats, groups) = stats.unwrap_or_default();
        let counts = stats.counts;
        pb::CountsReply {
            // Without the time, a node cannot know which messages are visible.
            leads: leadership.leads && group.leads_with_lease() && group.knows_time(),
            leader: leadership.leader.map_or(0, |n| n.0),
            visible: counts.visible,
            in_flight: counts.in_flight,
            delayed: counts.delayed,
            parked: false,
            last: 0,
            oldest_sent_ms: stats.oldest_sent.map(|sent| sent.0),
            groups: groups.map(|groups| pb::GroupCounts {
                busy: groups.busy,
                noisy_visible: groups.noisy.visible,
                noisy_in_flight: groups.noisy.in_flight,
                noisy_delayed: groups.noisy.delayed,
                oldest_quiet_ms: groups.oldest_quiet.map(|sent| sent.0),
            }),
        }
    }

    fn parked_counts(&self, group: GroupId) -> pb::CountsReply {
        self.groups.note_parked_read(group);
        let has_due = self.groups.has_due(group);
        if has_due == Some(true) && self.accounts.may_open(group) {
            self.groups.request_wake(group);
        }
        if has_due != Some(false) {
            // A delay or a timeout may have ended, so the counts may be stale. The caller retries.
            return pb::CountsReply::default();
        }
        let parked = self.groups.parked_messages(group);
        let messages = parked.unwrap_or_default();
        pb::CountsReply {
            parked: parked.is_some(),
            visible: messages.visible(),
            in_flight: messages.in_flight,
            delayed: messages.delayed,
            oldest_sent_ms: messages.oldest_sent().map(|sent| sent.0),
            last: self.groups.last_parked(group).map_or(0, |last| last.index),
            ..pb::CountsReply::default()
        }
    }
}
