//! Chooses which nodes get each of this node's heartbeats.
//!
//! Frequent heartbeats between all pairs would make an idle cluster's cost grow with the square of
//! its nodes. So a node gets every heartbeat only while it follows a group that is led here, or
//! while it is sent entries or commands. Leases and elections thus keep their timing. Other nodes
//! get only the *slow beats*, which by default are every third heartbeat (`heartbeats.rs`).

use std::collections::BTreeMap;
use std::time::Duration;

use crate::node_liveness::NodeLiveness;
use crate::types::NodeId;

/// A node gets this many heartbeats in a row after it was last needed.
pub(super) const NEEDED_BEATS: u64 = 64;

/// What this node knows about the recipients of its heartbeats.
#[derive(Default)]
pub(super) struct HeartbeatRecipients(BTreeMap<NodeId, Recipient>);

#[derive(Default)]
struct Recipient {
    /// The number of upcoming heartbeats that the node gets in any case.
    beats_left: u64,
    /// The number of calls on the link for entries and commands, as of the last heartbeat.
    calls: u64,
    /// When the node was last sent a heartbeat.
    sent: Option<Duration>,
}

/// One round of heartbeats.
#[derive(Clone, Copy)]
pub(super) struct HeartbeatRound {
    /// The uptime at which the round is sent.
    pub(super) sent: Duration,
    /// Whether all nodes get this round.
    pub(super) is_for_all: bool,
}

impl HeartbeatRecipients {
    /// Notes that a node follows a group that is led here.
    pub(super) fn mark_needed(&mut self, node: NodeId) {
        self.0.entry(node).or_default().beats_left = NEEDED_BEATS;
    }

    /// Decides whether a node gets this heartbeat. `calls` counts the entries and commands that
    /// were sent to it so far.
    pub(super) fn includes(
        &mut self,
        node: NodeId,
        calls: u64,
        beat: HeartbeatRound,
        liveness: &NodeLiveness,
    ) -> bool {
        let recipient = self.0.entry(node).or_default();
        if std::mem::replace(&mut recipient.calls, calls) != calls {
            recipient.beats_left = NEEDED_BEATS;
        }
        let is_needed = beat.is_for_all || recipient.beats_left > 0;
        recipient.beats_left = recipient.beats_left.saturating_sub(1);
        if !is_needed && recipient.sent.is_some_and(|sent| liveness.try_omit(node, sent)) {
            return false;
        }
        recipient.sent = Some(beat.sent);
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::env::Uptime;
    use crate::node_liveness::ReceivedSupport;
    use crate::node_liveness::tests::liveness;

    const NODE: NodeId = NodeId(2);

    /// Returns how many of 300 heartbeats a node gets, if every third is for all nodes.
    fn heartbeats(mut audience: HeartbeatRecipients, calls: u64, answers: bool) -> u64 {
        let ((liveness, time), mut count) = (liveness(), 0);
        for number in 0..300_u64 {
            time.advance(150);
            let beat = HeartbeatRound { sent: time.uptime(), is_for_all: number.is_multiple_of(3) };
            if audience.includes(NODE, calls, beat, &liveness) {
                count += 1;
                if answers || number == 0 {
                    liveness.record_reply(NODE, ReceivedSupport { epoch: 1, sent: beat.sent });
                }
            }
        }
        count
    }

    #[test]
    fn only_a_node_that_answers_and_is_not_needed_gets_fewer_heartbeats() {
        assert_eq!(heartbeats(HeartbeatRecipients::default(), 0, true), 100);
        assert_eq!(heartbeats(HeartbeatRecipients::default(), 0, false), 298);
        // The first 64 beats include 22 of the 100 that all nodes get.
        assert_eq!(heartbeats(HeartbeatRecipients::default(), 1, true), 142);
        let mut followed = HeartbeatRecipients::default();
        followed.mark_needed(NODE);
        assert_eq!(heartbeats(followed, 0, true), 142);
    }
}
