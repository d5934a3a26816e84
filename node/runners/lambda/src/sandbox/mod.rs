//! Starts a process in namespaces of its own, with bubblewrap.
//!
//! The process has its own files and sees only its own descendants. It shares the runner's network,
//! so [`peer`] guards its Runtime API. Nothing here limits CPU, disk space or system calls.

use std::ffi::OsStr;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::Shutdown;
use std::os::fd::OwnedFd;
use std::os::unix::ffi::OsStrExt;
use std::os::unix::net::UnixStream;
use std::os::unix::process::ExitStatusExt;
use std::path::{Path, PathBuf};
use std::process::ExitStatus;
use std::time::Duration;

use anyhow::{Context, bail, ensure};
use node_client::process_group::ProcessGroup;
use tokio::process::{Child, Command};

mod init;
mod mounts;
pub(crate) mod peer;

use init::SandboxInit;
pub(crate) use mounts::SandboxMounts;

/// Standard input is a socket that carries bubblewrap's options, and returns its status. Any user
/// could read a function's variables on a command line. The shell stays as the parent, because
/// `--die-with-parent` would otherwise follow the thread that spawned it.
const LAUNCHER: &str = r#"bwrap --args 8 --json-status-fd 9 -- "$@" 8<&0 9<&0 < /dev/null; exit"#;
/// A new session keeps the function from the runner's terminal, and from signalling the watchdog.
const ISOLATION: &str = "--unshare-user --unshare-pid --unshare-ipc --unshare-cgroup-try \
    --disable-userns --cap-drop ALL --new-session --die-with-parent --clearenv";
const LAUNCH_TIMEOUT: Duration = Duration::from_secs(30);

/// Whether function processes get a sandbox.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum SandboxMode {
    /// Use a sandbox if this system allows it, and warn if it does not.
    Auto,
    /// Run no function without a sandbox.
    Required,
    /// Functions see this machine's files and processes.
    Off,
}

/// What all sandboxes of a runner have in common.
pub(crate) struct Sandbox {
    user: Option<u32>,
    ca_bundle: Option<PathBuf>,
    /// What the runner's parent left open. A function could reach files through these descriptors.
    inherited: Vec<u32>,
}

/// The sandbox of one process. Dropping it kills everything in it.
pub(crate) struct ProcessSandbox {
    status: BufReader<UnixStream>,
    _init: Option<SandboxInit>,
}

/// Bubblewrap's options, each with a NUL at its end.
#[derive(Default)]
struct Options(Vec<u8>);

impl Sandbox {
    /// Tries a sandbox in an empty directory. The error says why this system has none. This blocks.
    pub(crate) fn probe(
        directory: &Path,
        user: Option<u32>,
        ca_bundle: Option<PathBuf>,
    ) -> anyhow::Result<Sandbox> {
        ensure!(cfg!(target_os = "linux"), "it needs Linux");
        let sandbox = Sandbox { user, ca_bundle, inherited: inherited_descriptors()? };
        let group = ProcessGroup::start(0)?;
        let mounts = SandboxMounts { task: directory, layers: None, tmp: directory, runtime: &[] };
        let mut command = Command::new("/bin/sh");
        command.args(["-c", "echo; exec sleep 600"]);
        command.envs(std::env::var_os("PATH").map(|path| ("PATH", path)));
        let (reader, writer) = io::pipe()?;
        let streams = (writer.try_clone()?, writer);
        let (child, _enclosure) = sandbox.spawn(&command, &mounts, |launcher| {
            launcher.stdout(streams.0).stderr(streams.1).process_group(group.id());
        })?;
        let mut error_text = String::new();
        BufReader::new((&reader).take(200)).read_line(&mut error_text)?;
        if error_text != "\n" {
            bail!("it needs bubblewrap 0.8 or later, and user namespaces ({})", error_text.trim());
        }
        let pid = child.id().context("the trial process has ended")?;
        peer::probe(pid, &reader).context("cannot tell which process has opened a connection")?;
        Ok(sandbox)
    }

