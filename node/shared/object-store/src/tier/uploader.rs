//! Uploads the old blocks of the groups that this node leads, and wakes parked groups for that.
//!
//! An object is built in memory, because its checksum precedes it in the request. Each attempt has
//! a new name, so a late request overwrites nothing. A failed one leaves at most an orphan.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use node_core::service::Backend;
use node_core::workers::frame::{PanicGuard, Sweep, WorkNeed, Worker, WorkerTurn, after};
use parking_lot::Mutex;
use raft::env::Backoff;
use raft::env::encryption::Cipher;
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::tier::{ObjectId, TierPolicy, TierUpload};
use raft::machine::{ParkedMessages, WorkerWake};
use raft::planted::{PlantedBug, planted};
use raft::types::{GroupId, Millis, NodeId};
use tokio::time::{Instant, sleep, timeout};

use super::{PAGE_BYTES, Tier, context, is_first_member, key};

/// The pause between looks at an open group that has blocks.
const INTERVAL: Duration = Duration::from_secs(1);
/// The pause between looks at the parked groups, and the most that one look wakes.
const PARKED_INTERVAL: Duration = Duration::from_secs(10);
const WAKES_MAX: usize = 32;
/// Old blocks wait this long to fill an object. So a slow group makes one small object a day.
const FILL_WAIT: Millis = Millis(24 * 60 * 60 * 1000);
/// A group that is throttled for lack of room uploads this fraction of an object.
const URGENT_DIVISOR: u64 = 16;
/// Room for an object's last block and its index.
const SLACK_BYTES: usize = 12 << 20;
const COMMIT_TIMEOUT: Duration = Duration::from_secs(30);
/// How long a comparison of the nodes' locations is valid.
const COMPARISON_AGE_MAX: Duration = Duration::from_secs(2);
const RETRY: Backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(20));

#[derive(Clone)]
pub(super) struct TierUploader {
    tier: Arc<Tier>,
    backend: Backend,
    /// After a failure of the store: the pause for all groups, and its end.
    paused: Arc<Mutex<Option<(Duration, Instant)>>>,
    /// When the nodes' locations were last compared, and whether they were equal.
    compared: Arc<Mutex<Option<(Instant, bool)>>>,
}

impl Worker for TierUploader {
    const NAME: &'static str = "tier_uploads";
    const TURNS_MAX: usize = 2;
    const BYTES_MAX: usize = 160 << 20;

    fn wakes_on(wake: WorkerWake) -> bool {
        wake == WorkerWake::NewLeader
    }

    fn groups(&self) -> &Arc<Groups> {
        &self.backend.groups
    }

    fn check(&self, group: &Group) -> WorkNeed {
        if group.replica().read(|machine| machine.objects().is_none()) {
            return WorkNeed::Nothing;
        }
        let is_paused = self.paused.lock().is_some_and(|(_, end)| Instant::now() < end);
        if !is_paused && group.leads_with_lease() && self.due_in(group).is_some() {
            return WorkNeed::Turn;
        }
        WorkNeed::CheckAfter(INTERVAL)
    }

    async fn work(&self, turn: &WorkerTurn) -> Option<Duration> {
        let group = self.groups().get(turn.group)?;
        let keep_open = async {
            loop {
                group.note_use();
                sleep(Duration::from_millis(500)).await;
            }
        };
        let uploaded = tokio::select! {
            // The second branch never ends.
            biased;
            uploaded = self.upload(turn, &group) => uploaded,
            never = keep_open => never,
        };
        Some(uploaded.map_or(INTERVAL, |()| Duration::ZERO))
    }
}

impl Sweep for TierUploader {
    const NAME: &'static str = "tier_wakes";

    async fn sweep(&self, _: &PanicGuard) {
        let mut interval = self.groups().cadence().every(PARKED_INTERVAL);
        let mut last = GroupId::CATALOG;
        loop {
            interval.tick().await;
            // One group is enough to probe a store that has failed.
            let mut left = self.paused.lock().map_or(WAKES_MAX, |_| 1);
            while left > 0 {
                let page = self.groups().parked_after(last, 1000);
                if page.is_empty() {
                    last = GroupId::CATALOG;
                    break;
                }
                let now = self.backend.env.clock.now();
                for (id, messages) in page {
                    last = id;
                    if messages.untiered_ms > 0
                        && self.due(id, now, |policy| parked_due_at(&messages, policy)).is_some()
                        && is_first_member(&self.backend, id)
                    {
                        self.groups().request_wake(id);
                        left -= 1;
                    }
                    if left == 0 {
                        break;
                    }
                }
                tokio::task::yield_now().await;
            }
        }
    }
}

impl TierUploader {
    pub(super) fn new(tier: Arc<Tier>, backend: Backend) -> TierUploader {
        TierUploader { tier, backend, paused: Arc::default(), compared: Arc::default() }
    }

    /// Whether the other nodes would look for an object where this one puts it.
    async fn is_location_shared(&self) -> bool {
        let last = *self.compared.lock();
        if let Some((_, is_shared)) = last.filter(|(at, _)| at.elapsed() < COMPARISON_AGE_MAX) {
            return is_shared;
        }
        let compared = self.backend.router.compare_tier_locations().await;
        if let Err(error) = &compared {
            self.tier.totals.uploads.fail(&format!("cannot upload: {error}"));
        }
        *self.compared.lock() = Some((Instant::now(), compared.is_ok()));
        compared.is_ok()
    }

