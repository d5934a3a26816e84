//! The replicated table of the objects that hold a group's oldest blocks in a bucket.
//!
//! Reads find their object here, and the node asks here which objects it may delete. Each upload
//! uses the table's current *sequence*. A command takes effect only at that sequence, and raises
//! it. So a late proposal cannot commit an object that was already judged to be garbage.
//!
//! Row 0 has the counters and the encryption key. Each other row is a page of up to 64 objects,
//! because loading takes about 300 bytes for a row of any size. A group that never used a sequence
//! has no rows.

use std::ops::Range;

use bytes::Bytes;
use prost::Message as _;
use raft_types::Millis;

use super::{BLOCKS_MAX, ObjectId, ObjectRef};
use crate::RecoverySkip;
use crate::base::outbox::Outbox;
use crate::base::ring::NUMBERS_END;
use crate::base::row::{Delta, LoadError, StateRow, numbered_key};
use crate::command::tier::{TierBlocks, TierExtent, TierObject};
use crate::tables::OBJECTS;

const PAGE_OBJECTS: usize = 64;

/// The live objects of a group, oldest first. Its local blocks follow them.
#[derive(Default)]
pub struct TierObjects {
    head: TierHead,
    /// The head at the last delta.
    saved: TierHead,
    /// The pages have consecutive numbers, and none is empty.
    pages: Outbox<TierPage, OBJECTS>,
    len: usize,
    bytes: u64,
}

#[derive(Clone, PartialEq, prost::Message)]
struct TierHead {
    #[prost(uint64, tag = "1")]
    sequence: u64,
    /// Empty until an encrypted object is accepted. Then it never changes.
    #[prost(bytes = "vec", tag = "2")]
    key: Vec<u8>,
    #[prost(uint64, tag = "3")]
    last_page: u64,
    #[prost(uint64, tag = "4")]
    kept_since_ms: u64,
    /// No lost object ends after this number.
    #[prost(uint64, tag = "5")]
    lost_end: u64,
}

#[derive(Clone, PartialEq, prost::Message)]
struct TierPage {
    #[prost(message, repeated, tag = "1")]
    objects: Vec<TierObject>,
}

impl TierObjects {
    /// The sequence of the next upload. Only a command with this sequence has an effect.
    pub fn sequence(&self) -> u64 {
        self.head.sequence
    }

    /// Whether an object has expired, or was never accepted and no longer can be. Sequences only
    /// rise, so a result of `true` is final even on a replica that lags.
    pub fn is_garbage(&self, id: ObjectId) -> bool {
        id.sequence < self.sequence() && self.find_by_id(id).is_none()
    }

    /// Returns an object, unless it is garbage or lost.
    pub fn get(&self, id: ObjectId) -> Option<ObjectRef> {
        self.find_by_id(id).filter(|object| !object.is_lost).map(|object| self.refer_to(object))
    }

    fn find_by_id(&self, id: ObjectId) -> Option<&TierObject> {
        let found = self.after(move |object| object.sequence < id.sequence).next();
        found.filter(|object| (object.sequence, object.nonce) == (id.sequence, id.nonce))
    }

    /// A command that declares an object lost. It cannot be undone.
    pub fn loss_command(id: ObjectId) -> Bytes {
        let ObjectId { sequence, nonce } = id;
        let object = TierObject { sequence, nonce, is_lost: true, ..TierObject::default() };
        TierBlocks { object, key: Vec::new() }.into_command()
    }

    /// The range of record numbers in each lost object, in ascending order.
    pub(crate) fn lost(&self) -> Vec<Range<u64>> {
        let objects = self.find(0, 0).take_while(|object| object.extent.first < self.head.lost_end);
        objects.filter(|object| object.is_lost).map(|it| it.extent.first..it.extent.end).collect()
    }

    fn mark_lost(&mut self, id: ObjectId) -> Option<()> {
        let end = self.find_by_id(id)?.extent.end;
        let (number, at) = self.pages.iter().find_map(|(number, page)| {
            let at = page.objects.binary_search_by_key(&id.sequence, |object| object.sequence);
            Some((number, at.ok()?))
        })?;
        self.pages.change(number, |page| page.objects[at].is_lost = true);
        self.head.lost_end = self.head.lost_end.max(end);
        Some(())
    }

    /// A command that turns all unfinished uploads into garbage.
    pub fn fence_command(&self) -> Bytes {
        let mut tier = TierBlocks::default();
        tier.object.sequence = self.sequence();
        tier.into_command()
    }

