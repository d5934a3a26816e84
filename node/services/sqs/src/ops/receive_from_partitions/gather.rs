//! What the partitions of a queue have together.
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

use std::time::Duration;

use api_wire::error::{self, ApiError};
use futures::future::join_all;
use node_core::routing::catalog::Partition;
use raft::command::queue::{Delivered, Outcome, QueueAnswer, QueueOp, Receive};
use raft::types::GroupId;

use crate::ops::{Context, ask_partition, unexpected_reply};

/// While a receive has messages already, it waits for other partitions' numbers no longer than
/// this.
pub(super) const OTHERS_LIMIT: Duration = Duration::from_millis(250);

/// Messages, each with the partition that gave it.
pub(in crate::ops) type Deliveries = Vec<(GroupId, Delivered)>;

/// What came of asking partitions.
#[derive(Default)]
pub(super) struct Gathered {
    pub(super) deliveries: Deliveries,
    /// Whether one had nothing.
    pub(super) had_none: bool,
    /// The outcome with which one refused, other than that it had nothing.
    pub(super) refusal: Option<i32>,
    /// Why one did not answer.
    pub(super) failure: Option<ApiError>,
}

impl Gathered {
    /// Takes what a partition answered.
    pub(super) fn add(&mut self, group: GroupId, answer: Result<QueueAnswer, ApiError>) {
        match answer {
            Ok(QueueAnswer::Received(received)) => {
                self.had_none |= received.messages.is_empty();
                let messages = received.messages.into_iter();
                self.deliveries.extend(messages.map(|message| (group, message)));
            }
            Ok(QueueAnswer::Refused(outcome)) => {
                // That one is full says less than any other refusal.
                let is_full = outcome == i32::from(Outcome::TooManyInFlight);
                if !is_full || self.refusal.is_none() {
                    self.refusal = Some(outcome);
                }
            }
            Ok(other) => self.failure = Some(unexpected_reply(&other)),
            Err(error) => self.failure = Some(error),
        }
    }
}

/// Asks partitions, the first one first, until there are as many messages as `command` wants or all
/// have been asked.
pub(super) async fn gather<'a>(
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
