//! Where the operations of REST protocols are, as data: a method and a path for each, and the
//! members of its input that stand in the path, in the URL's query or in headers.

use std::borrow::Cow;

use http::{HeaderMap, Method};
use percent_encoding::percent_decode_str;
use serde_json::Value;

use super::query;

/// A row: one operation.
#[derive(Debug)]
pub struct Route {
    /// The operation's name.
    pub operation: &'static str,
    /// Its HTTP method.
    pub method: &'static str,
    /// Its path, such as `/functions/{FunctionName}/policy`: what stands in braces is the member
    /// that this part of a path gives a value to.
    pub path: &'static str,
    /// The status of a success.
    pub status: u16,
    /// The members that stand neither in the path nor in the body.
    pub bindings: &'static [Binding],
}

/// One member outside the body.
#[derive(Debug)]
pub struct Binding {
    /// The member's name in the model.
    pub member: &'static str,
    /// Where it stands.
    pub place: Place,
    /// What its text means.
    pub kind: Scalar,
}

/// Where a member stands.
#[derive(Debug)]
pub enum Place {
    /// In the URL's query, by this name.
    Query(&'static str),
    /// In the header of this name, in small letters.
    Header(&'static str),
}

/// What the text of a member means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scalar {
    /// Itself.
    Text,
    /// A whole number.
    Integer,
    /// `true` or `false`.
    Boolean,
}

/// Members that were found outside the body, and their values.
pub(super) type BoundMembers = Vec<(&'static str, Value)>;

impl Route {
    /// The members in a path, if it is the operation's. A slash at the end does not matter.
    pub(super) fn labels(&self, method: &Method, path: &str) -> Option<BoundMembers> {
        (method == self.method).then_some(())?;
        let mut parts = path.trim_end_matches('/').split('/');
        let mut labels = BoundMembers::new();
        for expected in self.path.trim_end_matches('/').split('/') {
            let part = parts.next()?;
            let label = expected
                .strip_prefix('{')
                .and_then(|label| label.strip_suffix('}'));
            match label {
                Some(_) if part.is_empty() => return None,
                Some(member) => {
                    let text = percent_decode_str(part).decode_utf8().ok()?;
                    labels.push((member, Value::from(text)));
                }
                None if part == expected => {}
                None => return None,
            }
        }
        parts.next().is_none().then_some(labels)
    }

    /// The members in the URL's query and in headers.
    pub(super) fn bound(&self, url_query: Option<&str>, headers: &HeaderMap) -> BoundMembers {
        let value = |binding: &Binding| {
            let text = match binding.place {
                Place::Query(name) => query::value_of(url_query?.as_bytes(), name)?,
                Place::Header(name) => Cow::Borrowed(headers.get(name)?.to_str().ok()?),
            };
            Some((binding.member, binding.kind.value(&text)))
        };
        self.bindings.iter().filter_map(value).collect()
    }
}

impl Scalar {
    /// A text that has no such meaning stays a text, which the operation's input then rejects.
    fn value(self, text: &str) -> Value {
        let value = match self {
            Scalar::Text => None,
            Scalar::Integer => text.parse::<i64>().ok().map(Value::from),
            Scalar::Boolean => text.parse::<bool>().ok().map(Value::from),
        };
        value.unwrap_or_else(|| Value::from(text))
    }
}