    /// The objects from a sequence on, except the lost ones.
    pub fn from_sequence(&self, sequence: u64) -> impl Iterator<Item = ObjectRef> {
        let objects = self.after(move |object| object.sequence < sequence);
        objects.filter(|object| !object.is_lost).map(|object| self.refer_to(object))
    }

    pub fn len(&self) -> usize {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// The total size of the objects before encryption.
    pub fn bytes(&self) -> u64 {
        self.bytes
    }

    pub(crate) fn memory_bytes(&self) -> u64 {
        (self.len * size_of::<TierObject>()) as u64
    }

    pub(super) fn key(&self) -> Option<[u8; 32]> {
        self.head.key[..].try_into().ok()
    }

    pub(super) fn refer_to(&self, object: &TierObject) -> ObjectRef {
        let TierObject { sequence, nonce, .. } = *object;
        ObjectRef {
            id: ObjectId { sequence, nonce },
            bytes: object.bytes(),
            key: self.key().filter(|_| object.is_encrypted),
            index_at: object.index_at,
            index_checksum: object.index_checksum,
            first: object.extent.first,
            end: object.extent.end,
            oldest: Millis(object.extent.oldest_ms),
            newest: Millis(object.extent.newest_ms),
        }
    }

    /// The extent of the oldest object.
    pub(crate) fn front(&self) -> Option<TierExtent> {
        Some(self.pages.first()?.1.objects.first()?.extent)
    }

    /// The extent of the newest object.
    pub(crate) fn back(&self) -> Option<TierExtent> {
        Some(self.page(self.head.last_page).last()?.extent)
    }

    /// The objects for a reader that starts at this number and time.
    pub(crate) fn find(&self, from: u64, since_ms: u64) -> impl Iterator<Item = &TierObject> {
        self.after(move |object| object.extent.is_before(from, since_ms))
    }

    /// Skips the leading objects by binary search.
    fn after(&self, is_before: impl Fn(&TierObject) -> bool) -> impl Iterator<Item = &TierObject> {
        let mut end = self.head.last_page + 1;
        let mut start = self.pages.first().map_or(end, |(number, _)| number);
        while start < end {
            let middle = start.midpoint(end);
            if self.page(middle).last().is_some_and(&is_before) {
                start = middle + 1;
            } else {
                end = middle;
            }
        }
        let objects = (start..=self.head.last_page).flat_map(|number| self.page(number));
        objects.skip_while(move |object| is_before(object))
    }

    fn page(&self, number: u64) -> &[TierObject] {
        self.pages.get(number).map_or(&[], |page| &page.objects)
    }

    /// Applies a command, given the `local` blocks from the oldest on. Returns how many of them the
    /// caller must drop. Blocks that were dropped during the upload do not come back.
    pub(crate) fn commit(
        &mut self,
        tier: TierBlocks,
        local: impl Iterator<Item = TierExtent>,
    ) -> usize {
        let TierBlocks { mut object, key } = tier;
        if object.is_lost {
            self.mark_lost(ObjectId { sequence: object.sequence, nonce: object.nonce });
            return 0;
        }
        if object.sequence != self.head.sequence {
            return 0;
        }
        self.head.sequence += 1;
        let written = object.extent;
        let local = local.take_while(|block| block.end <= written.end);
        let blocks: Vec<TierExtent> = local.take(BLOCKS_MAX).collect();
        match blocks.iter().copied().reduce(TierExtent::with) {
            Some(all) if written.first <= all.first && written.end == all.end => {
                object.extent = all
            }
            _ => return 0,
        }
        if self.head.key.is_empty() {
            self.head.key = key;
        }
        if !(1..PAGE_OBJECTS).contains(&self.page(self.head.last_page).len()) {
            self.head.last_page = self.pages.push(TierPage::default());
        }
        self.pages.change(self.head.last_page, |page| page.objects.push(object));
        self.len += 1;
        self.bytes += object.bytes();
        blocks.len()
    }

    /// Drops the oldest objects while `is_expired` holds for them.
    pub(crate) fn drop_while(&mut self, is_expired: impl Fn(TierExtent) -> bool) {
        while self.front().is_some_and(&is_expired)
            && let Some((number, page)) = self.pages.first()
        {
            let count = page.objects.iter().take_while(|o| is_expired(o.extent)).count();
            self.len -= count;
            self.bytes -= page.objects[..count].iter().map(TierObject::bytes).sum::<u64>();
            if count == page.objects.len() {
                self.pages.remove(number)
            } else {
                self.pages.change(number, |page| drop(page.objects.drain(..count)))
            }
        }
    }

    /// Drops or hides all numbers before `first`.
    pub(crate) fn drop_before(&mut self, first: u64) {
        self.drop_while(|object| object.end <= first);
        if self.front().is_some_and(|object| object.first < first)
            && let Some((number, _)) = self.pages.first()
        {
            self.pages.change(number, |page| page.objects[0].extent.first = first);
        }
    }

    /// Hides the oldest object's blocks from before `time_ms`. Its last block always stays visible.
    pub(crate) fn hide_before(&mut self, time_ms: u64) {
        if let Some(oldest) = self.front().filter(|oldest| oldest.oldest_ms < time_ms) {
            self.head.kept_since_ms = self.head.kept_since_ms.max(time_ms.min(oldest.newest_ms));
        }
    }

    /// Readers must skip blocks that are older than this time.
    pub(crate) fn kept_since_ms(&self) -> u64 {
        self.head.kept_since_ms
    }

    /// Skips sequences after a recovery. The lost replicas may have used more of them, and would
    /// treat new objects with those sequences as garbage.
    pub(crate) fn skip(&mut self, skip: RecoverySkip) {
        self.head.sequence += skip.numbers();
    }

    pub(crate) fn rows(&self, rows: &mut Vec<StateRow>) {
        rows.extend(self.rows_in(0..u64::MAX).map(|(_, row)| row));
    }

    pub(crate) fn rows_in(&self, numbers: Range<u64>) -> impl Iterator<Item = (u64, StateRow)> {
        let head = (numbers.contains(&0) && self.sequence() > 0).then(|| (0, self.head_row()));
        head.into_iter().chain(self.pages.rows_in(numbers))
    }

    fn head_row(&self) -> StateRow {
        StateRow::encoded(numbered_key(OBJECTS, 0), &self.head)
    }

    /// The first row number that was issued after the last delta.
    pub(crate) fn saved_end(&self) -> u64 {
        self.pages.saved_end()
    }

    /// Adds the rows that changed since the last call.
    pub(crate) fn take_delta(&mut self, delta: &mut Delta) {
        if self.saved != self.head {
            delta.puts.push(self.head_row());
            self.saved = self.head.clone();
        }
        self.pages.take_delta(delta);
    }

    /// Loads the rows of [`OBJECTS`], in any order.
    pub(crate) fn load(mut rows: Vec<(Bytes, Bytes)>) -> Result<TierObjects, LoadError> {
        rows.sort();
        let (keys, values): (Vec<_>, Vec<_>) = rows.into_iter().unzip();
        let objects = TierObjects::from_values(values)?;
        let head = (objects.sequence() > 0).then_some(0);
        let numbers = head.into_iter().chain(objects.pages.iter().map(|(number, _)| number));
        let is_complete = numbers.map(|number| numbered_key(OBJECTS, number)).eq(keys);
        is_complete.then_some(objects).ok_or_else(damaged)
    }

    /// Loads all values of the table [`OBJECTS`], in the order of their keys.
    ///
    /// # Errors
    /// If they are inconsistent.
    pub fn from_values(values: Vec<Bytes>) -> Result<TierObjects, LoadError> {
        let mut values = values.into_iter();
        let head = TierHead::decode(values.next().unwrap_or_default()).map_err(|_| damaged())?;
        let dropped = head.last_page.checked_sub(values.len() as u64);
        let dropped = dropped.filter(|_| head.sequence.max(head.last_page) < NUMBERS_END);
        let mut loaded = TierObjects {
            pages: Outbox::after(head.last_page),
            saved: head.clone(),
            head,
            ..TierObjects::default()
        };
        let (mut sequence, mut before) = (0, TierExtent::default());
        for (number, value) in (dropped.ok_or_else(damaged)? + 1..).zip(values) {
            loaded.pages.load(&numbered_key(OBJECTS, number), value)?;
            let page = loaded.pages.get(number).filter(|page| !page.objects.is_empty());
            for object in &page.ok_or_else(damaged)?.objects {
                let next = object.extent;
                let is_in_order = (sequence..loaded.head.sequence).contains(&object.sequence)
                    && (before.end..next.end).contains(&next.first)
                    && (before.newest_ms..=next.newest_ms).contains(&next.oldest_ms);
                if !is_in_order {
                    return Err(damaged());
                }
                (sequence, before) = (object.sequence + 1, next);
                loaded.len += 1;
                loaded.bytes += object.bytes();
            }
        }
        Ok(loaded)
    }
}

fn damaged() -> LoadError {
    LoadError::Damaged("the table of tiered objects is inconsistent".into())
}
