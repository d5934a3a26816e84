//! The seam between steering and the place where Flink runs.

use std::collections::BTreeMap;

use api_analytics::runner::RunnerAssignment;
use futures::future::BoxFuture;
use tokio::sync::watch;

use crate::install;

/// A place where Flink runs.
pub(crate) trait FlinkPlatform: Send + Sync {
    /// Each runtime, and what to install if it cannot be started. Each heartbeat asks.
    fn runtimes(&self) -> BTreeMap<String, Result<(), String>> {
        let names = install::RUNTIMES.iter().map(|runtime| runtime.name);
        names.map(|name| (name.to_owned(), install::find(name).map(drop))).collect()
    }

    /// The deployment of one run, which need not exist yet. Each renewal of the lease updates
    /// `assignment`, but never its run.
    fn open(&self, assignment: watch::Receiver<RunnerAssignment>) -> Box<dyn FlinkDeployment>;
}

/// The Flink of one run. Calls that fail are repeated.
///
/// It is dropped with the lease, even during a call. Then it must either end its processes, or
/// leave them for the next runner to find.
pub(crate) trait FlinkDeployment: Send + Sync {
    /// Called about once a second until the run has ended.
    fn status(&mut self) -> BoxFuture<'_, anyhow::Result<DeploymentStatus>>;

    /// Begins to start Flink. It always follows [`FlinkDeployment::stop`].
    fn start(&mut self, launch: DeploymentLaunch) -> BoxFuture<'_, anyhow::Result<()>>;

    /// Returns when no process of the application is left. The status is then `Absent`.
    fn stop(&mut self) -> BoxFuture<'_, anyhow::Result<()>>;
}

/// What a start needs besides the assignment.
#[derive(Clone, Debug)]
pub(crate) struct DeploymentLaunch {
    /// The URL of a directory that is new for this start. A platform may use `ha` in it.
    pub(crate) directory: String,
    /// The URL of the checkpoint or snapshot to start from. It replaces the run's `restore`.
    pub(crate) restore: Option<String>,
    /// Flink's options that steering depends on.
    pub(crate) options: BTreeMap<String, String>,
}

/// What a platform knows about a deployment.
#[derive(Clone, Debug)]
pub(crate) enum DeploymentStatus {
    /// It was never started, or it was stopped.
    Absent,
    /// It has no address yet, perhaps for the given reason.
    Pending(Option<String>),
    /// Its REST API is, or soon will be, at `rest`, such as `http://10.0.0.1:8081`.
    Started {
        rest: String,
        dashboard: String,
        /// Why one of its processes does not run.
        problem: Option<String>,
    },
    /// The job manager has exited: successfully, or for the given root cause.
    Exited(Result<(), String>),
}
