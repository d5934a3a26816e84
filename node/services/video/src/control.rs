//! The operations that create, describe, change, tag and delete streams.

use api_video::*;
use api_wire::error::{ApiError, service_unavailable};
use api_wire::page::{self, ListIdentity};
use api_wire::tags::{self, TagRule, TagRulePass};
use api_wire::timestamp::Timestamp;
use node_core::routing::catalog::ParsedResource;
use node_core::sealing::ResourceEncryption;
use node_core::service::Taggable;
use node_core::service::client::unexpected_reply;
use node_core::service::create::create_once_free;
use raft::command::catalog::{
    CatalogOp, CatalogTransaction, CreateResource, RecordRead, ResourceRecord,
};

use crate::store::VideoStore;
use crate::streams::{self, KEY_ERRORS, StreamRef, VERSION, VideoStream, VideoStreamSettings};
use crate::{Context, Result};

const RETENTION_HOURS_MAX: u32 = 87_600;
const HOUR_MS: u64 = 3_600_000;
/// The catalog is locked while a page is read.
const PAGE_STREAMS_MAX: usize = 1_000;
const TAGS_MAX: u32 = 50;
const TAG_RULES: &[TagRulePass] = &[&[(TagRule::NoReservedPrefixInAnyCase, |at| {
    errors::invalid(format!("The tag key {} has the reserved prefix aws:.", at.key))
})]];

pub(crate) async fn create_stream(
    context: &Context<'_>,
    input: CreateStreamInput,
) -> Result<CreateStreamOutput> {
    let stream = StreamRef::of(context, &input)?;
    let settings = VideoStreamSettings {
        retention_hours: retention(input.data_retention_in_hours.unwrap_or(0).into())?,
        version: new_version(context),
        device_name: input.device_name.clone(),
        media_type: input.media_type.clone(),
        key_id: input.kms_key_id.clone(),
        ..VideoStreamSettings::default()
    };
    // The key cannot be changed later. Its policy applies to producers and readers.
    let encryption =
        input.kms_key_id.as_ref().map(|id| ResourceEncryption::new(id, stream.arn(), None));
    let key = context.backend.sealer.key(encryption.as_ref(), None).await;
    key.map_err(|error| KEY_ERRORS.of(&error))?;
    let command = CreateResource {
        key: Some(stream.key),
        // Only a retry has the same version. Any other call finds that the stream exists.
        given: [(VERSION.to_owned(), settings.version.clone())].into(),
        complete: settings.attributes(),
        tags: tags::check(TAG_RULES, input.tags.unwrap_or_default(), "")?,
        partitions: 1,
        replicas: context.backend.partitions.replicas,
        ..CreateResource::default()
    };
    let exists = || {
        let message = format!("The stream {} already exists.", input.stream_name);
        ApiError::new(&specs::RESOURCE_IN_USE, message)
    };
    let (invocation, missing) = (context.invocation.clone(), errors::stream_not_found);
    let record = create_once_free(context, invocation, command, exists, missing).await?;
    Ok(CreateStreamOutput { stream_arn: Some(VideoStreamSettings::parse(&record).arn) })
}

pub(crate) async fn describe_stream(
    context: &Context<'_>,
    input: DescribeStreamInput,
) -> Result<DescribeStreamOutput> {
    let stream = streams::current(context, &input).await?;
    Ok(DescribeStreamOutput { stream_info: Some(describe(&stream.record)) })
}

pub(crate) async fn list_streams(
    context: &Context<'_>,
    input: ListStreamsInput,
) -> Result<ListStreamsOutput> {
    let prefix = input.stream_name_condition.and_then(|condition| condition.comparison_value);
    let first = StreamRef::of(context, &(prefix.as_deref().or(Some("")), None))?.key;
    let list =
        ListIdentity::of(&[SERVICE.signing_name, &first.account, &first.region, &first.name]);
    // The model allows only the standard alphabet of base64.
    let token = input.next_token.filter(|token| !token.is_empty());
    let after = token.map(|token| list.open(&token.replace('+', "-").replace('/', "_")));
    let after = after.transpose().map_err(|_| invalid_token())?;
    let size = input.max_results.map_or(usize::MAX, |size| size as usize).min(PAGE_STREAMS_MAX);
    context.catch_up().await?;
    let (streams, has_more) = context.backend.catalog.read(|catalog| {
        page::take(catalog.resources(&first, after.as_deref()).map(describe), size)
    });
    let last = streams.last().filter(|_| has_more).and_then(|last| last.stream_name.as_ref());
    Ok(ListStreamsOutput {
        next_token: last.map(|name| list.token(name).replace('-', "+").replace('_', "/")),
        stream_info_list: Some(streams),
    })
}

pub(crate) async fn get_data_endpoint(
    context: &Context<'_>,
    input: GetDataEndpointInput,
) -> Result<GetDataEndpointOutput> {
    streams::find(context, &input).await?;
    Ok(GetDataEndpointOutput { data_endpoint: Some(streams::endpoint(context)?) })
}

