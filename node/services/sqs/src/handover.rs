//! Gives the messages of an internal receive to its caller without encoding them.
//!
//! A reply can have 10 MiB. Writing and parsing its JSON would hold up a runtime thread.

use std::sync::Arc;

use api_sqs::{AttributeSelection, ReceiveMessageOutput, ReceivedMessage};
use parking_lot::Mutex;

/// An extension of an internal `ReceiveMessage`. The call's own reply then has no messages.
#[derive(Clone, Default)]
pub struct ReceiveHandover(Arc<Mutex<Option<Received>>>);

type Received = (Vec<ReceivedMessage>, AttributeSelection);

impl ReceiveHandover {
    pub(crate) fn put(&self, messages: Vec<ReceivedMessage>, selection: AttributeSelection) {
        *self.0.lock() = Some((messages, selection));
    }

    /// The size of the messages' bodies and attribute values.
    pub fn bytes(&self) -> usize {
        let size = |message: &ReceivedMessage| {
            let values = message.attributes.iter().map(|attribute| attribute.value.len());
            message.body.len() + values.sum::<usize>()
        };
        self.0.lock().iter().flat_map(|(messages, _)| messages).map(size).sum()
    }

    /// The reply that a client would get. This computes the messages' digests.
    pub fn take(&self) -> Option<ReceiveMessageOutput> {
        let (messages, selection) = self.0.lock().take()?;
        Some(ReceiveMessageOutput::new(messages, &selection))
    }
}
