//! Counters and backlogs for each delivery stream. A node reports the partitions that it leads.

use std::collections::BTreeMap;
use std::time::Duration;

use node_core::metrics::MetricsPage;
use node_core::service::Backend;
use parking_lot::Mutex;
use raft::command::catalog::ResourceKey;
use raft::machine::MachineKind;

use crate::view::DeliveryStreamView;

node_core::declare_metrics! {
    /// The metrics of Firehose.
    METRICS;

    RECORDS_IN: Counter One ["account", "region", "stream"] "millrace_firehose_records_in_total"
        "Records from all sources, including retries (CloudWatch: IncomingRecords).";
    DELIVERED: Counter One ["account", "region", "stream"] "millrace_firehose_records_delivered_total"
        "Records that reached the destination (CloudWatch: DeliveryToS3.Records).";
    FAILED: Counter One ["account", "region", "stream"] "millrace_firehose_records_failed_total"
        "Records that went to the error prefix, or that an endpoint rejected as too large.";
    EXPIRED: Counter One ["account", "region", "stream"] "millrace_firehose_records_expired_total"
        "Records dropped because they could not be delivered within the retention, or were lost.";
    FAILURES: Counter One ["account", "region", "stream"] "millrace_firehose_failures_total"
        "Failed attempts to read the source or to deliver.";
    BACKLOG: Gauge Bytes ["account", "region", "stream"] "millrace_firehose_backlog_bytes"
        "Bytes of buffered records. Take the sum over nodes.";
    OLDEST: Gauge Seconds ["account", "region", "stream"] "millrace_firehose_oldest_record_age_seconds"
        "Age of the oldest buffered record (CloudWatch: DeliveryToS3.DataFreshness). Take the maximum over nodes.";
}

/// The most streams with series. Those with the oldest records come first.
const STREAMS_MAX: usize = 1_000;

/// This node's numbers for one stream.
#[derive(Clone, Copy, Default)]
pub(crate) struct StreamTotals {
    pub(crate) records_in: u64,
    pub(crate) delivered: u64,
    pub(crate) failed: u64,
    pub(crate) expired: u64,
    pub(crate) failures: u64,
    backlog_bytes: u64,
    age_ms: u64,
}

/// The counters of all streams that this node has served.
#[derive(Default)]
pub(crate) struct FirehoseTotals(Mutex<BTreeMap<ResourceKey, StreamTotals>>);

impl FirehoseTotals {
    /// Updates a stream's counters.
    pub(crate) fn count(&self, stream: &DeliveryStreamView, count: impl FnOnce(&mut StreamTotals)) {
        let key = stream.view.record.key.clone().unwrap_or_default();
        count(self.0.lock().entry(key).or_default());
    }

    /// Writes the numbers of existing streams to `page`, and drops the others.
    pub(crate) fn collect(&self, backend: &Backend, page: &mut MetricsPage) {
        let catalog = &backend.catalog;
        self.0.lock().retain(|key, _| catalog.read(|c| c.resource(key).is_some()));
        let mut streams = self.0.lock().clone();
        for group in backend.groups.list() {
            if group.kind() == MachineKind::Shard
                && group.leadership().leads
                && let Some((buffer, now)) =
                    group.replica().read(|m| Some((m.as_shard()?.buffer()?.clone(), group.time(m))))
                && let Some(key) = catalog.read(|c| c.group(group.id())?.resource.clone())
            {
                let totals = streams.entry(key).or_default();
                for (_, cursor) in buffer.pending() {
                    totals.backlog_bytes += cursor.bytes;
                    totals.age_ms = totals.age_ms.max(now.0.saturating_sub(cursor.oldest_ms));
                }
            }
        }
        let mut streams = Vec::from_iter(streams);
        streams.sort_by_key(|(_, totals)| std::cmp::Reverse(totals.age_ms));
        for (key, totals) in streams.iter().take(STREAMS_MAX) {
            let labels = || [&key.account, &key.region, &key.name].map(|text| text.clone().into());
            page.counter(&RECORDS_IN, labels(), totals.records_in);
            page.counter(&DELIVERED, labels(), totals.delivered);
            page.counter(&FAILED, labels(), totals.failed);
            page.counter(&EXPIRED, labels(), totals.expired);
            page.counter(&FAILURES, labels(), totals.failures);
            page.gauge(&BACKLOG, labels(), totals.backlog_bytes);
            page.gauge(&OLDEST, labels(), Duration::from_millis(totals.age_ms));
        }
    }
}
