//! The operations of Kinesis that workloads use. They are written as in the simulation, and
//! repeated as an SDK would do it: at the next endpoint, under the same invocation id.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use sim_tests::history::Outcome;
use sim_tests::run::attempt::{Written, conclude};
use sim_tests::services::Request;
use tokio::net::TcpStream;

use super::not_sent;
use crate::clients::terms::Terms;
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
pub(super) struct Client {
    began_unix_ms: u64,
    calls: AtomicUsize,
}

impl Client {
    pub(super) fn new() -> Client {
        Client { began_unix_ms: unix_ms(), calls: AtomicUsize::new(0) }
    }

    pub(super) async fn perform(&self, terms: Terms, request: &Request<'_>) -> Outcome {
        if !OPERATIONS.contains(&request.operation) {
            return not_sent(request.operation);
        }
        let call = self.calls.fetch_add(1, Ordering::Relaxed);
        let written = Written::new(request, format!("{:016x}{call:016x}", self.began_unix_ms));
        let written = written.listening(terms.manner.listens);
        let limit = terms.manner.limit + terms.manner.listens;
        loop {
            terms.attempts.add();
            let number = terms.attempts.count();
            let url = terms.endpoints.url();
            let host = url.strip_prefix("http://").unwrap_or(url);
            let attempt = async {
                let stream = TcpStream::connect(host).await?;
                written.send(stream, host, number).await
            };
            let why = match conclude(limit, attempt).await {
                Ok(outcome) => return outcome,
                Err(why) => why,
            };
            if number >= terms.manner.attempts {
                return Outcome::Unknown(why);
            }
            let pause_ms = (PAUSE_MS << number).min(terms.manner.pause_max_ms);
            tokio::time::sleep(Duration::from_millis(pause_ms)).await;
        }
    }
}
