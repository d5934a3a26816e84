//! Output. Bodies, names and errors come from others, who must not control the terminal.

use std::io::{ErrorKind, Write};

use crate::exit::ExitKind;

/// Writes to standard output, and ends the process if that fails.
pub fn write(text: &str) {
    match std::io::stdout().write_all(text.as_bytes()) {
        Ok(()) => {}
        Err(error) if error.kind() == ErrorKind::BrokenPipe => {
            std::process::exit(ExitKind::ClosedPipe as i32)
        }
        Err(error) => {
            note(&format!("millrace: cannot write the output: {error}"));
            std::process::exit(ExitKind::Other as i32)
        }
    }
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
        if is_unsafe(c) { line.extend(c.escape_default()) } else { line.push(c) }
    }
    line
}

/// The encoder escapes only the first 32 control characters.
pub fn escape_json(encoded: &str) -> String {
    let mut text = String::new();
    for c in encoded.chars() {
        if is_unsafe(c) && c != '\n' {
            text += &format!("\\u{:04x}", c as u32);
        } else {
            text.push(c)
        }
    }
    text
}

/// A table whose rows may come in batches. Columns only grow.
pub struct TerminalTable {
    header: Option<Vec<String>>,
    widths: Vec<usize>,
}

impl TerminalTable {
    /// A table with these column names.
    pub fn new(header: &[&str]) -> TerminalTable {
        TerminalTable {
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
