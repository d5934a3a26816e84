//! Creates, describes, lists, updates and deletes delivery streams.

use api_firehose::destination::{DESTINATION_ID, DeliveryDestination};
use api_firehose::errors::invalid;
use api_firehose::settings::{DeliverySettings, KinesisSource};
use api_firehose::*;
use api_wire::arn::Arn;
use api_wire::error::{ApiError, service_unavailable};
use api_wire::page;
use api_wire::timestamp::Timestamp;
use node_core::service::create::create_once_free;
use node_core::service::update::AttributeStrings;
use raft::command::buffer::SOURCE_ATTRIBUTE;
use raft::command::catalog::{CatalogAnswer, CatalogOp, CreateResource, ResourceRecord};

use super::{Result, change, checks, current, encryption, tags};
use crate::stored::{self, CREATED_BY, DeliveryAttributes, FIRST_PARTITIONS, THROUGHPUT_HINT};
use crate::{Context, workers};

/// A new stream gets one partition for this many shards of its source.
const SHARDS_PER_PARTITION: usize = 8;
/// A new stream gets one partition for this much of its `ThroughputHintInMBs`.
const HINT_PER_PARTITION: usize = 25;
const FIRST_PARTITIONS_MAX: usize = 16;

pub(crate) async fn create_delivery_stream(
    context: &Context<'_>,
    input: CreateDeliveryStreamInput,
) -> Result<CreateDeliveryStreamOutput> {
    let name = &input.delivery_stream_name;
    let (key, resource) =
        (stored::key(&context.call.caller, name), format!("deliverystream/{name}"));
    let arn = Arn::new("firehose", &key.region, &key.account, &resource).to_string();
    let destination = DeliveryDestination::of_request(&input)?;
    context.catch_up().await?;
    let mut settings = destination.settings(DeliverySettings {
        arn: arn.clone(),
        name: name.clone(),
        version: 1,
        source: source(&input, context.backend.catalog.time().0)?,
        ..DeliverySettings::default()
    })?;
    let tags = tags::by_key(input.tags.unwrap_or_default())?;
    checks::settings(context, &settings, &tags)?;
    checks::prefixes(context, &settings).await?;
    if let Some(given) = &input.delivery_stream_encryption_configuration_input {
        settings.key = Some(encryption::usable_key(context, &settings, Some(given)).await?);
    }

    let given = AttributeStrings::from([(CREATED_BY.to_owned(), hex::encode(&context.invocation))]);
    let (mut complete, mut partitions) = (given.clone(), 1);
    if let Some(source) = &settings.source {
        complete.insert(SOURCE_ATTRIBUTE.to_owned(), source.stream_arn.clone());
        partitions =
            checks::open_shards(context, &settings, source)?.div_ceil(SHARDS_PER_PARTITION);
        let start = workers::source::ends(context.backend, &source.stream_arn).await?;
        complete.insert(stored::SOURCE_START.to_owned(), serde_json::json!(start).to_string());
    } else if let Some(direct) = input.direct_put_source_configuration {
        complete.insert(THROUGHPUT_HINT.to_owned(), direct.throughput_hint_in_mbs.to_string());
        partitions = (direct.throughput_hint_in_mbs as usize).div_ceil(HINT_PER_PARTITION);
    }
    let partitions = partitions.clamp(1, FIRST_PARTITIONS_MAX) as u32;
    complete.insert(FIRST_PARTITIONS.to_owned(), partitions.to_string());
    DeliveryAttributes { settings, destination }.write(&mut complete);

    let message = format!("Firehose {name} under accountId {} already exists", key.account);
    let exists = || ApiError::new(&specs::RESOURCE_IN_USE, message.clone());
    let command = CreateResource {
        key: Some(key),
        given,
        complete,
        tags,
        partitions,
        replicas: context.backend.partitions.replicas,
        ..CreateResource::default()
    };
    let invocation = context.invocation.clone();
    create_once_free(context, invocation, command, exists, service_unavailable).await?;
    Ok(CreateDeliveryStreamOutput { delivery_stream_arn: Some(arn) })
}

pub(crate) async fn describe_delivery_stream(
    context: &Context<'_>,
    input: DescribeDeliveryStreamInput,
) -> Result<DescribeDeliveryStreamOutput> {
    let record = current(context, &input.delivery_stream_name).await?;
    let DeliveryAttributes { settings, destination } = DeliveryAttributes::read(&record)?;
    let source = SourceDescription {
        direct_put_source_description: record
            .attributes
            .get(THROUGHPUT_HINT)
            .map(|hint| DirectPutSourceDescription { throughput_hint_in_mbs: hint.parse().ok() }),
        kinesis_stream_source_description: settings.source.map(|source| {
            KinesisStreamSourceDescription {
                kinesis_stream_arn: Some(source.stream_arn),
                role_arn: Some(source.role_arn),
                delivery_start_timestamp: Timestamp::from_millis(source.start_ms),
            }
        }),
    };
    let is_listed = input.exclusive_start_destination_id.as_deref() < Some(DESTINATION_ID);
    let modified = Timestamp::from_millis(record.modified_ms);
    Ok(DescribeDeliveryStreamOutput {
        delivery_stream_description: DeliveryStreamDescription {
            delivery_stream_name: settings.name,
            delivery_stream_arn: settings.arn,
            delivery_stream_status: DeliveryStreamStatus::Active,
            delivery_stream_encryption_configuration: Some(encryption::description(settings.key)),
            delivery_stream_type: type_of(&record),
            version_id: settings.version.to_string(),
            create_timestamp: Timestamp::from_millis(record.created_ms),
            last_update_timestamp: modified.filter(|_| settings.version > 1),
            source: Some(source).filter(|source| *source != SourceDescription::default()),
            destinations: Vec::from_iter(is_listed.then(|| destination.description())),
            has_more_destinations: false,
        },
    })
}

