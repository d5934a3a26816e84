//! The wire types of `kinesisvideo-2017-09-30`, generated from its model.
//! Do not edit: change `operations.toml`, and run `cargo run -p api-codegen`.

#![allow(unreachable_pub, unused, clippy::all, reason = "generated")]

use api_wire::protocol;
use api_wire::validation::{self, enumeration};
use serde::Serialize;

pub use api_wire::protocol::EmptyOutput;

protocol::operations! {
    CreateStream { on_resource: false, has_result: true, members: &[] }
    DeleteStream { on_resource: false, has_result: true, members: &[] }
    DescribeNotificationConfiguration { on_resource: false, has_result: true, members: &[] }
    DescribeStream { on_resource: false, has_result: true, members: &[] }
    GetClip { on_resource: false, has_result: true, members: &[] }
    GetDASHStreamingSessionURL { on_resource: false, has_result: true, members: &[] }
    GetDataEndpoint { on_resource: false, has_result: true, members: &[] }
    GetHLSStreamingSessionURL { on_resource: false, has_result: true, members: &[] }
    GetImages { on_resource: false, has_result: true, members: &[] }
    GetMedia { on_resource: false, has_result: true, members: &[] }
    GetMediaForFragmentList { on_resource: false, has_result: true, members: &[] }
    ListFragments { on_resource: false, has_result: true, members: &[] }
    ListStreams { on_resource: false, has_result: true, members: &[] }
    ListTagsForStream { on_resource: false, has_result: true, members: &[] }
    TagStream { on_resource: false, has_result: true, members: &[] }
    UntagStream { on_resource: false, has_result: true, members: &[] }
    UpdateDataRetention { on_resource: false, has_result: true, members: &[] }
    UpdateNotificationConfiguration { on_resource: false, has_result: true, members: &[] }
    UpdateStream { on_resource: false, has_result: true, members: &[] }
}

