//! What the leaders of groups know of them: how large they are, and how their moves get on. The
//! node that leads the catalog asks all nodes from time to time. Who does not answer leaves what
//! was known.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use raft::group::Group;
use raft::groups::Groups;
use raft::machine::{Machine, ParkedMessages};
use raft::peers::pb::{self, frame::Body};
use raft::peers::{CallError, Peers};
use raft::types::{GroupId, NodeId};
use tokio::task::JoinSet;
use tokio::time::Instant;

use super::pages::PAGE_GROUPS;
use super::sizes::Sizes;
use super::stalls::{Stall, Stalls};

/// How often nodes are asked.
const INTERVAL: Duration = Duration::from_secs(5);
/// How long one answer may take.
const ANSWER_MAX: Duration = Duration::from_secs(2);
/// Groups in one answer: about 10 KB. Who leads more is asked again.
const GROUPS_MAX: usize = 1_000;
/// A group that nobody has told of for so long has no leader, or is new.
const PATIENCE: Duration = Duration::from_secs(30);

/// A group that nobody has told of for so long has no leader: each node is asked several times
/// meanwhile.
const UNLED: Duration = Duration::from_secs(15);
/// A move that has made no progress for so long is stuck.
const STILL: Duration = Duration::from_secs(30);

/// What a leader tells of its group.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Report {
    group: u64,
    bytes: u64,
    moving: Option<Stall>,
    /// It is parked, as far as that node knows.
    is_parked: bool,
}

/// A group that this node reports.
enum Here {
    Led(Arc<Group>),
    Parked(ParkedMessages),
}

/// What one node tells: the groups that it leads, and those that are parked there.
pub(crate) fn tell(groups: &Groups, stalls: &Stalls, asked: &pb::Sizes) -> pb::SizesReply {
    let now = Instant::now();
    // One more than fits shows that another page follows.
    let (after, count) = (GroupId(asked.after), GROUPS_MAX + 1);
    let led = groups.list().into_iter();
    let led = led.filter(|group| group.id() > after && group.leads_with_all());
    let led = led.take(count).map(|group| (group.id(), Here::Led(group)));
    let parked = groups.parked_after(after, count).into_iter();
    let parked = parked.map(|(id, messages)| (id, Here::Parked(messages)));
    let mut asked_for = parked.chain(led).collect::<BTreeMap<_, _>>().into_iter();
    let mut reply = pb::SizesReply::default();
    for (id, here) in asked_for.by_ref().take(GROUPS_MAX) {
        let group = match here {
            Here::Led(group) => group,
            Here::Parked(messages) => {
                reply.parked.push(id.0);
                reply.parked_bytes.push(messages.bytes);
                continue;
            }
        };
        reply.groups.push(group.id().0);
        reply.bytes.push(group.replica().read(Machine::message_bytes));
        reply
            .moving
            .extend(stalls.of(group.id(), now).map(|stall| pb::Moving {
                group: group.id().0,
                still_ms: u64::try_from(stall.still.as_millis()).unwrap_or(u64::MAX),
                reason: stall.reason,
            }));
    }
    reply.more = asked_for.next().is_some();
    reply
}

/// What the leader of the catalog has been told since it became that.
pub(crate) struct Survey {
    groups: Arc<Groups>,
    peers: Arc<Peers>,
    stalls: Arc<Stalls>,
    sizes: Sizes,
    /// When each group was last told of, and, if it was on its way, how that got on.
    led: BTreeMap<u64, (Instant, Report)>,
    began: Instant,
    asked: Option<Instant>,
    asking: JoinSet<(NodeId, Option<Vec<Report>>)>,
    answered: BTreeSet<NodeId>,
}

impl Survey {
    /// Knows nothing yet. `stalls` are the moves that this node carries out.
    pub(crate) fn new(groups: Arc<Groups>, peers: Arc<Peers>, stalls: Arc<Stalls>) -> Survey {
        Survey {
            groups,
            peers,
            stalls,
            sizes: Sizes::default(),
            led: BTreeMap::new(),
            began: Instant::now(),
            asked: None,
            asking: JoinSet::new(),
            answered: BTreeSet::new(),
        }
    }

