//! The queue URLs that a caller gets.

use api_sqs::queue_url::queue_url;
use api_wire::endpoint::Endpoint;
use api_wire::types::{AccountId, Region};
use http::header::USER_AGENT;

use super::{Context, Result};

/// Terraform's provider rejects a queue URL whose path is more than `/<account>/<queue>`. It signs
/// each request for its region, so its URLs need no region.
const TERRAFORM: &str = "terraform-provider-aws/";

/// Makes the URLs of queues in one region.
pub(super) struct Urls {
    endpoint: Endpoint,
    /// The region as the URLs have it. They omit the default region.
    region: Region,
}

impl Urls {
    /// Fails if the request does not say where the caller reaches the service.
    pub(super) fn new(context: &Context<'_>, region: &Region) -> Result<Urls> {
        let agent = context.head.headers.get(USER_AGENT);
        let agent = agent.and_then(|agent| agent.to_str().ok());
        Ok(Urls {
            endpoint: context.endpoint()?,
            region: match agent.is_some_and(|agent| agent.contains(TERRAFORM)) {
                true => Region::default_region(),
                false => region.clone(),
            },
        })
    }

    pub(super) fn of(&self, account: &AccountId, name: &str) -> String {
        queue_url(&self.endpoint, &self.region, account, name)
    }
}
