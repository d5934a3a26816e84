//! Lets a topic send to a queue. A cluster that enforces policies delivers nothing without this.

use anyhow::Context;
use serde_json::{Map, Value, json};

use super::ApiConnection;

impl ApiConnection {
    /// Adds a statement for a topic's ARN to the policy of the queue at `url`, unless it is there
    /// already. Returns the queue's ARN.
    ///
    /// # Errors
    /// As for [`ApiConnection::call_sqs`].
    pub async fn allow_topic(&mut self, topic: &str, url: &str) -> anyhow::Result<String> {
        let input = json!({ "QueueUrl": url, "AttributeNames": ["QueueArn", "Policy"] });
        let attributes = &self.call_sqs("GetQueueAttributes", &input).await?["Attributes"];
        let arn = attributes["QueueArn"].as_str();
        let arn = arn.context("GetQueueAttributes returned no QueueArn")?;
        let policy = attributes["Policy"].as_str().unwrap_or(r#"{"Version":"2012-10-17"}"#);
        let mut policy: Map<String, Value> =
            serde_json::from_str(policy).context("the queue's policy is not a JSON object")?;
        let mut statements = match policy.remove("Statement") {
            Some(Value::Array(statements)) => statements,
            single => single.into_iter().collect(),
        };
        let statement = json!({
            "Effect": "Allow",
            "Principal": { "Service": "sns.amazonaws.com" },
            "Action": "sqs:SendMessage",
            "Resource": arn,
            "Condition": { "ArnEquals": { "aws:SourceArn": topic } },
        });
        if !statements.contains(&statement) {
            statements.push(statement);
            policy.insert("Statement".to_owned(), statements.into());
            let policy = Value::Object(policy).to_string();
            let input = json!({ "QueueUrl": url, "Attributes": { "Policy": policy } });
            self.call_sqs("SetQueueAttributes", &input).await?;
        }
        Ok(arn.to_owned())
    }
}
