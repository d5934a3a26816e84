//! Converts between the members of requests and responses, and a [`SourceMapping`].

use api_lambda::errors::invalid;
use api_lambda::{
    CreateEventSourceMappingInput, DestinationConfig, EventSourceMappingConfiguration,
    EventSourceMappingMetric, EventSourceMappingMetricsConfig, EventSourcePosition, Filter,
    FilterCriteria, FunctionResponseType, OnFailure, ProvisionedPollerConfig, ScalingConfig,
    UpdateEventSourceMappingInput, ensure,
};
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use api_wire::timestamp::Timestamp;
use api_wire::validation::Enumeration;

use super::filters::MappingFilters;
use super::record::{
    MappingSource, MappingStart, PollerSettings, QueueSettings, SourceMapping, StreamSettings,
};
use crate::control::settings::{has_items, is_set};

/// A new mapping with the defaults of its source, and without a function.
pub(super) fn defaults(
    input: &CreateEventSourceMappingInput,
    caller: &Caller,
    uuid: String,
    now_ms: u64,
) -> Result<SourceMapping, ApiError> {
    reject(&[
        ("Queues", has_items(&input.queues)),
        ("SelfManagedEventSource", input.self_managed_event_source.is_some()),
        ("Topics", has_items(&input.topics)),
    ])?;
    let arn = input.event_source_arn.as_deref().and_then(Arn::parse);
    let arn = arn.ok_or_else(|| invalid("Unrecognized event source."))?;
    let (batch_size, source) = match arn.service {
        "sqs" => {
            reject(&[
                ("StartingPosition", input.starting_position.is_some()),
                ("StartingPositionTimestamp", input.starting_position_timestamp.is_some()),
            ])?;
            (10, MappingSource::Queue(QueueSettings::default()))
        }
        "kinesis" => {
            let settings = StreamSettings {
                start: start(input, now_ms)?,
                parallelization_factor: 1,
                ..StreamSettings::default()
            };
            (100, MappingSource::Stream(settings))
        }
        _ => {
            return Err(invalid("Unrecognized event source. It must be in SQS or Kinesis."));
        }
    };
    let region = caller.region.as_str();
    let canonical = Arn::new(arn.service, region, arn.account, arn.resource);
    ensure!(canonical.is_named_by(arn), "Event source region must match Lambda region {region}.");
    Ok(SourceMapping {
        uuid,
        account: caller.account.to_string(),
        region: region.to_owned(),
        function_arn: String::new(),
        source_arn: canonical.to_string(),
        enabled: true,
        created_ms: now_ms,
        modified_ms: now_ms,
        batch_size,
        batching_window_seconds: 0,
        patterns: Vec::new(),
        reports_item_failures: false,
        metrics: Vec::new(),
        source,
    })
}

fn start(input: &CreateEventSourceMappingInput, now_ms: u64) -> Result<MappingStart, ApiError> {
    match (input.starting_position, input.starting_position_timestamp) {
        (Some(EventSourcePosition::TrimHorizon), None) => Ok(MappingStart::TrimHorizon),
        (Some(EventSourcePosition::Latest), None) => Ok(MappingStart::Latest),
        (Some(EventSourcePosition::AtTimestamp), Some(time)) => {
            // The caller's clock may be a little ahead.
            let is_past = time.as_millis() <= now_ms + 60_000;
            ensure!(is_past, "StartingPositionTimestamp cannot be in the future.");
            Ok(MappingStart::AtTimestamp(time.as_millis()))
        }
        (Some(_), _) => Err(invalid(
            "StartingPositionTimestamp is required with AT_TIMESTAMP, and only valid with it.",
        )),
        (None, _) => Err(invalid(
            "1 validation error detected: Value null at 'startingPosition' failed to satisfy \
             constraint: Member must not be null.",
        )),
    }
}

/// The members of a creation that an update has too.
pub(super) fn as_update(input: CreateEventSourceMappingInput) -> UpdateEventSourceMappingInput {
    UpdateEventSourceMappingInput {
        uuid: String::new(),
        function_name: Some(input.function_name),
        enabled: input.enabled,
        batch_size: input.batch_size,
        filter_criteria: input.filter_criteria,
        kms_key_arn: input.kms_key_arn,
        metrics_config: input.metrics_config,
        logging_config: input.logging_config,
        scaling_config: input.scaling_config,
        maximum_batching_window_in_seconds: input.maximum_batching_window_in_seconds,
        parallelization_factor: input.parallelization_factor,
        destination_config: input.destination_config,
        maximum_record_age_in_seconds: input.maximum_record_age_in_seconds,
        bisect_batch_on_function_error: input.bisect_batch_on_function_error,
        maximum_retry_attempts: input.maximum_retry_attempts,
        tumbling_window_in_seconds: input.tumbling_window_in_seconds,
        source_access_configurations: input.source_access_configurations,
        function_response_types: input.function_response_types,
        amazon_managed_kafka_event_source_config: input.amazon_managed_kafka_event_source_config,
        self_managed_kafka_event_source_config: input.self_managed_kafka_event_source_config,
        document_db_event_source_config: input.document_db_event_source_config,
        provisioned_poller_config: input.provisioned_poller_config,
    }
}

