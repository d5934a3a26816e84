//! Delivers committed events to their queues, topics and functions, each once.
//!
//! A destination gets its events in order and ignores those that it has. So any leader may send
//! them again, and the worker keeps no state. A blocked destination delays no other.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use api_s3::notification::SUBJECT;
use api_wire::arn::Arn;
use futures::StreamExt;
use futures::stream::FuturesUnordered;
use node_core::service::destinations::{MessageTransfer, NumberedMessage, TransferError};
use node_core::workers::frame::{WorkNeed, Worker, WorkerTurn};
use raft::command::events::{EntryNumbers, EventsOp};
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::WorkerWake;
use raft::machine::events::EventEntry;
use tokio::time::{sleep, timeout};

use super::{BucketEvents, bucket_and_key, read, record_of, sender};

/// The most events in a transfer, and a bound on their bytes.
const EVENTS_MAX: usize = 200;
const TRANSFER_BYTES: usize = EVENTS_MAX * (6 << 10);
/// The pause before a blocked destination is tried again.
const BLOCKED_PAUSE: Duration = Duration::from_secs(1);
/// How often a turn with only slow transfers looks for other destinations. It hears no wakes.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

pub(super) struct EventSender(pub(super) BucketEvents);

impl Worker for EventSender {
    const NAME: &'static str = "s3_events";
    const TURNS_MAX: usize = 64;
    const BYTES_MAX: usize = 64 << 20;

    fn wakes_on(wake: WorkerWake) -> bool {
        matches!(wake, WorkerWake::NewLeader | WorkerWake::Outbox)
    }

    fn groups(&self) -> &Arc<Groups> {
        &self.0.groups
    }

    fn check(&self, group: &Group) -> WorkNeed {
        if read(group, |events| events.destinations().next().is_some()) {
            WorkNeed::Turn
        } else {
            WorkNeed::Nothing
        }
    }

    async fn work(&self, turn: &WorkerTurn) -> Option<Duration> {
        let (mut busy, mut transfers) = (BTreeSet::new(), FuturesUnordered::new());
        while let Some(group) = self.0.led_group(turn.group) {
            let waiting: Vec<String> =
                read(&group, |events| events.destinations().cloned().collect());
            for destination in waiting {
                if !turn.is_over() && busy.insert(destination.clone()) {
                    transfers.push(self.serve(turn, destination));
                }
            }
            match timeout(POLL_INTERVAL, transfers.next()).await {
                Ok(Some(destination)) => _ = busy.remove(&destination),
                Ok(None) => return Some(Duration::ZERO),
                Err(_) => {}
            }
        }
        None
    }
}

impl EventSender {
    async fn serve(&self, turn: &WorkerTurn, destination: String) -> String {
        if let Err(error) = self.transfer(turn, &destination).await {
            tracing::debug!(destination, %error, "S3 events cannot be delivered yet");
            sleep(BLOCKED_PAUSE).await;
        }
        destination
    }

    async fn transfer(&self, turn: &WorkerTurn, destination: &str) -> Result<(), TransferError> {
        let mut held = turn.budget().reserve(TRANSFER_BYTES).await;
        let group = self.0.led_group(turn.group).ok_or(TransferError::Unavailable)?;
        let entries: Vec<(u64, EventEntry)> = read(&group, |events| {
            let first = events.waiting_for(destination).take(EVENTS_MAX);
            first.map(|(number, entry)| (number, entry.clone())).collect()
        });
        held.keep(entries.len() * (TRANSFER_BYTES / EVENTS_MAX));
        // A policy may admit one bucket and deny another, so each transfer has one bucket.
        for run in entries
            .chunk_by(|(_, a), (_, b)| bucket_and_key(&a.event).0 == bucket_and_key(&b.event).0)
        {
            let (_, EventEntry { event, .. }) = &run[0];
            let (bucket, _) = bucket_and_key(event);
            let messages: Vec<NumberedMessage> = run.iter().map(message).collect();
            let transfer = MessageTransfer {
                sender: &sender(bucket, &record_of(event)),
                to: Arn::parse(destination).ok_or(TransferError::Missing)?,
                partition: 0,
                origin: turn.group.0,
                ended_before: 0,
                subject: SUBJECT,
                messages: &messages,
            };
            let (dropped, why) = match self.0.destinations.transfer(transfer).await {
                Ok(rejected) => (rejected, "the destination rejects their size or content".into()),
                Err(why @ (TransferError::Missing | TransferError::Denied)) => {
                    (run.len(), why.to_string())
                }
                Err(error) => return Err(error),
            };
            let numbers = run.iter().map(|(number, _)| *number).collect();
            self.0.send(turn.group, EventsOp::Remove(EntryNumbers { numbers })).await?;
            self.0.totals.count(run.len() - dropped, dropped);
            if dropped > 0 {
                tracing::warn!(bucket, destination, dropped, why, "S3 events were dropped");
            }
        }
        Ok(())
    }
}

fn message((number, entry): &(u64, EventEntry)) -> NumberedMessage {
    let ((bucket, key), record) = (bucket_and_key(&entry.event), record_of(&entry.event));
    NumberedMessage {
        number: *number,
        body: record.message(bucket, key, entry.sequencer).into(),
        trace: record.trace,
    }
}
