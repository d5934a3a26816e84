//! A video stream's record in the catalog, and how requests find it.

use std::sync::Arc;

use api_video::{NamesStream, SERVICE, errors, specs};
use api_wire::arn::Arn;
use api_wire::error::{ApiError, service_unavailable};
use node_core::routing::catalog::{ParsedResource, ResourceView};
use node_core::sealing::{KeyErrors, ResourceEncryption};
use node_core::service::update::AttributeStrings;
use node_core::service::{Backend, ServiceRequest};
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType};

use crate::Result;

/// The model has no errors of KMS.
pub(crate) static KEY_ERRORS: KeyErrors = KeyErrors {
    not_found: &specs::INVALID_ARGUMENT,
    disabled: &specs::NOT_AUTHORIZED,
    invalid_state: &specs::NOT_AUTHORIZED,
    denied: &specs::NOT_AUTHORIZED,
};

/// The attribute of [`VideoStreamSettings::version`].
pub(crate) const VERSION: &str = "Version";
/// Stands for the creation time in the ARN of a stream that is known only by its name.
const ANY_TIME: &str = "*";

/// A stream's record, group and settings.
pub type VideoStream = ResourceView<VideoStreamSettings>;

/// A stream's attributes in typed form.
#[derive(Clone, Default)]
pub struct VideoStreamSettings {
    /// The stream's name.
    pub name: String,
    /// Its ARN, which ends in its creation time.
    pub arn: String,
    /// How long fragments are kept. With 0 there is only a short buffer.
    pub retention_hours: u32,
    /// Older fragments had expired before the retention was last increased.
    pub kept_since_ms: u64,
    /// The KMS key of its fragments.
    pub encryption: Option<ResourceEncryption>,
    /// The version that clients see. Unlike the record's, it does not change with tags.
    pub(crate) version: String,
    pub(crate) device_name: Option<String>,
    pub(crate) media_type: Option<String>,
    pub(crate) key_id: Option<String>,
    pub(crate) topic_arn: Option<String>,
    pub(crate) notifies: bool,
}

impl ParsedResource for VideoStreamSettings {
    const TYPE: ResourceType = ResourceType::VideoStream;

    fn parse(record: &ResourceRecord) -> VideoStreamSettings {
        let text = |name: &str| record.attributes.get(name).cloned();
        let key = record.key.clone().unwrap_or_default();
        let arn = arn_of(&key, &record.created_ms.to_string());
        let key_id = text("KmsKeyId");
        VideoStreamSettings {
            name: key.name,
            retention_hours: text("RetentionHours").and_then(|n| n.parse().ok()).unwrap_or(0),
            kept_since_ms: text("KeptSince").and_then(|n| n.parse().ok()).unwrap_or(0),
            encryption: key_id.as_ref().map(|id| ResourceEncryption::new(id, arn.clone(), None)),
            arn,
            version: text(VERSION).unwrap_or_default(),
            device_name: text("DeviceName"),
            media_type: text("MediaType"),
            key_id,
            topic_arn: text("Topic"),
            notifies: text("Notifies").is_some(),
        }
    }
}

impl VideoStreamSettings {
    /// The ARN of the topic that gets notifications, if they are enabled.
    pub fn topic(&self) -> Option<&str> {
        self.topic_arn.as_deref().filter(|_| self.notifies)
    }

    /// Fails with `NoDataRetentionException` if the stream retains nothing.
    pub(crate) fn check_retention(&self) -> Result<()> {
        let message = "The stream does not retain data: its DataRetentionInHours is 0.";
        match self.retention_hours {
            0 => Err(ApiError::new(&specs::NO_DATA_RETENTION, message)),
            _ => Ok(()),
        }
    }

    pub(crate) fn attributes(&self) -> AttributeStrings {
        let all = [
            ("RetentionHours", Some(self.retention_hours.to_string())),
            ("KeptSince", Some(self.kept_since_ms.to_string())),
            (VERSION, Some(self.version.clone())),
            ("DeviceName", self.device_name.clone()),
            ("MediaType", self.media_type.clone()),
            ("KmsKeyId", self.key_id.clone()),
            ("Topic", self.topic_arn.clone()),
            ("Notifies", self.notifies.then(|| "true".to_owned())),
        ];
        all.into_iter().filter_map(|(name, value)| Some((name.to_owned(), value?))).collect()
    }
}

/// A stream as a request names it. It need not exist.
pub(crate) struct StreamRef<'a> {
    pub(crate) key: ResourceKey,
    /// The last part of the ARN.
    created: &'a str,
}

