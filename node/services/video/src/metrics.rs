//! The metrics of video streams.

use node_core::meters::MeterNamespace;

/// The service's namespace in CloudWatch.
pub(crate) const VIDEO: MeterNamespace =
    MeterNamespace { name: "AWS/KinesisVideo", dimension: "StreamName" };

node_core::declare_metrics! {
    /// The metrics about video streams.
    METRICS;

    NOTIFICATIONS: Counter One ["outcome"] "millrace_video_notifications_total"
        "Notifications of video streams: `ok`, or `failed` if they could not be published.";
    READERS: Gauge One [] "millrace_video_readers"
        "Open responses of GetMedia and GetMediaForFragmentList, out of 256.";
    PRODUCERS: Gauge One [] "millrace_video_producers"
        "Open PutMedia connections.";
    PRODUCER_ERRORS: Counter One ["code"] "millrace_video_producer_errors_total"
        "PutMedia requests that ended with an error. A broken connection is STREAM_READ_ERROR.";
    FRAGMENTS_RECEIVED: Counter One [] "millrace_video_fragments_received_total"
        "Fragments that producers have sent to this node, and that are stored.";
    FRAGMENTS_RESENT: Counter One [] "millrace_video_fragments_resent_total"
        "Received fragments that were already stored by an earlier connection.";
    BYTES_RECEIVED: Counter Bytes [] "millrace_video_received_bytes_total"
        "The size of received fragments.";
}
