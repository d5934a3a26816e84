//! The protocol between Flink runners and a cluster. It is an extension of the API.
//!
//! Each call is AWS JSON 1.1 to any node. The cluster decides, and runners obey: a **run** is one
//! version of an application, from its start to its stop. An update stops one run and starts the
//! next. Messages hold states rather than events, so any of them may be lost or repeated.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::{Deserialize, Serialize};

/// The time between two heartbeats of a runner that has applications.
pub const HEARTBEAT: Duration = Duration::from_secs(1);
/// A runner stops acting this long after it sent the last heartbeat that was answered.
pub const LEASE: Duration = Duration::from_secs(30);

/// The input of `RunnerHeartbeat`, which returns [`RunnerAssignments`]. Only the operator may call
/// it.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct FlinkHeartbeat {
    /// The runner's id, which is new at each start. Up to 128 bytes.
    pub runner: String,
    /// Rises with each heartbeat, also with a retry.
    pub sequence: u64,
    /// Identifies where it keeps checkpoints. An application that has state moves only between
    /// runners with the same storage.
    pub storage: String,
    /// The runtimes that it can start, such as `FLINK-2_3`.
    pub runtimes: Vec<String>,
    /// What to install for each other runtime.
    pub missing: BTreeMap<String, String>,
    /// How many applications it runs at most.
    pub capacity: u32,
    /// It has stopped acting, and gives its leases back.
    pub leaving: bool,
    /// A report for each of its assignments, by [`ApplicationIdentity::id`].
    pub reports: BTreeMap<String, RunReport>,
    /// The ids of applications with files or objects in its storage. Most heartbeats omit them.
    #[serde(default)]
    pub stored: Vec<String>,
}

/// All applications that a runner holds the lease of.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct RunnerAssignments {
    /// In any order.
    pub assignments: Vec<RunnerAssignment>,
    /// The ids in [`FlinkHeartbeat::stored`] that this cluster has deleted. Their remains should
    /// go.
    #[serde(default)]
    pub remove: Vec<String>,
}

/// The identity of an application.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApplicationIdentity {
    /// 16 lower-case hexadecimal digits. A new application of the same name has another id.
    pub id: String,
    /// Its account.
    pub account: String,
    /// Its region.
    pub region: String,
    /// Its name.
    pub name: String,
}

/// The desired state of an application.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RunnerAssignment {
    /// The application.
    pub application: ApplicationIdentity,
    /// Its latest run. The one before has been reported as ended.
    pub run: RunSettings,
    /// What should become of the run.
    pub goal: RunGoal,
    /// The ids of snapshots to take while it runs. Each has 32 hexadecimal digits.
    pub take: Vec<String>,
    /// The paths of deleted snapshots, whose files should be removed.
    pub discard: Vec<String>,
    /// A session of the application's role. It is absent while the role cannot be assumed.
    pub credentials: Option<ApplicationCredentials>,
}

/// What should become of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RunGoal {
    /// It runs. After a crash it resumes from its own latest checkpoint.
    Run,
    /// It ends with the snapshot of this id. If the job is failing, its latest checkpoint becomes
    /// that snapshot. If the snapshot of a healthy job fails, it keeps running.
    Stop(String),
    /// It ends at once, and its latest checkpoint is kept: see [`RunReport::kept`].
    Interrupt,
    /// It ends at once.
    Cancel,
    /// It ends at once, and all files of the application are removed.
    Delete,
}

/// The settings of a run, which never change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunSettings {
    /// Rises with each run of the application.
    pub number: u64,
    /// When the cluster began it, in milliseconds since the Unix epoch.
    pub started_ms: u64,
    /// The application's version.
    pub version: u64,
    /// The runtime, such as `FLINK-2_3`.
    pub runtime: String,
    /// The jar or script.
    pub code: ApplicationCode,
    /// The runtime properties, by the id of their group.
    pub properties: BTreeMap<String, BTreeMap<String, String>>,
    /// The job's default parallelism.
    pub parallelism: u32,
    /// The slots of a task manager: AWS's `ParallelismPerKPU`.
    pub slots: u32,
    /// The time between checkpoints, unless they are disabled.
    pub checkpoint_interval_ms: Option<u64>,
    /// The shortest pause between two checkpoints.
    pub checkpoint_pause_ms: u64,
    /// `DEBUG`, `INFO`, `WARN` or `ERROR`.
    pub log_level: String,
    /// The path of the snapshot to start from, until the run has a checkpoint.
    pub restore: Option<String>,
    /// Whether state that no operator claims is skipped.
    pub allow_non_restored_state: bool,
}

