//! The workload of one benchmark connection.

use std::time::Duration;

use bytes::Bytes;
use node_client::ApiConnection;
use raft::env::Env;
use serde_json::{Value, json};
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use super::measures::BenchMeasurements;
use super::{BenchFlags, BenchWorkload};

/// The pause before reconnecting after a failure.
const PAUSE: Duration = Duration::from_millis(100);
/// How long the receive of a round trip waits for a message, in seconds.
const WAIT_SECONDS: u32 = 1;

pub(super) struct BenchWorker {
    env: Env,
    pub(super) flags: BenchFlags,
    /// The URL of a queue, the ARN of a topic, or the name of a stream.
    pub(super) queue: String,
    pub(super) number: usize,
    pub(super) body: String,
    /// The input of a send, if it is always the same.
    pub(super) prepared: Option<Bytes>,
    sent: u64,
    /// The current shard iterator.
    pub(super) iterator: Option<String>,
    pub(super) measures: BenchMeasurements,
}

impl BenchWorker {
    pub(super) fn new(env: Env, flags: BenchFlags, queue: String, number: usize) -> BenchWorker {
        let body = "x".repeat(flags.size);
        let mut worker = BenchWorker {
            env,
            flags,
            queue,
            number,
            body,
            prepared: None,
            sent: 0,
            iterator: None,
            measures: BenchMeasurements::default(),
        };
        if worker.flags.work.is_on_stream() {
            worker.prepared = Some(worker.put_input());
        } else if !worker.flags.fifo {
            worker.prepared = Some(worker.send_input());
        }
        worker
    }

    /// Sends this connection's share of the messages that are to be received.
    pub(super) async fn fill(mut self) -> anyhow::Result<()> {
        let mut connection = self.flags.target.connect(&self.env).await?;
        let calls = self.flags.records.div_ceil(self.flags.batch);
        for _ in (self.number..calls).step_by(self.flags.connections) {
            self.send(&mut connection).await?;
        }
        Ok(())
    }

    /// Works until `end`, until `stop`, or until there is nothing left to receive.
    pub(super) async fn work(mut self, end: Instant, stop: CancellationToken) -> BenchMeasurements {
        let over = async {
            tokio::select! {
                // Both branches end the work.
                biased;
                () = stop.cancelled() => {}
                () = tokio::time::sleep_until(end) => {}
            }
        };
        tokio::select! {
            // Calls still in progress at the end do not count.
            biased;
            () = over => {}
            () = self.connect_loop() => {}
        }
        self.measures
    }

    async fn connect_loop(&mut self) {
        loop {
            let ended = match self.flags.target.connect(&self.env).await {
                Ok(mut connection) => self.call_loop(&mut connection).await,
                Err(error) => Err(error),
            };
            let Err(failed) = ended else { return };
            self.measures.failed(&failed);
            tokio::time::sleep(PAUSE).await;
        }
    }

    /// Returns with the first failure, or when the work is done.
    async fn call_loop(&mut self, connection: &mut ApiConnection) -> anyhow::Result<()> {
        // The benchmark often shares its processors with the nodes.
        if let Some(input) = &self.prepared {
            connection.will_repeat(input);
        }
        loop {
            let done = match self.flags.work {
                BenchWorkload::Send => self.send(connection).await,
                BenchWorkload::Receive => self.receive(connection, 0).await,
                BenchWorkload::RoundTrip => self.round_trip(connection).await,
                BenchWorkload::Publish | BenchWorkload::FanOut => self.publish(connection).await,
                BenchWorkload::KinesisPut => self.put(connection).await,
                BenchWorkload::KinesisGet => self.get(connection).await,
                BenchWorkload::KinesisFanOut if self.number < self.flags.shards => {
                    self.listen(connection).await
                }
                BenchWorkload::KinesisFanOut => self.put_timestamped(connection).await,
            };
            match done? {
                0 if self.flags.work == BenchWorkload::Receive => return Ok(()),
                messages => self.measures.messages += messages,
            }
        }
    }

