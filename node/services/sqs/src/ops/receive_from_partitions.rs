//! Receives from all partitions of a queue.
//!
//! The first partition is derived from the call, which spreads receives evenly. The receive then
//! collects messages across partitions ([`gather`]). If all are empty, it waits on all of them and
//! then asks one again. Waiting takes no messages: two partitions could otherwise deliver at once
//! and exceed the receive's maximum.
//!
//! The long polls of a node share this work, so most of them wait at no partition (`watches.rs`).
//!
//! If the queue grows meanwhile, its partitions notify the waiting receives.
//!
//! A retry first asks all partitions for the messages that an earlier attempt received.
//!
//! The first partition is asked for the full count, so one round trip is usually enough. If it
//! returns fewer, the other leaders report their counts in parallel. They are then asked for the
//! remainder, also in parallel.
//!
//! No partition is asked for more than the remainder: surplus messages would stay invisible until
//! their timeout. No partition is asked twice: it would treat the second request as a retry and
//! repeat its first reply.
//!
//! FIFO partitions are asked in turn until one returns messages. The number available depends on
//! message groups, and leaders do not report it.

use std::sync::Arc;
use std::time::Duration;

use api_sqs::queue_url::QueueRef;
use api_wire::error::{self, ApiError};
use futures::StreamExt;
use futures::future::join_all;
use futures::stream::FuturesUnordered;
use node_core::routing::catalog::Partition;
use raft::command::queue::{DeliveredMessage, QueueAnswer, QueueOp, QueueOutcome, ReceiveMessages};
use raft::types::GroupId;
use tokio::time::Instant;

use super::{
    Context, Result, call_partition, current_queue, encode_command, send_command_waiting,
    unexpected_reply,
};
use crate::view::QueueView;
use crate::watches::{LongPoll, PollWatches, SweepGuard, WatchKey};

/// Timeout for recovering the messages of an earlier try. It does not apply to receives with an
/// attempt id, which need a definite answer.
const RECOVERY_TIMEOUT: Duration = Duration::from_secs(1);

/// Maximum wait for other partitions once a receive already has messages.
const OTHERS_LIMIT: Duration = Duration::from_millis(250);

/// A wait travels in whole milliseconds. If it ended early, that would look like a notification.
const ROUNDING: Duration = Duration::from_millis(1);

/// The result of a receive.
pub(super) struct ReceiveResult {
    pub(super) queue: Arc<QueueView>,
    pub(super) answer: CombinedAnswer,
}

/// The combined answer of the partitions.
pub(super) enum CombinedAnswer {
    /// The received messages, possibly none.
    Received(PartitionDeliveries),
    /// The outcome with which the receive was rejected.
    Rejected(i32),
}

/// Whether this receive may be a retry.
#[derive(Clone, Copy)]
pub(super) struct ReceiveRetry {
    /// The call itself may have been tried before.
    pub(super) call: bool,
    /// FIFO: another call may have used the same attempt id.
    pub(super) attempt: bool,
}

/// Receives messages, waiting up to `wait`. `command` builds the request for a partition.
pub(super) async fn take(
    context: &Context<'_>,
    name: &QueueRef,
    mut queue: Arc<QueueView>,
    command: impl Fn(&QueueView, &Partition) -> ReceiveMessages,
    wait: Duration,
    again: ReceiveRetry,
) -> Result<ReceiveResult> {
    let deadline = Instant::now() + wait;
    loop {
        let of_queue = |partition: &Partition| command(&queue, partition);
        let left = deadline.saturating_duration_since(Instant::now());
        let answer = take_from(context, &queue, &of_queue, left, again).await?;
        if !matches!(answer, CombinedAnswer::Rejected(outcome) if outcome == i32::from(QueueOutcome::QueueGrew))
        {
            return Ok(ReceiveResult { queue, answer });
        }
        queue = current_queue(context, name).await?;
    }
}

