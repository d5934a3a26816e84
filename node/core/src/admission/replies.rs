//! Bounds the memory of the replies that state machines cache to answer retries.
//!
//! Only time removes a cached reply, so a high rate of calls could fill the memory. When a node's
//! replies exceed their budget, it throttles new writes to the groups that it leads and that exceed
//! their share. Accounts share the budget evenly, and so do the groups of an account. An unused
//! share goes to the others. Receives cache replies too, but they drain queues, so they continue up
//! to a larger budget. Retries and deletes of messages are never throttled.
//!
//! Replies expire only when their group applies an entry. A throttled group may get none, so its
//! leader proposes one.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use parking_lot::{Mutex, RwLock};
use raft::command::set_level;
use raft::group::Group;
use raft::groups::Groups;
use raft::types::{GroupId, Millis};
use tokio::time::Instant;

/// Writes are throttled when replies take the memory for data, divided by this number.
const BUDGET_DIVISOR: u64 = 3;
/// The budget if the system reports no memory limit.
const DEFAULT_BUDGET_BYTES: u64 = 512 << 20;
/// Replies up to this size belong to a replica's fixed cost. Its group is never throttled for them.
const FREE_BYTES: u64 = 64 << 10;
/// A group that has not dropped expired replies within this time gets an entry.
const OVERDUE: Millis = Millis(1_000);
/// How often the log names throttled groups, and how many of them.
const LOG_INTERVAL: Duration = Duration::from_secs(60);
const LOGGED_MAX: usize = 8;

/// The bytes of replies beyond which writes are throttled, given the memory for data.
pub(super) fn budget_bytes(data_bytes: Option<u64>) -> u64 {
    data_bytes.map_or(DEFAULT_BUDGET_BYTES, |bytes| bytes / BUDGET_DIVISOR)
}

/// The commands that are throttled in a group with too many cached replies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ReplyThrottle {
    /// The group is above its share of the budget, so its writes are throttled.
    Writes,
    /// It is above its share of 1.5 budgets, so other commands that cache a reply are throttled
    /// too.
    NewReplies,
}

/// The groups that are above their share.
#[derive(Default)]
pub(super) struct GroupsOverShare {
    /// Whether `groups` has an entry. A call usually reads only this flag.
    any: AtomicBool,
    groups: RwLock<BTreeMap<GroupId, ReplyThrottle>>,
    /// When the last warning about these groups was logged.
    logged: Mutex<Option<Instant>>,
}

impl GroupsOverShare {
    pub(super) fn throttle_of(&self, id: GroupId) -> Option<ReplyThrottle> {
        if !self.any.load(Ordering::Relaxed) {
            return None;
        }
        self.groups.read().get(&id).copied()
    }

    pub(super) fn set(&self, groups: BTreeMap<GroupId, ReplyThrottle>) {
        let any = !groups.is_empty();
        let mut logged = self.logged.lock();
        if any && logged.is_none_or(|at| at.elapsed() >= LOG_INTERVAL) {
            *logged = Some(Instant::now());
            let first = Vec::from_iter(groups.keys().take(LOGGED_MAX).map(GroupId::to_string));
            tracing::warn!(
                count = groups.len(),
                groups = first.join(", "),
                "results kept for retries exceed their memory, so this node throttles these groups \
                 while it leads them; use batches, or add memory"
            );
        }
        *self.groups.write() = groups;
        self.any.store(any, Ordering::Relaxed);
    }
}

/// The account and the reply bytes of each replica that has many cached replies.
#[derive(Default)]
pub(super) struct ReplyUsage(BTreeMap<GroupId, (Arc<str>, u64)>);

impl ReplyUsage {
    /// Records the bytes of a replica's replies. The catalog is left out, because it bounds its
    /// own.
    pub(super) fn record(&mut self, id: GroupId, account: &Arc<str>, bytes: u64) {
        if bytes > FREE_BYTES && id != GroupId::CATALOG {
            self.0.insert(id, (account.clone(), bytes));
        }
    }

    pub(super) fn forget(&mut self, id: GroupId) {
        self.0.remove(&id);
    }

    /// The groups to throttle.
    pub(super) fn over_share(&self, budget: u64) -> BTreeMap<GroupId, ReplyThrottle> {
        let writes = self.above(budget).into_iter().map(|id| (id, ReplyThrottle::Writes));
        let mut stopped = BTreeMap::from_iter(writes);
        let far_above = self.above(budget + budget / 2);
        stopped.extend(far_above.into_iter().map(|id| (id, ReplyThrottle::NewReplies)));
        stopped
    }

    /// The groups that have more than their share of a budget.
    fn above(&self, budget: u64) -> Vec<GroupId> {
        let mut accounts = BTreeMap::<&str, Vec<(GroupId, u64)>>::new();
        for (id, (account, bytes)) in &self.0 {
            accounts.entry(&**account).or_default().push((*id, *bytes));
        }
        let sums = accounts.values().map(|all| all.iter().map(|(_, bytes)| *bytes).sum::<u64>());
        let of_account = fair_share(sums.collect(), budget);
        let mut above = Vec::new();
        for all in accounts.values() {
            let of_group = fair_share(all.iter().map(|(_, bytes)| *bytes).collect(), of_account);
            above.extend(all.iter().filter(|(_, bytes)| *bytes > of_group).map(|(id, _)| *id));
        }
        above
    }

