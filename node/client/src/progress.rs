//! Progress of a long-running operation: a bar in a terminal, or occasional lines in a pipe or log.

use std::io::IsTerminal;
use std::time::Duration;

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use tokio::time::Instant;

use crate::terminal::note;

/// The pause between lines that differ.
const NEWS_PAUSE: Duration = Duration::from_secs(2);
/// The pause between identical lines.
const SAME_PAUSE: Duration = Duration::from_secs(30);

/// Shows progress on standard error.
#[derive(Default)]
pub struct Progress {
    bar: Option<ProgressBar>,
    most: u64,
    printed: Option<(Instant, String)>,
}

impl Progress {
    /// Prints no line for work that ends soon.
    pub fn delayed() -> Progress {
        Progress { printed: Some((Instant::now(), String::new())), ..Progress::default() }
    }

    /// Reports that `left` items of `what` remain.
    pub fn left(&mut self, left: u64, what: &str) {
        self.most = self.most.max(left);
        if !std::io::stderr().is_terminal() {
            self.say(format!("{left} of {} left: {what}", self.most));
            return;
        }
        let bar = self.bar.get_or_insert_with(|| {
            let bar = ProgressBar::with_draw_target(Some(left), ProgressDrawTarget::stderr());
            let style = ProgressStyle::with_template("{wide_bar} {pos}/{len} {msg}");
            bar.with_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()))
        });
        bar.set_length(self.most);
        bar.set_position(self.most - left);
        bar.set_message(what.to_owned());
    }

    /// Prints a line, unless another one was printed just now.
    pub fn say(&mut self, line: String) {
        let now = Instant::now();
        let is_due = self.printed.as_ref().is_none_or(|(at, before)| {
            let pause = if *before == line { SAME_PAUSE } else { NEWS_PAUSE };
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
