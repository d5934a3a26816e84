//! Receiving from all partitions of a queue.
//!
//! Each receive begins at a partition that follows from the call, so that calls begin everywhere,
//! and takes what all have together ([`gather`]). If there is nothing, all are waited for
//! together; only then one is asked again. Waiting takes nothing: two partitions that have a
//! message at the same moment would both give theirs, and one receive can have only so many.
//!
//! A queue may grow meanwhile. Its partitions say so to whoever waits at them.
//!
//! What an earlier try was given, whichever partitions that were, is asked for before anything
//! else.
//!
//! One partition is asked for all that is wanted. Mostly it has that much, and one round trip is
//! enough. If it has less, the leaders of the others say how much they have, all at once, and then
//! give what is still wanted, all at once again.
//!
//! Nobody is asked for more than is still wanted: what is taken and not handed on would be hidden
//! until its timeout. And nobody is asked twice: the second time would be a repetition of the call,
//! and get the first answer.
//!
//! The partitions of a FIFO queue are asked in turn until one has messages. How many of its
//! messages a receive can get depends on their groups, and a leader does not say.

use std::sync::Arc;
use std::time::Duration;

use api_sqs::queue_url::QueueRef;
use api_wire::error::{self, ApiError};
use futures::StreamExt;
use futures::future::join_all;
use futures::stream::FuturesUnordered;
use node_core::routing::catalog::Partition;
use raft::command::queue::{Delivered, Outcome, QueueAnswer, QueueOp, Receive};
use raft::types::GroupId;
use tokio::time::Instant;

use super::{
    Context, Result, ask_partition, current_queue, encode_command, send_command_waiting,
    unexpected_reply,
};
use crate::view::QueueView;

/// How long a partition is asked for what an earlier try of the call was given. (Attempts must be
/// known.)
const RECOLLECTION: Duration = Duration::from_secs(1);

/// While a receive has messages already, it waits for other partitions' numbers no longer than
/// this.
const OTHERS_LIMIT: Duration = Duration::from_millis(250);

/// What came of a receive.
pub(super) struct Taken {
    pub(super) queue: Arc<QueueView>,
    pub(super) answer: Answer,
}

/// What partitions answered together.
pub(super) enum Answer {
    /// Messages, or none.
    Received(Deliveries),
    /// The outcome with which the receive was rejected.
    Rejected(i32),
}

/// Whether the same may have been asked for before.
#[derive(Clone, Copy)]
pub(super) struct Again {
    /// By an earlier try of the call.
    pub(super) call: bool,
    /// FIFO: by another call with the same attempt id.
    pub(super) attempt: bool,
}

/// Takes what there is, waiting for so long. `command` is what to ask a partition for.
pub(super) async fn take(
    context: &Context<'_>,
    name: &QueueRef,
    mut queue: Arc<QueueView>,
    command: impl Fn(&QueueView, &Partition) -> Receive,
    wait: Duration,
    again: Again,
) -> Result<Taken> {
    let deadline = Instant::now() + wait;
    loop {
        let of_queue = |partition: &Partition| command(&queue, partition);
        let left = deadline.saturating_duration_since(Instant::now());
        let answer = take_from(context, &queue, &of_queue, left, again).await?;
        if !matches!(answer, Answer::Rejected(outcome) if outcome == i32::from(Outcome::QueueGrew))
        {
            return Ok(Taken { queue, answer });
        }
        queue = current_queue(context, name).await?;
    }
}

