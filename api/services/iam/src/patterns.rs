//! Matchers for the model's patterns that `regex` cannot compile.

use api_wire::tags::SYMBOLS;

/// Lower-case letters and digits, with single hyphens between them.
pub(crate) fn is_alias(text: &str) -> bool {
    let is_plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
    text.split('-').all(|word| !word.is_empty() && word.chars().all(is_plain))
}

/// Letters, digits and spaces of any script, and a few symbols.
pub(crate) fn is_tag(text: &str) -> bool {
    let is_space = |c: char| c.is_whitespace() && !c.is_control();
    text.chars().all(|c| c.is_alphanumeric() || is_space(c) || SYMBOLS.contains(c))
}
