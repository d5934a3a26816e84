//! Chooses the address at which to connect to a peer.
//!
//! A node's address may change at any restart, and the catalog records the change only later. So
//! there are two sources: the catalog, and the peer's latest handshake. Either may be stale. The
//! newer one is tried first, and the other after a failure. Reaching the wrong node is harmless,
//! because every stream names its intended recipient.

/// The two known addresses of one node, and which of them is preferred.
#[derive(Clone, Debug, Default)]
pub(super) struct PeerAddresses {
    recorded: Option<String>,
    announced: Option<String>,
    prefers_recorded: bool,
}

impl PeerAddresses {
    /// Sets the catalog's address. An unchanged one has no effect.
    pub(super) fn record(&mut self, address: &str) {
        if self.recorded.as_deref() != Some(address) {
            self.recorded = Some(address.to_owned());
            self.prefers_recorded = true;
        }
    }

    /// The catalog's address.
    pub(super) fn recorded(&self) -> Option<String> {
        self.recorded.clone()
    }

    /// Sets the address that the node announced.
    pub(super) fn announce(&mut self, address: &str) {
        self.announced = Some(address.to_owned());
        self.prefers_recorded = false;
    }

    /// Notes that connecting to `address` failed, or reached another node.
    pub(super) fn failed(&mut self, address: &str) {
        if self.current() == Some(address) && self.recorded.is_some() && self.announced.is_some() {
            self.prefers_recorded = !self.prefers_recorded;
        }
    }

    /// The address to try next, if any is known.
    pub(super) fn current(&self) -> Option<&str> {
        let (first, second) = if self.prefers_recorded {
            (&self.recorded, &self.announced)
        } else {
            (&self.announced, &self.recorded)
        };
        first.as_deref().or(second.as_deref())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_newest_address_comes_first_and_an_unchanged_record_is_ignored() {
        let mut node = PeerAddresses::default();
        assert_eq!(node.current(), None);
        node.record("old:1");
        assert_eq!(node.current(), Some("old:1"));
        node.announce("new:1");
        node.record("old:1");
        assert_eq!(node.current(), Some("new:1"), "the catalog was only read again");
        node.record("newest:1");
        assert_eq!(node.current(), Some("newest:1"));
    }

    #[test]
    fn an_address_that_fails_has_the_other_one_tried() {
        let mut node = PeerAddresses::default();
        node.record("record:1");
        node.failed("record:1");
        assert_eq!(node.current(), Some("record:1"), "there is no other");
        node.announce("said:1");
        node.failed("record:1");
        assert_eq!(node.current(), Some("said:1"), "that was known already");
        node.failed("said:1");
        assert_eq!(node.current(), Some("record:1"));
        node.failed("record:1");
        assert_eq!(node.current(), Some("said:1"));
    }
}
