//! The replies that a queue caches, so that an SDK's retry takes effect only once.
//!
//! The idempotency window maps a call's invocation id to its reply. Each call leaves an entry, so
//! the encoding here is compact. For a receive, only the receipts are cached.
//!
//! A lost reply must not leave messages hidden. So a retried receive gets those deliveries again
//! that are still in flight, with the same receipts and deadlines. If none is, the retry is a new
//! receive. An empty receive is not cached.

use std::ops::Range;

use prost::Message as _;
use prost::encoding::{decode_varint, encode_varint};

use super::{ApplyContext, send};
use crate::base::row::LoadError;
use crate::base::sent_ids::SentIds;
use crate::base::window::WindowValue;
use crate::command::queue::{
    DeliveredMessage, DeliveryReceipt, QueueAnswer, QueueOp, QueueOutcome, QueueOutcomes,
    ReceivedMessages, SelectedMessages,
};
use crate::tables;

/// The part of a reply that is needed to answer a retry.
pub(super) enum CachedReply {
    Sent(SentIds),
    Received(Vec<DeliveryReceipt>),
    /// The reply to any other operation.
    Outcomes(QueueOutcomes),
    /// The send with this invocation id was fenced (`send.rs`), and must never take effect.
    Fenced,
    /// The reply to an operator's `Select`.
    Selected(SelectedMessages),
}

impl CachedReply {
    /// Extracts the part of a reply to cache, or `None` if the call is safe to repeat. `added`
    /// holds the sequences of the messages that the call added.
    pub(super) fn of(
        answer: &QueueAnswer,
        context: ApplyContext,
        added: Range<u64>,
    ) -> Option<CachedReply> {
        match answer {
            QueueAnswer::Sent(sent) => {
                Some(CachedReply::Sent(SentIds::of(sent, added, context.now, context.seed)))
            }
            QueueAnswer::Received(received) if received.messages.is_empty() => None,
            QueueAnswer::Received(received) => {
                let receipts = received.messages.iter().filter_map(|message| message.receipt);
                Some(CachedReply::Received(receipts.collect()))
            }
            QueueAnswer::Outcomes(outcomes) => Some(CachedReply::Outcomes(outcomes.clone())),
            QueueAnswer::Selected(selected) => Some(CachedReply::Selected(selected.clone())),
            QueueAnswer::Claimed(_) | QueueAnswer::Described(_) => None,
            rejected @ QueueAnswer::Rejected(_) => {
                send::is_fenced(rejected).then_some(CachedReply::Fenced)
            }
        }
    }

    /// Rebuilds the first reply, if it belongs to this kind of operation. `in_flight_delivery`
    /// looks up a receipt's delivery, if that is still in flight.
    pub(super) fn replay(
        self,
        op: &QueueOp,
        in_flight_delivery: impl Fn(&DeliveryReceipt) -> Option<DeliveredMessage>,
    ) -> Option<QueueAnswer> {
        match (self, op) {
            (CachedReply::Sent(ids), QueueOp::Send(_) | QueueOp::Fence(_)) => {
                Some(QueueAnswer::Sent(ids.reply()))
            }
            (CachedReply::Fenced, QueueOp::Send(_) | QueueOp::Fence(_)) => {
                Some(QueueAnswer::Rejected(QueueOutcome::Fenced.into()))
            }
            (CachedReply::Received(receipts), QueueOp::Receive(_)) => {
                let messages: Vec<_> = receipts.iter().filter_map(in_flight_delivery).collect();
                (!messages.is_empty())
                    .then_some(QueueAnswer::Received(ReceivedMessages { messages }))
            }
            (
                CachedReply::Outcomes(outcomes),
                QueueOp::Delete(_)
                | QueueOp::ChangeVisibility(_)
                | QueueOp::UndoReceive(_)
                | QueueOp::Purge(_)
                | QueueOp::Configure(_),
            ) => Some(QueueAnswer::Outcomes(outcomes)),
            (CachedReply::Selected(selected), QueueOp::Select(_)) => {
                Some(QueueAnswer::Selected(selected))
            }
            _ => None,
        }
    }
}

/// The first byte is the kind.
impl WindowValue for CachedReply {
    fn write(&self, bytes: &mut Vec<u8>) {
        match self {
            CachedReply::Sent(ids) => {
                bytes.push(1);
                ids.write(bytes);
            }
            CachedReply::Received(receipts) => {
                bytes.push(2);
                receipts.write(bytes);
            }
            CachedReply::Outcomes(outcomes) => {
                bytes.push(3);
                outcomes.encode_raw(bytes);
            }
            CachedReply::Fenced => bytes.push(4),
            CachedReply::Selected(selected) => {
                bytes.push(5);
                selected.encode_raw(bytes);
            }
        }
    }

