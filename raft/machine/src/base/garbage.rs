//! Purged data. Dropping it is slow, so that happens outside the task that applies entries.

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
