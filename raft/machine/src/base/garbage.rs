//! Data that a machine has removed, but not yet freed.
//!
//! A purge can remove millions of messages, and freeing them would delay the next entries. So the
//! machine hands them to its caller, which drops them outside the task that applies entries.

/// Removed data that is slow to drop.
#[derive(Default)]
pub struct Garbage(Vec<Box<dyn Send + Sync>>);

impl Garbage {
    pub(crate) fn add(&mut self, thing: impl Send + Sync + 'static) {
        self.0.push(Box::new(thing));
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}
