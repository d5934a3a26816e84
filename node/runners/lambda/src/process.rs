//! One process of a function: its start, its invocations and its limits.

use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::process::ExitStatus;
use std::sync::Arc;
use std::time::Duration;

use api_lambda::runner::{FunctionInvocation, InvocationEnd, ProcessEnvironment, ProcessLogs};
use bytes::Bytes;
use http::Uri;
use node_client::process_group::ProcessGroup;
use rustix::io::Errno;
use tokio::process::{Child, Command};
use tokio::time::{Instant, sleep_until};

use crate::client::CoordinatorClient;
use crate::code::FunctionFiles;
use crate::directory::WorkDirectory;
use crate::endpoint::{self, EndpointRelay};
use crate::failure::ProcessFailure;
use crate::host::RunnerHost;
use crate::memory::largest_resident_bytes;
use crate::output::FunctionOutput;
use crate::runtime_api::{self, RuntimeApi, RuntimeCall, RuntimeReply};
use crate::runtimes::ProcessDirectories;
use crate::sandbox::{ProcessSandbox, SandboxMounts};
use crate::system_log::{InvocationUsage, SystemLog};

/// AWS gives a start this long, and then tries again within the function's timeout.
const INIT_TIMEOUT: Duration = Duration::from_secs(10);
/// A coordinator allows two minutes for the download and the start.
const INIT_TIMEOUT_MAX: Duration = Duration::from_secs(60);
/// The time between checks of a busy process's memory and output.
const CHECK_INTERVAL: Duration = Duration::from_millis(100);
/// Credentials must outlast an invocation by this much, which covers the download of the code.
const CREDENTIALS_MARGIN_SECONDS: u64 = 120;

/// Dropping a process kills its process group and its sandbox.
pub(crate) struct FunctionProcess {
    child: Child,
    _group: ProcessGroup,
    enclosure: Option<ProcessSandbox>,
    /// The program, until it first calls the Runtime API.
    starting: Option<PathBuf>,
    api: RuntimeApi,
    _relay: EndpointRelay,
    output: FunctionOutput,
    _directories: (FunctionFiles, WorkDirectory),
    host: Arc<RunnerHost>,
    function: ProcessEnvironment,
    endpoint: Uri,
    /// Wall time, because credentials also expire while the machine is suspended.
    started_ms: u64,
    /// When the process started, or its last invocation ended.
    idle_since: Instant,
    next_check: Instant,
    peak_bytes: u64,
    /// The request for the next event, after [`FunctionProcess::resume`].
    waiting: Option<RuntimeReply>,
}

pub(crate) struct ProcessOutcome {
    pub(crate) result: Result<(InvocationEnd, Bytes), ProcessFailure>,
    pub(crate) duration: Duration,
    pub(crate) log_tail: String,
}

impl ProcessOutcome {
    pub(crate) fn not_run(
        result: Result<(InvocationEnd, Bytes), ProcessFailure>,
    ) -> ProcessOutcome {
        ProcessOutcome { result, duration: Duration::ZERO, log_tail: String::new() }
    }
}

