//! Bounds the scans of stored messages that a node runs at a time.

use std::time::Duration;

use api_wire::error::ApiError;
use node_core::service::ServiceRequest;
use tokio::sync::{Semaphore, SemaphorePermit};

const SCANS_MAX: usize = 8;
/// A scan that has waited this long for its turn is throttled.
const WAIT_MAX: Duration = Duration::from_secs(2);

pub(crate) struct ScanLimiter(Semaphore);

impl ScanLimiter {
    pub(crate) fn new() -> ScanLimiter {
        ScanLimiter(Semaphore::new(SCANS_MAX))
    }

    pub(crate) async fn acquire(
        &self,
        of: &ServiceRequest<'_>,
    ) -> Result<SemaphorePermit<'_>, ApiError> {
        match tokio::time::timeout(WAIT_MAX, self.0.acquire()).await {
            Ok(Ok(acquire)) => Ok(acquire),
            _ => Err(of.call.framing.throttled()),
        }
    }
}
