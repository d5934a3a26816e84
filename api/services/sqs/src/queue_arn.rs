//! ARNs of queues in requests: `arn:aws:sqs:<region>:<account>:<name>`.

use std::fmt;

use api_wire::arn::Arn;
use api_wire::error::{ApiError, INVALID_PARAMETER_VALUE, missing_parameter};
use api_wire::types::{AccountId, Region};
use serde::{Serialize, Serializer};

use super::queue_name::QueueName;
use super::queue_url::QueueRef;

/// A queue that is named by its ARN.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QueueArn(pub QueueRef);

impl QueueArn {
    /// The queue that a member names. Fails with `MissingParameter`, or with
    /// `InvalidParameterValue` if it is not a queue ARN.
    pub fn parse(arn: Option<String>, member: &str) -> Result<QueueArn, ApiError> {
        let arn = arn.ok_or_else(|| missing_parameter(member))?;
        QueueArn::read(&arn).ok_or_else(|| {
            let message = format!(
                "You must use this format to specify the {member}: \
                 arn:<partition>:<service>:<region>:<account-id>:<resource-id>"
            );
            ApiError::new(&INVALID_PARAMETER_VALUE, message)
        })
    }

    /// The queue of an ARN, if it is one.
    pub fn read(arn: &str) -> Option<QueueArn> {
        let arn = Arn::parse(arn)?;
        let queue = QueueRef {
            region: Region::parse(arn.region)?,
            account: AccountId::parse(arn.account)?,
            name: QueueName::parse(arn.resource)?,
        };
        // The same parts may name another service's resource.
        queue.arn().is_named_by(arn).then_some(QueueArn(queue))
    }
}

impl fmt::Display for QueueArn {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.arn().fmt(f)
    }
}

impl Serialize for QueueArn {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}
