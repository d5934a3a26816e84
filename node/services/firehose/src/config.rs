//! A node's settings for Firehose.

use std::sync::Arc;
use std::time::Duration;

use api_firehose::formats::{BytesOnly, OutputFormats};

/// A node's settings for Firehose.
#[derive(Clone, Debug)]
pub struct FirehoseConfig {
    /// Compresses and converts records.
    pub formats: Arc<dyn OutputFormats>,
    /// Whether HTTP destinations may have private addresses.
    pub private_endpoints: bool,
    /// Caps every buffering interval.
    pub interval_max: Option<Duration>,
    /// Records that cannot be delivered are dropped at this age. AWS keeps them for 24 hours.
    pub retention: Duration,
}

impl Default for FirehoseConfig {
    fn default() -> FirehoseConfig {
        FirehoseConfig {
            formats: Arc::new(BytesOnly),
            private_endpoints: false,
            interval_max: None,
            retention: Duration::from_secs(24 * 60 * 60),
        }
    }
}
