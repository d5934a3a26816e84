//! Maps between the places of a topic's messages in its ring and their sequences.
//!
//! Places are consecutive, while sequences jump after a recovery. Places are local to a replica:
//! rows and commands only have sequences.

use crate::base::row::LoadError;
use crate::base::skip;

/// The jumps, oldest first. Without any, a place equals its sequence.
#[derive(Default)]
pub(super) struct Gaps(Vec<Gap>);

/// The first place after a jump, and its sequence.
#[derive(Clone, Copy)]
struct Gap {
    place: u64,
    sequence: u64,
}

impl Gaps {
    /// The sequence at a place.
    pub(super) fn sequence(&self, place: u64) -> u64 {
        let gap = self.0.iter().rfind(|gap| gap.place <= place);
        gap.map_or(place, |gap| gap.sequence + (place - gap.place))
    }

    /// The first place whose sequence is at least `sequence`.
    pub(super) fn place(&self, sequence: u64) -> u64 {
        let passed = self.0.partition_point(|gap| gap.sequence <= sequence);
        let gap = self.0[..passed].last();
        let place = gap.map_or(sequence, |gap| gap.place + (sequence - gap.sequence));
        self.0.get(passed).map_or(place, |next| place.min(next.place))
    }

    /// Continues with `sequence` at `place`, which no message has had yet.
    pub(super) fn jump(&mut self, place: u64, sequence: u64) {
        self.0.push(Gap { place, sequence });
    }

    /// Notes the sequence that a checkpoint has at the next place.
    ///
    /// # Errors
    /// If no recovery explains a jump: messages are missing.
    pub(super) fn load(&mut self, place: u64, sequence: u64) -> Result<(), LoadError> {
        let expected = self.sequence(place);
        if !skip::follows(expected, sequence) {
            let what = format!("message {sequence} stands where {expected} should");
            return Err(LoadError::Damaged(what));
        }
        if sequence > expected {
            self.jump(place, sequence);
        }
        Ok(())
    }
}
