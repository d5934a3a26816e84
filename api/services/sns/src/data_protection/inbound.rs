//! What becomes of a message on its way into a topic.

use bytes::Bytes;

use super::protection::{Protection, Rules, Verdict};
use crate::message::Published;

impl Protection {
    /// The message as its topic may have it, if it may: each of its texts without the data that
    /// the publisher may not send.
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
