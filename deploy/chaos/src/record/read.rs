//! Reads a history back.

use std::fs::File;
use std::io::{BufRead, BufReader};
use std::path::Path;

use anyhow::Context;
use sim_tests::history::CallHistory;

use super::gather::gather;
use super::{FILE, HistoryLine};

/// What a directory's file says.
#[derive(Default)]
pub struct RecordedHistory {
    /// When the clients began, as milliseconds of Unix time.
    pub began_unix_ms: u64,
    /// The calls, in the order in which they ended.
    pub history: CallHistory,
    /// Sends that were left out.
    pub shed: usize,
    /// What workloads failed with.
    pub failed: Vec<String>,
    /// What was under way when clients were told to end.
    pub unfinished_calls: Option<String>,
    /// Whether all workloads came to their end.
    pub is_drained: bool,
}

/// Reads a history.
///
/// # Errors
/// If the file is missing or is no history. Its last line may be torn.
pub fn read(directory: &Path) -> anyhow::Result<RecordedHistory> {
    let path = directory.join(FILE);
    let file = File::open(&path).with_context(|| path.display().to_string())?;
    let mut lines = Vec::new();
    let mut torn = None;
    for (number, text) in BufReader::new(file).lines().enumerate() {
        if let Some(error) = torn {
            return Err(error);
        }
        let line = text.map_err(anyhow::Error::from);
        match line.and_then(|text| Ok(serde_json::from_str::<HistoryLine>(&text)?)) {
            Ok(line) => lines.push(line),
            Err(error) => {
                torn = Some(error.context(format!("{}, line {}", path.display(), number + 1)))
            }
        }
    }
    Ok(gather(lines))
}
