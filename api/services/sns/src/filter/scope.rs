//! The part of a message that a filter policy inspects.

use std::fmt::{self, Display, Formatter};
use std::str::FromStr;

/// The subscription attribute `FilterPolicyScope`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum FilterScope {
    /// The attributes of a message.
    #[default]
    MessageAttributes,
    /// The body of a message, which must be a JSON object.
    MessageBody,
}

impl FilterScope {
    /// The value of the subscription attribute.
    pub fn as_str(self) -> &'static str {
        match self {
            FilterScope::MessageAttributes => "MessageAttributes",
            FilterScope::MessageBody => "MessageBody",
        }
    }
}

impl Display for FilterScope {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl FromStr for FilterScope {
    type Err = UnknownScope;

    fn from_str(text: &str) -> Result<FilterScope, UnknownScope> {
        let scopes = [FilterScope::MessageAttributes, FilterScope::MessageBody];
        let named = scopes.into_iter().find(|scope| scope.as_str() == text);
        named.ok_or_else(|| UnknownScope(text.to_owned()))
    }
}

/// An invalid scope name. It is displayed as AWS's error reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnknownScope(String);

impl Display for UnknownScope {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "FilterPolicyScope: Invalid value [{}]. \
             Please use either MessageBody or MessageAttributes",
            self.0
        )
    }
}

impl std::error::Error for UnknownScope {}
