//! Stores zip files. Each is a resource with one shard, whose records are the file's pieces.
//!
//! Flink applications store their jars and scripts here too. An owner is a function or an
//! application.

use std::io::Cursor;
use std::marker::PhantomData;
use std::time::Duration;

use api_lambda::{archive, errors, specs};
use api_wire::error::{ApiError, internal_failure, service_unavailable};
use base64::prelude::*;
use bytes::Bytes;
use node_core::routing::catalog::Resource;
use node_core::routing::router::RouteError;
use node_core::service::change_attributes::Attributes;
use node_core::service::create::create_once_free;
use node_core::service::{Backend, Request, fresh_invocation, random_id};
use raft::command::catalog::{
    CatalogOp, CreateResource, ResourceKey, ResourceRecord, ResourceType,
};
use raft::command::shard::{
    Configure, PutRecords, ReadRecords, RecordEntry, ShardAnswer, ShardCommand, ShardOp,
};
use raft::machine::Machine;
use raft::types::GroupId;
use ring::digest::{SHA256, digest};
use ring::rand::SystemRandom;

pub use crate::function::CODE_IDS;
use crate::function::{Code, Function};

pub(crate) mod download;
pub(crate) mod sweeper;

/// The size of a record.
pub const PIECE_BYTES: u64 = 1 << 20;
/// About 1,000 years. A shard without a retention is never parked.
const RETENTION_MS: u64 = 1 << 45;
/// The attribute that the catalog counts towards the quota.
const SIZE: &str = "CodeSize";
/// The attribute with the key that signs download URLs.
const SECRET: &str = "Secret";
const TYPES: [ResourceType; 2] = [ResourceType::FunctionCode, ResourceType::ApplicationCode];

struct Zip<Owner = Function> {
    owner: PhantomData<Owner>,
    bytes: u64,
}

impl<Owner: Resource> Resource for Zip<Owner> {
    const TYPE: ResourceType = Owner::TYPE.code();

    fn parse(record: &ResourceRecord) -> Self {
        let bytes = record.attributes.get(SIZE).and_then(|size| size.parse().ok());
        Zip { owner: PhantomData, bytes: bytes.unwrap_or(0) }
    }
}

/// Checks and hashes an uploaded file, and gives it a new id.
pub(crate) async fn check(backend: &Backend, function: &str, zip: Bytes) -> Result<Code, ApiError> {
    if zip.len() > archive::ZIPPED_BYTES_MAX {
        let message = format!("A zip file has at most {} bytes.", archive::ZIPPED_BYTES_MAX);
        return Err(ApiError::new(&specs::REQUEST_TOO_LARGE, message));
    }
    let id = format!("{function}.{}", random_id(&backend.env));
    let check = move || {
        archive::open(Cursor::new(&zip[..])).map_err(errors::invalid)?;
        let sha256 = BASE64_STANDARD.encode(digest(&SHA256, &zip));
        Ok(Code { id, sha256, bytes: zip.len() as u64 })
    };
    backend.env.io.compute(check).await.map_err(|_| internal_failure())?
}

/// Stores a whole file.
pub(crate) async fn write(
    request: &Request<'_>,
    function: &ResourceKey,
    id: &str,
    zip: &[u8],
) -> Result<(), ApiError> {
    let file = create(request, function, id, zip.len() as u64).await?;
    for (index, piece) in (0..).zip(zip.chunks(PIECE_BYTES as usize)) {
        append(request, file, index, Bytes::copy_from_slice(piece)).await?;
    }
    Ok(())
}

/// Creates an empty file for `bytes`. The sweeper removes it unless its owner soon refers to it.
pub async fn create(
    request: &Request<'_>,
    owner: &ResourceKey,
    id: &str,
    bytes: u64,
) -> Result<GroupId, ApiError> {
    let backend = request.backend;
    let secret = ring::rand::generate::<[u8; 32]>(&SystemRandom::new());
    let secret = hex::encode(secret.map_err(|_| internal_failure())?.expose());
    let command = CreateResource {
        key: Some(key(owner, id)),
        complete: Attributes::from([(SIZE.into(), bytes.to_string()), (SECRET.into(), secret)]),
        partitions: 1,
        replicas: backend.partitions.replicas,
        ..CreateResource::default()
    };
    let created =
        create_once_free(request, Bytes::new(), command, internal_failure, internal_failure);
    let group = GroupId(*created.await?.partitions.first().ok_or_else(internal_failure)?);
    request.catch_up().await?;
    Ok(group)
}

/// Stores the next piece of a file. All but the last have [`PIECE_BYTES`].
pub async fn append(
    request: &Request<'_>,
    file: GroupId,
    index: u64,
    data: Bytes,
) -> Result<(), ApiError> {
    let backend = request.backend;
    let entries = vec![RecordEntry { data, ..RecordEntry::default() }];
    let put = ShardOp::Put(PutRecords { entries });
    match backend.internal().shard_once(file, fresh_invocation(&backend.env), put).await {
        Ok(ShardAnswer::Placed(placed)) if placed.first == index => Ok(()),
        Err(RouteError::Busy(_)) => Err(request.call.framing.throttled()),
        _ => Err(service_unavailable()),
    }
}

/// Reads up to 1 MiB from `offset` on. The result is empty only at the end of the file.
pub async fn read<Owner: Resource>(
    backend: &Backend,
    owner: &ResourceKey,
    id: &str,
    offset: u64,
) -> Result<Bytes, ApiError> {
    let zip = backend.catalog.resource::<Zip<Owner>>(&key(owner, id), backend.limits.timeout).await;
    let zip = zip.map_err(|_| service_unavailable())?;
    let zip = zip.ok_or_else(|| errors::not_found("The code was deleted."))?;
    if offset >= zip.bytes {
        return Ok(Bytes::new());
    }
    let question = ReadRecords {
        from: offset / PIECE_BYTES,
        records_max: 1,
        bytes_max: PIECE_BYTES,
        ..ReadRecords::default()
    };
    let found = backend.internal().records(zip.partition(0), question, Duration::ZERO).await;
    let piece = found.ok().and_then(|found| found.ok()?.records.pop());
    let start = (offset % PIECE_BYTES) as usize;
    let piece = piece.filter(|piece| piece.index == question.from && start < piece.data.len());
    Ok(piece.ok_or_else(service_unavailable)?.data.slice(start..))
}

/// Deletes a file unless its owner refers to it, which the catalog checks. After a failure it is
/// left to the sweeper.
pub async fn discard(backend: &Backend, owner: &ResourceKey, id: &str) {
    // Nodes of an earlier level could not read the command.
    if backend.catalog.read(|c| c.may_have(owner.resource_type())) {
        drop(backend.internal().catalog(CatalogOp::DeleteResource(key(owner, id))).await);
    }
}

/// The settings of a new shard of code.
pub(crate) fn newer_settings(key: &ResourceKey, machine: &Machine) -> Option<Bytes> {
    let settings = Configure { version: 1, retention_ms: RETENTION_MS, ..Configure::default() };
    (TYPES.contains(&key.resource_type()) && machine.as_shard()?.config_version() == 0)
        .then(|| ShardCommand::own(ShardOp::Configure(settings)))
}

fn key(owner: &ResourceKey, id: &str) -> ResourceKey {
    ResourceKey { name: id.to_owned(), ..owner.with_type(owner.resource_type().code()) }
}
