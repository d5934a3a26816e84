//! The worker that makes a partition's leader the coordinator of its functions. It keeps one poller
//! running for each of their mappings and event queues, and passes on their reserved concurrency.

use std::collections::BTreeMap;
use std::panic::resume_unwind;
use std::sync::{Arc, Weak};
use std::time::Duration;

use api_lambda::runner::LEASE;
use api_wire::arn::Arn;
use futures::FutureExt;
use node_core::routing::catalog::ParsedResource;
use node_core::service::Backend;
use node_core::workers::frame::{WorkNeed, Worker, WorkerBudget, WorkerTurn};
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType};
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::catalog::Catalog;
use raft::machine::{MachineKind, WorkerWake};
use raft::types::GroupId;
use tokio::task::{AbortHandle, Id, JoinSet};
use tokio::time::{Instant, sleep, sleep_until};

use crate::function::{FunctionName, FunctionRecord};
use crate::invoker::{CATALOG_WAIT, CoordinatorTerm};
use crate::mappings::record::{MappingSource, SourceMapping};
use crate::task::{LambdaTask, SETTLE};
use crate::{LambdaService, event_delivery, mappings, partitions};

/// The payloads of all pollers of a node.
const POLLER_BYTES_MAX: usize = 256 << 20;
/// The pause before a leader without a lease or the time is checked again.
const LEASE_PAUSE: Duration = Duration::from_millis(50);
/// The pause after a scan of the catalog, for each record. It bounds the CPU that scans use.
const SCAN_PAUSE: Duration = Duration::from_micros(50);
/// The pause before a poller that panicked starts again.
const PANIC_PAUSE: Duration = Duration::from_secs(10);

pub(crate) struct Coordinator {
    lambda: LambdaService,
    backend: Backend,
    budget: Arc<WorkerBudget>,
}

impl Coordinator {
    pub(crate) fn new(lambda: &LambdaService, backend: &Backend) -> Coordinator {
        Coordinator {
            lambda: lambda.clone(),
            backend: backend.clone(),
            budget: Arc::new(WorkerBudget::new(POLLER_BYTES_MAX)),
        }
    }

    fn number_of(&self, group: GroupId) -> Option<u32> {
        let all = partitions::find(&self.backend)?;
        Some(all.partitions.iter().position(|partition| partition.group == group)? as u32)
    }
}

impl Worker for Coordinator {
    const NAME: &'static str = "functions";
    /// A turn lasts for a whole term, so every partition must get one.
    const TURNS_MAX: usize = usize::MAX;
    /// Pollers are tasks of their own, and cannot borrow a turn's budget.
    const BYTES_MAX: usize = 0;

    fn wakes_on(wake: WorkerWake) -> bool {
        wake == WorkerWake::NewLeader
    }

    fn groups(&self) -> &Arc<Groups> {
        &self.backend.groups
    }

    fn check(&self, group: &Group) -> WorkNeed {
        if group.kind() != MachineKind::Items || self.number_of(group.id()).is_none() {
            WorkNeed::Nothing
        } else if group.leads_with_lease() && self.backend.env.clock.stamp().is_some() {
            WorkNeed::Turn
        } else {
            WorkNeed::CheckAfter(LEASE_PAUSE)
        }
    }

    async fn work(&self, turn: &WorkerTurn) -> Option<Duration> {
        let term = self.lambda.invoker.begin_term(self.groups().get(turn.group)?);
        self.lambda.config.coordinating.notify_one();
        let _ends = term.ended.clone().drop_guard();
        let mut pollers = Pollers {
            coordinator: self,
            number: self.number_of(turn.group)?,
            term: &term,
            began_ms: self.backend.env.clock.stamp().map_or(u64::MAX, |now| now.0),
            known: BTreeMap::new(),
            running: BTreeMap::new(),
            draining: Vec::new(),
            tasks: JoinSet::new(),
        };
        tokio::select! {
            // A deposed coordinator starts nothing more.
            biased;
            () = term.watch() => {}
            () = pollers.supervise(turn) => {}
            () = term.keep_roster() => {}
            _ = mappings::store::sweep(&self.backend, turn.group) => {}
        }
        term.ended.cancel();
        pollers.drain();
        Some(LEASE_PAUSE)
    }
}

/// What a record of the catalog asks of this coordinator.
#[derive(Clone, PartialEq)]
enum CoordinatorJob {
    Mapping(Arc<SourceMapping>),
    /// The event queue of a function, with the time of its creation.
    Events(ResourceKey, u64),
    /// A function with reserved concurrency.
    Reservation,
    Disabled,
    /// It belongs to another coordinator.
    Foreign,
}

struct Known {
    version: u64,
    job: CoordinatorJob,
    /// The earliest start of its next poller.
    start: Instant,
}