impl FunctionProcess {
    /// Starts a process. This blocks.
    pub(crate) fn start(
        client: Arc<CoordinatorClient>,
        function: ProcessEnvironment,
        code: FunctionFiles,
    ) -> Result<FunctionProcess, ProcessFailure> {
        let (host, endpoint) = (client.host.clone(), client.endpoint().clone());
        let started_ms = host.env.clock.now().0;
        let day = api_wire::timestamp::utc(started_ms).format("%Y/%m/%d");
        let logs = ProcessLogs {
            account: function.account.clone(),
            region: function.region.clone(),
            name: function.name.clone(),
            role: function.role.clone(),
            group: function.log_group.clone(),
            stream: format!("{day}/[{}]{}", function.version, host.random_id()),
            sequence: 0,
            lines: Vec::new(),
        };
        let (listener, group) = (RuntimeApi::bind()?, ProcessGroup::start(0)?);
        let home = host.workspace.directory(host.user)?;
        let (reader, writer) = io::pipe()?;
        if host.user.is_some() {
            // Only the pipe's owner can open /dev/stdout.
            std::os::unix::fs::fchown(&writer, host.user, None)?;
        }
        let layers = code.layers.as_ref().map(|layers| layers.0.as_path());
        let mounts = SandboxMounts { task: &code.task.0, layers, tmp: &home.0, runtime: &[] };
        let seen = if host.sandbox.is_ok() { mounts.inside() } else { mounts };
        let layers = layers.and(seen.layers);
        let directories = ProcessDirectories {
            task: seen.task,
            layers,
            tmp: seen.tmp,
            task_on_host: mounts.task,
        };
        let mut launch = host.runtimes.launch(&function, &directories)?;
        let relay = endpoint::connect(&host, &endpoint, &function.runtime, &mut launch)?;
        let mounts = SandboxMounts { runtime: &launch.directories, ..mounts };
        let mut command = launch.command(seen.task, host.user);
        command
            .env("AWS_LAMBDA_RUNTIME_API", listener.local_addr()?.to_string())
            .env("AWS_LAMBDA_LOG_STREAM_NAME", &logs.stream);
        let (stdout, stderr) = (writer.try_clone()?, writer);
        let (child, enclosure) = spawn(&host, &mut command, &mounts, |command| {
            command.stdout(stdout).stderr(stderr).process_group(group.id());
        })?;
        Ok(FunctionProcess {
            api: RuntimeApi::start(listener, child.id().filter(|_| enclosure.is_some()))?,
            child,
            _group: group,
            enclosure,
            starting: Some(command.as_std().get_program().into()),
            _relay: relay,
            output: FunctionOutput::start(client, reader, logs, function.json_logs.clone())?,
            _directories: (code, home),
            host,
            function,
            endpoint,
            started_ms,
            idle_since: Instant::now(),
            next_check: Instant::now() + CHECK_INTERVAL,
            peak_bytes: 0,
            waiting: None,
        })
    }

    /// Whether the process belongs to the same version of the same function.
    pub(crate) fn runs(&self, other: &ProcessEnvironment) -> bool {
        let own = &self.function;
        (&own.name, &own.version, &own.account, &own.region)
            == (&other.name, &other.version, &other.account, &other.region)
    }

    /// Whether its code, configuration, endpoint and credentials are good for another invocation.
    pub(crate) fn is_current(&self, wanted: &ProcessEnvironment, endpoint: &Uri) -> bool {
        let age_seconds = self.host.env.clock.now().0.saturating_sub(self.started_ms) / 1000;
        let needed = age_seconds + u64::from(wanted.timeout_seconds) + CREDENTIALS_MARGIN_SECONDS;
        self.function.id == wanted.id
            && self.endpoint == *endpoint
            && self.function.credentials.valid_seconds >= needed
    }

    pub(crate) fn may_stay_idle(&mut self, limit: Duration) -> bool {
        self.idle_since.elapsed() < limit && self.is_alive() && self.check_limits().is_ok()
    }

    fn is_alive(&mut self) -> bool {
        matches!(self.child.try_wait(), Ok(None))
    }

    /// Waits until a warm process asks for an event. Returns false if it does not.
    pub(crate) async fn resume(&mut self) -> bool {
        self.waiting = self.ready(INIT_TIMEOUT).await.ok();
        self.waiting.is_some() && self.is_alive()
    }

    /// Runs an invocation in a new or resumed process, and logs it as AWS does.
    pub(crate) async fn invoke(&mut self, invocation: &FunctionInvocation) -> ProcessOutcome {
        let limit = Duration::from_secs(self.function.timeout_seconds.into());
        let (ready, init) = match self.waiting.take() {
            Some(reply) => (Ok(reply), None),
            None => {
                let ready = self.ready(limit.clamp(INIT_TIMEOUT, INIT_TIMEOUT_MAX)).await;
                (ready, Some(self.idle_since.elapsed()))
            }
        };
        self.output.write(&self.log(invocation).start());
        let began = Instant::now();
        let result = async { self.handle(invocation, ready?, limit).await }.await;
        let duration = began.elapsed();
        let usage = InvocationUsage { init, duration, peak_bytes: self.peak_bytes };
        self.output.write(&self.log(invocation).end(&usage, result.as_ref().err()));
        self.idle_since = Instant::now();
        let tail = Some(self.output.end_invocation()).filter(|_| invocation.wants_tail);
        ProcessOutcome { result, duration, log_tail: tail.unwrap_or_default() }
    }

    fn log<'a>(&'a self, invocation: &'a FunctionInvocation) -> SystemLog<'a> {
        let now_ms = self.host.env.clock.now().0;
        SystemLog { function: &self.function, request_id: &invocation.request_id, now_ms }
    }

