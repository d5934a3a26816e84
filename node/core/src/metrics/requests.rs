//! The Prometheus metrics of API requests: counts, outcomes and durations by operation. The
//! frontend updates them for every request, so they must be cheap.
//!
//! A request costs one lookup among a few dozen operations and four atomic additions. Only failures
//! take an extra lock.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, AtomicU64, Ordering};
use std::time::Duration;

use parking_lot::{Mutex, RwLock};
use raft::histogram::Histogram;

use super::page::MetricsPage;
use super::{
    CONNECTIONS, CONNECTIONS_MAX, POLLS_MAX, RECEIVE_WAIT, REQUEST_DURATION, REQUESTS,
    REQUESTS_IN_FLIGHT, REQUESTS_REJECTED,
};

/// The limit on distinct operations, and on failure kinds per operation. Services have fewer; the
/// limit bounds the number of series regardless.
const KINDS_MAX: usize = 128;
/// The label for everything beyond the limit.
const OTHER: &str = "Other";

/// Request durations, in buckets from 50 µs to 26 s.
type Durations = Histogram<50_000, 21>;
/// Long-poll waits, in buckets from 1 ms to 33 s.
type Waits = Histogram<1_000_000, 17>;

/// The metrics that are updated as requests happen. All others are read at scrape time.
#[derive(Default)]
pub struct RequestMetrics {
    operations: RwLock<BTreeMap<&'static str, Arc<OperationMetrics>>>,
    waits: Waits,
    rejected: AtomicU64,
    /// Throttled requests by operation since [`RequestMetrics::take_throttled`] was last called.
    throttled: parking_lot::Mutex<BTreeMap<&'static str, u64>>,
    connections: AtomicI64,
    in_flight: AtomicU64,
}

#[derive(Default)]
struct OperationMetrics {
    durations: Durations,
    /// Successes with status 200. They are the common case, and need no lock.
    succeeded: AtomicU64,
    /// All other outcomes, by status and code.
    others: Mutex<BTreeMap<(u16, &'static str), u64>>,
}

impl RequestMetrics {
    /// Counts a request as in flight until the returned [`InFlightRequest`] is dropped.
    pub fn started(&self) -> InFlightRequest<'_> {
        self.in_flight.fetch_add(1, Ordering::AcqRel);
        InFlightRequest(self)
    }

    /// The number of requests in progress.
    pub fn in_flight(&self) -> u64 {
        self.in_flight.load(Ordering::Acquire)
    }

    /// Records a response with its HTTP status and, on failure, its AWS error code. `waited` is the
    /// part of its duration spent waiting for a message.
    pub fn answered(
        &self,
        operation: &'static str,
        status: u16,
        code: Option<&'static str>,
        took: Duration,
        waited: Duration,
    ) {
        if code.is_some_and(is_throttling) {
            *self.throttled.lock().entry(operation).or_default() += 1;
        }
        let known = self.operations.read().get(operation).cloned();
        let operation = known.unwrap_or_else(|| self.new_operation(operation));
        operation.durations.count_time(took.saturating_sub(waited));
        if !waited.is_zero() {
            self.waits.count_time(waited);
        }
        match code {
            None if status == 200 => drop(operation.succeeded.fetch_add(1, Ordering::Relaxed)),
            code => operation.count_other(status, code.unwrap_or_default()),
        }
    }

    /// Returns the number of requests throttled since the last call, by operation.
    pub fn take_throttled(&self) -> BTreeMap<&'static str, u64> {
        std::mem::take(&mut self.throttled.lock())
    }

    fn new_operation(&self, name: &'static str) -> Arc<OperationMetrics> {
        let mut operations = self.operations.write();
        let is_known = operations.contains_key(name);
        let name = if is_known || operations.len() < KINDS_MAX { name } else { OTHER };
        operations.entry(name).or_default().clone()
    }

    /// Counts a request that was rejected because the node was overloaded.
    pub fn rejected(&self) {
        self.rejected.fetch_add(1, Ordering::Relaxed);
    }

    /// Adjusts the number of open client connections.
    pub(crate) fn connections_changed(&self, by: i64) {
        self.connections.fetch_add(by, Ordering::Relaxed);
    }

    /// Adds the requests' metrics to a page.
    pub fn collect(&self, connections_max: usize, polls_max: usize, page: &mut MetricsPage) {
        for (name, operation) in self.operations.read().iter() {
            let mut answered = |status: u16, code: &'static str, count: u64| {
                page.counter(
                    &REQUESTS,
                    [(*name).into(), status.to_string().into(), code.into()],
                    count,
                );
            };
            answered(200, "", operation.succeeded.load(Ordering::Relaxed));
            for ((status, code), count) in operation.others.lock().iter() {
                answered(*status, code, *count);
            }
            page.histogram(&REQUEST_DURATION, [(*name).into()], &operation.durations.snapshot());
        }
        page.histogram(&RECEIVE_WAIT, [], &self.waits.snapshot());
        page.counter(&REQUESTS_REJECTED, [], self.rejected.load(Ordering::Relaxed));
        page.gauge(&REQUESTS_IN_FLIGHT, [], self.in_flight());
        let connections = self.connections.load(Ordering::Relaxed);
        page.gauge(&CONNECTIONS, [], u64::try_from(connections).unwrap_or(0));
        page.gauge(&CONNECTIONS_MAX, [], connections_max);
        page.gauge(&POLLS_MAX, [], polls_max);
    }
}

