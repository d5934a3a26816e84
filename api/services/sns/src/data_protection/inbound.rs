//! Applies data protection to messages that are published to a topic.

use bytes::Bytes;

use super::protection::{Protection, Rules, Verdict};
use crate::message::Published;

impl Protection {
    /// Removes the data that the publisher may not send from each of the message's bodies. Returns
    /// `None` if the message is denied.
    pub fn admit(&self, rules: &Rules, mut message: Published) -> Option<Published> {
        for text in message.texts_mut() {
            match self.judge(rules, text) {
                Verdict::Unchanged => {}
                Verdict::Changed(changed) => *text = Bytes::from(changed),
                Verdict::Denied => return None,
            }
        }
        Some(message)
    }
}
