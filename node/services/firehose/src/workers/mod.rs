//! The workers that move records into, through and out of the buffers that this node leads.

#![cfg_attr(not(test), warn(clippy::arithmetic_side_effects))]

use std::sync::Arc;
use std::time::Duration;

use api_firehose::specs::INVALID_KMS_RESOURCE;
use api_wire::error::{ApiError, ErrorSpec, FaultParty};
use node_core::access::{AccessControl, ConditionKeys, PolicyTarget, Requester};
use node_core::meters::Meters;
use node_core::routing::catalog::{CatalogView, ResourceView};
use node_core::routing::internal_client::InternalClient;
use node_core::sealing::Sealer;
use node_core::service::Backend;
use node_core::workers::Workers;
use node_core::workers::partition_scaling::{GrowthHooks, PartitionScaling};
use node_s3::GatewayObjects;
use raft::command::buffer::{BufferFailure, BufferProgress, BufferStage};
use raft::command::shard::{ShardAnswer, ShardCommand, ShardOp, ShardReply};
use raft::env::Env;
use raft::group::Group;
use raft::groups::Groups;

use crate::config::FirehoseConfig;
use crate::http_endpoint::HttpEndpoints;
use crate::metrics::FirehoseTotals;
use crate::processing::RecordProcessor;
use crate::view::{DeliveryStream, DeliveryStreamView};
use crate::{FirehoseService, PRINCIPAL};
use error_log::ErrorLogs;

mod documents;
mod endpoint;
mod error_log;
mod flush;
mod job;
mod object;
mod process;
mod shares;
pub(crate) mod source;
mod stages;

/// How long a buffer may take to commit a command.
const TIMEOUT: Duration = Duration::from_secs(10);
/// A stage with this backlog gets no more records from workers. It is twice the largest buffer.
const BACKLOG_BYTES_MAX: u64 = 256 << 20;
/// The shortest time between two reports of the same failure.
const REPORT_INTERVAL_MS: u64 = 60_000;
/// The longest message of a reported failure.
const MESSAGE_CHARS_MAX: usize = 500;

/// The cluster could not go on, for example because the leader changed. It is not reported.
static INTERRUPTED: ErrorSpec = ErrorSpec::sender("Interrupted").receiver(503);
/// Its message starts with the `errorCode` for the error log. See [`failed_with`].
static DELIVERY_FAILED: ErrorSpec = ErrorSpec::sender("DeliveryFailed");

type Result<T> = std::result::Result<T, ApiError>;

/// What all workers share.
struct Engine {
    env: Env,
    access: Arc<AccessControl>,
    sealer: Arc<Sealer>,
    internal: InternalClient,
    groups: Arc<Groups>,
    objects: GatewayObjects,
    processor: RecordProcessor,
    endpoints: HttpEndpoints,
    logs: ErrorLogs,
    config: FirehoseConfig,
    totals: Arc<FirehoseTotals>,
    meters: Meters,
}

pub(crate) fn add(service: &FirehoseService, backend: &Backend, workers: &mut Workers) {
    let config = &service.config;
    let engine = Arc::new(Engine {
        processor: RecordProcessor::new(backend, config.formats.clone()),
        endpoints: HttpEndpoints::new(backend.env.net.clone(), config.private_endpoints),
        logs: ErrorLogs::new(backend),
        env: backend.env.clone(),
        access: backend.access.clone(),
        sealer: backend.sealer.clone(),
        internal: backend.internal(),
        groups: backend.groups.clone(),
        objects: service.objects.clone(),
        config: config.clone(),
        totals: service.totals.clone(),
        meters: backend.meters.clone(),
    });
    stages::add(&engine, workers);
    workers.add(source::SourceReader(engine));
    workers.add_sweep(PartitionScaling {
        internal: backend.internal(),
        groups: backend.groups.clone(),
        partitions: backend.partitions,
        service: GrowingStreams,
    });
}

impl Engine {
    fn session(
        &self,
        stream: &DeliveryStreamView,
        role_arn: &str,
        denied: &str,
    ) -> Result<Requester> {
        assume(&self.access, &self.internal.catalog, stream, role_arn, denied)
    }

