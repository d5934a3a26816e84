//! Calls over the simulated network. Like an SDK, the client retries under one invocation id after
//! server errors, throttling and timeouts.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use http_body_util::{BodyExt, Full};
use parking_lot::Mutex;
use turmoil::net::TcpStream;

use crate::history::{CallOutcome, CallRecorder, RecordedCall};
use crate::now::now;
use crate::rng::Rng;
use crate::services::{CallStyle, ClientAnswer, ClientRequest, WorkloadClient};
use crate::world::SimTiering;
use crate::world::names::{self, ADMIN_PORT, API_PORT};

use super::attempt::{EncodedCall, conclude, exchange};

/// How long a node may take to show its metrics.
const METRICS_MAX: Duration = Duration::from_secs(4);
const PAUSE_MS: u64 = 100;

/// Makes calls over the simulated network.
pub(super) struct SimulatedTransport {
    host: String,
    nodes: Vec<String>,
    rng: Mutex<Rng>,
    recorder: Arc<CallRecorder>,
    tiering: Option<SimTiering>,
}

impl WorkloadClient for SimulatedTransport {
    fn call_with<'a>(
        &'a self,
        style: CallStyle,
        request: ClientRequest<'a>,
    ) -> ClientAnswer<'a, CallOutcome> {
        Box::pin(self.call(style, request))
    }

    fn phase(&self, description: String) {
        self.recorder.in_flight.phase(&self.host, description);
    }

    fn gauges(&self, node: u64) -> ClientAnswer<'_, Option<BTreeMap<String, f64>>> {
        Box::pin(self.metrics(node))
    }

    fn tiering(&self) -> Option<&SimTiering> {
        self.tiering.as_ref()
    }
}

impl SimulatedTransport {
    /// The client on this host, who knows so many nodes.
    pub(super) fn new(
        host: String,
        nodes: u64,
        rng: Rng,
        recorder: Arc<CallRecorder>,
        tiering: Option<SimTiering>,
    ) -> SimulatedTransport {
        SimulatedTransport {
            host,
            nodes: (1..=nodes).map(names::node).collect(),
            rng: Mutex::new(rng),
            recorder,
            tiering,
        }
    }

    async fn call(&self, style: CallStyle, request: ClientRequest<'_>) -> CallOutcome {
        let invocation = format!("{:016x}{:016x}", self.draw(), self.draw());
        let written = EncodedCall::new(&request, invocation).listening(style.listen_time);
        let ClientRequest { service, label, operation, input } = request;
        let wait = input["WaitTimeSeconds"].as_u64().unwrap_or(0);
        let limit = style.timeout + style.listen_time + Duration::from_secs(wait);
        let began = now();
        let in_flight = &self.recorder.in_flight;
        let number = in_flight.call(&self.host, service.resource(label), operation, &input, began);
        let mut attempts = 0;
        let outcome = loop {
            attempts += 1;
            let any = || self.rng.lock().pick(&self.nodes).clone();
            let node = style.node.map_or_else(any, names::node);
            let reply = async {
                let stream = TcpStream::connect((&*node, API_PORT)).await?;
                written.send(stream, &format!("{node}:{API_PORT}"), attempts).await
            };
            let attempt = async {
                let reply = reply.await;
                if attempts <= style.lost_replies {
                    std::future::pending::<()>().await;
                }
                reply
            };
            let error = match conclude(limit, attempt).await {
                Ok(outcome) => break outcome,
                Err(error) => error,
            };
            if attempts == style.attempts {
                break CallOutcome::Unknown(error);
            }
            let pause = (PAUSE_MS << attempts).min(style.pause_max_ms);
            let pause = self.rng.lock().range(pause / 2..pause);
            tokio::time::sleep(Duration::from_millis(pause)).await;
        };
        in_flight.ended(number);
        self.recorder.record(RecordedCall {
            number: 0,
            client: self.host.clone(),
            resource: service.resource(label),
            operation,
            began,
            ended: now(),
            attempts,
            input,
            outcome: outcome.clone(),
        });
        outcome
    }

    async fn metrics(&self, node: u64) -> Option<BTreeMap<String, f64>> {
        let node = names::node(node);
        let request = http::Request::get("/metrics").header("host", &node);
        let request = request.body(Full::default()).ok()?;
        let exchange = async {
            let stream = TcpStream::connect((&*node, ADMIN_PORT)).await?;
            let reply = exchange(stream, request).await?;
            anyhow::Ok(reply.into_body().collect().await?.to_bytes())
        };
        let text = tokio::time::timeout(METRICS_MAX, exchange).await.ok()?.ok()?;
        let text = String::from_utf8_lossy(&text).into_owned();
        let lines = text.lines().filter_map(|line| line.split_once(' '));
        Some(
            lines
                .filter_map(|(name, value)| Some((name.to_owned(), value.parse().ok()?)))
                .collect(),
        )
    }

    fn draw(&self) -> u64 {
        self.rng.lock().next()
    }
}