/// The same from the partitions that are known. [`Outcome::QueueGrew`] says that there are more.
async fn take_from(
    context: &Context<'_>,
    queue: &QueueView,
    command: &impl Fn(&Partition) -> Receive,
    wait: Duration,
    again: Again,
) -> Result<Answer> {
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
    if (again.call || again.attempt)
        && let Some(given) = given_before(context, queue, command, again.attempt).await?
    {
        return Ok(given);
    }
    let mut first = context.number();
    loop {
        let left = deadline.saturating_duration_since(Instant::now());
        if left.is_zero() {
            return last_sweep(context, queue, command, first).await;
        }
        // Those that have no leader now are left to the wait after it.
        let may_be_led =
            |partition: &&Partition| context.backend.router.may_be_led(partition.group);
        let led = queue.partitions_from(first).filter(may_be_led);
        let gathered = gather(context, led, command, queue.settings.fifo).await;
        let is_full = gathered.rejection == Some(Outcome::TooManyInFlight.into());
        let is_rejected = gathered.rejection.is_some() && !is_full;
        // A queue that is gone is gone; and one that has too much to do would be asked again and
        // again.
        let failure = gathered.failure.as_ref();
        let is_over =
            failure.is_some_and(|error| error.spec() != error::service_unavailable().spec());
        if !gathered.deliveries.is_empty() || is_rejected || is_over {
            return conclude(gathered);
        }
        let left = deadline.saturating_duration_since(Instant::now());
        match wait_for_any(context, queue, command, left).await? {
            (_, QueueAnswer::Rejected(outcome)) if outcome == i32::from(Outcome::QueueGrew) => {
                return Ok(Answer::Rejected(outcome));
            }
            (place, _) => first = place as u64,
        }
    }
}

/// What was gathered as one answer. That a partition did not answer, or rejected, counts only if
/// there are no messages; and that one has too many in flight, if that is true of all.
fn conclude(gathered: Gathered) -> Result<Answer> {
    let has_some = !gathered.deliveries.is_empty();
    let is_full = gathered.rejection == Some(Outcome::TooManyInFlight.into());
    // Others have room, and nothing to give.
    let is_empty = is_full && gathered.had_none;
    match (gathered.failure, gathered.rejection) {
        (Some(error), _) if !has_some => Err(error),
        (_, Some(outcome)) if !has_some && !is_empty => Ok(Answer::Rejected(outcome)),
        _ => Ok(Answer::Received(gathered.deliveries)),
    }
}

/// What the same receive was given before, if anything. An attempt had all from one partition; on a
/// standard queue an earlier try may have been given messages by several.
async fn given_before(
    context: &Context<'_>,
    queue: &QueueView,
    command: &impl Fn(&Partition) -> Receive,
    must_know: bool,
) -> Result<Option<Answer>> {
    let asked = queue.partitions.iter().map(async |partition| {
        let again = Receive {
            again: true,
            ..command(partition)
        };
        let answer =
            ask_partition(context, partition, QueueOp::Receive(again), Some(Duration::ZERO));
        (partition.group, answer.await)
    });
    let mut asked: FuturesUnordered<_> = asked.collect();
    let mut given = Gathered::default();
    let mut limit = if must_know { Duration::MAX } else { RECOLLECTION };
    while let Ok(Some((group, answer))) = tokio::time::timeout(limit, asked.next()).await {
        given.add(group, answer);
        if let Some(outcome) = given.rejection {
            // An attempt that has no room for its messages gets none, and no others either.
            let is_full = outcome == i32::from(Outcome::TooManyInFlight);
            let nothing = Answer::Received(Vec::new());
            return Ok(Some(if is_full {
                nothing
            } else {
                Answer::Rejected(outcome)
            }));
        }
        if !given.deliveries.is_empty() {
            if queue.settings.fifo {
                break;
            }
            limit = OTHERS_LIMIT;
        }
    }
    if given.deliveries.is_empty() {
        // Perhaps it was one that did not answer. Without an attempt id nobody relies on it.
        return match given.failure {
            Some(error) if must_know => Err(error),
            _ => Ok(None),
        };
    }
    // Two tries at the same time may have asked several partitions for different shares. What an
    // attempt had is the same again, however many messages the repetition asks for.
    if !queue.settings.fifo {
        let max = queue.partitions.first().map_or(0, |first| command(first).max);
        given.deliveries.truncate(max as usize);
    }
    Ok(Some(Answer::Received(given.deliveries)))
}

/// Asks all partitions when there is no time to wait, those that have no leader now after the
/// others.
async fn last_sweep(
    context: &Context<'_>,
    queue: &QueueView,
    command: &impl Fn(&Partition) -> Receive,
    first: u64,
) -> Result<Answer> {
    let all = queue.partitions_from(first);
    let (led, leaderless): (Vec<&Partition>, Vec<&Partition>) =
        all.partition(|partition| context.backend.router.may_be_led(partition.group));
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
    conclude(gathered)
}