    /// Starts the program of `inner` in a new sandbox, with its arguments and variables.
    /// `connect` sets standard output, standard error and the process group. This blocks.
    pub(crate) fn spawn(
        &self,
        inner: &Command,
        mounts: &SandboxMounts<'_>,
        connect: impl FnOnce(&mut Command),
    ) -> io::Result<(Child, ProcessSandbox)> {
        let (inner, mut options) = (inner.as_std(), Options::default());
        ISOLATION.split_whitespace().try_for_each(|word| options.add(word, &[]))?;
        mounts.add_to(&mut options, self.ca_bundle.as_deref())?;
        options.add("--chdir", &[&inner.get_current_dir().unwrap_or(mounts.inside().task)])?;
        // Bubblewrap itself must not get these. `LD_PRELOAD` would run code outside the sandbox.
        for (name, value) in inner.get_envs() {
            if let Some(value) = value {
                options.add("--setenv", &[&name, &value])?;
            }
        }
        let (socket, launchers_end) = UnixStream::pair()?;
        let closing = self.inherited.iter().map(|fd| format!("exec {fd}<&-; "));
        let script = String::from_iter(closing) + LAUNCHER;
        // Dash cannot close a descriptor above 9. Under the name `sh`, Bash reads no startup file.
        let shell = if self.inherited.iter().all(|fd| *fd <= 9) { "/bin/sh" } else { "/bin/bash" };
        let mut launcher = Command::new(shell);
        launcher.arg0("sh");
        // With `env`, a missing program has an exit code, and a failed set-up has none.
        launcher.args(["-c", script.as_str(), "sh", "/usr/bin/env"]).arg(inner.get_program());
        launcher.args(inner.get_args()).stdin(OwnedFd::from(launchers_end)).kill_on_drop(true);
        launcher.env_clear().envs(std::env::var_os("PATH").map(|path| ("PATH", path)));
        if let Some(user) = self.user {
            launcher.uid(user).gid(user);
        }
        connect(&mut launcher);
        let child = launcher.current_dir("/").spawn();
        let child = child.map_err(|error| io::Error::other(format!("{shell}: {error}")))?;
        drop(launcher);
        Ok((child, ProcessSandbox::open(socket, &options).map_err(io::Error::other)?))
    }
}

impl ProcessSandbox {
    fn open(mut socket: UnixStream, options: &Options) -> io::Result<ProcessSandbox> {
        socket.set_read_timeout(Some(LAUNCH_TIMEOUT))?;
        socket.set_write_timeout(Some(LAUNCH_TIMEOUT))?;
        // If bubblewrap has failed already, its output says why.
        let _ = socket.write_all(&options.0).and_then(|()| socket.shutdown(Shutdown::Write));
        let mut status = BufReader::new(socket);
        let init = match read_status(&mut status, "child-pid") {
            Err(error) if error.kind() == io::ErrorKind::ConnectionReset => None,
            pid => pid?.map(SandboxInit::open).transpose()?.flatten(),
        };
        status.get_ref().set_nonblocking(true)?;
        Ok(ProcessSandbox { status, _init: init })
    }

    /// How the program ended, once its launcher has. `None` if the sandbox could not be set up.
    pub(crate) fn exit_status(&mut self) -> Option<ExitStatus> {
        Some(match read_status(&mut self.status, "exit-code").ok()?? {
            // Bubblewrap reports a signal as a shell does.
            code @ 129..160 => ExitStatus::from_raw(code - 128),
            code => ExitStatus::from_raw(code << 8),
        })
    }
}

/// The descriptors beyond standard error that a child of this process gets.
fn inherited_descriptors() -> io::Result<Vec<u32>> {
    let is_inherited = |fd: &u32| {
        let info = std::fs::read_to_string(format!("/proc/self/fdinfo/{fd}")).unwrap_or_default();
        let flags = info.lines().find_map(|line| line.strip_prefix("flags:"));
        let flags = flags.and_then(|octal| u32::from_str_radix(octal.trim(), 8).ok());
        *fd > 2 && flags.is_some_and(|flags| flags & rustix::fs::OFlags::CLOEXEC.bits() == 0)
    };
    let entries = std::fs::read_dir("/proc/self/fdinfo")?.flatten();
    let open = entries.filter_map(|entry| entry.file_name().to_str()?.parse::<u32>().ok());
    Ok(open.filter(is_inherited).collect())
}

/// Reads a member of bubblewrap's next line of JSON.
fn read_status(status: &mut impl BufRead, member: &str) -> io::Result<Option<i32>> {
    let mut line = String::new();
    status.read_line(&mut line)?;
    let report: serde_json::Value = serde_json::from_str(&line).unwrap_or_default();
    Ok(report[member].as_i64().and_then(|number| i32::try_from(number).ok()))
}

impl Options {
    fn add(&mut self, option: &str, values: &[&dyn AsRef<OsStr>]) -> io::Result<()> {
        let values = values.iter().map(|value| (*value).as_ref().as_bytes());
        for word in std::iter::once(option.as_bytes()).chain(values) {
            // The rest of such a value would be read as further options.
            if word.contains(&0) {
                return Err(io::Error::new(io::ErrorKind::InvalidInput, "a variable has a NUL"));
            }
            self.0.extend_from_slice(word);
            self.0.push(0);
        }
        Ok(())
    }
}
