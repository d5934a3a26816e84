//! Splits a JVM's output into events, sends them to its log stream, and finds why it failed.
//!
//! The JVM never waits for the cluster. A full backlog loses its oldest events.

use std::collections::VecDeque;
use std::io::{self, PipeReader, Write};
use std::sync::Arc;
use std::time::Duration;

use api_analytics::runner::ApplicationLogs;
use node_client::ServiceError;
use node_runner::failover::FailoverClient;
use parking_lot::Mutex;
use raft::env::Env;
use tokio::io::{AsyncBufReadExt, AsyncReadExt, BufReader};
use tokio::net::unix::pipe::Receiver;
use tokio::task::{JoinSet, yield_now};
use tokio::time::{Instant, sleep, timeout};

use super::{JvmRole, JvmSpec};
use crate::protocol;

/// Longer lines and events are split. The result fits into a log event, even as invalid UTF-8.
const LINE_BYTES_MAX: usize = 32 << 10;
const EVENT_BYTES: usize = 128 << 10;
/// Each event counts this much more than its length, for the memory that it takes.
const EVENT_OVERHEAD_BYTES: usize = 64;
/// An event ends after this much silence.
const EVENT_WAIT: Duration = Duration::from_millis(500);
const BACKLOG_BYTES_MAX: usize = 4 << 20;
/// These two limit a JVM to about 1 MiB of logs a second.
const BATCH_BYTES: usize = 256 << 10;
const BATCH_WAIT: Duration = Duration::from_millis(250);
const FLUSH_TIMEOUT: Duration = Duration::from_secs(8);
/// An older error is not the cause of an exit.
const CAUSE_AGE_MAX: Duration = Duration::from_secs(60);
const CAUSE_BYTES_MAX: usize = 2_000;

pub(super) struct JvmOutput {
    backlog: Arc<Mutex<Backlog>>,
    tasks: JoinSet<()>,
}

#[derive(Default)]
struct Backlog {
    events: VecDeque<(u64, String)>,
    bytes: usize,
    dropped: u64,
    is_closed: bool,
    last_error: Option<(Instant, String)>,
}

impl JvmOutput {
    pub(super) fn start(
        env: &Env,
        launch: &JvmSpec,
        cluster: FailoverClient,
        pipe: PipeReader,
    ) -> io::Result<JvmOutput> {
        let pipe = Receiver::from_owned_fd(pipe.into())?;
        let batch = ApplicationLogs {
            application: launch.application.clone(),
            process: format!("{:016x}", env.random.next_u64()),
            sequence: 0,
            lines: Vec::new(),
        };
        let (backlog, mut tasks) = (Arc::<Mutex<Backlog>>::default(), JoinSet::new());
        tasks.spawn(read(env.clone(), launch.role, pipe, backlog.clone()));
        tasks.spawn(send(cluster, batch, backlog.clone()));
        Ok(JvmOutput { backlog, tasks })
    }

    /// Sends the rest after the JVM's exit, and returns its last error.
    pub(super) async fn finish(self) -> Option<String> {
        let _ = timeout(FLUSH_TIMEOUT, self.tasks.join_all()).await;
        let (time, event) = self.backlog.lock().last_error.take()?;
        (time.elapsed() < CAUSE_AGE_MAX).then(|| cause(&event))
    }
}

/// Shortens a stack trace to its deepest cause, or to the deepest one with a position in SQL.
pub(crate) fn cause(trace: &str) -> String {
    let causes = trace.rsplit("\nCaused by: ");
    let mut messages = causes.filter_map(|it| it.split("\n\tat ").next()?.split("\n\t...").next());
    let located = messages.clone().find(|it| it.contains("line ") && it.contains(", column "));
    let message = located.or_else(|| messages.next()).unwrap_or_default().trim();
    // These messages explain themselves.
    let message = message
        .trim_start_matches("millrace.flink.Client$Rejected: ")
        .trim_start_matches("org.apache.flink.table.api.ValidationException: ");
    let start = &message.as_bytes()[..message.len().min(CAUSE_BYTES_MAX)];
    start.utf8_chunks().map(|chunk| chunk.valid()).collect()
}

