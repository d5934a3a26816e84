//! Starts, stops and resets the nodes of `dev`, one change at a time.
//!
//! A reset stops all nodes, deletes their files and bootstraps a new cluster. So no service can
//! leave anything behind.

use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use futures::FutureExt;
use http::StatusCode;
use node_cli::resources::ResourceFile;
use node_client::ApiTarget;
use node_cluster::NodeHandle;
use node_runner::failover::KeySource;
use tokio::sync::mpsc;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use super::demo::DemoShop;
use super::routes::{DevChange, DevFailure, DevRequest, DevRoutes};
use super::setup::DevSetup;
use super::{NODES, wait_until};
use crate::ServicesConfig;

/// How long a node that was stopped may take to serve again.
const START_TIMEOUT: Duration = Duration::from_secs(60);

pub(super) struct DevCluster<'a> {
    setup: &'a DevSetup,
    init: Option<ResourceFile>,
    routes: &'a DevRoutes,
    /// Ends `dev`. A node that fails cancels it.
    stop: CancellationToken,
    services: Arc<ServicesConfig>,
    threads: [Option<JoinHandle<anyhow::Result<()>>>; NODES as usize],
    /// The runners, and the shop of `--demo`.
    runners: Vec<(CancellationToken, JoinHandle<()>)>,
    /// The banner's lines about the shop.
    pub(super) about_demo: String,
}

impl<'a> DevCluster<'a> {
    pub(super) fn new(
        setup: &'a DevSetup,
        init: Option<ResourceFile>,
        routes: &'a DevRoutes,
        stop: CancellationToken,
    ) -> Self {
        DevCluster {
            setup,
            init,
            routes,
            stop,
            services: Arc::default(),
            threads: Default::default(),
            runners: Vec::new(),
            about_demo: String::new(),
        }
    }

    /// Starts all nodes, applies the init file, and opens the shop.
    pub(super) async fn start(&mut self) -> anyhow::Result<()> {
        self.services = Arc::new(self.setup.services()?);
        (0..NODES).for_each(|index| self.start_node(index));
        wait_until(|| (0..NODES).all(|index| self.routes.ready(index).is_some())).await;
        if self.setup.runs_functions() {
            self.start_runners()?;
        }
        if let Some(init) = &self.init {
            let (id, secret) = self.setup.dev.shared.access.root_key()?;
            init.init(&self.setup.endpoint(), "us-east-1", &id, &secret)
                .await
                .context("cannot apply the file of --init")?;
        }
        if let Some(ledger) = self.routes.ledger.clone() {
            let opened = DemoShop::open(self.setup, ledger).await;
            let (shop, about) = opened.context("cannot open the shop of --demo")?;
            let stop = self.stop.child_token();
            let running = stop.clone().run_until_cancelled_owned(shop.run());
            self.runners.push((stop, tokio::spawn(running.map(drop))));
            self.about_demo = about;
        }
        let mut state = self.routes.state.lock();
        state.errors.clear();
        state.is_initialized = true;
        Ok(())
    }

    /// Makes changes until one fails halfway. A caller that disconnects interrupts none.
    pub(super) async fn serve(
        &mut self,
        mut orders: mpsc::Receiver<DevRequest>,
    ) -> anyhow::Result<()> {
        while let Some((change, reply)) = orders.recv().await {
            let outcome = match self.rejection_reason(change) {
                Some(reason) => Err(DevFailure(StatusCode::CONFLICT, reason.to_owned())),
                None => match self.reread_init(change) {
                    Ok(()) => Ok(self.make(change).await?),
                    Err(error) => Err(DevFailure(StatusCode::CONFLICT, format!("{error:#}"))),
                },
            };
            let _ = reply.send(outcome);
        }
        Ok(())
    }

    /// Waits for all nodes and the runners to end, and returns the first error.
    pub(super) async fn ended(&mut self) -> anyhow::Result<()> {
        while let Some((stop, runner)) = self.runners.pop() {
            stop.cancel();
            let _ = runner.await;
        }
        let mut outcome = Ok(());
        for index in 0..NODES {
            outcome = outcome.and(self.node_ended(index).await);
        }
        outcome
    }

    /// A reset applies the file as it is now. It deletes nothing if the file cannot be parsed.
    fn reread_init(&mut self, change: DevChange) -> anyhow::Result<()> {
        if let (DevChange::Reset, Some(path)) = (change, &self.setup.dev.init) {
            self.init = Some(ResourceFile::read(path)?);
        }
        Ok(())
    }

