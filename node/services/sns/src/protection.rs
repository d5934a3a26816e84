//! Looks for personal data in messages, where that keeps nobody else waiting.

use std::num::NonZeroUsize;
use std::sync::{Arc, LazyLock};
use std::thread::available_parallelism;

use api_sns::data_protection::Protection;
use tokio::sync::Semaphore;
use tokio::task::{JoinError, spawn_blocking};

/// What costs more keeps a thread of the runtime for too long: about 4 ms.
const COST_MAX: usize = 1 << 20;

/// Permits for costly searches. They get at most half of the process's cores.
static SEARCHES: LazyLock<Semaphore> = LazyLock::new(|| {
    let cores = available_parallelism().map_or(1, NonZeroUsize::get);
    Semaphore::new((cores / 2).max(1))
});

/// Looks at a text of so many bytes. A search that has begun cannot be cancelled, so callers must
/// not put a timeout around this: a retry would search again beside the first search.
///
/// # Errors
/// If the node ends meanwhile.
pub(crate) async fn look<T: Send + 'static>(
    protection: &Arc<Protection>,
    bytes: usize,
    look: impl FnOnce(&Protection) -> T + Send + 'static,
) -> Result<T, JoinError> {
    if protection.cost(bytes) <= COST_MAX {
        return Ok(look(protection));
    }
    let protection = protection.clone();
    // The thread holds the permit, because it goes on if the caller goes away.
    let permit = SEARCHES.acquire().await;
    let search = move || {
        let _permit = permit;
        look(&protection)
    };
    spawn_blocking(search).await
}