pub(crate) async fn update_stream(
    context: &Context<'_>,
    input: UpdateStreamInput,
) -> Result<UpdateStreamOutput> {
    let change = |settings: &mut VideoStreamSettings| {
        check_version(settings, &input.current_version)?;
        settings.version = new_version(context);
        settings.device_name = input.device_name.clone().or(settings.device_name.take());
        settings.media_type = input.media_type.clone().or(settings.media_type.take());
        Ok(())
    };
    streams::edit(context, &input, &change).await?;
    Ok(UpdateStreamOutput {})
}

pub(crate) async fn update_data_retention(
    context: &Context<'_>,
    input: UpdateDataRetentionInput,
) -> Result<UpdateDataRetentionOutput> {
    let now = context.backend.env.clock.stamp().ok_or_else(service_unavailable)?;
    let hours = i64::from(input.data_retention_change_in_hours);
    let hours = match input.operation {
        UpdateDataRetentionOperation::IncreaseDataRetention => hours,
        UpdateDataRetentionOperation::DecreaseDataRetention => -hours,
    };
    let change = |settings: &mut VideoStreamSettings| {
        check_version(settings, &input.current_version)?;
        settings.version = new_version(context);
        // A parked group has not removed its expired fragments. They must not come back.
        let oldest = now.0.saturating_sub(u64::from(settings.retention_hours) * HOUR_MS);
        if !context.backend.env.clock.is_held() {
            settings.kept_since_ms = settings.kept_since_ms.max(oldest);
        }
        settings.retention_hours = retention(i64::from(settings.retention_hours) + hours)?;
        Ok(())
    };
    streams::edit(context, &input, &change).await?;
    let stream = streams::find(context, &input).await?;
    VideoStore::new(context.backend, &stream, None).configure(&stream).await?;
    Ok(UpdateDataRetentionOutput {})
}

pub(crate) async fn delete_stream(
    context: &Context<'_>,
    input: DeleteStreamInput,
) -> Result<DeleteStreamOutput> {
    let plan = || async {
        let stream = streams::find(context, &input).await?;
        if let Some(version) = &input.current_version {
            check_version(&stream, version)?;
        }
        let (key, version) = (stream.record.key.clone(), stream.record.version);
        let delete = CatalogTransaction {
            deletes: Vec::from_iter(key.clone()),
            reads: vec![RecordRead { key, version }],
            ..CatalogTransaction::default()
        };
        Ok(Some(CatalogOp::Transaction(Box::new(delete))))
    };
    context.update_catalog(plan, |rejection| unexpected_reply(rejection)).await?;
    Ok(DeleteStreamOutput {})
}

pub(crate) async fn tag_stream(
    context: &Context<'_>,
    input: TagStreamInput,
) -> Result<TagStreamOutput> {
    let stream = streams::current(context, &input).await?;
    taggable(&stream).tag(context, tags::check(TAG_RULES, input.tags, "")?).await?;
    Ok(TagStreamOutput {})
}

pub(crate) async fn untag_stream(
    context: &Context<'_>,
    input: UntagStreamInput,
) -> Result<UntagStreamOutput> {
    let stream = streams::current(context, &input).await?;
    taggable(&stream).untag(context, input.tag_key_list).await?;
    Ok(UntagStreamOutput {})
}

/// All tags fit on one page.
pub(crate) async fn list_tags_for_stream(
    context: &Context<'_>,
    input: ListTagsForStreamInput,
) -> Result<ListTagsForStreamOutput> {
    if input.next_token.as_ref().is_some_and(|token| !token.is_empty()) {
        return Err(invalid_token());
    }
    let stream = streams::current(context, &input).await?;
    Ok(ListTagsForStreamOutput { next_token: None, tags: Some(stream.record.tags.clone()) })
}

fn describe(record: &ResourceRecord) -> StreamInfo {
    let settings = VideoStreamSettings::parse(record);
    StreamInfo {
        device_name: settings.device_name,
        stream_name: Some(settings.name),
        stream_arn: Some(settings.arn),
        media_type: settings.media_type,
        kms_key_id: settings.key_id,
        version: Some(settings.version),
        status: Some(Status::Active),
        creation_time: Timestamp::from_millis(record.created_ms),
        data_retention_in_hours: Some(settings.retention_hours),
    }
}

fn taggable(stream: &VideoStream) -> Taggable {
    let too_many = format!("A stream can have at most {TAGS_MAX} tags.");
    Taggable {
        key: stream.record.key.clone().unwrap_or_default(),
        tags_max: TAGS_MAX,
        too_many: ApiError::new(&specs::TAGS_PER_RESOURCE_EXCEEDED_LIMIT, too_many),
        missing: errors::stream_not_found(),
    }
}

fn new_version(context: &Context<'_>) -> String {
    hex::encode(&context.invocation)
}

fn check_version(settings: &VideoStreamSettings, given: &str) -> Result<()> {
    let message = "The stream has another version. DescribeStream returns the current one.";
    if settings.version == given {
        Ok(())
    } else {
        Err(ApiError::new(&specs::VERSION_MISMATCH, message))
    }
}

fn retention(hours: i64) -> Result<u32> {
    let valid = u32::try_from(hours).ok().filter(|hours| *hours <= RETENTION_HOURS_MAX);
    valid.ok_or_else(|| {
        errors::invalid(format!(
            "The retention must be from 0 to {RETENTION_HOURS_MAX} hours, but would be {hours}."
        ))
    })
}

fn invalid_token() -> ApiError {
    errors::invalid("The NextToken is not valid.")
}