/// A jar or a Flink SQL script.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApplicationCode {
    /// Its name in [`ReadCode`].
    pub id: String,
    /// Whether it is a script.
    pub is_sql: bool,
    /// Its SHA-256, in Base64.
    pub sha256: String,
    /// Its size.
    pub bytes: u64,
}

/// Temporary credentials. They change long before they expire.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApplicationCredentials {
    /// The access key id.
    pub access_key_id: String,
    /// The secret access key.
    pub secret: String,
    /// The session token.
    pub token: String,
    /// Their end, in milliseconds since the Unix epoch.
    pub expires_ms: u64,
}

impl std::fmt::Debug for ApplicationCredentials {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.access_key_id)
    }
}

/// The actual state of a run.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct RunReport {
    /// See [`RunSettings::number`].
    pub run: u64,
    /// How far it has come.
    pub phase: RunPhase,
    /// Whether it has ever completed a checkpoint, and so may have committed output.
    pub checkpointed: bool,
    /// Whether the job keeps restarting, or has been down for minutes.
    #[serde(default)]
    pub is_failing: bool,
    /// After [`RunGoal::Interrupt`], the path of its latest checkpoint. It now counts as a
    /// snapshot.
    pub kept: Option<String>,
    /// The cause of its latest failure, in up to 2,000 bytes.
    pub error: Option<String>,
    /// For each requested snapshot that has ended: its path, or why it failed.
    pub snapshots: BTreeMap<String, Result<String, String>>,
    /// The paths of [`RunnerAssignment::discard`] that are gone.
    pub discarded: Vec<String>,
    /// The URL of Flink's dashboard.
    pub dashboard: Option<String>,
    /// Current values by their name in CloudWatch, such as `millisBehindLatest`,
    /// `lastCheckpointDuration`, `numberOfFailedCheckpoints` and `numRestarts`.
    pub metrics: BTreeMap<String, f64>,
    /// The names or ARNs of the streams that it reads, as far as they are known.
    #[serde(default)]
    pub sources: Vec<String>,
    /// The same for the streams that it writes.
    #[serde(default)]
    pub sinks: Vec<String>,
}

/// How far a run has come. From `Failed` on, none of its processes is left.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum RunPhase {
    /// Flink is starting, or recovering from a failure.
    #[default]
    Starting,
    /// All tasks run.
    Running,
    /// The runner gave up before the first checkpoint. After that, it retries without end.
    Failed,
    /// The job reached the end of its input.
    Finished,
    /// It was stopped or cancelled.
    Stopped,
    /// The application's files are gone.
    Deleted,
}

/// The input of `ReadApplicationCode`, which returns a [`CodePart`]. The caller is the application
/// itself, with [`RunnerAssignment::credentials`].
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ReadCode {
    /// The application.
    pub application: ApplicationIdentity,
    /// See [`ApplicationCode::id`].
    pub id: String,
    /// The number of bytes that earlier calls returned.
    pub offset: u64,
}

/// Up to 1 MiB of code. It is empty only at the end.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct CodePart {
    /// The bytes, in Base64.
    pub data: String,
}

/// The input of `PutApplicationLogs`: up to 1 MiB and 10,000 lines. The caller is the application
/// itself.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ApplicationLogs {
    /// The application.
    pub application: ApplicationIdentity,
    /// Identifies the process.
    pub process: String,
    /// The number of earlier batches of the process. A retry repeats it, and is stored once.
    pub sequence: u64,
    /// Each event with its time, in milliseconds since the Unix epoch.
    pub lines: Vec<(u64, String)>,
}
