//! Expressions as clients send them, what they do, and how wrong ones are rejected.

use api_wire::error::ApiError;

use super::condition::ItemCondition;
use super::placeholders::ExpressionPlaceholders;
use super::projection::{self, project};
use super::update::UpdateExpression;
use crate::value::{ItemAttributes, decode_item, encode_item};

mod random;

const ITEM: &str = r##"{"key":{"S":"shard-1"},"owner":{"S":"worker-7"},"counter":{"N":"12"},
    "tags":{"SS":["a","b"]},"list":{"L":[{"N":"1"},{"S":"two"},{"M":{"x":{"N":"3"}}}]},
    "map":{"M":{"inner":{"M":{"deep":{"BOOL":true}}},"n":{"N":"5"}}},"bytes":{"B":"AAEC"}}"##;

fn item() -> ItemAttributes {
    decode_item(ITEM.as_bytes()).unwrap()
}

/// `#k` is the name `key`; the values are numbers, texts and a set.
fn placeholders() -> ExpressionPlaceholders {
    let names = [("#k", "key"), ("#m", "map"), ("#none", "none")];
    let names = names.map(|(placeholder, name)| (placeholder.to_owned(), name.to_owned()));
    let values = r#"{":n":{"N":"12.0"},":one":{"N":"1"},":s":{"S":"worker-7"},":w":{"S":"worker"},
        ":t":{"S":"N"},":set":{"SS":["b","c"]},":l":{"L":[{"N":"9"}]},":key":{"S":"shard-1"},
        ":b":{"B":"AAE="},":m":{"M":{}}}"#;
    let values = serde_json::from_str(values).unwrap();
    ExpressionPlaceholders::of(Some(names.into()), Some(values), true).unwrap()
}

fn condition(text: &str) -> Result<ItemCondition, ApiError> {
    ItemCondition::read("ConditionExpression", text, &mut placeholders())
}

#[test]
fn conditions() {
    for (text, holds) in [
        ("owner = :s", true),
        ("owner <> :s", false),
        ("counter = :n", true),
        ("counter >= :n AND counter <= :n", true),
        ("counter > :n OR counter < :n", false),
        ("owner > :n", false),
        ("owner <> :n", true),
        ("#none = :n", false),
        ("#none <> :n", true),
        ("#none < :n", false),
        ("attribute_exists(#k)", true),
        ("attribute_exists(#m.n) AND attribute_exists(list[2].x)", true),
        ("attribute_not_exists(#none) and attribute_not_exists(list[3])", true),
        ("attribute_type(counter, :t)", true),
        ("attribute_type(owner, :t)", false),
        ("begins_with(owner, :w) AND begins_with(bytes, :b)", true),
        ("begins_with(counter, :w)", false),
        ("contains(owner, :w) AND NOT contains(tags, :w)", true),
        ("contains(list, :one)", true),
        ("size(owner) = size(#k)", false),
        ("size(tags) < size(list) AND size(bytes) = size(list)", true),
        ("size(counter) = :one", false),
        ("counter BETWEEN :one AND :n", true),
        ("counter BETWEEN :one AND :one", false),
        ("owner IN (:w, :s)", true),
        ("#none IN (:w, :s)", false),
        ("NOT (owner = :s OR #none = :n) OR counter = :n", true),
        // AND binds more tightly than OR, and NOT more tightly than AND.
        ("owner = :s OR owner = :w AND owner = :w", true),
        ("NOT owner = :w AND owner = :w", false),
    ] {
        assert_eq!(condition(text).unwrap().holds(&item()), holds, "{text}");
    }
}

/// What the lock client sends. `:key` is the value of all its attributes.
#[test]
fn the_conditions_of_the_lock_client_are_read() {
    for text in [
        "attribute_not_exists(#k)",
        "attribute_not_exists(#k) OR (attribute_exists(#k) AND #m = :key)",
        "(attribute_exists(#k) AND #m = :key AND #none = :key)",
        "attribute_exists(#k) AND #m = :key AND #none = :key ",
    ] {
        assert!(condition(text).is_ok(), "{text}");
    }
}

#[test]
fn wrong_conditions_are_rejected_in_aws_words() {
    for (text, message) in [
        ("", "The expression can not be empty;"),
        ("owner =", "Syntax error; token: \"<EOF>\", near: \"=\""),
        ("owner = :s :s", "Syntax error; token: \":s\", near: \":s :s\""),
        ("owner & :s", "Syntax error; token: \"&\", near: \"owner & :s\""),
        ("AND = :s", "Syntax error; token: \"AND\", near: \"AND =\""),
        (
            "#other = :s",
            "An expression attribute name used in the document path is not defined; attribute name: #other",
        ),
        (
            "owner = :other",
            "An expression attribute value used in expression is not defined; attribute value: :other",
        ),
        ("exists(owner)", "Invalid function name; function: exists"),
        (
            "attribute_exists(owner, #k)",
            "Incorrect number of operands for operator or function; operator or function: attribute_exists, number of operands: 2",
        ),
        (
            "begins_with(owner, :n)",
            "Incorrect operand type for operator or function; operator or function: begins_with, operand type: N",
        ),
    ] {
        let error = condition(text).unwrap_err();
        assert_eq!(error.message(), format!("Invalid ConditionExpression: {message}"));
    }
    let nested = |depth| format!("{}owner = :s{}", "(".repeat(depth), ")".repeat(depth));
    assert!(condition(&nested(32)).is_ok());
    assert!(condition(&nested(33)).is_err());
    assert!(condition(&format!("owner = :s{}", " OR owner = :s".repeat(300))).is_err());
}