pub(crate) const ROUTES: &[protocol::RestRoute] = &[
    protocol::RestRoute {
        operation: "CreateStream", method: "POST", path: "/createStream",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "DeleteStream", method: "POST", path: "/deleteStream",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "DescribeNotificationConfiguration", method: "POST", path: "/describeNotificationConfiguration",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "DescribeStream", method: "POST", path: "/describeStream",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "GetClip", method: "POST", path: "/getClip",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[protocol::MemberBinding { member: "ContentType", place: protocol::BindingLocation::Header("content-type"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "Payload", place: protocol::BindingLocation::Payload, kind: protocol::BoundType::Text }],
    },
    protocol::RestRoute {
        operation: "GetDASHStreamingSessionURL", method: "POST", path: "/getDASHStreamingSessionURL",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "GetDataEndpoint", method: "POST", path: "/getDataEndpoint",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "GetHLSStreamingSessionURL", method: "POST", path: "/getHLSStreamingSessionURL",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "GetImages", method: "POST", path: "/getImages",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "GetMedia", method: "POST", path: "/getMedia",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[protocol::MemberBinding { member: "ContentType", place: protocol::BindingLocation::Header("content-type"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "Payload", place: protocol::BindingLocation::Payload, kind: protocol::BoundType::Text }],
    },
    protocol::RestRoute {
        operation: "GetMediaForFragmentList", method: "POST", path: "/getMediaForFragmentList",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[protocol::MemberBinding { member: "ContentType", place: protocol::BindingLocation::Header("content-type"), kind: protocol::BoundType::Text }, protocol::MemberBinding { member: "Payload", place: protocol::BindingLocation::Payload, kind: protocol::BoundType::Text }],
    },
    protocol::RestRoute {
        operation: "ListFragments", method: "POST", path: "/listFragments",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "ListStreams", method: "POST", path: "/listStreams",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "ListTagsForStream", method: "POST", path: "/listTagsForStream",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "TagStream", method: "POST", path: "/tagStream",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "UntagStream", method: "POST", path: "/untagStream",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "UpdateDataRetention", method: "POST", path: "/updateDataRetention",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "UpdateNotificationConfiguration", method: "POST", path: "/updateNotificationConfiguration",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
    protocol::RestRoute {
        operation: "UpdateStream", method: "POST", path: "/updateStream",
        status: 200, body_bytes_max: None,
        input: &[],
        output: &[],
    },
];

/// Calls a macro with its own arguments, and then a row `Operation => handler,` for each operation.
#[macro_export]
macro_rules! with_handlers {
    ($($callback:ident)::+! { $($arguments:tt)* }) => {
        $($callback)::+! {
            $($arguments)*
            CreateStream => create_stream,
            DeleteStream => delete_stream,
            DescribeNotificationConfiguration => describe_notification_configuration,
            DescribeStream => describe_stream,
            GetClip => get_clip,
            GetDASHStreamingSessionURL => get_dash_streaming_session_url,
            GetDataEndpoint => get_data_endpoint,
            GetHLSStreamingSessionURL => get_hls_streaming_session_url,
            GetImages => get_images,
            GetMedia => get_media,
            GetMediaForFragmentList => get_media_for_fragment_list,
            ListFragments => list_fragments,
            ListStreams => list_streams,
            ListTagsForStream => list_tags_for_stream,
            TagStream => tag_stream,
            UntagStream => untag_stream,
            UpdateDataRetention => update_data_retention,
            UpdateNotificationConfiguration => update_notification_configuration,
            UpdateStream => update_stream,
        }
    };
}

/// The errors of the served operations.
pub mod specs {
    use api_wire::error::ErrorSpec;

    pub static ACCESS_DENIED: ErrorSpec = ErrorSpec::sender("AccessDeniedException").rest_members(&["Message"]).status(401);
    pub static ACCOUNT_STREAM_LIMIT_EXCEEDED: ErrorSpec = ErrorSpec::sender("AccountStreamLimitExceededException").rest_members(&["Message"]);
    pub static CLIENT_LIMIT_EXCEEDED: ErrorSpec = ErrorSpec::sender("ClientLimitExceededException").rest_members(&["Message"]);
    pub static CONNECTION_LIMIT_EXCEEDED: ErrorSpec = ErrorSpec::sender("ConnectionLimitExceededException").rest_members(&["Message"]);
    pub static DEVICE_STREAM_LIMIT_EXCEEDED: ErrorSpec = ErrorSpec::sender("DeviceStreamLimitExceededException").rest_members(&["Message"]);
    pub static INVALID_ARGUMENT: ErrorSpec = ErrorSpec::sender("InvalidArgumentException").rest_members(&["Message"]);
    pub static INVALID_CODEC_PRIVATE_DATA: ErrorSpec = ErrorSpec::sender("InvalidCodecPrivateDataException").rest_members(&["Message"]);
    pub static INVALID_DEVICE: ErrorSpec = ErrorSpec::sender("InvalidDeviceException").rest_members(&["Message"]);
    pub static INVALID_ENDPOINT: ErrorSpec = ErrorSpec::sender("InvalidEndpointException").rest_members(&["Message"]);
    pub static INVALID_MEDIA_FRAME: ErrorSpec = ErrorSpec::sender("InvalidMediaFrameException").rest_members(&["Message"]);
    pub static INVALID_RESOURCE_FORMAT: ErrorSpec = ErrorSpec::sender("InvalidResourceFormatException").rest_members(&["Message"]);
    pub static MISSING_CODEC_PRIVATE_DATA: ErrorSpec = ErrorSpec::sender("MissingCodecPrivateDataException").rest_members(&["Message"]);
    pub static NO_DATA_RETENTION: ErrorSpec = ErrorSpec::sender("NoDataRetentionException").rest_members(&["Message"]);
    pub static NOT_AUTHORIZED: ErrorSpec = ErrorSpec::sender("NotAuthorizedException").rest_members(&["Message"]).status(401);
    pub static RESOURCE_IN_USE: ErrorSpec = ErrorSpec::sender("ResourceInUseException").rest_members(&["Message"]);
    pub static RESOURCE_NOT_FOUND: ErrorSpec = ErrorSpec::sender("ResourceNotFoundException").rest_members(&["Message"]).status(404);
    pub static TAGS_PER_RESOURCE_EXCEEDED_LIMIT: ErrorSpec = ErrorSpec::sender("TagsPerResourceExceededLimitException").rest_members(&["Message"]);
    pub static UNSUPPORTED_STREAM_MEDIA_TYPE: ErrorSpec = ErrorSpec::sender("UnsupportedStreamMediaTypeException").rest_members(&["Message"]);
    pub static VALIDATION: ErrorSpec = ErrorSpec::sender("ValidationException");
    pub static VERSION_MISMATCH: ErrorSpec = ErrorSpec::sender("VersionMismatchException").rest_members(&["Message"]);
}

enumeration!(ApiName {
    PutMedia = "PUT_MEDIA",
    GetMedia = "GET_MEDIA",
    ListFragments = "LIST_FRAGMENTS",
    GetMediaForFragmentList = "GET_MEDIA_FOR_FRAGMENT_LIST",
    GetHlsStreamingSessionUrl = "GET_HLS_STREAMING_SESSION_URL",
    GetDashStreamingSessionUrl = "GET_DASH_STREAMING_SESSION_URL",
    GetClip = "GET_CLIP",
    GetImages = "GET_IMAGES",
});

#[derive(Clone, Debug, PartialEq)]
pub struct ClipFragmentSelector {
    pub fragment_selector_type: ClipFragmentSelectorType,
    pub timestamp_range: ClipTimestampRange,
}

impl validation::Validate for ClipFragmentSelector {
    type Unchecked = unchecked::ClipFragmentSelector;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let fragment_selector_type = violations.required(at.member("fragmentSelectorType"), unchecked.fragment_selector_type, &rules::CLIP_FRAGMENT_SELECTOR_TYPE);
        let timestamp_range = violations.required(at.member("timestampRange"), unchecked.timestamp_range, &rules::CLIP_TIMESTAMP_RANGE);
        Some(Self { fragment_selector_type: fragment_selector_type?, timestamp_range: timestamp_range? })
    }
}

enumeration!(ClipFragmentSelectorType {
    ProducerTimestamp = "PRODUCER_TIMESTAMP",
    ServerTimestamp = "SERVER_TIMESTAMP",
});

#[derive(Clone, Debug, PartialEq)]
pub struct ClipTimestampRange {
    pub start_timestamp: api_wire::timestamp::Timestamp,
    pub end_timestamp: api_wire::timestamp::Timestamp,
}

impl validation::Validate for ClipTimestampRange {
    type Unchecked = unchecked::ClipTimestampRange;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let end_timestamp = violations.required(at.member("endTimestamp"), unchecked.end_timestamp, &rules::TIMESTAMP);
        let start_timestamp = violations.required(at.member("startTimestamp"), unchecked.start_timestamp, &rules::TIMESTAMP);
        Some(Self { start_timestamp: start_timestamp?, end_timestamp: end_timestamp? })
    }
}

enumeration!(ComparisonOperator {
    BeginsWith = "BEGINS_WITH",
});

enumeration!(ConfigurationStatus {
    Enabled = "ENABLED",
    Disabled = "DISABLED",
});

enumeration!(ContainerFormat {
    FragmentedMp4 = "FRAGMENTED_MP4",
    MpegTs = "MPEG_TS",
});

#[derive(Clone, Debug, PartialEq)]
pub struct CreateStreamInput {
    pub device_name: Option<String>,
    pub stream_name: String,
    pub media_type: Option<String>,
    pub kms_key_id: Option<String>,
    pub data_retention_in_hours: Option<u32>,
    pub tags: Option<std::collections::BTreeMap<String, String>>,
    pub stream_storage_configuration: Option<StreamStorageConfiguration>,
}

impl validation::Validate for CreateStreamInput {
    type Unchecked = unchecked::CreateStreamInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let data_retention_in_hours = violations.optional(at.member("dataRetentionInHours"), unchecked.data_retention_in_hours, &rules::DATA_RETENTION_IN_HOURS);
        let device_name = violations.optional(at.member("deviceName"), unchecked.device_name, &rules::DEVICE_NAME);
        let kms_key_id = violations.optional(at.member("kmsKeyId"), unchecked.kms_key_id, &rules::KMS_KEY_ID);
        let media_type = violations.optional(at.member("mediaType"), unchecked.media_type, &rules::MEDIA_TYPE);
        let stream_name = violations.required(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        let stream_storage_configuration = violations.optional(at.member("streamStorageConfiguration"), unchecked.stream_storage_configuration, &rules::STREAM_STORAGE_CONFIGURATION);
        let tags = violations.optional(at.member("tags"), unchecked.tags, &rules::RESOURCE_TAGS);
        Some(Self { device_name, stream_name: stream_name?, media_type, kms_key_id, data_retention_in_hours, tags, stream_storage_configuration })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct CreateStreamOutput {
    #[serde(rename = "StreamARN", skip_serializing_if = "Option::is_none")]
    pub stream_arn: Option<String>,
}

enumeration!(DashDisplayFragmentNumber {
    Always = "ALWAYS",
    Never = "NEVER",
});

enumeration!(DashDisplayFragmentTimestamp {
    Always = "ALWAYS",
    Never = "NEVER",
});

#[derive(Clone, Debug, PartialEq)]
pub struct DashFragmentSelector {
    pub fragment_selector_type: Option<DashFragmentSelectorType>,
    pub timestamp_range: Option<DashTimestampRange>,
}

impl validation::Validate for DashFragmentSelector {
    type Unchecked = unchecked::DashFragmentSelector;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let fragment_selector_type = violations.optional(at.member("fragmentSelectorType"), unchecked.fragment_selector_type, &rules::DASH_FRAGMENT_SELECTOR_TYPE);
        let timestamp_range = violations.optional(at.member("timestampRange"), unchecked.timestamp_range, &rules::DASH_TIMESTAMP_RANGE);
        Some(Self { fragment_selector_type, timestamp_range })
    }
}

enumeration!(DashFragmentSelectorType {
    ProducerTimestamp = "PRODUCER_TIMESTAMP",
    ServerTimestamp = "SERVER_TIMESTAMP",
});

enumeration!(DashPlaybackMode {
    Live = "LIVE",
    LiveReplay = "LIVE_REPLAY",
    OnDemand = "ON_DEMAND",
});

#[derive(Clone, Debug, PartialEq)]
pub struct DashTimestampRange {
    pub start_timestamp: Option<api_wire::timestamp::Timestamp>,
    pub end_timestamp: Option<api_wire::timestamp::Timestamp>,
}

impl validation::Validate for DashTimestampRange {
    type Unchecked = unchecked::DashTimestampRange;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let end_timestamp = violations.optional(at.member("endTimestamp"), unchecked.end_timestamp, &rules::TIMESTAMP);
        let start_timestamp = violations.optional(at.member("startTimestamp"), unchecked.start_timestamp, &rules::TIMESTAMP);
        Some(Self { start_timestamp, end_timestamp })
    }
}

enumeration!(DefaultStorageTier {
    Hot = "HOT",
    Warm = "WARM",
});

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteStreamInput {
    pub stream_arn: String,
    pub current_version: Option<String>,
}

impl validation::Validate for DeleteStreamInput {
    type Unchecked = unchecked::DeleteStreamInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let current_version = violations.optional(at.member("currentVersion"), unchecked.current_version, &rules::VERSION);
        let stream_arn = violations.required(at.member("streamARN"), unchecked.stream_arn, &rules::RESOURCE_ARN);
        Some(Self { stream_arn: stream_arn?, current_version })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DeleteStreamOutput {
}

#[derive(Clone, Debug, PartialEq)]
pub struct DescribeNotificationConfigurationInput {
    pub stream_name: Option<String>,
    pub stream_arn: Option<String>,
}

impl validation::Validate for DescribeNotificationConfigurationInput {
    type Unchecked = unchecked::DescribeNotificationConfigurationInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::RESOURCE_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, stream_arn })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DescribeNotificationConfigurationOutput {
    #[serde(rename = "NotificationConfiguration", skip_serializing_if = "Option::is_none")]
    pub notification_configuration: Option<NotificationConfiguration>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DescribeStreamInput {
    pub stream_name: Option<String>,
    pub stream_arn: Option<String>,
}

impl validation::Validate for DescribeStreamInput {
    type Unchecked = unchecked::DescribeStreamInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::RESOURCE_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, stream_arn })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DescribeStreamOutput {
    #[serde(rename = "StreamInfo", skip_serializing_if = "Option::is_none")]
    pub stream_info: Option<StreamInfo>,
}

enumeration!(Format {
    Jpeg = "JPEG",
    Png = "PNG",
});

enumeration!(FormatConfigKey {
    JpegQuality = "JPEGQuality",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Fragment {
    #[serde(rename = "FragmentNumber", skip_serializing_if = "Option::is_none")]
    pub fragment_number: Option<String>,
    #[serde(rename = "FragmentSizeInBytes", skip_serializing_if = "Option::is_none")]
    pub fragment_size_in_bytes: Option<i64>,
    #[serde(rename = "ProducerTimestamp", skip_serializing_if = "Option::is_none")]
    pub producer_timestamp: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "ServerTimestamp", skip_serializing_if = "Option::is_none")]
    pub server_timestamp: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "FragmentLengthInMilliseconds", skip_serializing_if = "Option::is_none")]
    pub fragment_length_in_milliseconds: Option<i64>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct FragmentSelector {
    pub fragment_selector_type: FragmentSelectorType,
    pub timestamp_range: TimestampRange,
}

