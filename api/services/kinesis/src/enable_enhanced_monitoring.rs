//! `EnableEnhancedMonitoring`.

use std::collections::BTreeSet;

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;

use super::monitoring::MonitoringWire;
use super::stream_ref::StreamRef;
use super::stream_settings::ShardLevelMetric;

pub use super::monitoring::MonitoringOutput as Output;

/// Metrics that are to be kept for each shard.
#[derive(Debug)]
pub struct Input {
    /// The stream.
    pub stream: StreamRef,
    /// The metrics.
    pub metrics: BTreeSet<ShardLevelMetric>,
}

impl protocol::Input for Input {
    type Wire = MonitoringWire;

    fn check(wire: MonitoringWire, caller: &Caller) -> Result<Input, ApiError> {
        let (stream, metrics) = wire.check(caller)?;
        Ok(Input { stream, metrics })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

impl Input {
    /// The metrics of a stream that has these now.
    pub fn desired(&self, current: &BTreeSet<ShardLevelMetric>) -> BTreeSet<ShardLevelMetric> {
        current | &self.metrics
    }
}
