//! A queue's entries in the idempotency window. For a receive, only the receipts are cached.
//!
//! A lost reply must not leave messages hidden. So the retry gets the same deliveries, with the
//! same receipts and deadlines, if they are still in flight. If none is, it is a new receive. An
//! empty receive is not cached.

use std::ops::Range;

use bytes::{Buf, BufMut, Bytes};
use prost::Message as _;
use raft_types::Millis;

use super::{ApplyContext, send};
use crate::base::dedup::Original;
use crate::base::message_id::{MessageId, message_id};
use crate::base::row::LoadError;
use crate::base::window::Remember;
use crate::command::queue::{
    Delivered, Outcome, Outcomes, QueueAnswer, QueueOp, Receipt, Received, Selected, SelectedEntry,
    Sent, SentEntry,
};
use crate::tables;

/// The estimated memory of a [`SelectedEntry`]. It decides evictions, so all replicas must agree.
const SELECTED_BYTES: usize = 96;

/// An answer in the window.
#[derive(Clone)]
pub(super) enum CachedReply {
    /// The reply to a send of one message, the common case.
    SentOne(Original),
    /// The reply to a send.
    Sent(Box<[Original]>),
    /// The reply to a send without duplicates. Its ids are derived again.
    SentRun { context: ApplyContext, first: u64, count: u8 },
    /// The deliveries of a receive.
    Received(Box<[Receipt]>),
    /// The reply to a selection.
    Selected(Box<[SelectedEntry]>),
    /// The reply to any other operation.
    Outcomes(Box<[i32]>),
    /// The reply to a fence: the send will never take effect.
    Fenced,
}

impl CachedReply {
    /// The part of a reply to cache. `None` if the call is safe to repeat.
    pub(super) fn of(answer: &QueueAnswer) -> Option<CachedReply> {
        match answer {
            QueueAnswer::Sent(sent) => Some(CachedReply::sent(sent.entries.iter().map(original))),
            QueueAnswer::Received(received) if received.messages.is_empty() => None,
            QueueAnswer::Received(received) => {
                let receipts = received.messages.iter().filter_map(|message| message.receipt);
                Some(CachedReply::Received(receipts.collect()))
            }
            QueueAnswer::Outcomes(answer) => {
                Some(CachedReply::Outcomes(answer.outcomes.clone().into()))
            }
            QueueAnswer::Selected(selected) => {
                Some(CachedReply::Selected(selected.entries.clone().into()))
            }
            QueueAnswer::Claimed(_) | QueueAnswer::Described(_) => None,
            rejected @ QueueAnswer::Rejected(_) => {
                send::is_fenced(rejected).then_some(CachedReply::Fenced)
            }
        }
    }

    /// The short form of the reply to a batch, if all its messages were `added`.
    pub(super) fn of_run(
        answer: &QueueAnswer,
        context: ApplyContext,
        added: Range<u64>,
    ) -> Option<CachedReply> {
        let QueueAnswer::Sent(sent) = answer else {
            return None;
        };
        let (first, count) = (added.start, u8::try_from(added.end - added.start).ok()?);
        let is_run = count > 1 && sent.entries.len() == usize::from(count);
        is_run.then_some(CachedReply::SentRun { context, first, count })
    }

    /// Rebuilds the first reply, if it matches this operation. `held` returns a delivery that is
    /// still in flight.
    pub(super) fn again(
        &self,
        op: &QueueOp,
        held: impl Fn(&Receipt) -> Option<Delivered>,
    ) -> Option<QueueAnswer> {
        match (self, op) {
            (CachedReply::SentOne(sent), QueueOp::Send(_) | QueueOp::Fence(_)) => {
                Some(QueueAnswer::Sent(Sent { entries: vec![sent.into()] }))
            }
            (CachedReply::Sent(sent), QueueOp::Send(_) | QueueOp::Fence(_)) => {
                Some(QueueAnswer::Sent(Sent {
                    entries: sent.iter().map(SentEntry::from).collect(),
                }))
            }
            (&CachedReply::SentRun { context, first, count }, _) => {
                let originals = (first..first.saturating_add(count.into())).map(|sequence| {
                    Original { id: message_id(context.seed, context.now, sequence), sequence }
                });
                CachedReply::Sent(originals.collect()).again(op, held)
            }
            (CachedReply::Fenced, QueueOp::Send(_) | QueueOp::Fence(_)) => {
                Some(QueueAnswer::Rejected(Outcome::Fenced.into()))
            }
            (CachedReply::Received(receipts), QueueOp::Receive(_)) => {
                let messages: Vec<_> = receipts.iter().filter_map(held).collect();
                (!messages.is_empty()).then_some(QueueAnswer::Received(Received { messages }))
            }
            (
                CachedReply::Outcomes(outcomes),
                QueueOp::Delete(_)
                | QueueOp::ChangeVisibility(_)
                | QueueOp::UndoReceive(_)
                | QueueOp::Purge(_)
                | QueueOp::Configure(_),
            ) => Some(QueueAnswer::Outcomes(Outcomes { outcomes: outcomes.to_vec() })),
            (CachedReply::Selected(entries), QueueOp::Select(_)) => {
                Some(QueueAnswer::Selected(Selected { entries: entries.to_vec() }))
            }
            _ => None,
        }
    }

