//! A mapping of an SQS queue. It receives and deletes with SQS's own operations, as the function's
//! role. All progress is in the queue, and a FIFO queue itself locks the groups that are in flight.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use api_lambda::batch_response::failed_items;
use api_lambda::runner::PAYLOAD_BYTES_MAX;
use api_sqs::receipt::ReceiptHandle;
use api_wire::arn::Arn;
use bytes::Bytes;
use futures::future::{Either, join, join_all};
use http::Extensions;
use node_core::access::Requester;
use node_core::service::{CallInput, InternalCall};
use node_core::workers::frame::BudgetReservation;
use node_sqs::handover::ReceiveHandover;
use node_sqs::view::QueueView;
use raft::command::queue::DeliveryReceipt;
use raft::planted::{PlantedBug, planted};
use raft::types::GroupId;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep, timeout_at};

use super::filters::MappingFilters;
use super::record::{MappingSource, SourceMapping};
use super::status::MappingReporter;
use crate::counters::ItemOutcome;
use crate::destinations::ExecutionRole;
use crate::function::{self, FunctionName};
use crate::invoker::{
    DetachedInvocation, InvocationTicket, InvokeCall, InvokeOutcome, ResultClaim, convert,
    fingerprint,
};
use crate::polling::{
    self, CONCURRENCY_MAX, CapacitySignal, EMPTY_PAUSE, LONG_POLL, PolledQueue, VisibilityLease,
    has_message, is_retired, unless_retired,
};
use crate::task::LambdaTask;

mod message;
mod waiting;

use message::RunningMessage;
use waiting::{BatchReceives, WaitingMessages};

/// SQS's limit on the messages of one receive or delete.
const ENTRIES_MAX: usize = 10;
const DELETES_AT_ONCE: usize = 16;
/// The concurrent invocations of one of AWS's provisioned pollers.
const BATCHES_PER_POLLER: u32 = 10;
/// Room for the members of a record other than its body.
const METADATA_BYTES: usize = 2 << 10;
/// The source of lag for a failed batch. It counts until another batch ends or a poll is empty.
const FAILED_BATCH: u64 = u64::MAX;
const EVENT_START: &[u8] = br#"{"Records":["#;
const EVENT_END: &[u8] = b"]}";

/// Runs a mapping until its task is retired.
pub(crate) async fn run(task: &LambdaTask, mapping: &SourceMapping, start: Instant) {
    let function = FunctionName::from_arn(&mapping.function_arn);
    let (Some(function), Some(source), MappingSource::Queue(settings)) =
        (function, Arn::parse(&mapping.source_arn), &mapping.source)
    else {
        return;
    };
    let of_pollers = settings.pollers.max.map(|pollers| pollers * BATCHES_PER_POLLER);
    let limits = [settings.maximum_concurrency, of_pollers].into_iter().flatten();
    let poller = Poller {
        task,
        mapping,
        function,
        source,
        service: Requester::service("lambda.amazonaws.com", &mapping.function_arn),
        concurrency_max: limits.fold(CONCURRENCY_MAX, u32::min),
        encoding: Arc::new((mapping.clone(), mapping.filters())),
        status: MappingReporter::default(),
        batches: AtomicU64::new(0),
        waiting: WaitingMessages::default(),
    };
    let publishing = async {
        // Only the newest poller stores the status, or an old lag could stay there.
        let status = poller.status.publish(&task.backend, &mapping.uuid);
        task.replaced.run_until_cancelled(join(status, poller.waiting.keep(task, mapping))).await;
        std::future::pending::<()>().await;
    };
    tokio::select! {
        biased;
        () = polling::run(task, &poller, start) => {}
        () = publishing => {}
    }
}

struct Poller<'a> {
    task: &'a LambdaTask,
    mapping: &'a SourceMapping,
    function: FunctionName,
    source: Arn<'a>,
    /// The consumer that a queue's diagnosis shows while the poller waits.
    service: Requester,
    concurrency_max: u32,
    /// What another thread needs to encode messages.
    encoding: Arc<(SourceMapping, MappingFilters)>,
    status: MappingReporter,
    /// Numbers the batches from 1, each as a source of lag. Source 0 is the wait for the function.
    batches: AtomicU64,
    waiting: WaitingMessages,
}

struct Batch<'a> {
    session: Requester,
    lease: VisibilityLease<'a>,
    /// The event, without its end.
    event: Vec<u8>,
    items: Vec<RunningMessage>,
    receives: Arc<BatchReceives>,
    memory: Vec<BudgetReservation>,
    is_full: bool,
    /// Set if an earlier coordinator has started the function.
    adopted: Option<DetachedInvocation>,
}

impl<'a> PolledQueue for Poller<'a> {
    type Batch = Batch<'a>;

