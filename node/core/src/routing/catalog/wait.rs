//! Waits for a change of the catalog.

use raft::machine::catalog::Catalog;
use tokio::time::Instant;

use super::CatalogView;

impl CatalogView {
    /// Waits until something is so in the local replica. Says whether it is before `until`.
    pub async fn comes_true(
        &self,
        until: Instant,
        mut is_so: impl FnMut(&Catalog) -> bool,
    ) -> bool {
        let mut applied = self.group.replica().applied();
        let comes_true = async {
            loop {
                applied.mark_unchanged();
                if self.read(&mut is_so) {
                    return true;
                }
                if applied.changed().await.is_err() {
                    return false;
                }
            }
        };
        tokio::time::timeout_at(until, comes_true).await.unwrap_or(false)
    }
}
