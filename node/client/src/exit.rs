//! Exit codes. An error carries its code as a [`ExitFailure`], either as its cause or as its
//! context.

/// The part of `millrace --help` that lists the codes.
pub const HELP: &str = "Exit codes:
    0  success
    1  any other failure
    2  invalid command line
    3  a group has no leader (status)
    4  a group cannot survive another failure (status)
    5  not found
    6  access denied
    7  the AWS API is unreachable or unavailable
    8  trouble found (status, queue why, map, repair-tier)
    9  partly done
  141  standard output was closed";

/// A kind of failure that scripts can tell from others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExitKind {
    Other = 1,
    Usage = 2,
    Unserved = 3,
    AtRisk = 4,
    NotFound = 5,
    Denied = 6,
    Unreachable = 7,
    Trouble = 8,
    Partial = 9,
    /// What shells report for a process that SIGPIPE ended.
    ClosedPipe = 141,
}

/// A message with an exit code.
#[derive(Debug, thiserror::Error)]
#[error("{message}")]
pub struct ExitFailure {
    pub(crate) exit: ExitKind,
    message: String,
}

impl ExitKind {
    pub fn with_message(self, message: impl Into<String>) -> ExitFailure {
        ExitFailure { exit: self, message: message.into() }
    }
}

/// An error that ends the process as an invalid command line does.
pub fn usage(message: &str) -> anyhow::Error {
    ExitKind::Usage.with_message(message).into()
}
