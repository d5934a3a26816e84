//! What was sent, processed and given up, and the three rules about it.
//!
//! - Processed: each acknowledged item succeeds at least once, or is in its failure destination.
//! - In order: a function gets an item only after the earlier ones of its group or partition
//!   key have succeeded, were given up, or precede it in the batch.
//! - Alone: no two invocations have records of one partition key at the same time.
//!
//! Source: `node/services/lambda/README.md`. An item's name is `source/key/number`.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::{Rc, Weak};

use anyhow::ensure;

#[derive(Default)]
pub(super) struct InvocationLedger {
    /// The acknowledged items that have not succeeded.
    open: BTreeSet<String>,
    succeeded: BTreeSet<String>,
    pub(super) given_up: BTreeSet<String>,
    /// Each item that was passed over, with the first item that passed it.
    overtaken: BTreeMap<String, String>,
    /// The last invocation of each partition key.
    workers: BTreeMap<String, Weak<()>>,
    /// The first record that was given to a second invocation of its key.
    overlap: Option<String>,
    /// The names of records, by shard and sequence number.
    pub(super) records: BTreeMap<(String, String), String>,
}

impl InvocationLedger {
    /// The next item of a key is sent only after this call.
    pub(super) fn acknowledge(&mut self, name: &str) {
        if !self.succeeded.contains(name) {
            self.open.insert(name.to_owned());
        }
    }

    /// A function starts on a batch of an ordered source.
    pub(super) fn start(&mut self, batch: &[&str]) {
        for (place, name) in batch.iter().enumerate() {
            let key = name.trim_end_matches(|c| c != '/');
            for earlier in self.open.range(key.to_owned()..name.to_string()) {
                if !batch[..place].contains(&earlier.as_str()) {
                    self.overtaken.entry(earlier.clone()).or_insert(name.to_string());
                }
            }
        }
    }

    /// An invocation has the keys of these records until the result is dropped.
    pub(super) fn work_on<'a>(&mut self, names: impl Iterator<Item = &'a str>) -> Rc<()> {
        let worker = Rc::new(());
        for name in names {
            let key = name.trim_end_matches(|c| c != '/').to_owned();
            let before = self.workers.insert(key, Rc::downgrade(&worker));
            if before.and_then(|one| one.upgrade()).is_some_and(|one| !Rc::ptr_eq(&one, &worker)) {
                self.overlap.get_or_insert(name.to_owned());
            }
        }
        worker
    }

    pub(super) fn succeed(&mut self, name: &str) {
        self.open.remove(name);
        self.succeeded.insert(name.to_owned());
    }

    /// Only a failure destination can excuse an item, so check after reading that.
    pub(super) fn check(&self) -> anyhow::Result<()> {
        let lost = Vec::from_iter(self.open.difference(&self.given_up).take(10));
        ensure!(lost.is_empty(), "processed: {lost:?} never succeeded");
        ensure!(self.overlap.is_none(), "alone: {:?} ran beside its own key", self.overlap);
        for (earlier, later) in &self.overtaken {
            ensure!(self.given_up.contains(earlier), "in order: {later} came before {earlier}");
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after(batches: &[&[&str]]) -> InvocationLedger {
        let mut ledger = InvocationLedger::default();
        ["s/a/1", "s/a/2", "s/b/1"].iter().for_each(|name| ledger.acknowledge(name));
        for batch in batches {
            ledger.start(batch);
            batch.iter().for_each(|name| ledger.succeed(name));
        }
        ledger
    }

    #[test]
    fn repeats_are_allowed_but_no_losses_and_no_overtaking() {
        assert!(after(&[&["s/b/1"], &["s/a/1", "s/a/2"], &["s/a/1"]]).check().is_ok());
        assert!(after(&[&["s/a/1", "s/a/2"]]).check().is_err());
        let mut swapped = after(&[&["s/b/1", "s/a/2", "s/a/1"]]);
        assert!(swapped.check().is_err());
        swapped.given_up.insert("s/a/1".to_owned());
        assert!(swapped.check().is_ok());
    }
}
