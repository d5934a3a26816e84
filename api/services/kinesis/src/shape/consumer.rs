//! Consumers with enhanced fan-out.

use api_wire::timestamp::Timestamp;
use serde::Serialize;

use crate::choices::choices;
use crate::consumer_ref::ConsumerRef;
use crate::stream_ref::StreamRef;

choices! {
    /// The life of a consumer.
    pub ConsumerStatus {
        /// It cannot subscribe yet.
        Creating = "CREATING",
        /// It cannot subscribe any more.
        Deleting = "DELETING",
        /// It can subscribe.
        Active = "ACTIVE",
    }
}

/// A consumer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Consumer {
    consumer_name: String,
    #[serde(rename = "ConsumerARN")]
    consumer_arn: ConsumerRef,
    consumer_status: ConsumerStatus,
    consumer_creation_timestamp: Timestamp,
    #[serde(rename = "StreamARN", skip_serializing_if = "Option::is_none")]
    stream_arn: Option<StreamRef>,
}

impl Consumer {
    /// What is shown of a consumer. Its time is the one in its ARN.
    pub fn new(consumer: ConsumerRef, status: ConsumerStatus) -> Consumer {
        let created_ms = consumer.created_seconds.saturating_mul(1000);
        Consumer {
            consumer_name: consumer.name.clone(),
            consumer_status: status,
            consumer_creation_timestamp: Timestamp::from_millis(created_ms).unwrap_or_default(),
            consumer_arn: consumer,
            stream_arn: None,
        }
    }

    /// The same with the stream's ARN.
    pub(crate) fn with_stream(self) -> Consumer {
        let stream_arn = Some(self.consumer_arn.stream.clone());
        Consumer { stream_arn, ..self }
    }

    /// The consumer's name.
    pub(crate) fn name(&self) -> &str {
        &self.consumer_name
    }
}
