//! A queue's parsed `RedrivePolicy`, for the code that enforces it.

use api_wire::parsing;
use serde_json::Value;

use super::{QueueAttributeMap, REDRIVE_POLICY};
use crate::queue_arn::QueueArn;

/// The threshold and destination for dead letters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QueueRedrivePolicy {
    /// After this many receives, a message is dead-lettered instead of delivered again
    /// (`maxReceiveCount`).
    pub receives_max: u32,
    /// The dead-letter queue.
    pub target: QueueArn,
}

impl QueueRedrivePolicy {
    /// Reads the policy from a queue's attributes, if there is one.
    pub fn of(attributes: &QueueAttributeMap) -> Option<QueueRedrivePolicy> {
        QueueRedrivePolicy::read(attributes.get(REDRIVE_POLICY)?)
    }

    /// Reads a policy.
    pub fn read(policy: &str) -> Option<QueueRedrivePolicy> {
        let policy: Value = parsing::json(policy).ok()?;
        let count = &policy["maxReceiveCount"];
        let count = count.as_u64().or_else(|| count.as_str()?.parse().ok())?;
        let target = QueueArn::read(policy["deadLetterTargetArn"].as_str()?)?;
        Some(QueueRedrivePolicy {
            receives_max: u32::try_from(count).ok().filter(|count| *count > 0)?,
            target,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(policy: &str) -> Option<QueueRedrivePolicy> {
        QueueRedrivePolicy::of(&QueueAttributeMap::from([(
            "RedrivePolicy".to_owned(),
            policy.to_owned(),
        )]))
    }

    #[test]
    fn the_count_may_be_a_number_or_a_text() {
        let policy = |count| {
            format!(
                r#"{{"deadLetterTargetArn":"arn:aws:sqs:eu-west-1:000000000000:dead","maxReceiveCount":{count}}}"#
            )
        };
        let expected = QueueRedrivePolicy {
            receives_max: 3,
            target: QueueArn::read("arn:aws:sqs:eu-west-1:000000000000:dead")
                .expect("a queue's ARN"),
        };
        assert_eq!(read(&policy("3")), Some(expected.clone()));
        assert_eq!(read(&policy("\"3\"")), Some(expected));
        assert_eq!(read(&policy("0")), None);
    }

    #[test]
    fn without_a_readable_policy_nothing_leaves() {
        assert_eq!(QueueRedrivePolicy::of(&QueueAttributeMap::new()), None);
        assert_eq!(read(""), None);
        assert_eq!(
            read(r#"{"deadLetterTargetArn":"arn:aws:sns:a:b:c","maxReceiveCount":1}"#),
            None
        );
    }
}
