//! Writes the audit trail to a file, one JSON record per line.
//!
//! A dedicated thread does the writing, so a slow or full disk delays no request. If the thread
//! falls behind or a write fails, lines are dropped and a metric counts them.

use std::fs::OpenOptions;
use std::io::{self, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::sync::{Arc, mpsc};

/// The most lines that may wait for the thread. Further lines are dropped and counted.
const QUEUED_MAX: usize = 4_096;

/// A handle to the log. Clones share it.
#[derive(Clone, Debug)]
pub struct AuditLog {
    queue: mpsc::SyncSender<String>,
    dropped: Arc<AtomicU64>,
}

impl AuditLog {
    /// Starts appending to a file, or to standard output if `path` is `-`. The file is opened again
    /// for each write, so it can be rotated by renaming it.
    ///
    /// # Errors
    /// If the file cannot be opened.
    pub fn open(path: PathBuf) -> io::Result<AuditLog> {
        append(&path, "")?;
        let (queue, lines) = mpsc::sync_channel(QUEUED_MAX);
        let dropped = Arc::<AtomicU64>::default();
        let log = AuditLog { queue, dropped: dropped.clone() };
        let thread = std::thread::Builder::new().name("audit-log".to_owned());
        thread.spawn(move || write_lines(&path, &lines, &dropped))?;
        Ok(log)
    }

    pub(super) fn write(&self, record: &serde_json::Value) {
        if self.queue.try_send(format!("{record}\n")).is_err() {
            self.dropped.fetch_add(1, Relaxed);
        }
    }

    pub(super) fn dropped(&self) -> u64 {
        self.dropped.load(Relaxed)
    }
}

fn write_lines(path: &Path, lines: &mpsc::Receiver<String>, dropped: &AtomicU64) {
    let mut is_failing = false;
    while let Ok(first) = lines.recv() {
        let batch = Vec::from_iter([first].into_iter().chain(lines.try_iter().take(QUEUED_MAX)));
        // A failed write may have left half a line.
        let start = if is_failing { "\n" } else { "" };
        let written = append(path, &format!("{start}{}", batch.concat()));
        if let Err(error) = &written {
            dropped.fetch_add(batch.len() as u64, Relaxed);
            if !is_failing {
                tracing::error!(path = %path.display(), %error, "cannot write the audit log");
            }
        }
        is_failing = written.is_err();
    }
}

fn append(path: &Path, lines: &str) -> io::Result<()> {
    if path == Path::new("-") {
        return io::stdout().write_all(lines.as_bytes());
    }
    let mut file = OpenOptions::new().append(true).create(true).mode(0o600).open(path)?;
    file.write_all(lines.as_bytes())
}
