//! Routes of REST operations: a method, a path, and the members that travel outside the JSON
//! object of a request or a response.

use http::{HeaderMap, Method};
use percent_encoding::percent_decode_str;
use serde_json::Value;

use super::query;

/// A row: one operation.
#[derive(Debug)]
pub struct RestRoute {
    /// The operation's name.
    pub operation: &'static str,
    /// Its HTTP method.
    pub method: &'static str,
    /// The path, such as `/functions/{FunctionName}/policy`. Braces name the member that a segment
    /// is bound to. It may end with one fixed parameter, such as `?find=LayerVersion`.
    pub path: &'static str,
    /// The status of a success.
    pub status: u16,
    /// The limit of a request's body, if it is not the node's general one.
    pub body_bytes_max: Option<usize>,
    /// The input's members that are in neither the path nor the JSON object.
    pub input: &'static [MemberBinding],
    /// The output's members that are not in the JSON object.
    pub output: &'static [MemberBinding],
}

/// One member outside the JSON object.
#[derive(Debug)]
pub struct MemberBinding {
    /// The member's name in the model.
    pub member: &'static str,
    /// The member's location.
    pub place: BindingLocation,
    /// The member's type.
    pub kind: BoundType,
}

/// The location of a member.
#[derive(Debug, PartialEq, Eq)]
pub enum BindingLocation {
    /// In the URL's query, by this name.
    Query(&'static str),
    /// In the header of this name, in lower case.
    Header(&'static str),
    /// The whole body. The member is a blob.
    Payload,
    /// The response's status.
    Status,
}

/// The type of a bound member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BoundType {
    /// A string or a blob.
    Text,
    /// Strings, as a query parameter that is repeated.
    TextList,
    /// A whole number.
    Integer,
    /// `true` or `false`.
    Boolean,
}

/// Members that were found outside the body, and their values.
pub(super) type BoundMembers = Vec<(&'static str, Value)>;

impl RestRoute {
    /// The members in a path, if it is the operation's. A slash at the end does not matter.
    pub(super) fn labels(
        &self,
        method: &Method,
        path: &str,
        url_query: Option<&str>,
    ) -> Option<BoundMembers> {
        (method == self.method).then_some(())?;
        let (own_path, fixed) = self.path.split_once('?').unwrap_or((self.path, ""));
        if !fixed.is_empty() && url_query?.split('&').all(|parameter| parameter != fixed) {
            return None;
        }
        let mut parts = path.trim_end_matches('/').split('/');
        let mut labels = BoundMembers::new();
        for expected in own_path.trim_end_matches('/').split('/') {
            let part = parts.next()?;
            let label = expected.strip_prefix('{').and_then(|label| label.strip_suffix('}'));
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
        let value = |binding: &MemberBinding| {
            let value = match binding.place {
                BindingLocation::Query(name) => {
                    let mut values = query::values_of(url_query?.as_bytes(), name);
                    let first = values.next()?;
                    match binding.kind {
                        BoundType::TextList => [first].into_iter().chain(values).collect(),
                        kind => kind.value(&first),
                    }
                }
                BindingLocation::Header(name) => {
                    binding.kind.value(&String::from_utf8_lossy(headers.get(name)?.as_bytes()))
                }
                BindingLocation::Payload | BindingLocation::Status => return None,
            };
            Some((binding.member, value))
        };
        self.input.iter().filter_map(value).collect()
    }
}

impl BoundType {
    /// A value that does not parse stays a string, which the operation's input then rejects.
    fn value(self, text: &str) -> Value {
        let value = match self {
            BoundType::Text | BoundType::TextList => None,
            BoundType::Integer => text.parse::<i64>().ok().map(Value::from),
            BoundType::Boolean => text.parse::<bool>().ok().map(Value::from),
        };
        value.unwrap_or_else(|| Value::from(text))
    }
}
