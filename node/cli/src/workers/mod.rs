//! `millrace workers`: a supervisor that runs this machine's share of an Auto Scaling group.
//!
//! Each heartbeat reports the children, and its response lists the instances that should run here.
//! Without a response the last list holds, so an outage of the cluster stops no worker.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;
use std::time::Duration;

use anyhow::Context;
use clap::Args;
use node_client::{ApiConnection, ApiTarget, ServiceError, text};
use raft::env::Env;
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::CancellationToken;

mod instance;

use instance::SupervisedProcess;

const HEARTBEAT_PAUSE: Duration = Duration::from_secs(1);
/// Short enough to try other nodes before the cluster gives up on this supervisor.
const HEARTBEAT_TIMEOUT: Duration = Duration::from_secs(5);
/// A node may not know a new permission yet, so the first denial is not final.
const DENIALS_MAX: u32 = 5;
/// How long a machine on which no worker starts leaves its share to others.
const WITHDRAWAL: Duration = Duration::from_secs(60);
/// The pause between checks of the children.
const POLL_PAUSE: Duration = Duration::from_millis(100);

/// Flags of `workers`.
#[derive(Args, Debug)]
pub struct WorkersFlags {
    /// The name of the Auto Scaling group. It need not exist yet.
    group: String,
    /// The most workers on this machine.
    #[arg(long, default_value_t = 100, value_parser = clap::value_parser!(u16).range(1..=1000))]
    max_workers: u16,
    /// Time between SIGTERM and SIGKILL.
    #[arg(long, default_value_t = 30)]
    grace_seconds: u16,
    #[command(flatten)]
    target: ApiTarget,
    /// The program of one worker, and its arguments.
    #[arg(last = true, required = true)]
    command: Vec<OsString>,
}

struct Supervisor<'a> {
    env: &'a Env,
    flags: &'a WorkersFlags,
    stop: CancellationToken,
    /// Nine hexadecimal digits, new for each run.
    id: String,
    /// The instance ids of the last response.
    wanted: RefCell<BTreeSet<String>>,
    instances: RefCell<BTreeMap<String, SupervisedProcess>>,
    /// When all instances were last found broken.
    withdrawn: Cell<Option<Instant>>,
}

/// Supervises workers until `stop`, and then until they have ended.
///
/// # Errors
/// If access is denied repeatedly before any heartbeat has succeeded.
pub(crate) async fn run(
    env: &Env,
    flags: &WorkersFlags,
    stop: CancellationToken,
) -> anyhow::Result<()> {
    let supervisor = Supervisor {
        env,
        flags,
        stop,
        id: format!("{:09x}", env.random.next_u64() >> 28),
        wanted: RefCell::default(),
        instances: RefCell::default(),
        withdrawn: Cell::default(),
    };
    tokio::select! {
        biased;
        () = supervisor.supervise() => {}
        denial = supervisor.keep_reporting() => return Err(denial),
    }
    if let Err(error) = supervisor.heartbeat(None).await {
        tracing::warn!("cannot report that the workers have ended: {error:#}");
    }
    Ok(())
}

impl Supervisor<'_> {
    async fn supervise(&self) {
        while !(self.stop.is_cancelled() && self.instances.borrow().is_empty()) {
            sleep(POLL_PAUSE).await;
            let (mut wanted, mut instances) =
                (self.wanted.borrow_mut(), self.instances.borrow_mut());
            if !instances.is_empty() && instances.values().all(SupervisedProcess::is_broken) {
                tracing::error!("no worker starts on this machine; leaving the group for a minute");
                self.withdrawn.set(Some(Instant::now()));
            }
            if !self.takes_workers() {
                wanted.clear();
            }
            for id in wanted.iter() {
                if instances.len() < self.flags.max_workers.into() {
                    instances.entry(id.clone()).or_insert_with(SupervisedProcess::new);
                }
            }
            instances.retain(|id, instance| {
                if wanted.contains(id) {
                    instance.keep_running(id, self.flags);
                    true
                } else {
                    !instance.stop(id, self.flags)
                }
            });
        }
    }

    fn takes_workers(&self) -> bool {
        let is_withdrawn = self.withdrawn.get().is_some_and(|since| since.elapsed() < WITHDRAWAL);
        !is_withdrawn && !self.stop.is_cancelled()
    }

    async fn keep_reporting(&self) -> anyhow::Error {
        let (mut connection, mut last_status, mut was_accepted) = (None, "", false);
        let mut denials = 0;
        let is_denial = |error: &ServiceError| error.status == 403;
        loop {
            let (status, error) = match self.heartbeat(connection.take()).await {
                Ok((used, status)) => {
                    (connection, was_accepted) = (Some(used), true);
                    (status, None)
                }
                Err(error) if !was_accepted && error.downcast_ref().is_some_and(is_denial) => {
                    denials += 1;
                    if denials == DENIALS_MAX {
                        return error;
                    }
                    ("access is denied; trying again", Some(error))
                }
                Err(error) => ("heartbeats fail; workers keep running", Some(error)),
            };
            match error {
                _ if status == last_status => {}
                Some(error) => tracing::warn!("{status}: {error:#}"),
                None => tracing::info!(group = self.flags.group, supervisor = self.id, "{status}"),
            }
            last_status = status;
            sleep(HEARTBEAT_PAUSE).await;
        }
    }

    /// Returns the connection for reuse, and a status for the log.
    async fn heartbeat(
        &self,
        open: Option<ApiConnection>,
    ) -> anyhow::Result<(ApiConnection, &'static str)> {
        let report = self.report();
        let members = Vec::from_iter(report.iter().map(|(name, value)| (&**name, &**value)));
        let call = async {
            let mut connection = match open {
                Some(connection) => connection,
                None => self.flags.target.connect(self.env).await?,
            };
            let operation = "RecordWorkerHeartbeat";
            let output = connection.query("autoscaling", "2011-01-01", operation, &members).await?;
            anyhow::Ok((connection, output))
        };
        let (connection, output) =
            timeout(HEARTBEAT_TIMEOUT, call).await.context("no response")??;
        let status = if output["GroupExists"].as_bool().context("the response is malformed")? {
            "joined the group"
        } else {
            "waiting for the group to be created"
        };
        let ids = output["InstanceIds"].as_array().into_iter().flatten();
        self.wanted.replace(ids.map(|id| text(id).to_owned()).collect());
        Ok((connection, status))
    }

    fn report(&self) -> Vec<(String, String)> {
        let capacity = if self.takes_workers() { self.flags.max_workers } else { 0 };
        let mut members = vec![
            ("AutoScalingGroupName".to_owned(), self.flags.group.clone()),
            ("SupervisorId".to_owned(), self.id.clone()),
            ("Capacity".to_owned(), capacity.to_string()),
        ];
        for (number, (id, instance)) in (1..).zip(self.instances.borrow().iter()) {
            members.push((format!("Workers.member.{number}.InstanceId"), id.clone()));
            members
                .push((format!("Workers.member.{number}.Ready"), instance.is_ready().to_string()));
        }
        members
    }
}
