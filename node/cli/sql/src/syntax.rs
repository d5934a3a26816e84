//! What is done to the text of a query before SQLite parses it.

use std::ops::Range;
use std::sync::LazyLock;

use regex::{Captures, Match, Regex};

use crate::json::JsonPath;
use crate::record::format_time;

/// A comment, a string, a quoted name, a word, or any other character. The first three may be
/// unfinished.
const TOKEN: &str =
    r#"--[^\n]*|/\*(?s:.)*?(?:\*/|$)|'[^']*'?|"[^"]*"?|`[^`]*`?|\[[^\]]*\]?|[[:word:]]+|[^\x00- ]"#;
/// `data->>'path'`. The groups are the table with its dot, and the path.
const EXTRACTION: &str = r#"((?:[[:word:]]+\.|"[^"]*"\.)?)(?i:data) *->> *'([^']*)'"#;

/// The tokens other than comments.
pub(crate) fn tokens(sql: &str) -> impl Iterator<Item = Match<'_>> {
    static TOKENS: LazyLock<Regex> = LazyLock::new(|| Regex::new(TOKEN).expect("it is valid"));
    TOKENS.find_iter(sql).filter(|it| !matches!(it.as_str().get(..2), Some("--" | "/*")))
}

/// The place of each statement in a script.
pub(crate) fn statements(script: &str) -> Vec<Range<usize>> {
    let tokens = Vec::from_iter(tokens(script));
    let statements = tokens.split(|token| token.as_str() == ";");
    statements.filter_map(|it| Some(it.first()?.start()..it.last()?.end())).collect()
}

/// Replaces each `data->>'path'` with a hidden column, and returns the paths. A join can index a
/// column, and a sort then carries the value instead of the whole record.
pub(crate) fn extract_paths(sql: &str) -> (String, Vec<JsonPath>) {
    let pattern = format!("{EXTRACTION}(?: *= *{EXTRACTION})?|{TOKEN}");
    let pattern = Regex::new(&pattern).expect("it is valid");
    // For a comparison with text, SQLite converts an expression but not a column. A plus sign
    // keeps the column an expression, which no join can index.
    let has_text = tokens(sql).any(|token| {
        let token = token.as_str().to_lowercase();
        ["partition_key", "text", "char", "clob"].iter().any(|word| token.contains(word))
            && !token.starts_with('\'')
    });
    let sign = if has_text { "+" } else { "" };
    let mut paths = Vec::new();
    let sql = pattern.replace_all(sql, |found: &Captures<'_>| {
        let mut column = |table: usize| {
            let path = JsonPath::parse(found.get(table + 1)?.as_str())?;
            let known = paths.iter().position(|it| *it == path);
            let number = known.unwrap_or(paths.len());
            paths.extend(known.is_none().then_some(path));
            Some(found[table].to_owned() + &path_column(number))
        };
        // `||` binds as tightly as `->>`, and a second quote continues the string.
        let span = found.get_match().range();
        let is_part =
            sql[..span.start].trim_end().ends_with("||") || sql[span.end..].starts_with('\'');
        match (column(1).filter(|_| !is_part), column(3)) {
            (Some(left), Some(right)) => format!("{left} = {right}"),
            (Some(only), None) if found.get(4).is_none() => format!("{sign}{only}"),
            _ => found[0].to_owned(),
        }
    });
    (sql.into_owned(), paths)
}

/// Gives times of RFC 3339 the format of `arrived`, where they are compared with it. SQLite
/// compares them as text. Other strings stay, because records often contain such times.
pub(crate) fn convert_times(sql: &str) -> String {
    let all = Vec::from_iter(tokens(sql));
    let words = all.iter().map(|it| it.as_str().trim_matches(['"', '`', '[', ']']).to_lowercase());
    let words = Vec::from_iter(words);
    let words = Vec::from_iter(words.iter().map(String::as_str));
    let mut converted = sql.to_owned();
    for (at, token) in all.iter().enumerate().rev() {
        let text = token.as_str().strip_prefix('\'').and_then(|it| it.strip_suffix('\''));
        let time = text.and_then(|text| chrono::DateTime::parse_from_rfc3339(text).ok());
        if let Some(time) = time.filter(|_| meets_arrived(&words[..at], &words[at + 1..])) {
            let time = format_time(time.timestamp_millis().max(0) as u64);
            converted.replace_range(token.range(), &format!("'{time}'"));
        }
    }
    converted
}

/// Whether the value between these words is compared with `arrived`.
fn meets_arrived(mut before: &[&str], after: &[&str]) -> bool {
    // The upper bound of a BETWEEN counts like the lower one.
    if let [rest @ .., "and"] = before
        && let Some(at) = rest.iter().rposition(|word| matches!(*word, "and" | "between"))
        && rest[at] == "between"
    {
        before = &rest[..=at];
    }
    let is_operator = |word: &&&str| matches!(**word, "<" | ">" | "=" | "!" | "between" | "not");
    let left = before.iter().rev().take_while(is_operator).count();
    let right = after.iter().take_while(is_operator).count();
    left > 0 && before[..before.len() - left].ends_with(&["arrived"])
        || right > 0 && matches!(after[right..], ["arrived", ..] | [_, ".", "arrived", ..])
}

/// The quoted name of a path's hidden column.
pub(crate) fn path_column(number: usize) -> String {
    format!("[data {number}]")
}

/// The line and column of an offset, and the line with a mark below it.
pub(crate) fn point_at(script: &str, offset: usize) -> String {
    let before = script.get(..offset).unwrap_or(script);
    let start = before.rfind('\n').map_or(0, |at| at + 1);
    let (line, column) = (before.split('\n').count(), before[start..].chars().count() + 1);
    let text = script[start..].lines().next().unwrap_or_default().replace('\t', " ");
    format!("line {line}, column {column}\n  {text}\n {}^", " ".repeat(column))
}
