//! The prompt: a small line editor whose history lasts between sessions.

use std::fs::File;
use std::io::{Result, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::PathBuf;

use console::{Key, Term};

use crate::syntax;

pub(crate) const HELP: &str = "\
Each stream is a table: shard, sequence_number, partition_key, arrived, data.
`millrace stream list` shows their names.
Try: SELECT data->>'city', count(*) FROM orders WHERE arrived > ago('1h') GROUP BY 1;
End a query with a semicolon. Ctrl-C cancels it, and Ctrl-D exits.";
const HISTORY_FILE: &str = ".millrace_sql_history";
const HISTORY_MAX: usize = 1_000;
const CTRL_D: char = '\x04';
const CTRL_K: char = '\x0b';
const CTRL_U: char = '\x15';

pub(crate) struct SqlPrompt {
    terminal: Term,
    file: Option<PathBuf>,
    /// The newest entry comes first.
    history: Vec<String>,
}

impl SqlPrompt {
    pub(crate) fn open() -> SqlPrompt {
        let file = std::env::home_dir().map(|home| home.join(HISTORY_FILE));
        let saved = file.as_ref().and_then(|file| std::fs::read(file).ok());
        let history = serde_json::from_slice(&saved.unwrap_or_default()).unwrap_or_default();
        SqlPrompt { terminal: Term::stderr(), file, history }
    }

    /// Reads lines until one ends with a semicolon. Returns `None` when the user leaves.
    pub(crate) fn read(&mut self) -> Result<Option<String>> {
        let mut script = String::new();
        loop {
            let label = if script.is_empty() { "sql> " } else { "...> " };
            let (line, key) = self.edit(label)?;
            let shown = line.replace(char::is_control, " ");
            self.terminal.write_line(&format!("\r\x1b[K{label}{shown}"))?;
            script += &line;
            let last = syntax::tokens(&script).last().map(|token| token.as_str());
            match (key, last) {
                (Key::Char(CTRL_D), _) => return Ok(None),
                (Key::CtrlC, _) => script.clear(),
                _ if matches!(script.trim_matches([' ', '.', ';']), "exit" | "quit") => {
                    return Ok(None);
                }
                _ if matches!(script.trim_matches([' ', '.', ';']), "help" | "tables") => {
                    self.terminal.write_line(HELP)?;
                    script.clear();
                }
                (_, Some(";")) => break,
                _ if script.is_empty() => {}
                _ => script.push('\n'),
            }
        }
        // The prompt also works in a read-only home directory.
        let _ = self.remember(&script);
        Ok(Some(script))
    }

    fn remember(&mut self, script: &str) -> Result<()> {
        self.history.retain(|entry| entry != script);
        self.history.insert(0, script.to_owned());
        self.history.truncate(HISTORY_MAX);
        let Some(path) = &self.file else { return Ok(()) };
        let file = File::options().write(true).create(true).truncate(true).mode(0o600).open(path);
        file?.write_all(&serde_json::to_vec_pretty(&self.history)?)
    }

    /// Returns a line, and the key that ended it.
    fn edit(&self, label: &str) -> Result<(String, Key)> {
        let mut lines = vec![Vec::new()];
        lines.extend(self.history.iter().map(|entry| Vec::from_iter(entry.chars())));
        let (mut age, mut cursor) = (0, 0);
        loop {
            let line = &mut lines[age];
            cursor = line.len().min(cursor);
            self.draw(label, line, cursor)?;
            match self.terminal.read_key_raw()? {
                key @ (Key::Enter | Key::CtrlC) => return Ok((line.iter().collect(), key)),
                key @ Key::Char(CTRL_D) if line.is_empty() => return Ok((String::new(), key)),
                Key::ArrowUp => (age, cursor) = (self.history.len().min(age + 1), usize::MAX),
                Key::ArrowDown => (age, cursor) = (age.saturating_sub(1), usize::MAX),
                Key::ArrowLeft => cursor = cursor.saturating_sub(1),
                Key::ArrowRight => cursor += 1,
                Key::Home => cursor = 0,
                Key::End => cursor = usize::MAX,
                Key::Backspace if cursor > 0 => {
                    cursor -= 1;
                    line.remove(cursor);
                }
                Key::Del | Key::Char(CTRL_D) if cursor < line.len() => _ = line.remove(cursor),
                Key::Char(CTRL_K) => line.truncate(cursor),
                Key::Char(CTRL_U) => _ = line.drain(..std::mem::take(&mut cursor)),
                Key::Char(c) if c.is_control() => {}
                key @ (Key::Char(_) | Key::Tab) => {
                    line.insert(cursor, if let Key::Char(c) = key { c } else { ' ' });
                    cursor += 1;
                }
                _ => {}
            }
        }
    }

    /// A long line scrolls sideways. Writing its start again places the cursor.
    fn draw(&self, label: &str, line: &[char], cursor: usize) -> Result<()> {
        let width = usize::from(self.terminal.size().1).saturating_sub(label.len() + 1);
        let start = cursor.saturating_sub(width);
        let text = |end| String::from_iter(&line[start..end]).replace(char::is_control, " ");
        let (all, before) = (text(line.len().min(start + width)), text(cursor));
        self.terminal.write_str(&format!("\r{label}{all}\x1b[K\r{label}{before}"))
    }
}
