//! Reads ranges of objects through a cache of pages. It takes no slot of the pool for disk reads.
//!
//! Each page is fetched by its own task. So readers share a fetch, and a reader that timed out
//! finds the page when it retries.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures::FutureExt;
use futures::future::{BoxFuture, Shared};
use parking_lot::Mutex;
use raft::env::Random;
use raft::env::encryption::Cipher;
use raft::group::Bucket;
use raft::machine::tier::{ObjectId, ObjectRef, RemoteRead};
use raft::types::GroupId;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::timeout;

use super::{PAGE_BYTES, Tier, context, key};
use crate::metrics::TierTotals;

/// Reads that hold pages.
const RUNNING_MAX: usize = 8;
/// Reads that run or wait. More fail at once, or they would use up the node's limit of requests.
const ADMITTED_MAX: usize = 128;
/// Requests to the store. Read-ahead leaves half of them free.
const FETCHES_MAX: usize = 32;
const AHEAD_PAGES_MAX: u64 = 12;
/// Shorter than a request's timeout, so that the client learns the cause.
const READ_TIMEOUT: Duration = Duration::from_secs(5);
const FETCH_TIMEOUT: Duration = Duration::from_secs(15);

type PageId = (GroupId, ObjectId, u64);
/// A page's plaintext, once it has arrived.
type Page = Shared<BoxFuture<'static, Result<Bytes, String>>>;

pub(super) struct Reader {
    tier: Arc<Tier>,
    random: Arc<dyn Random>,
    admitted: Semaphore,
    running: Semaphore,
    fetches: Arc<Semaphore>,
    cache: Arc<Mutex<Cache>>,
}

impl Bucket for Reader {
    fn location(&self) -> Option<String> {
        Some(self.tier.prefix.location())
    }

    fn complete<'a>(&'a self, group: GroupId, read: &'a mut RemoteRead) -> BoxFuture<'a, bool> {
        Box::pin(async move {
            let outcome = timeout(READ_TIMEOUT, self.supply(group, read)).await;
            let outcome = outcome.unwrap_or_else(|_| Err("the read timed out".into()));
            if let Err(error) = &outcome {
                self.tier.totals.reads.fail(&format!("cannot read from {group}: {error}"));
            }
            outcome.is_ok()
        })
    }
}

impl Reader {
    pub(super) fn new(tier: Arc<Tier>, random: Arc<dyn Random>) -> Reader {
        Reader {
            tier,
            random,
            admitted: Semaphore::new(ADMITTED_MAX),
            running: Semaphore::new(RUNNING_MAX),
            fetches: Arc::new(Semaphore::new(FETCHES_MAX)),
            cache: Arc::default(),
        }
    }

    async fn supply(&self, group: GroupId, read: &mut RemoteRead) -> Result<(), String> {
        let _admitted = self.admitted.try_acquire().map_err(|_| "too many reads are waiting")?;
        let _running = self.running.acquire().await;
        while let Some((object, range)) = read.needs() {
            let bytes = self.read(group, object, range.clone()).await;
            let supplied = bytes.and_then(|bytes| {
                read.supply(bytes).map_err(|error| {
                    // The store may answer correctly next time.
                    let mut cache = self.cache.lock();
                    pages_of(&range).for_each(|page| cache.remove((group, object.id, page)));
                    error.to_string()
                })
            });
            supplied.map_err(|error| format!("{}: {error}", key(group, object.id)))?;
        }
        Ok(())
    }

    async fn read(
        &self,
        group: GroupId,
        object: ObjectRef,
        range: Range<u64>,
    ) -> Result<Bytes, String> {
        if range.start > range.end || range.end > object.bytes {
            return Err("its index points outside of it".into());
        }
        let (numbers, mut pages) = (pages_of(&range), Vec::new());
        for number in numbers.clone() {
            let cached = self.cache.lock().get((group, object.id, number));
            pages.push(match cached {
                Some(page) => page,
                None => {
                    let permit = self.fetches.clone().acquire_owned().await;
                    self.fetch(group, object, number, permit.map_err(|error| error.to_string())?)
                }
            });
        }
        self.read_ahead(group, object, &numbers);
        let mut bytes = Vec::with_capacity((range.end - range.start) as usize);
        for (number, page) in numbers.zip(pages) {
            let within = |at: u64| at.saturating_sub(number * PAGE_BYTES).min(PAGE_BYTES) as usize;
            bytes.extend_from_slice(&page.await?[within(range.start)..within(range.end)]);
        }
        Ok(bytes.into())
    }