    /// Proposes an entry to each group that this node leads, if its replies are overdue.
    pub(super) fn expire(&self, groups: &Groups) {
        self.0.keys().filter_map(|id| groups.get(*id)).for_each(|group| expire(&group));
    }
}

/// The largest cap that keeps the sum of the capped sizes within the budget (max-min fairness).
fn fair_share(mut sizes: Vec<u64>, mut budget: u64) -> u64 {
    sizes.sort_unstable();
    for (index, size) in sizes.iter().enumerate() {
        let even = budget / (sizes.len() - index) as u64;
        if *size > even {
            return even;
        }
        budget -= size;
    }
    u64::MAX
}

fn expire(group: &Group) {
    if !group.is_ready_leader() || group.has_unanswered() {
        return;
    }
    let overdue = group.replica().read(|machine| {
        let shrinks_at = machine.reply_cache_stats().shrinks_at?;
        (shrinks_at.after(OVERDUE) <= group.time(machine)).then(|| machine.level())
    });
    if let Some(level) = overdue {
        // Every kind of machine accepts this command, and it only advances the time. After a
        // failure, the next check proposes it again.
        tokio::spawn(group.propose(set_level(level)));
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;
    use prost::Message as _;
    use raft::command::queue::{
        DeleteMessages, QueueCommand, QueueOp, ReceiveMessages, SendEntry, SendMessages,
    };
    use raft::group::ProposeError;
    use raft::machine::Machine;

    use super::*;
    use crate::admission::usage::NodeUsage;
    use crate::admission::{AccountLimiter, Admission};
    use crate::testing::{TIMEOUT, open, start};

    const MIB: u64 = 1 << 20;

    /// Each group is its account and its MiB, and they are numbered from 1. The budget is 100 MiB.
    fn stopped(groups: &[(&str, u64)]) -> Vec<(u64, ReplyThrottle)> {
        let mut replies = ReplyUsage::default();
        for (id, (account, mib)) in (1..).zip(groups) {
            replies.record(GroupId(id), &Arc::from(*account), mib * MIB);
        }
        replies.over_share(100 * MIB).into_iter().map(|(id, stopped)| (id.0, stopped)).collect()
    }

    #[test]
    fn one_group_may_use_the_whole_budget_and_receives_stop_last() {
        assert!(stopped(&[("a", 100)]).is_empty());
        assert_eq!(stopped(&[("a", 150)]), [(1, ReplyThrottle::Writes)]);
        assert_eq!(stopped(&[("a", 151)]), [(1, ReplyThrottle::NewReplies)]);
    }

    fn call(number: u128, op: QueueOp) -> Bytes {
        let invocation = Bytes::copy_from_slice(&number.to_be_bytes());
        QueueCommand { invocation, op: Some(op) }.encode_to_vec().into()
    }

    #[tokio::test]
    async fn a_throttled_group_answers_retries_and_recovers_without_a_call() {
        let dir = tempfile::tempdir().unwrap();
        let (clock, groups) = start(dir.path());
        let group = open(&groups, 1).await;
        let send = || QueueOp::Send(SendMessages { entries: vec![SendEntry::default()] });
        let sends = (0..3_000).map(|number| group.propose(call(number, send())));
        assert!(futures::future::join_all(sends).await.iter().all(Result::is_ok));
        let accounts = AccountLimiter::new(groups.clone(), [None; 4], 10, 10, None);
        let (admission, mut usage) = (Admission::new(), NodeUsage::new(&groups));
        let (receive, delete) = (ReceiveMessages::default(), DeleteMessages::default());
        let calls = [
            call(9_000, send()),
            call(9_001, QueueOp::Receive(receive)),
            call(9_002, QueueOp::Delete(delete)),
            call(0, send()),
        ];
        let throttled = |usage: &NodeUsage, budget: u64| {
            admission.over_share.set(usage.replies.over_share(budget));
            calls
                .each_ref()
                .map(|it| admission.admit(&accounts, &group, it) == Err(ProposeError::Busy))
        };
        usage.measure(&groups).await;
        let bytes = || group.replica().read(Machine::reply_cache_stats).bytes;
        assert_eq!(throttled(&usage, bytes()), [false; 4]);
        assert_eq!(throttled(&usage, bytes() - 1), [true, false, false, false]);
        assert_eq!(throttled(&usage, 1), [true, true, false, false]);

        clock.set(1_000 + 5 * 60 * 1_000 + OVERDUE.0);
        let recovered = async {
            while throttled(&usage, 1) != [false; 4] {
                usage.replies.expire(&groups);
                tokio::task::yield_now().await;
                usage.measure(&groups).await;
            }
        };
        tokio::time::timeout(TIMEOUT, recovered).await.unwrap();
        assert_eq!(bytes(), 0);
        groups.shutdown().await;
    }

    #[test]
    fn only_the_busy_groups_of_a_busy_account_are_throttled() {
        // The largest group belongs to an account that is within its share.
        let groups = [("a", 30), ("a", 30), ("a", 5), ("b", 40), ("c", 1)];
        assert_eq!(stopped(&groups), [(1, ReplyThrottle::Writes), (2, ReplyThrottle::Writes)]);
    }
}
