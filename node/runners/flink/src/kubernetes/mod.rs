//! The platform for Kubernetes: a job manager and task managers in the runner's namespace.
//!
//! An application's Secret and Deployments have the same names in each run, so two runs cannot
//! exist at once. The pod template owns the Secret, and the Secret owns all other objects.
//! Kubernetes replaces lost pods and Flink recovers the job, with or without a runner.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, ensure};
use api_analytics::runner::{ApplicationCredentials, RunGoal, RunnerAssignment};
use futures::future::BoxFuture;
use node_core::http_client::KubernetesApi;
use serde_json::{Value, json};
use tokio::sync::watch;
use tokio::time::{Instant, sleep};

use self::objects::{APPLICATION_LABEL, DEPLOYMENT, KubernetesKind, POD, POD_TEMPLATE, SECRET};
use self::status::{is_ending, run_of, text};
use crate::jvm;
use crate::platform::{DeploymentLaunch, DeploymentStatus, FlinkDeployment, FlinkPlatform};

mod objects;
mod status;

/// Limits the load on the API server.
const POLL_INTERVAL: Duration = Duration::from_secs(3);
const STOP_POLL_INTERVAL: Duration = Duration::from_secs(1);
/// After this time, a stop reports what it waits for.
const STOP_TIMEOUT: Duration = Duration::from_secs(90);
/// The most objects in a list. Lists are sorted by name, so job managers come first.
const LIST_MAX: u32 = 100;
const NOT_ENDED: &str = "status.phase!=Failed,status.phase!=Succeeded";

#[derive(Clone)]
pub(crate) struct KubernetesPlatform {
    pub(crate) api: Arc<KubernetesApi>,
    pub(crate) namespace: String,
    /// The name of the `PodTemplate`, which is read at each start.
    pub(crate) template: String,
    pub(crate) endpoints: Vec<String>,
    pub(crate) ca: Option<String>,
    pub(crate) memory_mib: u32,
}

/// The objects of one run. Dropping it leaves them for the next runner.
struct Workload {
    cluster: KubernetesPlatform,
    assignment: watch::Receiver<RunnerAssignment>,
    application: String,
    run: u64,
    /// The credentials that this runner last wrote to the Secret.
    credentials: Option<ApplicationCredentials>,
    polled: Option<(Instant, DeploymentStatus)>,
}

impl FlinkPlatform for KubernetesPlatform {
    fn open(&self, assignment: watch::Receiver<RunnerAssignment>) -> Box<dyn FlinkDeployment> {
        let RunnerAssignment { application, run, .. } = assignment.borrow().clone();
        Box::new(Workload {
            cluster: self.clone(),
            assignment,
            application: application.id,
            run: run.number,
            credentials: None,
            polled: None,
        })
    }
}

