//! JSON documents that are kept as text, so that their members keep their order.

use api_wire::parsing;
use serde_json::Value;

/// A document without the white space between its parts, as AWS gives most of them back. The text
/// must be JSON.
pub(super) fn compact(json: &str) -> String {
    let (mut in_string, mut escaped) = (false, false);
    let keep = |c: &char| {
        let kept = in_string || !c.is_ascii_whitespace();
        in_string ^= *c == '"' && !escaped;
        escaped = in_string && *c == '\\' && !escaped;
        kept
    };
    json.chars().filter(keep).collect()
}

/// The members of a document, if it is an object.
pub(super) fn object(json: &str) -> Option<serde_json::Map<String, Value>> {
    match parsing::json(json) {
        Ok(Value::Object(members)) => Some(members),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::compact;

    #[test]
    fn white_space_goes_except_in_strings() {
        for (json, short) in [
            ("{ \"b\" : [1,\n 2],\t\"a\" : { } }", r#"{"b":[1,2],"a":{}}"#),
            (r#"{ "a b" : "c \" d" }"#, r#"{"a b":"c \" d"}"#),
            (r#"[ "\\" , " é " ]"#, r#"["\\"," é "]"#),
        ] {
            assert_eq!(compact(json), short);
        }
    }
}
