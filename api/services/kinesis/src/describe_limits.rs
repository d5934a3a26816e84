//! `DescribeLimits`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Serialize;

use super::wire::Nothing;

/// How much the caller's account may have.
#[derive(Debug)]
pub struct Input {}

impl protocol::Input for Input {
    type Wire = Nothing;

    fn check(_: Nothing, _: &Caller) -> Result<Input, ApiError> {
        Ok(Input {})
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

/// What an account may have in a region, and what it has.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    /// How many open shards it may have.
    pub shard_limit: usize,
    /// How many it has.
    pub open_shard_count: usize,
    /// How many on-demand streams it has.
    pub on_demand_stream_count: usize,
    /// How many it may have.
    pub on_demand_stream_count_limit: usize,
}
