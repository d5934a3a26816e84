//! Tags of streams and consumers. The model bounds their lengths; the other rules are here.

use std::ops::Bound;

use api_wire::error::ApiError;
use api_wire::page;
use api_wire::tags::{SYMBOLS, TagRule, TagRulePass};

use super::errors;
use super::generated::*;
use super::resource::KinesisResource;
use super::stream_ref::StreamRef;
use super::target::addressed;

pub use api_wire::tags::Tags;

/// A stream or consumer has at most this many.
pub const TAGS_MAX: usize = 50;
const RULES: &[TagRulePass] = &[
    &[
        (TagRule::KeySymbols(SYMBOLS), |_| errors::invalid_tag_characters()),
        (TagRule::ValueSymbols(SYMBOLS), |_| errors::invalid_tag_characters()),
    ],
    &[(TagRule::NoReservedPrefix, |at| errors::reserved_tag(at.key))],
];

addressed! {
    AddTagsToStreamInput => StreamRef::from_members(stream_name, stream_arn),
        |request| check(&request.tags);
    ListTagsForStreamInput => StreamRef::from_members(stream_name, stream_arn);
    RemoveTagsFromStreamInput => StreamRef::from_members(stream_name, stream_arn);
    ListTagsForResourceInput => KinesisResource::from_arn(resource_arn);
    TagResourceInput => KinesisResource::from_arn(resource_arn), |request| check(&request.tags);
    UntagResourceInput => KinesisResource::from_arn(resource_arn);
}

/// Checks the contents of a request's tags.
///
/// # Errors
/// `InvalidArgumentException`.
fn check(tags: &Tags) -> Result<(), ApiError> {
    api_wire::tags::check(RULES, tags.clone(), "").map(drop)
}

/// Checks the tags with which a stream or consumer is created.
pub(super) fn check_initial(tags: Option<&Tags>) -> Result<(), ApiError> {
    let Some(tags) = tags else { return Ok(()) };
    check(tags)?;
    with(&Tags::new(), tags).map(drop)
}

/// A resource's tags after new ones are added.
///
/// # Errors
/// `InvalidArgumentException` if the result has too many tags.
pub fn with(existing: &Tags, new: &Tags) -> Result<Tags, ApiError> {
    let mut tags = existing.clone();
    tags.extend(new.clone());
    match tags.len() {
        ..=TAGS_MAX => Ok(tags),
        _ => Err(too_many()),
    }
}

/// The error for a resource that would have more than [`TAGS_MAX`] tags.
pub fn too_many() -> ApiError {
    errors::too_many_tags(TAGS_MAX)
}

impl ListTagsForStreamOutput {
    /// The requested page of a stream's tags.
    pub fn new(request: &ListTagsForStreamInput, tags: &Tags) -> Self {
        let after = request.exclusive_start_tag_key.as_ref();
        let after = after.map_or(Bound::Unbounded, Bound::Excluded);
        let rest = tags.range::<String, _>((after, Bound::Unbounded)).map(listed);
        let limit = request.limit.map_or(TAGS_MAX, |limit| limit as usize);
        let (tags, has_more_tags) = page::take(rest, limit);
        ListTagsForStreamOutput { tags, has_more_tags }
    }
}

impl From<&Tags> for ListTagsForResourceOutput {
    fn from(tags: &Tags) -> Self {
        let tags = Some(tags.iter().map(listed).collect());
        ListTagsForResourceOutput { tags }
    }
}

