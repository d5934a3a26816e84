//! Keys and signatures that take simulated time, and are the same in each run of a seed.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use futures::future::BoxFuture;
use node_sns::config::{NewSigningKey, SigningBackend, SigningKey, TextDigest};
use tokio::time::sleep;

/// About what RSA takes.
const GENERATE_TIME: Duration = Duration::from_millis(500);
const SIGN_TIME: Duration = Duration::from_millis(1);

/// A node's first attempts to make a key fail. So runs have messages that wait for the key, and the
/// rule `missing` sees that none of them is dropped.
const FAILURES: u32 = 2;

/// Signs with a checksum.
#[derive(Debug, Default)]
pub(crate) struct ChecksumSigner {
    attempts: AtomicU32,
}

impl SigningBackend for ChecksumSigner {
    fn generate(&self) -> BoxFuture<'static, anyhow::Result<NewSigningKey>> {
        let attempt = self.attempts.fetch_add(1, Ordering::Relaxed);
        Box::pin(async move {
            sleep(GENERATE_TIME).await;
            anyhow::ensure!(attempt >= FAILURES, "a simulated failure");
            Ok(NewSigningKey {
                private_key: "key".to_owned(),
                certificate: "certificate".to_owned(),
            })
        })
    }

    fn read(&self, _: &str) -> anyhow::Result<Arc<dyn SigningKey>> {
        Ok(Arc::new(ChecksumSigner::default()))
    }
}

impl SigningKey for ChecksumSigner {
    fn fingerprint(&self) -> &str {
        "0"
    }

    fn threads(&self) -> usize {
        1
    }

    fn is_busy(&self) -> bool {
        false
    }

    fn sign(
        self: Arc<Self>,
        digests: Vec<TextDigest>,
    ) -> BoxFuture<'static, anyhow::Result<Vec<String>>> {
        Box::pin(async move {
            sleep(SIGN_TIME * u32::try_from(digests.len())?).await;
            Ok(digests.iter().map(checksum).collect())
        })
    }

    fn verifies(&self, digest: &TextDigest, signature: &str) -> bool {
        checksum(digest) == signature
    }
}

fn checksum(digest: &TextDigest) -> String {
    format!("{:08x}", crc32c::crc32c(digest.as_bytes()))
}
