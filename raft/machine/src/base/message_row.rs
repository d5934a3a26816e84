//! A message as the value of a row, for checkpoints and snapshots.
//!
//! A delta is taken between two entries, and must be quick. So a [`MessageRow`] only shares the
//! payload and copies the small delivery history. It is encoded later, on another thread.
//!
//! The store can encode the whole message, or write the payload to a chunk (`chunk.rs`) and encode
//! only the history. Blocks of shards, series and video use the same row, without a history.

use std::sync::Arc;

use bytes::Bytes;
use prost::Message as _;
use raft_types::Millis;
use raft_types::planted::{PlantedBug, planted};

use super::message::DeliveryTurn;
use super::origin::{BlockOrigin, BlockOrigins};
use super::row::LoadError;
use crate::base::message::{DeliveryHistory, MessageState, QueuedMessage};
use crate::base::message_id::MessageId;
use crate::base::payload::{MessagePayload, PayloadFields, StoredPayload};
use crate::tables;

/// A message as a row value, not yet encoded. It shares the machine's payload.
#[derive(Clone)]
pub struct MessageRow {
    payload: MessagePayload,
    history: DeliveryHistory,
    is_block: bool,
    joins_run: bool,
    origins: Option<Arc<BlockOrigins>>,
}

/// The protobuf encoding of a message's row.
#[derive(Clone, PartialEq, prost::Message)]
struct MessageRecord {
    #[prost(bytes = "bytes", tag = "1")]
    id: Bytes,
    #[prost(bytes = "bytes", tag = "2")]
    body: Bytes,
    #[prost(bytes = "bytes", tag = "3")]
    attributes: Bytes,
    #[prost(uint64, tag = "4")]
    sent_ms: u64,
    #[prost(string, tag = "5")]
    group: String,
    #[prost(string, tag = "6")]
    deduplication_id: String,
    #[prost(uint64, optional, tag = "7")]
    delayed_until_ms: Option<u64>,
    #[prost(uint64, optional, tag = "8")]
    in_flight_until_ms: Option<u64>,
    #[prost(uint64, tag = "9")]
    first_received_ms: u64,
    #[prost(uint64, tag = "10")]
    last_received_ms: u64,
    #[prost(uint32, tag = "11")]
    receive_count: u32,
    #[prost(bool, tag = "12")]
    leaving: bool,
    #[prost(bool, tag = "13")]
    changed: bool,
    /// See [`crate::base::message`].
    #[prost(uint64, tag = "14")]
    turn: u64,
    /// See [`MessageRow::is_block`].
    #[prost(bool, tag = "15")]
    is_block: bool,
    /// See [`MessageRow::joins_run`].
    #[prost(bool, tag = "16")]
    joins_run: bool,
}

impl MessageRecord {
    fn of(value: Bytes) -> Result<MessageRecord, LoadError> {
        MessageRecord::decode(value)
            .map_err(|error| LoadError::undecodable(tables::MESSAGES, error))
    }

    fn message(&self) -> Result<QueuedMessage, LoadError> {
        let id = MessageId::try_from(self.id.as_ref())
            .map_err(|_| LoadError::Damaged(format!("a message id of {} bytes", self.id.len())))?;
        let payload = MessagePayload::new(&PayloadFields {
            id,
            sent: Millis(self.sent_ms),
            group: &self.group,
            deduplication_id: &self.deduplication_id,
            body: &self.body,
            attributes: &self.attributes,
        });
        Ok(QueuedMessage::with_history(payload, self.history()?))
    }

    fn state(&self) -> Result<MessageState, LoadError> {
        Ok(match (self.delayed_until_ms, self.in_flight_until_ms) {
            (None, None) if self.leaving => MessageState::Leaving,
            (None, None) => MessageState::Ready,
            (Some(until), None) => MessageState::Delayed(Millis(until)),
            (None, Some(_)) if planted(PlantedBug::InFlightForgotten) => MessageState::Ready,
            (None, Some(until)) => MessageState::InFlight(Millis(until)),
            (Some(_), Some(_)) => return Err(LoadError::Damaged("a message in two states".into())),
        })
    }

    fn history(&self) -> Result<DeliveryHistory, LoadError> {
        Ok(DeliveryHistory {
            state: self.state()?,
            first_received: Millis(self.first_received_ms),
            last_received: Millis(self.last_received_ms),
            receive_count: self.receive_count,
            changed: self.changed,
            turn: DeliveryTurn(self.turn),
        })
    }
}

impl MessageRow {
    /// The row of a message in its current state.
    pub(crate) fn new(message: &QueuedMessage) -> MessageRow {
        MessageRow {
            payload: message.payload().clone(),
            history: message.history(),
            is_block: false,
            joins_run: false,
            origins: None,
        }
    }

    /// The row of a shard's block.
    pub(crate) fn block(payload: MessagePayload) -> MessageRow {
        MessageRow { is_block: true, ..MessageRow::unreceived(payload) }
    }

    /// The row of a block without a summary (`blocks.rs`).
    pub(crate) fn block_of_run(payload: MessagePayload) -> MessageRow {
        MessageRow { joins_run: true, ..MessageRow::block(payload) }
    }

