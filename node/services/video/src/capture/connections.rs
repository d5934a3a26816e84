//! Bounds a node's `PutMedia` connections, and counts what they bring.

use std::collections::BTreeMap;
use std::sync::Arc;

use api_video::specs;
use api_wire::error::ApiError;
use node_core::metrics::MetricsPage;
use node_core::service::Backend;
use parking_lot::Mutex;

use crate::{Result, metrics};

const CONNECTIONS_MAX: u64 = 1_024;
/// A connection holds up to 2 MiB: its read buffer, its header, and one part with its command. All
/// together get a quarter of the node's memory.
const MEMORY_BYTES_PER_CONNECTION: u64 = 8 << 20;
/// One camera's credentials must not be enough to lock out the others.
const CONNECTIONS_PER_STREAM_MAX: u64 = 8;

pub(crate) struct CaptureConnections {
    max: u64,
    counts: Arc<Mutex<Counts>>,
}

#[derive(Default)]
struct Counts {
    /// By the stream's ARN.
    open: BTreeMap<String, u64>,
    fragments: u64,
    resent: u64,
    bytes: u64,
    errors: BTreeMap<&'static str, u64>,
}

/// An open connection.
pub(super) struct CaptureConnection {
    arn: String,
    counts: Arc<Mutex<Counts>>,
}

impl CaptureConnections {
    pub(crate) fn new(backend: &Backend) -> CaptureConnections {
        let memory_bytes = backend.env.host.memory_limit().unwrap_or(u64::MAX);
        CaptureConnections {
            max: (memory_bytes / MEMORY_BYTES_PER_CONNECTION)
                .clamp(CONNECTIONS_PER_STREAM_MAX, CONNECTIONS_MAX),
            counts: Arc::default(),
        }
    }

    pub(super) fn open(&self, arn: &str) -> Result<CaptureConnection> {
        let open = &mut self.counts.lock().open;
        if open.values().sum::<u64>() >= self.max
            || open.get(arn) == Some(&CONNECTIONS_PER_STREAM_MAX)
        {
            let message = format!(
                "This node accepts {} PutMedia connections, and {CONNECTIONS_PER_STREAM_MAX} for one stream.",
                self.max
            );
            return Err(ApiError::new(&specs::CONNECTION_LIMIT_EXCEEDED, message));
        }
        *open.entry(arn.to_owned()).or_default() += 1;
        Ok(CaptureConnection { arn: arn.to_owned(), counts: self.counts.clone() })
    }

    pub(crate) fn collect(&self, page: &mut MetricsPage) {
        let counts = self.counts.lock();
        page.gauge(&metrics::PRODUCERS, [], counts.open.values().sum::<u64>());
        page.counter(&metrics::FRAGMENTS_RECEIVED, [], counts.fragments);
        page.counter(&metrics::FRAGMENTS_RESENT, [], counts.resent);
        page.counter(&metrics::BYTES_RECEIVED, [], counts.bytes);
        for (code, count) in &counts.errors {
            page.counter(&metrics::PRODUCER_ERRORS, [(*code).into()], *count);
        }
    }
}

impl CaptureConnection {
    pub(super) fn count_fragment(&self, bytes: u64, is_resend: bool) {
        let mut counts = self.counts.lock();
        counts.fragments += 1;
        counts.resent += u64::from(is_resend);
        counts.bytes += bytes;
    }

    pub(super) fn count_error(&self, code: &'static str) {
        *self.counts.lock().errors.entry(code).or_default() += 1;
    }
}

impl Drop for CaptureConnection {
    fn drop(&mut self) {
        let open = &mut self.counts.lock().open;
        if let Some((arn, count @ 2..)) = open.remove_entry(&self.arn) {
            open.insert(arn, count - 1);
        }
    }
}
