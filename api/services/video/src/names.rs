//! How requests name their stream.

use crate::generated::*;

/// A request about one stream.
pub trait NamesStream: Sync {
    /// The stream's name and its ARN. A valid request has exactly one of them.
    fn name_and_arn(&self) -> (Option<&str>, Option<&str>);
}

impl NamesStream for (Option<&str>, Option<&str>) {
    fn name_and_arn(&self) -> (Option<&str>, Option<&str>) {
        *self
    }
}

impl NamesStream for CreateStreamInput {
    fn name_and_arn(&self) -> (Option<&str>, Option<&str>) {
        (Some(&self.stream_name), None)
    }
}

impl NamesStream for DeleteStreamInput {
    fn name_and_arn(&self) -> (Option<&str>, Option<&str>) {
        (None, Some(&self.stream_arn))
    }
}

macro_rules! by_name_or_arn {
    ($($input:ty)*) => {
        $(impl NamesStream for $input {
            fn name_and_arn(&self) -> (Option<&str>, Option<&str>) {
                (self.stream_name.as_deref(), self.stream_arn.as_deref())
            }
        })*
    };
}

by_name_or_arn! {
    DescribeStreamInput UpdateStreamInput UpdateDataRetentionInput GetDataEndpointInput
    TagStreamInput UntagStreamInput ListTagsForStreamInput
    DescribeNotificationConfigurationInput UpdateNotificationConfigurationInput
    GetMediaInput ListFragmentsInput GetMediaForFragmentListInput GetImagesInput GetClipInput
    GetHlsStreamingSessionUrlInput GetDashStreamingSessionUrlInput
}