    /// Adds the origins of a block.
    pub(crate) fn with_origins(self, origins: Option<BlockOrigins>) -> MessageRow {
        let origins = origins.map(Arc::new);
        MessageRow { origins, ..self }
    }

    /// The log entries that contain parts of this block. Only a new block in a delta has them.
    pub fn origins(&self) -> &[BlockOrigin] {
        self.origins.as_ref().map_or(&[], |origins| &origins.0)
    }

    /// Whether this is a block that the store adds to a [`BlockRun`](crate::BlockRun).
    pub fn joins_run(&self) -> bool {
        self.joins_run
    }

    /// Whether this is a block of records. The store writes even a single block to a payload file,
    /// because blocks are kept for long and would otherwise fill the memory.
    pub fn is_block(&self) -> bool {
        self.is_block
    }

    /// The row of a message that was never received.
    pub(crate) fn unreceived(payload: MessagePayload) -> MessageRow {
        let message = QueuedMessage::new(payload, MessageState::Ready);
        MessageRow::new(&message)
    }

    pub(crate) fn into_payload(self) -> MessagePayload {
        self.payload
    }

    /// The approximate memory, including the shared payload.
    pub(crate) fn memory_bytes(&self) -> usize {
        usize::try_from(self.payload.memory_bytes()).unwrap_or(usize::MAX)
    }

    /// Encodes the whole message. Blocks on the disk if the payload is in a file.
    ///
    /// # Panics
    /// If the payload's file cannot be read.
    pub fn encode(&self) -> Bytes {
        self.try_encode().unwrap_or_else(|error| panic!("a message cannot be read: {error}"))
    }

    /// Like `encode`, but returns the error.
    ///
    /// # Errors
    /// If the payload's file cannot be read.
    pub fn try_encode(&self) -> std::io::Result<Bytes> {
        let payload = self.payload.fetch()?;
        let fields = payload.fields();
        let [id, body, attributes] = payload.shared();
        let record = MessageRecord {
            id,
            body,
            attributes,
            sent_ms: fields.sent.0,
            group: fields.group.to_owned(),
            deduplication_id: fields.deduplication_id.to_owned(),
            is_block: self.is_block,
            joins_run: self.joins_run,
            ..self.history_record()
        };
        Ok(record.encode_to_vec().into())
    }

    /// Encodes only the delivery history, for a message whose payload is in a chunk. Returns `None`
    /// if the history is empty.
    pub fn encode_history(&self) -> Option<Bytes> {
        let record = self.history_record();
        (record != MessageRecord::default()).then(|| record.encode_to_vec().into())
    }

    fn history_record(&self) -> MessageRecord {
        let history = &self.history;
        let (delayed_until_ms, in_flight_until_ms) = match history.state {
            MessageState::Ready | MessageState::Leaving => (None, None),
            MessageState::Delayed(until) => (Some(until.0), None),
            MessageState::InFlight(until) => (None, Some(until.0)),
        };
        MessageRecord {
            delayed_until_ms,
            in_flight_until_ms,
            first_received_ms: history.first_received.0,
            last_received_ms: history.last_received.0,
            receive_count: history.receive_count,
            leaving: history.state == MessageState::Leaving,
            changed: history.changed,
            turn: history.turn.0,
            ..MessageRecord::default()
        }
    }

    /// Evicts the payload, which is now in a file.
    pub fn evict_payload(&mut self, stored: StoredPayload) {
        self.payload = MessagePayload::OnDisk(stored);
    }

    /// The approximate size. For a block in a run, it is the size of the run's largest block.
    pub fn approximate_bytes(&self) -> u64 {
        self.payload.approximate_bytes()
    }

    /// The approximate size, for use in sums. A block in a run counts as the run's mean.
    pub fn mean_bytes(&self) -> u64 {
        if let MessagePayload::OnDisk(stored) = &self.payload
            && let Some(run) = stored.run()
        {
            return run.bytes / (run.numbers.end - run.numbers.start);
        }
        self.approximate_bytes()
    }

    /// The same payload with a history from [`MessageRow::encode_history`].
    ///
    /// # Errors
    /// If the history is corrupt.
    pub fn with_history(self, history: Bytes) -> Result<MessageRow, LoadError> {
        let history = MessageRecord::of(history)?.history()?;
        Ok(MessageRow { history, ..self })
    }

    pub(crate) fn payload(&self) -> &MessagePayload {
        &self.payload
    }

    /// Restores a message from its payload in a chunk and its history.
    pub(crate) fn restore(
        payload: MessagePayload,
        history: Option<Bytes>,
    ) -> Result<QueuedMessage, LoadError> {
        let record = MessageRecord::of(history.unwrap_or_default())?;
        Ok(QueuedMessage::with_history(payload, record.history()?))
    }

    /// Decodes a row value.
    ///
    /// # Errors
    /// If the value is corrupt.
    pub fn from_encoded(value: Bytes) -> Result<MessageRow, LoadError> {
        let record = MessageRecord::of(value)?;
        Ok(MessageRow {
            is_block: record.is_block,
            joins_run: record.joins_run,
            ..MessageRow::new(&record.message()?)
        })
    }

    /// Decodes a row value into a message for a backlog.
    pub(crate) fn decode(value: Bytes) -> Result<QueuedMessage, LoadError> {
        MessageRecord::of(value)?.message()
    }
}