/// Like `take`, for the known partitions only. [`QueueOutcome::QueueGrew`] means that there are
/// more.
async fn take_from(
    context: &Context<'_>,
    queue: &QueueView,
    command: &impl Fn(&Partition) -> ReceiveMessages,
    wait: Duration,
    again: ReceiveRetry,
) -> Result<CombinedAnswer> {
    if let [only] = &queue.partitions[..] {
        let bytes = encode_command(context, QueueOp::Receive(command(only)));
        let mut waited = Duration::ZERO;
        let answer = send_command_waiting(context, only, bytes, Some(wait), &mut waited).await;
        context.waited.add(waited);
        let mut gathered = Gathered::default();
        gathered.add(only.group, answer);
        return conclude(gathered);
    }
    let deadline = Instant::now() + wait;
    let is_retry = again.call || again.attempt;
    if is_retry
        && let Some(given) = recover_earlier_result(context, queue, command, again.attempt).await?
    {
        return Ok(given);
    }
    let Some(first) = queue.partitions.first().filter(|_| !wait.is_zero()) else {
        return conclude(last_sweep(context, queue, command, context.number()).await);
    };
    let key = WatchKey {
        first_partition: first.group,
        partitions: queue.partitions.len(),
        leaves_visible: command(first).visibility_ms == 0,
    };
    // Partitions answer a retry from what they remember of it, so it shares nothing.
    let own = PollWatches::default();
    let watches = if is_retry { &own } else { &context.service.watches };
    let mut poll = watches.join(key, deadline);
    if let Some(answer) = long_poll(context, queue, command, &mut poll, deadline).await? {
        return Ok(answer);
    }
    poll.retire();
    let _sweep_guard = poll.lock_sweep().await;
    if poll.was_empty() && !is_retry {
        return Ok(CombinedAnswer::Received(Vec::new()));
    }
    let sweep = poll.begin_sweep();
    let gathered = last_sweep(context, queue, command, context.number()).await;
    if gathered.is_empty() {
        poll.note_empty(sweep);
    }
    conclude(gathered)
}

/// Asks the partitions and waits at them, unless other polls do. `None` at the deadline.
async fn long_poll(
    context: &Context<'_>,
    queue: &QueueView,
    command: &impl Fn(&Partition) -> ReceiveMessages,
    poll: &mut LongPoll<'_>,
    deadline: Instant,
) -> Result<Option<CombinedAnswer>> {
    let mut first = context.number();
    let mut sweep_guard = follow_before_sweep(context, poll, deadline).await;
    while Instant::now() < deadline {
        if !poll.is_watcher() {
            // Skip leaderless partitions. The wait below covers them.
            let may_be_led =
                |partition: &&Partition| context.backend.router.may_have_leader(partition.group);
            let led: Vec<&Partition> = queue.partitions_from(first).filter(may_be_led).collect();
            let (is_all, sweep) = (led.len() == queue.partitions.len(), poll.begin_sweep());
            let gathered = gather(context, led.into_iter(), command, queue.settings.fifo).await;
            if gathered.ends_poll() {
                return conclude(gathered).map(Some);
            }
            if is_all && gathered.is_empty() {
                poll.note_empty(sweep);
            }
            drop(sweep_guard.take());
            if follow(context, poll, deadline).await {
                continue;
            }
            poll.watch();
        }
        let left = deadline.saturating_duration_since(Instant::now());
        let (index, answer) = wait_for_any(context, queue, command, poll, left + ROUNDING).await?;
        if Instant::now() < deadline {
            poll.alert();
        }
        if matches!(answer, QueueAnswer::Rejected(reason) if reason == i32::from(QueueOutcome::QueueGrew))
        {
            return Ok(Some(CombinedAnswer::Rejected(QueueOutcome::QueueGrew.into())));
        }
        first = index as u64;
    }
    Ok(None)
}

/// Like [`follow`], for a poll that has asked no partition. It also ends if the poll has to sweep,
/// because the watchers may have missed a message that was there before it began.
async fn follow_before_sweep(
    context: &Context<'_>,
    poll: &mut LongPoll<'_>,
    deadline: Instant,
) -> SweepGuard {
    let woken = poll.follow()?;
    let begun = Instant::now();
    let doubt = tokio::select! {
        // A poll that was woken may be a watcher now, and must stay one.
        biased;
        _ = tokio::time::timeout_at(deadline, woken) => None,
        sweep_guard = poll.until_in_doubt() => Some(sweep_guard),
    };
    context.waited.add(begun.elapsed());
    let sweep_guard = doubt?;
    poll.step_out();
    sweep_guard
}

/// Waits on this node while other polls watch the partitions. Returns whether it has waited.
async fn follow(context: &Context<'_>, poll: &mut LongPoll<'_>, deadline: Instant) -> bool {
    let Some(woken) = poll.follow() else {
        return false;
    };
    let begun = Instant::now();
    // The caller looks at the time and at the poll's role.
    let _ = tokio::time::timeout_at(deadline, woken).await;
    context.waited.add(begun.elapsed());
    true
}

