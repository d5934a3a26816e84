//! Chooses a successor and transfers leadership to it.
//!
//! Once a leader starts a transfer, it proposes nothing more in its term, whatever the outcome. So
//! it keeps serving until a follower can take over immediately.

use std::time::Duration;

use raft::group::{FollowerProgress, Group, ProposeError};
use raft::peers::Peers;
use raft::types::NodeId;

/// A successor's maximum lag, in entries. The group is unavailable while it catches up.
const BEHIND_MAX: u64 = 16;

/// A failed leadership transfer.
#[derive(Debug, thiserror::Error)]
pub(crate) enum TransferError {
    /// No follower is ready. A retry may succeed.
    #[error("no eligible replica is reachable and up to date")]
    NobodyReady,
    /// The replica has stopped. Other tasks handle that.
    #[error(transparent)]
    ProposeError(#[from] ProposeError),
}

/// Transfers leadership to the least lagging follower that passes `may_lead` and can take over
/// immediately. Returns once the request is sent.
///
/// # Errors
/// See [`TransferError`].
pub(crate) async fn hand_over(
    group: &Group,
    peers: &Peers,
    may_lead: impl Fn(NodeId) -> bool,
) -> Result<NodeId, TransferError> {
    let may_lead = |node| is_available(group, peers, node) && may_lead(node);
    let successor = successor(&group.followers(), group.lease(), may_lead);
    let successor = successor.ok_or(TransferError::NobodyReady)?;
    group.transfer_leadership(successor).await?;
    Ok(successor)
}

/// Transfers leadership of a group in which no majority responds. This costs nothing, because the
/// leader cannot commit anyway. Returns once the request is sent.
///
/// # Errors
/// See [`TransferError`]. If this node is isolated, no follower is ready, and the others detect the
/// failure themselves.
pub(crate) async fn yield_leadership(
    group: &Group,
    peers: &Peers,
) -> Result<NodeId, TransferError> {
    let successor =
        most_recent_responder(&group.followers(), |node| is_available(group, peers, node));
    let successor = successor.ok_or(TransferError::NobodyReady)?;
    group.transfer_leadership(successor).await?;
    Ok(successor)
}

/// Whether a node can be given a leadership. One that is stopping would take it along.
pub(crate) fn is_available(group: &Group, peers: &Peers, node: NodeId) -> bool {
    peers.is_connected(node) && !group.is_stopping_on(node)
}

/// The follower that responded most recently. A dead node is silent for longer than a slow one.
fn most_recent_responder(
    followers: &[FollowerProgress],
    may_lead: impl Fn(NodeId) -> bool,
) -> Option<NodeId> {
    let voters = followers.iter().filter(|follower| follower.votes && may_lead(follower.node));
    let most_recent = voters.min_by_key(|follower| {
        (follower.last_contact.unwrap_or(Duration::MAX), follower.lag, follower.node)
    });
    most_recent.map(|follower| follower.node)
}

fn successor(
    followers: &[FollowerProgress],
    lease: Duration,
    may_lead: impl Fn(NodeId) -> bool,
) -> Option<NodeId> {
    let ready = followers.iter().filter(|follower| {
        let answers = follower.last_contact.is_some_and(|most_recent| most_recent < lease);
        follower.votes && answers && may_lead(follower.node)
    });
    let level = ready.filter_map(|follower| Some((follower.lag?, follower.node)));
    let (lag, node) = level.min()?;
    (lag <= BEHIND_MAX).then_some(node)
}

#[cfg(test)]
mod tests {
    use super::*;

    const LEASE: Duration = Duration::from_millis(600);

    fn follower(node: u64, lag: u64, since_response_ms: u64) -> FollowerProgress {
        FollowerProgress {
            node: NodeId(node),
            votes: true,
            lag: Some(lag),
            last_contact: Some(Duration::from_millis(since_response_ms)),
        }
    }

    #[test]
    fn who_is_least_behind_leads_next_if_it_can_at_once() {
        let of = |followers: &[FollowerProgress]| {
            successor(followers, LEASE, |_| true).map(|node| node.0)
        };
        assert_eq!(of(&[follower(2, 3, 100), follower(3, 1, 500)]), Some(3));
        assert_eq!(of(&[follower(2, 3, 100), follower(3, 3, 100)]), Some(2));
        assert_eq!(
            of(&[follower(2, 0, 600), follower(3, 9, 100)]),
            Some(3),
            "a dead one lacks nothing"
        );
        assert_eq!(of(&[follower(2, 0, 600), follower(3, 17, 100)]), None);
        let learner = FollowerProgress { votes: false, ..follower(2, 0, 1) };
        let new = FollowerProgress { lag: None, last_contact: None, ..follower(3, 0, 1) };
        assert_eq!(of(&[learner, new]), None);
        assert_eq!(of(&[]), None);
        let slow = [follower(2, 0, 3_000), follower(3, 40, 1_500), learner, new];
        assert_eq!(most_recent_responder(&slow, |_| true), Some(NodeId(3)));
        assert_eq!(most_recent_responder(&slow, |node| node == NodeId(2)), Some(NodeId(2)));
        assert_eq!(most_recent_responder(&[learner], |_| true), None);
        let other =
            successor(&[follower(2, 0, 1), follower(3, 1, 1)], LEASE, |node| node != NodeId(2));
        assert_eq!(other, Some(NodeId(3)));
    }
}
