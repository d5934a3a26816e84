//! Spreads a batch of signatures over this node's threads and over other nodes.
//!
//! The batch is cut into chunks. Each lane stands for a thread, here or on a helper, and takes the
//! next chunk when it is free. So a faster node signs more, and a small batch stays on this node.
//! Only digests travel. This node verifies each answer, and signs a chunk itself if the answer is
//! late or wrong.

use std::collections::BTreeMap;
use std::iter::repeat_n;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::time::Duration;

use futures::FutureExt;
use futures::future::{BoxFuture, try_join_all};
use node_core::metrics::MetricsPage;
use node_rsa::TextDigest;
use parking_lot::Mutex;
use raft::types::NodeId;
use tokio::time::Instant;

use crate::config::SigningKey;
use crate::metrics::{SIGNATURES, SIGNING_HELPER_FAILURES};

/// Signing a chunk takes about 10 ms, and verifying it half a millisecond.
pub(super) const CHUNK_MAX: usize = 16;
/// Maximum threads of one node that a batch uses. The others remain for other topics.
const LANES_MAX: usize = 16;
/// How long a helper is not asked after a failure.
const REST: Duration = Duration::from_secs(10);

/// Asks a node for signatures. The answer is empty if it is busy, and `None` if it is late.
pub(super) type RequestSignatures<'a> =
    dyn Fn(NodeId, Vec<TextDigest>) -> BoxFuture<'a, Option<Vec<String>>> + Send + Sync + 'a;

/// What this node knows about its helpers.
#[derive(Default)]
pub(super) struct SigningHelpers {
    /// When each node that has failed may be asked again.
    backoff: Mutex<BTreeMap<NodeId, Instant>>,
    signed_here: AtomicU64,
    signed_by_helpers: AtomicU64,
    failures: AtomicU64,
}

/// The work that lanes share.
struct Batch<'a, 'b> {
    key: &'a Arc<dyn SigningKey>,
    request: &'a RequestSignatures<'b>,
    chunks: Vec<&'a [TextDigest]>,
    /// The index of the first chunk that no lane has taken.
    next: AtomicUsize,
}

impl SigningHelpers {
    /// Returns the signatures in the order of the digests. `others` are asked in their order.
    ///
    /// # Errors
    /// If this node cannot sign.
    pub(super) async fn sign(
        &self,
        key: &Arc<dyn SigningKey>,
        digests: &[TextDigest],
        mut others: Vec<NodeId>,
        request: &RequestSignatures<'_>,
    ) -> anyhow::Result<Vec<String>> {
        let threads = key.threads().clamp(1, LANES_MAX);
        let size = digests.len().div_ceil(threads).clamp(1, CHUNK_MAX);
        let batch = Batch {
            key,
            request,
            chunks: digests.chunks(size).collect(),
            next: AtomicUsize::new(0),
        };
        {
            let (mut backoff, now) = (self.backoff.lock(), Instant::now());
            backoff.retain(|_, until| *until > now);
            others.retain(|node| !backoff.contains_key(node));
        }
        // Helpers probably have as many threads as this node. One with fewer answers "busy".
        let helpers = others.repeat(threads).into_iter().map(Some);
        let lanes = repeat_n(None, threads).chain(helpers).take(batch.chunks.len());
        let lanes: Vec<_> = lanes.map(|helper| self.lane(&batch, helper).boxed()).collect();
        let signed: BTreeMap<_, _> = try_join_all(lanes).await?.into_iter().flatten().collect();
        Ok(signed.into_values().flatten().collect())
    }

    /// Returns the signatures of the chunks that it took, by their index. A helper's lane ends with
    /// the first chunk that the helper does not sign.
    async fn lane(
        &self,
        batch: &Batch<'_, '_>,
        helper: Option<NodeId>,
    ) -> anyhow::Result<Vec<(usize, Vec<String>)>> {
        let mut signed = Vec::new();
        loop {
            let index = batch.next.fetch_add(1, Ordering::Relaxed);
            let Some(&chunk) = batch.chunks.get(index) else {
                return Ok(signed);
            };
            if let Some(node) = helper {
                let answer = (batch.request)(node, chunk.to_vec()).await;
                if let Some(signatures) = self.verified(&**batch.key, node, chunk, answer) {
                    signed.push((index, signatures));
                    continue;
                }
            }
            signed.push((index, batch.key.clone().sign(chunk.to_vec()).await?));
            self.signed_here.fetch_add(chunk.len() as u64, Ordering::Relaxed);
            if helper.is_some() {
                return Ok(signed);
            }
        }
    }

