//! Aborts the multipart uploads that a node has begun itself and cannot finish.
//!
//! Each is recorded as an intent that raises no event. If its lease ends, the leader aborts the
//! upload. A client's own multipart uploads are not recorded, so they may stay open for ever.

use api_s3::{Operation, errors};
use api_wire::error::{ApiError, service_unavailable};
use node_core::service::fresh_invocation;
use node_object_store::{StoreRequest, found};
use raft::command::catalog::CatalogOp;
use raft::command::events::{BeginIntents, BucketEvent, EntryNumbers, EventsOp};
use raft::types::GroupId;
use serde::{Deserialize, Serialize};
use tokio::task::JoinSet;

use super::{BucketEvents, api_error, new_group, to_json};
use crate::bucket::GatewayBucket;

/// A multipart upload in the store.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct OwnUpload {
    bucket: String,
    key: String,
    id: String,
}

impl OwnUpload {
    /// The upload that an intent stands for. Only such an intent has no destination.
    pub(super) fn of(intent: &BucketEvent) -> Option<OwnUpload> {
        serde_json::from_str(&intent.details).ok().filter(|_| intent.destination.is_empty())
    }

    fn intent(&self) -> BucketEvent {
        // No key has a backslash, so this overlaps no write.
        let object = format!("{}/\\{}", self.bucket, self.id);
        BucketEvent { object, details: to_json(self), ..BucketEvent::default() }
    }
}

/// An upload in progress. Dropping it aborts the upload, so that its parts take no room.
pub(crate) struct UnfinishedUpload {
    events: BucketEvents,
    /// `None` once it is complete.
    upload: Option<OwnUpload>,
    /// The group and the number of its intent.
    intent: Option<(GroupId, u64)>,
    /// Keeps the intent's lease. Dropping the set ends its task.
    renewal: JoinSet<()>,
}

impl UnfinishedUpload {
    pub(crate) fn complete(mut self) {
        self.upload = None;
    }
}

impl Drop for UnfinishedUpload {
    fn drop(&mut self) {
        let (events, upload, intent) = (self.events.clone(), self.upload.take(), self.intent);
        let Ok(runtime) = tokio::runtime::Handle::try_current() else {
            return;
        };
        // If a step fails, the leader takes over when the lease ends.
        runtime.spawn(async move {
            if let Some(upload) = upload
                && events.abort(&upload).await.is_err()
            {
                return;
            }
            if let Some((group, number)) = intent {
                let remove = EventsOp::Remove(EntryNumbers { numbers: vec![number] });
                let _ = events.send(group, remove).await;
            }
        });
    }
}

impl BucketEvents {
    /// Records a new upload. It goes on even if that fails: Firehose must be able to empty a full
    /// disk, which takes no intent.
    pub(crate) async fn track_upload(
        &self,
        bucket: &GatewayBucket,
        key: &str,
        id: &str,
    ) -> UnfinishedUpload {
        let upload =
            OwnUpload { bucket: bucket.name.clone(), key: key.to_owned(), id: id.to_owned() };
        let intent = upload.intent();
        let mut unfinished = UnfinishedUpload {
            events: self.clone(),
            upload: Some(upload),
            intent: None,
            renewal: JoinSet::new(),
        };
        match self.record(bucket, intent).await {
            Ok((group, number)) => {
                unfinished.intent = Some((group, number));
                unfinished.renewal.spawn(self.clone().renew(group, vec![number]));
            }
            Err(error) => {
                tracing::warn!(bucket = %bucket.name, %error, "cannot record a multipart upload");
            }
        }
        unfinished
    }

    /// Succeeds also if the upload is complete or gone.
    pub(super) async fn abort(&self, upload: &OwnUpload) -> Result<(), ApiError> {
        let abort = StoreRequest::new(Operation::AbortMultipartUpload, &upload.bucket, &upload.key);
        match found(self.store.call(abort.with("uploadId", &upload.id)).await) {
            Err(error) if !error.is(&errors::NO_SUCH_UPLOAD) => Err(error),
            _ => Ok(()),
        }
    }

    async fn record(
        &self,
        bucket: &GatewayBucket,
        intent: BucketEvent,
    ) -> Result<(GroupId, u64), ApiError> {
        let group = match self.group_of(bucket) {
            Some(group) => group,
            None => self.create_group(bucket).await?,
        };
        let begin = EventsOp::Begin(BeginIntents { intents: vec![intent] });
        let started = self.internal.events(group, fresh_invocation(&self.env), begin);
        match started.await.map_err(api_error)?.first {
            0 => Err(errors::slow_down()),
            number => Ok((group, number)),
        }
    }

    async fn create_group(&self, bucket: &GatewayBucket) -> Result<GroupId, ApiError> {
        let create = CatalogOp::CreateResource(new_group(bucket, self.replicas));
        self.internal.catalog(create).await.map_err(api_error)?;
        self.internal.catalog.catch_up(self.timeout).await.map_err(|_| service_unavailable())?;
        self.group_of(bucket).ok_or_else(service_unavailable)
    }
}
