//! Tags of streams and consumers: what keys and values may be.

use std::collections::BTreeMap;
use std::fmt::{self, Display};

use api_wire::error::ApiError;
use serde::Serialize;

use super::errors;
use super::violations::{Quoted, Violations};

/// A stream or consumer has at most this many.
pub const TAGS_MAX: usize = 50;
/// A request has at most this many, and they are refused later.
const LISTED_MAX: usize = 200;
const KEY_LENGTH: (usize, usize) = (1, 128);
const VALUE_LENGTH: (usize, usize) = (0, 256);
/// What keys of AWS's own tags begin with.
const RESERVED: &str = "aws:";
/// Marks that keys and values may have, besides letters, digits and spaces.
const MARKS: &str = "_./=+-@:";

/// Tags by key.
pub type Tags = BTreeMap<String, String>;

/// A tag as replies have it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "PascalCase")]
pub(crate) struct Tag {
    key: String,
    value: String,
}

/// Tags as replies list them.
pub(super) fn listed(tags: impl IntoIterator<Item = (String, String)>) -> Vec<Tag> {
    let tags = tags.into_iter().map(|(key, value)| Tag { key, value });
    tags.collect()
}

/// Checks the lengths of tags in a request.
pub(super) fn check_lengths(model: &mut Violations, tags: Option<&Tags>) {
    let Some(tags) = tags else {
        return;
    };
    if !tags.keys().all(|key| is_within(key, KEY_LENGTH)) {
        let bound = format_args!("Map keys must satisfy constraint: {}", Within(KEY_LENGTH));
        model.add("tags", Quoted(Shown(tags)), bound);
    }
    if !tags.values().all(|value| is_within(value, VALUE_LENGTH)) {
        let bound = format_args!("Map value must satisfy constraint: {}", Within(VALUE_LENGTH));
        model.add("tags", Quoted(Shown(tags)), bound);
    }
    model.length("tags", Quoted(Shown(tags)), tags.len(), (1, LISTED_MAX));
}

/// Checks the lengths of keys in a request.
fn check_keys(model: &mut Violations, keys: Option<&[String]>) {
    let Some(keys) = keys else {
        return;
    };
    let shown = format!("'[{}]'", keys.join(", "));
    if !keys.iter().all(|key| is_within(key, KEY_LENGTH)) {
        let bound = format_args!("Member must satisfy constraint: {}", Within(KEY_LENGTH));
        model.add("tagKeys", &shown, bound);
    }
    model.length("tagKeys", &shown, keys.len(), (1, TAGS_MAX));
}

/// The tags of a request that must have some.
pub(super) fn needed(model: &mut Violations, tags: Option<Tags>) -> Tags {
    check_lengths(model, tags.as_ref());
    model.needed("tags", tags)
}

/// The keys of a request that must have some.
pub(super) fn needed_keys(model: &mut Violations, keys: Option<Vec<String>>) -> Vec<String> {
    check_keys(model, keys.as_deref());
    model.needed("tagKeys", keys)
}

fn is_within(text: &str, (min, max): (usize, usize)) -> bool {
    (min..=max).contains(&text.chars().count())
}

/// Tags as refusals show them.
struct Shown<'a>(&'a Tags);

impl Display for Shown<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let tags: Vec<String> = self
            .0
            .iter()
            .map(|(key, value)| format!("{key}={value}"))
            .collect();
        write!(f, "{{{}}}", tags.join(", "))
    }
}

/// The bounds of a length as refusals show them.
struct Within((usize, usize));

impl Display for Within {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (min, max) = self.0;
        write!(
            f,
            "[Member must have length less than or equal to {max}, Member must have length greater \
             than or equal to {min}]"
        )
    }
}

/// Checks what tags of a request are made of.
///
/// # Errors
/// `InvalidArgumentException`.
pub(super) fn check(tags: Tags) -> Result<Tags, ApiError> {
    // AWS rejects tabs and newlines.
    let is_space = |char: char| char.is_whitespace() && !char.is_control();
    let is_allowed = |char: char| char.is_alphanumeric() || is_space(char) || MARKS.contains(char);
    let is_text = |text: &String| text.chars().all(is_allowed);
    if !tags.iter().all(|(key, value)| is_text(key) && is_text(value)) {
        return Err(errors::invalid_tag_characters());
    }
    if let Some(key) = tags.keys().find(|key| key.starts_with(RESERVED)) {
        return Err(errors::reserved_tag(key));
    }
    Ok(tags)
}

/// The tags of a resource that gets others.
///
/// # Errors
/// `InvalidArgumentException` if there are too many then.
pub fn with(existing: &Tags, new: &Tags) -> Result<Tags, ApiError> {
    let mut tags = existing.clone();
    tags.extend(new.clone());
    match tags.len() {
        ..=TAGS_MAX => Ok(tags),
        _ => Err(errors::too_many_tags(TAGS_MAX)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tags(pairs: &[(&str, &str)]) -> Tags {
        let pairs = pairs
            .iter()
            .map(|(key, value)| ((*key).to_owned(), (*value).to_owned()));
        pairs.collect()
    }

    #[test]
    fn lengths_are_bounds_of_the_model() {
        let mut model = Violations::default();
        check_lengths(&mut model, Some(&tags(&[("", "v")])));
        check_lengths(&mut model, Some(&tags(&[])));
        check_keys(&mut model, Some(&[String::new()]));
        check_keys(&mut model, Some(&[]));
        let length = "Member must have length";
        let within =
            format!("[{length} less than or equal to 128, {length} greater than or equal to 1]");
        assert_eq!(
            model.refuse().unwrap_err().message(),
            format!(
                "4 validation errors detected: Value '{{=v}}' at 'tags' failed to satisfy \
                 constraint: Map keys must satisfy constraint: {within}; Value '{{}}' at 'tags' \
                 failed to satisfy constraint: {length} greater than or equal to 1; Value '[]' at \
                 'tagKeys' failed to satisfy constraint: Member must satisfy constraint: {within}; \
                 Value '[]' at 'tagKeys' failed to satisfy constraint: {length} greater than or \
                 equal to 1"
            )
        );
        let mut model = Violations::default();
        check_lengths(&mut model, Some(&tags(&[(&"é".repeat(128), "")])));
        assert_eq!(model.refuse(), Ok(()));
    }

    #[test]
    fn tags_have_letters_digits_spaces_and_some_marks() {
        let good = tags(&[("Ü 1_./=+-@:", "x")]);
        assert_eq!(check(good.clone()), Ok(good));
        for key in ["a%", "a;b", "\u{0}"] {
            assert_eq!(check(tags(&[(key, "")])), Err(errors::invalid_tag_characters()));
        }
        assert_eq!(check(tags(&[("aws:x", "")])), Err(errors::reserved_tag("aws:x")));
    }

    #[test]
    fn there_are_at_most_fifty() {
        let fifty: Tags = (0..50).map(|key| (key.to_string(), String::new())).collect();
        let again = with(&fifty, &tags(&[("7", "new")])).unwrap();
        assert_eq!((again.len(), again["7"].as_str()), (50, "new"));
        let more = with(&fifty, &tags(&[("x", "")]));
        assert_eq!(more, Err(errors::too_many_tags(50)));
    }
}