    fn concurrency_max(&self) -> u32 {
        let resolved = function::resolve(&self.task.backend, &self.function);
        let reserved = resolved.and_then(|resolved| resolved.function.reserved_concurrency);
        self.concurrency_max.min(reserved.unwrap_or(u32::MAX))
    }

    async fn wait(&self) -> Result<(), String> {
        let backend = &self.task.backend;
        loop {
            let queue = self.queue()?;
            // Boxed, so that an idle poller stays small.
            Box::pin(self.waiting.recover(self.task, self.mapping, &queue)).await;
            let _receiving = backend
                .with_service(|sqs: &node_sqs::Sqs| sqs.consumers.receiving(&queue, &self.service));
            if has_message(backend, &queue.partitions, LONG_POLL).await? {
                return Ok(());
            }
            self.status.lag(FAILED_BATCH, 0);
        }
    }

    async fn take(&self) -> Result<Option<Batch<'a>>, String> {
        let ready = async {
            self.until_ready().await;
            self.reserve().await
        };
        let Some(memory) = unless_retired(self.task, ready).await.transpose()? else {
            return Ok(None);
        };
        let mut batch = self.empty_batch()?;
        if self.receive(&mut batch, memory).await? == 0 {
            return Ok(None);
        }
        if let Err(problem) = self.fill(&mut batch).await {
            self.report(&problem);
        }
        Ok(Some(batch))
    }

    fn owner(&self) -> String {
        format!("mapping {}", self.mapping.uuid)
    }

    async fn resume(&self, adopted: DetachedInvocation) -> Option<Batch<'a>> {
        let (mut batch, queue) = (self.empty_batch().ok()?, self.queue().ok()?);
        batch.items = adopted.details()?;
        for item in &batch.items {
            hold(&mut batch.lease, &queue, &item.handle);
            self.waiting.note_adopted(&item.handle);
        }
        if !batch.lease.hide(batch.lease.visibility).await && self.mapping.is_fifo() {
            // Its groups were unlocked meanwhile.
            drop(adopted);
            batch.lease.undo(batch.lease.visibility).await;
            return None;
        }
        batch.adopted = Some(adopted);
        Some(batch)
    }

    fn is_full(batch: &Batch<'a>) -> bool {
        // Filters may have dropped a whole receive.
        batch.is_full || batch.items.is_empty()
    }

    async fn process(&self, batch: Batch<'a>) -> CapacitySignal {
        if batch.items.is_empty() {
            return CapacitySignal::Done;
        }
        let number = self.batches.fetch_add(1, Ordering::Relaxed) + 1;
        let now_ms = self.task.backend.env.clock.now().0;
        let oldest_ms = batch.items.iter().filter_map(|item| item.sent_ms).min();
        let lag_ms = now_ms.saturating_sub(oldest_ms.unwrap_or(now_ms));
        self.status.lag(number, lag_ms);
        let verdict = self.deliver(batch).await;
        let is_done = matches!(verdict, CapacitySignal::Done);
        self.status.lag(FAILED_BATCH, if is_done { 0 } else { lag_ms });
        self.status.lag(number, 0);
        verdict
    }

    fn report(&self, problem: &str) {
        self.status.failed(problem);
    }
}

impl<'a> Poller<'a> {
    fn queue(&self) -> Result<Arc<QueueView>, String> {
        let queue = self.task.backend.catalog.resource_at(self.source, self.source.resource);
        queue.ok_or_else(|| "The queue does not exist.".to_owned())
    }

    /// Nothing is received while the function cannot run, because receives lead to dead letters.
    async fn until_ready(&self) {
        let started = Instant::now();
        while let Err(problem) = self.task.ready(&self.function).await {
            self.report(&problem);
            self.status.lag(0, started.elapsed().as_millis() as u64);
        }
        self.status.lag(0, 0);
    }

    /// Reserves memory for one receive.
    async fn reserve(&self) -> Result<BudgetReservation, String> {
        let each = self.queue()?.settings.message_bytes_max + METADATA_BYTES;
        Ok(self.task.budget.reserve(each * ENTRIES_MAX.min(self.mapping.batch_size as usize)).await)
    }

