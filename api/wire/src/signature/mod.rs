//! Verifies Signature Version 4, in headers and in presigned URLs. Start at [`SignedRequest`].
//! The command line signs with [`RequestSigner`].

use http::HeaderName;

mod canonical;
mod errors;
mod sign;
mod verify;

pub use canonical::SignedHead;
pub use sign::{RequestSigner, SignedFor};
pub use verify::{SignedRequest, SigningKey, payload_hash};

pub use crate::error::AuthError;

const TOKEN: &str = "X-Amz-Security-Token";
const TOKEN_HEADER: HeaderName = HeaderName::from_static("x-amz-security-token");
