//! Turns: where the message groups of a FIFO queue stand in line.
//!
//! A group stands where its first message does. A message that nobody has received stands where it
//! was sent. One that comes back, because its timeout has ended or was none, stands behind all that
//! were there at that moment. So groups take turns while consumers fail or only look, and go by age
//! while they delete what they receive.
//!
//! Recorded on AWS, with groups g1, g2 and g3 sent in this order:
//! - g1 and g2 were received, and came back after their timeout: g3, g1, g2.
//! - The same with a timeout of 0: g3, g1, g2.
//! - g1 was received, and its first message given back: g2, g1.
//! - g1 was received and deleted, and has later messages, sent before g3: g2, g1, g3.
//!
//! No message takes another turn before the queue's level is set.

/// A place in the line: the lowest comes first. What was never given back has none of its own
/// ([`Turn::default`]), so that its row is as small as ever, and stands at [`Turn::of_sequence`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Turn(pub(crate) u64);

/// Turns between two messages that were sent one after the other. If more messages come back
/// between them, the next ones sent stand before some of these. The sequences of a partition that
/// takes 10,000 messages a second fit for 800 years.
const BETWEEN: u32 = 16;

impl Turn {
    /// That of a message that never came back.
    pub(crate) fn of_sequence(sequence: u64) -> Turn {
        Turn(sequence << BETWEEN)
    }

    /// The one behind it.
    pub(crate) fn next(self) -> Turn {
        Turn(self.0 + 1)
    }

    /// This one, or if there is none, that of the message's sequence.
    pub(crate) fn or_of(self, sequence: u64) -> Turn {
        match self {
            Turn(0) => Turn::of_sequence(sequence),
            given => given,
        }
    }
}
