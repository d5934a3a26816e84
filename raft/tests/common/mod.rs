//! Helpers of both test programs.

pub(crate) mod applied;
pub(crate) mod cipher;
