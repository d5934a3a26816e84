//! Bounds the scans of stored messages that a node runs at a time.

use std::time::Duration;

use api_wire::error::ApiError;
use node_core::service::Request;
use tokio::sync::{Semaphore, SemaphorePermit};

const SCANS_MAX: usize = 8;
/// A scan that has waited this long for its turn is throttled.
const WAIT_MAX: Duration = Duration::from_secs(2);

pub(crate) struct Scans(Semaphore);

impl Scans {
    pub(crate) fn new() -> Scans {
        Scans(Semaphore::new(SCANS_MAX))
    }

    pub(crate) async fn turn(&self, of: &Request<'_>) -> Result<SemaphorePermit<'_>, ApiError> {
        match tokio::time::timeout(WAIT_MAX, self.0.acquire()).await {
            Ok(Ok(turn)) => Ok(turn),
            _ => Err(of.call.framing.throttled()),
        }
    }
}
