//! Translates the models' Java regular expressions for the `regex` crate.

use anyhow::{Context, Result};

/// An expression that matches a whole string as Java would match `pattern`.
///
/// # Errors
/// If `regex` cannot compile it, as with look-around.
pub(crate) fn translate(pattern: &str) -> Result<String> {
    // Java writes the characters beyond U+FFFF as pairs of surrogates.
    let pattern = pattern.replace(r"\uD800\uDC00-\uDBFF\uDFFF", r"\x{10000}-\x{10FFFF}");
    let (mut chars, mut body) = (pattern.chars(), String::new());
    while let Some(char) = chars.next() {
        let escaped = if char == '\\' { chars.next() } else { None };
        // Java's classes are ASCII only. A bracketed class is also valid inside another one.
        match escaped {
            Some('d') => body.push_str("[0-9]"),
            Some('D') => body.push_str("[^0-9]"),
            Some('s') => body.push_str("[[:space:]]"),
            Some('S') => body.push_str("[[:^space:]]"),
            Some('w') => body.push_str("[[:word:]]"),
            Some('W') => body.push_str("[[:^word:]]"),
            _ => body.extend([char].into_iter().chain(escaped)),
        }
    }
    let expression = format!("^(?:{body})$");
    regex::Regex::new(&expression).context("the pattern needs a `matcher`")?;
    Ok(expression)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn matches(pattern: &str, string: &str) -> bool {
        regex::Regex::new(&translate(pattern).unwrap()).unwrap().is_match(string)
    }

    #[test]
    fn patterns_match_whole_strings_as_in_java() {
        assert!(matches(r"[\w+=,.@-]+", "a_b@c") && !matches(r"[\w+=,.@-]+", "é"));
        assert!(matches(r"0|\d\S", "1x") && !matches(r"0|\d\S", "0 "));
        assert!(matches(r"\\d", r"\d"));
        assert!(matches(r"[\u0020-\uD7FF\uD800\uDC00-\uDBFF\uDFFF]*", "a😀"));
    }

    #[test]
    fn look_around_is_rejected() {
        assert!(translate("^(?!aws:).*$").is_err());
    }
}
