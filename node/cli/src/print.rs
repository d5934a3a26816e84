//! Output. Bodies, names and errors come from others, who must not control the terminal.
//!
//! The macros replace the standard ones in this crate, because those panic on a closed pipe.

use std::io::{ErrorKind, Write};

use serde_json::Value;

use crate::exit::Exit;

macro_rules! print {
    ($($part:tt)+) => { $crate::print::write(&format!($($part)+)) };
}

macro_rules! println {
    ($($part:tt)+) => { $crate::print::write(&(format!($($part)+) + "\n")) };
}

macro_rules! eprintln {
    ($($part:tt)+) => { $crate::print::note(&format!($($part)+)) };
}

/// Writes to standard output, and ends the process if that fails.
pub fn write(text: &str) {
    match std::io::stdout().write_all(text.as_bytes()) {
        Ok(()) => {}
        Err(error) if error.kind() == ErrorKind::BrokenPipe => {
            std::process::exit(Exit::ClosedPipe as i32)
        }
        Err(error) => {
            eprintln!("millrace: cannot write the output: {error}");
            std::process::exit(Exit::Other as i32)
        }
    }
}

/// Escapes and prints lines.
pub(crate) fn lines(lines: impl IntoIterator<Item = String>) {
    lines.into_iter().for_each(|line| println!("{}", escape(line.trim_end())));
}

/// Writes lines to standard error, if it is still open.
pub fn note(text: &str) {
    for line in text.split('\n') {
        let _ = writeln!(std::io::stderr(), "{}", escape(line));
    }
}

/// Control characters, and those that change the direction of text.
fn is_unsafe(c: char) -> bool {
    c.is_control() || matches!(c, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// Makes one harmless line of any text.
pub fn escape(text: &str) -> String {
    let mut line = String::new();
    for c in text.chars() {
        match is_unsafe(c) {
            true => line.extend(c.escape_default()),
            false => line.push(c),
        }
    }
    line
}

/// Prints encoded JSON.
pub(crate) fn json(encoded: &str) {
    println!("{}", escape_json(encoded));
}

/// The encoder escapes only the first 32 control characters.
pub fn escape_json(encoded: &str) -> String {
    let mut text = String::new();
    for c in encoded.chars() {
        match is_unsafe(c) && c != '\n' {
            true => text += &format!("\\u{:04x}", c as u32),
            false => text.push(c),
        }
    }
    text
}

/// A table whose rows may come in batches. Columns only grow.
pub struct Table {
    header: Option<Vec<String>>,
    widths: Vec<usize>,
}

impl Table {
    /// A table with these column names.
    pub fn new(header: &[&str]) -> Table {
        Table {
            header: Some(header.iter().map(|name| name.to_string()).collect()),
            widths: vec![0; header.len()],
        }
    }

    /// Aligns and escapes a batch. The header precedes the first row.
    pub fn lines(&mut self, rows: impl IntoIterator<Item: AsRef<[String]>>) -> Vec<String> {
        let escaped = |row: &[String]| Vec::from_iter(row.iter().map(|cell| escape(cell)));
        let mut rows = Vec::from_iter(rows.into_iter().map(|row| escaped(row.as_ref())));
        if let Some(header) = self.header.take_if(|_| !rows.is_empty()) {
            rows.insert(0, header);
        }
        for row in &rows {
            for (width, cell) in self.widths.iter_mut().zip(row) {
                // One long cell must not stretch all rows.
                *width = cell.chars().take(100).count().max(*width);
            }
        }
        let line = |row: &Vec<String>| {
            let cells = row.iter().zip(&self.widths);
            let cells = cells.map(|(cell, &width)| format!("{cell:width$}  "));
            cells.collect::<String>().trim_end().to_owned()
        };
        rows.iter().map(line).collect()
    }
}

/// The lines of a whole table. Without rows, there are none.
pub(crate) fn table<const N: usize>(
    header: [&str; N],
    rows: impl IntoIterator<Item = [String; N]>,
) -> Vec<String> {
    Table::new(&header).lines(rows)
}

/// A table that follows other output.
pub(crate) fn section<const N: usize>(
    header: [&str; N],
    rows: impl IntoIterator<Item = [String; N]>,
) -> Vec<String> {
    let lines = table(header, rows);
    lines.first().map(|_| String::new()).into_iter().chain(lines).collect()
}

/// A line for each value in a document, such as `KeySchema.1.KeyType: HASH`.
pub(crate) fn fields(document: &Value) -> Vec<String> {
    let line = |(name, value): (String, String)| {
        let is_time = ["Timestamp", "Time", "Date"].iter().any(|end| name.ends_with(end));
        match value.parse::<f64>() {
            Ok(seconds) if is_time => format!("{name}: {}", time((seconds * 1e3) as u64)),
            _ => format!("{name}: {value}"),
        }
    };
    flatten("", document, "").into_iter().map(line).collect()
}

/// The values in a document, by their dotted paths. `item` precedes the numbers of a list's items.
pub(crate) fn flatten(path: &str, value: &Value, item: &str) -> Vec<(String, String)> {
    let dot = if path.is_empty() { "" } else { "." };
    let under = |name: &str, value| flatten(&format!("{path}{dot}{name}"), value, item);
    match value {
        Value::Null => Vec::new(),
        Value::Object(members) => members.iter().flat_map(|(name, it)| under(name, it)).collect(),
        Value::Array(list) => {
            (1..).zip(list).flat_map(|(n, it)| under(&format!("{item}{n}"), it)).collect()
        }
        Value::String(text) => vec![(path.to_owned(), text.clone())],
        other => vec![(path.to_owned(), other.to_string())],
    }
}

/// A time in a form that `--since` accepts.
pub(crate) fn time(millis: u64) -> String {
    api_wire::timestamp::utc(millis).format("%FT%TZ").to_string()
}

pub(crate) fn age(now_ms: u64, time_ms: Option<u64>) -> String {
    let age = time_ms.map(|time| std::time::Duration::from_millis(now_ms.saturating_sub(time)));
    cell(age.map(|age| format!("{:#}", indicatif::HumanDuration(age))))
}

/// How an enumeration's value is spelled on the wire.
pub(crate) fn word(value: impl serde::Serialize) -> String {
    cell(serde_json::json!(value).as_str())
}

/// A cell whose value may be unknown.
pub(crate) fn cell(value: Option<impl ToString>) -> String {
    value.map_or_else(|| "-".to_owned(), |value| value.to_string())
}

pub(crate) fn rate(per_second: Option<f64>) -> String {
    cell(per_second.map(|rate| format!("{rate:.1}")))
}

/// The last part of an ARN.
pub(crate) fn name(arn: &str) -> &str {
    arn.rsplit(':').next().unwrap_or(arn)
}