impl FlinkDeployment for Workload {
    fn status(&mut self) -> BoxFuture<'_, anyhow::Result<DeploymentStatus>> {
        Box::pin(async {
            if let Some((at, status)) = &self.polled
                && at.elapsed() < POLL_INTERVAL
            {
                return Ok(status.clone());
            }
            let deployments = self.list(DEPLOYMENT, "").await?;
            let status = status::of(self.run, &deployments, &self.list(POD, NOT_ENDED).await?);
            if !matches!(status, DeploymentStatus::Absent) {
                self.renew_credentials().await?;
            }
            self.polled = Some((Instant::now(), status.clone()));
            Ok(status)
        })
    }

    fn start(&mut self, launch: DeploymentLaunch) -> BoxFuture<'_, anyhow::Result<()>> {
        Box::pin(async move {
            let RunnerAssignment { application, run, credentials, .. } =
                self.assignment.borrow().clone();
            let KubernetesPlatform { template, endpoints, ca, memory_mib, .. } =
                self.cluster.clone();
            let found = self.get(POD_TEMPLATE, &template).await?;
            let template = found.with_context(|| format!("there is no pod template {template}"))?;
            let mut configuration = launch.options;
            let recovery = format!("{}/ha", launch.directory);
            objects::configure(&mut configuration, &self.cluster.namespace, &recovery);
            let (role, restore) = (jvm::JvmRole::JobManager, launch.restore);
            let launch = jvm::JvmSpec {
                application,
                run,
                role,
                endpoints,
                ca,
                restore,
                memory_mib,
                configuration,
            };

            self.create(SECRET, objects::secret(&launch, credentials.as_ref(), &template)).await?;
            self.credentials = credentials;
            let secret = self.get(SECRET, &objects::name(&self.application)).await?;
            let secret = secret.filter(|it| run_of(it) == Some(self.run) && !is_ending(it));
            let secret = secret.context("the Secret of another run still exists")?;
            for (kind, object) in objects::dependents(&launch, &secret, &template)? {
                self.create(kind, object).await?;
            }
            Ok(())
        })
    }

    fn stop(&mut self) -> BoxFuture<'_, anyhow::Result<()>> {
        Box::pin(async {
            self.polled = None;
            let began = Instant::now();
            loop {
                let deployments = self.list(DEPLOYMENT, "").await?;
                for deployment in deployments.iter().filter(|it| !is_ending(it)) {
                    self.delete(DEPLOYMENT, deployment, "Foreground").await?;
                }
                // A pod on an unreachable machine may still run, so it is never deleted by force.
                let pods = self.list(POD, NOT_ENDED).await?;
                let Some(left) = pods.first().or(deployments.first()) else {
                    break;
                };
                let name = text(&left["metadata"]["name"]);
                ensure!(began.elapsed() < STOP_TIMEOUT, "Kubernetes has not ended {name} yet");
                sleep(STOP_POLL_INTERVAL).await;
            }
            match self.get(SECRET, &objects::name(&self.application)).await? {
                Some(secret) => self.delete(SECRET, &secret, "Background").await,
                None => Ok(()),
            }
        })
    }
}

impl Workload {
    async fn renew_credentials(&mut self) -> anyhow::Result<()> {
        let credentials = self.assignment.borrow().credentials.clone();
        if credentials != self.credentials {
            let patch = json!({ "stringData": { "credentials": json!(credentials).to_string() } });
            let path = format!("{}/{}", self.path(SECRET), objects::name(&self.application));
            if self.cluster.api.patch(&path, patch.to_string().into()).await? {
                self.credentials = credentials;
            }
        }
        Ok(())
    }

    fn path(&self, KubernetesKind { api, plural }: KubernetesKind) -> String {
        format!("/{api}/namespaces/{}/{plural}", self.cluster.namespace)
    }

    async fn get(&self, kind: KubernetesKind, name: &str) -> anyhow::Result<Option<Value>> {
        self.cluster.api.get(&format!("{}/{name}", self.path(kind))).await
    }

    /// The application's objects, of any run.
    async fn list(&self, kind: KubernetesKind, fields: &str) -> anyhow::Result<Vec<Value>> {
        let (path, labels) = (self.path(kind), format!("{APPLICATION_LABEL}={}", self.application));
        let path = format!("{path}?limit={LIST_MAX}&labelSelector={labels}&fieldSelector={fields}");
        let list: Option<Value> = self.cluster.api.get(&path).await?;
        let items = list.and_then(|list| list["items"].as_array().cloned());
        items.with_context(|| format!("the API server did not list {}", kind.plural))
    }

    async fn create(&self, kind: KubernetesKind, object: Value) -> anyhow::Result<()> {
        self.cluster.api.create(&self.path(kind), object.to_string().into()).await
    }

    /// The checks keep a delayed runner or request from ending a later run.
    async fn delete(
        &self,
        kind: KubernetesKind,
        object: &Value,
        propagation: &str,
    ) -> anyhow::Result<()> {
        let (name, uid) = (text(&object["metadata"]["name"]), &object["metadata"]["uid"]);
        let is_deleted = self.assignment.borrow().goal == RunGoal::Delete;
        ensure!(is_deleted || run_of(object) <= Some(self.run), "{name} belongs to a later run");
        let options = json!({ "propagationPolicy": propagation, "preconditions": { "uid": uid } });
        let path = format!("{}/{name}", self.path(kind));
        self.cluster.api.delete(&path, options.to_string().into()).await
    }
}
