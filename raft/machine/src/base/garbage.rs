//! Data that a machine has removed, but not yet freed.
//!
//! A purge can remove millions of messages, and freeing them would delay the next entries. So the
//! machine hands them to its caller, which drops them outside the task that applies entries.

/// Removed data that is slow to drop.
#[derive(Default)]
pub struct RemovedData(Vec<Box<dyn Send + Sync>>);

impl RemovedData {
    pub(crate) fn add(&mut self, data: impl Send + Sync + 'static) {
        self.0.push(Box::new(data));
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}
