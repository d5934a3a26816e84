//! Installs the clients under test and runs their programs.

pub(crate) mod compiled;
pub(crate) mod first_call;
pub(crate) mod flink;
mod installed;
pub(crate) mod npm;
mod script;
pub(crate) mod seaweed;
pub(crate) mod venv;

pub(crate) use installed::conda_program;
pub(crate) use script::{pass, pass_enforcing, pass_with, pass_with_kills, run_script};