impl<'a> StreamRef<'a> {
    pub(crate) fn of(
        request: &ServiceRequest<'_>,
        input: &'a impl NamesStream,
    ) -> Result<StreamRef<'a>> {
        let caller = &request.call.caller;
        let (account, region) = (caller.account.as_str(), caller.region.as_str());
        match input.name_and_arn() {
            (Some(name), None) if name.contains('/') => Err(errors::stream_not_found()),
            (Some(name), None) => Ok(StreamRef::new(account, region, name, ANY_TIME)),
            (None, Some(arn)) => Arn::parse(arn)
                .filter(|arn| arn.region == region)
                .and_then(StreamRef::at)
                .ok_or_else(errors::stream_not_found),
            _ => Err(errors::invalid("Exactly one of StreamName and StreamARN must be provided.")),
        }
    }

    pub(crate) fn at(arn: Arn<'a>) -> Option<StreamRef<'a>> {
        let (name, created) = arn.resource.strip_prefix("stream/")?.split_once('/')?;
        let own = Arn::new(SERVICE.signing_name, arn.region, arn.account, arn.resource);
        own.is_named_by(arn).then(|| StreamRef::new(arn.account, arn.region, name, created))
    }

    fn new(account: &str, region: &str, name: &str, created: &'a str) -> StreamRef<'a> {
        let key = ResourceKey::new(VideoStreamSettings::TYPE, account, region, name);
        StreamRef { key, created }
    }

    pub(crate) fn arn(&self) -> String {
        arn_of(&self.key, self.created)
    }

    /// Whether this is the stream that is meant, and not an earlier or later one of its name.
    pub(crate) fn matches(&self, stream: &VideoStreamSettings) -> bool {
        self.created == ANY_TIME || stream.arn.rsplit('/').next() == Some(self.created)
    }

    async fn find(&self, backend: &Backend) -> Result<Arc<VideoStream>> {
        let (catalog, timeout) = (&backend.catalog, backend.limits.timeout);
        let found = catalog.resource::<VideoStreamSettings>(&self.key, timeout).await;
        let mut found = found.map_err(|_| service_unavailable())?;
        if found.as_ref().is_some_and(|stream| !self.matches(stream)) {
            // This node may have missed that the stream was deleted and created again.
            catalog.catch_up(timeout).await.map_err(|_| service_unavailable())?;
            found = catalog.local_resource(&self.key);
        }
        found.filter(|stream| self.matches(stream)).ok_or_else(errors::stream_not_found)
    }
}

/// The stream that a request names. Its settings may lag behind the catalog's leader.
pub(crate) async fn find(
    request: &ServiceRequest<'_>,
    input: &impl NamesStream,
) -> Result<Arc<VideoStream>> {
    StreamRef::of(request, input)?.find(request.backend).await
}

/// Like [`find`], but catches up with the catalog first.
pub(crate) async fn current(
    request: &ServiceRequest<'_>,
    input: &impl NamesStream,
) -> Result<Arc<VideoStream>> {
    request.catch_up().await?;
    find(request, input).await
}

/// The stream with this ARN.
pub(crate) async fn by_arn(backend: &Backend, arn: &str) -> Result<Arc<VideoStream>> {
    let stream = Arn::parse(arn).and_then(StreamRef::at);
    stream.ok_or_else(errors::stream_not_found)?.find(backend).await
}

/// Changes a stream's settings atomically, and once for each call.
pub(crate) async fn edit(
    request: &ServiceRequest<'_>,
    input: &impl NamesStream,
    change: &(dyn Fn(&mut VideoStreamSettings) -> Result<()> + Sync),
) -> Result<VideoStreamSettings> {
    let (stream, missing) = (StreamRef::of(request, input)?, errors::stream_not_found);
    let change = |settings: &mut VideoStreamSettings| {
        if stream.matches(settings) { change(settings) } else { Err(missing()) }
    };
    request.edit(&stream.key, &missing, &change, VideoStreamSettings::attributes).await
}

/// The URL at which the caller reaches the cluster, without the operation's path.
pub(crate) fn endpoint(request: &ServiceRequest<'_>) -> Result<String> {
    let url = request.endpoint()?.to_string();
    let path = request.head.uri.path().trim_end_matches('/');
    Ok(url.strip_suffix(path).unwrap_or(&url).to_owned())
}

fn arn_of(key: &ResourceKey, created: &str) -> String {
    let resource = format!("stream/{}/{created}", key.name);
    Arn::new(SERVICE.signing_name, &key.region, &key.account, &resource).to_string()
}
