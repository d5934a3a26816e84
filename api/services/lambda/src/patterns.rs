//! Matchers for the patterns of the model. `operations.toml` assigns them to shapes.

pub(crate) fn is_alias(name: &str) -> bool {
    is_word(name, b"-_") && !name.bytes().all(|byte| byte.is_ascii_digit())
}

pub(crate) fn is_bucket(name: &str) -> bool {
    is_word(name, b"-_.") && !name.ends_with('.')
}

pub(crate) fn is_tag(text: &str) -> bool {
    let is_allowed = |c: char| c.is_alphanumeric() || c.is_whitespace() || "_.:/=+-@".contains(c);
    text.chars().all(|c| is_allowed(c) && !c.is_control())
}

fn is_word(text: &str, marks: &[u8]) -> bool {
    text.bytes().all(|byte| byte.is_ascii_alphanumeric() || marks.contains(&byte))
}