impl OperationMetrics {
    fn count_other(&self, status: u16, code: &'static str) {
        let mut others = self.others.lock();
        let is_known = others.contains_key(&(status, code));
        let kind = if is_known || others.len() < KINDS_MAX { (status, code) } else { (0, OTHER) };
        *others.entry(kind).or_default() += 1;
    }
}

/// A request in progress.
pub struct InFlightRequest<'a>(&'a RequestMetrics);

impl Drop for InFlightRequest<'_> {
    fn drop(&mut self) {
        self.0.in_flight.fetch_sub(1, Ordering::AcqRel);
    }
}

/// Each service has its own error code for throttling, such as `RequestThrottled`.
fn is_throttling(code: &str) -> bool {
    code.contains("Throttl") || code.contains("ThroughputExceeded") || code == "SlowDown"
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::metrics::METRICS;

    const WORK: Duration = Duration::from_millis(2);

    fn page(requests: &RequestMetrics) -> MetricsPage {
        let mut page = MetricsPage::new(METRICS);
        requests.collect(20_000, 50_000, &mut page);
        page
    }

    #[test]
    fn requests_are_counted_by_how_they_end() {
        let requests = RequestMetrics::default();
        for _ in 0..3 {
            requests.answered("SendMessage", 200, None, WORK, Duration::ZERO);
        }
        requests.answered("SendMessage", 400, Some("QueueDoesNotExist"), WORK, Duration::ZERO);
        requests.answered("Unknown", 400, Some("InvalidAction"), WORK, Duration::ZERO);
        assert_eq!(
            page(&requests).lines(&REQUESTS),
            [
                "{operation=\"SendMessage\",status=\"200\",code=\"\"} 3",
                "{operation=\"SendMessage\",status=\"400\",code=\"QueueDoesNotExist\"} 1",
                "{operation=\"Unknown\",status=\"200\",code=\"\"} 0",
                "{operation=\"Unknown\",status=\"400\",code=\"InvalidAction\"} 1",
            ]
        );
    }

    #[test]
    fn waiting_is_no_work() {
        let requests = RequestMetrics::default();
        let waited = Duration::from_secs(20);
        requests.answered("ReceiveMessage", 200, None, waited + WORK, waited);
        requests.answered("ReceiveMessage", 200, None, WORK, Duration::ZERO);
        let work = page(&requests).lines(&REQUEST_DURATION);
        assert_eq!(work[0], "_sum{operation=\"ReceiveMessage\"} 0.004");
        assert!(
            work.contains(&"_bucket{le=\"0.0032\",operation=\"ReceiveMessage\"} 2".to_owned()),
            "{work:?}"
        );
        let waits = page(&requests).lines(&RECEIVE_WAIT);
        assert_eq!(waits[..2], ["_sum 20.0", "_count 1"]);
    }

    #[test]
    fn the_number_of_lines_is_bounded() {
        let requests = RequestMetrics::default();
        for status in 0..1_000 {
            requests.answered("SendMessage", 1_000 + status, Some("Odd"), WORK, Duration::ZERO);
        }
        let name =
            |n: usize| -> &'static str { Box::leak(format!("Operation{n}").into_boxed_str()) };
        for n in 0..1_000 {
            requests.answered(name(n), 200, None, WORK, Duration::ZERO);
        }
        assert!(requests.operations.read().len() <= KINDS_MAX + 1);
        let lines = page(&requests).lines(&REQUESTS);
        assert!(lines.len() < 3 * KINDS_MAX, "{}", lines.len());
        assert!(lines.iter().any(|line| line.starts_with("{operation=\"Other\",status=\"200\"")));
    }

    #[test]
    fn what_is_under_way_is_known() {
        let requests = RequestMetrics::default();
        let started = (requests.started(), requests.started());
        requests.connections_changed(2);
        requests.connections_changed(-1);
        requests.rejected();
        let lines = |metric| page(&requests).lines(metric);
        assert_eq!(lines(&REQUESTS_IN_FLIGHT), ["2"]);
        assert_eq!(lines(&CONNECTIONS)[0], "1");
        assert_eq!(page(&requests).lines(&REQUESTS_REJECTED), ["1"]);
        drop(started);
        assert_eq!(requests.in_flight(), 0);
    }
}
