//! Collects group sizes and move progress from the groups' leaders. The catalog's leader polls all
//! nodes periodically. If a node does not respond, its previous reports remain.
//!
//! Parked groups can be very numerous and do not change. They are polled when the planner needs
//! them, and otherwise rarely.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use node_core::routing::catalog::pages::PAGE_GROUPS;
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::{Machine, ParkedMessages};
use raft::peers::pb::frame::Body;
use raft::peers::{PeerCallError, Peers, pb};
use raft::types::{GroupId, NodeId};
use tokio::task::JoinSet;
use tokio::time::Instant;

use super::sizes::GroupSizes;
use super::stalls::{StallReport, StallTracker};

/// How often nodes are asked.
const INTERVAL: Duration = Duration::from_secs(5);
/// A group that shrank and was parked must be reported again before its new size counts.
const PARKED_INTERVAL: Duration = Duration::from_secs(120);
/// A group without a report for this long is new or has no leader. It counts as empty.
const TIMEOUT: Duration = Duration::from_secs(30);

/// A group missing from complete rounds for this long has no leader. This spans several rounds.
const LEADERLESS_AFTER: Duration = Duration::from_secs(15);
/// A move without progress for this long is stuck.
const STUCK_AFTER: Duration = Duration::from_secs(30);

/// How long one answer may take.
const ANSWER_MAX: Duration = Duration::from_secs(2);

/// Groups per response, about 10 KB. Further groups need another request.
const GROUPS_MAX: usize = 1_000;

/// The reports received since this node became the catalog's leader.
pub(crate) struct PlacementSurvey {
    groups: Arc<Groups>,
    peers: Arc<Peers>,
    stalls: Arc<StallTracker>,
    sizes: GroupSizes,
    /// Each group's latest report and its time.
    led: BTreeMap<u64, (Instant, Report)>,
    started_at: Instant,
    round_started_at: Option<Instant>,
    requests: JoinSet<(NodeId, Option<Vec<Report>>)>,
    answered: BTreeSet<NodeId>,
    /// The number of changes to effective group sizes.
    resized: u64,
    wants_parked: bool,
    /// The time since which all rounds have included parked groups. Only such complete rounds show
    /// that a group is missing.
    complete_since: Option<Instant>,
    /// When the last complete round ended.
    complete: Instant,
}

impl PlacementSurvey {
    /// Creates an empty survey. `stalls` tracks the moves that this node carries out.
    pub(crate) fn new(
        groups: Arc<Groups>,
        peers: Arc<Peers>,
        stalls: Arc<StallTracker>,
    ) -> PlacementSurvey {
        PlacementSurvey {
            groups,
            peers,
            stalls,
            sizes: GroupSizes::default(),
            led: BTreeMap::new(),
            started_at: Instant::now(),
            round_started_at: None,
            requests: JoinSet::new(),
            answered: BTreeSet::new(),
            resized: 0,
            wants_parked: true,
            complete_since: None,
            complete: Instant::now(),
        }
    }

    /// Processes the responses that have arrived.
    pub(crate) async fn take_answers(&mut self) {
        let now = Instant::now();
        let had_requests = !self.requests.is_empty();
        while let Some(answer) = self.requests.try_join_next() {
            let Ok((node, Some(reports))) = answer else {
                continue;
            };
            self.answered.insert(node);
            for (count, report) in (1_usize..).zip(reports) {
                // A node that was down may not know that the group is active again.
                if !report.is_parked || !self.is_led_by_leader(report.group) {
                    self.resized += u64::from(self.sizes.report(report.group, report.bytes, now));
                    self.led.insert(report.group, (now, report));
                }
                if count.is_multiple_of(PAGE_GROUPS) {
                    tokio::task::yield_now().await;
                }
            }
        }
        if had_requests && self.requests.is_empty() && self.complete_since.is_some() {
            self.complete = now;
        }
    }

    /// A counter that increases whenever a group's effective size changes.
    pub(crate) fn resized(&self) -> u64 {
        self.resized
    }

