//! Client actions, with one type for each kind.

use std::time::Duration;

use super::TimeBounds;

/// What became of a call, or of an entry of a batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallResult {
    /// It was done.
    Done,
    /// It was not.
    Rejected,
    /// Nobody knows.
    Unknown,
}

/// One message that was sent, alone or in a batch.
#[derive(Clone, Debug)]
pub struct SendFact {
    /// The call's number.
    pub call: usize,
    /// Unique in the whole run, unless the workload sends it again under the same deduplication id.
    pub body: String,
    /// Its message group.
    pub group: Option<String>,
    /// Its deduplication id, if one was given.
    pub deduplication: Option<String>,
    /// Its own delay.
    pub delay: Option<Duration>,
    /// When the call began.
    pub began: Duration,
    /// When the call ended.
    pub ended: Duration,
    /// What became of it.
    pub result: CallResult,
    /// What the cluster calls it, if that was answered.
    pub message_id: String,
    /// FIFO: its place.
    pub sequence: Option<u128>,
}

/// One message in the reply of a receive.
#[derive(Clone, Debug)]
pub struct DeliveryFact {
    /// The call's number.
    pub call: usize,
    /// The message.
    pub body: String,
    /// What the cluster calls it.
    pub message_id: String,
    /// The handle of this delivery.
    pub receipt: String,
    /// Its message group.
    pub group: Option<String>,
    /// Which delivery of the message it is, as the cluster counts.
    pub count: u64,
    /// When the call began.
    pub began: Duration,
    /// When the call ended.
    pub ended: Duration,
    /// How long it is invisible from the moment at which the cluster handed it out.
    pub visibility: TimeBounds,
    /// The attempt id of the call, if it had one.
    pub attempt: Option<String>,
}

/// One receive, whatever came of it.
#[derive(Clone, Debug)]
pub struct ReceiveFact {
    /// The call's number.
    pub call: usize,
    /// When the call began.
    pub began: Duration,
    /// When the call ended.
    pub ended: Duration,
    /// How often it was tried.
    pub attempts: usize,
    /// What became of it.
    pub result: CallResult,
    /// How many messages it asked for.
    pub wanted: usize,
    /// How many messages it brought.
    pub messages: usize,
    /// Its attempt id, if it had one.
    pub attempt: Option<String>,
}

/// One message that somebody deleted, or tried to.
#[derive(Clone, Debug)]
pub struct DeleteFact {
    /// The call's number.
    pub call: usize,
    /// Which.
    pub message_id: String,
    /// When the call began.
    pub began: Duration,
    /// When the call ended.
    pub ended: Duration,
    /// What became of it.
    pub result: CallResult,
}

/// One change of a message's visibility, or the attempt.
#[derive(Clone, Debug)]
pub struct VisibilityFact {
    /// The call's number.
    pub call: usize,
    /// Which.
    pub message_id: String,
    /// The handle that was given.
    pub receipt: String,
    /// How long it is invisible from then on.
    pub visibility: Duration,
    /// When the call began.
    pub began: Duration,
    /// When the call ended.
    pub ended: Duration,
    /// What became of it.
    pub result: CallResult,
}

/// A purge of the whole queue, or the attempt.
#[derive(Clone, Debug)]
pub struct PurgeFact {
    /// The call's number.
    pub call: usize,
    /// When the call began.
    pub began: Duration,
    /// When the call ended.
    pub ended: Duration,
    /// What became of it.
    pub result: CallResult,
}

impl SendFact {
    /// FIFO: what tells whether it is the same message again. Without an id of its own, the body
    /// does.
    pub fn key(&self) -> Option<&str> {
        self.group.as_ref()?;
        Some(self.deduplication.as_deref().unwrap_or(&self.body))
    }
}
