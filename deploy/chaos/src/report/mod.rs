//! What a run was, for people: `report.html` with a plot, and the same without it in `report.md`.

use std::path::Path;

use crate::judge::JudgedRun;

mod html;
mod markdown;
mod plot;
mod statistics;

pub use statistics::RunStatistics;

/// Writes both into the run's directory, and gives the text.
///
/// # Errors
/// If they cannot be written.
pub fn write(directory: &Path, judged: &JudgedRun) -> anyhow::Result<String> {
    let numbers = RunStatistics::compute(judged);
    let text = markdown::render(judged, &numbers);
    std::fs::write(directory.join("report.md"), &text)?;
    std::fs::write(directory.join("report.html"), html::render(judged, &numbers))?;
    Ok(text)
}

/// The verdict in one sentence.
fn verdict(judged: &JudgedRun) -> String {
    let violations = judged.violations.len();
    match (violations, judged.interrupted) {
        (0, false) => "PASSED: no rule was broken.".to_owned(),
        (0, true) => {
            "UNFINISHED: no rule was broken as far as the run went, but queues were not emptied."
                .to_owned()
        }
        (1, _) => "FAILED: 1 violation.".to_owned(),
        (_, _) => format!("FAILED: {violations} violations."),
    }
}
