//! One bounded read of a partition, at its leader. Bodies stay sealed.

use std::collections::VecDeque;
use std::convert::Infallible;
use std::future::ready;
use std::ops::Range;
use std::time::Duration;

use api_admin::State;
use api_wire::error::{ApiError, service_unavailable};
use base64::prelude::{BASE64_STANDARD, Engine};
use futures::FutureExt;
use node_core::routing::catalog::Partition;
use node_core::routing::router::{NodeQuestion, ServiceCallError};
use node_core::service::Backend;
use prost::Message;
use raft::command::queue::{DeliveredMessage, StoredAttributes};
use raft::machine::queue::{ListedMessage, Queue};
use raft::types::{GroupId, Millis};
use serde::{Deserialize, Serialize};

use crate::backwards::last_run;
use crate::{AdminService, origin};

/// The most messages that a read examines while it holds the partition's lock.
const EXAMINED_MAX: usize = 2_000;
/// A backward read lists this many messages at a time.
const RUN_MAX: usize = 64;
/// A read is repeated if the leader is lost.
const ATTEMPTS: usize = 3;
const WAKE_INTERVAL: Duration = Duration::from_millis(250);
/// How long a node that opens a group waits for its election.
const ELECTION_TIMEOUT: Duration = Duration::from_millis(800);

/// Asks for the messages from a sequence on, or backwards for those before it. The last one may
/// exceed `bytes_max`.
#[derive(Serialize, Deserialize)]
pub(crate) struct PeekRead {
    pub(super) group: u64,
    pub(super) from: u64,
    pub(super) messages_max: usize,
    pub(super) bytes_max: u64,
    pub(super) query: PeekQuery,
}

/// The conditions that need no payload.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct PeekQuery {
    pub(super) start_ms: Option<u64>,
    pub(super) end_ms: Option<u64>,
    pub(super) group: Option<String>,
    pub(super) state: Option<State>,
    pub(super) omits_bodies: bool,
    #[serde(default)]
    pub(super) is_backwards: bool,
}

/// The answer to a [`PeekRead`].
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct PeekBatch {
    pub(super) items: VecDeque<PeekItem>,
    /// The messages that were examined after the last item.
    pub(super) skipped: u64,
    /// The sequence from which the next read continues.
    pub(super) next: u64,
    pub(super) is_last: bool,
}

/// A message that satisfies the query.
#[derive(Serialize, Deserialize)]
pub(super) struct PeekItem {
    pub(super) sequence: u64,
    pub(super) sent_ms: u64,
    /// Only in a backward read. A dead letter arrives later than it was sent.
    pub(super) died_ms: Option<u64>,
    pub(super) bytes: u64,
    pub(super) state: State,
    pub(super) visible_ms: Option<u64>,
    /// The messages that were examined between the previous item and this one.
    pub(super) skipped: u64,
    /// A [`DeliveredMessage`] in base64.
    payload: String,
}

impl PeekItem {
    pub(super) fn payload(&self) -> Option<DeliveredMessage> {
        let encoded = BASE64_STANDARD.decode(&self.payload).ok()?;
        DeliveredMessage::decode(bytes::Bytes::from(encoded)).ok()
    }
}

impl PeekRead {
    /// Sends the read to the partition's leader.
    pub(super) async fn run(
        self,
        backend: &Backend,
        at: &Partition,
    ) -> Result<PeekBatch, ApiError> {
        for _ in 0..ATTEMPTS {
            let answer = tokio::select! {
                biased;
                answer = backend.router.ask_leader(at, &self) => answer,
                never = keep_waking(backend, at) => match never {},
            };
            if !matches!(answer, Err(ServiceCallError::Lost)) {
                return answer.map_err(|_| service_unavailable());
            }
        }
        Err(service_unavailable())
    }