    fn read(bytes: &[u8]) -> Result<CachedReply, LoadError> {
        let undecodable = |error| LoadError::undecodable(tables::INVOCATIONS, error);
        match bytes {
            [1, rest @ ..] => SentIds::read(rest).map(CachedReply::Sent),
            [2, rest @ ..] => WindowValue::read(rest).map(CachedReply::Received),
            [3, rest @ ..] => {
                QueueOutcomes::decode(rest).map(CachedReply::Outcomes).map_err(undecodable)
            }
            [4, ..] => Ok(CachedReply::Fenced),
            [5, rest @ ..] => {
                SelectedMessages::decode(rest).map(CachedReply::Selected).map_err(undecodable)
            }
            [] | [0, ..] => Err(LoadError::Damaged("a cached reply has no kind".into())),
            [kind, ..] => Err(LoadError::TooNew(format!(
                "a cached reply of kind {kind}, and this version knows 1 to 5"
            ))),
        }
    }
}

/// A receipt is two varints: its sequence XOR the previous sequence, and its delivery number.
impl WindowValue for Vec<DeliveryReceipt> {
    fn write(&self, bytes: &mut Vec<u8>) {
        let mut previous = 0;
        for receipt in self {
            encode_varint(receipt.sequence ^ previous, bytes);
            encode_varint(u64::from(receipt.delivery), bytes);
            previous = receipt.sequence;
        }
    }

    fn read(mut bytes: &[u8]) -> Result<Vec<DeliveryReceipt>, LoadError> {
        let damaged = |_| LoadError::Damaged("a cached receipt is incomplete".into());
        let (mut receipts, mut sequence) = (Vec::new(), 0);
        while !bytes.is_empty() {
            sequence ^= decode_varint(&mut bytes).map_err(damaged)?;
            let delivery = decode_varint(&mut bytes).map_err(damaged)? as u32;
            receipts.push(DeliveryReceipt { sequence, delivery });
        }
        Ok(receipts)
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;

    use super::*;
    use crate::command::CommandBatch;
    use crate::command::queue::{QueueCommand, ReceiveMessages, SendEntry, SendMessages};
    use crate::{Machine, MachineKind};

    const CALLS: u64 = 6_400;

    fn send(messages: usize) -> QueueOp {
        QueueOp::Send(SendMessages { entries: vec![SendEntry::default(); messages] })
    }

    fn receive(max: u32) -> QueueOp {
        QueueOp::Receive(ReceiveMessages {
            max,
            visibility_ms: 600_000,
            ..ReceiveMessages::default()
        })
    }

    /// Measures the memory and row bytes that one call leaves in the window. Calls cycle through
    /// `ops`.
    fn bytes_per_call(ops: &[QueueOp], batch_calls: u64) -> (u64, u64) {
        let mut machine = Machine::new(MachineKind::Queue);
        let command = |call: u64| -> Bytes {
            let invocation = Bytes::copy_from_slice(&u128::from(call).to_be_bytes());
            let op = Some(ops[call as usize % ops.len()].clone());
            QueueCommand { invocation, op }.encode_to_vec().into()
        };
        for batch in 0..CALLS / batch_calls {
            let commands = (batch * batch_calls..(batch + 1) * batch_calls).map(command).collect();
            let seed = crate::base::mix::mix(batch);
            machine.apply(&CommandBatch { now_ms: 1_800_000_000_000 + batch, seed, commands });
        }
        let queue = machine.as_queue().unwrap();
        assert!((0..CALLS).all(|call| queue.knows_invocation(&u128::from(call).to_be_bytes())));
        let rows = machine.rows().into_iter().filter(|row| row.key[0] == tables::INVOCATIONS);
        let row_bytes: usize = rows.map(|row| row.approximate_bytes()).sum();
        (machine.reply_cache_stats().bytes.div_ceil(CALLS), (row_bytes as u64).div_ceil(CALLS))
    }

    /// `deploy/docs/guarantees.md` and `raft/README.md` state these figures.
    #[test]
    fn a_call_costs_what_the_documents_say() {
        for messages in [1, 10] {
            let (memory, rows) = bytes_per_call(&[send(messages)], 16);
            assert!(memory <= 36 && rows <= 22, "a busy queue: {memory} and {rows} bytes");
            let (memory, _) = bytes_per_call(&[send(messages), receive(messages as u32)], 1);
            assert!(memory <= 60, "with receives, and each call in its own batch: {memory} bytes");
        }
    }
}