/// Returns when a partition seems to have a message, or after so long: the place of one, and what
/// it said.
async fn wait_for_any(
    context: &Context<'_>,
    queue: &QueueView,
    command: &impl Fn(&Partition) -> Receive,
    wait: Duration,
) -> Result<(usize, QueueAnswer)> {
    let begun = Instant::now();
    let waiting = queue
        .partitions
        .iter()
        .enumerate()
        .map(async |(place, partition)| {
            // To ask for no message is to ask to be told of one.
            let only_tell = Receive {
                max: 0,
                ..command(partition)
            };
            let answer =
                ask_partition(context, partition, QueueOp::Receive(only_tell), Some(wait)).await?;
            Ok((place, answer))
        });
    let mut waiting: FuturesUnordered<_> = waiting.collect();
    let mut first = Err(error::service_unavailable());
    // One that cannot be waited for does not end the wait for the others.
    while let Some(answer) = waiting.next().await {
        first = answer;
        if first.is_ok() {
            context.waited.add(begun.elapsed());
            break;
        }
    }
    first
}

/// Messages, each with the partition that gave it.
type Deliveries = Vec<(GroupId, Delivered)>;

/// What came of asking partitions.
#[derive(Default)]
struct Gathered {
    deliveries: Deliveries,
    /// Whether one had nothing.
    had_none: bool,
    /// The outcome with which one rejected, other than that it had nothing.
    rejection: Option<i32>,
    /// Why one did not answer.
    failure: Option<ApiError>,
}

impl Gathered {
    /// Takes what a partition answered.
    fn add(&mut self, group: GroupId, answer: Result<QueueAnswer>) {
        match answer {
            Ok(QueueAnswer::Received(received)) => {
                self.had_none |= received.messages.is_empty();
                let messages = received.messages.into_iter();
                self.deliveries.extend(messages.map(|message| (group, message)));
            }
            Ok(QueueAnswer::Rejected(outcome)) => {
                // That one is full says less than any other rejection.
                let is_full = outcome == i32::from(Outcome::TooManyInFlight);
                if !is_full || self.rejection.is_none() {
                    self.rejection = Some(outcome);
                }
            }
            Ok(other) => self.failure = Some(unexpected_reply(&other)),
            Err(error) => self.failure = Some(error),
        }
    }
}

/// Asks partitions, the first one first, until there are as many messages as `command` wants or all
/// have been asked.
async fn gather<'a>(
    context: &Context<'_>,
    partitions: impl Iterator<Item = &'a Partition>,
    command: &impl Fn(&Partition) -> Receive,
    in_turn: bool,
) -> Gathered {
    let mut gathered = Gathered::default();
    let mut left: Vec<&Partition> = partitions.collect();
    let wanted = left.first().map_or(0, |first| command(first).max);
    let mut is_first = true;
    while !left.is_empty() && (gathered.deliveries.len() as u32) < wanted {
        let more = wanted - gathered.deliveries.len() as u32;
        let shares = match is_first || in_turn {
            true => vec![(left.remove(0), more)],
            false => share_out(context, &mut left, more, &mut gathered).await,
        };
        is_first = false;
        let asked = shares.into_iter().map(async |(partition, max)| {
            let receive = Receive {
                max,
                ..command(partition)
            };
            let answer = ask_partition(
                context,
                partition,
                QueueOp::Receive(receive),
                Some(Duration::ZERO),
            );
            (partition.group, answer.await)
        });
        for (group, answer) in join_all(asked).await {
            gathered.add(group, answer);
        }
        if in_turn && !gathered.deliveries.is_empty() {
            break;
        }
    }
    if !in_turn {
        // A partition that an earlier try of the call had asked gives what it gave then, however
        // little is asked for now.
        gathered.deliveries.truncate(wanted as usize);
    }
    gathered
}

/// Decides how many messages to ask each partition for, by what their leaders say that they have.
/// Leaves those that have some and are not needed now.
async fn share_out<'a>(
    context: &Context<'_>,
    left: &mut Vec<&'a Partition>,
    mut more: u32,
    gathered: &mut Gathered,
) -> Vec<(&'a Partition, u32)> {
    let limit = match gathered.deliveries.is_empty() {
        true => Duration::MAX,
        false => OTHERS_LIMIT,
    };
    let counted = left.iter().map(async |partition| {
        let counts = context
            .backend
            .router
            .counts(partition.group, &partition.replicas);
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
