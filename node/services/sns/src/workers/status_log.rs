//! The delivery status log. AWS writes it to CloudWatch for topics that enable it. A node writes
//! the same lines to its own log.

use api_sns::delivery_status::DeliveryStatus;

/// Writes a line.
pub(crate) fn write(status: &DeliveryStatus<'_>) {
    tracing::info!(target: "delivery_status", "{status}");
}
