//! The two log entries around a write: its intent before, and its events after.

use std::collections::BTreeMap;
use std::net::Ipv4Addr;
use std::time::Duration;

use api_s3::Operation;
use api_s3::errors::slow_down;
use api_s3::notification::{EventType, NotificationRule, S3EventRecord, encode_key};
use api_wire::error::{ApiError, internal_failure, service_unavailable};
use api_wire::protocol::Body;
use futures::future::try_join_all;
use http::header::CONTENT_LENGTH;
use node_core::access::Requester;
use node_core::service::fresh_invocation;
use node_object_store::{self as store, StoreRequest};
use raft::command::events::{
    BeginIntents, BucketEvent, CommitEvents, EntryNumbers, EventsOp, EventsReply,
};
use raft::machine::events::LEASE;
use raft::types::GroupId;
use tokio::task::JoinSet;

use super::{BucketEvents, api_error, bucket_and_key, completed, event, record_of, rules_of};
use crate::bucket::GatewayBucket;

const RENEW_INTERVAL: Duration = Duration::from_millis(LEASE.0 / 3);
/// The concurrent questions to the store for one write.
const CONCURRENT_CHECKS: usize = 8;
/// A longer X-Ray header is not passed on, because each event holds a copy.
const TRACE_BYTES_MAX: usize = 256;

/// The call behind a write, as its event describes it.
#[derive(Clone, Copy)]
pub(crate) struct WriteCause<'a> {
    pub(crate) operation: Operation,
    /// Read after the catalog has caught up, so that it has every acknowledged rule.
    pub(crate) bucket: &'a GatewayBucket,
    pub(crate) requester: &'a Requester,
    pub(crate) request_id: &'a str,
    pub(crate) trace: Option<&'a str>,
}

/// What is known of an object after a write. The store is asked for what is missing.
pub(crate) struct WrittenObject {
    pub(crate) key: String,
    /// The version that the request names, or empty.
    pub(crate) requested_version: String,
    /// The version that the store's response names.
    pub(crate) version: Option<String>,
    pub(crate) size: Option<u64>,
    pub(crate) etag: Option<String>,
    /// The store has rejected the write.
    pub(crate) has_failed: bool,
}

impl WrittenObject {
    /// What a request says about its object.
    pub(crate) fn by(request: &StoreRequest) -> WrittenObject {
        let size = match &request.body {
            _ if request.operation != Operation::PutObject => None,
            Body::Whole(data) => Some(data.len() as u64),
            _ => request
                .headers
                .get(CONTENT_LENGTH)
                .and_then(|length| length.to_str().ok()?.parse().ok()),
        };
        let (key, requested_version) =
            (request.key.clone(), request.version().unwrap_or_default().to_owned());
        WrittenObject { key, requested_version, version: None, size, etag: None, has_failed: false }
    }
}

/// A recorded intent. Drop it if the write's outcome is unknown: the leader then settles it.
pub(crate) struct RecordedIntent<'a> {
    events: &'a BucketEvents,
    group: GroupId,
    /// Each intent with its number, by its key and the version that its request names.
    by_key: BTreeMap<(String, String), (u64, BucketEvent)>,
    /// Keeps the lease during a long upload. Dropping the set ends its task.
    _renewal: JoinSet<()>,
}

impl BucketEvents {
    /// Records the intent to write. Returns `None`, and logs nothing, if no rule matches.
    ///
    /// # Errors
    /// If the group is full or has no leader. The write must not happen then.
    pub(crate) async fn begin(
        &self,
        cause: WriteCause<'_>,
        objects: &[WrittenObject],
    ) -> Result<Option<RecordedIntent<'_>>, ApiError> {
        let kind = EventType::of(cause.operation).ok_or_else(internal_failure)?;
        let rules = rules_of(cause.bucket);
        // Only the store knows whether a delete leaves a marker, and the rule depends on that.
        let leaves_markers = kind == EventType::Delete
            && objects.iter().any(|object| is_removal_watched(&rules, object))
            && store::versioning(&*self.store, &cause.bucket.name).await?.is_some();
        let kind_of = |object: &WrittenObject| {
            if leaves_markers && object.requested_version.is_empty() {
                EventType::DeleteMarker
            } else {
                kind
            }
        };
        let by_key = self.expected_events(cause, &rules, kind_of, objects);
        if by_key.is_empty() {
            return Ok(None);
        }
        let group = self.group_of(cause.bucket).ok_or_else(service_unavailable)?;
        let intents = by_key.values().cloned().collect();
        let started = self.internal.events(
            group,
            fresh_invocation(&self.env),
            EventsOp::Begin(BeginIntents { intents }),
        );
        let numbers: Vec<u64> = match started.await.map_err(api_error)?.first {
            0 => return Err(slow_down()),
            first => (first..).take(by_key.len()).collect(),
        };
        let mut renewal = JoinSet::new();
        renewal.spawn(self.clone().renew(group, numbers.clone()));
        Ok(Some(RecordedIntent {
            events: self,
            group,
            by_key: by_key
                .into_iter()
                .zip(numbers)
                .map(|((key, intent), number)| (key, (number, intent)))
                .collect(),
            _renewal: renewal,
        }))
    }

    /// The events that a write would raise, by key. Rules do not overlap, so a key has at most one.
    fn expected_events(
        &self,
        cause: WriteCause<'_>,
        rules: &[NotificationRule],
        kind_of: impl Fn(&WrittenObject) -> EventType,
        objects: &[WrittenObject],
    ) -> BTreeMap<(String, String), BucketEvent> {
        let WriteCause { bucket, requester, .. } = cause;
        let trace = cause.trace.filter(|trace| trace.len() <= TRACE_BYTES_MAX);
        let events = objects.iter().filter_map(|object| {
            let (key, kind) = (&object.key, kind_of(object));
            let encoded = encode_key(key);
            let rule = rules.iter().find(|rule| rule.matches(kind, &encoded))?;
            let record = S3EventRecord {
                kind: Some(kind),
                rule: rule.id.clone(),
                time_ms: self.internal.catalog.time().0,
                owner: bucket.owner.clone(),
                region: bucket.region.clone(),
                principal: format!("AWS:{}", requester.identity.principal.user_id()),
                // Consumers parse this member, so a service's write needs an address too.
                address: requester.address().unwrap_or(Ipv4Addr::LOCALHOST.into()).to_string(),
                request_id: cause.request_id.to_owned(),
                trace: trace.unwrap_or_default().to_owned(),
                version: object.requested_version.clone(),
                ..S3EventRecord::default()
            };
            Some((
                (key.clone(), object.requested_version.clone()),
                event(rule, &bucket.name, key, &record),
            ))
        });
        events.collect()
    }

    pub(super) async fn renew(self, group: GroupId, numbers: Vec<u64>) {
        let renew = EventsOp::Renew(EntryNumbers { numbers });
        loop {
            tokio::time::sleep(RENEW_INTERVAL).await;
            // A commit does not need the lease, so the write goes on without it.
            let _ = self.send(group, renew.clone()).await;
        }
    }
}

