//! The client through which workloads make calls.

use std::collections::BTreeMap;
use std::pin::Pin;
use std::time::Duration;

use serde_json::Value;

use super::SimService;
use crate::history::CallOutcome;
use crate::world::SimTiering;

/// Makes calls and has them recorded. Simulated hosts do it over the simulated network; whoever
/// does it otherwise can run the same workloads on a real cluster.
pub trait WorkloadClient {
    /// Makes a request, and repeats it as the manner says.
    fn call_with<'a>(
        &'a self,
        style: CallStyle,
        request: ClientRequest<'a>,
    ) -> ClientAnswer<'a, CallOutcome>;

    /// Says what the workload is doing, for a run that hangs.
    fn phase(&self, description: String);

    /// The metrics of a node that have no labels, by name; none if it does not answer.
    fn gauges(&self, node: u64) -> ClientAnswer<'_, Option<BTreeMap<String, f64>>>;

    /// The clocks, disks and bucket of a simulated cluster with tiered storage.
    fn tiering(&self) -> Option<&SimTiering> {
        None
    }
}

/// One call that a client makes.
pub struct ClientRequest<'a> {
    /// The service that it is for.
    pub service: &'static SimService,
    /// What the history calls the resource.
    pub label: &'a str,
    /// The operation.
    pub operation: &'static str,
    /// Its input.
    pub input: Value,
}

/// What comes of a call.
pub type ClientAnswer<'a, T> = Pin<Box<dyn Future<Output = T> + 'a>>;

/// How a client goes about a call.
#[derive(Clone, Copy, Debug)]
pub struct CallStyle {
    /// Whom it asks; any node at each attempt, if it is none in particular.
    pub node: Option<u64>,
    /// How often it asks.
    pub attempts: usize,
    /// How long one attempt may take, beyond the time that a receive waits or a client listens.
    pub timeout: Duration,
    /// How long it pauses between two attempts at most.
    pub pause_max_ms: u64,
    /// How long it listens to a reply that is a stream of events.
    pub listen_time: Duration,
    /// The replies to so many first attempts are lost: it waits for them as long as it may. Only in
    /// simulation.
    pub lost_replies: usize,
}

impl CallStyle {
    /// As an SDK does by default.
    pub const SDK_DEFAULT: CallStyle = CallStyle {
        node: None,
        attempts: 6,
        timeout: Duration::from_secs(4),
        pause_max_ms: 20_000,
        listen_time: Duration::ZERO,
        lost_replies: 0,
    };
}