    async fn ready(&mut self, limit: Duration) -> Result<RuntimeReply, ProcessFailure> {
        let began = Instant::now();
        loop {
            if let (RuntimeCall::Next, reply) = self.next_call(began, limit).await?
                && !reply.is_closed()
            {
                return Ok(reply);
            }
        }
    }

    async fn handle(
        &mut self,
        invocation: &FunctionInvocation,
        waiting: RuntimeReply,
        limit: Duration,
    ) -> Result<(InvocationEnd, Bytes), ProcessFailure> {
        let began = Instant::now();
        let deadline_ms = self.host.env.clock.now().0 + limit.as_millis() as u64;
        let _ = waiting.send(runtime_api::event(invocation, deadline_ms));
        loop {
            match self.next_call(began, limit).await? {
                // As on AWS, a client that asks again gets the same event.
                (RuntimeCall::Next, reply) => {
                    drop(reply.send(runtime_api::event(invocation, deadline_ms)))
                }
                (RuntimeCall::Done { request_id, ending, payload }, reply)
                    if request_id == invocation.request_id =>
                {
                    if self.peak_bytes == 0 {
                        self.check_limits()?;
                    }
                    let _ = reply.send(runtime_api::accepted());
                    return Ok((ending, payload));
                }
                _ => {}
            }
        }
    }

    /// Waits for a request of the runtime client, and enforces the limits meanwhile.
    async fn next_call(
        &mut self,
        began: Instant,
        limit: Duration,
    ) -> Result<(RuntimeCall, RuntimeReply), ProcessFailure> {
        loop {
            tokio::select! {
                biased;
                () = sleep_until(began + limit) => return Err(ProcessFailure::timeout(limit)),
                () = sleep_until(self.next_check) => self.check_limits()?,
                Some(call) = self.api.calls.recv() => match call {
                    (RuntimeCall::Fatal(failure), _) => return Err(failure),
                    call => {
                        self.starting = None;
                        return Ok(call);
                    }
                },
                status = self.child.wait() => return Err(self.exit_failure(status?)),
            }
        }
    }

    fn exit_failure(&mut self, of_child: ExitStatus) -> ProcessFailure {
        let Some(enclosure) = &mut self.enclosure else {
            return ProcessFailure::exit(of_child);
        };
        let Some(status) = enclosure.exit_status() else {
            return ProcessFailure::Runner(
                "its sandbox failed; the function's log says why".to_owned(),
            );
        };
        // These are the codes of `env` for a program that it cannot start.
        match (self.starting.as_ref().filter(|path| path.ends_with("bootstrap")), status.code()) {
            (Some(program), Some(126)) => start_failure(program, &Errno::ACCESS.into()),
            (Some(program), Some(127)) => start_failure(program, &Errno::NOENT.into()),
            _ => ProcessFailure::exit(status),
        }
    }

    fn check_limits(&mut self) -> Result<(), ProcessFailure> {
        self.peak_bytes = self.peak_bytes.max(self.child.id().map_or(0, largest_resident_bytes));
        self.next_check = Instant::now() + CHECK_INTERVAL;
        if self.peak_bytes > u64::from(self.function.memory_mb) << 20 {
            let message = "Runtime exited with error: signal: killed";
            return Err(ProcessFailure::Function("Runtime.OutOfMemory", message.to_owned()));
        }
        self.output.check_limit()
    }
}

/// Starts `command`, in a sandbox if the runner has one. `connect` sets its output and its group.
fn spawn(
    host: &RunnerHost,
    command: &mut Command,
    mounts: &SandboxMounts<'_>,
    connect: impl FnOnce(&mut Command),
) -> Result<(Child, Option<ProcessSandbox>), ProcessFailure> {
    let spawned = if let Ok(sandbox) = &host.sandbox {
        sandbox.spawn(command, mounts, connect).map(|(child, enclosure)| (child, Some(enclosure)))
    } else {
        connect(command);
        command.spawn().map(|child| (child, None))
    };
    spawned.map_err(|error| start_failure(Path::new(command.as_std().get_program()), &error))
}

fn start_failure(program: &Path, error: &io::Error) -> ProcessFailure {
    let message = format!("cannot start {}: {error}", program.display());
    let is_unusable =
        matches!(Errno::from_io_error(error), Some(Errno::NOENT | Errno::ACCESS | Errno::NOEXEC));
    if (is_unusable && program.ends_with("bootstrap")) || error.kind() == ErrorKind::InvalidInput {
        return ProcessFailure::Function("Runtime.InvalidEntrypoint", message);
    }
    ProcessFailure::Runner(message)
}
