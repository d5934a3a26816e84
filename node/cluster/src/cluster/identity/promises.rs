//! The promises of nodes that are to found a cluster together.

use std::io;

use super::contents::Contents;
use super::{Founder, Identity};

impl Identity {
    /// Promises to found a cluster with `founder` only. Gives whether that agrees with earlier
    /// promises.
    ///
    /// A node that wants to found one itself gives way to a smaller number: what it was promised by
    /// others is then worth nothing, because [`Identity::found`] asks for its own promise again.
    ///
    /// # Errors
    /// If the promise cannot be written; then nothing was promised.
    pub(crate) fn promise(&mut self, founder: &Founder) -> io::Result<bool> {
        if !self.contents.cluster.is_empty() {
            return Ok(false);
        }
        if let Some(promised) = &self.contents.promised_to {
            if promised.incarnation == founder.incarnation {
                return Ok(true);
            }
            let to_itself = promised.incarnation == self.contents.incarnation;
            if !to_itself || founder.node_id >= promised.node_id {
                return Ok(false);
            }
        }
        self.promise_durably(Some(founder.clone()))?;
        Ok(true)
    }

    /// Takes back the promise to `founder`, who answered since it was made that it founds nothing.
    ///
    /// # Errors
    /// If that cannot be written; then the promise stands.
    pub fn release(&mut self, founder: &Founder) -> io::Result<()> {
        if self.contents.promised_to.as_ref() == Some(founder) {
            self.promise_durably(None)?;
        }
        Ok(())
    }

    fn promise_durably(&mut self, promised_to: Option<Founder>) -> io::Result<()> {
        self.become_durably(Contents {
            promised_to,
            ..self.contents.clone()
        })
    }

    /// Becomes a member of a cluster that this node founds with `founders`, all of whom promised.
    /// Gives whether it did: not if it gave way to another founder meanwhile.
    ///
    /// # Errors
    /// If that cannot be written; then nothing is founded.
    pub fn found(&mut self, cluster: &str, founders: Vec<Founder>) -> io::Result<bool> {
        let promised_to = self.contents.promised_to.as_ref();
        let still = promised_to.is_some_and(|p| p.incarnation == self.contents.incarnation);
        if still && self.contents.cluster.is_empty() {
            self.belong(cluster, founders)?;
            return Ok(true);
        }
        Ok(false)
    }
}
