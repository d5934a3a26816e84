//! JSON documents that are stored as strings to preserve member order.

use api_wire::parsing;
use serde_json::Value;

/// Removes whitespace between tokens, as AWS does for most documents. The input must be valid JSON.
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
