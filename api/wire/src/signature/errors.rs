//! The errors for callers that are not authenticated or not authorized.
//!
//! AWS has two families. Services that speak REST or the query protocol answer with status 403,
//! and the others with 400 and different names.

use crate::error::{self, ApiError, AuthError, ErrorSpec};
use crate::protocol::{Codec, ServiceSpec};

/// An error as services with REST or the query protocol send it, and as the others do.
type Pair = [ErrorSpec; 2];

const fn pair(shape: &'static str, code: &'static str) -> Pair {
    [ErrorSpec::sender(shape).query_code(code).common(403), ErrorSpec::sender(shape).common(400)]
}

static UNSIGNED: Pair = pair("MissingAuthenticationTokenException", "MissingAuthenticationToken");
static UNKNOWN_KEY: Pair = pair("UnrecognizedClientException", "InvalidClientTokenId");
static EXPIRED_TOKEN: Pair = pair("ExpiredTokenException", "ExpiredToken");
static MISMATCH: Pair = pair("InvalidSignatureException", "SignatureDoesNotMatch");
static DENIED: Pair = pair("AccessDeniedException", "AccessDenied");

impl ServiceSpec {
    /// The service's error for a request that was not authenticated.
    pub fn unauthenticated(&self, error: AuthError) -> ApiError {
        if let Some(own) = self.auth_error {
            return own(error);
        }
        let token_is = |problem| format!("The security token included in the request is {problem}");
        let (spec, message) = match error {
            AuthError::Unsigned => {
                (self.pick(&UNSIGNED), "Request is missing Authentication Token".to_owned())
            }
            AuthError::Incomplete(message) => (&error::INCOMPLETE_SIGNATURE, message),
            AuthError::UnknownKey => (self.pick(&UNKNOWN_KEY), token_is("invalid.")),
            AuthError::ExpiredToken => (self.pick(&EXPIRED_TOKEN), token_is("expired")),
            AuthError::Skewed(message) | AuthError::Mismatch(message) => {
                (self.pick(&MISMATCH), message)
            }
        };
        ApiError::new(spec, message)
    }

    /// The service's error for a caller that lacks a permission.
    pub fn unauthorized(&self, message: String) -> ApiError {
        ApiError::new(self.denied.unwrap_or(self.pick(&DENIED)), message)
    }

    fn pick(&self, pair: &'static Pair) -> &'static ErrorSpec {
        let has_403 =
            |codec: &Codec| matches!(codec, Codec::Query | Codec::Ec2Query | Codec::RestJson);
        &pair[usize::from(!self.protocols.iter().any(has_403))]
    }
}
