//! The operations of Kinesis that workloads use. They are written as in the simulation, and
//! repeated as an SDK would do it: at the next endpoint, under the same invocation id.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use sim_tests::history::CallOutcome;
use sim_tests::run::attempt::{EncodedCall, conclude};
use sim_tests::services::ClientRequest;
use tokio::net::TcpStream;

use super::not_sent;
use crate::clients::call_options::CallOptions;
use crate::record::unix_ms;

const OPERATIONS: &[&str] = &[
    "CreateStream",
    "DescribeStreamConsumer",
    "DescribeStreamSummary",
    "GetRecords",
    "GetShardIterator",
    "ListShards",
    "MergeShards",
    "PutRecord",
    "PutRecords",
    "RegisterStreamConsumer",
    "SplitShard",
    "SubscribeToShard",
];

/// The longest pause after a first attempt. It doubles with each one.
const PAUSE_MS: u64 = 100;

/// Gives each call an invocation id that no other call has, in this run or in an earlier one. It
/// has the digits of a UUID, because nodes pass over any other.
pub(super) struct KinesisClient {
    began_unix_ms: u64,
    calls: AtomicUsize,
}

impl KinesisClient {
    pub(super) fn new() -> KinesisClient {
        KinesisClient { began_unix_ms: unix_ms(), calls: AtomicUsize::new(0) }
    }

    pub(super) async fn perform(
        &self,
        terms: CallOptions,
        request: &ClientRequest<'_>,
    ) -> CallOutcome {
        if !OPERATIONS.contains(&request.operation) {
            return not_sent(request.operation);
        }
        let call = self.calls.fetch_add(1, Ordering::Relaxed);
        let written = EncodedCall::new(request, format!("{:016x}{call:016x}", self.began_unix_ms));
        let written = written.listening(terms.style.listen_time);
        let limit = terms.style.timeout + terms.style.listen_time;
        loop {
            terms.attempts.add();
            let number = terms.attempts.count();
            let url = terms.endpoints.url();
            let host = url.strip_prefix("http://").unwrap_or(url);
            let attempt = async {
                let stream = TcpStream::connect(host).await?;
                written.send(stream, host, number).await
            };
            let error = match conclude(limit, attempt).await {
                Ok(outcome) => return outcome,
                Err(error) => error,
            };
            if number >= terms.style.attempts {
                return CallOutcome::Unknown(error);
            }
            let pause_ms = (PAUSE_MS << number).min(terms.style.pause_max_ms);
            tokio::time::sleep(Duration::from_millis(pause_ms)).await;
        }
    }
}
