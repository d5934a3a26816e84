//! Decides when a stage's records are due, retries, and drops records that are too old.
//!
//! Each kind of work has its own worker and budget. So a hung function or endpoint delays no
//! upload, and a missing backup bucket delays no delivery.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use node_core::workers::Workers;
use node_core::workers::frame::{WorkNeed, Worker, WorkerTurn, after};
use parking_lot::Mutex;
use raft::command::buffer::{BufferStage, StageCursor};
use raft::env::Backoff;
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::{MachineKind, WorkerWake};
use raft::types::GroupId;
use tokio::time::Instant;

use super::documents::IndexedRecords;
use super::flush::FlushRemainder;
use super::job::{FlushIntent, FlushJob, RECORD_OVERHEAD};
use super::shares::AccountShares;
use super::{BACKLOG_BYTES_MAX, Engine, INTERRUPTED, TIMEOUT, buffer, now_ms};
use crate::http_endpoint;
use crate::view::DeliveryStreamView;

/// The longest time until a buffer with records notices new settings.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
const BACKOFF: Backoff = Backoff::new(Duration::from_millis(200), Duration::from_secs(10));
/// No record expires before attempts have failed for this long, unless the retention is shorter.
/// So one error after a long shutdown drops nothing.
const FAILING_MIN: Duration = Duration::from_secs(3_600);
/// The most memory that one job is expected to hold.
const JOB_BYTES_MAX: u64 = 32 << 20;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Work {
    Process,
    /// Processing with a function.
    Invoke,
    Upload,
    Post,
}

const KINDS: [(&str, BufferStage, Work); 6] = [
    ("firehose_processing", BufferStage::Processing, Work::Process),
    ("firehose_functions", BufferStage::Processing, Work::Invoke),
    ("firehose_objects", BufferStage::Delivery, Work::Upload),
    ("firehose_endpoints", BufferStage::Delivery, Work::Post),
    ("firehose_backups", BufferStage::Backup, Work::Upload),
    ("firehose_errors", BufferStage::Errors, Work::Upload),
];

pub(super) fn add(engine: &Arc<Engine>, workers: &mut Workers) {
    workers.add(Named::<0>::new(engine));
    workers.add(Named::<1>::new(engine));
    workers.add(Named::<2>::new(engine));
    workers.add(Named::<3>::new(engine));
    workers.add(Named::<4>::new(engine));
    workers.add(Named::<5>::new(engine));
}

/// The worker for one row of [`KINDS`]. The frame needs a type for each name.
struct Named<const ROW: usize>(StageWorker);

struct StageWorker {
    engine: Arc<Engine>,
    stage: BufferStage,
    work: Work,
    shares: AccountShares,
    /// The buffers whose last attempt failed, each with the time of its next one.
    retries: Mutex<BTreeMap<GroupId, (Instant, Attempts)>>,
}

/// What a failed attempt leaves for the next one. A new leader does without it.
#[derive(Default)]
struct Attempts {
    failures: u32,
    /// The first failure since the last success. Interruptions do not count.
    failing_since: Option<Instant>,
    unwritten: FlushRemainder,
    indexed: IndexedRecords,
}

impl<const ROW: usize> Named<ROW> {
    fn new(engine: &Arc<Engine>) -> Self {
        let (_, stage, work) = KINDS[ROW];
        Named(StageWorker {
            engine: engine.clone(),
            stage,
            work,
            shares: AccountShares::default(),
            retries: Mutex::default(),
        })
    }
}

impl<const ROW: usize> Worker for Named<ROW> {
    const NAME: &'static str = KINDS[ROW].0;
    const TURNS_MAX: usize = 64;
    const BYTES_MAX: usize = 128 << 20;

    fn wakes_on(wake: WorkerWake) -> bool {
        matches!(wake, WorkerWake::NewLeader | WorkerWake::Buffered)
    }

    fn groups(&self) -> &Arc<Groups> {
        &self.0.engine.groups
    }

    fn check(&self, group: &Group) -> WorkNeed {
        match self.0.pending(group) {
            Some((.., Duration::ZERO)) => WorkNeed::Turn,
            Some((.., wait)) => WorkNeed::CheckAfter(wait.min(POLL_INTERVAL)),
            None => WorkNeed::Nothing,
        }
    }

    async fn work(&self, turn: &WorkerTurn) -> Option<Duration> {
        Some(self.0.take_turn(turn).await.map_or(POLL_INTERVAL, |()| Duration::ZERO))
    }
}

