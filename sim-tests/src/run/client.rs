//! The simulated host of a client, which runs one workload.

use std::sync::Arc;

use super::calls::SimulatedTransport;
use crate::history::CallRecorder;
use crate::rng::Rng;
use crate::scenario::{self, Scenario};
use crate::services::{WORKLOADS, WorkloadContext};
use crate::world::{SimTiering, names};

/// A host that runs one workload.
pub(super) struct ClientHost {
    this: scenario::ScenarioClient,
    scenario: Arc<Scenario>,
    recorder: Arc<CallRecorder>,
}

impl ClientHost {
    /// One of a scenario's.
    pub(super) fn new(
        this: scenario::ScenarioClient,
        scenario: Arc<Scenario>,
        recorder: Arc<CallRecorder>,
    ) -> ClientHost {
        ClientHost { this, scenario, recorder }
    }

    /// The host's software.
    pub(super) async fn work(self, tiering: Option<SimTiering>) -> turmoil::Result {
        let scenario::ScenarioClient { number, workload } = self.this;
        let workload = WORKLOADS[workload];
        let rng = Rng::new(self.scenario.seed).child(&format!("client {}", number));
        let host = names::client(number);
        let recorder = self.recorder.clone();
        let client = SimulatedTransport::new(
            host.clone(),
            self.scenario.nodes,
            rng.child("calls"),
            recorder,
            tiering,
        );
        let in_flight = &self.recorder.in_flight;
        in_flight.phase(&host, format!("{} works", workload.name));
        tokio::time::sleep(self.scenario.begin).await;
        let context = WorkloadContext {
            name: format!("{}-{}", workload.name, number),
            client: Arc::new(client),
            rng: rng.child(workload.name),
            setting: self.scenario.setting(),
        };
        (workload.run)(context)
            .await
            .map_err(|error| format!("{}, client {}: {error:#}", workload.name, number))?;
        in_flight.done(&host);
        Ok(())
    }
}