    fn sent(mut entries: impl ExactSizeIterator<Item = Original>) -> CachedReply {
        if entries.len() == 1
            && let Some(only) = entries.next()
        {
            return CachedReply::SentOne(only);
        }
        CachedReply::Sent(entries.collect())
    }
}

fn original(entry: &SentEntry) -> Original {
    let mut id = MessageId::default();
    id.copy_from_slice(&entry.message_id);
    Original { id, sequence: entry.sequence }
}

/// The encoded form. Exactly one kind is set, and its lists run in parallel.
#[derive(Clone, PartialEq, prost::Message)]
struct CachedReplyRecord {
    /// 1 sent, 2 received, 3 outcomes, 4 fenced, 5 selected, 6 a sent run.
    #[prost(uint32, tag = "1")]
    kind: u32,
    /// Sent: 16 bytes for each.
    #[prost(bytes = "bytes", tag = "2")]
    message_ids: Bytes,
    /// Sent and received. A sent run has its seed, time, first sequence and count here.
    #[prost(uint64, repeated, tag = "3")]
    sequences: Vec<u64>,
    /// Received.
    #[prost(uint32, repeated, tag = "4")]
    deliveries: Vec<u32>,
    /// Outcomes.
    #[prost(int32, repeated, tag = "5")]
    outcomes: Vec<i32>,
    /// Selected.
    #[prost(message, repeated, tag = "6")]
    selected: Vec<SelectedEntry>,
}

impl Remember for CachedReply {
    fn to_bytes(&self) -> Bytes {
        let mut record = CachedReplyRecord::default();
        let mut add_sent = |sent: &[Original]| {
            let mut ids = Vec::with_capacity(sent.len() * size_of::<MessageId>());
            sent.iter().for_each(|sent| ids.put_slice(&sent.id));
            record.kind = 1;
            record.message_ids = ids.into();
            record.sequences = sent.iter().map(|sent| sent.sequence).collect();
        };
        match self {
            CachedReply::SentOne(sent) => add_sent(std::slice::from_ref(sent)),
            CachedReply::Sent(sent) => add_sent(sent),
            CachedReply::Received(receipts) => {
                record.kind = 2;
                record.sequences = receipts.iter().map(|receipt| receipt.sequence).collect();
                record.deliveries = receipts.iter().map(|receipt| receipt.delivery).collect();
            }
            CachedReply::Outcomes(outcomes) => {
                record.kind = 3;
                record.outcomes = outcomes.to_vec();
            }
            &CachedReply::SentRun { context, first, count } => {
                record.kind = 6;
                record.sequences = vec![context.seed, context.now.0, first, count.into()];
            }
            CachedReply::Fenced => record.kind = 4,
            CachedReply::Selected(entries) => {
                record.kind = 5;
                record.selected = entries.to_vec();
            }
        }
        record.encode_to_vec().into()
    }

    fn heap_bytes(&self) -> u64 {
        let bytes = match self {
            CachedReply::SentOne(_) | CachedReply::SentRun { .. } | CachedReply::Fenced => 0,
            CachedReply::Sent(sent) => size_of_val(&**sent),
            CachedReply::Received(receipts) => size_of_val(&**receipts),
            CachedReply::Outcomes(outcomes) => size_of_val(&**outcomes),
            CachedReply::Selected(entries) => entries.len() * SELECTED_BYTES,
        };
        bytes as u64
    }

    fn from_bytes(bytes: &Bytes) -> Result<CachedReply, LoadError> {
        let mut record = CachedReplyRecord::decode(bytes.clone())
            .map_err(|error| LoadError::undecodable(tables::INVOCATIONS, error))?;
        if let (6, &[seed, now, first, count @ 0..=255]) = (record.kind, &record.sequences[..]) {
            let (now, count) = (Millis(now), count as u8);
            let context = ApplyContext { now, seed };
            return Ok(CachedReply::SentRun { context, first, count });
        }
        let sequences = record.sequences.into_iter();
        match record.kind {
            1 if record.message_ids.len() == sequences.len() * size_of::<MessageId>() => {
                Ok(CachedReply::sent(sequences.map(|sequence| {
                    let mut id = MessageId::default();
                    record.message_ids.copy_to_slice(&mut id);
                    Original { id, sequence }
                })))
            }
            2 if record.deliveries.len() == sequences.len() => {
                let receipts = sequences.zip(record.deliveries);
                let receipts = receipts.map(|(sequence, delivery)| Receipt { sequence, delivery });
                Ok(CachedReply::Received(receipts.collect()))
            }
            3 => Ok(CachedReply::Outcomes(record.outcomes.into())),
            4 => Ok(CachedReply::Fenced),
            5 => Ok(CachedReply::Selected(record.selected.into())),
            1 | 2 | 6 => Err(LoadError::Damaged("a cached reply's lists differ in length".into())),
            0 => Err(LoadError::Damaged("a cached reply has no kind".into())),
            kind => Err(LoadError::TooNew(format!(
                "a cached reply of kind {kind}, and this version knows 1 to 6"
            ))),
        }
    }
}
