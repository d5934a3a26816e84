//! The catalog's entries in the reply cache, which makes a retried call take effect once.
//!
//! Catalog calls are rare, so whole replies are cached. Each is stored with the kind of its
//! operation. An operation of another kind with the same key is not treated as a retry.

use prost::Message as _;

use crate::base::row::LoadError;
use crate::base::window::WindowValue;
use crate::command::catalog::{CatalogAnswer, CatalogOp, CatalogReply};
use crate::tables;

pub(super) struct CachedCatalogReply {
    /// The number of the operation's kind, from [`kind`].
    pub(super) kind: u32,
    pub(super) answer: CatalogAnswer,
}

/// The number of an operation's kind. The numbers are on disk.
pub(super) fn kind(op: &CatalogOp) -> u32 {
    match op {
        CatalogOp::RegisterNode(_) => 1,
        CatalogOp::CreateResource(_) => 2,
        CatalogOp::DeleteResource(_) => 3,
        CatalogOp::SetAttributes(_) => 4,
        CatalogOp::TagResource(_) => 5,
        CatalogOp::UntagResource(_) => 6,
        CatalogOp::AddPermission(_) => 7,
        CatalogOp::RemovePermission(_) => 8,
        CatalogOp::StartMoveTask(_) => 9,
        CatalogOp::CancelMoveTask(_) => 10,
        CatalogOp::ReportMoveTask(_) => 11,
        CatalogOp::AddPartitions(_) => 12,
        CatalogOp::MoveGroup(_) => 13,
        CatalogOp::SettleGroup(_) => 14,
        CatalogOp::DrainNode(_) => 15,
        CatalogOp::RemoveNode(_) => 16,
        CatalogOp::AdmitNode(_) => 17,
        CatalogOp::RaiseLevel(_) => 18,
        CatalogOp::RecoverGroup(_) => 20,
        CatalogOp::CloseReplicas(_) => 23,
        CatalogOp::EnterEpoch(_) => 24,
        CatalogOp::Restore(_) => 40,
        CatalogOp::SetStream(_) => 31,
        CatalogOp::Transaction(_) => 32,
        CatalogOp::EndShard(_) => 33,
    }
}

/// The encoded form.
#[derive(Clone, PartialEq, prost::Message)]
struct CachedReplyRecord {
    #[prost(uint32, tag = "1")]
    kind: u32,
    #[prost(message, optional, tag = "2")]
    reply: Option<CatalogReply>,
}

impl WindowValue for CachedCatalogReply {
    fn write(&self, bytes: &mut Vec<u8>) {
        let reply = CatalogReply { answer: Some(self.answer.clone()) };
        CachedReplyRecord { kind: self.kind, reply: Some(reply) }.encode_raw(bytes);
    }

    fn read(bytes: &[u8]) -> Result<CachedCatalogReply, LoadError> {
        let record = CachedReplyRecord::decode(bytes)
            .map_err(|error| LoadError::undecodable(tables::INVOCATIONS, error))?;
        let answer = record.reply.and_then(|reply| reply.answer);
        // Every version writes an answer, so a missing one has a type that was added later.
        let unknown = || LoadError::TooNew("a cached reply that this version does not know".into());
        let answer = answer.ok_or_else(unknown)?;
        Ok(CachedCatalogReply { kind: record.kind, answer })
    }
}