    /// Starts to fetch what the next read of a replay needs. A single lookup causes no read-ahead.
    fn read_ahead(&self, group: GroupId, object: ObjectRef, read: &Range<u64>) {
        let before = (group, object.id, read.start.saturating_sub(1));
        if !self.cache.lock().pages.contains_key(&before) {
            return;
        }
        let count = (read.end - read.start).min(AHEAD_PAGES_MAX).min(self.pages_max() / 4);
        for number in read.end..(read.end + count).min(object.bytes.div_ceil(PAGE_BYTES)) {
            if self.fetches.available_permits() > FETCHES_MAX / 2
                && let Ok(permit) = self.fetches.clone().try_acquire_owned()
            {
                drop(self.fetch(group, object, number, permit));
            }
        }
    }

    /// Starts to fetch a page, unless the cache has it.
    fn fetch(
        &self,
        group: GroupId,
        object: ObjectRef,
        number: u64,
        permit: OwnedSemaphorePermit,
    ) -> Page {
        let (id, mut locked) = ((group, object.id, number), self.cache.lock());
        if let Some(page) = locked.get(id) {
            return page;
        }
        let (tier, cache, random) = (self.tier.clone(), self.cache.clone(), self.random.clone());
        let task = tokio::spawn(async move {
            let page = download(&tier, &Cipher::of_key(object.key, random), id, object.bytes).await;
            drop(permit);
            page.inspect_err(|_| cache.lock().remove(id))
        });
        let page = task.map(|page| page.map_err(|error| error.to_string())?).boxed().shared();
        locked.insert(id, page.clone());
        locked.shrink_to(self.pages_max() as usize);
        page
    }

    fn pages_max(&self) -> u64 {
        self.tier.config.cache_bytes / PAGE_BYTES
    }
}

async fn download(
    tier: &Tier,
    cipher: &Cipher,
    id: PageId,
    object_bytes: u64,
) -> Result<Bytes, String> {
    let ((group, object, number), overhead) = (id, cipher.overhead_bytes() as u64);
    let start = number * (PAGE_BYTES + overhead);
    let length = PAGE_BYTES.min(object_bytes - number * PAGE_BYTES) + overhead;
    let key = key(group, object);
    let stored = tier.prefix.get(&key, Some(start..start + length), length as usize);
    let stored = timeout(FETCH_TIMEOUT, stored).await.map_err(|_| "the store is too slow")??;
    let mut stored = Vec::from(stored.ok_or("the object is missing")?);
    if stored.len() as u64 != length {
        return Err("the object is too short".into());
    }
    let plain = cipher.decrypt(context(object, number), &mut stored);
    // The buffer has grown by doubling. A copy keeps the cache within its size.
    let plain = Bytes::copy_from_slice(plain.map_err(|error| error.to_string())?);
    tier.totals.reads.succeed(length);
    Ok(plain)
}

fn pages_of(bytes: &Range<u64>) -> Range<u64> {
    bytes.start / PAGE_BYTES..bytes.end.div_ceil(PAGE_BYTES)
}

/// Pages, with the order of their last use.
#[derive(Default)]
struct Cache {
    pages: BTreeMap<PageId, (u64, Page)>,
    by_use: BTreeMap<u64, PageId>,
    uses: u64,
}

impl Cache {
    fn get(&mut self, id: PageId) -> Option<Page> {
        let page = self.pages.get(&id)?.1.clone();
        self.insert(id, page.clone());
        Some(page)
    }

    fn insert(&mut self, id: PageId, page: Page) {
        self.remove(id);
        self.uses += 1;
        self.pages.insert(id, (self.uses, page));
        self.by_use.insert(self.uses, id);
    }

    fn remove(&mut self, id: PageId) {
        if let Some((used, _)) = self.pages.remove(&id) {
            self.by_use.remove(&used);
        }
    }

    fn shrink_to(&mut self, pages: usize) {
        while self.pages.len() > pages
            && let Some((_, oldest)) = self.by_use.pop_first()
        {
            self.pages.remove(&oldest);
        }
    }
}

/// The reader of a node without `--tier-url`.
pub(super) struct NoBucket(pub(super) Arc<TierTotals>);

impl Bucket for NoBucket {
    fn complete<'a>(&'a self, group: GroupId, _: &'a mut RemoteRead) -> BoxFuture<'a, bool> {
        self.0
            .reads
            .fail(&format!("{group} has data in a bucket, but this node has no --tier-url"));
        Box::pin(async { false })
    }
}