impl validation::Validate for FragmentSelector {
    type Unchecked = unchecked::FragmentSelector;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let fragment_selector_type = violations.required(at.member("fragmentSelectorType"), unchecked.fragment_selector_type, &rules::FRAGMENT_SELECTOR_TYPE);
        let timestamp_range = violations.required(at.member("timestampRange"), unchecked.timestamp_range, &rules::TIMESTAMP_RANGE);
        Some(Self { fragment_selector_type: fragment_selector_type?, timestamp_range: timestamp_range? })
    }
}

enumeration!(FragmentSelectorType {
    ProducerTimestamp = "PRODUCER_TIMESTAMP",
    ServerTimestamp = "SERVER_TIMESTAMP",
});

#[derive(Clone, Debug, PartialEq)]
pub struct GetClipInput {
    pub stream_name: Option<String>,
    pub stream_arn: Option<String>,
    pub clip_fragment_selector: ClipFragmentSelector,
}

impl validation::Validate for GetClipInput {
    type Unchecked = unchecked::GetClipInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let clip_fragment_selector = violations.required(at.member("clipFragmentSelector"), unchecked.clip_fragment_selector, &rules::CLIP_FRAGMENT_SELECTOR);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::RESOURCE_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, stream_arn, clip_fragment_selector: clip_fragment_selector? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetClipOutput {
    #[serde(rename = "ContentType", skip_serializing_if = "Option::is_none")]
    pub content_type: Option<String>,
    #[serde(rename = "Payload", skip_serializing_if = "Option::is_none")]
    pub payload: Option<api_wire::types::Blob>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetDashStreamingSessionUrlInput {
    pub stream_name: Option<String>,
    pub stream_arn: Option<String>,
    pub playback_mode: Option<DashPlaybackMode>,
    pub display_fragment_timestamp: Option<DashDisplayFragmentTimestamp>,
    pub display_fragment_number: Option<DashDisplayFragmentNumber>,
    pub dash_fragment_selector: Option<DashFragmentSelector>,
    pub expires: Option<u32>,
    pub max_manifest_fragment_results: Option<u64>,
}

impl validation::Validate for GetDashStreamingSessionUrlInput {
    type Unchecked = unchecked::GetDashStreamingSessionUrlInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let dash_fragment_selector = violations.optional(at.member("dASHFragmentSelector"), unchecked.dash_fragment_selector, &rules::DASH_FRAGMENT_SELECTOR);
        let display_fragment_number = violations.optional(at.member("displayFragmentNumber"), unchecked.display_fragment_number, &rules::DASH_DISPLAY_FRAGMENT_NUMBER);
        let display_fragment_timestamp = violations.optional(at.member("displayFragmentTimestamp"), unchecked.display_fragment_timestamp, &rules::DASH_DISPLAY_FRAGMENT_TIMESTAMP);
        let expires = violations.optional(at.member("expires"), unchecked.expires, &rules::EXPIRES);
        let max_manifest_fragment_results = violations.optional(at.member("maxManifestFragmentResults"), unchecked.max_manifest_fragment_results, &rules::DASH_MAX_RESULTS);
        let playback_mode = violations.optional(at.member("playbackMode"), unchecked.playback_mode, &rules::DASH_PLAYBACK_MODE);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::RESOURCE_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, stream_arn, playback_mode, display_fragment_timestamp, display_fragment_number, dash_fragment_selector, expires, max_manifest_fragment_results })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetDashStreamingSessionUrlOutput {
    #[serde(rename = "DASHStreamingSessionURL", skip_serializing_if = "Option::is_none")]
    pub dash_streaming_session_url: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetDataEndpointInput {
    pub stream_name: Option<String>,
    pub stream_arn: Option<String>,
    pub api_name: ApiName,
}

impl validation::Validate for GetDataEndpointInput {
    type Unchecked = unchecked::GetDataEndpointInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let api_name = violations.required(at.member("aPIName"), unchecked.api_name, &rules::API_NAME);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::RESOURCE_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, stream_arn, api_name: api_name? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetDataEndpointOutput {
    #[serde(rename = "DataEndpoint", skip_serializing_if = "Option::is_none")]
    pub data_endpoint: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetHlsStreamingSessionUrlInput {
    pub stream_name: Option<String>,
    pub stream_arn: Option<String>,
    pub playback_mode: Option<HlsPlaybackMode>,
    pub hls_fragment_selector: Option<HlsFragmentSelector>,
    pub container_format: Option<ContainerFormat>,
    pub discontinuity_mode: Option<HlsDiscontinuityMode>,
    pub display_fragment_timestamp: Option<HlsDisplayFragmentTimestamp>,
    pub expires: Option<u32>,
    pub max_media_playlist_fragment_results: Option<u64>,
}

impl validation::Validate for GetHlsStreamingSessionUrlInput {
    type Unchecked = unchecked::GetHlsStreamingSessionUrlInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let container_format = violations.optional(at.member("containerFormat"), unchecked.container_format, &rules::CONTAINER_FORMAT);
        let discontinuity_mode = violations.optional(at.member("discontinuityMode"), unchecked.discontinuity_mode, &rules::HLS_DISCONTINUITY_MODE);
        let display_fragment_timestamp = violations.optional(at.member("displayFragmentTimestamp"), unchecked.display_fragment_timestamp, &rules::HLS_DISPLAY_FRAGMENT_TIMESTAMP);
        let expires = violations.optional(at.member("expires"), unchecked.expires, &rules::EXPIRES);
        let hls_fragment_selector = violations.optional(at.member("hLSFragmentSelector"), unchecked.hls_fragment_selector, &rules::HLS_FRAGMENT_SELECTOR);
        let max_media_playlist_fragment_results = violations.optional(at.member("maxMediaPlaylistFragmentResults"), unchecked.max_media_playlist_fragment_results, &rules::HLS_MAX_RESULTS);
        let playback_mode = violations.optional(at.member("playbackMode"), unchecked.playback_mode, &rules::HLS_PLAYBACK_MODE);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::RESOURCE_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, stream_arn, playback_mode, hls_fragment_selector, container_format, discontinuity_mode, display_fragment_timestamp, expires, max_media_playlist_fragment_results })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetHlsStreamingSessionUrlOutput {
    #[serde(rename = "HLSStreamingSessionURL", skip_serializing_if = "Option::is_none")]
    pub hls_streaming_session_url: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetImagesInput {
    pub stream_name: Option<String>,
    pub stream_arn: Option<String>,
    pub image_selector_type: ImageSelectorType,
    pub start_timestamp: api_wire::timestamp::Timestamp,
    pub end_timestamp: api_wire::timestamp::Timestamp,
    pub sampling_interval: Option<i32>,
    pub format: Format,
    pub format_config: Option<std::collections::BTreeMap<FormatConfigKey, String>>,
    pub width_pixels: Option<u32>,
    pub height_pixels: Option<u32>,
    pub max_results: Option<u64>,
    pub next_token: Option<String>,
}

impl validation::Validate for GetImagesInput {
    type Unchecked = unchecked::GetImagesInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let end_timestamp = violations.required(at.member("endTimestamp"), unchecked.end_timestamp, &rules::TIMESTAMP);
        let format = violations.required(at.member("format"), unchecked.format, &rules::FORMAT);
        let format_config = violations.optional(at.member("formatConfig"), unchecked.format_config, &rules::FORMAT_CONFIG);
        let height_pixels = violations.optional(at.member("heightPixels"), unchecked.height_pixels, &rules::HEIGHT_PIXELS);
        let image_selector_type = violations.required(at.member("imageSelectorType"), unchecked.image_selector_type, &rules::IMAGE_SELECTOR_TYPE);
        let max_results = violations.optional(at.member("maxResults"), unchecked.max_results, &rules::GET_IMAGES_MAX_RESULTS);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::NEXT_TOKEN);
        let sampling_interval = violations.optional(at.member("samplingInterval"), unchecked.sampling_interval, &rules::SAMPLING_INTERVAL);
        let start_timestamp = violations.required(at.member("startTimestamp"), unchecked.start_timestamp, &rules::TIMESTAMP);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::RESOURCE_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        let width_pixels = violations.optional(at.member("widthPixels"), unchecked.width_pixels, &rules::WIDTH_PIXELS);
        Some(Self { stream_name, stream_arn, image_selector_type: image_selector_type?, start_timestamp: start_timestamp?, end_timestamp: end_timestamp?, sampling_interval, format: format?, format_config, width_pixels, height_pixels, max_results, next_token })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetImagesOutput {
    #[serde(rename = "Images", skip_serializing_if = "Option::is_none")]
    pub images: Option<Vec<Image>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetMediaForFragmentListInput {
    pub stream_name: Option<String>,
    pub stream_arn: Option<String>,
    pub fragments: Vec<String>,
}

impl validation::Validate for GetMediaForFragmentListInput {
    type Unchecked = unchecked::GetMediaForFragmentListInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let fragments = violations.required(at.member("fragments"), unchecked.fragments, &rules::FRAGMENT_NUMBER_LIST);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::RESOURCE_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, stream_arn, fragments: fragments? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetMediaForFragmentListOutput {
    #[serde(rename = "ContentType", skip_serializing_if = "Option::is_none")]
    pub content_type: Option<String>,
    #[serde(rename = "Payload", skip_serializing_if = "Option::is_none")]
    pub payload: Option<api_wire::types::Blob>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GetMediaInput {
    pub stream_name: Option<String>,
    pub stream_arn: Option<String>,
    pub start_selector: StartSelector,
}

impl validation::Validate for GetMediaInput {
    type Unchecked = unchecked::GetMediaInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let start_selector = violations.required(at.member("startSelector"), unchecked.start_selector, &rules::START_SELECTOR);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::RESOURCE_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, stream_arn, start_selector: start_selector? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GetMediaOutput {
    #[serde(rename = "ContentType", skip_serializing_if = "Option::is_none")]
    pub content_type: Option<String>,
    #[serde(rename = "Payload", skip_serializing_if = "Option::is_none")]
    pub payload: Option<api_wire::types::Blob>,
}

enumeration!(HlsDiscontinuityMode {
    Always = "ALWAYS",
    Never = "NEVER",
    OnDiscontinuity = "ON_DISCONTINUITY",
});

enumeration!(HlsDisplayFragmentTimestamp {
    Always = "ALWAYS",
    Never = "NEVER",
});

#[derive(Clone, Debug, PartialEq)]
pub struct HlsFragmentSelector {
    pub fragment_selector_type: Option<HlsFragmentSelectorType>,
    pub timestamp_range: Option<HlsTimestampRange>,
}

impl validation::Validate for HlsFragmentSelector {
    type Unchecked = unchecked::HlsFragmentSelector;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let fragment_selector_type = violations.optional(at.member("fragmentSelectorType"), unchecked.fragment_selector_type, &rules::HLS_FRAGMENT_SELECTOR_TYPE);
        let timestamp_range = violations.optional(at.member("timestampRange"), unchecked.timestamp_range, &rules::HLS_TIMESTAMP_RANGE);
        Some(Self { fragment_selector_type, timestamp_range })
    }
}

enumeration!(HlsFragmentSelectorType {
    ProducerTimestamp = "PRODUCER_TIMESTAMP",
    ServerTimestamp = "SERVER_TIMESTAMP",
});

enumeration!(HlsPlaybackMode {
    Live = "LIVE",
    LiveReplay = "LIVE_REPLAY",
    OnDemand = "ON_DEMAND",
});

#[derive(Clone, Debug, PartialEq)]
pub struct HlsTimestampRange {
    pub start_timestamp: Option<api_wire::timestamp::Timestamp>,
    pub end_timestamp: Option<api_wire::timestamp::Timestamp>,
}

impl validation::Validate for HlsTimestampRange {
    type Unchecked = unchecked::HlsTimestampRange;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let end_timestamp = violations.optional(at.member("endTimestamp"), unchecked.end_timestamp, &rules::TIMESTAMP);
        let start_timestamp = violations.optional(at.member("startTimestamp"), unchecked.start_timestamp, &rules::TIMESTAMP);
        Some(Self { start_timestamp, end_timestamp })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Image {
    #[serde(rename = "TimeStamp", skip_serializing_if = "Option::is_none")]
    pub time_stamp: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "Error", skip_serializing_if = "Option::is_none")]
    pub error: Option<ImageError>,
    #[serde(rename = "ImageContent", skip_serializing_if = "Option::is_none")]
    pub image_content: Option<String>,
}

enumeration!(ImageError {
    NoMedia = "NO_MEDIA",
    MediaError = "MEDIA_ERROR",
});

enumeration!(ImageSelectorType {
    ServerTimestamp = "SERVER_TIMESTAMP",
    ProducerTimestamp = "PRODUCER_TIMESTAMP",
});

#[derive(Clone, Debug, PartialEq)]
pub struct ListFragmentsInput {
    pub stream_name: Option<String>,
    pub stream_arn: Option<String>,
    pub max_results: Option<u64>,
    pub next_token: Option<String>,
    pub fragment_selector: Option<FragmentSelector>,
}

impl validation::Validate for ListFragmentsInput {
    type Unchecked = unchecked::ListFragmentsInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let fragment_selector = violations.optional(at.member("fragmentSelector"), unchecked.fragment_selector, &rules::FRAGMENT_SELECTOR);
        let max_results = violations.optional(at.member("maxResults"), unchecked.max_results, &rules::LIST_FRAGMENTS_MAX_RESULTS);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::NEXT_TOKEN);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::RESOURCE_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, stream_arn, max_results, next_token, fragment_selector })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListFragmentsOutput {
    #[serde(rename = "Fragments", skip_serializing_if = "Option::is_none")]
    pub fragments: Option<Vec<Fragment>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListStreamsInput {
    pub max_results: Option<u32>,
    pub next_token: Option<String>,
    pub stream_name_condition: Option<StreamNameCondition>,
}

impl validation::Validate for ListStreamsInput {
    type Unchecked = unchecked::ListStreamsInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let max_results = violations.optional(at.member("maxResults"), unchecked.max_results, &rules::LIST_STREAMS_INPUT_LIMIT);
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::NEXT_TOKEN);
        let stream_name_condition = violations.optional(at.member("streamNameCondition"), unchecked.stream_name_condition, &rules::STREAM_NAME_CONDITION);
        Some(Self { max_results, next_token, stream_name_condition })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListStreamsOutput {
    #[serde(rename = "StreamInfoList", skip_serializing_if = "Option::is_none")]
    pub stream_info_list: Option<Vec<StreamInfo>>,
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ListTagsForStreamInput {
    pub next_token: Option<String>,
    pub stream_arn: Option<String>,
    pub stream_name: Option<String>,
}

impl validation::Validate for ListTagsForStreamInput {
    type Unchecked = unchecked::ListTagsForStreamInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let next_token = violations.optional(at.member("nextToken"), unchecked.next_token, &rules::NEXT_TOKEN);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::RESOURCE_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { next_token, stream_arn, stream_name })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ListTagsForStreamOutput {
    #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
    pub next_token: Option<String>,
    #[serde(rename = "Tags", skip_serializing_if = "Option::is_none")]
    pub tags: Option<std::collections::BTreeMap<String, String>>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct NotificationConfiguration {
    #[serde(rename = "Status")]
    pub status: ConfigurationStatus,
    #[serde(rename = "DestinationConfig")]
    pub destination_config: NotificationDestinationConfig,
}

impl validation::Validate for NotificationConfiguration {
    type Unchecked = unchecked::NotificationConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let destination_config = violations.required(at.member("destinationConfig"), unchecked.destination_config, &rules::NOTIFICATION_DESTINATION_CONFIG);
        let status = violations.required(at.member("status"), unchecked.status, &rules::CONFIGURATION_STATUS);
        Some(Self { status: status?, destination_config: destination_config? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct NotificationDestinationConfig {
    #[serde(rename = "Uri")]
    pub uri: String,
}

impl validation::Validate for NotificationDestinationConfig {
    type Unchecked = unchecked::NotificationDestinationConfig;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let uri = violations.required(at.member("uri"), unchecked.uri, &rules::DESTINATION_URI);
        Some(Self { uri: uri? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct StartSelector {
    pub start_selector_type: StartSelectorType,
    pub after_fragment_number: Option<String>,
    pub start_timestamp: Option<api_wire::timestamp::Timestamp>,
    pub continuation_token: Option<String>,
}

impl validation::Validate for StartSelector {
    type Unchecked = unchecked::StartSelector;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let after_fragment_number = violations.optional(at.member("afterFragmentNumber"), unchecked.after_fragment_number, &rules::FRAGMENT_NUMBER_STRING);
        let continuation_token = violations.optional(at.member("continuationToken"), unchecked.continuation_token, &rules::CONTINUATION_TOKEN);
        let start_selector_type = violations.required(at.member("startSelectorType"), unchecked.start_selector_type, &rules::START_SELECTOR_TYPE);
        let start_timestamp = violations.optional(at.member("startTimestamp"), unchecked.start_timestamp, &rules::TIMESTAMP);
        Some(Self { start_selector_type: start_selector_type?, after_fragment_number, start_timestamp, continuation_token })
    }
}

enumeration!(StartSelectorType {
    FragmentNumber = "FRAGMENT_NUMBER",
    ServerTimestamp = "SERVER_TIMESTAMP",
    ProducerTimestamp = "PRODUCER_TIMESTAMP",
    Now = "NOW",
    Earliest = "EARLIEST",
    ContinuationToken = "CONTINUATION_TOKEN",
});

enumeration!(Status {
    Creating = "CREATING",
    Active = "ACTIVE",
    Updating = "UPDATING",
    Deleting = "DELETING",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct StreamInfo {
    #[serde(rename = "DeviceName", skip_serializing_if = "Option::is_none")]
    pub device_name: Option<String>,
    #[serde(rename = "StreamName", skip_serializing_if = "Option::is_none")]
    pub stream_name: Option<String>,
    #[serde(rename = "StreamARN", skip_serializing_if = "Option::is_none")]
    pub stream_arn: Option<String>,
    #[serde(rename = "MediaType", skip_serializing_if = "Option::is_none")]
    pub media_type: Option<String>,
    #[serde(rename = "KmsKeyId", skip_serializing_if = "Option::is_none")]
    pub kms_key_id: Option<String>,
    #[serde(rename = "Version", skip_serializing_if = "Option::is_none")]
    pub version: Option<String>,
    #[serde(rename = "Status", skip_serializing_if = "Option::is_none")]
    pub status: Option<Status>,
    #[serde(rename = "CreationTime", skip_serializing_if = "Option::is_none")]
    pub creation_time: Option<api_wire::timestamp::Timestamp>,
    #[serde(rename = "DataRetentionInHours", skip_serializing_if = "Option::is_none")]
    pub data_retention_in_hours: Option<u32>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct StreamNameCondition {
    pub comparison_operator: Option<ComparisonOperator>,
    pub comparison_value: Option<String>,
}

impl validation::Validate for StreamNameCondition {
    type Unchecked = unchecked::StreamNameCondition;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let comparison_operator = violations.optional(at.member("comparisonOperator"), unchecked.comparison_operator, &rules::COMPARISON_OPERATOR);
        let comparison_value = violations.optional(at.member("comparisonValue"), unchecked.comparison_value, &rules::STREAM_NAME);
        Some(Self { comparison_operator, comparison_value })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct StreamStorageConfiguration {
    pub default_storage_tier: DefaultStorageTier,
}

impl validation::Validate for StreamStorageConfiguration {
    type Unchecked = unchecked::StreamStorageConfiguration;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let default_storage_tier = violations.required(at.member("defaultStorageTier"), unchecked.default_storage_tier, &rules::DEFAULT_STORAGE_TIER);
        Some(Self { default_storage_tier: default_storage_tier? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct TagStreamInput {
    pub stream_arn: Option<String>,
    pub stream_name: Option<String>,
    pub tags: std::collections::BTreeMap<String, String>,
}

impl validation::Validate for TagStreamInput {
    type Unchecked = unchecked::TagStreamInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::RESOURCE_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        let tags = violations.required(at.member("tags"), unchecked.tags, &rules::RESOURCE_TAGS);
        Some(Self { stream_arn, stream_name, tags: tags? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct TagStreamOutput {
}

#[derive(Clone, Debug, PartialEq)]
pub struct TimestampRange {
    pub start_timestamp: api_wire::timestamp::Timestamp,
    pub end_timestamp: api_wire::timestamp::Timestamp,
}

impl validation::Validate for TimestampRange {
    type Unchecked = unchecked::TimestampRange;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let end_timestamp = violations.required(at.member("endTimestamp"), unchecked.end_timestamp, &rules::TIMESTAMP);
        let start_timestamp = violations.required(at.member("startTimestamp"), unchecked.start_timestamp, &rules::TIMESTAMP);
        Some(Self { start_timestamp: start_timestamp?, end_timestamp: end_timestamp? })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct UntagStreamInput {
    pub stream_arn: Option<String>,
    pub stream_name: Option<String>,
    pub tag_key_list: Vec<String>,
}

impl validation::Validate for UntagStreamInput {
    type Unchecked = unchecked::UntagStreamInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::RESOURCE_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        let tag_key_list = violations.required(at.member("tagKeyList"), unchecked.tag_key_list, &rules::TAG_KEY_LIST);
        Some(Self { stream_arn, stream_name, tag_key_list: tag_key_list? })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct UntagStreamOutput {
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateDataRetentionInput {
    pub stream_name: Option<String>,
    pub stream_arn: Option<String>,
    pub current_version: String,
    pub operation: UpdateDataRetentionOperation,
    pub data_retention_change_in_hours: u32,
}

impl validation::Validate for UpdateDataRetentionInput {
    type Unchecked = unchecked::UpdateDataRetentionInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let current_version = violations.required(at.member("currentVersion"), unchecked.current_version, &rules::VERSION);
        let data_retention_change_in_hours = violations.required(at.member("dataRetentionChangeInHours"), unchecked.data_retention_change_in_hours, &rules::DATA_RETENTION_CHANGE_IN_HOURS);
        let operation = violations.required(at.member("operation"), unchecked.operation, &rules::UPDATE_DATA_RETENTION_OPERATION);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::RESOURCE_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, stream_arn, current_version: current_version?, operation: operation?, data_retention_change_in_hours: data_retention_change_in_hours? })
    }
}

enumeration!(UpdateDataRetentionOperation {
    IncreaseDataRetention = "INCREASE_DATA_RETENTION",
    DecreaseDataRetention = "DECREASE_DATA_RETENTION",
});

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct UpdateDataRetentionOutput {
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateNotificationConfigurationInput {
    pub stream_name: Option<String>,
    pub stream_arn: Option<String>,
    pub notification_configuration: Option<NotificationConfiguration>,
}

impl validation::Validate for UpdateNotificationConfigurationInput {
    type Unchecked = unchecked::UpdateNotificationConfigurationInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let notification_configuration = violations.optional(at.member("notificationConfiguration"), unchecked.notification_configuration, &rules::NOTIFICATION_CONFIGURATION);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::RESOURCE_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, stream_arn, notification_configuration })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct UpdateNotificationConfigurationOutput {
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateStreamInput {
    pub stream_name: Option<String>,
    pub stream_arn: Option<String>,
    pub current_version: String,
    pub device_name: Option<String>,
    pub media_type: Option<String>,
}

impl validation::Validate for UpdateStreamInput {
    type Unchecked = unchecked::UpdateStreamInput;

    fn validate(unchecked: Self::Unchecked, at: &validation::MemberPath, violations: &mut validation::Violations) -> Option<Self> {
        let current_version = violations.required(at.member("currentVersion"), unchecked.current_version, &rules::VERSION);
        let device_name = violations.optional(at.member("deviceName"), unchecked.device_name, &rules::DEVICE_NAME);
        let media_type = violations.optional(at.member("mediaType"), unchecked.media_type, &rules::MEDIA_TYPE);
        let stream_arn = violations.optional(at.member("streamARN"), unchecked.stream_arn, &rules::RESOURCE_ARN);
        let stream_name = violations.optional(at.member("streamName"), unchecked.stream_name, &rules::STREAM_NAME);
        Some(Self { stream_name, stream_arn, current_version: current_version?, device_name, media_type })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct UpdateStreamOutput {
}

impl validation::ValidatedRequest for CreateStreamInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for CreateStreamInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for DeleteStreamInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DeleteStreamInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for DescribeNotificationConfigurationInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DescribeNotificationConfigurationInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for DescribeStreamInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for DescribeStreamInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for GetClipInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetClipInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for GetDashStreamingSessionUrlInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetDashStreamingSessionUrlInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for GetDataEndpointInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetDataEndpointInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for GetHlsStreamingSessionUrlInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetHlsStreamingSessionUrlInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for GetImagesInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetImagesInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for GetMediaInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetMediaInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for GetMediaForFragmentListInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for GetMediaForFragmentListInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for ListFragmentsInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListFragmentsInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for ListStreamsInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListStreamsInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for ListTagsForStreamInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for ListTagsForStreamInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for TagStreamInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for TagStreamInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for UntagStreamInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UntagStreamInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for UpdateDataRetentionInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UpdateDataRetentionInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for UpdateNotificationConfigurationInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UpdateNotificationConfigurationInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

impl validation::ValidatedRequest for UpdateStreamInput {
    const REJECTION: &'static api_wire::error::ErrorSpec = &specs::VALIDATION;
}

impl validation::FromRequest for UpdateStreamInput {
    type Request = Self;

    fn parse(request: Self, _: &api_wire::sigv4::Caller) -> Result<Self, api_wire::error::ApiError> {
        Ok(request)
    }

    fn arn<'a>(&'a self, _: &'a api_wire::sigv4::Caller) -> Option<api_wire::arn::Arn<'a>> {
        None
    }
}

/// Requests as they are decoded, before validation.
pub mod unchecked {
    use serde::Deserialize;

    #[derive(Default, Deserialize)]
    pub struct ClipFragmentSelector {
        #[serde(rename = "FragmentSelectorType")]
        pub fragment_selector_type: Option<String>,
        #[serde(rename = "TimestampRange")]
        pub timestamp_range: Option<ClipTimestampRange>,
    }

    #[derive(Default, Deserialize)]
    pub struct ClipTimestampRange {
        #[serde(rename = "StartTimestamp")]
        pub start_timestamp: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "EndTimestamp")]
        pub end_timestamp: Option<api_wire::timestamp::Timestamp>,
    }

    #[derive(Default, Deserialize)]
    pub struct CreateStreamInput {
        #[serde(rename = "DeviceName")]
        pub device_name: Option<String>,
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "MediaType")]
        pub media_type: Option<String>,
        #[serde(rename = "KmsKeyId")]
        pub kms_key_id: Option<String>,
        #[serde(rename = "DataRetentionInHours")]
        pub data_retention_in_hours: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Tags")]
        pub tags: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "StreamStorageConfiguration")]
        pub stream_storage_configuration: Option<StreamStorageConfiguration>,
    }

    #[derive(Default, Deserialize)]
    pub struct DashFragmentSelector {
        #[serde(rename = "FragmentSelectorType")]
        pub fragment_selector_type: Option<String>,
        #[serde(rename = "TimestampRange")]
        pub timestamp_range: Option<DashTimestampRange>,
    }

    #[derive(Default, Deserialize)]
    pub struct DashTimestampRange {
        #[serde(rename = "StartTimestamp")]
        pub start_timestamp: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "EndTimestamp")]
        pub end_timestamp: Option<api_wire::timestamp::Timestamp>,
    }

    #[derive(Default, Deserialize)]
    pub struct DeleteStreamInput {
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "CurrentVersion")]
        pub current_version: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DescribeNotificationConfigurationInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct DescribeStreamInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct FragmentSelector {
        #[serde(rename = "FragmentSelectorType")]
        pub fragment_selector_type: Option<String>,
        #[serde(rename = "TimestampRange")]
        pub timestamp_range: Option<TimestampRange>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetClipInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "ClipFragmentSelector")]
        pub clip_fragment_selector: Option<ClipFragmentSelector>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetDashStreamingSessionUrlInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "PlaybackMode")]
        pub playback_mode: Option<String>,
        #[serde(rename = "DisplayFragmentTimestamp")]
        pub display_fragment_timestamp: Option<String>,
        #[serde(rename = "DisplayFragmentNumber")]
        pub display_fragment_number: Option<String>,
        #[serde(rename = "DASHFragmentSelector")]
        pub dash_fragment_selector: Option<DashFragmentSelector>,
        #[serde(rename = "Expires")]
        pub expires: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "MaxManifestFragmentResults")]
        pub max_manifest_fragment_results: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetDataEndpointInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "APIName")]
        pub api_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetHlsStreamingSessionUrlInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "PlaybackMode")]
        pub playback_mode: Option<String>,
        #[serde(rename = "HLSFragmentSelector")]
        pub hls_fragment_selector: Option<HlsFragmentSelector>,
        #[serde(rename = "ContainerFormat")]
        pub container_format: Option<String>,
        #[serde(rename = "DiscontinuityMode")]
        pub discontinuity_mode: Option<String>,
        #[serde(rename = "DisplayFragmentTimestamp")]
        pub display_fragment_timestamp: Option<String>,
        #[serde(rename = "Expires")]
        pub expires: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "MaxMediaPlaylistFragmentResults")]
        pub max_media_playlist_fragment_results: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetImagesInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "ImageSelectorType")]
        pub image_selector_type: Option<String>,
        #[serde(rename = "StartTimestamp")]
        pub start_timestamp: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "EndTimestamp")]
        pub end_timestamp: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "SamplingInterval")]
        pub sampling_interval: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "Format")]
        pub format: Option<String>,
        #[serde(rename = "FormatConfig")]
        pub format_config: Option<std::collections::BTreeMap<String, String>>,
        #[serde(rename = "WidthPixels")]
        pub width_pixels: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "HeightPixels")]
        pub height_pixels: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "MaxResults")]
        pub max_results: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetMediaForFragmentListInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "Fragments")]
        pub fragments: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct GetMediaInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "StartSelector")]
        pub start_selector: Option<StartSelector>,
    }

    #[derive(Default, Deserialize)]
    pub struct HlsFragmentSelector {
        #[serde(rename = "FragmentSelectorType")]
        pub fragment_selector_type: Option<String>,
        #[serde(rename = "TimestampRange")]
        pub timestamp_range: Option<HlsTimestampRange>,
    }

    #[derive(Default, Deserialize)]
    pub struct HlsTimestampRange {
        #[serde(rename = "StartTimestamp")]
        pub start_timestamp: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "EndTimestamp")]
        pub end_timestamp: Option<api_wire::timestamp::Timestamp>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListFragmentsInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "MaxResults")]
        pub max_results: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "FragmentSelector")]
        pub fragment_selector: Option<FragmentSelector>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListStreamsInput {
        #[serde(rename = "MaxResults")]
        pub max_results: Option<api_wire::integer::WireInteger>,
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "StreamNameCondition")]
        pub stream_name_condition: Option<StreamNameCondition>,
    }

    #[derive(Default, Deserialize)]
    pub struct ListTagsForStreamInput {
        #[serde(rename = "NextToken")]
        pub next_token: Option<String>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct NotificationConfiguration {
        #[serde(rename = "Status")]
        pub status: Option<String>,
        #[serde(rename = "DestinationConfig")]
        pub destination_config: Option<NotificationDestinationConfig>,
    }

    #[derive(Default, Deserialize)]
    pub struct NotificationDestinationConfig {
        #[serde(rename = "Uri")]
        pub uri: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct StartSelector {
        #[serde(rename = "StartSelectorType")]
        pub start_selector_type: Option<String>,
        #[serde(rename = "AfterFragmentNumber")]
        pub after_fragment_number: Option<String>,
        #[serde(rename = "StartTimestamp")]
        pub start_timestamp: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "ContinuationToken")]
        pub continuation_token: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct StreamNameCondition {
        #[serde(rename = "ComparisonOperator")]
        pub comparison_operator: Option<String>,
        #[serde(rename = "ComparisonValue")]
        pub comparison_value: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct StreamStorageConfiguration {
        #[serde(rename = "DefaultStorageTier")]
        pub default_storage_tier: Option<String>,
    }

    #[derive(Default, Deserialize)]
    pub struct TagStreamInput {
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "Tags")]
        pub tags: Option<std::collections::BTreeMap<String, String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct TimestampRange {
        #[serde(rename = "StartTimestamp")]
        pub start_timestamp: Option<api_wire::timestamp::Timestamp>,
        #[serde(rename = "EndTimestamp")]
        pub end_timestamp: Option<api_wire::timestamp::Timestamp>,
    }

    #[derive(Default, Deserialize)]
    pub struct UntagStreamInput {
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "TagKeyList")]
        pub tag_key_list: Option<Vec<String>>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateDataRetentionInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "CurrentVersion")]
        pub current_version: Option<String>,
        #[serde(rename = "Operation")]
        pub operation: Option<String>,
        #[serde(rename = "DataRetentionChangeInHours")]
        pub data_retention_change_in_hours: Option<api_wire::integer::WireInteger>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateNotificationConfigurationInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "NotificationConfiguration")]
        pub notification_configuration: Option<NotificationConfiguration>,
    }

    #[derive(Default, Deserialize)]
    pub struct UpdateStreamInput {
        #[serde(rename = "StreamName")]
        pub stream_name: Option<String>,
        #[serde(rename = "StreamARN")]
        pub stream_arn: Option<String>,
        #[serde(rename = "CurrentVersion")]
        pub current_version: Option<String>,
        #[serde(rename = "DeviceName")]
        pub device_name: Option<String>,
        #[serde(rename = "MediaType")]
        pub media_type: Option<String>,
    }
}

