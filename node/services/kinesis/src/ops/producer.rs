//! Puts the records of an idempotent producer. `api/services/kinesis/producers.md` has the
//! contract, and `raft/machine/src/shard/producers.rs` the shard's side.

use api_kinesis::{HashKey, RecordToPut, errors};
use api_wire::error::ApiError;
use bytes::Bytes;
use futures::future::join_all;
use node_core::routing::catalog::Partition;
use node_core::service::client::unexpected_reply;
use node_streams::{StreamView, StreamViewExt, range_of};
use raft::command::catalog::ShardRecord;
use raft::command::producer::{PRODUCERS_MAX, ProduceRecords, ProducedCall};
use raft::command::shard::{RecordEntry, ShardAnswer, ShardOp, ShardRejection};
use raft::planted::{PlantedBug, planted};
use raft::types::Millis;
use ring::digest::{self, SHA256};

use super::{Context, Result, shard_answer};

/// Short ids such as `test` would collide by accident.
const ID_BYTES: std::ops::RangeInclusive<usize> = 16..=128;
/// A call asks all ancestors that closed within this time.
const DEDUPLICATION_WINDOW: Millis = Millis(24 * 60 * 60 * 1000);
/// It asks older ones up to this total. A year of scaling may leave thousands, all parked.
const ANCESTORS_MAX: usize = 100;

/// One call of a producer, as a command without records.
pub(super) struct ProducerCall(ProduceRecords);

/// The parts of a call that closed shards have stored.
pub(super) type AlreadyStored<'a> = Vec<(&'a ShardRecord, ProducedCall)>;

impl ProducerCall {
    /// Reads the request's headers. Returns `None` for an ordinary put.
    pub(super) fn from_headers(
        context: &Context<'_>,
        records: &[RecordToPut],
    ) -> Result<Option<ProducerCall>> {
        let id = context.head.headers.get("x-millrace-producer-id");
        let sequence = context.head.headers.get("x-millrace-producer-sequence");
        if id.is_none() && sequence.is_none() {
            return Ok(None);
        }
        let id = id.filter(|id| ID_BYTES.contains(&id.len()));
        let sequence = sequence.and_then(|sequence| sequence.to_str().ok()?.parse().ok());
        let (id, sequence) = id.zip(sequence).ok_or_else(errors::invalid_producer)?;
        // Sessions and roles may change between retries, so an id belongs to the account.
        let account = context.requester.account().unwrap_or_default();
        let name = digest::digest(&SHA256, &[account.as_bytes(), b"\n", id.as_bytes()].concat());
        Ok(Some(ProducerCall(ProduceRecords {
            producer: Bytes::copy_from_slice(&name.as_ref()[..16]),
            sequence,
            digest: digest_of(records),
            ..ProduceRecords::default()
        })))
    }

    /// The hash key of a record without a partition key. It is the same in every retry.
    pub(super) fn hash_key(&self, position: usize) -> HashKey {
        HashKey::of(&format!("{:x} {} {position}", self.0.producer, self.0.sequence))
    }

    /// The command that puts some of the call's records.
    pub(super) fn command(&self, entries: Vec<RecordEntry>, are_envelopes: bool) -> ProduceRecords {
        ProduceRecords { entries, are_envelopes, ..self.0.clone() }
    }

    /// Sends `command` to a shard, without the records that its ancestors have. Adds those to
    /// `earlier`. Returns the shard's answer, or an ancestor's rejection.
    pub(super) async fn put<'a>(
        &self,
        context: &Context<'_>,
        view: &'a StreamView,
        (shard, partition): (&ShardRecord, &Partition),
        mut command: ProduceRecords,
        earlier: &mut AlreadyStored<'a>,
    ) -> Result<Option<ShardAnswer>> {
        let has_ancestors = shard.parents.iter().any(|parent| view.shard(*parent).is_some());
        if has_ancestors && !planted(PlantedBug::ProducerForgotten) {
            let unasked = ProduceRecords { has_unasked_ancestors: true, ..command.clone() };
            let answer = shard_answer(context, partition, ShardOp::Produce(unasked)).await?;
            if answer != Some(ShardAnswer::Rejected(ShardRejection::AncestorsUnasked.into())) {
                return Ok(answer);
            }
            let ancestors = ancestors(view, shard, context.backend.catalog.time());
            let query = |closed| shard_answer(context, closed, ShardOp::Produce(self.0.clone()));
            let queries: Vec<_> = ancestors.iter().map(|(_, closed)| query(*closed)).collect();
            for (answer, (ancestor, _)) in join_all(queries).await.into_iter().zip(ancestors) {
                match answer? {
                    Some(ShardAnswer::Produced(stored)) => {
                        command.entries.retain(|entry| !stored.contains(entry.number));
                        earlier.push((ancestor, stored));
                    }
                    // The ancestor has expired.
                    None => {}
                    rejection => return Ok(rejection),
                }
            }
        }
        shard_answer(context, partition, ShardOp::Produce(command)).await
    }
}

/// The error that fails the whole call. Returns `None` if the shard is closed.
pub(super) fn rejection_error(rejection: i32) -> Option<ApiError> {
    match ShardRejection::try_from(rejection).unwrap_or_default() {
        ShardRejection::Closed => None,
        ShardRejection::SequencePassed => Some(errors::sequence_passed()),
        ShardRejection::SequenceReused => Some(errors::sequence_reused()),
        ShardRejection::TooManyProducers => Some(errors::too_many_producers(PRODUCERS_MAX)),
        other => Some(unexpected_reply(&other)),
    }
}

/// The latest closed shards that share a hash key with an open one.
fn ancestors<'a>(
    view: &'a StreamView,
    open: &ShardRecord,
    now: Millis,
) -> Vec<(&'a ShardRecord, &'a Partition)> {
    let own = range_of(open);
    let closed = view.closed().filter(|shard| {
        let range = range_of(shard);
        range.first <= own.last && own.first <= range.last
    });
    closed
        .filter_map(|shard| Some((shard, view.shard(shard.number)?.1?)))
        .enumerate()
        .take_while(|(count, (shard, _))| {
            *count < ANCESTORS_MAX || Millis(shard.closed_ms).after(DEDUPLICATION_WINDOW) > now
        })
        .map(|(_, ancestor)| ancestor)
        .collect()
}

/// Shards store this digest, so it must not change between releases.
fn digest_of(records: &[RecordToPut]) -> u64 {
    let mut digest = digest::Context::new(&SHA256);
    for record in records {
        digest.update(&record.hash_key.unwrap_or(HashKey::MIN).to_bytes());
        let key = record.partition_key.as_deref().unwrap_or_default();
        for part in [key.as_bytes(), &record.data] {
            digest.update(&(part.len() as u64).to_le_bytes());
            digest.update(part);
        }
    }
    bytes::Buf::get_u64(&mut digest.finish().as_ref())
}
