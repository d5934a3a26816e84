//! The admin calls, which name resources by their ARNs.

use anyhow::{Context, ensure};
use api_wire::arn::Arn;
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::{ApiConnection, ServiceError, text};
use crate::api::ADMIN;
use crate::exit::ExitKind;

impl ApiConnection {
    pub async fn admin<T: DeserializeOwned>(
        &mut self,
        operation: &str,
        input: &impl Serialize,
    ) -> anyhow::Result<T> {
        let input = serde_json::to_value(input)?;
        let mut output = self.invoke(ADMIN, operation, &input).await;
        if let Err(error) = &mut output
            && let Some(error) = error.downcast_mut::<ServiceError>()
            && let Some(arn) = Arn::parse(text(&input["Arn"]))
        {
            error.service = arn.service.to_owned();
        }
        serde_json::from_value(output?)
            .context("cannot read the response; use the cluster's version of millrace")
    }

    /// The ARN of a queue, topic, stream, function or delivery stream. If `name` is an ARN, further
    /// calls go to its region. A queue can also be given by its URL.
    pub async fn resolve(&mut self, service: &str, name: &str) -> anyhow::Result<String> {
        if let Some(arn) = Arn::parse(name).filter(|arn| arn.service == service) {
            self.signer.region = arn.region.to_owned();
            return Ok(name.to_owned());
        }
        if service == "sqs"
            && let ["http:" | "https:", "", _, account, queue] = Vec::from_iter(name.split('/'))[..]
        {
            return Ok(Arn::new(service, self.region(), account, queue).to_string());
        }
        let problem = format!("{name:?} is neither a name nor an ARN of {service}");
        ensure!(
            !name.is_empty() && !name.contains([':', '/']),
            ExitKind::Usage.with_message(problem)
        );
        let identity = self.identity().await?;
        let prefix = match service {
            "kinesis" => "stream/",
            "lambda" => "function:",
            "firehose" => "deliverystream/",
            _ => "",
        };
        let resource = format!("{prefix}{name}");
        Ok(Arn::new(service, self.region(), text(&identity["Account"]), &resource).to_string())
    }

    /// Unlike GetQueueUrl, this needs no permission.
    pub fn queue_url(&self, arn: &str) -> anyhow::Result<String> {
        let arn = Arn::parse(arn).context("the queue's ARN is invalid")?;
        Ok(format!("http://{}/{}/{}", self.host, arn.account, arn.resource))
    }
}

/// The ARN of `name` in the account and region of `queue`, unless it is an ARN already.
pub fn sibling_arn(queue: &str, name: &str) -> String {
    match queue.rsplit_once(':') {
        Some((scope, _)) if !name.starts_with("arn:") => format!("{scope}:{name}"),
        _ => name.to_owned(),
    }
}
