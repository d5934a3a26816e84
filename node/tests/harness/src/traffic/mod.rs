//! Producers and consumers of one queue, as applications write them: they retry by their SDK only,
//! and go on with the next message when a call fails for good.
//!
//! Everything they see is recorded and checked afterwards. The history and the rules are those of
//! the simulation, in `sim-tests`.

mod calls;
mod recorder;

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use aws_sdk_sqs::Client;
use sim_tests::services::sqs::facts::CallResult;
pub use sim_tests::services::sqs::facts::QueueHistory;
use sim_tests::services::sqs::rules::unreceived;
pub use sim_tests::services::sqs::rules::violations;
use tokio::task::JoinSet;
use tokio::time::{MissedTickBehavior, interval, timeout};
use tokio_util::sync::CancellationToken;

pub use self::calls::{TrafficQueue, send};
pub use self::recorder::TrafficRecorder;

/// Longer than a client's call, so that a reply never arrives after its messages' timeout.
pub const VISIBILITY: Duration = Duration::from_secs(12);
pub const ATTEMPT_LIMIT: Duration = Duration::from_secs(4);
pub const CALL_LIMIT: Duration = Duration::from_secs(10);
/// Sends that each queue must acknowledge between two events.
const PROGRESS: usize = 60;
const PROGRESS_LIMIT: Duration = Duration::from_secs(60);
const PRODUCERS: usize = 4;
const CONSUMERS: usize = 3;
const GROUPS_PER_PRODUCER: usize = 5;
/// Bounds the load: so long from one send of a producer to the next.
const PACE: Duration = Duration::from_millis(20);
/// How long the queue may take to become empty once the producers have stopped.
const DRAIN_LIMIT: Duration = Duration::from_secs(90);
const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// Running producers and consumers.
pub struct QueueTraffic {
    pub name: &'static str,
    pub recorder: Arc<TrafficRecorder>,
    producers: JoinSet<()>,
    consumers: JoinSet<()>,
    stop_sending: CancellationToken,
    stop_receiving: CancellationToken,
    client: Client,
    queue: TrafficQueue,
}

impl QueueTraffic {
    /// Starts them.
    pub fn start(client: &Client, queue: &TrafficQueue) -> Self {
        let mut traffic = Self {
            name: queue.name,
            recorder: Arc::new(TrafficRecorder::new(queue.visibility)),
            producers: JoinSet::new(),
            consumers: JoinSet::new(),
            stop_sending: CancellationToken::new(),
            stop_receiving: CancellationToken::new(),
            client: client.clone(),
            queue: queue.clone(),
        };
        let calls = Arc::new(AtomicUsize::new(0));
        for producer in 0..PRODUCERS {
            let (client, queue, recorder) = traffic.parts();
            traffic.producers.spawn(produce(
                client,
                queue,
                recorder,
                producer,
                traffic.stop_sending.clone(),
            ));
        }
        for _ in 0..CONSUMERS {
            let (client, queue, recorder) = traffic.parts();
            let consumer =
                consume(client, queue, recorder, calls.clone(), traffic.stop_receiving.clone());
            traffic.consumers.spawn(consumer);
        }
        traffic
    }

    fn parts(&self) -> (Client, TrafficQueue, Arc<TrafficRecorder>) {
        (self.client.clone(), self.queue.clone(), self.recorder.clone())
    }

    /// Stops the producers, lets the consumers empty the queue, and returns all that was seen.
    pub async fn drain(mut self) -> QueueHistory {
        self.stop_sending.cancel();
        join(&mut self.producers).await;
        let emptied = await_empty(&self.client, &self.queue, &self.recorder).await;
        self.stop_receiving.cancel();
        join(&mut self.consumers).await;
        if let Err(left) = emptied {
            // The checks say more about messages that are missing than this does.
            eprintln!("{} did not become empty: {left}", self.name);
            let history = self.recorder.history();
            assert!(
                !unreceived(&history).is_empty(),
                "{}: every message came, yet {left}",
                self.name
            );
            return history;
        }
        self.recorder.history()
    }
}

/// Counts the sends that failed after all of the SDK's retries.
pub fn failed_sends(history: &QueueHistory) -> usize {
    history.sends.iter().filter(|send| send.result != CallResult::Done).count()
}

/// Waits until every queue has acknowledged some more sends.
pub async fn progress(traffic: &[QueueTraffic]) {
    let goals: Vec<usize> =
        traffic.iter().map(|one| one.recorder.acknowledged() + PROGRESS).collect();
    for (one, more) in traffic.iter().zip(goals) {
        timeout(PROGRESS_LIMIT, one.recorder.acknowledges(more))
            .await
            .unwrap_or_else(|_| panic!("{} takes no messages", one.name));
    }
}

async fn join(tasks: &mut JoinSet<()>) {
    while let Some(end) = tasks.join_next().await {
        end.expect("producers and consumers do not panic");
    }
}

async fn produce(
    client: Client,
    queue: TrafficQueue,
    recorder: Arc<TrafficRecorder>,
    id: usize,
    stop: CancellationToken,
) {
    let mut pace = interval(PACE);
    pace.set_missed_tick_behavior(MissedTickBehavior::Delay);
    for number in 0.. {
        pace.tick().await;
        if stop.is_cancelled() {
            return;
        }
        let group = format!("p{id}-g{}", number % GROUPS_PER_PRODUCER);
        calls::send(&client, &queue, &recorder, format!("p{id}-{number}"), group).await;
    }
}

async fn consume(
    client: Client,
    queue: TrafficQueue,
    recorder: Arc<TrafficRecorder>,
    calls: Arc<AtomicUsize>,
    stop: CancellationToken,
) {
    while !stop.is_cancelled() {
        calls::receive_once(&client, &queue, &recorder, calls.fetch_add(1, Ordering::Relaxed))
            .await;
    }
}

/// Receives and deletes with one consumer until nothing is left.
pub async fn receive_all(
    client: &Client,
    queue: &TrafficQueue,
    recorder: TrafficRecorder,
) -> QueueHistory {
    let mut empty = Err("never looked".to_owned());
    let began = Instant::now();
    let mut call = 0;
    while empty.is_err() && began.elapsed() < DRAIN_LIMIT {
        calls::receive_once(client, queue, &recorder, call).await;
        call += 1;
        empty = calls::is_empty(client, queue, &recorder).await;
    }
    empty.unwrap_or_else(|left| panic!("{}: {left}", queue.name));
    recorder.history()
}

async fn await_empty(
    client: &Client,
    queue: &TrafficQueue,
    recorder: &TrafficRecorder,
) -> Result<(), String> {
    let began = Instant::now();
    let mut polls = interval(POLL_INTERVAL);
    loop {
        polls.tick().await;
        match calls::is_empty(client, queue, recorder).await {
            Err(left) if began.elapsed() > DRAIN_LIMIT => return Err(left),
            Err(_) => {}
            Ok(()) => return Ok(()),
        }
    }
}
