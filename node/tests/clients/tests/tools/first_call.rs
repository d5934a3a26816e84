//! The first program that a new user writes, in each language (`node/tests/clients/first_call`).
//! None of them says where the cluster is: that is in the environment.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use super::compiled::{go, java_libraries};
use super::{npm, venv};

const SCRIPTS: &str = "tests/clients/first_call";

/// The programs, each with what it prints when it works.
pub(crate) fn programs() -> Vec<(Command, &'static str)> {
    let mut python = Command::new(venv::programs().join("python"));
    python.arg(at("first.py"));
    let mut javascript = npm::node_with_modules();
    javascript.arg(at("first.js"));
    let mut java = Command::new("java");
    java.arg("-cp").arg(java_libraries("java", &at("pom.xml")).join("*")).arg(at("First.java"));
    vec![
        (python, "from Python"),
        (javascript, "from JavaScript"),
        (java, "from Java"),
        (Command::new(go("go", "first.go")), "from Go"),
    ]
}

fn at(name: &str) -> PathBuf {
    let directory = fs::canonicalize(SCRIPTS);
    directory.expect("the programs are in the repository").join(name)
}
