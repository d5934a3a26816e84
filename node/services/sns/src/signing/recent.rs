//! Caches recent signatures, because a topic's endpoints get the same message within a short time.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use api_sns::notification::SignatureVersion;
use parking_lot::Mutex;
use ring::digest::{SHA256, digest};
use tokio::sync::OnceCell;

use crate::config::SigningKey;

/// Maximum cached signatures: about 2 MB.
const KEPT_MAX: usize = 4_096;

/// The signature version and the digest of the signed string.
type Name = (u8, [u8; 32]);

/// Signatures keyed by the signed string. Each is computed once.
#[derive(Default)]
pub(super) struct Recent(Mutex<Kept>);

#[derive(Default)]
struct Kept {
    by_name: BTreeMap<Name, Arc<OnceCell<String>>>,
    in_order: VecDeque<Name>,
}

impl Recent {
    /// The signature of a string, in base64.
    pub(super) async fn get(
        &self,
        version: SignatureVersion,
        text: String,
        key: Arc<dyn SigningKey>,
    ) -> anyhow::Result<String> {
        let mut name = (version as u8, [0; 32]);
        name.1.copy_from_slice(digest(&SHA256, text.as_bytes()).as_ref());
        let signature = self.0.lock().place(name);
        let sign = || key.sign(version, text);
        signature.get_or_try_init(sign).await.cloned()
    }
}

impl Kept {
    fn place(&mut self, name: Name) -> Arc<OnceCell<String>> {
        if let Some(known) = self.by_name.get(&name) {
            return known.clone();
        }
        self.in_order.push_back(name);
        if self.in_order.len() > KEPT_MAX
            && let Some(oldest) = self.in_order.pop_front()
        {
            self.by_name.remove(&oldest);
        }
        self.by_name.entry(name).or_default().clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_oldest_signatures_are_forgotten() {
        let mut kept = Kept::default();
        let name = |n: usize| {
            let mut name = (1, [0; 32]);
            name.1[..8].copy_from_slice(&n.to_le_bytes());
            name
        };
        let first = kept.place(name(0));
        assert!(Arc::ptr_eq(&first, &kept.place(name(0))));
        (1..=KEPT_MAX).for_each(|n| drop(kept.place(name(n))));
        assert_eq!((kept.by_name.len(), kept.in_order.len()), (KEPT_MAX, KEPT_MAX));
        assert!(!Arc::ptr_eq(&first, &kept.place(name(0))));
    }
}