    /// Sends messages, and returns their number.
    async fn send(&mut self, connection: &mut ApiConnection) -> anyhow::Result<u64> {
        let input = self.prepared.clone().unwrap_or_else(|| self.send_input());
        let operation = match self.flags.batch {
            1 => "SendMessage",
            _ => "SendMessageBatch",
        };
        let answer = self.timed(connection, operation, input).await?;
        if self.flags.batch > 1 {
            all_succeeded(&answer)?;
        }
        Ok(self.flags.batch as u64)
    }

    async fn round_trip(&mut self, connection: &mut ApiConnection) -> anyhow::Result<u64> {
        self.send(connection).await?;
        self.receive(connection, WAIT_SECONDS).await
    }

    /// Receives and deletes messages, and returns their number.
    async fn receive(
        &mut self,
        connection: &mut ApiConnection,
        wait_seconds: u32,
    ) -> anyhow::Result<u64> {
        let input = json!({
            "QueueUrl": self.queue,
            "MaxNumberOfMessages": self.flags.batch,
            "WaitTimeSeconds": wait_seconds,
        });
        let input = input.to_string().into();
        let answer = self.timed(connection, "ReceiveMessage", input).await?;
        let received: Value = serde_json::from_slice(&answer)?;
        let messages = received["Messages"].as_array().map_or(&[][..], Vec::as_slice);
        match messages {
            [] => {}
            [message] => {
                let input =
                    json!({ "QueueUrl": self.queue, "ReceiptHandle": message["ReceiptHandle"] });
                let input = input.to_string().into();
                self.timed(connection, "DeleteMessage", input).await?;
            }
            messages => {
                let entries = messages.iter().enumerate().map(|(id, message)| {
                    json!({ "Id": id.to_string(), "ReceiptHandle": message["ReceiptHandle"] })
                });
                let entries: Vec<Value> = entries.collect();
                let input = json!({ "QueueUrl": self.queue, "Entries": entries });
                let input = input.to_string().into();
                let answer = self.timed(connection, "DeleteMessageBatch", input).await?;
                all_succeeded(&answer)?;
            }
        }
        Ok(messages.len() as u64)
    }

    async fn timed(
        &mut self,
        connection: &mut ApiConnection,
        operation: &'static str,
        input: Bytes,
    ) -> anyhow::Result<Bytes> {
        let started_at = Instant::now();
        let answer = connection.call(operation, input).await?;
        self.measures.called(operation, started_at.elapsed());
        Ok(answer)
    }

    /// The members that the next message needs if it is FIFO.
    pub(super) fn fifo_ids(&mut self) -> Option<[(&'static str, String); 2]> {
        self.flags.fifo.then(|| {
            self.sent += 1;
            [
                ("MessageGroupId", self.number.to_string()),
                ("MessageDeduplicationId", format!("{}-{}", self.number, self.sent)),
            ]
        })
    }

    /// The input of the next send.
    fn send_input(&mut self) -> Bytes {
        let batch = self.flags.batch;
        let mut message = || {
            let mut message = json!({ "MessageBody": self.body });
            for (name, id) in self.fifo_ids().into_iter().flatten() {
                message[name] = id.into();
            }
            message
        };
        let mut input = match batch {
            1 => message(),
            batch => {
                let entries = (0..batch).map(|id| {
                    let mut entry = message();
                    entry["Id"] = id.to_string().into();
                    entry
                });
                json!({ "Entries": entries.collect::<Vec<Value>>() })
            }
        };
        input["QueueUrl"] = self.queue.clone().into();
        input.to_string().into()
    }
}

/// Checks that no entry of a batch failed.
fn all_succeeded(answer: &[u8]) -> anyhow::Result<()> {
    /// The successful entries are skipped, which takes far less time than decoding them.
    #[derive(serde::Deserialize)]
    struct Failures {
        #[serde(rename = "Failed", default)]
        failed: Value,
    }
    let Failures { failed } = serde_json::from_slice(answer)?;
    all_entries_succeeded(&json!({ "Failed": failed }))
}

/// Like `all_succeeded`, for a decoded response.
pub(super) fn all_entries_succeeded(answer: &Value) -> anyhow::Result<()> {
    let failed = answer["Failed"].as_array().and_then(|failed| failed.first());
    match failed {
        Some(first) => anyhow::bail!("a batch entry failed: {}", first["Message"]),
        None => Ok(()),
    }
}
