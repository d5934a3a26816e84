//! Progress of a long-running operation: a bar in a terminal, or occasional lines in a pipe or log.

use std::io::IsTerminal;
use std::time::Duration;

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use tokio::time::Instant;

use crate::terminal::note;

/// The pause between lines that differ.
const CHANGED_LINE_PAUSE: Duration = Duration::from_secs(2);
/// The pause between identical lines.
const SAME_LINE_PAUSE: Duration = Duration::from_secs(30);

/// Shows progress on standard error.
#[derive(Default)]
pub struct ProgressDisplay {
    bar: Option<ProgressBar>,
    total: u64,
    printed: Option<(Instant, String)>,
}

impl ProgressDisplay {
    /// Prints no line for work that ends soon.
    pub fn delayed() -> ProgressDisplay {
        ProgressDisplay {
            printed: Some((Instant::now(), String::new())),
            ..ProgressDisplay::default()
        }
    }

    /// Reports that `left` items of `label` remain.
    pub fn set_remaining(&mut self, left: u64, label: &str) {
        self.total = self.total.max(left);
        if !std::io::stderr().is_terminal() {
            self.print_line(format!("{left} of {} left: {label}", self.total));
            return;
        }
        let bar = self.bar.get_or_insert_with(|| {
            let bar = ProgressBar::with_draw_target(Some(left), ProgressDrawTarget::stderr());
            let style = ProgressStyle::with_template("{wide_bar} {pos}/{len} {msg}");
            bar.with_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()))
        });
        bar.set_length(self.total);
        bar.set_position(self.total - left);
        bar.set_message(label.to_owned());
    }

    /// Prints a line, unless another one was printed just now.
    pub fn print_line(&mut self, line: String) {
        let now = Instant::now();
        let is_due = self.printed.as_ref().is_none_or(|(at, before)| {
            let pause = if *before == line { SAME_LINE_PAUSE } else { CHANGED_LINE_PAUSE };
            now.duration_since(*at) >= pause
        });
        if is_due {
            note(&line);
            self.printed = Some((now, line));
        }
    }

    /// Reports completion.
    pub fn done(&self) {
        if let Some(bar) = &self.bar {
            bar.finish_and_clear();
        }
    }
}
