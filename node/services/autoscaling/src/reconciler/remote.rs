//! The back ends that a node calls: Kubernetes and webhooks.
//!
//! The group's owner sees the errors, so they never contain a webhook's URL.

use std::time::Duration;

use anyhow::{Context, bail, ensure};
use api_autoscaling::replicas::{Replicas, Workload};
use api_wire::foreign::Credentials;
use bytes::Bytes;
use http::header::{AUTHORIZATION, CONTENT_TYPE};
use http::{Method, Request};
use node_core::http_client::{ANSWER_BYTES_MAX, AnswerLimits, ApiServer, Client};
use raft::env::Env;
use serde_json::json;

use crate::Template;

const LIMITS: AnswerLimits =
    AnswerLimits { timeout: Duration::from_secs(10), bytes_max: ANSWER_BYTES_MAX };
const UNKNOWN: &str = "the launch template is not configured on the node that leads the group";

pub(super) struct Remotes {
    env: Env,
    /// It may reach private addresses, because the operator has chosen them.
    http: Client,
}

impl Remotes {
    pub(super) fn new(env: &Env) -> Remotes {
        Remotes { env: env.clone(), http: Client::trusting(env.net.clone(), None) }
    }

    pub(super) async fn observe(&self, template: Option<&Template>) -> anyhow::Result<Replicas> {
        match template {
            Some(Template::Kubernetes(path)) => {
                let workload = ApiServer::of_this_pod(&self.env)?.get::<Workload>(path).await?;
                Ok(workload.with_context(|| format!("{path} does not exist"))?.into())
            }
            Some(Template::Webhook(url)) => {
                let body = self.call(Method::GET, url, String::new()).await?;
                Replicas::of_webhook(&body).context("the webhook's response is malformed")
            }
            _ => bail!(UNKNOWN),
        }
    }

    /// Sets the absolute number of workers. Kubernetes ignores the call if the workload has changed
    /// since `seen`. The next round then tries again.
    pub(super) async fn set(
        &self,
        template: Option<&Template>,
        seen: &Replicas,
        capacity: u32,
    ) -> anyhow::Result<()> {
        match template {
            Some(Template::Kubernetes(path)) => {
                let patch = json!({
                    "metadata": { "resourceVersion": seen.version },
                    "spec": { "replicas": capacity },
                });
                let server = ApiServer::of_this_pod(&self.env)?;
                server.patch(&format!("{path}/scale"), patch.to_string().into()).await.map(drop)
            }
            Some(Template::Webhook(url)) => {
                let patch = json!({ "desiredCapacity": capacity });
                self.call(Method::PATCH, url, patch.to_string()).await.map(drop)
            }
            _ => bail!(UNKNOWN),
        }
    }

    async fn call(&self, method: Method, url: &str, body: String) -> anyhow::Result<Bytes> {
        let request = Request::builder().method(&method).uri(url);
        let mut request = request.header(CONTENT_TYPE, "application/json").body(body.into())?;
        let basic = Credentials::of(request.uri()).and_then(|credentials| credentials.basic());
        request.headers_mut().extend(basic.map(|value| (AUTHORIZATION, value)));
        let answer = self.http.exchange(request, LIMITS).await;
        let answer = answer.map_err(anyhow::Error::msg).context("cannot reach the webhook")?;
        ensure!(answer.status.is_success(), "the webhook answered {method} with {}", answer.status);
        Ok(answer.body)
    }
}
