//! The back ends that a node calls: Kubernetes and webhooks.
//!
//! The group's owner sees the errors, so they never contain a webhook's URL.

use std::time::Duration;

use anyhow::{Context, bail, ensure};
use api_autoscaling::replicas::{BackendReplicas, KubernetesWorkload};
use api_wire::foreign::UserPassword;
use bytes::Bytes;
use http::header::{AUTHORIZATION, CONTENT_TYPE};
use http::{Method, Request};
use node_core::http_client::{HttpClient, KubernetesApi, RESPONSE_BODY_BYTES_MAX, ResponseLimits};
use raft::env::Env;
use serde_json::json;

use crate::BackendTemplate;

const LIMITS: ResponseLimits =
    ResponseLimits { timeout: Duration::from_secs(10), bytes_max: RESPONSE_BODY_BYTES_MAX };
const UNKNOWN: &str = "the launch template is not configured on the node that leads the group";

pub(super) struct RemoteBackends {
    env: Env,
    /// It may reach private addresses, because the operator has chosen them.
    http: HttpClient,
}

impl RemoteBackends {
    pub(super) fn new(env: &Env) -> RemoteBackends {
        RemoteBackends { env: env.clone(), http: HttpClient::trusting(env.net.clone(), None) }
    }

    pub(super) async fn observe(
        &self,
        template: Option<&BackendTemplate>,
    ) -> anyhow::Result<BackendReplicas> {
        match template {
            Some(BackendTemplate::Kubernetes(path)) => {
                let workload =
                    KubernetesApi::of_this_pod(&self.env)?.get::<KubernetesWorkload>(path).await?;
                Ok(workload.with_context(|| format!("{path} does not exist"))?.into())
            }
            Some(BackendTemplate::Webhook(url)) => {
                let body = self.call(Method::GET, url, String::new()).await?;
                BackendReplicas::of_webhook(&body).context("the webhook's response is malformed")
            }
            _ => bail!(UNKNOWN),
        }
    }

    /// Sets the absolute number of workers. Kubernetes ignores the call if the workload has changed
    /// since `seen`. The next round then tries again.
    pub(super) async fn set(
        &self,
        template: Option<&BackendTemplate>,
        seen: &BackendReplicas,
        capacity: u32,
    ) -> anyhow::Result<()> {
        match template {
            Some(BackendTemplate::Kubernetes(path)) => {
                let patch = json!({
                    "metadata": { "resourceVersion": seen.version },
                    "spec": { "replicas": capacity },
                });
                let server = KubernetesApi::of_this_pod(&self.env)?;
                server.patch(&format!("{path}/scale"), patch.to_string().into()).await.map(drop)
            }
            Some(BackendTemplate::Webhook(url)) => {
                let patch = json!({ "desiredCapacity": capacity });
                self.call(Method::PATCH, url, patch.to_string()).await.map(drop)
            }
            _ => bail!(UNKNOWN),
        }
    }

    async fn call(&self, method: Method, url: &str, body: String) -> anyhow::Result<Bytes> {
        let request = Request::builder().method(&method).uri(url);
        let mut request = request.header(CONTENT_TYPE, "application/json").body(body.into())?;
        let basic = UserPassword::of(request.uri()).and_then(|credentials| credentials.basic());
        request.headers_mut().extend(basic.map(|value| (AUTHORIZATION, value)));
        let answer = self.http.exchange(request, LIMITS).await;
        let answer = answer.map_err(anyhow::Error::msg).context("cannot reach the webhook")?;
        ensure!(answer.status.is_success(), "the webhook answered {method} with {}", answer.status);
        Ok(answer.body)
    }
}