    fn rejection_reason(&self, change: DevChange) -> Option<&'static str> {
        let running = (0..NODES).filter(|index| self.routes.node(*index).is_some());
        match change {
            DevChange::Stop(index) if running.eq([index]) => {
                Some("The last running node serves the console. Start another node first.")
            }
            DevChange::Reset if !self.setup.data.is_owned() => Some(
                "The data directory may hold files that dev did not create. Start dev with an \
                 empty --data-dir, or with --ephemeral.",
            ),
            _ => None,
        }
    }

    async fn make(&mut self, change: DevChange) -> anyhow::Result<()> {
        let DevSetup { data, env, .. } = self.setup;
        match change {
            DevChange::Stop(index) => {
                let node = self.routes.state.lock().nodes.remove(&index);
                node.iter().for_each(|node| node.stop.cancel());
                self.routes.ledger.iter().for_each(|ledger| ledger.lock().node_stopped());
                self.node_ended(index).await
            }
            DevChange::Start(index) if self.routes.node(index).is_some() => Ok(()),
            DevChange::Start(index) => {
                data.wait_until_released(index, env).await?;
                self.start_node(index);
                let ready = tokio::time::timeout(
                    START_TIMEOUT,
                    wait_until(|| self.routes.ready(index).is_some()),
                );
                ready.await.context("a restarted node did not become ready")
            }
            DevChange::Reset => {
                tracing::info!("resetting: deleting all resources");
                let old = std::mem::take(&mut *self.routes.state.lock());
                old.nodes.values().for_each(NodeHandle::abort);
                self.ended().await?;
                for index in 0..NODES {
                    data.wait_until_released(index, env).await?;
                }
                data.clear().context("cannot delete the data")?;
                self.start().await
            }
        }
    }

    fn start_node(&mut self, index: u16) {
        let handle = NodeHandle::new(self.stop.child_token());
        self.routes.state.lock().nodes.insert(index, handle.clone());
        let (config, env) = (self.setup.config(index), self.setup.env.clone());
        let node = node_cluster::run(config, self.services.clone(), env, handle);
        let stop_all = self.stop.clone().drop_guard();
        // A node first reads its files. On a runtime thread, that would block the other nodes.
        self.threads[usize::from(index)] = Some(tokio::task::spawn_blocking(move || {
            tokio::runtime::Handle::current().block_on(node)?;
            stop_all.disarm();
            Ok(())
        }));
    }

    /// Safe to cancel.
    async fn node_ended(&mut self, index: u16) -> anyhow::Result<()> {
        let slot = &mut self.threads[usize::from(index)];
        let Some(thread) = slot else { return Ok(()) };
        let ended = thread.await;
        *slot = None;
        ended.context("a node panicked")?
    }

    /// The runners wait for the first function and the first application.
    fn start_runners(&mut self) -> anyhow::Result<()> {
        let DevSetup { dev, data, env, .. } = self.setup;
        let (access, stop) = (dev.shared.access.clone(), self.stop.child_token());
        let key: KeySource =
            Arc::new(move || access.root_key().map(|(id, secret)| (id, secret, None)));
        let target = ApiTarget::at(self.setup.endpoint().parse()?);
        let config = node_flink::FlinkRunnerConfig::for_dev(
            target.clone(),
            key.clone(),
            &data.flink_state(),
        );
        let applications = node_flink::run(config, env.clone(), stop.clone());
        let config = node_runner::FunctionRunnerConfig {
            flags: node_runner::FunctionRunFlags::for_dev(dev.sandbox),
            target,
            key: Some(key),
        };
        let functions = node_runner::run(config, env.clone(), stop.clone());
        for (label, runner, needed) in [
            ("functions", functions, &self.services.lambda.coordinating),
            ("applications", applications, &self.services.analytics.needed),
        ] {
            let (stopping, needed) = (stop.clone(), needed.clone());
            let task = tokio::spawn(async move {
                if stopping.run_until_cancelled(needed.notified()).await.is_some()
                    && let Err(error) = runner.await
                {
                    tracing::error!("cannot run {label}: {error:#}");
                }
            });
            self.runners.push((stop.clone(), task));
        }
        Ok(())
    }
}
