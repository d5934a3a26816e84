//! A history grouped by queue and kind of fact, as input for the rules. `read.rs` derives the facts
//! from calls.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

mod events;
mod read;
mod settings;

pub use events::{
    CallResult, DeleteFact, DeliveryFact, PurgeFact, ReceiveFact, SendFact, VisibilityFact,
};
pub(crate) use read::COUNTS;
pub use read::of;
pub use settings::{AttributeAccess, TimeBounds};

/// What happened to one queue. Each list is in the order in which the calls ended.
#[derive(Clone, Debug, Default)]
pub struct QueueHistory {
    /// Its name.
    pub name: String,
    /// When it was first known to exist.
    pub created: Duration,
    /// What topics may have published to it, if it was ever subscribed to any.
    pub published: Option<BTreeSet<String>>,
    /// Messages sent.
    pub sends: Vec<SendFact>,
    /// Messages received. Of all calls under one attempt id, those of the first one that brought
    /// any.
    pub deliveries: Vec<DeliveryFact>,
    /// Messages received by further calls under an attempt id.
    pub repeats: Vec<DeliveryFact>,
    /// Receives.
    pub receives: Vec<ReceiveFact>,
    /// Messages deleted.
    pub deletes: Vec<DeleteFact>,
    /// Visibilities changed.
    pub changes: Vec<VisibilityFact>,
    /// Purges.
    pub purges: Vec<PurgeFact>,
    /// Attributes set and got.
    pub accesses: Vec<AttributeAccess>,
    /// What its move tasks, all ended, say that they have moved together: the call's number, and
    /// the messages.
    pub moves: Option<(usize, u64)>,
    /// When it was seen without any message, in any state: the intervals of the calls that said so.
    pub emptied: Vec<(Duration, Duration)>,
    /// The retentions that it had.
    pub retention: TimeBounds,
    /// The visibility timeouts that it had.
    pub visibility: TimeBounds,
    /// Whether somebody deleted it, or tried to.
    pub deleted: bool,
    /// What was rejected: the call's number, and the code.
    pub rejections: Vec<(usize, String)>,
    /// By receipt handle.
    pub(crate) receipts: BTreeMap<String, String>,
}

impl QueueHistory {
    /// Whether it orders by message group: then its messages have sequence numbers.
    pub fn is_fifo(&self) -> bool {
        self.sends.iter().any(|send| send.sequence.is_some())
    }

    /// Each message that was acknowledged, by its id, with the first acknowledgement.
    pub(crate) fn acknowledged(&self) -> BTreeMap<&str, &SendFact> {
        let mut all = BTreeMap::new();
        for send in self.sends.iter().filter(|send| send.result == CallResult::Done) {
            all.entry(send.message_id.as_str()).or_insert(send);
        }
        all
    }

    /// The keys that were sent more than once, see [`SendFact::key`].
    pub(crate) fn repeated(&self) -> BTreeSet<&str> {
        let mut seen = BTreeSet::new();
        let keys = self.sends.iter().filter_map(SendFact::key);
        keys.filter(|key| !seen.insert(*key)).collect()
    }

    /// Whether a message's key was sent more than once.
    pub(crate) fn sent_again(repeated: &BTreeSet<&str>, send: &SendFact) -> bool {
        send.key().is_some_and(|key| repeated.contains(key))
    }
}
