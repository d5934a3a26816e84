//! The client through which workloads make calls.

use std::collections::BTreeMap;
use std::pin::Pin;
use std::time::Duration;

use serde_json::Value;

use super::Service;
use crate::history::Outcome;
use crate::world::Tiering;

/// Makes calls and has them recorded. Simulated hosts do it over the simulated network; whoever
/// does it otherwise can run the same workloads on a real cluster.
pub trait Client {
    /// Makes a request, and repeats it as the manner says.
    fn call_so<'a>(&'a self, manner: Manner, request: Request<'a>) -> Answer<'a, Outcome>;

    /// Says what the workload is doing, for a run that hangs.
    fn phase(&self, what: String);

    /// The metrics of a node that have no labels, by name; none if it does not answer.
    fn gauges(&self, node: u64) -> Answer<'_, Option<BTreeMap<String, f64>>>;

    /// The clocks, disks and bucket of a simulated cluster with tiered storage.
    fn tiering(&self) -> Option<&Tiering> {
        None
    }
}

/// One call that a client makes.
pub struct Request<'a> {
    /// The service that it is for.
    pub service: &'static Service,
    /// What the history calls the resource.
    pub label: &'a str,
    /// The operation.
    pub operation: &'static str,
    /// Its input.
    pub input: Value,
}

/// What comes of a call.
pub type Answer<'a, T> = Pin<Box<dyn Future<Output = T> + 'a>>;

/// How a client goes about a call.
#[derive(Clone, Copy, Debug)]
pub struct Manner {
    /// Whom it asks; any node at each attempt, if it is none in particular.
    pub node: Option<u64>,
    /// How often it asks.
    pub attempts: usize,
    /// How long one attempt may take, beyond the time that a receive waits or a client listens.
    pub limit: Duration,
    /// How long it pauses between two attempts at most.
    pub pause_max_ms: u64,
    /// How long it listens to a reply that is a stream of events.
    pub listens: Duration,
    /// The replies to so many first attempts are lost: it waits for them as long as it may. Only in
    /// simulation.
    pub lost: usize,
}

impl Manner {
    /// As an SDK does by default.
    pub const PATIENT: Manner = Manner {
        node: None,
        attempts: 6,
        limit: Duration::from_secs(4),
        pause_max_ms: 20_000,
        listens: Duration::ZERO,
        lost: 0,
    };
}
