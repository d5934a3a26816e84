//! Writes the fragments of one connection, one at a time.
//!
//! A `Close` carries the last part and reserves the next number. So a fragment of one part costs
//! one log entry.

use std::mem;
use std::sync::Arc;

use bytes::{Bytes, BytesMut};
use node_core::sealing::SealingKey;
use raft::command::video::{AppendPart, CloseFragment, VideoOp};
use ring::digest::{self, SHA256};

use super::{FragmentRow, Result, VideoStore, VideoStoreError};

/// The size of a full part.
const PART_BYTES: usize = 512 << 10;

/// One connection's writer. Drop it after an error or a cancelled call.
pub(crate) struct FragmentWriter {
    store: VideoStore,
    /// Sealed by the first fragment, if the stream has a key.
    header: Bytes,
    header_id: u64,
    /// The first number that was reserved for it.
    connection: Option<u64>,
    connected_ms: u64,
    /// The number for the next fragment.
    reserved: Option<u64>,
    /// The open fragment's row, data key, digest and unwritten bytes.
    row: FragmentRow,
    key: Option<Arc<SealingKey>>,
    digest: digest::Context,
    part: BytesMut,
}

/// What is known of a fragment at its end.
pub(crate) struct FragmentEnd {
    pub(crate) producer_ms: u64,
    pub(crate) duration_ms: u64,
    pub(crate) starts_with_key: bool,
    pub(crate) has_leading_frames: bool,
    /// Goes into the outbox, unless the fragment is a resend.
    pub(crate) notification: Option<Bytes>,
}

/// A fragment that is on disk on a majority of replicas.
pub(crate) struct PersistedFragment {
    /// Differs from the number of [`FragmentWriter::begin`] if the fragment was resent or
    /// overtaken.
    pub(crate) number: u64,
    pub(crate) is_resend: bool,
}

impl VideoStore {
    /// A writer for fragments that have this header.
    pub(crate) fn writer(&self, header: Bytes) -> FragmentWriter {
        let hash = digest::digest(&SHA256, &header);
        FragmentWriter {
            store: self.clone(),
            header,
            header_id: hash.as_ref().iter().fold(0, |id, byte| (id << 8) | u64::from(*byte)),
            connection: None,
            connected_ms: self.clock.stamp().map_or(u64::MAX, |now| now.0),
            reserved: None,
            row: FragmentRow::default(),
            key: None,
            digest: digest::Context::new(&SHA256),
            part: BytesMut::new(),
        }
    }

    /// Fails if the caller cannot write under the stream's key.
    pub(crate) async fn check_key(&self) -> Result<()> {
        self.key().await.map(drop)
    }

    async fn key(&self) -> Result<Option<Arc<SealingKey>>> {
        let key = self.sealer.key(self.encryption.as_deref(), self.requester.as_deref());
        key.await.map_err(VideoStoreError::Key)
    }
}

impl FragmentWriter {
    /// Opens a fragment, and returns its likely number. A fragment that is still open is abandoned.
    pub(crate) async fn begin(&mut self) -> Result<u64> {
        self.key = self.store.key().await?;
        let reserved = match self.reserved.take() {
            Some(reserved) => reserved,
            None => self.store.execute(VideoOp::Begin(()), None).await?.reserved,
        };
        if self.connection.is_none() {
            self.connection = Some(reserved);
            self.header = self.seal(self.header.clone());
        }
        self.row = FragmentRow {
            reserved,
            server_ms: self.store.now_ms().await?,
            header: Some(self.header.clone()),
            header_id: self.header_id,
            is_sealed: self.key.is_some(),
            ..FragmentRow::default()
        };
        self.digest = digest::Context::new(&SHA256);
        self.part.clear();
        Ok(reserved)
    }

    /// Adds bytes of the cluster.
    pub(crate) async fn append(&mut self, bytes: &[u8]) -> Result<()> {
        self.digest.update(bytes);
        self.append_tags(bytes).await
    }

    /// Adds bytes that a resend need not repeat.
    pub(crate) async fn append_tags(&mut self, mut bytes: &[u8]) -> Result<()> {
        self.row.bytes += bytes.len() as u64;
        while !bytes.is_empty() {
            if self.part.len() == PART_BYTES {
                let (reserved, data) = (self.row.reserved, self.take_part());
                let append = VideoOp::Append(AppendPart { reserved, data });
                self.row.blocks.push(self.store.execute(append, None).await?.block);
            }
            let room = PART_BYTES - self.part.len();
            let (now, later) = bytes.split_at(room.min(bytes.len()));
            // This reuses the previous part's allocation.
            self.part.reserve(room);
            self.part.extend_from_slice(now);
            bytes = later;
        }
        Ok(())
    }

    /// Makes the open fragment durable and visible.
    pub(crate) async fn close(&mut self, closing: FragmentEnd) -> Result<PersistedFragment> {
        let close = Box::new(CloseFragment {
            fragment: FragmentRow {
                producer_ms: closing.producer_ms,
                duration_ms: closing.duration_ms,
                starts_with_key: closing.starts_with_key,
                has_leading_frames: closing.has_leading_frames,
                ..mem::take(&mut self.row)
            },
            data: self.take_part(),
            connection: self.connection.unwrap_or_default(),
            connected_ms: self.connected_ms,
            digest: self.digest.clone().finish().as_ref().to_vec(),
            notification: closing.notification.map(|details| self.seal(details)),
        });
        let reply = self.store.execute(VideoOp::Close(close), None).await?;
        self.reserved = Some(reply.reserved);
        Ok(PersistedFragment {
            number: reply.number.ok_or(VideoStoreError::Expired)?,
            is_resend: reply.is_resend,
        })
    }

    /// Records a clean end: the body is complete, and all acknowledgements were sent.
    pub(crate) async fn end(&self) -> Result<()> {
        match self.connection {
            Some(connection) => self.store.execute(VideoOp::End(connection), None).await.map(drop),
            None => Ok(()),
        }
    }

    fn take_part(&mut self) -> Bytes {
        let part = self.part.split().freeze();
        self.seal(part)
    }

    fn seal(&self, plain: Bytes) -> Bytes {
        self.key.as_ref().map(|key| key.seal(&plain)).unwrap_or(plain)
    }
}