/// The constraints of the shapes inside requests.
mod rules {
    use api_wire::validation::*;

    pub(super) const API_NAME: EnumRule<super::ApiName> = EnumRule::RULE;
    pub(super) const CLIP_FRAGMENT_SELECTOR: StructureRule<super::ClipFragmentSelector> = StructureRule::RULE;
    pub(super) const CLIP_FRAGMENT_SELECTOR_TYPE: EnumRule<super::ClipFragmentSelectorType> = EnumRule::RULE;
    pub(super) const CLIP_TIMESTAMP_RANGE: StructureRule<super::ClipTimestampRange> = StructureRule::RULE;
    pub(super) const COMPARISON_OPERATOR: EnumRule<super::ComparisonOperator> = EnumRule::RULE;
    pub(super) const CONFIGURATION_STATUS: EnumRule<super::ConfigurationStatus> = EnumRule::RULE;
    pub(super) const CONTAINER_FORMAT: EnumRule<super::ContainerFormat> = EnumRule::RULE;
    pub(super) const CONTINUATION_TOKEN: TextRule = TextRule::new(1, 128).pattern("^[a-zA-Z0-9_\\.\\-]+$", regex!("^(?:^[a-zA-Z0-9_\\.\\-]+$)$"));
    pub(super) const DASH_DISPLAY_FRAGMENT_NUMBER: EnumRule<super::DashDisplayFragmentNumber> = EnumRule::RULE;
    pub(super) const DASH_DISPLAY_FRAGMENT_TIMESTAMP: EnumRule<super::DashDisplayFragmentTimestamp> = EnumRule::RULE;
    pub(super) const DASH_FRAGMENT_SELECTOR: StructureRule<super::DashFragmentSelector> = StructureRule::RULE;
    pub(super) const DASH_FRAGMENT_SELECTOR_TYPE: EnumRule<super::DashFragmentSelectorType> = EnumRule::RULE;
    pub(super) const DASH_MAX_RESULTS: IntegerRule<u64> = IntegerRule(1, 5000);
    pub(super) const DASH_PLAYBACK_MODE: EnumRule<super::DashPlaybackMode> = EnumRule::RULE;
    pub(super) const DASH_TIMESTAMP_RANGE: StructureRule<super::DashTimestampRange> = StructureRule::RULE;
    pub(super) const DATA_RETENTION_CHANGE_IN_HOURS: IntegerRule<u32> = IntegerRule(1, 2147483647);
    pub(super) const DATA_RETENTION_IN_HOURS: IntegerRule<u32> = IntegerRule(0, 2147483647);
    pub(super) const DEFAULT_STORAGE_TIER: EnumRule<super::DefaultStorageTier> = EnumRule::RULE;
    pub(super) const DESTINATION_URI: TextRule = TextRule::new(1, 255).pattern("^[a-zA-Z_0-9]+:(//)?([^/]+)/?([^*]*)$", regex!("^(?:^[a-zA-Z_0-9]+:(//)?([^/]+)/?([^*]*)$)$"));
    pub(super) const DEVICE_NAME: TextRule = TextRule::new(1, 128).pattern("[a-zA-Z0-9_.-]+", regex!("^(?:[a-zA-Z0-9_.-]+)$"));
    pub(super) const EXPIRES: IntegerRule<u32> = IntegerRule(300, 43200);
    pub(super) const FORMAT: EnumRule<super::Format> = EnumRule::RULE;
    pub(super) const FORMAT_CONFIG: MapRule<EnumRule<super::FormatConfigKey>, TextRule> = MapRule(FORMAT_CONFIG_KEY, FORMAT_CONFIG_VALUE, 1, 1);
    pub(super) const FORMAT_CONFIG_KEY: EnumRule<super::FormatConfigKey> = EnumRule::RULE;
    pub(super) const FORMAT_CONFIG_VALUE: TextRule = TextRule::new(0, 256).pattern("^[a-zA-Z_0-9]+", regex!("^(?:^[a-zA-Z_0-9]+)$"));
    pub(super) const FRAGMENT_NUMBER_LIST: ListRule<TextRule> = ListRule(FRAGMENT_NUMBER_STRING, 1, 1000);
    pub(super) const FRAGMENT_NUMBER_STRING: TextRule = TextRule::new(1, 128).pattern("^[0-9]+$", regex!("^(?:^[0-9]+$)$"));
    pub(super) const FRAGMENT_SELECTOR: StructureRule<super::FragmentSelector> = StructureRule::RULE;
    pub(super) const FRAGMENT_SELECTOR_TYPE: EnumRule<super::FragmentSelectorType> = EnumRule::RULE;
    pub(super) const GET_IMAGES_MAX_RESULTS: IntegerRule<u64> = IntegerRule(1, 100);
    pub(super) const HLS_DISCONTINUITY_MODE: EnumRule<super::HlsDiscontinuityMode> = EnumRule::RULE;
    pub(super) const HLS_DISPLAY_FRAGMENT_TIMESTAMP: EnumRule<super::HlsDisplayFragmentTimestamp> = EnumRule::RULE;
    pub(super) const HLS_FRAGMENT_SELECTOR: StructureRule<super::HlsFragmentSelector> = StructureRule::RULE;
    pub(super) const HLS_FRAGMENT_SELECTOR_TYPE: EnumRule<super::HlsFragmentSelectorType> = EnumRule::RULE;
    pub(super) const HLS_MAX_RESULTS: IntegerRule<u64> = IntegerRule(1, 5000);
    pub(super) const HLS_PLAYBACK_MODE: EnumRule<super::HlsPlaybackMode> = EnumRule::RULE;
    pub(super) const HLS_TIMESTAMP_RANGE: StructureRule<super::HlsTimestampRange> = StructureRule::RULE;
    pub(super) const HEIGHT_PIXELS: IntegerRule<u32> = IntegerRule(1, 2160);
    pub(super) const IMAGE_SELECTOR_TYPE: EnumRule<super::ImageSelectorType> = EnumRule::RULE;
    pub(super) const KMS_KEY_ID: TextRule = TextRule::new(1, 2048).pattern(".+", regex!("^(?:.+)$"));
    pub(super) const LIST_FRAGMENTS_MAX_RESULTS: IntegerRule<u64> = IntegerRule(1, 1000);
    pub(super) const LIST_STREAMS_INPUT_LIMIT: IntegerRule<u32> = IntegerRule(1, 10000);
    pub(super) const MEDIA_TYPE: TextRule = TextRule::new(1, 128).pattern("[\\w\\-\\.\\+]+/[\\w\\-\\.\\+]+(,[\\w\\-\\.\\+]+/[\\w\\-\\.\\+]+)*", regex!("^(?:[[[:word:]]\\-\\.\\+]+/[[[:word:]]\\-\\.\\+]+(,[[[:word:]]\\-\\.\\+]+/[[[:word:]]\\-\\.\\+]+)*)$"));
    pub(super) const NEXT_TOKEN: TextRule = TextRule::new(0, 4096).pattern("[a-zA-Z0-9+/=]*", regex!("^(?:[a-zA-Z0-9+/=]*)$"));
    pub(super) const NOTIFICATION_CONFIGURATION: StructureRule<super::NotificationConfiguration> = StructureRule::RULE;
    pub(super) const NOTIFICATION_DESTINATION_CONFIG: StructureRule<super::NotificationDestinationConfig> = StructureRule::RULE;
    pub(super) const RESOURCE_ARN: TextRule = TextRule::new(1, 1024).pattern("arn:[a-z\\d-]+:kinesisvideo:[a-z0-9-]+:[0-9]+:[a-z]+/[a-zA-Z0-9_.-]+/[0-9]+", regex!("^(?:arn:[a-z[0-9]-]+:kinesisvideo:[a-z0-9-]+:[0-9]+:[a-z]+/[a-zA-Z0-9_.-]+/[0-9]+)$"));
    pub(super) const RESOURCE_TAGS: MapRule<TextRule, TextRule> = MapRule(TAG_KEY, TAG_VALUE, 1, 50);
    pub(super) const SAMPLING_INTERVAL: IntegerRule<i32> = IntegerRule(i32::MIN, 2147483647);
    pub(super) const START_SELECTOR: StructureRule<super::StartSelector> = StructureRule::RULE;
    pub(super) const START_SELECTOR_TYPE: EnumRule<super::StartSelectorType> = EnumRule::RULE;
    pub(super) const STREAM_NAME: TextRule = TextRule::new(1, 256).pattern("[a-zA-Z0-9_.-]+", regex!("^(?:[a-zA-Z0-9_.-]+)$"));
    pub(super) const STREAM_NAME_CONDITION: StructureRule<super::StreamNameCondition> = StructureRule::RULE;
    pub(super) const STREAM_STORAGE_CONFIGURATION: StructureRule<super::StreamStorageConfiguration> = StructureRule::RULE;
    pub(super) const TAG_KEY: TextRule = TextRule::new(1, 128).pattern("^([\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]*)$", crate::is_tag);
    pub(super) const TAG_KEY_LIST: ListRule<TextRule> = ListRule(TAG_KEY, 1, 50);
    pub(super) const TAG_VALUE: TextRule = TextRule::new(0, 256).pattern("[\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]*", crate::is_tag);
    pub(super) const TIMESTAMP: AnyRule<api_wire::timestamp::Timestamp> = AnyRule::RULE;
    pub(super) const TIMESTAMP_RANGE: StructureRule<super::TimestampRange> = StructureRule::RULE;
    pub(super) const UPDATE_DATA_RETENTION_OPERATION: EnumRule<super::UpdateDataRetentionOperation> = EnumRule::RULE;
    pub(super) const VERSION: TextRule = TextRule::new(1, 64).pattern("[a-zA-Z0-9]+", regex!("^(?:[a-zA-Z0-9]+)$"));
    pub(super) const WIDTH_PIXELS: IntegerRule<u32> = IntegerRule(1, 3840);
}
