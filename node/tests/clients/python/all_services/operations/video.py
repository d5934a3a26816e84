"""The scene of video streams. PutMedia has no model: `video/control.py` tries its permissions."""

import time

from all_services.operations.scenes import Scene
from video.helpers import PutMedia, clip, persisted


class Video(Scene):
    """A stream with three fragments, and a topic."""

    service, also = "kinesisvideo", ("StreamARN",)

    def build(self, operation):
        owner, values, start = self.owner, self.values, int(time.time())
        self.resources = {"StreamARN": "{}", "StreamName": self.arn("stream/{}/*")}
        values.update(StreamName="new", Tags={"new": "value"}, TagKeyList=["old"], APIName="PUT_MEDIA")
        values.update(self.do("CreateStream", StreamName="old", DataRetentionInHours=1, Tags={"old": "value"}))
        values.update(owner.must("sns", "CreateTopic", Name="old"))
        values["CurrentVersion"] = self.do("DescribeStream")["StreamInfo"]["Version"]
        values["Fragments"] = persisted(PutMedia(owner, "old", start=start).finish(clip()))
        span = {"StartTimestamp": start, "EndTimestamp": start + 2}
        selector = {"FragmentSelectorType": "PRODUCER_TIMESTAMP", "TimestampRange": span}
        values.update(span, ClipFragmentSelector=selector, ImageSelectorType="PRODUCER_TIMESTAMP", Format="PNG")
        values.update(Operation="INCREASE_DATA_RETENTION", DataRetentionChangeInHours=1)
        values["StartSelector"] = {"StartSelectorType": "EARLIEST"}
        notifications = {"Status": "ENABLED", "DestinationConfig": {"Uri": values["TopicArn"]}}
        self.special = {
            "GetHLSStreamingSessionURL": {"PlaybackMode": "ON_DEMAND", "HLSFragmentSelector": selector},
            "GetDASHStreamingSessionURL": {"PlaybackMode": "ON_DEMAND", "DASHFragmentSelector": selector},
            "UpdateNotificationConfiguration": {"NotificationConfiguration": notifications},
        }
