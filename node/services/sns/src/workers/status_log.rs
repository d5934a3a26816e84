//! The log of deliveries. CloudWatch has one for topics that want it; a node writes the same lines
//! to its own log.

use api_sns::delivery_status::DeliveryStatus;

/// Writes a line.
pub(crate) fn write(status: &DeliveryStatus<'_>) {
    tracing::info!(target: "delivery_status", "{status}");
}
