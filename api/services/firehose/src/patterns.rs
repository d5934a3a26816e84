//! Matchers for the patterns of the model. `operations.toml` assigns them to shapes.

pub(crate) fn is_not_blank(text: &str) -> bool {
    !text.trim().is_empty()
}

pub(crate) fn is_tag_key(text: &str) -> bool {
    !text.starts_with("aws:") && is_tag_value(text)
}

pub(crate) fn is_tag_value(text: &str) -> bool {
    let is_space = |c: char| c.is_whitespace() && !c.is_control();
    text.chars().all(|c| c.is_alphanumeric() || is_space(c) || "_.:/=+-@%".contains(c))
}