/// Combines the results. A failure or rejection counts only if there are no messages. The in-flight
/// limit counts only if all partitions have reached it.
fn conclude(gathered: Gathered) -> Result<CombinedAnswer> {
    let has_some = !gathered.deliveries.is_empty();
    let is_full = gathered.rejection == Some(QueueOutcome::TooManyInFlight.into());
    // Other partitions are below the limit but empty.
    let is_empty = is_full && gathered.had_none;
    match (gathered.failure, gathered.rejection) {
        (Some(error), _) if !has_some => Err(error),
        (_, Some(outcome)) if !has_some && !is_empty => Ok(CombinedAnswer::Rejected(outcome)),
        _ => Ok(CombinedAnswer::Received(gathered.deliveries)),
    }
}

/// Returns the messages that an earlier try of this receive got, if any. A FIFO attempt got them
/// from one partition. On a standard queue they may come from several.
async fn recover_earlier_result(
    context: &Context<'_>,
    queue: &QueueView,
    command: &impl Fn(&Partition) -> ReceiveMessages,
    must_know: bool,
) -> Result<Option<CombinedAnswer>> {
    let requests = queue.partitions.iter().map(async |partition| {
        let again = ReceiveMessages { again: true, ..command(partition) };
        let answer =
            call_partition(context, partition, QueueOp::Receive(again), Some(Duration::ZERO));
        (partition.group, answer.await)
    });
    let mut requests: FuturesUnordered<_> = requests.collect();
    let mut given = Gathered::default();
    let mut limit = if must_know { Duration::MAX } else { RECOVERY_TIMEOUT };
    while let Ok(Some((group, answer))) = tokio::time::timeout(limit, requests.next()).await {
        given.add(group, answer);
        if let Some(outcome) = given.rejection {
            // An attempt whose messages would exceed the in-flight limit gets no messages at all.
            let is_full = outcome == i32::from(QueueOutcome::TooManyInFlight);
            let nothing = CombinedAnswer::Received(Vec::new());
            return Ok(Some(if is_full { nothing } else { CombinedAnswer::Rejected(outcome) }));
        }
        if !given.deliveries.is_empty() {
            if queue.settings.fifo {
                break;
            }
            limit = OTHERS_LIMIT;
        }
    }
    if given.deliveries.is_empty() {
        // A partition that failed may have the messages. That matters only with an attempt id.
        return match given.failure {
            Some(error) if must_know => Err(error),
            _ => Ok(None),
        };
    }
    // Two concurrent tries may have asked the partitions for different shares. A FIFO attempt
    // returns the same messages, however many the retry asks for.
    if !queue.settings.fifo {
        let max = queue.partitions.first().map_or(0, |first| command(first).max);
        given.deliveries.truncate(max as usize);
    }
    Ok(Some(CombinedAnswer::Received(given.deliveries)))
}

/// Asks all partitions when no wait time is left, leaderless ones last.
async fn last_sweep(
    context: &Context<'_>,
    queue: &QueueView,
    command: &impl Fn(&Partition) -> ReceiveMessages,
    first: u64,
) -> Gathered {
    let all = queue.partitions_from(first);
    let (led, leaderless): (Vec<&Partition>, Vec<&Partition>) =
        all.partition(|partition| context.backend.router.may_have_leader(partition.group));
    let mut gathered = gather(context, led.into_iter(), command, queue.settings.fifo).await;
    if gathered.deliveries.is_empty() {
        let others = gather(context, leaderless.into_iter(), command, queue.settings.fifo).await;
        gathered = Gathered {
            deliveries: others.deliveries,
            had_none: gathered.had_none || others.had_none,
            rejection: others.rejection.or(gathered.rejection),
            failure: others.failure.or(gathered.failure),
        };
    }
    gathered
}

/// Waits up to `wait` until a partition appears to have a message. Returns a partition's index and
/// its answer.
async fn wait_for_any(
    context: &Context<'_>,
    queue: &QueueView,
    command: &impl Fn(&Partition) -> ReceiveMessages,
    poll: &LongPoll<'_>,
    wait: Duration,
) -> Result<(usize, QueueAnswer)> {
    let begun = Instant::now();
    let waiting = queue.partitions.iter().enumerate().map(async |(index, partition)| {
        // A receive for zero messages only waits for a notification.
        let notify_only = ReceiveMessages { max: 0, ..command(partition) };
        let answer =
            call_partition(context, partition, QueueOp::Receive(notify_only), Some(wait)).await?;
        Ok((index, answer))
    });
    let mut waiting: FuturesUnordered<_> = waiting.collect();
    let mut first = Err(error::service_unavailable());
    // Keep waiting for the others if one partition fails.
    while let Some(answer) = waiting.next().await {
        first = answer;
        if first.is_ok() {
            context.waited.add(begun.elapsed());
            break;
        }
        // Followers cannot rely on this poll any more.
        poll.alert();
    }
    first
}

/// Messages, each with its partition.
pub(super) type PartitionDeliveries = Vec<(GroupId, DeliveredMessage)>;