    /// Assumes a role that must be allowed to read a Kinesis stream.
    fn source_reader(
        &self,
        stream: &DeliveryStreamView,
        role_arn: &str,
        source: &PolicyTarget,
    ) -> Result<Requester> {
        let (action, denied) = ("kinesis:GetRecords", "Kinesis.AccessDenied");
        let role = self.session(stream, role_arn, denied)?;
        self.access.check(&role, action, source, &ConditionKeys::default()).map_err(|_| {
            let message = format!("The role {role_arn} is not authorized to perform {action}.");
            failed_with(denied, &message)
        })?;
        Ok(role)
    }

    /// Counts a failure, records it as the buffer's last error, and logs it.
    async fn report(
        &self,
        group: &Group,
        stream: &DeliveryStreamView,
        stage: BufferStage,
        error: &ApiError,
    ) {
        if error.is(&INTERRUPTED) {
            return;
        }
        self.totals.count(stream, |totals| totals.failures += 1);
        let (code, message) = code_and_message(error);
        Engine::note(group, stream, &format!("{code}: {message}")).await;
        self.logs.write(stream, stage, &code, message).await;
    }

    /// Sets the last error that `millrace firehose show` prints.
    async fn note(group: &Group, stream: &DeliveryStreamView, message: &str) {
        let message: String = message.chars().take(MESSAGE_CHARS_MAX).collect();
        let at_ms = now_ms(group);
        let last = buffer(group).and_then(|buffer| buffer.failure);
        if last
            .is_some_and(|last| last.message == message && at_ms < last.at_ms + REPORT_INTERVAL_MS)
        {
            return;
        }
        tracing::warn!(
            stream = stream.settings.arn,
            error = message,
            "a delivery stream has an error"
        );
        // The next failure is reported if this one is not.
        let _ = commit(group, ShardOp::Report(BufferFailure { at_ms, message })).await;
    }
}

/// Assumes one of a stream's roles. `denied` is the error code if that fails.
fn assume(
    access: &AccessControl,
    catalog: &CatalogView,
    stream: &DeliveryStreamView,
    role_arn: &str,
    denied: &str,
) -> Result<Requester> {
    node_identity::service_session(access, catalog, PRINCIPAL, &stream.settings.arn, role_arn)
        .ok_or_else(|| failed_with(denied, &format!("Firehose cannot assume the role {role_arn}.")))
}

/// Commits a command in a buffer that this node leads.
async fn commit(group: &Group, op: ShardOp) -> Result<()> {
    let reply = tokio::time::timeout(TIMEOUT, group.propose(ShardCommand::encoded(op))).await;
    let reply = reply.ok().and_then(|reply| reply.ok()?.into_message::<ShardReply>()?.answer);
    match reply {
        Some(ShardAnswer::Done(_)) => Ok(()),
        _ => Err(interrupted()),
    }
}

fn buffer(group: &Group) -> Option<BufferProgress> {
    group.replica().read(|machine| machine.as_shard()?.buffer().cloned())
}

fn now_ms(group: &Group) -> u64 {
    group.replica().read(|machine| group.time(machine)).0
}

fn interrupted() -> ApiError {
    ApiError::new(&INTERRUPTED, "The attempt was interrupted.")
}

fn failed(message: impl ToString) -> ApiError {
    failed_with("InternalError", &message.to_string())
}

/// `code` is one of AWS's, such as `Lambda.InvokeAccessDenied`.
fn failed_with(code: &str, message: &str) -> ApiError {
    ApiError::new(&DELIVERY_FAILED, format!("{code}: {message}"))
}

/// An error as the error log shows it. The workers pass on only the errors of KMS, of their own
/// storage and of S3.
fn code_and_message(error: &ApiError) -> (String, &str) {
    let (shape, message) = (error.spec().shape, error.message());
    match message.split_once(": ") {
        Some((code, message)) if error.is(&DELIVERY_FAILED) => (code.to_owned(), message),
        _ if error.is(&INVALID_KMS_RESOURCE) => (format!("KMS.{shape}"), message),
        _ if error.spec().fault == FaultParty::Receiver => (shape.to_owned(), message),
        _ => (format!("S3.{shape}"), message),
    }
}

/// Lets saturated delivery streams get more partitions.
struct GrowingStreams;

impl GrowthHooks for GrowingStreams {
    const NAME: &'static str = "firehose_scaling";
    type Resource = DeliveryStream;

    fn may_grow(_: &DeliveryStream) -> bool {
        true
    }

    async fn grew(&self, stream: &ResourceView<DeliveryStream>) {
        tracing::info!(
            stream = stream.record.key.as_ref().map(|key| &key.name),
            partitions = stream.partitions.len(),
            "added partitions to a saturated delivery stream"
        );
    }
}
