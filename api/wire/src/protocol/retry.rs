//! What an SDK says of the tries of one call.

use super::asked::Asked;
use crate::types::parse_uuid;

/// Which call a request is a try of, and which try.
#[derive(Clone, Copy, Debug)]
pub(super) struct Retry {
    pub(super) invocation: Option<[u8; 16]>,
    /// From 1.
    pub(super) attempt: Option<u32>,
}

impl Retry {
    pub(super) fn of(asked: &Asked<'_>) -> Retry {
        Retry {
            invocation: asked.invocation.and_then(parse_uuid),
            attempt: asked.attempt.and_then(parse_attempt),
        }
    }
}

/// `attempt=2; max=4`, in any order and with other members.
fn parse_attempt(text: &str) -> Option<u32> {
    let mut members = text.split(';').filter_map(|member| member.trim().split_once('='));
    let (_, number) = members.find(|(name, _)| *name == "attempt")?;
    number.parse().ok()
}