/// Changes the settings that the input has, except for the function.
pub(super) fn apply(
    mapping: &mut SourceMapping,
    input: &UpdateEventSourceMappingInput,
) -> Result<(), ApiError> {
    reject(&[
        (
            "AmazonManagedKafkaEventSourceConfig",
            input.amazon_managed_kafka_event_source_config.is_some(),
        ),
        ("DocumentDBEventSourceConfig", input.document_db_event_source_config.is_some()),
        ("KMSKeyArn", is_set(&input.kms_key_arn)),
        ("LoggingConfig", input.logging_config.iter().any(|it| it.system_log_level.is_some())),
        (
            "SelfManagedKafkaEventSourceConfig",
            input.self_managed_kafka_event_source_config.is_some(),
        ),
        ("SourceAccessConfigurations", has_items(&input.source_access_configurations)),
    ])?;
    let on_success = input.destination_config.as_ref().and_then(|it| it.on_success.as_ref());
    reject(&[(
        "DestinationConfig.OnSuccess",
        on_success.is_some_and(|it| is_set(&it.destination)),
    )])?;
    if let Some(config) = &input.metrics_config {
        mapping.metrics = config.metrics.iter().flatten().map(ToString::to_string).collect();
    }
    set(&mut mapping.enabled, input.enabled);
    set(&mut mapping.batch_size, input.batch_size);
    set(&mut mapping.batching_window_seconds, input.maximum_batching_window_in_seconds);
    if let Some(types) = &input.function_response_types {
        mapping.reports_item_failures = !types.is_empty();
    }
    if let Some(criteria) = &input.filter_criteria {
        let filters = criteria.filters.iter().flatten();
        mapping.patterns = filters.map(|it| it.pattern.clone().unwrap_or_default()).collect();
        MappingFilters::parse(&mapping.patterns)?;
    }
    let (is_small, has_window) = (mapping.batch_size <= 10, mapping.batching_window_seconds > 0);
    if mapping.is_fifo() {
        ensure!(!has_window, "Batching window is not supported for FIFO queues");
        ensure!(is_small, "Maximum batch size for FIFO queues is 10");
    }
    match &mut mapping.source {
        MappingSource::Stream(stream) => apply_to_stream(stream, input),
        MappingSource::Queue(queue) if is_small || has_window => apply_to_queue(queue, input),
        MappingSource::Queue(_) => Err(invalid(
            "Maximum batch window in seconds must be greater than 0 if maximum batch size is \
             greater than 10",
        )),
    }
}

fn apply_to_queue(
    queue: &mut QueueSettings,
    input: &UpdateEventSourceMappingInput,
) -> Result<(), ApiError> {
    if let Some(scaling) = &input.scaling_config {
        queue.maximum_concurrency = scaling.maximum_concurrency;
    }
    if let Some(given) = pollers(input) {
        queue.pollers = given;
    }
    // The settings of streams are accepted with the values that turn them off.
    let on_failure = input.destination_config.as_ref().and_then(|it| it.on_failure.as_ref());
    reject(&[
        ("BisectBatchOnFunctionError", input.bisect_batch_on_function_error == Some(true)),
        ("DestinationConfig", on_failure.is_some_and(|it| is_set(&it.destination))),
        ("MaximumRecordAgeInSeconds", input.maximum_record_age_in_seconds > Some(-1)),
        ("MaximumRetryAttempts", input.maximum_retry_attempts > Some(-1)),
        ("ParallelizationFactor", input.parallelization_factor > Some(1)),
        ("TumblingWindowInSeconds", input.tumbling_window_in_seconds > Some(0)),
    ])
}

