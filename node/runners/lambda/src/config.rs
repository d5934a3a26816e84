//! A runner's settings.

use api_lambda::room::Capacity;
use clap::Args;
use http::Uri;
use node_client::ApiTarget;
use raft::env::Env;
use rustix::process::geteuid;

use crate::failover::KeySource;
use crate::sandbox::SandboxMode;

const DEFAULT_PROCESSES: u16 = 32;
/// The memory that a runner keeps for itself, but at most an eighth of all.
const OWN_MEMORY_MB: u32 = 256;
const NOBODY: u32 = 65534;

/// A runner's settings.
pub struct FunctionRunnerConfig {
    /// Its own flags.
    pub flags: FunctionRunFlags,
    /// The first endpoint, and the credentials.
    pub target: ApiTarget,
    /// Replaces the target's credentials.
    pub key: Option<KeySource>,
}

/// Flags of `function run`.
#[derive(Args, Debug)]
pub struct FunctionRunFlags {
    /// Comma-separated URLs of other nodes, for when the endpoint fails.
    #[arg(long, env = "MILLRACE_FALLBACK_ENDPOINTS", value_delimiter = ',')]
    pub(crate) fallback_endpoints: Vec<Uri>,
    /// The most function processes, busy or idle. Each runs one invocation at a time.
    #[arg(long, env = "MILLRACE_MAX_PROCESSES", default_value_t = DEFAULT_PROCESSES)]
    #[arg(value_parser = clap::value_parser!(u16).range(1..=1000))]
    pub(crate) max_processes: u16,
    /// The limit on the sum of their `MemorySize` [default: the cgroup limit or the machine's
    /// memory, less up to 256 for the runner].
    #[arg(long, env = "MILLRACE_MAX_MEMORY_MB", value_parser = clap::value_parser!(u32).range(128..))]
    max_memory_mb: Option<u32>,
    /// Time after which an idle process is ended.
    #[arg(long, default_value_t = 300)]
    pub(crate) idle_seconds: u32,
    /// The longest wait for running invocations after SIGTERM. The default fits any function.
    #[arg(long, default_value_t = 1020)]
    pub(crate) grace_seconds: u16,
    /// The user and group id of function processes [default: 65534 if the runner is root, else the
    /// runner's own].
    #[arg(long, env = "MILLRACE_FUNCTION_UID")]
    function_uid: Option<u32>,
    /// Whether each process gets its own files and processes. That needs Linux and bubblewrap.
    #[arg(long, env = "MILLRACE_SANDBOX", default_value = "auto")]
    pub(crate) sandbox: SandboxMode,
    /// Comma-separated ids of the accounts whose functions run here [default: all].
    #[arg(long, env = "MILLRACE_RUNNER_ACCOUNTS", value_delimiter = ',', value_parser = account_id)]
    pub(crate) accounts: Vec<String>,
}

impl FunctionRunFlags {
    /// Functions run as the developer, and end with the nodes.
    pub fn for_dev(sandbox: SandboxMode) -> FunctionRunFlags {
        FunctionRunFlags {
            fallback_endpoints: Vec::new(),
            max_processes: DEFAULT_PROCESSES,
            max_memory_mb: None,
            idle_seconds: 300,
            grace_seconds: 0,
            function_uid: Some(geteuid().as_raw()),
            sandbox,
            accounts: Vec::new(),
        }
    }

    /// What all function processes may have. Memory has no limit if the system reports none.
    pub(crate) fn capacity(&self, env: &Env) -> Capacity {
        let found = env.host.memory_limit().and_then(|bytes| u32::try_from(bytes >> 20).ok());
        let found = found.map(|all_mb| all_mb - OWN_MEMORY_MB.min(all_mb / 8));
        let memory_mb = self.max_memory_mb.or(found).unwrap_or(u32::MAX);
        Capacity { processes: self.max_processes.into(), memory_mb }
    }

    /// The functions' user, unless it is the runner's.
    pub(crate) fn other_user(&self) -> anyhow::Result<Option<u32>> {
        let own = geteuid();
        let user = self.function_uid.or(own.is_root().then_some(NOBODY));
        let user = user.filter(|user| *user != own.as_raw());
        anyhow::ensure!(user.is_none() || own.is_root(), "only root can use --function-uid");
        Ok(user)
    }
}

fn account_id(text: &str) -> Result<String, &'static str> {
    let is_valid = text.len() == 12 && text.bytes().all(|byte| byte.is_ascii_digit());
    is_valid.then(|| text.to_owned()).ok_or("an account's id has 12 digits")
}
