"""Inputs of video streams. PutMedia has no model."""

import time

from all_services.operations.video import Video
from all_services.settings.inputs import Inputs, full, only


def by_both_names(_):
    """An operation takes a stream's ARN or its name, but not both."""
    yield full()
    yield only(StreamName="old", StreamARN=None)


class VideoInputs(Inputs):
    scene_class = Video

    def values(self):
        return {
            "StreamName": None,
            "CreateStream.StreamName": "new",
            "KmsKeyId": "alias/aws/kinesisvideo",
            "MediaType": "video/h264",
            "DefaultStorageTier": "WARM",
            "FragmentSelectorType": "PRODUCER_TIMESTAMP",
            "SamplingInterval": 1000,
            "JPEGQuality": "50",
        }

    DescribeNotificationConfiguration = DescribeStream = GetClip = GetDataEndpoint = by_both_names
    GetDASHStreamingSessionURL = GetHLSStreamingSessionURL = GetMediaForFragmentList = by_both_names
    GetImages = ListFragments = ListTagsForStream = TagStream = UntagStream = by_both_names
    UpdateNotificationConfiguration = by_both_names

    def GetMedia(self):
        unused = dict.fromkeys(("AfterFragmentNumber", "ContinuationToken", "StartTimestamp"))
        yield full(StartSelector=unused | {"StartSelectorType": "PRODUCER_TIMESTAMP", "StartTimestamp": time.time()})
        for kind, member in ("FRAGMENT_NUMBER", "AfterFragmentNumber"), ("CONTINUATION_TOKEN", "ContinuationToken"):
            wrong = {"StartSelectorType": kind, member: "9" * 100}
            yield only(StreamName="old", StreamARN=None, StartSelector=wrong).fails("InvalidArgumentException")

    def UpdateDataRetention(self):
        yield full()
        yield full(StreamName="old", StreamARN=None).fails("VersionMismatchException")

    UpdateStream = UpdateDataRetention
