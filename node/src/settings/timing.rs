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
    /// Upper limit on the timeout of a heartbeat, which is otherwise two heartbeat intervals, in
    /// milliseconds. It does not time elections.
    #[arg(long, env = "MILLRACE_ELECTION_MIN_MS", value_name = "MS")]
    #[arg(default_value_t = RaftTiming::default().election_min_ms)]
    election_min_ms: u64,
    /// Election timeout, and the length of a leader's lease, in milliseconds. Raise it if an
    /// overloaded machine causes elections.
    #[arg(long, env = "MILLRACE_ELECTION_MAX_MS", value_name = "MS")]
    #[arg(default_value_t = RaftTiming::default().election_max_ms)]
    election_max_ms: u64,
}

impl TimingFlags {
    pub(crate) fn checked(&self, errors: &mut ConfigErrors) -> RaftTiming {
        let TimingFlags { heartbeat_ms, election_min_ms, election_max_ms } = *self;
        errors.ensure(heartbeat_ms < election_min_ms && election_min_ms < election_max_ms, || {
            "--heartbeat-ms, --election-min-ms and --election-max-ms must be in increasing order"
                .to_owned()
        });
        errors.at_least("--heartbeat-ms", heartbeat_ms, 1);
        errors.within("--election-max-ms", election_max_ms, 1..=60_000);
        RaftTiming { heartbeat_ms, election_min_ms, election_max_ms }
    }
}