    fn empty_batch(&self) -> Result<Batch<'a>, String> {
        let backend = &self.task.backend;
        let resolved = function::resolve(backend, &self.function);
        let version = resolved.ok_or("The function does not exist.")?.version;
        let role = ExecutionRole {
            function_arn: &self.mapping.function_arn,
            role_arn: &version.config.role,
        };
        // The queue's timeout may have been set to zero since the mapping was created.
        let visibility_ms = self.queue()?.settings.visibility_timeout_ms.max(1_000);
        Ok(Batch {
            session: role.session(backend).map_err(|error| error.to_string())?,
            lease: VisibilityLease::new(backend, Duration::from_millis(visibility_ms)),
            event: EVENT_START.to_vec(),
            items: Vec::new(),
            receives: self.waiting.begin_batch(),
            memory: Vec::new(),
            is_full: false,
            adopted: None,
        })
    }

    /// Adds messages until the batch is full, its window ends, or memory gets scarce.
    async fn fill(&self, batch: &mut Batch<'a>) -> Result<(), String> {
        let task = self.task;
        let end = Instant::now() + Duration::from_secs(self.mapping.batching_window_seconds.into());
        while !Self::is_full(batch) && Instant::now() < end && !task.budget.is_scarce() {
            batch.lease.renew().await;
            let (queue, until) = (self.queue()?, end.min(batch.lease.due()));
            let more = async {
                let wait = until.saturating_duration_since(Instant::now());
                has_message(&task.backend, &queue.partitions, wait.min(LONG_POLL)).await?;
                self.reserve().await
            };
            let memory = match timeout_at(until, unless_retired(task, more)).await {
                Ok(Some(memory)) => memory?,
                Ok(None) => break,
                Err(_) => continue,
            };
            if self.receive(batch, memory).await? == 0 {
                sleep(EMPTY_PAUSE).await;
            }
        }
        Ok(())
    }

    /// Receives once, and returns the number of messages. It deletes those that match no filter,
    /// and gives back those that do not fit.
    async fn receive(
        &self,
        batch: &mut Batch<'a>,
        mut memory: BudgetReservation,
    ) -> Result<usize, String> {
        let size = self.mapping.batch_size as usize;
        let input = json!({
            "MaxNumberOfMessages": ENTRIES_MAX.min(size - batch.items.len()),
            "VisibilityTimeout": batch.lease.visibility.as_secs(),
            "WaitTimeSeconds": 0,
            "MessageSystemAttributeNames": ["All"],
            "MessageAttributeNames": ["All"],
        });
        let (received, encoding) = (ReceiveHandover::default(), self.encoding.clone());
        self.call(&batch.session, "ReceiveMessage", input, Some(received.clone())).await?;
        let cost = encoding.1.cost(received.bytes());
        let messages = convert(cost, move || message::encode(&received, &encoding.0, &encoding.1));
        let messages = messages.await.ok_or("The node is stopping.")?.map_err(|e| e.to_string())?;
        let (queue, count, bytes_before) = (self.queue()?, messages.len(), batch.event.len());
        let (mut filtered, mut surplus) =
            (Vec::new(), VisibilityLease::new(&self.task.backend, Duration::ZERO));
        for (item, record) in messages {
            let Some(record) = record else {
                filtered.push(item);
                continue;
            };
            if !batch.items.is_empty() {
                batch.is_full |=
                    batch.event.len() + record.len() + EVENT_END.len() >= PAYLOAD_BYTES_MAX;
                if batch.is_full {
                    hold(&mut surplus, &queue, &item.handle);
                    continue;
                }
                batch.event.push(b',');
            }
            hold(&mut batch.lease, &queue, &item.handle);
            batch.receives.add(&item.handle);
            batch.event.extend(record);
            batch.items.push(item);
        }
        memory.keep(batch.event.len() - bytes_before);
        batch.memory.push(memory);
        batch.is_full |= batch.items.len() >= size;
        surplus.undo(Duration::ZERO).await;
        self.count(ItemOutcome::Filtered, filtered.len());
        self.delete(&batch.session, &filtered).await;
        Ok(count)
    }

    /// Invokes the function, and deletes the messages that succeeded.
    async fn deliver(&self, mut batch: Batch<'a>) -> CapacitySignal {
        let (task, lease, size) = (self.task, &mut batch.lease, batch.items.len());
        let adopted = batch.adopted.as_ref();
        if adopted.is_none() && (!lease.renew().await || is_retired(task)) {
            lease.undo(Duration::ZERO).await;
            return CapacitySignal::NotRun;
        }
        let claim = batch.receives.claim.clone();
        let invoking = match adopted {
            Some(adopted) => Either::Left(task.follow(adopted)),
            None => Either::Right(task.invoke(self.invocation(batch.event, &batch.items, &claim))),
        };
        let outcome = if self.mapping.is_fifo() {
            // The call is cancelled, or it could run beside later messages of its groups.
            tokio::select! {
                biased;
                outcome = invoking => outcome,
                () = lease.until_lost() => InvokeOutcome::Lost("the visibility timeout ended".to_owned()),
            }
        } else {
            lease.during(invoking).await
        };
        let succeeded = match &outcome {
            InvokeOutcome::Succeeded(ran) => self.succeeded(batch.items, &ran.payload),
            InvokeOutcome::Failed(_) | InvokeOutcome::Lost(_) | InvokeOutcome::Moved => {
                Err(outcome.to_string())
            }
            InvokeOutcome::Throttled(_)
            | InvokeOutcome::Missing
            | InvokeOutcome::NotRun(_)
            | InvokeOutcome::RunnerFault(_) => {
                self.status.failed(&outcome);
                // The earlier coordinator may have started a retry, which has the same receipts.
                let may_run = adopted.is_some() && self.mapping.is_fifo();
                lease.undo(if may_run { lease.visibility } else { Duration::ZERO }).await;
                return CapacitySignal::NotRun;
            }
        };
        let done = succeeded.as_deref().unwrap_or_default();
        match (&succeeded, size - done.len()) {
            (Err(problem), _) => self.report(problem),
            (Ok(_), 0) => self.status.succeeded(),
            (Ok(_), failed) => self.report(&format!("{failed} of {size} messages failed.")),
        }
        self.count(ItemOutcome::Succeeded, done.len());
        self.count(ItemOutcome::Failed, size - done.len());
        self.delete(&batch.session, done).await;
        succeeded.map_or(CapacitySignal::Failed, |_| CapacitySignal::Done)
    }

    fn invocation(
        &self,
        mut event: Vec<u8>,
        items: &[RunningMessage],
        claim: &ResultClaim,
    ) -> InvokeCall {
        event.extend(EVENT_END);
        InvokeCall {
            ticket: InvocationTicket::new(self.owner(), &items).ordered(self.mapping.is_fifo()),
            items: items.iter().map(|item| fingerprint((&self.mapping.uuid, &item.id))).collect(),
            claim: claim.clone(),
            ..InvokeCall::new(&self.task.backend, self.function.clone(), event.into())
        }
    }

    /// The items that a response allows to delete. In a FIFO queue, none follows a failed message
    /// of its group.
    fn succeeded(
        &self,
        items: Vec<RunningMessage>,
        response: &[u8],
    ) -> Result<Vec<RunningMessage>, String> {
        if !self.mapping.reports_item_failures || planted(PlantedBug::FailedDeleted) {
            return Ok(items);
        }
        let ids = Vec::from_iter(items.iter().map(|item| item.id.as_str()));
        let failed = failed_items(response, &ids).map_err(|error| error.to_string())?;
        let (mut succeeded, mut blocked) = (Vec::new(), BTreeSet::new());
        for (index, item) in items.into_iter().enumerate() {
            if failed.contains(&index) {
                blocked.insert(item.group);
            } else if !self.mapping.is_fifo() || !blocked.contains(&item.group) {
                succeeded.push(item);
            }
        }
        Ok(succeeded)
    }

    /// A message that cannot be deleted returns after its visibility timeout.
    async fn delete(&self, session: &Requester, items: &[RunningMessage]) {
        let entry = |(id, item): (usize, &RunningMessage)| json!({"Id": id.to_string(), "ReceiptHandle": item.handle});
        for round in items.chunks(ENTRIES_MAX * DELETES_AT_ONCE) {
            let mut calls = Vec::new();
            for chunk in round.chunks(ENTRIES_MAX) {
                let entries = Vec::from_iter(chunk.iter().enumerate().map(entry));
                let input = json!({"Entries": entries});
                calls.push(self.call(session, "DeleteMessageBatch", input, None));
            }
            for output in join_all(calls).await {
                let output: Value = match output {
                    Ok(output) => serde_json::from_slice(&output).unwrap_or_default(),
                    Err(problem) => return self.report(&problem),
                };
                if let Some(reason) = output["Failed"][0]["Message"].as_str() {
                    self.report(&format!("A message was not deleted: {reason}"));
                }
            }
        }
    }

    async fn call(
        &self,
        requester: &Requester,
        operation: &str,
        mut body: Value,
        handover: Option<ReceiveHandover>,
    ) -> Result<Bytes, String> {
        body["QueueUrl"] = self.source.resource.into();
        let input = CallInput::Json { target: &format!("AmazonSQS.{operation}"), body: &body };
        let call = InternalCall { requester, resource: self.source, input, key: None };
        let mut extensions = Extensions::new();
        if let Some(handover) = handover {
            extensions.insert(handover);
        }
        let output = self.task.backend.call_with(call, extensions).await;
        output.map_err(|error| format!("{operation} failed: {error}"))
    }

    fn count(&self, outcome: ItemOutcome, messages: usize) {
        self.task.lambda.counters.add(outcome, messages);
    }
}

/// Adds the delivery of a receipt handle to a lease, unless its queue has been replaced.
fn hold(lease: &mut VisibilityLease<'_>, queue: &QueueView, handle: &str) {
    if let Ok(ReceiptHandle { group, sequence, delivery }) = ReceiptHandle::parse(handle)
        && let Some(partition) = queue.of_group(GroupId(group))
    {
        lease.add(partition, DeliveryReceipt { sequence, delivery });
    }
}