    /// A helper's answer, if it has the right signature for each digest.
    fn verified(
        &self,
        key: &dyn SigningKey,
        node: NodeId,
        chunk: &[TextDigest],
        answer: Option<Vec<String>>,
    ) -> Option<Vec<String>> {
        let is_right = |signatures: &[String]| {
            signatures.len() == chunk.len()
                && chunk.iter().zip(signatures).all(|(digest, one)| key.verifies(digest, one))
        };
        match answer {
            Some(signatures) if signatures.is_empty() => return None,
            Some(signatures) if is_right(&signatures) => {
                self.signed_by_helpers.fetch_add(chunk.len() as u64, Ordering::Relaxed);
                return Some(signatures);
            }
            Some(_) => tracing::warn!(node = node.0, "a node returned wrong signatures"),
            None => {}
        }
        self.failures.fetch_add(1, Ordering::Relaxed);
        self.backoff.lock().insert(node, Instant::now() + REST);
        None
    }

    pub(super) fn collect(&self, page: &mut MetricsPage) {
        for (by, count) in [("self", &self.signed_here), ("helper", &self.signed_by_helpers)] {
            page.counter(&SIGNATURES, [by.into()], count.load(Ordering::Relaxed));
        }
        page.counter(&SIGNING_HELPER_FAILURES, [], self.failures.load(Ordering::Relaxed));
    }
}

#[cfg(test)]
mod tests {
    use tokio::time::sleep;

    use super::*;

    const CHUNK_TIME: Duration = Duration::from_millis(10);
    const HELPER: NodeId = NodeId(2);

    /// Its signature is the digest in hexadecimal.
    struct Hex;

    impl SigningKey for Hex {
        fn fingerprint(&self) -> &str {
            "0"
        }

        fn threads(&self) -> usize {
            2
        }

        fn is_busy(&self) -> bool {
            false
        }

        fn sign(
            self: Arc<Self>,
            digests: Vec<TextDigest>,
        ) -> BoxFuture<'static, anyhow::Result<Vec<String>>> {
            Box::pin(async move {
                sleep(CHUNK_TIME).await;
                Ok(right(&digests))
            })
        }

        fn verifies(&self, digest: &TextDigest, signature: &str) -> bool {
            hex::encode(digest.as_bytes()) == signature
        }
    }

    fn right(digests: &[TextDigest]) -> Vec<String> {
        digests.iter().map(|digest| hex::encode(digest.as_bytes())).collect()
    }

    /// Turns the right signatures into a helper's answer.
    type Answer = fn(Vec<String>) -> Option<Vec<String>>;

    /// Signs a batch, checks the result, and returns how often the helper was asked.
    async fn asked(helpers: &SigningHelpers, count: u8, answer: Answer) -> usize {
        let digests: Vec<_> = (0..count).map(|n| TextDigest::sha1(&[n])).collect();
        let key: Arc<dyn SigningKey> = Arc::new(Hex);
        let calls = AtomicUsize::new(0);
        let request = |_: NodeId, chunk: Vec<TextDigest>| {
            calls.fetch_add(1, Ordering::Relaxed);
            sleep(CHUNK_TIME * 2).map(move |()| answer(right(&chunk))).boxed()
        };
        let signatures = helpers.sign(&key, &digests, vec![HELPER], &request).await.unwrap();
        assert_eq!(signatures, right(&digests));
        calls.load(Ordering::Relaxed)
    }

    #[tokio::test(start_paused = true)]
    async fn a_large_batch_is_shared_and_nothing_is_signed_twice() {
        let helpers = SigningHelpers::default();
        assert!(asked(&helpers, 250, Some).await > 2);
        let here = helpers.signed_here.load(Ordering::Relaxed);
        let there = helpers.signed_by_helpers.load(Ordering::Relaxed);
        assert!(here > there && there > 0, "{here}, {there}");
        assert_eq!(here + there, 250);
    }

    #[tokio::test(start_paused = true)]
    async fn a_small_batch_stays_on_this_node() {
        for count in [0, 1, 32] {
            assert_eq!(asked(&SigningHelpers::default(), count, Some).await, 0);
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_busy_helper_is_asked_again_in_the_next_batch() {
        let helpers = SigningHelpers::default();
        for _ in 0..2 {
            assert_eq!(asked(&helpers, 250, |_| Some(Vec::new())).await, 2);
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_helper_that_fails_changes_no_signature_and_rests() {
        let failures: [Answer; 4] = [
            |_| None,
            |all| Some(all[1..].to_vec()),
            |all| Some([&all[..], &all[..1]].concat()),
            |all| Some([&all[..all.len() - 1], &all[..1]].concat()),
        ];
        for failure in failures {
            let helpers = SigningHelpers::default();
            assert_eq!(asked(&helpers, 250, failure).await, 2);
            assert_eq!(asked(&helpers, 250, Some).await, 0);
            tokio::time::advance(REST).await;
            assert!(asked(&helpers, 250, Some).await > 0);
        }
    }
}
