//! Policy documents as text: their size, their form in replies, and the principals that they name.

use api_wire::arn::Arn;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::Value;

/// All but the unreserved characters of RFC 3986.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');

/// A document as IAM returns it.
pub fn url_encoded(document: &str) -> String {
    utf8_percent_encode(document, ESCAPED).to_string()
}

/// Whether a document is JSON at all.
pub fn is_json(document: &str) -> bool {
    serde_json::from_str::<serde::de::IgnoredAny>(document).is_ok()
}

/// The characters of a document without the white space between tokens. Quotas count only these.
pub fn compact(document: &str) -> impl Iterator<Item = char> {
    let (mut in_string, mut is_escaped) = (false, false);
    document.chars().filter(move |&c| {
        in_string ^= c == '"' && !is_escaped;
        is_escaped = c == '\\' && !is_escaped;
        in_string || !c.is_ascii_whitespace()
    })
}

/// Replaces a user's or role's ARN with its unique id, wherever a policy has it as a principal.
#[derive(Clone, Copy, Debug)]
pub struct PrincipalBinding<'a> {
    /// The ARN of the user or role.
    pub arn: Arn<'a>,
    /// Its name.
    pub name: &'a str,
    /// Its unique id.
    pub id: &'a str,
}

impl PrincipalBinding<'_> {
    /// A quick test without parsing. If it is false, [`PrincipalBinding::apply`] changes nothing.
    pub fn may_apply(&self, policy: &str) -> bool {
        policy.contains(self.name) || policy.contains("\\u")
    }

    /// The policy with the id, or `None` if it does not name the principal.
    pub fn apply(&self, policy: &str) -> Option<String> {
        let mut document: Value = serde_json::from_str(policy).ok()?;
        let mut is_changed = false;
        for statement in items(document.get_mut("Statement")) {
            for element in ["/Principal/AWS", "/NotPrincipal/AWS"] {
                for principal in items(statement.pointer_mut(element)) {
                    if let Some(id) = principal.as_str().and_then(|arn| self.id_for(arn)) {
                        (*principal, is_changed) = (id.into(), true);
                    }
                }
            }
        }
        is_changed.then(|| document.to_string())
    }

    fn id_for(&self, principal: &str) -> Option<String> {
        let named = Arn::parse(principal).filter(|named| named.account == self.arn.account)?;
        match named.service {
            "iam" if named.resource == self.arn.resource => Some(self.id.to_owned()),
            "sts" if self.arn.resource.starts_with("role/") => {
                let rest = named.resource.strip_prefix("assumed-role/")?;
                let (role, session) = rest.split_once('/')?;
                (role == self.name).then(|| format!("{}:{session}", self.id))
            }
            _ => None,
        }
    }
}

/// The items of a member that is a list, or a single item without brackets.
fn items(member: Option<&mut Value>) -> &mut [Value] {
    match member {
        None => &mut [],
        Some(Value::Array(list)) => list,
        Some(one) => std::slice::from_mut(one),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_white_space_between_tokens_is_dropped() {
        let compacted = String::from_iter(compact(r#"{ "a \" b\\" : [ 1, " " ] }"#));
        assert_eq!(compacted, r#"{"a \" b\\":[1," "]}"#);
    }

    #[test]
    fn only_the_principal_and_its_sessions_are_bound() {
        let binding = PrincipalBinding {
            arn: Arn::parse("arn:aws:iam::111111111111:role/p/web").unwrap(),
            name: "web",
            id: "AROAX",
        };
        let policy = |by: &str| format!(r#"{{"Statement":{{"Principal":{{"AWS":["{by}"]}}}}}}"#);
        for (principal, id) in [
            ("arn:aws:iam::111111111111:role/p/web", Some("AROAX")),
            (r"arn:aws:iam::111111111111:role\/p\/w\u0065b", Some("AROAX")),
            ("arn:aws:sts::111111111111:assumed-role/web/s", Some("AROAX:s")),
            ("arn:aws:iam::111111111111:role/p/web2", None),
            ("arn:aws:iam::222222222222:role/p/web", None),
        ] {
            assert!(binding.may_apply(&policy(principal)));
            assert_eq!(binding.apply(&policy(principal)), id.map(policy), "{principal}");
        }
        let elsewhere = format!(r#"{{"Statement":{{"Resource":"{}"}}}}"#, binding.arn);
        assert_eq!(binding.apply(&elsewhere), None);
    }
}
