//! `millrace dev --demo`: a shop that keeps the cluster busy, with a few faults to find.
//!
//! The shop is an ordinary client of the API. Its jobs are futures in this process, so it leaves no
//! process behind. It retries no send, so each acknowledgement stands for exactly one message.

use std::sync::Arc;
use std::time::Duration;

use api_wire::types::AccountId;
use bytes::Bytes;
use node_client::api::ServiceApi;
use node_client::{ApiConnection, ApiTarget, ServiceError, with_timeout};
use parking_lot::Mutex;
use raft::env::Env;
use serde_json::Value;
use tokio::time::sleep;

use super::setup::DevSetup;
use crate::settings::access::AccessFlags;

mod audit;
mod install;
mod jobs;
mod ledger;

use jobs::DemoJob;
pub(super) use ledger::OrderLedger;

const REGION: &str = "us-east-1";
const ORDERS: &str = "shop-orders";
const PACKING: &str = "shop-packing";
const PAYMENTS: &str = "shop-payments.fifo";
const SHIPPING: &str = "shop-shipping";
const SHIPPING_DEAD: &str = "shop-shipping-dlq";
const PACKERS: &str = "shop-packers";
const CAMERA: &str = "shop-door";
/// The most workers of the scaling group.
const PACKERS_MAX: usize = 4;
/// The camera sends the same clip again and again. It is one fragment.
const CLIP_SECONDS: u64 = 2;
const RETRY_PAUSE: Duration = Duration::from_secs(1);

pub(super) struct DemoShop {
    env: Env,
    endpoint: String,
    access: AccessFlags,
    ledger: Arc<Mutex<OrderLedger>>,
    /// The instances that the scaling group wants.
    packers: Mutex<Vec<Value>>,
    clip: Option<Bytes>,
}

/// A connection whose calls have a timeout and a single attempt.
struct Client(ApiConnection);

impl DemoShop {
    /// Creates the shop's resources, and starts a new count. Also returns lines for the banner.
    pub(super) async fn open(
        setup: &DevSetup,
        ledger: Arc<Mutex<OrderLedger>>,
    ) -> anyhow::Result<(DemoShop, String)> {
        let (env, access) = (setup.env.clone(), setup.dev.shared.access.clone());
        *ledger.lock() = OrderLedger::new(&env);
        let (endpoint, packers) = (setup.endpoint(), Mutex::default());
        let mut shop = DemoShop { env, endpoint, access, ledger, packers, clip: None };
        let banner = install::all(&mut shop, setup).await?;
        Ok((shop, banner))
    }

    /// Works until it is dropped.
    pub(super) async fn run(self) {
        let jobs = DemoJob::all(self.clip.clone()).map(|job| self.repeat(job));
        futures::future::join_all(jobs).await;
    }

    /// Outages are part of the tour, so only other errors are worth a warning.
    async fn repeat(&self, mut job: DemoJob) {
        let mut last_code = String::new();
        loop {
            let Err(error) = self.work(&mut job).await;
            match error.downcast_ref::<ServiceError>() {
                Some(rejection) if !rejection.is_transient() && rejection.code != last_code => {
                    last_code.clone_from(&rejection.code);
                    tracing::warn!("a call of the shop was rejected; a reset mends it: {error:#}");
                }
                _ => tracing::debug!("a call of the shop failed: {error:#}"),
            }
            sleep(RETRY_PAUSE).await;
        }
    }

    async fn work(&self, job: &mut DemoJob) -> anyhow::Result<std::convert::Infallible> {
        let connection = ApiTarget::at(self.endpoint.parse()?).connect(&self.env).await?;
        let mut client = Client(self.signed(connection)?);
        loop {
            sleep(job.step(self, &mut client).await?).await;
        }
    }

    /// The key is read for each connection, because it may be rotated.
    fn signed(&self, mut connection: ApiConnection) -> anyhow::Result<ApiConnection> {
        let (id, secret) = self.access.root_key()?;
        connection.sign_with(&id, &secret);
        Ok(connection)
    }

    fn queue_url(&self, name: &str) -> String {
        format!("{}/{}/{name}", self.endpoint, AccountId::default_account().as_str())
    }
}

impl Client {
    async fn call(
        &mut self,
        api: ServiceApi,
        operation: &str,
        input: Value,
    ) -> anyhow::Result<Value> {
        with_timeout(self.0.invoke(api, operation, &input)).await
    }

    /// Calls an operation that has its own path, and returns the response's text.
    async fn send(
        &mut self,
        service: &str,
        request: http::request::Builder,
        body: Bytes,
    ) -> anyhow::Result<String> {
        let response = with_timeout(self.0.send(service, request, body)).await?;
        Ok(String::from_utf8_lossy(&response).into_owned())
    }
}

fn arn(service: &str, resource: &str) -> String {
    format!("arn:aws:{service}:{REGION}:{}:{resource}", AccountId::default_account().as_str())
}
