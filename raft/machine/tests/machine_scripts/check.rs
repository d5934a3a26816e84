//! Runs the scripts of a directory, and compares their output with the text in their files.
//!
//! A script has input lines, which begin with `> `, and their expected output. The runner rebuilds
//! the file from the inputs and an interpreter's answers, and reports the first difference. With
//! `MILLRACE_REWRITE` set, it overwrites the file instead.

use std::fs;
use std::path::Path;

/// Executes a script's input lines against one kind of machine.
pub(crate) trait ScriptInterpreter {
    /// Executes one input line, and returns its lines of output.
    fn execute(&mut self, line: &str) -> Vec<String>;
}

/// Checks every script in a directory below `testscripts/`, each with a new interpreter.
pub(crate) fn directory<I: ScriptInterpreter>(name: &str, interpreter: impl Fn() -> I) {
    // Cargo runs tests in their package's directory.
    let directory = Path::new("testscripts").join(name);
    let entries = fs::read_dir(&directory).expect("the directory of stories can be read");
    let mut paths: Vec<_> = entries.map(|entry| entry.expect("an entry").path()).collect();
    paths.sort();
    assert!(!paths.is_empty(), "no stories in {}", directory.display());
    let failures: Vec<String> =
        paths.iter().filter_map(|path| check(path, &mut interpreter()).err()).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// Checks one script, or rewrites its outputs.
fn check(path: &Path, interpreter: &mut impl ScriptInterpreter) -> Result<(), String> {
    let expected = fs::read_to_string(path).expect("the story can be read");
    let actual = rerun(&expected, interpreter);
    assert!(actual.contains("> "), "{} has no input", path.display());
    if actual == expected {
        return Ok(());
    }
    if std::env::var_os("MILLRACE_REWRITE").is_some() {
        fs::write(path, actual).expect("the story can be written");
        return Ok(());
    }
    Err(format!("{}\n{}", path.display(), differences(&expected, &actual)))
}

/// Returns the script's text with the interpreter's actual outputs.
fn rerun(script: &str, interpreter: &mut impl ScriptInterpreter) -> String {
    let mut text = String::new();
    for line in script.lines() {
        let input = line.strip_prefix("> ");
        if input.is_some() || line.is_empty() || line.starts_with("# ") {
            text.push_str(line);
            text.push('\n');
        }
        for output in input.map(|input| interpreter.execute(input)).unwrap_or_default() {
            text.push_str(&output);
            text.push('\n');
        }
    }
    text
}

/// The first lines that differ, with the lines before them.
fn differences(expected: &str, actual: &str) -> String {
    let (expected, actual): (Vec<_>, Vec<_>) =
        (expected.lines().collect(), actual.lines().collect());
    let same = expected.iter().zip(&actual).take_while(|(left, right)| left == right).count();
    let show = |lines: &[&str], sign: &str| {
        let shown = lines.iter().skip(same).take(6);
        shown.map(|line| format!("{sign} {line}\n")).collect::<String>()
    };
    let before = &actual[same.saturating_sub(4)..same];
    let before: String = before.iter().map(|line| format!("  {line}\n")).collect();
    format!("line {}:\n{before}{}{}", same + 1, show(&expected, "-"), show(&actual, "+"))
}
