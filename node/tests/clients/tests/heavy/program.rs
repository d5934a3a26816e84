//! A program that runs beside the test. Its lines go to a file, and the test reads them as they
//! come.

use std::fs::File;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use harness::poll;

/// Characters of its errors that are shown if the test fails.
const SHOWN: usize = 4_000;

/// A running program. It is killed when dropped.
pub(super) struct Program {
    child: Child,
    printed: BufReader<File>,
    /// The beginning of a line that is not printed to its end.
    line: String,
    errors: PathBuf,
}

impl Program {
    /// Starts a program, with files of this name for what it prints.
    pub(super) fn start(mut command: Command, directory: &Path, name: &str) -> Self {
        let printed = directory.join(format!("{name}.out"));
        let errors = directory.join(format!("{name}.err"));
        command
            .stdin(Stdio::piped())
            .stdout(File::create(&printed).unwrap())
            .stderr(File::create(&errors).unwrap());
        Self {
            child: command.spawn().unwrap(),
            printed: BufReader::new(File::open(printed).unwrap()),
            line: String::new(),
            errors,
        }
    }

    /// The next line that it has printed. A line that its death has cut off never comes.
    pub(super) fn next_line(&mut self) -> Option<String> {
        self.printed.read_line(&mut self.line).unwrap();
        let line = self.line.strip_suffix('\n')?.to_owned();
        self.line.clear();
        Some(line)
    }

    /// Kills it with SIGKILL.
    pub(super) fn kill(&mut self) {
        self.child.kill().unwrap();
        self.child.wait().unwrap();
    }

    /// Ends its standard input, and waits until it has ended with success.
    pub(super) fn finish(&mut self, limit: Duration) {
        drop(self.child.stdin.take());
        let ended = poll::until(limit, "a program to end", || self.child.try_wait().unwrap());
        assert!(ended.unwrap().success());
    }
}

impl Drop for Program {
    fn drop(&mut self) {
        // It may have ended.
        let _ = self.child.kill();
        let _ = self.child.wait();
        if std::thread::panicking() {
            let errors = std::fs::read(&self.errors).unwrap_or_default();
            let end = &errors[errors.len().saturating_sub(SHOWN)..];
            eprintln!("--- {} ---\n{}", self.errors.display(), String::from_utf8_lossy(end));
        }
    }
}