    /// Sets whether every round includes parked groups. Initially it does.
    pub(crate) fn include_parked(&mut self, includes: bool) {
        self.wants_parked = includes;
    }

    /// Forgets deleted groups, once it knows more groups than exist.
    pub(crate) fn keep_only(&mut self, existing: impl ExactSizeIterator<Item = u64>) {
        if self.led.len() > existing.len() {
            let existing: BTreeSet<u64> = existing.collect();
            self.sizes.retain(&existing);
            self.led.retain(|group, _| existing.contains(group));
        }
    }

    /// Starts a new round, if one is due.
    pub(crate) fn start_round(&mut self, nodes: impl Iterator<Item = NodeId>) {
        let now = Instant::now();
        let is_time =
            self.round_started_at.is_none_or(|request| now.duration_since(request) >= INTERVAL);
        if !is_time || !self.requests.is_empty() {
            return;
        }
        self.round_started_at = Some(now);
        let is_due = now.duration_since(self.complete) >= PARKED_INTERVAL;
        let only_led = !self.wants_parked && !is_due;
        self.complete_since = (!only_led).then(|| self.complete_since.unwrap_or(now));
        for node in nodes {
            let (groups, peers) = (self.groups.clone(), self.peers.clone());
            let stalls = self.stalls.clone();
            self.requests.spawn(async move {
                let is_local = node == groups.node_id();
                let reports = all(|after| {
                    let request = pb::Sizes { after, only_led };
                    let (groups, peers, stalls) = (groups.clone(), peers.clone(), stalls.clone());
                    async move {
                        if is_local {
                            Ok(local_report(&groups, &stalls, &request))
                        } else {
                            page(&peers, node, request).await
                        }
                    }
                });
                let reports = reports.await;
                let reports = reports.inspect_err(
                    |error| tracing::debug!(%error, "the sizes of groups are unknown"),
                );
                (node, reports.ok())
            });
        }
    }

    /// A group's effective size. An unreported group is unknown at first. It counts as empty after
    /// a timeout, once all nodes in `reachable` have responded.
    pub(crate) fn bytes(&self, group: u64, reachable: &BTreeSet<NodeId>) -> Option<u64> {
        let is_over = self.started_at.elapsed() >= TIMEOUT && self.answered.is_superset(reachable);
        self.sizes.bytes(group).or(is_over.then_some(0))
    }

    fn is_led_by_leader(&self, group: u64) -> bool {
        let report = self.led.get(&group);
        report.is_some_and(|(at, report)| !report.is_parked && at.elapsed() < LEADERLESS_AFTER)
    }

    /// Whether a leader has reported the group recently, or the group needs no leader.
    pub(crate) fn is_led(&self, group: u64) -> bool {
        let report = self.led.get(&group);
        report.is_some_and(|(at, _)| self.complete.duration_since(*at) < LEADERLESS_AFTER)
    }

    /// The reason why a group's move is stuck. `None` if it is progressing or it is too early to
    /// say.
    pub(crate) fn stuck(&self, group: u64) -> Option<String> {
        if !self.is_led(group) {
            let is_over = self.complete.duration_since(self.complete_since?) >= LEADERLESS_AFTER;
            return is_over.then(|| "it has no leader and may have lost its majority".to_owned());
        }
        let (_, report) = self.led.get(&group)?;
        let stall = report.moving.as_ref().filter(|stall| stall.stalled_for >= STUCK_AFTER)?;
        Some(stall.reason.clone())
    }
}

/// A node's report on one group.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Report {
    group: u64,
    bytes: u64,
    moving: Option<StallReport>,
    /// Whether the group is parked on the reporting node.
    is_parked: bool,
    /// The index of a parked group's last entry; 0 if it has none, or is not parked.
    last: u64,
}

