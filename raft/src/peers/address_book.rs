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
    said: Option<String>,
    by_record: bool,
}

impl PeerAddresses {
    /// Sets the catalog's address. An unchanged one has no effect.
    pub(super) fn record(&mut self, address: &str) {
        if self.recorded.as_deref() != Some(address) {
            self.recorded = Some(address.to_owned());
            self.by_record = true;
        }
    }

    /// The catalog's address.
    pub(super) fn recorded(&self) -> Option<String> {
        self.recorded.clone()
    }

    /// Sets the address that the node announced.
    pub(super) fn say(&mut self, address: &str) {
        self.said = Some(address.to_owned());
        self.by_record = false;
    }

    /// Notes that connecting to `address` failed, or reached another node.
    pub(super) fn failed(&mut self, address: &str) {
        if self.current() == Some(address) && self.recorded.is_some() && self.said.is_some() {
            self.by_record = !self.by_record;
        }
    }

    /// The address to try next, if any is known.
    pub(super) fn current(&self) -> Option<&str> {
        let (first, second) = if self.by_record {
            (&self.recorded, &self.said)
        } else {
            (&self.said, &self.recorded)
        };
        first.as_deref().or(second.as_deref())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_latest_news_comes_first_and_an_old_record_is_no_news() {
        let mut node = PeerAddresses::default();
        assert_eq!(node.current(), None);
        node.record("old:1");
        assert_eq!(node.current(), Some("old:1"));
        node.say("new:1");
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
        node.say("said:1");
        node.failed("record:1");
        assert_eq!(node.current(), Some("said:1"), "that was known already");
        node.failed("said:1");
        assert_eq!(node.current(), Some("record:1"));
        node.failed("record:1");
        assert_eq!(node.current(), Some("said:1"));
    }
}
