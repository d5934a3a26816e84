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
use node_core::service::destinations::{Numbered, Transfer, TransferError};
use node_core::workers::frame::{Need, Turn, Worker};
use raft::command::events::{EventsOp, Numbers};
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::Wake;
use raft::machine::events::Entry;
use tokio::time::{sleep, timeout};

use super::{Events, place_of, read, record_of, sender};

/// The most events in a transfer, and a bound on their bytes.
const EVENTS_MAX: usize = 200;
const TRANSFER_BYTES: usize = EVENTS_MAX * (6 << 10);
/// The pause before a blocked destination is tried again.
const BLOCKED_PAUSE: Duration = Duration::from_secs(1);
/// How often a turn with only slow transfers looks for other destinations. It hears no wakes.
const LOOK_INTERVAL: Duration = Duration::from_millis(50);

pub(super) struct Courier(pub(super) Events);

impl Worker for Courier {
    const NAME: &'static str = "s3_events";
    const TURNS_MAX: usize = 64;
    const BYTES_MAX: usize = 64 << 20;

    fn hears(wake: Wake) -> bool {
        matches!(wake, Wake::NewLeader | Wake::Outbox)
    }

    fn groups(&self) -> &Arc<Groups> {
        &self.0.groups
    }

    fn look(&self, group: &Group) -> Need {
        match read(group, |events| events.destinations().next().is_some()) {
            true => Need::Turn,
            false => Need::Nothing,
        }
    }

    async fn work(&self, turn: &Turn) -> Option<Duration> {
        let (mut busy, mut transfers) = (BTreeSet::new(), FuturesUnordered::new());
        while let Some(group) = self.0.led(turn.group) {
            let waiting: Vec<String> =
                read(&group, |events| events.destinations().cloned().collect());
            for destination in waiting {
                if !turn.is_over() && busy.insert(destination.clone()) {
                    transfers.push(self.serve(turn, destination));
                }
            }
            match timeout(LOOK_INTERVAL, transfers.next()).await {
                Ok(Some(destination)) => _ = busy.remove(&destination),
                Ok(None) => return Some(Duration::ZERO),
                Err(_) => {}
            }
        }
        None
    }
}

impl Courier {
    async fn serve(&self, turn: &Turn, destination: String) -> String {
        if let Err(error) = self.transfer(turn, &destination).await {
            tracing::debug!(destination, %error, "S3 events cannot be delivered yet");
            sleep(BLOCKED_PAUSE).await;
        }
        destination
    }

    async fn transfer(&self, turn: &Turn, destination: &str) -> Result<(), TransferError> {
        let mut held = turn.budget().reserve(TRANSFER_BYTES).await;
        let group = self.0.led(turn.group).ok_or(TransferError::Unavailable)?;
        let entries: Vec<(u64, Entry)> = read(&group, |events| {
            let first = events.waiting_for(destination).take(EVENTS_MAX);
            first.map(|(number, entry)| (number, entry.clone())).collect()
        });
        held.keep(entries.len() * (TRANSFER_BYTES / EVENTS_MAX));
        // A policy may admit one bucket and deny another, so each transfer has one bucket.
        for run in entries.chunk_by(|(_, a), (_, b)| place_of(&a.event).0 == place_of(&b.event).0) {
            let (_, Entry { event, .. }) = &run[0];
            let (bucket, _) = place_of(event);
            let messages: Vec<Numbered> = run.iter().map(message).collect();
            let transfer = Transfer {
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
            self.0.send(turn.group, EventsOp::Remove(Numbers { numbers })).await?;
            self.0.totals.count(run.len() - dropped, dropped);
            if dropped > 0 {
                tracing::warn!(bucket, destination, dropped, why, "S3 events were dropped");
            }
        }
        Ok(())
    }
}

fn message((number, entry): &(u64, Entry)) -> Numbered {
    let ((bucket, key), record) = (place_of(&entry.event), record_of(&entry.event));
    Numbered {
        number: *number,
        body: record.message(bucket, key, entry.sequencer).into(),
        trace: record.trace,
    }
}
