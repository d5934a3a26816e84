//! Reads the index and the fragments. Every read sees all that was persisted before it began.
//! Lists are in rising order of position.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use raft::command::video::{ListFragments, ReadPart, VideoOp};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::Instant;

use super::{FragmentFilter, FragmentRow, Result, VideoStore, VideoStoreError};

/// The most bytes of whole fragments that a node holds.
const BUDGET_BYTES: u32 = 128 << 20;
/// How long a read waits for its share of them.
const BUDGET_TIMEOUT: Duration = Duration::from_secs(10);

/// A node's memory for whole fragments.
#[derive(Clone)]
pub(crate) struct ReadBudget(Arc<Semaphore>);

impl Default for ReadBudget {
    fn default() -> ReadBudget {
        ReadBudget(Arc::new(Semaphore::new(BUDGET_BYTES as usize)))
    }
}

/// A fragment's bytes with their share of the budget.
struct Counted {
    bytes: Bytes,
    _share: OwnedSemaphorePermit,
}

impl AsRef<[u8]> for Counted {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}

impl VideoStore {
    /// The oldest `limit` selected fragments.
    pub(crate) async fn first(
        &self,
        select: FragmentFilter,
        limit: usize,
    ) -> Result<Vec<FragmentRow>> {
        self.wait(select, limit, Duration::ZERO).await
    }

    /// Like [`VideoStore::first`], but waits up to `wait` if there are none.
    pub(crate) async fn wait(
        &self,
        select: FragmentFilter,
        limit: usize,
        wait: Duration,
    ) -> Result<Vec<FragmentRow>> {
        self.list(query(select, limit), Instant::now() + wait).await
    }

    /// The newest `limit` selected fragments.
    pub(crate) async fn last(
        &self,
        select: FragmentFilter,
        limit: usize,
    ) -> Result<Vec<FragmentRow>> {
        let list = ListFragments { is_reverse: true, ..query(select, limit) };
        let mut fragments = self.list(list, Instant::now()).await?;
        fragments.reverse();
        Ok(fragments)
    }

    pub(crate) async fn by_number(&self, number: u64) -> Result<Option<FragmentRow>> {
        Ok(self.first(FragmentFilter::ALL.numbers(number..=number), 1).await?.pop())
    }

    /// The header of the request that brought a fragment.
    pub(crate) async fn header(&self, fragment: &FragmentRow) -> Result<Bytes> {
        let select = FragmentFilter::ALL.numbers(fragment.number..=fragment.number);
        let list = ListFragments { wants_header: true, ..query(select, 1) };
        self.data(fragment, VideoOp::List(list)).await
    }

    /// One of [`FragmentRow::parts`].
    pub(crate) async fn part(&self, fragment: &FragmentRow, index: usize) -> Result<Bytes> {
        let block = *fragment.blocks.get(index).ok_or(VideoStoreError::Expired)?;
        let reserved = fragment.reserved;
        self.data(fragment, VideoOp::Read(ReadPart { reserved, block })).await
    }

    /// All parts in one piece. It counts against the node's budget until its last slice is dropped.
    pub(crate) async fn whole(&self, fragment: &FragmentRow) -> Result<Bytes> {
        let size = fragment.bytes.min(BUDGET_BYTES.into()) as u32;
        let share = self.budget.0.clone().acquire_many_owned(size);
        let Ok(Ok(_share)) = tokio::time::timeout(BUDGET_TIMEOUT, share).await else {
            return Err(VideoStoreError::Throttled);
        };
        let bytes = if fragment.parts() == 1 {
            self.part(fragment, 0).await?
        } else {
            let mut bytes = Vec::with_capacity(size as usize);
            for index in 0..fragment.parts() {
                bytes.extend_from_slice(&self.part(fragment, index).await?);
            }
            bytes.into()
        };
        Ok(Bytes::from_owner(Counted { bytes, _share }))
    }

    /// Lists page by page.
    async fn list(&self, mut list: ListFragments, deadline: Instant) -> Result<Vec<FragmentRow>> {
        let mut fragments = Vec::new();
        while list.limit > 0 {
            let wait = if fragments.is_empty() {
                deadline.saturating_duration_since(Instant::now())
            } else {
                Duration::ZERO
            };
            let page = self.execute(VideoOp::List(list), Some(wait)).await?;
            list.limit = list.limit.saturating_sub(page.fragments.len() as u64);
            fragments.extend(page.fragments);
            list.select = match page.resume {
                Some(position) if list.is_reverse => list.select.positions(..=position),
                Some(position) => list.select.positions(position..),
                None => break,
            };
        }
        Ok(fragments)
    }

    async fn data(&self, fragment: &FragmentRow, query: VideoOp) -> Result<Bytes> {
        let reply = self.execute(query, Some(Duration::ZERO)).await?;
        let mut data = reply.data.ok_or(VideoStoreError::Expired)?;
        if fragment.is_sealed {
            let mut opener = self.sealer.opener(None, self.requester.as_deref());
            opener.open(&mut data).await.map_err(VideoStoreError::Key)?;
        }
        Ok(data)
    }
}

fn query(select: FragmentFilter, limit: usize) -> ListFragments {
    ListFragments { select, limit: limit as u64, ..ListFragments::default() }
}
