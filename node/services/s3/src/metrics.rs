//! The metrics of S3.

use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};

use node_core::metrics::MetricsPage;

node_core::declare_metrics! {
    /// The metrics about S3.
    METRICS;

    TRANSFER_SLOTS: Gauge One [] "millrace_s3_transfer_slots_used"
        "Slots that S3 requests hold, out of 256. A form upload takes up to 8, others take 1.";
    EVENTS_DELIVERED: Counter One [] "millrace_s3_events_delivered_total"
        "S3 events that this node has delivered to queues and topics.";
    EVENTS_DROPPED: Counter One [] "millrace_s3_events_dropped_total"
        "S3 events whose destination was missing or rejected them. The log names the reason.";
    EVENTS_WAITING: Gauge One [] "millrace_s3_events_waiting"
        "Undelivered S3 events and unfinished writes in the groups that this node leads.";
}

/// Counts of events since the node started.
#[derive(Default)]
pub(crate) struct EventTotals {
    delivered: AtomicUsize,
    dropped: AtomicUsize,
}

impl EventTotals {
    pub(crate) fn count(&self, delivered: usize, dropped: usize) {
        self.delivered.fetch_add(delivered, Relaxed);
        self.dropped.fetch_add(dropped, Relaxed);
    }

    pub(crate) fn collect(&self, waiting: usize, page: &mut MetricsPage) {
        page.counter(&EVENTS_DELIVERED, [], self.delivered.load(Relaxed) as u64);
        page.counter(&EVENTS_DROPPED, [], self.dropped.load(Relaxed) as u64);
        page.gauge(&EVENTS_WAITING, [], waiting);
    }
}
