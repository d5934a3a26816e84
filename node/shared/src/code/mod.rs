//! Stores the code of functions, layers and Flink applications, which are its owners.
//!
//! Each file is a resource with one shard, whose records are the file's pieces.

use std::marker::PhantomData;
use std::time::Duration;

use api_lambda::errors;
use api_wire::error::{ApiError, internal_failure, service_unavailable};
use bytes::Bytes;
use futures::future::BoxFuture;
use node_core::routing::catalog::ParsedResource;
use node_core::routing::router::RouteError;
use node_core::service::create::create_once_free;
use node_core::service::update::AttributeStrings;
use node_core::service::{Backend, ServiceRequest, fresh_invocation};
use raft::command::catalog::{
    CatalogOp, CreateResource, ResourceKey, ResourceRecord, ResourceType,
};
use raft::command::shard::{
    ConfigureShard, PutRecords, ReadRecords, RecordEntry, ShardAnswer, ShardCommand, ShardOp,
};
use raft::machine::Machine;
use raft::types::GroupId;
use ring::rand::SystemRandom;

mod sweeper;

pub use sweeper::CodeSweeper;

/// The attribute with the ids of all versions' code. The catalog keeps that code from deletion.
pub const CODE_IDS: &str = "Code";
/// The size of a record.
pub const PIECE_BYTES: u64 = 1 << 20;
/// About 1,000 years. A shard without a retention is never parked.
const RETENTION_MS: u64 = 1 << 45;
/// The attribute that the catalog counts towards the quota.
const SIZE: &str = "CodeSize";
/// The attribute with the key that signs download URLs.
pub const SECRET: &str = "Secret";
const TYPES: [ResourceType; 2] = [ResourceType::FunctionCode, ResourceType::ApplicationCode];

/// The parsed record of a file.
pub struct CodeFile<Owner> {
    owner: PhantomData<Owner>,
    pub bytes: u64,
}

impl<Owner: ParsedResource> ParsedResource for CodeFile<Owner> {
    const TYPE: ResourceType = Owner::TYPE.code();

    fn parse(record: &ResourceRecord) -> Self {
        let bytes = record.attributes.get(SIZE).and_then(|size| size.parse().ok());
        CodeFile { owner: PhantomData, bytes: bytes.unwrap_or(0) }
    }
}

/// Creates an empty file for `bytes`. The sweeper removes it unless its owner soon refers to it.
pub fn create<'a>(
    request: &'a ServiceRequest<'a>,
    owner: &'a ResourceKey,
    id: &'a str,
    bytes: u64,
) -> BoxFuture<'a, Result<GroupId, ApiError>> {
    Box::pin(async move {
        let backend = request.backend;
        let secret = ring::rand::generate::<[u8; 32]>(&SystemRandom::new());
        let secret = hex::encode(secret.map_err(|_| internal_failure())?.expose());
        let command = CreateResource {
            key: Some(key(owner, id)),
            complete: AttributeStrings::from([
                (SIZE.into(), bytes.to_string()),
                (SECRET.into(), secret),
            ]),
            partitions: 1,
            replicas: backend.partitions.replicas,
            ..CreateResource::default()
        };
        let created =
            create_once_free(request, Bytes::new(), command, internal_failure, internal_failure);
        let group = GroupId(*created.await?.partitions.first().ok_or_else(internal_failure)?);
        request.catch_up().await?;
        Ok(group)
    })
}

/// Stores the next piece of a file. All but the last have [`PIECE_BYTES`].
pub fn append<'a>(
    request: &'a ServiceRequest<'a>,
    file: GroupId,
    index: u64,
    data: Bytes,
) -> BoxFuture<'a, Result<(), ApiError>> {
    Box::pin(async move {
        let backend = request.backend;
        let entries = vec![RecordEntry { data, ..RecordEntry::default() }];
        let put = ShardOp::Put(PutRecords { entries });
        match backend.internal().shard_once(file, fresh_invocation(&backend.env), put).await {
            Ok(ShardAnswer::Placed(placed)) if placed.first == index => Ok(()),
            Err(RouteError::Busy(_)) => Err(request.call.framing.throttled()),
            _ => Err(service_unavailable()),
        }
    })
}

/// Reads up to 1 MiB from `offset` on. The result is empty only at the end of the file.
pub async fn read<Owner: ParsedResource>(
    backend: &Backend,
    owner: &ResourceKey,
    id: &str,
    offset: u64,
) -> Result<Bytes, ApiError> {
    let file =
        backend.catalog.resource::<CodeFile<Owner>>(&key(owner, id), backend.limits.timeout).await;
    let file = file.map_err(|_| service_unavailable())?;
    let file = file.ok_or_else(|| errors::not_found("The code was deleted."))?;
    if offset >= file.bytes {
        return Ok(Bytes::new());
    }
    let question = ReadRecords {
        from: offset / PIECE_BYTES,
        records_max: 1,
        bytes_max: PIECE_BYTES,
        ..ReadRecords::default()
    };
    let found = backend.internal().records(file.partition(0), question, Duration::ZERO).await;
    let piece = found.ok().and_then(|found| found.ok()?.records.pop());
    let start = (offset % PIECE_BYTES) as usize;
    let piece = piece.filter(|piece| piece.index == question.from && start < piece.data.len());
    Ok(piece.ok_or_else(service_unavailable)?.data.slice(start..))
}

/// Deletes a file unless its owner refers to it, which the catalog checks. After a failure it is
/// left to the sweeper.
pub async fn discard(backend: &Backend, owner: &ResourceKey, id: &str) {
    drop(backend.internal().catalog(CatalogOp::DeleteResource(key(owner, id))).await);
}

/// The settings of a new shard of code.
pub fn newer_settings(key: &ResourceKey, machine: &Machine) -> Option<Bytes> {
    let settings =
        ConfigureShard { version: 1, retention_ms: RETENTION_MS, ..ConfigureShard::default() };
    (TYPES.contains(&key.resource_type()) && machine.as_shard()?.config_version() == 0)
        .then(|| ShardCommand::encoded(ShardOp::Configure(settings)))
}

/// The catalog key of an owner's file.
pub fn key(owner: &ResourceKey, id: &str) -> ResourceKey {
    ResourceKey { name: id.to_owned(), ..owner.with_type(owner.resource_type().code()) }
}
