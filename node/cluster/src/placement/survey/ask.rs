//! Asks one node for its groups.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use raft::peers::pb::{self, frame::Body};
use raft::peers::{CallError, Peers};
use raft::types::{GroupId, NodeId};

use crate::placement::stalls::Stall;

/// How long one answer may take.
const ANSWER_MAX: Duration = Duration::from_secs(2);

/// What a leader tells of its group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Report {
    pub(super) group: u64,
    pub(super) bytes: u64,
    pub(super) moving: Option<Stall>,
    /// It is parked, as far as that node knows.
    pub(super) is_parked: bool,
    /// The index of a parked group's last entry; 0 if it has none, or is not parked.
    pub(super) last: u64,
}

pub(super) async fn page(
    peers: &Arc<Peers>,
    node: NodeId,
    asked: pb::Sizes,
) -> Result<pb::SizesReply, CallError> {
    let link = peers.control(node).ok_or(CallError::Unreachable(node))?;
    let answer = link.call(GroupId::CATALOG, Body::Sizes(asked), ANSWER_MAX);
    match answer.await? {
        Body::SizesReply(reply) => Ok(reply),
        _ => Err(CallError::Failed(node, "unexpected response".to_owned())),
    }
}

/// The groups that are parked on a node, each with the index of its last entry.
pub(crate) async fn parked_on(
    peers: &Arc<Peers>,
    node: NodeId,
) -> Result<Vec<(GroupId, u64)>, CallError> {
    let only_led = false;
    let reports = all(|after| page(peers, node, pb::Sizes { after, only_led })).await?;
    let parked = reports.into_iter().filter(|report| report.is_parked);
    Ok(parked
        .map(|report| (GroupId(report.group), report.last))
        .collect())
}

/// Fetches all pages of reports. `ask` gets the last group of the previous page.
pub(super) async fn all<F>(ask: impl Fn(u64) -> F) -> Result<Vec<Report>, CallError>
where
    F: Future<Output = Result<pb::SizesReply, CallError>>,
{
    let mut reports: Vec<Report> = Vec::new();
    loop {
        let after = reports.last().map_or(0, |report| report.group);
        let reply = ask(after).await?;
        let is_last = !reply.more;
        reports.extend(in_words(reply).skip_while(|report| report.group <= after));
        // An answer that does not go on would be asked for again for ever.
        if is_last || reports.last().is_none_or(|report| report.group == after) {
            return Ok(reports);
        }
        // This node answers itself without waiting.
        tokio::task::yield_now().await;
    }
}

pub(super) fn in_words(reply: pb::SizesReply) -> impl Iterator<Item = Report> {
    let moving = reply.moving.into_iter().map(|moving| {
        let still = Duration::from_millis(moving.still_ms);
        let reason = moving.reason;
        (moving.group, Stall { still, reason })
    });
    let mut moving: BTreeMap<u64, Stall> = moving.collect();
    let sized = reply.groups.into_iter().zip(reply.bytes);
    let led = sized.map(|(group, bytes)| (group, bytes, None));
    let parked_bytes = reply.parked_bytes.into_iter().chain(std::iter::repeat(0));
    let parked = reply.parked.into_iter().zip(parked_bytes);
    let parked = parked.zip(reply.parked_last.into_iter().chain(std::iter::repeat(0)));
    let parked = parked.map(|((group, bytes), last)| (group, bytes, Some(last)));
    let mut reports: Vec<Report> = led
        .chain(parked)
        .map(|(group, bytes, last)| Report {
            group,
            bytes,
            moving: moving.remove(&group),
            is_parked: last.is_some(),
            last: last.unwrap_or(0),
        })
        .collect();
    reports.sort_by_key(|report| report.group);
    reports.into_iter()
}