    fn select(&self, messages: impl Iterator<Item = ListedMessage>) -> PeekBatch {
        let (mut batch, mut bytes, query) = (PeekBatch::default(), 0, &self.query);
        batch.next = self.from;
        for (examined, message) in messages.enumerate() {
            let is_full = batch.items.len() >= self.messages_max || bytes >= self.bytes_max;
            if is_full || examined == EXAMINED_MAX {
                return batch;
            }
            batch.next = message.sequence + u64::from(!query.is_backwards);
            let state = match message.hidden_until {
                None => State::Visible,
                Some(_) if message.is_in_flight => State::InFlight,
                Some(_) => State::Delayed,
            };
            let is_wanted = !message.is_gone
                && query.start_ms.is_none_or(|start| start <= message.sent.0)
                && query.end_ms.is_none_or(|end| message.sent.0 < end)
                && query.group.as_ref().is_none_or(|group| *group == message.group)
                && query.state.is_none_or(|wanted| wanted == state);
            if !is_wanted {
                batch.skipped += 1;
                continue;
            }
            bytes += message.bytes;
            batch.items.push_back(PeekItem {
                sequence: message.sequence,
                sent_ms: message.sent.0,
                died_ms: None,
                bytes: message.bytes,
                state,
                visible_ms: message.hidden_until.map(|until| until.0),
                skipped: std::mem::take(&mut batch.skipped),
                payload: String::new(),
            });
        }
        batch.is_last = true;
        if query.is_backwards {
            // Otherwise the next page of an empty partition would have later arrivals.
            batch.next = 0;
        }
        batch
    }
}

impl NodeQuestion for PeekRead {
    const NAME: &'static str = "read-queue";
    type Answerer = AdminService;
    type Answer = PeekBatch;

    async fn answer(self, admin: &AdminService) -> Option<PeekBatch> {
        let group = admin.backend.groups.get(GroupId(self.group))?;
        group.note_use();
        if !group.leads_with_lease() {
            group.confirm_leadership().await.ok()?;
        }
        // Without the time, a node cannot know which messages are visible.
        group.knows_time().then_some(())?;
        let (unread, mut batch) = group.replica().read(|machine| {
            let queue = machine.as_queue()?;
            let now = group.time(machine);
            let batch = if self.query.is_backwards {
                self.select(list_backwards(queue, self.from, now))
            } else {
                self.select(queue.list(self.from, now))
            };
            Some((queue.peek(batch.items.iter().map(|item| item.sequence)), batch))
        })?;
        let payloads = group.read_payloads(unread).await.ok()?;
        for (item, mut payload) in batch.items.iter_mut().zip(payloads) {
            if self.query.omits_bodies {
                payload.body.clear();
            }
            if self.query.is_backwards {
                let attributes =
                    StoredAttributes::decode(payload.attributes.clone()).unwrap_or_default();
                item.died_ms = origin::dead_letter(&attributes).and_then(|dead| dead.time);
            }
            item.payload = BASE64_STANDARD.encode(payload.encode_to_vec());
        }
        Some(batch)
    }
}

/// The messages before a sequence, the last one first.
fn list_backwards(
    queue: &Queue,
    mut before: u64,
    now: Millis,
) -> impl Iterator<Item = ListedMessage> {
    let read = move |window: Range<u64>| {
        let listed = queue.list(window.start, now).take_while(|one| one.sequence < window.end);
        let run: Vec<ListedMessage> = listed.take(RUN_MAX).collect();
        let has_more = run.len() == RUN_MAX;
        ready(Ok::<_, Infallible>((run, has_more)))
    };
    let runs = std::iter::from_fn(move || {
        let search = last_run(0..before, RUN_MAX as u64, |one: &ListedMessage| one.sequence, read);
        let Ok(run) = search.now_or_never()?;
        before = run.first()?.sequence;
        Some(run.into_iter().rev())
    });
    runs.flatten()
}

/// Asks a node to open its replica of a group.
#[derive(Serialize, Deserialize)]
pub(crate) struct WakeReplica(u64);

impl NodeQuestion for WakeReplica {
    const NAME: &'static str = "wake";
    type Answerer = AdminService;
    type Answer = ();

    async fn answer(self, admin: &AdminService) -> Option<()> {
        let (groups, id) = (&admin.backend.groups, GroupId(self.0));
        if groups.get(id).is_none() {
            admin.backend.router.accounts().may_open(id).then_some(())?;
            groups.wake(id).await?.lead_or_follow(ELECTION_TIMEOUT).await.ok()?;
        }
        Some(())
    }
}

/// Opens a parked partition. Once is not enough, because it may be just about to park.
async fn keep_waking(backend: &Backend, partition: &Partition) -> Infallible {
    let wake = WakeReplica(partition.group.0);
    loop {
        for node in partition.replicas.iter() {
            let is_open = backend.groups.get(partition.group).is_some();
            if is_open || backend.router.ask(*node, &wake).await.is_some() {
                break;
            }
        }
        tokio::time::sleep(WAKE_INTERVAL).await;
    }
}
