//! The server of [`api_analytics::runner`]. Any node takes a heartbeat, and forwards it to the
//! catalog's leader.
//!
//! A lease is in the application's record, and its expiry is in the leader's memory. Three rules
//! keep two runners from acting at once:
//!
//! 1. A leader notes a heartbeat, then confirms that it still leads, and only then answers.
//! 2. A lease passes on only after this leader has not heard its holder for a whole lease.
//! 3. A leader renews only leases of the runner's current session, and rewrites others first. That
//!    changes the record's version, so the late write of a deposed leader fails.

use std::collections::BTreeMap;
use std::time::Duration;

use api_analytics::errors::{ensure, invalid};
use api_analytics::runner::{FlinkHeartbeat, RunReport, RunnerAssignments};
use api_wire::error::service_unavailable;
use node_core::service::Backend;
use raft::command::catalog::ResourceKey;
use raft::peers::pb::{ServiceCall, ServiceMessage};
use ring::digest::{SHA256, digest};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use tokio::time::{sleep, timeout};

use crate::record::{ApplicationRecord, json};
use crate::{Context, Result};

pub(crate) mod credentials;
mod heartbeat;
pub(crate) mod jobs;
mod leader;
mod roster;

pub(crate) use leader::RunnerScheduler;

/// The timeout of one attempt to reach the leader.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(3);
const RETRY_PAUSE: Duration = Duration::from_millis(100);

/// A call to the catalog's leader. It travels as JSON.
#[derive(Serialize, Deserialize)]
enum Question {
    Heartbeat(FlinkHeartbeat),
    Obstacle { runtime: String, storage: Option<String> },
    Dashboard { id: String },
    Reports { account: String, region: String },
}

pub(crate) async fn runner_heartbeat(
    context: &Context<'_>,
    beat: FlinkHeartbeat,
) -> Result<RunnerAssignments> {
    ensure((1..=128).contains(&beat.runner.len()), "A runner's id must have 1 to 128 bytes.")?;
    ensure(
        (1..=1_024).contains(&beat.storage.len()),
        "A storage's id must have 1 to 1,024 bytes.",
    )?;
    let answer: std::result::Result<_, String> =
        query_leader(context.backend, Question::Heartbeat(beat), REQUEST_TIMEOUT).await?;
    answer.map_err(invalid)
}

/// Why no runner can start an application, and what to do about it.
pub(crate) async fn unavailable_reason(
    backend: &Backend,
    application: &ApplicationRecord,
) -> Result<Option<String>> {
    let runtime = application.current().runtime.clone();
    let storage = application.lifecycle.required_storage().cloned();
    query_leader(
        backend,
        Question::Obstacle { runtime, storage },
        roster::REGISTRATION_PERIOD + REQUEST_TIMEOUT,
    )
    .await
}

pub(crate) async fn dashboard(
    backend: &Backend,
    application: &ApplicationRecord,
) -> Result<Option<String>> {
    query_leader(backend, Question::Dashboard { id: application.id.clone() }, REQUEST_TIMEOUT).await
}

/// The latest reports in a key's account and region, by the application's id.
pub(crate) async fn reports(
    backend: &Backend,
    key: ResourceKey,
) -> Result<BTreeMap<String, RunReport>> {
    let question = Question::Reports { account: key.account, region: key.region };
    query_leader(backend, question, Duration::from_secs(1)).await
}

/// An application's id begins with its cluster's mark. So a runner that is pointed at the wrong
/// cluster is not told to remove its files.
pub(crate) fn new_id(backend: &Backend) -> String {
    format!("{}{:010x}", cluster_mark(backend), backend.env.random.next_u64() >> 24)
}

fn cluster_mark(backend: &Backend) -> String {
    let cluster = backend.catalog.peers().cluster();
    hex::encode(&digest(&SHA256, cluster.as_bytes()).as_ref()[..3])
}

/// Retries until a leader answers. Every question is safe to repeat.
async fn query_leader<T: DeserializeOwned>(
    backend: &Backend,
    question: Question,
    limit: Duration,
) -> Result<T> {
    let call = ServiceCall {
        service: api_analytics::SERVICE.signing_name.to_owned(),
        message: Some(message(&question)),
    };
    let answer = async {
        loop {
            if let Some(leader) = backend.catalog.group().leadership().leader
                && let Some(answer) =
                    backend.router.call_service_at(leader, call.clone(), REQUEST_TIMEOUT).await
            {
                return serde_json::from_slice(&answer.head).ok();
            }
            sleep(RETRY_PAUSE).await;
        }
    };
    timeout(limit, answer).await.ok().flatten().ok_or_else(service_unavailable)
}

fn message(value: &impl Serialize) -> ServiceMessage {
    ServiceMessage { head: json(value).into(), ..ServiceMessage::default() }
}