async fn page(
    peers: &Arc<Peers>,
    node: NodeId,
    request: pb::Sizes,
) -> Result<pb::SizesReply, PeerCallError> {
    let link = peers.control(node).ok_or(PeerCallError::Unreachable(node))?;
    let answer = link.call(GroupId::CATALOG, Body::Sizes(request), ANSWER_MAX);
    match answer.await? {
        Body::SizesReply(reply) => Ok(reply),
        _ => Err(PeerCallError::Failed(node, "unexpected response".to_owned())),
    }
}

/// The groups that are parked on a node, each with the index of its last entry.
pub(crate) async fn parked_on(
    peers: &Arc<Peers>,
    node: NodeId,
) -> Result<Vec<(GroupId, u64)>, PeerCallError> {
    let only_led = false;
    let reports = all(|after| page(peers, node, pb::Sizes { after, only_led })).await?;
    let parked = reports.into_iter().filter(|report| report.is_parked);
    Ok(parked.map(|report| (GroupId(report.group), report.last)).collect())
}

/// Fetches all pages of reports. `start_round` gets the last group of the previous page.
async fn all<F>(start_round: impl Fn(u64) -> F) -> Result<Vec<Report>, PeerCallError>
where
    F: Future<Output = Result<pb::SizesReply, PeerCallError>>,
{
    let mut reports: Vec<Report> = Vec::new();
    loop {
        let after = reports.last().map_or(0, |report| report.group);
        let reply = start_round(after).await?;
        let is_last = !reply.more;
        reports.extend(reports_of(reply).skip_while(|report| report.group <= after));
        // A response that does not advance would otherwise loop forever.
        if is_last || reports.last().is_none_or(|report| report.group == after) {
            return Ok(reports);
        }
        // This node answers itself without waiting.
        tokio::task::yield_now().await;
    }
}

fn reports_of(reply: pb::SizesReply) -> impl Iterator<Item = Report> {
    let moving = reply.moving.into_iter().map(|moving| {
        let stalled_for = Duration::from_millis(moving.still_ms);
        let reason = moving.reason;
        (moving.group, StallReport { stalled_for, reason })
    });
    let mut moving: BTreeMap<u64, StallReport> = moving.collect();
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

/// A group that this node reports.
enum LocalReport {
    Led(Arc<Group>),
    Parked(ParkedMessages),
}

/// Builds this node's report on the groups that it leads or has parked.
pub(crate) fn local_report(
    groups: &Groups,
    stalls: &StallTracker,
    request: &pb::Sizes,
) -> pb::SizesReply {
    let now = Instant::now();
    // One more than fits shows that another page follows.
    let (after, count) = (GroupId(request.after), GROUPS_MAX + 1);
    let open = groups.list_from(GroupId(request.after.saturating_add(1)), usize::MAX);
    let led = open.into_iter().filter(|group| group.is_ready_leader());
    let led = led.take(count).map(|group| (group.id(), LocalReport::Led(group)));
    let parked = if request.only_led { 0 } else { count };
    let parked = groups.parked_after(after, parked).into_iter();
    let parked = parked.map(|(id, messages)| (id, LocalReport::Parked(messages)));
    let mut selected = parked.chain(led).collect::<BTreeMap<_, _>>().into_iter();
    let mut reply = pb::SizesReply::default();
    for (id, here) in selected.by_ref().take(GROUPS_MAX) {
        let group = match here {
            LocalReport::Led(group) => group,
            LocalReport::Parked(messages) => {
                reply.parked.push(id.0);
                reply.parked_bytes.push(messages.bytes);
                reply.parked_last.push(groups.last_parked(id).map_or(0, |last| last.index));
                continue;
            }
        };
        reply.groups.push(group.id().0);
        reply.bytes.push(group.replica().read(Machine::message_bytes));
        reply.moving.extend(stalls.of(group.id(), now).map(|stall| pb::Moving {
            group: group.id().0,
            still_ms: u64::try_from(stall.stalled_for.as_millis()).unwrap_or(u64::MAX),
            reason: stall.reason,
        }));
    }
    reply.more = selected.next().is_some();
    reply
}

#[cfg(test)]
mod tests;
