//! The Prometheus metrics that a node serves to its operator.
//!
//! Each crate declares its own with [`declare_metrics!`]: name, kind, unit, labels and help. On a
//! scrape, each crate adds its current values to a [`MetricsPage`].
//!
//! Names follow Prometheus' conventions: base units, and `_total` for counters. Values can be
//! summed over nodes unless the help says otherwise: only the leader reports a queue or a group.
//!
//! [`declare_metrics!`]: crate::declare_metrics

pub mod declare;
mod page;
mod panics;
mod requests;

pub use declare::{DeclaredUnit, MetricDeclaration, MetricKind};
pub use page::{CONTENT_TYPE, MetricsPage};
pub use panics::WorkerPanics;
pub use requests::{InFlightRequest, RequestMetrics};

crate::declare_metrics! {
    /// The metrics of requests and workers.
    METRICS;

    REQUESTS: Counter One ["operation", "status", "code"] "millrace_requests_total"
        "Completed requests by operation, HTTP status and AWS error code. The code is empty on success. `Unknown` means an unrecognised operation.";
    REQUEST_DURATION: Histogram Seconds ["operation"] "millrace_request_duration_seconds"
        "Time from a request's headers to its response, excluding long-poll waits.";
    RECEIVE_WAIT: Histogram Seconds [] "millrace_receive_wait_duration_seconds"
        "Time that long polls waited for a message. Receives that did not wait are not counted.";
    REQUESTS_REJECTED: Counter One [] "millrace_requests_rejected_total"
        "Requests that this node throttled for overload: too many requests, too many bytes, or an account's limit of calls.";
    REQUESTS_IN_FLIGHT: Gauge One [] "millrace_requests_in_flight"
        "Requests in progress, including long polls.";
    POLLS_WAITING: Gauge One [] "millrace_polls_waiting"
        "Long polls waiting on partitions that this node leads.";
    POLLS_MAX: Gauge One [] "millrace_polls_max"
        "Limit on waiting long polls. Further receives are throttled.";
    CONNECTIONS: Gauge One [] "millrace_connections"
        "Open client connections.";
    CONNECTIONS_MAX: Gauge One [] "millrace_connections_max"
        "Limit on client connections. Further connections wait to be accepted.";
    ACCESS_DENIED: Counter One ["service", "reason"] "millrace_access_denied_total"
        "Requests and deliveries that were denied, or that audit mode would deny. The reason is unsigned, unknown_key, signature, expired or policy.";
    AUDIT_DROPPED: Counter One [] "millrace_audit_log_dropped_total"
        "Lines that are missing from the audit log, because writing it failed or was too slow, or because unsigned calls exceeded their rate.";
    WORKER_PANICS: Counter One ["worker"] "millrace_worker_panics_total"
        "Panics of background workers, by worker. Each pauses that worker for one group, for up to a minute. The node keeps running.";
}
