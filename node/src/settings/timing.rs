//! Raft's timeouts.

use clap::Args;
use node_core::config::errors::ConfigErrors;
use raft::group::RaftTiming;

#[derive(Args, Debug)]
#[group(skip)]
#[command(next_help_heading = "Elections")]
pub(crate) struct TimingFlags {
    /// Interval between a leader's heartbeats, in milliseconds.
    #[arg(long, env = "MILLRACE_HEARTBEAT_MS", value_name = "MS")]
    #[arg(default_value_t = RaftTiming::default().heartbeat_ms)]
    heartbeat_ms: u64,
    /// How long followers wait for a silent leader before they elect another, in milliseconds.
    /// Raise it if an overloaded machine causes elections, or if disks are too slow to finish one.
    /// Use the same value on all nodes.
    #[arg(long, env = "MILLRACE_ELECTION_TIMEOUT_MS", value_name = "MS")]
    #[arg(default_value_t = RaftTiming::default().election_timeout_ms)]
    election_timeout_ms: u64,
}

impl TimingFlags {
    pub(crate) fn checked(&self, errors: &mut ConfigErrors) -> RaftTiming {
        let TimingFlags { heartbeat_ms, election_timeout_ms } = *self;
        errors.ensure(heartbeat_ms <= election_timeout_ms / 4, || {
            "--election-timeout-ms must be at least four times --heartbeat-ms".to_owned()
        });
        errors.at_least("--heartbeat-ms", heartbeat_ms, 1);
        errors.within("--election-timeout-ms", election_timeout_ms, 1..=60_000);
        RaftTiming { heartbeat_ms, election_timeout_ms }
    }
}