#[test]
fn every_placeholder_has_to_be_used() {
    let unused = placeholders().finish().unwrap_err();
    assert_eq!(
        unused.message(),
        "Value provided in ExpressionAttributeNames unused in expressions: keys: {#k, #m, #none}"
    );
    let without =
        ExpressionPlaceholders::of(Some([("#a".to_owned(), "a".to_owned())].into()), None, false);
    assert_eq!(
        without.unwrap_err().message(),
        "ExpressionAttributeNames can only be specified when using expressions"
    );
}

/// The members of the item that an update changes, as AWS JSON has them.
fn updated(text: &str) -> Result<String, ApiError> {
    let update = UpdateExpression::read(text, &mut placeholders())?;
    let after = update.apply(&item())?;
    let roots = update.paths().map(|path| super::path::DocumentPath::attribute(&path.root));
    let roots: Vec<_> = roots.collect();
    Ok(String::from_utf8(encode_item(&project(&after, &roots))).unwrap())
}

#[test]
fn updates() {
    for (text, after) in [
        ("SET owner = :w", r#"{"owner":{"S":"worker"}}"#),
        ("set counter = counter + :one", r#"{"counter":{"N":"13"}}"#),
        ("SET counter = :one - counter", r#"{"counter":{"N":"-11"}}"#),
        (
            "SET #none = if_not_exists(#none, :one) + :one, owner = if_not_exists(owner, :w)",
            r#"{"none":{"N":"2"},"owner":{"S":"worker-7"}}"#,
        ),
        ("SET #none = list_append(:l, :l)", r#"{"none":{"L":[{"N":"9"},{"N":"9"}]}}"#),
        // All values are those from before.
        (
            "SET owner = #k, #none = owner REMOVE counter",
            r#"{"none":{"S":"worker-7"},"owner":{"S":"shard-1"}}"#,
        ),
        ("REMOVE list[0], list[1]", r#"{"list":{"L":[{"M":{"x":{"N":"3"}}}]}}"#),
        (
            "SET list[9] = :one, list[0] = :w REMOVE list[2].x",
            r#"{"list":{"L":[{"S":"worker"},{"S":"two"},{"M":{}},{"N":"1"}]}}"#,
        ),
        ("REMOVE #none, owner", "{}"),
        ("ADD counter :n, #none :one", r#"{"counter":{"N":"24"},"none":{"N":"1"}}"#),
        ("ADD tags :set", r#"{"tags":{"SS":["a","b","c"]}}"#),
        ("DELETE tags :set, #none :set", r#"{"tags":{"SS":["a"]}}"#),
    ] {
        assert_eq!(updated(text).unwrap(), after, "{text}");
    }
    assert!(updated("SET #m.n = :one").unwrap().contains(r#""n":{"N":"1"}"#));
}

#[test]
fn wrong_updates_are_rejected_in_aws_words() {
    for (text, message) in [
        (
            "UPDATE owner = :s",
            "Invalid UpdateExpression: Syntax error; token: \"UPDATE\", near: \"UPDATE owner\"",
        ),
        (
            "SET owner = :s SET counter = :n",
            "Invalid UpdateExpression: The \"SET\" section can only be used once in an update expression;",
        ),
        (
            "SET #m.n = :one REMOVE #m",
            "Invalid UpdateExpression: Two document paths overlap with each other; must remove or rewrite one of these paths; path one: [map, n], path two: [map]",
        ),
        (
            "ADD owner :s",
            "Invalid UpdateExpression: Incorrect operand type for operator or function; operator: ADD, operand type: S",
        ),
        (
            "SET owner = #none",
            "The provided expression refers to an attribute that does not exist in the item",
        ),
        (
            "SET #none.x = :s",
            "The document path provided in the update expression is invalid for update",
        ),
        (
            "SET owner = owner + :one",
            "An operand in the update expression has an incorrect data type",
        ),
        ("ADD owner :one", "An operand in the update expression has an incorrect data type"),
    ] {
        assert_eq!(updated(text).unwrap_err().message(), message, "{text}");
    }
}

#[test]
fn projections() {
    for (text, part) in [
        ("owner, #none", r#"{"owner":{"S":"worker-7"}}"#),
        ("list[2], list[0]", r#"{"list":{"L":[{"N":"1"},{"M":{"x":{"N":"3"}}}]}}"#),
        ("#m.inner.deep, #m.none", r#"{"map":{"M":{"inner":{"M":{"deep":{"BOOL":true}}}}}}"#),
        ("owner.x, list.x, #m[0]", "{}"),
    ] {
        let paths = projection::read(text, &mut placeholders()).unwrap();
        assert_eq!(String::from_utf8(encode_item(&project(&item(), &paths))).unwrap(), part);
    }
    assert!(projection::read("owner, owner", &mut placeholders()).is_err());
}