/// The accumulated answers of partitions.
#[derive(Default)]
struct Gathered {
    deliveries: PartitionDeliveries,
    /// Whether any partition was empty.
    had_none: bool,
    /// A partition's rejection, if any. An empty result is not a rejection.
    rejection: Option<i32>,
    /// The error of a partition that did not answer.
    failure: Option<ApiError>,
}

impl Gathered {
    /// Whether every partition that was asked has answered that it is empty.
    fn is_empty(&self) -> bool {
        self.deliveries.is_empty() && self.rejection.is_none() && self.failure.is_none()
    }

    /// Whether a long poll returns this at once.
    fn ends_poll(&self) -> bool {
        let is_full = self.rejection == Some(QueueOutcome::TooManyInFlight.into());
        let is_rejected = self.rejection.is_some() && !is_full;
        // Do not retry if the queue is deleted or overloaded.
        let failure = self.failure.as_ref();
        let is_over =
            failure.is_some_and(|error| error.spec() != error::service_unavailable().spec());
        !self.deliveries.is_empty() || is_rejected || is_over
    }

    /// Records a partition's answer.
    fn add(&mut self, group: GroupId, answer: Result<QueueAnswer>) {
        match answer {
            Ok(QueueAnswer::Received(received)) => {
                self.had_none |= received.messages.is_empty();
                let messages = received.messages.into_iter();
                self.deliveries.extend(messages.map(|message| (group, message)));
            }
            Ok(QueueAnswer::Rejected(outcome)) => {
                // Any other rejection takes precedence over the in-flight limit.
                let is_full = outcome == i32::from(QueueOutcome::TooManyInFlight);
                if !is_full || self.rejection.is_none() {
                    self.rejection = Some(outcome);
                }
            }
            Ok(other) => self.failure = Some(unexpected_reply(&other)),
            Err(error) => self.failure = Some(error),
        }
    }
}

/// Asks partitions, starting with the first, until `command`'s maximum is reached or all have been
/// asked.
async fn gather<'a>(
    context: &Context<'_>,
    partitions: impl Iterator<Item = &'a Partition>,
    command: &impl Fn(&Partition) -> ReceiveMessages,
    is_sequential: bool,
) -> Gathered {
    let mut gathered = Gathered::default();
    let mut left: Vec<&Partition> = partitions.collect();
    let wanted = left.first().map_or(0, |first| command(first).max);
    let mut is_first = true;
    while !left.is_empty() && (gathered.deliveries.len() as u32) < wanted {
        let more = wanted - gathered.deliveries.len() as u32;
        let shares = if is_first || is_sequential {
            vec![(left.remove(0), more)]
        } else {
            allocate_shares(context, &mut left, more, &mut gathered).await
        };
        is_first = false;
        let requests = shares.into_iter().map(async |(partition, max)| {
            let receive = ReceiveMessages { max, ..command(partition) };
            let answer =
                call_partition(context, partition, QueueOp::Receive(receive), Some(Duration::ZERO));
            (partition.group, answer.await)
        });
        for (group, answer) in join_all(requests).await {
            gathered.add(group, answer);
        }
        if is_sequential && !gathered.deliveries.is_empty() {
            break;
        }
    }
    if !is_sequential {
        // On a retry, a partition returns its earlier messages even if fewer are requested now.
        gathered.deliveries.truncate(wanted as usize);
    }
    gathered
}

/// Decides how many messages to request from each partition, based on the leaders' counts.
/// Non-empty partitions that are not needed yet stay in `left`.
async fn allocate_shares<'a>(
    context: &Context<'_>,
    left: &mut Vec<&'a Partition>,
    mut more: u32,
    gathered: &mut Gathered,
) -> Vec<(&'a Partition, u32)> {
    let limit = if gathered.deliveries.is_empty() { Duration::MAX } else { OTHERS_LIMIT };
    let counted = left.iter().map(async |partition| {
        let counts = context.backend.router.counts(partition.group, &partition.replicas);
        tokio::time::timeout(limit, counts).await.ok().flatten()
    });
    let counted = join_all(counted).await;
    let mut shares = Vec::new();
    for (partition, counts) in std::mem::take(left).into_iter().zip(counted) {
        match counts.map(|counts| counts.visible) {
            None => gathered.failure = Some(error::service_unavailable()),
            Some(0) => gathered.had_none = true,
            Some(_) if more == 0 => left.push(partition),
            Some(visible) => {
                let share = u32::try_from(visible).map_or(more, |visible| visible.min(more));
                more -= share;
                shares.push((partition, share));
            }
        }
    }
    shares
}
