//! The first process of a sandbox. When it dies, the kernel kills all others there.
//!
//! It dies with its launcher, but a function can trace it and undo that. So the runner kills it.

use std::io;

#[cfg(target_os = "linux")]
use rustix::process::{Pid, PidfdFlags, Signal, pidfd_open, pidfd_send_signal};

/// Dropping this kills the process. Unlike its id, a descriptor never refers to a later process.
pub(super) struct SandboxInit(#[cfg(target_os = "linux")] std::os::fd::OwnedFd);

impl SandboxInit {
    /// `None` if the process has ended already.
    #[cfg(target_os = "linux")]
    pub(super) fn open(pid: i32) -> io::Result<Option<SandboxInit>> {
        match Pid::from_raw(pid).map(|pid| pidfd_open(pid, PidfdFlags::empty())) {
            None | Some(Err(rustix::io::Errno::SRCH)) => Ok(None),
            Some(opened) => Ok(Some(SandboxInit(opened?))),
        }
    }

    #[cfg(not(target_os = "linux"))]
    pub(super) fn open(_: i32) -> io::Result<Option<SandboxInit>> {
        Ok(Some(SandboxInit()))
    }
}

#[cfg(target_os = "linux")]
impl Drop for SandboxInit {
    fn drop(&mut self) {
        let _ = pidfd_send_signal(&self.0, Signal::KILL);
    }
}