fn is_removal_watched(rules: &[NotificationRule], object: &WrittenObject) -> bool {
    let key = encode_key(&object.key);
    let is_watched = |kind| rules.iter().any(|rule| rule.matches(kind, &key));
    object.requested_version.is_empty()
        && (is_watched(EventType::Delete) || is_watched(EventType::DeleteMarker))
}

impl RecordedIntent<'_> {
    /// Commits the known outcomes. The leader settles the keys that are left out.
    ///
    /// # Errors
    /// If the events may not be durable. The write must not be acknowledged then.
    pub(crate) async fn commit(mut self, known: Vec<WrittenObject>) -> Result<(), ApiError> {
        let (mut commit, mut failed) = (CommitEvents::default(), Vec::new());
        for written in known {
            match self.by_key.remove(&(written.key.clone(), written.requested_version.clone())) {
                Some((number, _)) if written.has_failed => failed.push(number),
                Some((number, intent)) => {
                    commit.intents.push(number);
                    commit.events.push(self.event_of(&intent, written).await?);
                }
                None => {}
            }
        }
        // These come last, so that each event stays beside its intent.
        commit.intents.extend(failed);
        if commit.intents.is_empty() || !self.propose(commit.clone()).await?.is_in_doubt {
            return Ok(());
        }
        let first = self.events.reserve(self.group, &commit.intents).await.map_err(api_error)?;
        let mut are_current = Vec::new();
        for some in commit.events.chunks(CONCURRENT_CHECKS) {
            are_current
                .extend(try_join_all(some.iter().map(|event| self.is_current(event))).await?);
        }
        for ((reserved, started), is_current) in (first..).zip(&commit.intents).zip(are_current) {
            commit.sequencers.push(if is_current { reserved } else { *started });
        }
        self.propose(commit).await.map(drop)
    }

    async fn event_of(
        &self,
        intent: &BucketEvent,
        written: WrittenObject,
    ) -> Result<BucketEvent, ApiError> {
        let (mut size, mut etag) = (written.size, written.etag);
        let mut version = written.version.unwrap_or(written.requested_version);
        if !is_removal(intent)
            && (size.is_none() || etag.is_none())
            && let Some(object) =
                self.events.stat(bucket_and_key(intent).0, &written.key, &version).await?
        {
            version = store::version(&object.headers).unwrap_or(version);
            (size, etag) = (size.or(Some(object.size)), etag.or(Some(object.etag)));
        }
        let (size, etag) = (size.unwrap_or_default(), etag.unwrap_or_default());
        Ok(completed(intent, size, &etag, version, self.events.internal.catalog.time()))
    }

    /// Whether the object still is as the event says.
    async fn is_current(&self, event: &BucketEvent) -> Result<bool, ApiError> {
        let (bucket, key) = bucket_and_key(event);
        let found = self.events.stat(bucket, key, "").await?.map(|object| object.etag);
        Ok(found == (!is_removal(event)).then(|| record_of(event).etag))
    }

    async fn propose(&self, commit: CommitEvents) -> Result<EventsReply, ApiError> {
        let BucketEvents { internal, env, .. } = self.events;
        let reply = internal.events(self.group, fresh_invocation(env), EventsOp::Commit(commit));
        reply.await.map_err(api_error)
    }
}

fn is_removal(event: &BucketEvent) -> bool {
    record_of(event).kind.is_some_and(EventType::is_removal)
}
