//! Maps an endpoint's response status to a delivery outcome.

/// The result of one attempt to deliver to an HTTP(S) endpoint. A timeout or a broken connection
/// counts as [`DeliveryOutcome::Retry`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeliveryOutcome {
    /// The endpoint accepted the message.
    Delivered,
    /// The failure may be temporary. Follow the retry policy.
    Retry,
    /// The failure is permanent. Send the message to the dead-letter queue, if there is one.
    Rejected,
}

impl DeliveryOutcome {
    /// AWS documents that it retries 5xx and 429, and that other errors are permanent. Recordings
    /// show that it counts 3xx and the other 4xx as delivered. We follow the documentation, so that
    /// a dead-letter queue keeps the message.
    pub fn of_status(status: http::StatusCode) -> DeliveryOutcome {
        match status.as_u16() {
            200..=299 => DeliveryOutcome::Delivered,
            429 | 500..=599 => DeliveryOutcome::Retry,
            _ => DeliveryOutcome::Rejected,
        }
    }
}