    /// Takes in what was answered.
    pub(crate) async fn take_answers(&mut self) {
        let now = Instant::now();
        while let Some(answer) = self.asking.try_join_next() {
            let Ok((node, Some(reports))) = answer else {
                continue;
            };
            self.answered.insert(node);
            for (count, report) in (1_usize..).zip(reports) {
                // A node that was away may not know that others use the group again.
                if !report.is_parked || !self.is_led_by_leader(report.group) {
                    self.sizes.report(report.group, report.bytes, now);
                    self.led.insert(report.group, (now, report));
                }
                if count.is_multiple_of(PAGE_GROUPS) {
                    tokio::task::yield_now().await;
                }
            }
        }
    }

    /// Forgets deleted groups, once it knows more groups than exist.
    pub(crate) fn keep_only(&mut self, existing: impl ExactSizeIterator<Item = u64>) {
        if self.led.len() > existing.len() {
            let existing: BTreeSet<u64> = existing.collect();
            self.sizes.retain(&existing);
            self.led.retain(|group, _| existing.contains(group));
        }
    }

    /// Asks the nodes anew, if it is time.
    pub(crate) fn ask(&mut self, nodes: impl Iterator<Item = NodeId>) {
        let now = Instant::now();
        let is_time = self
            .asked
            .is_none_or(|asked| now.duration_since(asked) >= INTERVAL);
        if !is_time || !self.asking.is_empty() {
            return;
        }
        self.asked = Some(now);
        for node in nodes {
            let (groups, peers) = (self.groups.clone(), self.peers.clone());
            let stalls = self.stalls.clone();
            self.asking.spawn(async move {
                let is_me = node == groups.me();
                let reports = all(|asked| {
                    let (groups, peers, stalls) = (groups.clone(), peers.clone(), stalls.clone());
                    async move {
                        if is_me {
                            Ok(tell(&groups, &stalls, &asked))
                        } else {
                            ask(&peers, node, asked).await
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

    /// What a group counts. Nothing is said of one that was not told, unless for long, while
    /// `there` have all told theirs.
    pub(crate) fn bytes(&self, group: u64, there: &BTreeSet<NodeId>) -> Option<u64> {
        let is_over = self.began.elapsed() >= PATIENCE && self.answered.is_superset(there);
        self.sizes.bytes(group).or(is_over.then_some(0))
    }

    fn is_led_by_leader(&self, group: u64) -> bool {
        let report = self.led.get(&group);
        report.is_some_and(|(at, report)| !report.is_parked && at.elapsed() < UNLED)
    }

    /// Whether a leader has told of a group lately, or it needs none.
    pub(crate) fn is_led(&self, group: u64) -> bool {
        let report = self.led.get(&group);
        report.is_some_and(|(at, _)| at.elapsed() < UNLED)
    }

    /// Why a group that is on its way gets no further; nothing if it does, or if it is too early to
    /// say.
    pub(crate) fn stuck(&self, group: u64) -> Option<String> {
        if !self.is_led(group) {
            let is_over = self.began.elapsed() >= UNLED;
            return is_over.then(|| "it has no leader, perhaps no majority".to_owned());
        }
        let (_, report) = self.led.get(&group)?;
        let stall = report.moving.as_ref().filter(|stall| stall.still >= STILL)?;
        Some(stall.reason.clone())
    }
}

async fn ask(
    peers: &Arc<Peers>,
    node: NodeId,
    asked: pb::Sizes,
) -> Result<pb::SizesReply, CallError> {
    let link = peers.control(node).ok_or(CallError::Unreachable(node))?;
    let answer = link.call(GroupId::CATALOG, Body::Sizes(asked), ANSWER_MAX);
    match answer.await? {
        Body::SizesReply(reply) => Ok(reply),
        _ => Err(CallError::Failed(node, "it answered something else".to_owned())),
    }
}

/// Asks until there is no more.
async fn all<F>(ask: impl Fn(pb::Sizes) -> F) -> Result<Vec<Report>, CallError>
where
    F: Future<Output = Result<pb::SizesReply, CallError>>,
{
    let mut reports: Vec<Report> = Vec::new();
    loop {
        let after = reports.last().map_or(0, |report| report.group);
        let reply = ask(pb::Sizes { after }).await?;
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

fn in_words(reply: pb::SizesReply) -> impl Iterator<Item = Report> {
    let moving = reply.moving.into_iter().map(|moving| {
        let still = Duration::from_millis(moving.still_ms);
        let reason = moving.reason;
        (moving.group, Stall { still, reason })
    });
    let mut moving: BTreeMap<u64, Stall> = moving.collect();
    let sized = reply.groups.into_iter().zip(reply.bytes);
    let led = sized.map(|(group, bytes)| (group, bytes, false));
    let parked_bytes = reply.parked_bytes.into_iter().chain(std::iter::repeat(0));
    let parked = reply.parked.into_iter().zip(parked_bytes);
    let parked = parked.map(|(group, bytes)| (group, bytes, true));
    let mut reports: Vec<Report> = led
        .chain(parked)
        .map(|(group, bytes, is_parked)| Report {
            group,
            bytes,
            moving: moving.remove(&group),
            is_parked,
        })
        .collect();
    reports.sort_by_key(|report| report.group);
    reports.into_iter()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::workers::testing;

    fn reply(groups: &[u64], more: bool) -> pb::SizesReply {
        pb::SizesReply {
            groups: groups.to_vec(),
            bytes: groups.iter().map(|group| group * 100).collect(),
            more,
            ..pb::SizesReply::default()
        }
    }

    fn report(group: u64, bytes: u64) -> Report {
        Report {
            group,
            bytes,
            moving: None,
            is_parked: false,
        }
    }

    #[tokio::test]
    async fn long_answers_are_asked_for_in_parts() {
        let pages = [(0, vec![3, 5], true), (5, vec![6], true), (6, vec![9], false)];
        let answer = all(|asked| {
            let page = pages.iter().find(|(after, ..)| *after == asked.after);
            let (_, groups, more) = page.unwrap();
            std::future::ready(Ok(reply(groups, *more)))
        });
        let expected = [report(3, 300), report(5, 500), report(6, 600), report(9, 900)];
        assert_eq!(answer.await.unwrap(), expected);
        let stuck = all(|_| std::future::ready(Ok(reply(&[1], true))));
        assert_eq!(stuck.await.unwrap(), [report(1, 100)]);
    }

    #[tokio::test]
    async fn pages_name_each_led_and_each_parked_group_once() {
        let dir = tempfile::tempdir().unwrap();
        let (_, groups) = testing::start(dir.path());
        let page = GROUPS_MAX as u64;
        let (ids, led) = (1..=3 * page + 1, [1, page, page + 1]);
        for id in ids.clone() {
            match led.contains(&id) {
                true => drop(testing::open(&groups, id, None).await),
                false => groups.park_unused(GroupId(id)),
            }
        }
        let stalls = Stalls::default();
        let reports = all(|asked| std::future::ready(Ok(tell(&groups, &stalls, &asked))));
        let reports = reports.await.unwrap();
        let told = reports.iter().map(|report| (report.group, report.is_parked));
        assert!(told.eq(ids.map(|id| (id, !led.contains(&id)))));
    }

    #[test]
    fn each_group_gets_what_was_told_of_its_own_move() {
        let reason = "node 4 is not up to date yet".to_owned();
        let mut reply = reply(&[3, 5], false);
        reply.moving = vec![pb::Moving {
            group: 5,
            still_ms: 2_000,
            reason: reason.clone(),
        }];
        let still = Duration::from_secs(2);
        let moving = Some(Stall { still, reason });
        let five = Report {
            moving,
            ..report(5, 500)
        };
        assert_eq!(in_words(reply).collect::<Vec<_>>(), [report(3, 300), five]);
    }
}
