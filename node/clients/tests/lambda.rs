//! Lambda functions with real runners and AWS's runtime client.

use std::process::Command;

use crate::tools::venv;

/// A script that can start runners with `functions.py`.
pub(crate) fn script(name: &str) -> Command {
    let mut script = venv::script(name);
    script.env("MILLRACE_BINARY", harness::millrace_command().get_program());
    script
}