pub(crate) async fn list_delivery_streams(
    context: &Context<'_>,
    input: ListDeliveryStreamsInput,
) -> Result<ListDeliveryStreamsOutput> {
    context.catch_up().await?;
    let (first, wanted) = (stored::key(&context.call.caller, ""), input.delivery_stream_type);
    let (delivery_stream_names, has_more_delivery_streams) = context.backend.catalog.read(|c| {
        let names = c
            .resources(&first, input.exclusive_start_delivery_stream_name.as_deref())
            .filter(|record| wanted.is_none_or(|wanted| wanted == type_of(record)))
            .filter_map(|record| Some(record.key.as_ref()?.name.clone()));
        page::take(names, input.limit.unwrap_or(10) as usize)
    });
    Ok(ListDeliveryStreamsOutput { delivery_stream_names, has_more_delivery_streams })
}

pub(crate) async fn update_destination(
    context: &Context<'_>,
    input: UpdateDestinationInput,
) -> Result {
    let update = DeliveryDestination::of_request(&input)?;
    let before = DeliveryAttributes::read(&current(context, &input.delivery_stream_name).await?)?;
    // The change below reports any other error, in AWS's order.
    let after = before.destination.updated(&update).and_then(|it| it.settings(before.settings));
    if let Ok(settings) = after {
        checks::prefixes(context, &settings).await?;
    }
    change(context, &input.delivery_stream_name, |stream, tags| {
        let (old, given) = (&stream.settings, &input.current_delivery_stream_version_id);
        if given.parse() != Ok(old.version) {
            let message = format!("The stream's version is {}, not {given}.", old.version);
            return Err(ApiError::new(&specs::CONCURRENT_MODIFICATION, message));
        }
        if input.destination_id != DESTINATION_ID {
            return Err(invalid(format!("Destination Id {} not found", input.destination_id)));
        }
        let destination = stream.destination.updated(&update)?;
        let mut settings = destination.settings(old.clone())?;
        // Buffered records would have no partition keys, or no place for them.
        if settings.processing.partitioned != old.processing.partitioned {
            return Err(invalid("Dynamic Partitioning cannot be switched on or off by an update."));
        }
        if old.backup.is_some() && old.endpoint.is_none() && settings.backup.is_none() {
            return Err(invalid("The source backup of an S3 destination cannot be disabled."));
        }
        checks::settings(context, &settings, tags)?;
        settings.version += 1;
        *stream = DeliveryAttributes { settings, destination };
        Ok(())
    })
    .await
}

pub(crate) async fn delete_delivery_stream(
    context: &Context<'_>,
    input: DeleteDeliveryStreamInput,
) -> Result {
    let (caller, name) = (&context.call.caller, &input.delivery_stream_name);
    let key = stored::key(caller, name);
    context.catch_up().await?;
    if let CatalogAnswer::Done(_) = context.catalog_answer(CatalogOp::DeleteResource(key)).await? {
        return Ok(EmptyOutput {});
    }
    Err(errors::not_found(caller, name))
}

fn source(input: &CreateDeliveryStreamInput, start_ms: u64) -> Result<Option<KinesisSource>> {
    use DeliveryStreamType::{DirectPut, KinesisStreamAsSource};
    let kind = input.delivery_stream_type.unwrap_or(DirectPut);
    let unsupported = [
        ("MSKSourceConfiguration", input.msk_source_configuration.is_some()),
        ("DatabaseSourceConfiguration", input.database_source_configuration.is_some()),
        ("DeliveryStreamType", !matches!(kind, DirectPut | KinesisStreamAsSource)),
    ];
    if let Some((member, _)) = unsupported.into_iter().find(|(_, is_given)| *is_given) {
        return Err(invalid(format!(
            "Invalid {member}. Only the sources DirectPut and KinesisStreamAsSource are supported."
        )));
    }
    match (kind, &input.kinesis_stream_source_configuration, &input.direct_put_source_configuration)
    {
        (DirectPut, None, _) => Ok(None),
        (KinesisStreamAsSource, Some(given), None) => Ok(Some(KinesisSource {
            stream_arn: given.kinesis_stream_arn.clone(),
            role_arn: given.role_arn.clone(),
            start_ms,
        })),
        _ => Err(invalid(format!("The source configuration does not match the type {kind}."))),
    }
}

fn type_of(record: &ResourceRecord) -> DeliveryStreamType {
    if record.attributes.contains_key(SOURCE_ATTRIBUTE) {
        DeliveryStreamType::KinesisStreamAsSource
    } else {
        DeliveryStreamType::DirectPut
    }
}
