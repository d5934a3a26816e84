//! Records what clients see, in the form that the simulation's rules read.
//!
//! All times come from the clock of the test process. The end of a call is read under the lock, so
//! each list is in the order in which the calls ended.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use aws_sdk_sqs::operation::send_message::SendMessageOutput;
use aws_sdk_sqs::types::Message;
use aws_sdk_sqs::types::MessageSystemAttributeName::{ApproximateReceiveCount, MessageGroupId};
use parking_lot::Mutex;
use sim_tests::services::sqs::facts::{
    CallResult, DeleteFact, DeliveryFact, QueueHistory, SendFact, TimeBounds,
};
use tokio::sync::watch;

/// The default of SQS. No message expires during a test.
const RETENTION: Duration = Duration::from_secs(345_600);

/// Collects the history of one queue from many clients.
pub struct TrafficRecorder {
    start: Instant,
    calls: AtomicUsize,
    history: Mutex<QueueHistory>,
    acknowledged: watch::Sender<usize>,
}

impl TrafficRecorder {
    /// An empty history of a queue with this visibility timeout.
    pub fn new(visibility: Duration) -> Self {
        let mut history = QueueHistory::default();
        (history.visibility, history.retention) =
            (TimeBounds::of(visibility), TimeBounds::of(RETENTION));
        Self {
            start: Instant::now(),
            calls: AtomicUsize::new(0),
            history: Mutex::new(history),
            acknowledged: watch::Sender::new(0),
        }
    }

    /// The time on the history's clock.
    pub(super) fn now(&self) -> Duration {
        self.start.elapsed()
    }

    fn next_call(&self) -> usize {
        self.calls.fetch_add(1, Ordering::Relaxed)
    }

    /// Records a send that has just ended. It has no reply if it failed after all retries.
    pub(super) fn sent(
        &self,
        body: String,
        group: Option<String>,
        began: Duration,
        reply: Option<&SendMessageOutput>,
    ) {
        let mut history = self.history.lock();
        history.sends.push(SendFact {
            call: self.next_call(),
            body,
            group,
            deduplication: None,
            delay: None,
            began,
            ended: self.now(),
            result: fate(reply.is_some()),
            message_id: reply.and_then(|reply| reply.message_id.clone()).unwrap_or_default(),
            sequence: reply.and_then(|reply| reply.sequence_number()?.parse().ok()),
        });
        self.acknowledged.send_modify(|n| *n += usize::from(reply.is_some()));
    }

    /// Records the messages of a receive that has just ended.
    pub(super) fn received(&self, began: Duration, messages: &[Message]) {
        let mut history = self.history.lock();
        let (call, ended, visibility) = (self.next_call(), self.now(), history.visibility);
        let text = |field: Option<&str>| field.unwrap_or("(absent)").to_owned();
        for message in messages {
            let attribute = |name| message.attributes()?.get(&name);
            let count = attribute(ApproximateReceiveCount).and_then(|count| count.parse().ok());
            history.deliveries.push(DeliveryFact {
                call,
                body: text(message.body()),
                message_id: text(message.message_id()),
                receipt: text(message.receipt_handle()),
                group: attribute(MessageGroupId).cloned(),
                count: count.expect("the receive asked for all attributes"),
                began,
                ended,
                visibility,
                attempt: None,
            });
        }
    }

    /// Records a delete that has just ended.
    pub(super) fn deleted(&self, message_id: &str, began: Duration, success: bool) {
        let mut history = self.history.lock();
        history.deletes.push(DeleteFact {
            call: self.next_call(),
            message_id: message_id.to_owned(),
            began,
            ended: self.now(),
            result: fate(success),
        });
    }

    /// How many sends were acknowledged so far.
    pub fn acknowledged(&self) -> usize {
        *self.acknowledged.borrow()
    }

    /// Waits until so many sends were acknowledged.
    pub(super) async fn acknowledges(&self, count: usize) {
        let mut changes = self.acknowledged.subscribe();
        // The sender is ours, so it cannot be gone.
        let _ = changes.wait_for(|n| *n >= count).await;
    }

    /// What was seen so far.
    pub fn history(&self) -> QueueHistory {
        self.history.lock().clone()
    }
}

/// A failed call may still have taken effect, in one of the SDK's attempts.
fn fate(success: bool) -> CallResult {
    if success { CallResult::Done } else { CallResult::Unknown }
}