fn apply_to_stream(
    stream: &mut StreamSettings,
    input: &UpdateEventSourceMappingInput,
) -> Result<(), ApiError> {
    // -1 removes a limit.
    let limit = |given: Option<i32>| given.map(|number| u32::try_from(number).ok());
    set(&mut stream.retries_max, limit(input.maximum_retry_attempts));
    set(&mut stream.record_age_seconds_max, limit(input.maximum_record_age_in_seconds));
    set(&mut stream.bisects, input.bisect_batch_on_function_error);
    set(&mut stream.parallelization_factor, input.parallelization_factor);
    set(&mut stream.tumbling_window_seconds, input.tumbling_window_in_seconds);
    if let Some(config) = &input.destination_config {
        let arn = config.on_failure.clone().and_then(|it| it.destination);
        stream.on_failure = arn.filter(|arn| !arn.is_empty());
    }
    ensure!(
        stream.record_age_seconds_max.is_none_or(|age| age >= 60),
        "MaximumRecordAgeInSeconds must be -1, or from 60 to 604800."
    );
    ensure!(
        stream.tumbling_window_seconds == 0 || stream.parallelization_factor == 1,
        "Tumbling windows need a ParallelizationFactor of 1."
    );
    let scales = input.scaling_config.iter().any(|it| it.maximum_concurrency.is_some());
    let has_pollers = pollers(input).is_some_and(|given| given != PollerSettings::default());
    reject(&[("ScalingConfig", scales), ("ProvisionedPollerConfig", has_pollers)])
}

fn pollers(input: &UpdateEventSourceMappingInput) -> Option<PollerSettings> {
    input.provisioned_poller_config.clone().map(|given| PollerSettings {
        min: given.minimum_pollers,
        max: given.maximum_pollers,
        group: given.poller_group_name,
    })
}

/// The mapping in a response. `result` is that of the last batch of a stream, if there was one.
pub(super) fn describe(
    mapping: SourceMapping,
    state: &str,
    result: Option<String>,
) -> EventSourceMappingConfiguration {
    let filters = mapping.patterns.iter().map(|text| Filter { pattern: Some(text.clone()) });
    let criteria = FilterCriteria { filters: Some(filters.collect()) };
    let reports =
        mapping.reports_item_failures.then_some(FunctionResponseType::ReportBatchItemFailures);
    let metrics = mapping.metrics.iter().filter_map(|name| EventSourceMappingMetric::parse(name));
    let metrics = EventSourceMappingMetricsConfig { metrics: Some(metrics.collect()) };
    let common = EventSourceMappingConfiguration {
        metrics_config: (!mapping.metrics.is_empty()).then_some(metrics),
        event_source_mapping_arn: Some(mapping.arn()),
        uuid: Some(mapping.uuid),
        batch_size: Some(mapping.batch_size),
        maximum_batching_window_in_seconds: Some(mapping.batching_window_seconds),
        event_source_arn: Some(mapping.source_arn),
        filter_criteria: (!mapping.patterns.is_empty()).then_some(criteria),
        function_arn: Some(mapping.function_arn),
        last_modified: Timestamp::from_millis(mapping.modified_ms),
        state: Some(state.to_owned()),
        function_response_types: Some(Vec::from_iter(reports)),
        ..Default::default()
    };
    match mapping.source {
        MappingSource::Queue(QueueSettings { maximum_concurrency, pollers }) => {
            EventSourceMappingConfiguration {
                state_transition_reason: Some("USER_INITIATED".to_owned()),
                scaling_config: maximum_concurrency.map(|_| ScalingConfig { maximum_concurrency }),
                provisioned_poller_config: (pollers != PollerSettings::default()).then_some(
                    ProvisionedPollerConfig {
                        minimum_pollers: pollers.min,
                        maximum_pollers: pollers.max,
                        poller_group_name: pollers.group,
                    },
                ),
                ..common
            }
        }
        MappingSource::Stream(stream) => {
            let (position, time) = match stream.start {
                MappingStart::TrimHorizon => (EventSourcePosition::TrimHorizon, None),
                MappingStart::Latest => (EventSourcePosition::Latest, None),
                MappingStart::AtTimestamp(ms) => (EventSourcePosition::AtTimestamp, Some(ms)),
            };
            let limit = |own: Option<u32>| Some(own.map_or(-1, |number| number as i32));
            EventSourceMappingConfiguration {
                state_transition_reason: Some("User action".to_owned()),
                starting_position: Some(position),
                starting_position_timestamp: time.and_then(Timestamp::from_millis),
                parallelization_factor: Some(stream.parallelization_factor),
                last_processing_result: result.or(Some("No records processed".to_owned())),
                destination_config: Some(DestinationConfig {
                    on_success: None,
                    on_failure: Some(OnFailure { destination: stream.on_failure }),
                }),
                maximum_record_age_in_seconds: limit(stream.record_age_seconds_max),
                bisect_batch_on_function_error: Some(stream.bisects),
                maximum_retry_attempts: limit(stream.retries_max),
                tumbling_window_in_seconds: Some(stream.tumbling_window_seconds),
                ..common
            }
        }
    }
}

/// Rejects the first member that is given.
fn reject(members: &[(&str, bool)]) -> Result<(), ApiError> {
    for (name, is_given) in members {
        ensure!(!is_given, "Unsupported {name} parameter for given event source mapping type.");
    }
    Ok(())
}

fn set<T: Copy>(setting: &mut T, given: Option<T>) {
    *setting = given.unwrap_or(*setting);
}
