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
use raft::env::encryption::Cipher;
use raft::group::{DamagedObject, ProposeError, TierHealth, TierReader};
use raft::machine::tier::{ObjectId, ObjectRef, RemoteRead};
use raft::types::GroupId;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::{sleep, timeout};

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
/// A store may be wrong by accident. An object is damaged only if this many reads in a row say so.
const ATTEMPTS: u32 = 3;
const ATTEMPT_PAUSE: Duration = Duration::from_millis(100);

type PageId = (GroupId, ObjectId, u64);
/// A page's plaintext, once it has arrived.
type Page = Shared<BoxFuture<'static, Result<Bytes, ReadError>>>;

#[derive(Clone)]
enum ReadError {
    /// The store has not answered.
    Failed(String),
    Missing,
    /// The store has sent other bytes than were uploaded.
    Corrupt,
}

impl ReadError {
    fn failed(reason: impl ToString) -> ReadError {
        ReadError::Failed(reason.to_string())
    }
}

pub(super) struct CachingTierReader {
    tier: Arc<Tier>,
    admitted: Semaphore,
    running: Semaphore,
    fetches: Arc<Semaphore>,
    cache: Arc<Mutex<Cache>>,
}

impl TierReader for CachingTierReader {
    fn location(&self) -> Option<String> {
        Some(self.tier.prefix.location())
    }

    fn complete<'a>(
        &'a self,
        group: GroupId,
        read: &'a mut RemoteRead,
    ) -> BoxFuture<'a, Result<(), ProposeError>> {
        Box::pin(async move {
            let outcome = timeout(READ_TIMEOUT, self.read_with_retries(group, read)).await;
            let outcome = outcome.unwrap_or_else(|_| Err(ReadError::failed("the read timed out")));
            let (Err(error), Some((object, _))) = (outcome, read.next_range()) else {
                return Ok(());
            };
            if let ReadError::Failed(reason) = error {
                let key = key(group, object.id);
                self.tier.totals.reads.fail(&format!("cannot read {key}: {reason}"));
                return Err(ProposeError::Bucket);
            }
            let is_missing = matches!(error, ReadError::Missing);
            self.tier.record_damage(DamagedObject { group, object, is_missing });
            Err(ProposeError::Damaged)
        })
    }

    fn health(&self) -> TierHealth {
        TierHealth { error: self.tier.totals.error(), damaged: self.tier.damage() }
    }

    fn check(
        &self,
        group: GroupId,
        object: ObjectRef,
    ) -> BoxFuture<'_, Result<Option<DamagedObject>, String>> {
        Box::pin(self.tier.check(group, object))
    }

    fn forget(&self, group: GroupId, object: ObjectId) {
        self.tier.damaged.lock().remove(&(group, object));
    }
}

impl CachingTierReader {
    pub(super) fn new(tier: Arc<Tier>) -> CachingTierReader {
        CachingTierReader {
            tier,
            admitted: Semaphore::new(ADMITTED_MAX),
            running: Semaphore::new(RUNNING_MAX),
            fetches: Arc::new(Semaphore::new(FETCHES_MAX)),
            cache: Arc::default(),
        }
    }

    /// Repeats a read while the store denies the object, or sends wrong bytes.
    async fn read_with_retries(
        &self,
        group: GroupId,
        read: &mut RemoteRead,
    ) -> Result<(), ReadError> {
        for _ in 1..ATTEMPTS {
            match self.read_once(group, read).await {
                Err(ReadError::Missing | ReadError::Corrupt) => sleep(ATTEMPT_PAUSE).await,
                outcome => return outcome,
            }
        }
        self.read_once(group, read).await
    }

    async fn read_once(&self, group: GroupId, read: &mut RemoteRead) -> Result<(), ReadError> {
        let admitted = self.admitted.try_acquire();
        let _admitted = admitted.map_err(|_| ReadError::failed("too many reads are waiting"))?;
        let _running = self.running.acquire().await;
        while let Some((object, range)) = read.next_range() {
            let bytes = self.read(group, object, range.clone()).await?;
            if read.supply(bytes).is_err() {
                // The store may answer correctly next time.
                let mut cache = self.cache.lock();
                pages_of(&range).for_each(|page| cache.remove((group, object.id, page)));
                return Err(ReadError::Corrupt);
            }
        }
        Ok(())
    }

    async fn read(
        &self,
        group: GroupId,
        object: ObjectRef,
        range: Range<u64>,
    ) -> Result<Bytes, ReadError> {
        if range.start > range.end || range.end > object.bytes {
            return Err(ReadError::Corrupt);
        }
        let (numbers, mut pages) = (pages_of(&range), Vec::new());
        for number in numbers.clone() {
            let cached = self.cache.lock().get((group, object.id, number));
            pages.push(match cached {
                Some(page) => page,
                None => {
                    let permit = self.fetches.clone().acquire_owned().await;
                    self.fetch(group, object, number, permit.map_err(ReadError::failed)?)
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
        let (tier, cache) = (self.tier.clone(), self.cache.clone());
        let task = tokio::spawn(async move {
            let cipher = Cipher::of_key(object.key, tier.env.random.clone());
            let page = download(&tier, &cipher, id, object.bytes).await;
            drop(permit);
            page.inspect_err(|_| cache.lock().remove(id))
        });
        let page = task.map(|page| page.map_err(ReadError::failed)?).boxed().shared();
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
) -> Result<Bytes, ReadError> {
    let ((group, object, number), overhead) = (id, cipher.overhead_bytes() as u64);
    let start = number * (PAGE_BYTES + overhead);
    let length = PAGE_BYTES.min(object_bytes - number * PAGE_BYTES) + overhead;
    let key = key(group, object);
    let stored = tier.prefix.get(&key, Some(start..start + length), length as usize);
    let stored = timeout(FETCH_TIMEOUT, stored).await;
    let stored = stored.map_err(|_| ReadError::failed("the store is too slow"))?;
    let mut stored = Vec::from(stored.map_err(ReadError::Failed)?.ok_or(ReadError::Missing)?);
    if stored.len() as u64 != length {
        return Err(ReadError::Corrupt);
    }
    let plain = cipher.decrypt(context(object, number), &mut stored);
    // The buffer has grown by doubling. A copy keeps the cache within its size.
    let plain = Bytes::copy_from_slice(plain.map_err(|_| ReadError::Corrupt)?);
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

impl TierReader for NoBucket {
    fn complete<'a>(
        &'a self,
        group: GroupId,
        _: &'a mut RemoteRead,
    ) -> BoxFuture<'a, Result<(), ProposeError>> {
        self.0
            .reads
            .fail(&format!("{group} has data in a bucket, but this node has no --tier-url"));
        Box::pin(async { Err(ProposeError::Bucket) })
    }

    fn health(&self) -> TierHealth {
        self.0.forget_old_failures();
        TierHealth { error: self.0.error(), damaged: Vec::new() }
    }

    fn check(
        &self,
        _: GroupId,
        _: ObjectRef,
    ) -> BoxFuture<'_, Result<Option<DamagedObject>, String>> {
        Box::pin(async { Err("this node has no --tier-url".to_owned()) })
    }

    fn forget(&self, _: GroupId, _: ObjectId) {}
}
