//! The messages that a group sends to topics, with the fields of AWS's user guide.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use serde_json::{Value, json};

use crate::describe::time;
use crate::errors::ensure;
use crate::group::{ActivitySubject, GroupActivity, InstanceLifecycle, ScalingGroup};
use crate::settings::chosen;

const LAUNCH: &str = "autoscaling:EC2_INSTANCE_LAUNCH";
const LAUNCH_ERROR: &str = "autoscaling:EC2_INSTANCE_LAUNCH_ERROR";
const TERMINATE: &str = "autoscaling:EC2_INSTANCE_TERMINATE";
const TERMINATE_ERROR: &str = "autoscaling:EC2_INSTANCE_TERMINATE_ERROR";
const TEST: &str = "autoscaling:TEST_NOTIFICATION";

/// A message for a topic.
#[derive(Clone, Debug, PartialEq)]
pub struct ScalingNotification {
    /// The topic's ARN.
    pub topic: String,
    /// The subject.
    pub subject: String,
    /// The body, in JSON.
    pub message: String,
}

impl ScalingGroup {
    /// Sets the types of notifications that a topic gets. Returns a test notification.
    ///
    /// # Errors
    /// `ValidationError` for an unknown type, or if the ARN is no standard topic's in this region.
    pub fn put_topic(
        &mut self,
        topic: &str,
        types: &[String],
        now_ms: u64,
    ) -> Result<ScalingNotification, ApiError> {
        let is_topic =
            Arn::parse(topic).is_some_and(|arn| arn.service == "sns" && arn.region == self.region);
        ensure!(
            is_topic && !topic.ends_with(".fifo"),
            "TopicARN must name a standard topic in this region"
        );
        ensure!(!types.is_empty(), "NotificationTypes cannot be empty");
        let known = [LAUNCH, LAUNCH_ERROR, TERMINATE, TERMINATE_ERROR, TEST];
        let types = chosen("NotificationTypes", Some(types), &known)?;
        self.topics.insert(topic.into(), types.into_iter().collect());
        let body =
            json!({ "Event": TEST, "RequestId": self.next_id(), "Time": time(now_ms).to_string() });
        Ok(self.notification(topic, "test notification", body))
    }

    pub(crate) fn announce(&self, activity: &GroupActivity) -> Vec<ScalingNotification> {
        let is_shrinking = self.desired < self.count(InstanceLifecycle::InService);
        let (kind, words, instance) = match &activity.event {
            ActivitySubject::Resized(_) | ActivitySubject::Terminating(_) => return Vec::new(),
            ActivitySubject::Launched(id) => (LAUNCH, "launch", id.as_str()),
            ActivitySubject::Terminated(id) => (TERMINATE, "termination", id.as_str()),
            ActivitySubject::Failed(_) if is_shrinking => {
                (TERMINATE_ERROR, "failed termination", "")
            }
            ActivitySubject::Failed(_) => (LAUNCH_ERROR, "failed launch", ""),
        };
        let mut body = json!(self.describe_activity(activity));
        let (start_ms, end_ms) = (activity.time_ms, activity.end_ms.unwrap_or(activity.time_ms));
        for (member, ms) in [("Time", end_ms), ("StartTime", start_ms), ("EndTime", end_ms)] {
            body[member] = json!(time(ms).to_string());
        }
        body["Event"] = json!(kind);
        body["RequestId"] = json!(activity.id);
        body["EC2InstanceId"] = json!(instance);
        body["Details"] = json!({ "Availability Zone": self.zone() });
        let topics = self.topics.iter().filter(|(_, types)| types.contains(kind));
        topics.map(|(topic, _)| self.notification(topic, words, body.clone())).collect()
    }

    fn notification(&self, topic: &str, words: &str, mut body: Value) -> ScalingNotification {
        body["Service"] = json!("AWS Auto Scaling");
        body["AccountId"] = json!(self.account);
        body["AutoScalingGroupName"] = json!(self.name);
        body["AutoScalingGroupARN"] = json!(self.arn());
        ScalingNotification {
            topic: topic.into(),
            subject: format!("Auto Scaling: {words} for group \"{}\"", self.name),
            message: body.to_string(),
        }
    }
}
