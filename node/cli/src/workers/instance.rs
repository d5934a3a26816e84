//! One instance of a group: a command that is restarted until it is told to stop.

use std::io;
use std::os::unix::process::CommandExt;
use std::process::{Child, Command, ExitStatus, Stdio};
use std::time::Duration;

use node_client::process_group::ProcessGroup;
use raft::env::Backoff;
use tokio::time::Instant;

use super::WorkersFlags;

/// A process that has run this long is in service.
const READY_AFTER: Duration = Duration::from_secs(1);
/// A process that has run this long resets the back-off.
const STABLE_AFTER: Duration = Duration::from_secs(60);
/// An instance is broken after this many starts in a row that did not reach service.
const FAILED_STARTS_MAX: u32 = 3;
const RESTARTS: Backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(30));

pub(super) struct SupervisedProcess {
    process: Option<Process>,
    /// When the process last started, ended or was told to stop.
    since: Instant,
    /// The pause before the next start.
    pause: Duration,
    failed_starts: u32,
}

/// A worker in its own process group. Dropping it kills the group.
struct Process {
    worker: Child,
    group: ProcessGroup,
}

impl SupervisedProcess {
    pub(super) fn new() -> SupervisedProcess {
        SupervisedProcess {
            process: None,
            since: Instant::now(),
            pause: Duration::ZERO,
            failed_starts: 0,
        }
    }

    pub(super) fn is_ready(&self) -> bool {
        self.process.is_some() && self.since.elapsed() >= READY_AFTER
    }

    pub(super) fn is_broken(&self) -> bool {
        self.process.is_none() && self.failed_starts >= FAILED_STARTS_MAX
    }

    /// Notices the end of the process, or starts one if that is due.
    pub(super) fn keep_running(&mut self, id: &str, flags: &WorkersFlags) {
        let failure = match self.process.as_mut().map(Process::exit_status) {
            Some(None) => return,
            Some(Some(status)) => format!("a worker ended with {status}"),
            None if self.since.elapsed() < self.pause => return,
            None => match Process::start(id, flags) {
                Ok(process) => {
                    tracing::info!(instance = id, pid = process.worker.id(), "started a worker");
                    (self.process, self.since) = (Some(process), Instant::now());
                    return;
                }
                Err(error) => format!("cannot start a worker: {error}"),
            },
        };
        self.failed_starts = if self.is_ready() { 0 } else { self.failed_starts + 1 };
        let was_stable = self.since.elapsed() >= STABLE_AFTER;
        self.pause = RESTARTS.next(if was_stable { Duration::ZERO } else { self.pause });
        (self.process, self.since) = (None, Instant::now());
        tracing::warn!(instance = id, restart_seconds = self.pause.as_secs(), "{failure}");
    }

    /// Begins or continues to stop the process. Returns whether it has ended.
    pub(super) fn stop(&mut self, id: &str, flags: &WorkersFlags) -> bool {
        let Some(process) = &mut self.process else {
            return true;
        };
        if process.group.stop() {
            self.since = Instant::now();
        } else if self.since.elapsed().as_secs() > flags.grace_seconds.into() {
            // The watchdog misses a worker that has left its process group.
            let _ = process.worker.kill();
        }
        let status = process.exit_status();
        status
            .inspect(|status| tracing::info!(instance = id, %status, "stopped a worker"))
            .is_some()
    }
}

impl Process {
    fn start(id: &str, flags: &WorkersFlags) -> io::Result<Process> {
        let group = ProcessGroup::start(flags.grace_seconds)?;
        let worker = Command::new(&flags.command[0])
            .args(&flags.command[1..])
            .env("MILLRACE_INSTANCE_ID", id)
            .env("MILLRACE_SCALING_GROUP", &flags.group)
            .stdin(Stdio::null())
            .process_group(group.id())
            .spawn()?;
        Ok(Process { worker, group })
    }

    fn exit_status(&mut self) -> Option<ExitStatus> {
        self.worker.try_wait().ok().flatten()
    }
}
