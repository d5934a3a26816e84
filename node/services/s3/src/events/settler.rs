//! Settles the intents of lost writers by asking the store what became of their objects.
//!
//! The store cannot say which request wrote an object. In doubt the event is raised: it then
//! repeats an earlier one, but describes the object as it is. Nor can the store say whether a
//! request is still running, so each intent gets several looks.

use std::sync::Arc;
use std::time::Duration;

use api_s3::notification::{EventType, S3EventRecord};
use api_wire::error::ApiError;
use chrono::DateTime;
use futures::future::join_all;
use http::header::LAST_MODIFIED;
use node_core::workers::frame::{WorkNeed, Worker, WorkerTurn};
use node_object_store::{self as store, ObjectInfo};
use raft::command::events::{CommitEvents, EventsOp};
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::WorkerWake;
use raft::machine::events::EventEntry;
use raft::planted::{PlantedBug, planted};
use raft::types::{GroupId, Millis};

use super::uploads::OwnUpload;
use super::{BucketEvents, api_error, bucket_and_key, completed, read, record_of};

/// The intents of a group that are settled at once.
const CONCURRENCY_MAX: usize = 32;
/// How far the store's clock may be behind the cluster's.
const SKEW_MS: u64 = 60_000;
/// The looks at each intent. The last comes after 8 minutes, and a copy may take 5.
const CHECKS: u32 = 6;
/// The looks at an intent for which the store has only errors. They take about a day.
const CHECKS_MAX: u32 = 32;
/// The pause while the store is away, or after the group has failed to commit.
const BLOCKED_PAUSE: Duration = Duration::from_secs(1);

pub(super) struct IntentSettler(pub(super) BucketEvents);

impl Worker for IntentSettler {
    const NAME: &'static str = "s3_intents";
    const TURNS_MAX: usize = 8;
    const BYTES_MAX: usize = 0;

    fn wakes_on(wake: WorkerWake) -> bool {
        matches!(wake, WorkerWake::NewLeader | WorkerWake::Outbox)
    }

    fn groups(&self) -> &Arc<Groups> {
        &self.0.groups
    }

    fn check(&self, group: &Group) -> WorkNeed {
        let end = read(group, |events| events.next_lease_end());
        match end.map(|end| end.0.saturating_sub(time(group).0)) {
            None => WorkNeed::Nothing,
            Some(0) => WorkNeed::Turn,
            Some(left_ms) => WorkNeed::CheckAfter(Duration::from_millis(left_ms)),
        }
    }

    async fn work(&self, turn: &WorkerTurn) -> Option<Duration> {
        let group = self.0.led_group(turn.group)?;
        let now = time(&group);
        let intents: Vec<(u64, EventEntry)> = read(&group, |events| {
            let first = events.abandoned(now).take(CONCURRENCY_MAX);
            first.map(|(number, intent)| (number, intent.clone())).collect()
        });
        let all = intents.iter().map(|(number, intent)| self.settle(turn.group, *number, intent));
        if join_all(all).await.iter().all(Result::is_ok) {
            Some(Duration::ZERO)
        } else {
            Some(BLOCKED_PAUSE)
        }
    }
}

impl IntentSettler {
    async fn settle(
        &self,
        group: GroupId,
        number: u64,
        intent: &EventEntry,
    ) -> Result<(), ApiError> {
        // An outage costs no log entry, and uses up no look.
        self.0.store.ready(bucket_and_key(&intent.event).0).await?;
        let commit = match OwnUpload::of(&intent.event) {
            Some(upload) => {
                let checks_again = self.check_upload(&upload, intent.checks).await;
                CommitEvents { checks_again, ..CommitEvents::default() }
            }
            None => self.check_object(group, number, intent).await?,
        };
        let commit = CommitEvents { intents: vec![number], settles: true, ..commit };
        self.0.send(group, EventsOp::Commit(commit)).await.map_err(api_error)
    }

    /// Aborts an upload. Returns whether its intent needs another look.
    async fn check_upload(&self, upload: &OwnUpload, earlier_checks: u32) -> bool {
        // A lease also ends while its group has no leader. A live writer renews it after that.
        if earlier_checks == 0 {
            return true;
        }
        match self.0.abort(upload).await {
            Ok(()) => false,
            Err(_) if earlier_checks < CHECKS_MAX => true,
            Err(error) => {
                tracing::warn!(%error, "cannot abort an abandoned multipart upload");
                false
            }
        }
    }

    async fn check_object(
        &self,
        group: GroupId,
        number: u64,
        intent: &EventEntry,
    ) -> Result<CommitEvents, ApiError> {
        let (checks, intent) = (intent.checks.saturating_add(1), &intent.event);
        let ((bucket, key), record) = (bucket_and_key(intent), record_of(intent));
        let sequencers = vec![self.0.reserve(group, &[number]).await.map_err(api_error)?];
        let mut commit =
            CommitEvents { sequencers, checks_again: checks < CHECKS, ..CommitEvents::default() };
        match self.0.stat(bucket, key, &record.version).await {
            Ok(object)
                if may_have_happened(&record, object.as_ref())
                    && !planted(PlantedBug::EventUnsettled) =>
            {
                let version = object.as_ref().and_then(|it| store::version(&it.headers));
                let version = version.unwrap_or_else(|| record.version.clone());
                let (size, etag) =
                    object.map(|object| (object.size, object.etag)).unwrap_or_default();
                commit.events.push(completed(intent, size, &etag, version, Millis(record.time_ms)));
            }
            Ok(_) => {}
            Err(_) if checks < CHECKS_MAX => commit.checks_again = true,
            Err(error) => {
                tracing::warn!(bucket, %error, "cannot learn from the store whether a write happened");
                self.0.totals.count(0, 1);
            }
        }
        Ok(commit)
    }
}

fn time(group: &Group) -> Millis {
    group.replica().read(|machine| group.time(machine))
}

/// Whether an object's state can be the result of the intended write.
fn may_have_happened(intent: &S3EventRecord, object: Option<&ObjectInfo>) -> bool {
    match (intent.kind, object) {
        (Some(EventType::Delete | EventType::DeleteMarker), object) => object.is_none(),
        (Some(EventType::Put | EventType::Post | EventType::Copy), Some(object)) => {
            modified_ms(object).is_none_or(|at_ms| at_ms.saturating_add(SKEW_MS) >= intent.time_ms)
        }
        // Tags do not change the time, and a multipart upload may have that of its start.
        (_, object) => object.is_some(),
    }
}

fn modified_ms(object: &ObjectInfo) -> Option<u64> {
    let date = object.headers.get(LAST_MODIFIED)?.to_str().ok()?;
    DateTime::parse_from_rfc2822(date).ok()?.timestamp_millis().try_into().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_old_or_missing_object_was_not_written_by_the_intent() {
        let date = "Thu, 01 Jan 1970 00:00:10 GMT".parse().unwrap();
        let object = ObjectInfo {
            size: 1,
            etag: String::new(),
            headers: [(LAST_MODIFIED, date)].into_iter().collect(),
        };
        let happened = |kind, time_ms| {
            let intent = S3EventRecord { kind: Some(kind), time_ms, ..S3EventRecord::default() };
            [Some(&object), None].map(|object| may_have_happened(&intent, object))
        };
        assert_eq!(happened(EventType::Put, 70_000), [true, false]);
        assert_eq!(happened(EventType::Put, 70_001), [false, false]);
        assert_eq!(happened(EventType::CompleteMultipartUpload, 70_001), [true, false]);
        assert_eq!(happened(EventType::Delete, 0), [false, true]);
    }
}