/// The pollers of one term. Dropping it ends them at once.
struct Pollers<'a> {
    coordinator: &'a Coordinator,
    number: u32,
    term: &'a Arc<CoordinatorTerm>,
    began_ms: u64,
    /// All mappings, event queues and functions. A record is parsed only when it has changed.
    known: BTreeMap<ResourceKey, Known>,
    running: BTreeMap<ResourceKey, (CoordinatorJob, Arc<LambdaTask>, AbortHandle)>,
    /// The outdated pollers of queues that still run batches.
    draining: Vec<(ResourceKey, Weak<LambdaTask>)>,
    tasks: JoinSet<()>,
}

impl Pollers<'_> {
    async fn supervise(&mut self, turn: &WorkerTurn) {
        let catalog = &self.coordinator.backend.catalog;
        // Mappings also run while the catalog has no leader.
        let _ = catalog.catch_up(CATALOG_WAIT).await;
        let (mut applied, mut scanned) = (catalog.group().replica().applied(), None);
        let mut has_vacancy = false;
        loop {
            applied.mark_unchanged();
            let scan = catalog.read(|c| {
                let state = records(c).fold((0, 0), |(count, newest), record| {
                    (count + 1, record.version.max(newest))
                });
                (scanned.replace(state) != Some(state)).then(|| self.scan(c))
            });
            if scan.is_some() {
                let reserved =
                    self.known.iter().filter(|(_, one)| one.job == CoordinatorJob::Reservation);
                self.term.reserve(reserved.map(|(key, _)| key));
            }
            if scan.is_some() || has_vacancy {
                self.reconcile();
            }
            sleep(SCAN_PAUSE * scanned.map_or(0, |(count, _)| count)).await;
            let mut ended = tokio::select! {
                // The order does not matter: both lead to a scan.
                biased;
                Some(ended) = self.tasks.join_next_with_id() => Some(ended),
                Ok(()) = applied.changed() => None,
                else => return,
            };
            has_vacancy = ended.is_some();
            while let Some(result) = ended {
                let id = result.as_ref().map_or_else(|error| error.id(), |(id, ())| *id);
                let panic = result.err().and_then(|error| error.try_into_panic().ok());
                self.forget(id, panic.as_ref().map_or(Duration::ZERO, |_| PANIC_PAUSE));
                if let Some(panic) = panic {
                    turn.guard().catch::<()>(None, async { resume_unwind(panic) }).await;
                }
                ended = self.tasks.try_join_next_with_id();
            }
        }
    }

    fn scan(&mut self, catalog: &Catalog) {
        self.known.retain(|key, _| catalog.resource(key).is_some());
        for record in records(catalog) {
            let Some(key) = &record.key else { continue };
            let before = self.known.get(key);
            if before.is_some_and(|known| known.version == record.version) {
                continue;
            }
            let job = self.job(key, record);
            let waits = matches!(&job, CoordinatorJob::Mapping(m) if waits_for_lease(catalog, m));
            let is_inherited = self.term.has_predecessor && record.created_ms < self.began_ms;
            let start = match before {
                Some(known) if waits && known.job == CoordinatorJob::Foreign => {
                    Instant::now() + LEASE
                }
                Some(known) => known.start,
                None if waits && is_inherited => self.term.began + LEASE,
                None => self.term.began,
            };
            let version = record.version;
            self.known.insert(key.clone(), Known { version, job, start });
        }
    }

    fn job(&self, key: &ResourceKey, record: &ResourceRecord) -> CoordinatorJob {
        let is_own = |function: &ResourceKey| partitions::of_function(function) == self.number;
        if key.resource_type() == ResourceType::FunctionEvents && is_own(key) {
            return CoordinatorJob::Events(
                key.with_type(ResourceType::Function),
                record.created_ms,
            );
        }
        if key.resource_type() == ResourceType::Function {
            let reserves =
                is_own(key) && FunctionRecord::parse(record).reserved_concurrency > Some(0);
            return if reserves { CoordinatorJob::Reservation } else { CoordinatorJob::Disabled };
        }
        let own = SourceMapping::of(record).filter(|mapping| {
            FunctionName::from_arn(&mapping.function_arn).is_some_and(|name| is_own(&name.key))
        });
        match own {
            Some(mapping) if mapping.enabled => CoordinatorJob::Mapping(Arc::new(mapping)),
            Some(_) => CoordinatorJob::Disabled,
            None => CoordinatorJob::Foreign,
        }
    }

    /// Stops outdated pollers. The successor of a stream's poller waits until that has ended.
    /// A queue's starts at once, because the queue hides held messages and locks their groups.
    fn reconcile(&mut self) {
        self.draining.retain(|(_, task)| task.strong_count() > 0);
        self.running.retain(|key, (job, task, handle)| {
            let wanted = self.known.get(key).map(|known| &known.job);
            if wanted == Some(&*job) {
                return true;
            }
            let queue = match &*job {
                CoordinatorJob::Mapping(mapping)
                    if matches!(mapping.source, MappingSource::Queue(_)) =>
                {
                    Some(mapping)
                }
                _ => None,
            };
            if wanted == Some(&CoordinatorJob::Foreign)
                && queue.is_none_or(|mapping| mapping.is_fifo())
            {
                handle.abort();
                return true;
            }
            task.retire();
            self.draining.extend(queue.map(|_| (key.clone(), Arc::downgrade(task))));
            queue.is_none()
        });
        let Coordinator { lambda, backend, budget } = self.coordinator;
        for (key, Known { job, start, .. }) in &self.known {
            if matches!(job, CoordinatorJob::Mapping(_) | CoordinatorJob::Events(..))
                && !self.running.contains_key(key)
            {
                let earlier = self.draining.iter().filter(|(of, _)| of == key);
                let task = Arc::new(LambdaTask::new(
                    lambda.clone(),
                    backend.clone(),
                    budget.clone(),
                    self.term.clone(),
                    earlier.map(|(_, task)| task.clone()).collect(),
                ));
                let handle = self.tasks.spawn(run(task.clone(), job.clone(), *start));
                self.running.insert(key.clone(), (job.clone(), task, handle));
            }
        }
    }

    /// Lets the pollers give back the messages that no runner has, so that these lose no receive.
    fn drain(self) {
        for (_, task, _) in self.running.values() {
            task.retire();
        }
        let mut tasks = self.tasks;
        let ended = async move { while tasks.join_next().await.is_some() {} };
        tokio::spawn(tokio::time::timeout(SETTLE, ended));
    }

    /// Removes a poller that has ended. Its successor starts after `pause`.
    fn forget(&mut self, id: Id, pause: Duration) {
        self.running.retain(|key, (_, _, handle)| {
            if handle.id() == id
                && let Some(known) = self.known.get_mut(key)
            {
                known.start = known.start.max(Instant::now() + pause);
            }
            handle.id() != id
        });
    }
}