impl StageWorker {
    /// The records that wait for this worker, and the time until they are due.
    fn pending(&self, group: &Group) -> Option<(DeliveryStreamView, StageCursor, Duration)> {
        if group.kind() != MachineKind::Shard {
            return None;
        }
        let buffer = buffer(group)?;
        let (_, cursor) = buffer.pending().find(|(stage, _)| *stage == self.stage)?;
        let stream = DeliveryStreamView::of_group(&self.engine.internal.catalog, group.id())?;
        if work_for(&stream, self.stage, cursor) != self.work {
            return None;
        }
        let (config, now_ms) = (&self.engine.config, now_ms(group));
        // Results pass no admission, so processing must not run far ahead. Old records move on,
        // so that they expire in the end.
        let age = Duration::from_millis(now_ms.saturating_sub(cursor.oldest_ms));
        let is_ahead = self.stage == BufferStage::Processing
            && age < config.retention
            && buffer.pending().any(|(stage, later)| {
                matches!(stage, BufferStage::Delivery | BufferStage::Errors)
                    && later.bytes >= BACKLOG_BYTES_MAX
            });
        let due_ms = stream.due_ms(config, self.stage, cursor);
        let mut wait = Duration::from_millis(due_ms.saturating_sub(now_ms));
        if is_ahead || !group.knows_time() {
            wait = POLL_INTERVAL;
        } else if let Some((at, _)) = self.retries.lock().get(&group.id()) {
            wait = wait.max(at.saturating_duration_since(Instant::now()));
        }
        Some((stream, cursor.clone(), wait))
    }

    /// Makes one attempt. Returns `None` if it could not begin.
    async fn take_turn(&self, turn: &WorkerTurn) -> Option<()> {
        let engine = self.engine.clone();
        let group = engine.groups.get(turn.group)?;
        // A new leader may not know yet that its predecessor finished a flush.
        tokio::time::timeout(TIMEOUT, group.confirm_leadership()).await.ok()?.ok()?;
        let (stream, cursor, Duration::ZERO) = self.pending(&group)? else {
            return Some(());
        };
        // A job holds its records, and up to two encodings of them.
        let bytes = cursor.bytes + cursor.records * RECORD_OVERHEAD;
        let bytes = 3 * bytes.min(2 * stream.buffering(self.stage).bytes) + (1 << 20);
        let bytes = bytes.min(JOB_BYTES_MAX) as u32;
        let _share = match self.work {
            Work::Invoke | Work::Post => {
                Some(self.shares.reserve(&stream.view.record.key.as_ref()?.account, bytes).await?)
            }
            Work::Process | Work::Upload => None,
        };
        let _held = turn.budget().reserve(bytes as usize).await;
        let obsolete = self.until_obsolete(group.clone(), stream.settings.version);
        let mut job = FlushJob { engine, group, stream, stage: self.stage, cursor };
        let earlier = self.retries.lock().remove(&turn.group);
        let mut attempts = earlier.map(|(_, attempts)| attempts).unwrap_or_default();
        let failing_min = FAILING_MIN.min(self.engine.config.retention);
        let may_expire = attempts.failing_since.is_some_and(|since| since.elapsed() >= failing_min);
        let attempt = async {
            match self.work {
                Work::Process | Work::Invoke => job.process().await,
                Work::Upload => job.flush(&mut attempts.unwritten).await,
                Work::Post => job.post(attempts.failures + 1, &mut attempts.indexed).await,
            }
        };
        let done = tokio::select! {
            // A finished attempt counts.
            biased;
            done = attempt => done,
            () = obsolete => return Some(()),
        };
        job.meter().record_oldest_age(self.stage, &job.cursor, now_ms(&job.group));
        if let Err(error) = done {
            job.report(&error).await;
            if !error.is(&INTERRUPTED) {
                job.meter().record_failure(self.stage);
                attempts.failing_since.get_or_insert_with(Instant::now);
                if may_expire {
                    // The next failure gives another chance.
                    let _ = job.expire().await;
                }
            }
            self.retry(turn.group, attempts);
        }
        Some(())
    }

    /// Returns when this node no longer leads, the stream is gone, or an update may have replaced
    /// the function or the endpoint.
    async fn until_obsolete(&self, group: Arc<Group>, version: u64) {
        let is_current = |stream: DeliveryStreamView| {
            self.work == Work::Upload || stream.settings.version == version
        };
        while group.leadership().leads
            && DeliveryStreamView::of_group(&self.engine.internal.catalog, group.id())
                .is_some_and(is_current)
        {
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }

    fn retry(&self, group: GroupId, mut attempts: Attempts) {
        let pause = match self.work {
            Work::Post => {
                http_endpoint::pause(attempts.failures + 1, self.engine.env.random.next_u64())
            }
            _ => BACKOFF.pause(attempts.failures),
        };
        attempts.failures += 1;
        let (now, mut retries) = (Instant::now(), self.retries.lock());
        // A retry that is this late belongs to a buffer that was deleted or has another leader.
        retries.retain(|_, (at, _)| now < after(*at, Duration::from_secs(600)));
        retries.insert(group, (after(now, pause), attempts));
    }
}

fn work_for(stream: &DeliveryStreamView, stage: BufferStage, cursor: &StageCursor) -> Work {
    // A flush into objects is finished first, even if the destination has become an endpoint.
    let is_uploading = || {
        serde_json::from_slice(&cursor.intent)
            .is_ok_and(|intent: FlushIntent| intent.plan.is_some())
    };
    match stage {
        BufferStage::Processing if stream.settings.processing.function.is_some() => Work::Invoke,
        BufferStage::Processing => Work::Process,
        BufferStage::Delivery if stream.settings.endpoint.is_some() && !is_uploading() => {
            Work::Post
        }
        BufferStage::Delivery | BufferStage::Backup | BufferStage::Errors => Work::Upload,
    }
}
