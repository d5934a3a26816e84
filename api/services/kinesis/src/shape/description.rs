//! What is known of a stream, for the outputs that describe it.

use api_wire::timestamp::Timestamp;

use crate::shape::StreamStatus;
use crate::stream_ref::StreamRef;
use crate::stream_settings::StreamSettings;

/// A stream as it is now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StreamState {
    /// The stream.
    pub stream: StreamRef,
    /// Where it is in its life.
    pub status: StreamStatus,
    /// When it was created.
    pub created: Timestamp,
    /// Its settings.
    pub settings: StreamSettings,
}
