//! How metrics are declared and written. Each crate declares its own with [`declare_metrics!`]:
//! name, kind, unit, labels and help. A scrape has each crate add its values to a [`Page`].
//!
//! Names follow Prometheus' conventions: base units, and `_total` for counters. Values can be
//! summed over nodes unless the help says otherwise: only the leader reports a queue or a group.
//!
//! [`declare_metrics!`]: crate::declare_metrics

pub mod declare;
mod page;
mod panics;
mod requests;

pub use declare::{Declaration, Kind, Unit};
pub use page::{CONTENT_TYPE, Page};
pub use panics::Panics;
pub use requests::{Requests, Started};

crate::declare_metrics! {
    /// The metrics of requests and workers.
    METRICS;

    REQUESTS: Counter One ["operation", "status", "code"] "millrace_requests_total"
        "Requests answered, by operation, HTTP status and AWS error code, which is empty for a success. `Unknown` is an operation that was not recognised.";
    REQUEST_DURATION: Histogram Seconds ["operation"] "millrace_request_duration_seconds"
        "Time from a request's head to its answer, without the time in which a receive waited because there was no message.";
    RECEIVE_WAIT: Histogram Seconds [] "millrace_receive_wait_duration_seconds"
        "Time that receives waited for a message, of those that did.";
    REQUESTS_REFUSED: Counter One [] "millrace_requests_refused_total"
        "Requests that this node throttled for overload: too many requests, or too many bytes in request bodies and unwritten replies.";
    REQUESTS_IN_FLIGHT: Gauge One [] "millrace_requests_in_flight"
        "Requests being worked on, waiting receives included.";
    POLLS_WAITING: Gauge One [] "millrace_polls_waiting"
        "Receives that wait for a message at partitions that this node leads.";
    POLLS_MAX: Gauge One [] "millrace_polls_max"
        "Receives that may wait at this node at a time; more are refused.";
    CONNECTIONS: Gauge One [] "millrace_connections"
        "Open client connections.";
    CONNECTIONS_MAX: Gauge One [] "millrace_connections_max"
        "Client connections that may be open at a time; more wait to be accepted.";
    WORKER_PANICS: Counter One ["worker"] "millrace_worker_panics_total"
        "Panics of background workers, by worker. Each pauses that worker for one group, for up to a minute. The node keeps running.";
}
