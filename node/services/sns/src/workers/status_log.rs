//! Writes delivery status logs to CloudWatch Logs, as the role that the sender names.
//!
//! No delivery waits for its log. Lines wait in memory for a second, so a node that stops loses
//! its last ones.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use api_sns::delivery_status::DeliveryStatus;
use api_wire::arn::Arn;
use api_wire::error::{ApiError, FaultParty, access_denied};
use api_wire::types::MessageId;
use futures::StreamExt;
use node_core::service::{Backend, fresh_invocation, random_id};
use node_core::workers::frame::{PanicGuard, Sweep};
use node_shared::logs::{self, LogAppend, ServiceLogEvent};
use parking_lot::Mutex;
use raft::command::catalog::{ResourceKey, ResourceType};
use raft::env::Env;
use tokio::sync::Notify;
use tokio::time::sleep;

use crate::permissions::PRINCIPAL;

/// Further lines are dropped while this many bytes wait.
const PENDING_BYTES_MAX: usize = 16 << 20;
/// The pause before lines are written, and before each retry.
const PAUSE: Duration = Duration::from_secs(1);
const ATTEMPTS_MAX: u32 = 3;
const LINES_PER_WRITE: usize = 500;
const WRITES_AT_ONCE: usize = 16;

/// The lines that this node has yet to write.
pub(crate) struct StatusLines {
    env: Env,
    pending: Mutex<Pending>,
    has_lines: Notify,
    pub(crate) dropped: AtomicU64,
}

#[derive(Default)]
struct Pending {
    lines: BTreeMap<Source, Vec<ServiceLogEvent>>,
    bytes: usize,
}

/// What decides the log group of a line, and who writes it.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Source {
    sender: ResourceKey,
    is_success: bool,
    role: String,
}

impl StatusLines {
    pub(crate) fn new(env: Env) -> StatusLines {
        let (pending, has_lines) = (Mutex::default(), Notify::new());
        StatusLines { env, pending, has_lines, dropped: AtomicU64::new(0) }
    }

    pub(crate) fn new_delivery_id(&self) -> MessageId {
        random_id(&self.env)
    }

    /// `sender` is a topic, a platform application, or an account's text messages.
    pub(crate) fn add(&self, sender: &ResourceKey, role: &str, status: &DeliveryStatus<'_>) {
        let event =
            ServiceLogEvent { time_ms: status.ended.as_millis(), message: status.to_string() };
        let is_success = status.is_success;
        let source = Source { sender: sender.clone(), is_success, role: role.to_owned() };
        let mut pending = self.pending.lock();
        if pending.bytes >= PENDING_BYTES_MAX {
            self.dropped.fetch_add(1, Ordering::Relaxed);
            return;
        }
        pending.bytes = pending.bytes.saturating_add(event.message.len());
        pending.lines.entry(source).or_default().push(event);
        self.has_lines.notify_one();
    }
}

/// The worker that writes the lines.
pub(crate) struct StatusWriter {
    pub(crate) backend: Backend,
    pub(crate) lines: Arc<StatusLines>,
}

impl Sweep for StatusWriter {
    const NAME: &'static str = "delivery_status";

    async fn sweep(&self, _: &PanicGuard) {
        self.lines.has_lines.notified().await;
        let stream = random_id(&self.backend.env).to_string();
        loop {
            sleep(PAUSE).await;
            let taken = std::mem::take(&mut *self.lines.pending.lock());
            let write = |(source, events)| self.write_all(source, &stream, events);
            futures::stream::iter(taken.lines).for_each_concurrent(WRITES_AT_ONCE, write).await;
            self.lines.has_lines.notified().await;
        }
    }
}

impl StatusWriter {
    /// Drops the rest after a failure, so that a broken group delays the others little.
    async fn write_all(&self, source: Source, stream: &str, events: Vec<ServiceLogEvent>) {
        let (arn, group) = source.names();
        let mut left = events.len();
        for part in events.chunks(LINES_PER_WRITE) {
            if let Err(error) = self.write(&source, [&arn, &group, stream], part).await {
                self.lines.dropped.fetch_add(left as u64, Ordering::Relaxed);
                tracing::warn!(%group, %error, lines = left, "dropped delivery status logs");
                return;
            }
            left = left.saturating_sub(part.len());
        }
    }

    async fn write(
        &self,
        source: &Source,
        [arn, group, stream]: [&str; 3],
        events: &[ServiceLogEvent],
    ) -> Result<(), ApiError> {
        let Backend { access, catalog, env, .. } = &self.backend;
        let session = node_identity::service_session(access, catalog, PRINCIPAL, arn, &source.role);
        let sender = session.ok_or_else(|| access_denied(&source.role))?;
        let (account, region) = (source.sender.account.as_str(), source.sender.region.as_str());
        let (key, mut attempts) = (fresh_invocation(env), 1..ATTEMPTS_MAX);
        loop {
            let id = key.clone();
            let append = LogAppend { sender: &sender, account, region, group, stream, id, events };
            let written = logs::append(&self.backend, append).await;
            let may_pass = written.as_ref().is_err_and(|e| e.spec().fault == FaultParty::Receiver);
            if !may_pass || attempts.next().is_none() {
                return written;
            }
            sleep(PAUSE).await;
        }
    }
}

impl Source {
    /// The sender's ARN, and AWS's name for its log group.
    fn names(&self) -> (String, String) {
        let ResourceKey { account, region, name, .. } = &self.sender;
        let name = match self.sender.resource_type() {
            ResourceType::Topic => name.clone(),
            ResourceType::PlatformApplication => format!("app/{name}"),
            _ => "DirectPublishToPhoneNumber".to_owned(),
        };
        let suffix = if self.is_success { "" } else { "/Failure" };
        let arn = Arn::new("sns", region, account, &name).to_string();
        (arn, format!("sns/{region}/{account}/{name}{suffix}"))
    }
}