async fn read(env: Env, role: JvmRole, pipe: Receiver, backlog: Arc<Mutex<Backlog>>) {
    let (mut pipe, mut line, mut event) = (BufReader::new(pipe), Vec::new(), String::new());
    let end = |event: &mut String| {
        if role != JvmRole::Single {
            // This is for `kubectl logs`.
            let _ = io::stdout().write_all(event.as_bytes());
        }
        backlog.lock().push(env.clock.now().0, event.trim_end());
        event.clear();
    };
    loop {
        let mut limited = (&mut pipe).take((LINE_BYTES_MAX - line.len()) as u64);
        if timeout(EVENT_WAIT, limited.read_until(b'\n', &mut line)).await.is_err() {
            end(&mut event);
            continue;
        }
        let Some(first) = line.first() else { break };
        let continues = first.is_ascii_whitespace() || line.starts_with(b"Caused by: ");
        if !continues || event.len() >= EVENT_BYTES {
            end(&mut event);
            // The nodes of `dev` share this thread.
            yield_now().await;
        }
        event.push_str(&String::from_utf8_lossy(&line));
        line.clear();
    }
    end(&mut event);
    backlog.lock().is_closed = true;
}

async fn send(cluster: FailoverClient, mut batch: ApplicationLogs, backlog: Arc<Mutex<Backlog>>) {
    let mut has_warned = false;
    loop {
        sleep(BATCH_WAIT).await;
        if batch.lines.is_empty() {
            let mut backlog = backlog.lock();
            batch.lines = backlog.take_batch();
            if batch.lines.is_empty() {
                if backlog.is_closed {
                    return;
                }
                continue;
            }
        }
        let Ok(request) = protocol::request("PutApplicationLogs", &batch) else {
            return;
        };
        if let Err(error) = cluster.call(protocol::SERVICE, &request).await {
            if !std::mem::replace(&mut has_warned, true) {
                tracing::warn!(application = batch.application.name, "cannot send logs: {error:#}");
            }
            let response = error.downcast_ref::<ServiceError>();
            if response.is_none_or(|response| response.status.is_server_error()) {
                continue;
            }
            backlog.lock().dropped += batch.lines.len() as u64;
        }
        batch.lines.clear();
        batch.sequence += 1;
    }
}

impl Backlog {
    fn push(&mut self, time_ms: u64, event: &str) {
        if event.is_empty() {
            return;
        }
        let is_error = ["ERROR ", "Error", "Terminating due to "].map(|it| event.starts_with(it));
        if is_error.contains(&true) || event.contains("\n\tat ") {
            self.last_error = Some((Instant::now(), event.to_owned()));
        }
        self.bytes += event.len() + EVENT_OVERHEAD_BYTES;
        self.events.push_back((time_ms, event.to_owned()));
        while self.bytes > BACKLOG_BYTES_MAX {
            self.pop();
            self.dropped += 1;
        }
    }

    fn pop(&mut self) -> Option<(u64, String)> {
        let event = self.events.pop_front()?;
        self.bytes -= event.1.len() + EVENT_OVERHEAD_BYTES;
        Some(event)
    }

    fn take_batch(&mut self) -> Vec<(u64, String)> {
        let (mut batch, rest_bytes) = (Vec::new(), self.bytes.saturating_sub(BATCH_BYTES));
        if let Some((time_ms, _)) = self.events.front()
            && let dropped @ 1.. = std::mem::take(&mut self.dropped)
        {
            batch.push((*time_ms, format!("WARN Millrace {dropped} log events were dropped")));
        }
        while self.bytes > rest_bytes {
            batch.extend(self.pop());
        }
        batch
    }
}
