//! Calls over the simulated network. Like an SDK, the client retries under one invocation id after
//! server errors, throttling and timeouts.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use http_body_util::{BodyExt, Full};
use parking_lot::Mutex;
use turmoil::net::TcpStream;

use crate::history::{Call, Outcome, Recorder};
use crate::now::now;
use crate::rng::Rng;
use crate::services::{Answer, Client, Manner, Request};
use crate::world::Tiering;
use crate::world::names::{self, ADMIN_PORT, API_PORT};

use super::attempt::{Written, conclude, exchange};

/// How long a node may take to show its metrics.
const METRICS_MAX: Duration = Duration::from_secs(4);
const PAUSE_MS: u64 = 100;

/// Makes calls over the simulated network.
pub(super) struct Simulated {
    host: String,
    nodes: Vec<String>,
    rng: Mutex<Rng>,
    recorder: Arc<Recorder>,
    tiering: Option<Tiering>,
}

impl Client for Simulated {
    fn call_so<'a>(&'a self, manner: Manner, request: Request<'a>) -> Answer<'a, Outcome> {
        Box::pin(self.call(manner, request))
    }

    fn phase(&self, what: String) {
        self.recorder.under_way.phase(&self.host, what);
    }

    fn gauges(&self, node: u64) -> Answer<'_, Option<BTreeMap<String, f64>>> {
        Box::pin(self.metrics(node))
    }

    fn tiering(&self) -> Option<&Tiering> {
        self.tiering.as_ref()
    }
}

impl Simulated {
    /// The client on this host, who knows so many nodes.
    pub(super) fn new(
        host: String,
        nodes: u64,
        rng: Rng,
        recorder: Arc<Recorder>,
        tiering: Option<Tiering>,
    ) -> Simulated {
        Simulated {
            host,
            nodes: (1..=nodes).map(names::node).collect(),
            rng: Mutex::new(rng),
            recorder,
            tiering,
        }
    }

    async fn call(&self, manner: Manner, request: Request<'_>) -> Outcome {
        let invocation = format!("{:016x}{:016x}", self.draw(), self.draw());
        let written = Written::new(&request, invocation).listening(manner.listens);
        let Request { service, label, operation, input } = request;
        let wait = input["WaitTimeSeconds"].as_u64().unwrap_or(0);
        let limit = manner.limit + manner.listens + Duration::from_secs(wait);
        let began = now();
        let under_way = &self.recorder.under_way;
        let number = under_way.call(&self.host, service.resource(label), operation, &input, began);
        let mut attempts = 0;
        let outcome = loop {
            attempts += 1;
            let any = || self.rng.lock().pick(&self.nodes).clone();
            let node = manner.node.map_or_else(any, names::node);
            let reply = async {
                let stream = TcpStream::connect((&*node, API_PORT)).await?;
                written.send(stream, &format!("{node}:{API_PORT}"), attempts).await
            };
            let attempt = async {
                let reply = reply.await;
                if attempts <= manner.lost {
                    std::future::pending::<()>().await;
                }
                reply
            };
            let why = match conclude(limit, attempt).await {
                Ok(outcome) => break outcome,
                Err(why) => why,
            };
            if attempts == manner.attempts {
                break Outcome::Unknown(why);
            }
            let pause = (PAUSE_MS << attempts).min(manner.pause_max_ms);
            let pause = self.rng.lock().range(pause / 2..pause);
            tokio::time::sleep(Duration::from_millis(pause)).await;
        };
        under_way.ended(number);
        self.recorder.record(Call {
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
