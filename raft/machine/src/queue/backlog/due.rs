//! Makes messages visible whose delay or visibility timeout is over.

use super::Backlog;
use crate::machine::queue::message::MessageState;
use crate::machine::queue::redelay::Redelay;
use crate::types::Millis;

impl Backlog {
    /// Gives all delayed messages another delay at once, looking at all messages: below level 1.
    pub(in crate::machine::queue) fn delay_by(&mut self, now: Millis, delay: Millis) {
        if self.delayed == 0 {
            return;
        }
        let all = self.iter();
        let delayed =
            all.filter(|(_, message)| matches!(message.state(), MessageState::Delayed(_)));
        let delayed: Vec<_> = delayed
            .map(|(sequence, message)| (sequence, message.payload().sent().after(delay)))
            .collect();
        for (sequence, until) in delayed {
            self.put(sequence, MessageState::delayed(until, now));
        }
    }

    /// Makes messages ready whose time has come, the earliest first and at most `max`, unless they
    /// are to have another delay that is longer. Returns how many it looked at.
    pub(in crate::machine::queue) fn advance(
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
