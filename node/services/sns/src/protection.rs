//! Searches messages for personal data without blocking the runtime.

use std::num::NonZeroUsize;
use std::sync::{Arc, LazyLock};
use std::thread::available_parallelism;

use api_sns::data_protection::Protection;
use tokio::sync::Semaphore;
use tokio::task::{JoinError, spawn_blocking};

/// The highest cost of an inline search: about 4 ms. More would block a runtime thread for too
/// long.
const COST_MAX: usize = 1 << 20;

/// Permits for costly searches. They get at most half of the process's cores.
static SEARCHES: LazyLock<Semaphore> = LazyLock::new(|| {
    let cores = available_parallelism().map_or(1, NonZeroUsize::get);
    Semaphore::new((cores / 2).max(1))
});

/// Runs a search over `bytes` bytes of text. A running search cannot be cancelled, so callers must
/// not add a timeout: a retry would run alongside the first search.
///
/// # Errors
/// If the node shuts down meanwhile.
pub(crate) async fn look<T: Send + 'static>(
    protection: &Arc<Protection>,
    bytes: usize,
    look: impl FnOnce(&Protection) -> T + Send + 'static,
) -> Result<T, JoinError> {
    if protection.cost(bytes) <= COST_MAX {
        return Ok(look(protection));
    }
    let protection = protection.clone();
    // The thread holds the permit, because it keeps running if the caller is dropped.
    let permit = SEARCHES.acquire().await;
    let search = move || {
        let _permit = permit;
        look(&protection)
    };
    spawn_blocking(search).await
}
