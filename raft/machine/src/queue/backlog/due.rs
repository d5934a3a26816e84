//! Makes messages visible whose delay or visibility timeout is over.

use raft_types::Millis;

use super::Backlog;
use crate::base::message::MessageState;
use crate::queue::redelay::Redelay;

impl Backlog {
    /// Makes messages ready whose time has come, the earliest first and at most `max`, unless they
    /// are to have another delay that is longer. Returns how many it looked at.
    pub(in crate::queue) fn advance(
        &mut self,
        now: Millis,
        max: usize,
        redelay: Option<&Redelay>,
    ) -> u64 {
        let mut count = 0;
        while count < max
            && let Some(sequence) = self.timers.first_due(now)
        {
            let state = redelay.map_or(MessageState::Ready, |redelay| {
                self.after_due(sequence, now, redelay)
            });
            self.put(sequence, state);
            count += 1;
        }
        count as u64
    }

    fn after_due(&self, sequence: u64, now: Millis, redelay: &Redelay) -> MessageState {
        let message = self.get(sequence);
        let state = message.and_then(|message| redelay.state(sequence, message, now));
        state.unwrap_or(MessageState::Ready)
    }
}
