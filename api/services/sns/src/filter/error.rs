//! Errors for invalid filter policies.

use std::fmt::{self, Display, Formatter};

/// The reason why a policy is rejected, as AWS words it.
///
/// It is displayed without the operation's prefix: `Invalid parameter: ` and, for `Subscribe`,
/// `Attributes Reason: `.
///
/// AWS adds a second line to most reasons that concern a policy's structure. It quotes the policy
/// and gives the parser's position: ` at [Source: (String)"{...}"; line: 1, column: 20]`. For
/// invalid JSON, AWS also says what its parser expected. Both are left out here.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FilterPolicyError(String);

impl FilterPolicyError {
    /// A reason that AWS gives about the parameter `FilterPolicy`.
    pub(super) fn new(reason: impl Display) -> FilterPolicyError {
        FilterPolicyError(format!("FilterPolicy: {reason}"))
    }

    /// A reason that AWS gives without naming the parameter.
    pub(super) fn unnamed(reason: &str) -> FilterPolicyError {
        FilterPolicyError(reason.to_owned())
    }

    /// The same reason for a pattern, which is no parameter of SNS.
    pub(super) fn without_parameter(self) -> FilterPolicyError {
        FilterPolicyError::unnamed(self.0.trim_start_matches("FilterPolicy: "))
    }
}

impl Display for FilterPolicyError {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for FilterPolicyError {}
