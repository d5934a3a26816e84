//! The workers that move records into, through and out of the buffers that this node leads.

#![cfg_attr(not(test), warn(clippy::arithmetic_side_effects))]

use std::sync::Arc;
use std::time::Duration;

use api_wire::error::{ApiError, ErrorSpec};
use node_core::access::{Access, Keys, Requester, Target};
use node_core::meters::Meters;
use node_core::routing::catalog::View;
use node_core::routing::internal_client::InternalClient;
use node_core::sealing::Sealer;
use node_core::service::Backend;
use node_core::workers::Workers;
use node_core::workers::partition_scaling::{Growing, PartitionScaling};
use node_s3::Objects;
use raft::command::buffer::{Buffer, Failure};
use raft::command::shard::{ShardAnswer, ShardCommand, ShardOp, ShardReply};
use raft::env::Env;
use raft::group::Group;
use raft::groups::Groups;

use crate::config::FirehoseConfig;
use crate::http_endpoint::HttpEndpoints;
use crate::metrics::Totals;
use crate::processing::Processor;
use crate::view::{DeliveryStream, Stream};
use crate::{Firehose, PRINCIPAL};

mod endpoint;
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
static DELIVERY_FAILED: ErrorSpec = ErrorSpec::sender("DeliveryFailed");

type Result<T> = std::result::Result<T, ApiError>;

/// What all workers share.
struct Engine {
    env: Env,
    access: Arc<Access>,
    sealer: Arc<Sealer>,
    internal: InternalClient,
    groups: Arc<Groups>,
    objects: Objects,
    processor: Processor,
    endpoints: HttpEndpoints,
    config: FirehoseConfig,
    totals: Arc<Totals>,
    meters: Meters,
}

pub(crate) fn add(service: &Firehose, backend: &Backend, workers: &mut Workers) {
    let config = &service.config;
    let engine = Arc::new(Engine {
        processor: Processor::new(backend, config.formats.clone()),
        endpoints: HttpEndpoints::new(backend.env.net.clone(), config.private_endpoints),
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
    workers.add(source::Source(engine));
    workers.add_sweep(PartitionScaling {
        internal: backend.internal(),
        groups: backend.groups.clone(),
        partitions: backend.partitions,
        service: GrowingStreams,
    });
}

impl Engine {
    /// Assumes one of a stream's roles.
    fn session(&self, stream: &Stream, role_arn: &str) -> Result<Requester> {
        let (catalog, arn) = (&self.internal.catalog, &stream.settings.arn);
        node_identity::service_session(&self.access, catalog, PRINCIPAL, arn, role_arn)
            .ok_or_else(|| failed(format!("Firehose cannot assume the role {role_arn}.")))
    }

    /// Assumes a role that must be allowed an action.
    fn permitted(
        &self,
        stream: &Stream,
        role_arn: &str,
        action: &str,
        target: &Target,
    ) -> Result<Requester> {
        let role = self.session(stream, role_arn)?;
        match self.access.check(&role, action, target, &Keys::default()) {
            Ok(()) => Ok(role),
            Err(_) => {
                Err(failed(format!("The role {role_arn} is not authorized to perform {action}.")))
            }
        }
    }

    /// Counts a failure, and records it as the buffer's last error.
    async fn report(&self, group: &Group, stream: &Stream, error: &ApiError) {
        if error.is(&INTERRUPTED) {
            return;
        }
        self.totals.count(stream, |totals| totals.failures += 1);
        Engine::note(group, stream, &error.to_string()).await;
    }

    /// Sets the last error that `millrace firehose show` prints.
    async fn note(group: &Group, stream: &Stream, message: &str) {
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
        let _ = commit(group, ShardOp::Report(Failure { at_ms, message })).await;
    }
}

/// Commits a command in a buffer that this node leads.
async fn commit(group: &Group, op: ShardOp) -> Result<()> {
    let reply = tokio::time::timeout(TIMEOUT, group.propose(ShardCommand::own(op))).await;
    let reply = reply.ok().and_then(|reply| reply.ok()?.into_message::<ShardReply>()?.answer);
    match reply {
        Some(ShardAnswer::Done(_)) => Ok(()),
        _ => Err(interrupted()),
    }
}

fn buffer(group: &Group) -> Option<Buffer> {
    group.replica().read(|machine| machine.as_shard()?.buffer().cloned())
}

fn now_ms(group: &Group) -> u64 {
    group.replica().read(|machine| group.time(machine)).0
}

fn interrupted() -> ApiError {
    ApiError::new(&INTERRUPTED, "The attempt was interrupted.")
}

fn failed(message: impl ToString) -> ApiError {
    ApiError::new(&DELIVERY_FAILED, message.to_string())
}

/// Lets saturated delivery streams get more partitions.
struct GrowingStreams;

impl Growing for GrowingStreams {
    const NAME: &'static str = "firehose_scaling";
    type Resource = DeliveryStream;

    fn may_grow(_: &DeliveryStream) -> bool {
        true
    }

    async fn grew(&self, stream: &View<DeliveryStream>) {
        tracing::info!(
            stream = stream.record.key.as_ref().map(|key| &key.name),
            partitions = stream.partitions.len(),
            "added partitions to a saturated delivery stream"
        );
    }
}
