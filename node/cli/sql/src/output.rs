//! Prints rows as they come, and the progress in between.

use std::io::{IsTerminal, stdout};
use std::time::Duration;

use indicatif::{ProgressDrawTarget, ProgressStyle};
use node_client::terminal::{self, TerminalTable, escape, escape_json};
use rusqlite::Rows;
use rusqlite::types::ValueRef;
use serde_json::json;

use crate::scan::ScanSource;

/// A table's columns are aligned for this much text at a time.
const BATCH_BYTES: usize = 64 << 10;
const TICK: Duration = Duration::from_millis(200);

#[derive(Clone, Copy, Debug, Default, PartialEq, clap::ValueEnum)]
pub(crate) enum ResultFormat {
    /// Aligned columns.
    #[default]
    Table,
    /// Comma-separated values, with a header.
    Csv,
    /// An array of objects. With --follow, one object on each line.
    Json,
}

pub(crate) fn print(
    names: &[&str],
    rows: Rows<'_>,
    format: ResultFormat,
    source: &ScanSource,
) -> rusqlite::Result<()> {
    let progress = &source.progress;
    if !source.follow {
        let style = ProgressStyle::with_template("{spinner} {human_pos} records read in {elapsed}");
        progress.set_style(style.expect("it is valid"));
        progress.reset();
        progress.set_draw_target(ProgressDrawTarget::stderr());
        progress.enable_steady_tick(TICK);
    }
    let header = Vec::from_iter(names.iter().map(|name| escape(name)));
    let printer = Printer {
        names,
        format,
        source,
        table: TerminalTable::new(&Vec::from_iter(header.iter().map(String::as_str))),
        is_terminal: stdout().is_terminal(),
        has_started: false,
    };
    let result = printer.run(rows);
    progress.finish_and_clear();
    result
}

struct Printer<'a> {
    names: &'a [&'a str],
    format: ResultFormat,
    source: &'a ScanSource,
    table: TerminalTable,
    is_terminal: bool,
    has_started: bool,
}

impl Printer<'_> {
    fn run(mut self, mut rows: Rows<'_>) -> rusqlite::Result<()> {
        let (mut batch, mut bytes) = (Vec::new(), 0);
        while let Some(row) = rows.next()? {
            if bytes > BATCH_BYTES {
                self.write(std::mem::take(&mut batch), ",");
                bytes = 0;
            }
            let cells = self.names.iter().enumerate();
            let cells = Vec::from_iter(cells.map(|(n, it)| self.cell(it, row.get_ref_unwrap(n))));
            if self.source.follow {
                self.write(vec![cells], "");
            } else {
                bytes += cells.iter().map(|cell| cell.len() + 1).sum::<usize>();
                batch.push(cells);
            }
        }
        if self.format == ResultFormat::Table && batch.is_empty() && !self.has_started {
            self.source.progress.suspend(|| terminal::note("no rows"));
        }
        self.write(batch, "]");
        Ok(())
    }

    /// Writes whole lines, because the progress overwrites the last one. In a JSON array, `end`
    /// follows the batch.
    fn write(&mut self, batch: Vec<Vec<String>>, end: &str) {
        let is_first = !std::mem::replace(&mut self.has_started, true);
        let objects = batch.iter().map(|row| format!("{{{}}}", row.join(",")));
        let lines = match self.format {
            ResultFormat::Table => self.table.lines(&batch),
            ResultFormat::Csv => {
                let header = self.names.iter().map(|&name| self.cell(name, name.into()));
                let header = is_first.then(|| Vec::from_iter(header));
                header.iter().chain(&batch).map(|row| row.join(",")).collect()
            }
            ResultFormat::Json if self.source.follow => objects.collect(),
            ResultFormat::Json => {
                let start = if is_first { '[' } else { ' ' };
                vec![format!("{start}{}{end}", Vec::from_iter(objects).join(",\n "))]
            }
        };
        let text = String::from_iter(lines.iter().flat_map(|line| [line, "\n"]));
        self.source.progress.suspend(|| terminal::write(&text));
    }

    fn cell(&self, name: &str, value: ValueRef<'_>) -> String {
        let value = match value {
            ValueRef::Null => json!(null),
            ValueRef::Integer(number) => json!(number),
            ValueRef::Real(number) => json!(number),
            ValueRef::Text(text) => json!(String::from_utf8_lossy(text)),
            ValueRef::Blob(bytes) => json!(base64_simd::STANDARD.encode_to_string(bytes)),
        };
        match (self.format, value.as_str()) {
            (ResultFormat::Json, _) => escape_json(&format!("{}:{value}", json!(name))),
            (ResultFormat::Csv, None) if value.is_null() => String::new(),
            (_, None) => value.to_string(),
            (ResultFormat::Table, Some(text)) => text.to_owned(),
            (ResultFormat::Csv, Some(text)) => {
                let text = if self.is_terminal { escape(text) } else { text.to_owned() };
                if text.is_empty() || text.contains([',', '"', '\n', '\r']) {
                    format!("\"{}\"", text.replace('"', "\"\""))
                } else {
                    text
                }
            }
        }
    }
}