async fn run(task: Arc<LambdaTask>, job: CoordinatorJob, start: Instant) {
    let polling = async {
        match &job {
            CoordinatorJob::Mapping(mapping) => match mapping.source {
                MappingSource::Queue(_) => {
                    mappings::queue::run(&task, mapping, start).boxed().await
                }
                MappingSource::Stream(_) => {
                    sleep_until(start).await;
                    mappings::stream::run(&task, mapping).boxed().await;
                }
            },
            CoordinatorJob::Events(function, _) => {
                event_delivery::run(&task, function, start).boxed().await
            }
            CoordinatorJob::Reservation | CoordinatorJob::Disabled | CoordinatorJob::Foreign => {}
        }
        // A poller that gives up is not restarted in a tight loop.
        let _ = tokio::time::timeout(PANIC_PAUSE, task.until_retired()).await;
    };
    tokio::select! {
        // The order does not matter: both end the task.
        biased;
        () = task.until_drained() => {}
        () = polling => {}
    }
}

/// The records of all mappings, event queues and functions.
fn records(catalog: &Catalog) -> impl Iterator<Item = &ResourceRecord> {
    let kinds =
        [ResourceType::EventSourceMapping, ResourceType::FunctionEvents, ResourceType::Function];
    kinds.into_iter().flat_map(|kind| {
        let first = ResourceKey::default().with_type(kind);
        let is_of_kind = |record: &&ResourceRecord| {
            record.key.as_ref().is_some_and(|key| key.resource_type() == kind)
        };
        Vec::from_iter(catalog.resources_from(&first).take_while(is_of_kind))
    })
}

/// Whether a mapping's order needs a wait for runners that still have another coordinator's batch.
/// A held message has half of its visibility timeout left, so a long one protects a FIFO queue.
fn waits_for_lease(catalog: &Catalog, mapping: &SourceMapping) -> bool {
    let visibility = || {
        let arn = Arn::parse(&mapping.source_arn)?;
        let queue = catalog.resource(&ResourceKey::new(
            ResourceType::Queue,
            arn.account,
            arn.region,
            arn.resource,
        ))?;
        let seconds = queue.attributes.get("VisibilityTimeout")?.parse().ok()?;
        Some(Duration::from_secs(seconds))
    };
    match mapping.source {
        MappingSource::Stream(_) => true,
        MappingSource::Queue(_) => {
            mapping.is_fifo() && visibility().is_none_or(|time| time / 2 <= LEASE)
        }
    }
}
