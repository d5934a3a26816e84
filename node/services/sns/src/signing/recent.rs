//! Caches recent signatures, because a topic's endpoints and lagging queues get the same message
//! within a short time.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use anyhow::Context;
use futures::future::BoxFuture;
use node_rsa::TextDigest;
use parking_lot::Mutex;

/// Maximum cached signatures: about 9 MB.
const KEPT_MAX: usize = 16_384;

/// The place of one signature. It is locked while that is computed.
type SignatureSlot = Arc<tokio::sync::Mutex<Option<String>>>;

/// Signatures keyed by the signed digest. Each is computed once.
#[derive(Default)]
pub(super) struct RecentSignatures(Mutex<Kept>);

#[derive(Default)]
struct Kept {
    by_digest: BTreeMap<TextDigest, SignatureSlot>,
    in_order: VecDeque<TextDigest>,
}

impl RecentSignatures {
    /// The signature of each digest. `sign` gets those that are neither known nor being signed.
    pub(super) async fn get<'a>(
        &self,
        digests: &[TextDigest],
        sign: impl Fn(Vec<TextDigest>) -> BoxFuture<'a, anyhow::Result<Vec<String>>>,
    ) -> anyhow::Result<Vec<String>> {
        let (mut slots, mut missing, mut claims) = (Vec::new(), Vec::new(), Vec::new());
        for &digest in digests {
            let slot = self.0.lock().slot(digest);
            if let Ok(claim) = slot.clone().try_lock_owned()
                && claim.is_none()
            {
                missing.push(digest);
                claims.push(claim);
            }
            slots.push((digest, slot));
        }
        let signed = if missing.is_empty() { Vec::new() } else { sign(missing).await? };
        for (mut claim, signature) in claims.into_iter().zip(signed) {
            *claim = Some(signature);
        }
        // All claims are released, so two callers never wait for each other.
        let mut signatures = Vec::new();
        for (digest, slot) in slots {
            let mut signature = slot.lock().await;
            if signature.is_none() {
                // The caller that had claimed it failed or was cancelled.
                *signature = sign(vec![digest]).await?.pop();
            }
            signatures.push(signature.clone().context("a signature is missing")?);
        }
        Ok(signatures)
    }
}

impl Kept {
    fn slot(&mut self, digest: TextDigest) -> SignatureSlot {
        if let Some(known) = self.by_digest.get(&digest) {
            return known.clone();
        }
        self.in_order.push_back(digest);
        if self.in_order.len() > KEPT_MAX
            && let Some(oldest) = self.in_order.pop_front()
        {
            self.by_digest.remove(&oldest);
        }
        self.by_digest.entry(digest).or_default().clone()
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;

    use super::*;

    /// Gets the signatures of numbers, and notes in `signed` those that it computes.
    async fn get(
        recent: &RecentSignatures,
        signed: &Mutex<Vec<u8>>,
        numbers: &[u8],
    ) -> Vec<String> {
        let digests: Vec<_> = numbers.iter().map(|n| TextDigest::Sha1([*n; 20])).collect();
        let sign = |digests: Vec<TextDigest>| {
            let signing = async move {
                tokio::task::yield_now().await;
                let numbers: Vec<u8> = digests.iter().map(|one| one.as_bytes()[0]).collect();
                signed.lock().extend_from_slice(&numbers);
                anyhow::Ok(numbers.iter().map(u8::to_string).collect::<Vec<String>>())
            };
            signing.boxed()
        };
        recent.get(&digests, sign).await.unwrap()
    }

    #[tokio::test]
    async fn overlapping_batches_sign_each_digest_once() {
        let (recent, signed) = (RecentSignatures::default(), Mutex::new(Vec::new()));
        let (first, second) =
            tokio::join!(get(&recent, &signed, &[1, 2, 1]), get(&recent, &signed, &[3, 2]));
        assert_eq!(first, ["1", "2", "1"]);
        assert_eq!(second, ["3", "2"]);
        assert_eq!(get(&recent, &signed, &[3, 1]).await, ["3", "1"]);
        let mut signed = signed.into_inner();
        signed.sort_unstable();
        assert_eq!(signed, [1, 2, 3]);
    }

    #[tokio::test]
    async fn a_cancelled_batch_leaves_its_digests_to_a_caller_that_waits() {
        let (recent, signed) = (RecentSignatures::default(), Mutex::new(Vec::new()));
        let mut cancelled = Box::pin(get(&recent, &signed, &[1, 2]));
        let mut waiting = Box::pin(get(&recent, &signed, &[2]));
        assert!(cancelled.as_mut().now_or_never().is_none());
        assert!(waiting.as_mut().now_or_never().is_none());
        drop(cancelled);
        assert_eq!(waiting.await, ["2"]);
    }

    #[test]
    fn the_oldest_signatures_are_forgotten() {
        let mut kept = Kept::default();
        let name = |n: usize| TextDigest::sha1(&n.to_le_bytes());
        let first = kept.slot(name(0));
        assert!(Arc::ptr_eq(&first, &kept.slot(name(0))));
        (1..=KEPT_MAX).for_each(|n| drop(kept.slot(name(n))));
        assert_eq!((kept.by_digest.len(), kept.in_order.len()), (KEPT_MAX, KEPT_MAX));
        assert!(!Arc::ptr_eq(&first, &kept.slot(name(0))));
    }
}
