//! A process group that does not outlive this process, even after SIGKILL.

use std::io;
use std::os::unix::process::CommandExt;
use std::process::{Child, Command, Stdio};

use rustix::process::{Pid, Signal, kill_process_group};

/// This script leads the group, and stops it when its standard input closes.
const WATCHDOG: &str = "trap '' TERM HUP; read line; kill -s TERM 0; sleep $1; kill -s KILL 0";

/// A process group with a watchdog as its leader. Dropping it kills the group.
pub struct ProcessGroup(Child);

impl ProcessGroup {
    /// Starts the watchdog. It will wait `grace_seconds` between SIGTERM and SIGKILL.
    ///
    /// # Errors
    /// If the shell cannot be started.
    pub fn start(grace_seconds: u16) -> io::Result<ProcessGroup> {
        Command::new("/bin/sh")
            .args(["-c", WATCHDOG, "millrace-watchdog", &grace_seconds.to_string()])
            // The group's members can read the watchdog's environment.
            .env_clear()
            .envs(std::env::var_os("PATH").map(|path| ("PATH", path)))
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .process_group(0)
            .spawn()
            .map(ProcessGroup)
            .map_err(|error| io::Error::other(format!("/bin/sh: {error}")))
    }

    /// The group's id.
    pub fn id(&self) -> i32 {
        self.0.id().cast_signed()
    }

    /// Tells the watchdog to stop the group. Returns false if it was told before.
    pub fn stop(&mut self) -> bool {
        self.0.stdin.take().is_some()
    }
}

impl Drop for ProcessGroup {
    fn drop(&mut self) {
        // The group's id cannot be reused before its leader is reaped.
        let _ = kill_process_group(Pid::from_child(&self.0), Signal::KILL);
        let _ = self.0.wait();
    }
}
