//! Reads a process's output, and sends it to its log stream in the background.

use std::collections::VecDeque;
use std::io::{self, PipeReader};
use std::sync::Arc;
use std::time::Duration;

use api_lambda::runner::{LOGS_PATH, LogLevels, ProcessLogs, TAIL_BYTES_MAX};
use parking_lot::Mutex;
use tokio::net::unix::pipe::Receiver;
use tokio::sync::{OwnedSemaphorePermit, mpsc};
use tokio::task::{JoinSet, yield_now};

use crate::client::CoordinatorClient;
use crate::failure::ProcessFailure;
use crate::frames::{LogFrameSplitter, LogMessage};
use crate::host::RunnerHost;
use crate::system_log::is_below;

/// The most output from the end of one invocation to the end of the next.
const OUTPUT_BYTES_MAX: usize = 16 << 20;
/// Each line counts this much more than its length, for the memory that it takes.
const LINE_OVERHEAD_BYTES: usize = 64;
const READ_BYTES: usize = 8 << 10;
/// The usual capacity of a pipe.
const PIPE_BYTES: usize = 64 << 10;
/// A batch ends with the line that reaches this size.
const BATCH_BYTES: usize = 256 << 10;
const BATCH_WAIT: Duration = Duration::from_millis(250);

/// A line, its time in milliseconds, and its share of the host's budget.
type Line = (String, u64, OwnedSemaphorePermit);

pub(crate) struct FunctionOutput {
    pipe: Arc<Receiver>,
    lines: Arc<Mutex<Lines>>,
    _reader: JoinSet<()>,
}

struct Lines {
    host: Arc<RunnerHost>,
    /// The host's budget bounds this queue.
    queue: mpsc::UnboundedSender<Line>,
    splitter: LogFrameSplitter,
    levels: Option<LogLevels>,
    tail: VecDeque<u8>,
    bytes: usize,
    dropped: u64,
}

impl FunctionOutput {
    /// Copies `pipe` to the log stream that `stream` names.
    pub(crate) fn start(
        client: Arc<CoordinatorClient>,
        pipe: PipeReader,
        stream: ProcessLogs,
        levels: Option<LogLevels>,
    ) -> io::Result<FunctionOutput> {
        let pipe = Arc::new(Receiver::from_owned_fd(pipe.into())?);
        let (queue, queued) = mpsc::unbounded_channel();
        let lines = Arc::new(Mutex::new(Lines {
            host: client.host.clone(),
            queue,
            splitter: LogFrameSplitter::default(),
            levels,
            tail: VecDeque::new(),
            bytes: 0,
            dropped: 0,
        }));
        tokio::spawn(keep_sending(client, stream, queued));
        let mut reader = JoinSet::new();
        reader.spawn(keep_reading(pipe.clone(), lines.clone()));
        Ok(FunctionOutput { pipe, lines, _reader: reader })
    }

    /// Reads all that the process has written, and then adds lines of the runner.
    pub(crate) fn write(&self, own: &[String]) {
        let mut lines = self.lines.lock();
        for _ in 0..PIPE_BYTES / READ_BYTES {
            let Ok(1..) = lines.read(&self.pipe) else {
                break;
            };
        }
        if let Some(last) = lines.splitter.end() {
            lines.add(last);
        }
        if let dropped @ 1.. = std::mem::take(&mut lines.dropped) {
            lines.push(format!("{dropped} lines were dropped: the runner's log buffer is full\n"));
            // If the notice was dropped too, the next one repeats its count.
            lines.dropped *= dropped;
        }
        for line in own {
            lines.push(format!("{line}\n"));
        }
    }

    pub(crate) fn check_limit(&self) -> Result<(), ProcessFailure> {
        if self.lines.lock().bytes <= OUTPUT_BYTES_MAX {
            return Ok(());
        }
        let message = format!("The function wrote more than {OUTPUT_BYTES_MAX} bytes of output");
        Err(ProcessFailure::Function("Runtime.OutputLimitExceeded", message))
    }

    /// Returns the end of an invocation's output, and renews the limit unless it was exceeded.
    pub(crate) fn end_invocation(&self) -> String {
        let mut lines = self.lines.lock();
        if lines.bytes <= OUTPUT_BYTES_MAX {
            lines.bytes = 0;
        }
        let tail = Vec::from(std::mem::take(&mut lines.tail));
        tail.utf8_chunks().map(|chunk| chunk.valid()).collect()
    }
}

impl Lines {
    /// Reads once. Returns 0 at the end of the output, or beyond its limit.
    fn read(&mut self, pipe: &Receiver) -> io::Result<usize> {
        if self.bytes > OUTPUT_BYTES_MAX {
            return Ok(0);
        }
        let mut buffer = [0; READ_BYTES];
        // `try_read` would miss output that the runtime has not noticed yet.
        let count = rustix::io::read(pipe, &mut buffer)?;
        self.bytes += count;
        for message in self.splitter.feed(&buffer[..count]) {
            self.add(message);
        }
        Ok(count)
    }

    /// A runtime client has applied the level to its frames, or the function has overridden it.
    fn add(&mut self, LogMessage { text, is_frame }: LogMessage) {
        self.bytes += LINE_OVERHEAD_BYTES;
        if !is_frame && self.levels.as_ref().is_some_and(|it| is_below(&text, &it.application)) {
            return;
        }
        let needs_break = is_frame && !text.ends_with('\n');
        self.push(text);
        if needs_break {
            self.extend_tail(b"\n");
        }
    }

    fn extend_tail(&mut self, bytes: &[u8]) {
        self.tail.extend(bytes);
        self.tail.drain(..self.tail.len().saturating_sub(TAIL_BYTES_MAX));
    }

    fn push(&mut self, line: String) {
        self.extend_tail(line.as_bytes());
        let bytes = line.len() + LINE_OVERHEAD_BYTES;
        match self.host.log_budget.clone().try_acquire_many_owned(bytes as u32) {
            Ok(share) => drop(self.queue.send((line, self.host.env.clock.now().0, share))),
            Err(_) => self.dropped += 1,
        }
    }
}

async fn keep_reading(pipe: Arc<Receiver>, lines: Arc<Mutex<Lines>>) {
    while pipe.readable().await.is_ok() {
        let read = pipe.try_io(|| lines.lock().read(&pipe));
        match read.map_err(|error| error.kind()) {
            Ok(1..) | Err(io::ErrorKind::WouldBlock) => yield_now().await,
            _ => return,
        }
    }
}

/// Outlives the process until its last lines are sent.
async fn keep_sending(
    client: Arc<CoordinatorClient>,
    mut batch: ProcessLogs,
    mut queued: mpsc::UnboundedReceiver<Line>,
) {
    let (mut is_behind, mut has_warned) = (false, false);
    while let Some((line, time_ms, mut shares)) = queued.recv().await {
        if !is_behind {
            tokio::time::sleep(BATCH_WAIT).await;
        }
        batch.lines = vec![(time_ms, line)];
        while shares.num_permits() < BATCH_BYTES
            && let Ok((line, time_ms, share)) = queued.try_recv()
        {
            batch.lines.push((time_ms, line));
            shares.merge(share);
        }
        is_behind = shares.num_permits() >= BATCH_BYTES;
        if let Err(error) = client.call(LOGS_PATH, &batch).await
            && !std::mem::replace(&mut has_warned, true)
        {
            tracing::warn!(group = batch.group, "dropped a function's output: {error:#}");
        }
        batch.sequence += 1;
    }
}
