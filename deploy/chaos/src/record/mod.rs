//! The history of a run on disk: one line for each beginning and each end of a call, written when
//! it happens. An interrupted run can be judged by what is there: a call without an end is one of
//! which nobody knows what it did.

use std::fs::{File, OpenOptions};
use std::io::Write;
use std::path::Path;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use anyhow::Context;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use sim_tests::history::CallResource;

mod gather;
mod read;

pub use gather::OPERATIONS;
pub use read::{RecordedHistory, read};

/// The file in a run's directory.
pub const FILE: &str = "history.jsonl";

/// One line. Times are microseconds since the clients began.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum HistoryLine {
    /// When the clients began, as milliseconds of Unix time.
    Clock(u64),
    /// A call began.
    Began {
        /// Its number.
        n: usize,
        /// When.
        at: u64,
        /// Who calls.
        client: String,
        /// What it is on.
        resource: CallResource,
        /// The operation.
        operation: String,
        /// Its input.
        input: Value,
    },
    /// A call ended with success.
    Done {
        /// Its number.
        n: usize,
        /// When.
        at: u64,
        /// How often it was tried.
        attempts: usize,
        /// The reply.
        reply: Value,
    },
    /// A call was rejected.
    Rejected {
        /// Its number.
        n: usize,
        /// When.
        at: u64,
        /// How often it was tried.
        attempts: usize,
        /// The error.
        error: Value,
    },
    /// A call ended, and nobody knows what it did.
    Unknown {
        /// Its number.
        n: usize,
        /// When.
        at: u64,
        /// How often it was tried.
        attempts: usize,
        /// Why the client gave up.
        why: String,
    },
    /// A send of the steady load was left out because too many others had not ended.
    Shed {
        /// When.
        at: u64,
        /// The queue's label.
        queue: String,
    },
    /// A workload failed.
    Failed(String),
    /// Clients were told to end, with this under way.
    Hanging(String),
    /// All workloads came to their end.
    Emptied,
}

/// Writes lines.
pub struct HistoryWriter {
    file: Mutex<File>,
    next: AtomicUsize,
}

impl HistoryWriter {
    /// Begins a history.
    ///
    /// # Errors
    /// If the file cannot be made.
    pub fn create(directory: &Path) -> anyhow::Result<HistoryWriter> {
        let path = directory.join(FILE);
        let file = OpenOptions::new().create_new(true).append(true).open(&path);
        Ok(HistoryWriter {
            file: Mutex::new(file.with_context(|| path.display().to_string())?),
            next: AtomicUsize::new(0),
        })
    }

    /// The number of the next call.
    pub fn number(&self) -> usize {
        self.next.fetch_add(1, Ordering::Relaxed)
    }

    /// Adds a line. What clients see is worth nothing without it.
    ///
    /// # Panics
    /// If it cannot be written.
    pub fn add(&self, line: &HistoryLine) {
        let mut text = serde_json::to_vec(line).expect("lines are JSON");
        text.push(b'\n');
        let written = self.file.lock().write_all(&text);
        written.expect("the history can be written");
    }
}

/// Milliseconds of Unix time.
pub fn unix_ms() -> u64 {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    since.as_millis() as u64
}

/// Microseconds, as lines have them.
pub fn micros(time: Duration) -> u64 {
    time.as_micros() as u64
}

#[cfg(test)]
mod tests {
    use sim_tests::history::CallOutcome;

    use super::*;

    #[test]
    fn a_torn_history_is_read_up_to_its_end() {
        let directory = tempfile::tempdir().unwrap();
        let record = HistoryWriter::create(directory.path()).unwrap();
        record.add(&HistoryLine::Clock(5));
        let resource = CallResource { service: "sqs".to_owned(), label: "q".to_owned() };
        for body in ["a", "b"] {
            record.add(&HistoryLine::Began {
                n: record.number(),
                at: 10,
                client: "c".to_owned(),
                resource: resource.clone(),
                operation: "SendMessage".to_owned(),
                input: serde_json::json!({"MessageBody": body}),
            });
        }
        let reply = serde_json::json!({"MessageId": "id"});
        record.add(&HistoryLine::Done { n: 1, at: 20, attempts: 2, reply });
        record.file.lock().write_all(b"{\"done\":{\"n\":0,").unwrap();
        let read = read(directory.path()).unwrap();
        assert_eq!(read.began_unix_ms, 5);
        assert_eq!(read.history.0.len(), 2);
        assert_eq!(read.history.0[0].input["MessageBody"], "b");
        assert_eq!(read.history.0[0].resource, resource);
        assert!(matches!(read.history.0[1].outcome, CallOutcome::Unknown(_)));
        assert_eq!(read.history.0[1].ended, Duration::from_micros(20));
    }
}
