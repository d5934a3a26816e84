//! The simulated host of a client, which runs one workload.

use std::sync::Arc;

use super::calls::Simulated;
use crate::history::Recorder;
use crate::rng::Rng;
use crate::scenario::{self, Scenario};
use crate::services::{Context, WORKLOADS};
use crate::world::{Tiering, names};

/// A host that runs one workload.
pub(super) struct Host {
    this: scenario::Client,
    scenario: Arc<Scenario>,
    recorder: Arc<Recorder>,
}

impl Host {
    /// One of a scenario's.
    pub(super) fn new(
        this: scenario::Client,
        scenario: Arc<Scenario>,
        recorder: Arc<Recorder>,
    ) -> Host {
        Host { this, scenario, recorder }
    }

    /// The host's software.
    pub(super) async fn work(self, tiering: Option<Tiering>) -> turmoil::Result {
        let scenario::Client { number, workload } = self.this;
        let workload = WORKLOADS[workload];
        let rng = Rng::new(self.scenario.seed).child(&format!("client {}", number));
        let host = names::client(number);
        let recorder = self.recorder.clone();
        let client = Simulated::new(
            host.clone(),
            self.scenario.nodes,
            rng.child("calls"),
            recorder,
            tiering,
        );
        let under_way = &self.recorder.under_way;
        under_way.phase(&host, format!("{} works", workload.name));
        tokio::time::sleep(self.scenario.begin).await;
        let context = Context {
            name: format!("{}-{}", workload.name, number),
            client: Arc::new(client),
            rng: rng.child(workload.name),
            setting: self.scenario.setting(),
        };
        (workload.run)(context)
            .await
            .map_err(|error| format!("{}, client {}: {error:#}", workload.name, number))?;
        under_way.done(&host);
        Ok(())
    }
}
