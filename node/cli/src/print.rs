//! Prints lines, tables and documents.
//!
//! The macros replace the standard ones in this crate, because those panic on a closed pipe.

use node_client::flatten;
use node_client::terminal::{TerminalTable, escape, escape_json};
use serde_json::Value;

macro_rules! print {
    ($($part:tt)+) => { node_client::terminal::write(&format!($($part)+)) };
}

macro_rules! println {
    ($($part:tt)+) => { node_client::terminal::write(&(format!($($part)+) + "\n")) };
}

macro_rules! eprintln {
    ($($part:tt)+) => { node_client::terminal::note(&format!($($part)+)) };
}

/// Escapes and prints lines.
pub(crate) fn lines(lines: impl IntoIterator<Item = String>) {
    lines.into_iter().for_each(|line| println!("{}", escape(line.trim_end())));
}

/// Prints encoded JSON.
pub(crate) fn json(encoded: &str) {
    println!("{}", escape_json(encoded));
}

/// The lines of a whole table. Without rows, there are none.
pub(crate) fn table<const N: usize>(
    header: [&str; N],
    rows: impl IntoIterator<Item = [String; N]>,
) -> Vec<String> {
    TerminalTable::new(&header).lines(rows)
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

/// A word that a shell reads as this text.
pub(crate) fn quote(text: &str) -> String {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-_./:=,@+".contains(c);
    if !text.is_empty() && text.chars().all(is_plain) {
        return text.to_owned();
    }
    format!("'{}'", text.replace('\'', r"'\''"))
}