    fn due_in(&self, group: &Group) -> Option<TierPolicy> {
        let replica = group.replica();
        let now = group.knows_time().then(|| replica.read(|machine| group.time(machine)))?;
        self.due(group.id(), now, |policy| replica.read(|m| m.upload_due_at(policy)))
    }

    /// The policy under which a group has an upload due.
    fn due(
        &self,
        group: GroupId,
        now: Millis,
        due_at: impl Fn(&TierPolicy) -> Option<Millis>,
    ) -> Option<TierPolicy> {
        let is_due = |policy: &TierPolicy| due_at(policy).is_some_and(|due| due <= now);
        let mut policy = TierPolicy {
            local: Millis(self.tier.config.local_retention.as_millis() as u64),
            wait: FILL_WAIT,
            object_bytes: self.tier.config.object_bytes,
        };
        let shortages = self.groups().shortages();
        let is_throttled = self.backend.catalog.read(|catalog| {
            let mut members = catalog.group(group).into_iter().flat_map(|record| &record.replicas);
            members.any(|node| shortages.lacks_room_for(NodeId(*node), group))
        });
        // A follower frees its old blocks only after it has received the rest.
        let open = self.groups().get(group);
        let is_throttled =
            is_throttled || open.is_some_and(|open| open.is_too_large_for_a_follower());
        if is_throttled || self.groups().has_disk_pressure() {
            policy.local = Millis(0);
        }
        // This looks only at the oldest block, which is usually too young.
        if !is_due(&TierPolicy { object_bytes: 1, ..policy }) {
            return None;
        }
        let object_bytes = policy.object_bytes.div_ceil(URGENT_DIVISOR);
        if is_throttled && is_due(&TierPolicy { object_bytes, ..policy }) {
            policy.wait = Millis(0);
        }
        Some(policy).filter(is_due)
    }

    async fn upload(&self, turn: &WorkerTurn, group: &Group) -> Option<()> {
        if !self.is_location_shared().await {
            return None;
        }
        let bytes = self.tier.config.object_bytes as usize + SLACK_BYTES;
        let _held = turn.budget().reserve(bytes).await;
        let (env, policy) = (&self.backend.env, self.due_in(group)?);
        let (nonce, new_key) = (env.random.next_u64(), env.cipher.new_key());
        let upload = group
            .replica()
            .read(|machine| machine.due_upload(&policy, group.time(machine), nonce, new_key))?;
        let name = key(group.id(), upload.id());
        let (object, command) = self.build(group, upload, bytes).await?;
        let bytes = object.len();
        match self.tier.prefix.put(&name, object).await {
            Err(error) if !planted(PlantedBug::TieredUnwritten) => {
                self.tier.totals.uploads.fail(&format!("cannot upload {name}: {error}"));
                let mut paused = self.paused.lock();
                let pause = RETRY.next(paused.map_or(Duration::ZERO, |(pause, _)| pause));
                *paused = Some((pause, after(Instant::now(), pause)));
                return None;
            }
            _ => *self.paused.lock() = None,
        }
        self.tier.totals.uploads.succeed(bytes as u64);
        timeout(COMMIT_TIMEOUT, group.propose(command)).await.ok()?.ok().map(drop)
    }

    /// Returns the object, and the command that refers to it.
    async fn build(
        &self,
        group: &Group,
        mut upload: TierUpload,
        bytes: usize,
    ) -> Option<(Bytes, Bytes)> {
        let cipher = Cipher::of_key(upload.key(), self.backend.env.random.clone());
        let mut writer = PageWriter::new(cipher, upload.id(), bytes);
        while let Some(blocks) = upload.next_blocks() {
            let blocks = group.read_payloads(blocks).await.ok()?;
            let encoding = self.backend.env.io.compute(move || {
                writer.write(&upload.encode(blocks));
                (writer, upload)
            });
            (writer, upload) = encoding.await.ok()?;
        }
        let (last, command) = upload.finish();
        writer.write(&last);
        Some((writer.finish(), command))
    }
}

/// A parked group need not wait for more blocks if it surely has enough for an object.
fn parked_due_at(messages: &ParkedMessages, policy: &TierPolicy) -> Option<Millis> {
    let all_old = Millis(messages.newest_sent_ms).after(policy.local);
    let is_enough = messages.bytes >= 2 * policy.object_bytes;
    messages.upload_due_at(policy).map(|due| if is_enough { due.min(all_old) } else { due })
}

/// Encrypts an object page by page.
struct PageWriter {
    cipher: Cipher,
    id: ObjectId,
    stored: Vec<u8>,
    /// The number of the open page, and where it starts.
    page: u64,
    start: usize,
}

impl PageWriter {
    fn new(cipher: Cipher, id: ObjectId, capacity: usize) -> PageWriter {
        let stored = Vec::with_capacity(capacity);
        PageWriter { cipher, id, stored, page: 0, start: 0 }
    }

    fn write(&mut self, mut plain: &[u8]) {
        loop {
            let room = self.start + PAGE_BYTES as usize - self.stored.len();
            let (part, rest) = plain.split_at(room.min(plain.len()));
            self.stored.extend_from_slice(part);
            if rest.is_empty() {
                return;
            }
            self.close_page();
            plain = rest;
        }
    }

    fn finish(mut self) -> Bytes {
        self.close_page();
        self.stored.into()
    }

    fn close_page(&mut self) {
        self.cipher.encrypt(context(self.id, self.page), &mut self.stored, self.start);
        (self.page, self.start) = (self.page + 1, self.stored.len());
    }
}
