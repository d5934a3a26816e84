//! Hands events to functions.

use api_sns::delivery_policy::DeliveryOutcome;
use api_wire::foreign;
use bytes::Bytes;
use http::StatusCode;
use node_core::access::Requester;
use node_core::http_client::{CallLimit, InvocationMode};
use node_core::service::functions::{FunctionCall, FunctionCallError, FunctionLocation};
use tokio::sync::OwnedSemaphorePermit;

use super::GatewayOutcome;
use crate::permissions::PRINCIPAL;

/// The parameters of one event.
pub(in crate::workers::endpoints) struct FunctionDelivery {
    pub arn: String,
    pub topic_arn: String,
    /// Whether it was in the catalog when it was subscribed. Then no URL may take its place.
    pub was_created: bool,
    /// The same for all attempts, so that Lambda queues the event once.
    pub id: Bytes,
}

impl super::GatewayClients {
    /// The operator's limit of calls to a function that is only a URL.
    pub(in crate::workers::endpoints) fn call_limit(&self, arn: &str) -> Option<CallLimit> {
        match self.backend.destinations.locate(arn)? {
            FunctionLocation::Url(limit) => limit,
            FunctionLocation::Catalog => None,
        }
    }

    /// Invokes a function once. Lambda only queues the event. Emulators run the function first, and
    /// report its errors with the status 200.
    pub(super) async fn invoke(
        &self,
        function: &FunctionDelivery,
        payload: Bytes,
        permit: Option<OwnedSemaphorePermit>,
    ) -> GatewayOutcome {
        let call = FunctionCall {
            sender: &Requester::service(PRINCIPAL, &function.topic_arn),
            arn: &function.arn,
            invocation: InvocationMode::Event,
            id: function.id.clone(),
            payload,
            allows_url: !function.was_created,
            permit,
        };
        let reject = |status, reason| GatewayOutcome {
            status: Some(status),
            ..GatewayOutcome::new(DeliveryOutcome::Rejected, reason)
        };
        let answer = match self.backend.destinations.invoke(call).await {
            Err(FunctionCallError::Denied(reason)) => return reject(StatusCode::FORBIDDEN, reason),
            // A missing URL is retried, because the node may be restarted with it.
            Err(FunctionCallError::Missing) if function.was_created => {
                return reject(StatusCode::NOT_FOUND, "the function does not exist".to_owned());
            }
            answer => answer.map_err(|error| error.to_string()),
        };
        let accepted = answer.as_ref().ok().filter(|answer| answer.status.is_success());
        let request_id = accepted.and_then(|it| it.headers.get("x-amzn-requestid")).cloned();
        match accepted.and_then(|answer| foreign::function_error(&answer.headers, &answer.body)) {
            Some(error) => GatewayOutcome {
                is_function_error: true,
                ..GatewayOutcome::new(
                    DeliveryOutcome::Retry,
                    format!("the function failed: {error}"),
                )
            },
            None => GatewayOutcome { request_id, ..GatewayOutcome::of_answer(answer) },
        }
    }
}