fn listed((key, value): (&String, &String)) -> Tag {
    Tag { key: key.clone(), value: Some(value.clone()) }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::OnStream;
    use crate::example::{input, rejection};

    fn tags(pairs: &[(&str, &str)]) -> Tags {
        let pairs = pairs.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned()));
        pairs.collect()
    }

    #[test]
    fn lengths_are_bounds_of_the_model() {
        let add = |tags: Value| {
            rejection::<OnStream<AddTagsToStreamInput>>(json!({ "StreamName": "s", "Tags": tags }))
        };
        let remove = |keys: Value| {
            let wire = json!({ "StreamName": "s", "TagKeys": keys });
            rejection::<OnStream<RemoveTagsFromStreamInput>>(wire)
        };
        let length = "Member must have length";
        let within =
            format!("[{length} less than or equal to 128, {length} greater than or equal to 1]");
        let (keys, items) = ("Map keys must satisfy", "Member must satisfy");
        let empty = format!("{length} greater than or equal to 1");
        for (message, value, constraint) in [
            (add(json!({ "": "v" })), "'{=v}' at 'tags'", format!("{keys} constraint: {within}")),
            (add(json!({})), "'{}' at 'tags'", empty.clone()),
            (remove(json!([""])), "'[]' at 'tagKeys'", format!("{items} constraint: {within}")),
            (remove(json!([])), "'[]' at 'tagKeys'", empty),
        ] {
            let expected = format!(
                "ValidationException: 1 validation error detected: Value {value} failed to satisfy \
                 constraint: {constraint}"
            );
            assert_eq!(message, expected);
        }
        assert_eq!(add(json!({ "é".repeat(128): "" })), "");
    }

    #[test]
    fn tags_have_letters_digits_spaces_and_some_marks() {
        let good = tags(&[("Ü 1_./=+-@:", "x")]);
        assert_eq!(check(&good), Ok(()));
        for key in ["a%", "a;b", "\u{0}"] {
            assert_eq!(check(&tags(&[(key, "")])), Err(errors::invalid_tag_characters()));
        }
        assert_eq!(check(&tags(&[("aws:x", "")])), Err(errors::reserved_tag("aws:x")));
    }

    #[test]
    fn there_are_at_most_fifty() {
        let fifty: Tags = (0..50).map(|key| (key.to_string(), String::new())).collect();
        let again = with(&fifty, &tags(&[("7", "new")])).unwrap();
        assert_eq!((again.len(), again["7"].as_str()), (50, "new"));
        let more = with(&fifty, &tags(&[("x", "")]));
        assert_eq!(more, Err(errors::too_many_tags(50)));
    }

    #[test]
    fn a_stream_gets_tags() {
        let wire = json!({ "StreamName": "s", "Tags": { "a": "b" } });
        assert_eq!(input::<OnStream<AddTagsToStreamInput>>(wire).unwrap().request.tags["a"], "b");
        let message = rejection::<OnStream<AddTagsToStreamInput>>(json!({ "StreamName": "s" }));
        assert!(message.contains("null at 'tags'"), "{message}");
    }

    #[test]
    fn a_stream_loses_tags() {
        let wire = json!({ "StreamName": "s", "TagKeys": ["a", "b"] });
        assert_eq!(
            input::<OnStream<RemoveTagsFromStreamInput>>(wire).unwrap().request.tag_keys,
            ["a", "b"]
        );
        let message =
            rejection::<OnStream<RemoveTagsFromStreamInput>>(json!({ "StreamName": "s" }));
        assert!(message.contains("null at 'tagKeys'"), "{message}");
    }

    #[test]
    fn tags_come_in_pages() {
        let tags = ["a", "b", "c"].map(|key| (key.to_owned(), "v".to_owned()));
        let page = |wire: Value| {
            let input: OnStream<ListTagsForStreamInput> = input(wire).unwrap();
            serde_json::to_value(ListTagsForStreamOutput::new(&input.request, &tags.clone().into()))
                .unwrap()
        };
        let tag = |key: &str| json!({ "Key": key, "Value": "v" });
        assert_eq!(
            page(json!({ "StreamName": "s", "Limit": 2 })),
            json!({ "Tags": [tag("a"), tag("b")], "HasMoreTags": true })
        );
        assert_eq!(
            page(json!({ "StreamName": "s", "ExclusiveStartTagKey": "b" })),
            json!({ "Tags": [tag("c")], "HasMoreTags": false })
        );
    }
}
