//! Streams.

use std::collections::BTreeSet;

use api_wire::timestamp::Timestamp;
use serde::Serialize;

use crate::choices::choices;
use crate::stream_name::StreamName;
use crate::stream_ref::StreamRef;
use crate::stream_settings::{ShardLevelMetric, StreamMode};

choices! {
    /// The life of a stream.
    pub StreamStatus {
        /// It takes no records yet.
        Creating = "CREATING",
        /// It is going away.
        Deleting = "DELETING",
        /// It can be used and changed.
        Active = "ACTIVE",
        /// It can be used, and is being changed.
        Updating = "UPDATING",
    }
}

/// A stream in a list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct StreamSummary {
    stream_name: StreamName,
    #[serde(rename = "StreamARN")]
    stream_arn: StreamRef,
    stream_status: StreamStatus,
    stream_mode_details: StreamModeDetails,
    stream_creation_timestamp: Timestamp,
}

impl StreamSummary {
    /// What lists show of a stream.
    pub fn new(
        stream: StreamRef,
        status: StreamStatus,
        mode: StreamMode,
        created: Timestamp,
    ) -> StreamSummary {
        StreamSummary {
            stream_name: stream.name.clone(),
            stream_arn: stream,
            stream_status: status,
            stream_mode_details: mode.into(),
            stream_creation_timestamp: created,
        }
    }

    /// The stream's name.
    pub(crate) fn name(&self) -> &StreamName {
        &self.stream_name
    }
}

/// The mode of a stream.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "PascalCase")]
pub(crate) struct StreamModeDetails {
    stream_mode: StreamMode,
}

impl From<StreamMode> for StreamModeDetails {
    fn from(stream_mode: StreamMode) -> StreamModeDetails {
        StreamModeDetails { stream_mode }
    }
}

/// The metrics that are kept for each shard of a stream.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "PascalCase")]
pub(crate) struct EnhancedMonitoring {
    shard_level_metrics: BTreeSet<ShardLevelMetric>,
}

impl EnhancedMonitoring {
    /// AWS shows a list of one.
    pub(crate) fn list(metrics: BTreeSet<ShardLevelMetric>) -> [EnhancedMonitoring; 1] {
        [EnhancedMonitoring {
            shard_level_metrics: metrics,
        }]
    }
}
