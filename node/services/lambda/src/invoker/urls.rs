//! Runs functions at the URLs of `--lambda-endpoint`.

use std::time::Duration;

use api_lambda::runner::PAYLOAD_BYTES_MAX;
use api_wire::foreign::{excerpt, function_error};
use api_wire::types::AccountId;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use http::StatusCode;
use http::header::{CONTENT_LENGTH, HeaderMap, HeaderValue};
use node_core::access::AccessMode;
use node_core::http_client::{EndpointResponse, FunctionEndpoints, HttpClient, ResponseLimits};
use node_core::service::Backend;
use serde_json::json;
use tokio::time::{Instant, timeout};

use super::START_WAIT;
use super::call::{FunctionResult, InvokeCall, InvokeOutcome, LIMIT_EXCEEDED};
use crate::function::FunctionName;

/// How long a URL may take beyond its function's timeout, to start a process or report the timeout.
const GRACE: Duration = Duration::from_secs(5);

#[derive(Clone)]
pub(super) struct CodeUrls {
    functions: FunctionEndpoints,
    client: HttpClient,
    serves_all_accounts: bool,
}

impl CodeUrls {
    pub(super) fn new(backend: &Backend, functions: FunctionEndpoints) -> CodeUrls {
        CodeUrls {
            functions,
            client: HttpClient::new(backend.env.net.clone(), true),
            serves_all_accounts: backend.access.mode() != AccessMode::Enforce,
        }
    }

    /// A function's URL. URLs belong to the operator's account, so another account cannot reach one
    /// by creating a function of the same name.
    pub(super) fn find(&self, function: &FunctionName) -> Option<String> {
        let is_served = !self.functions.is_empty()
            && (self.serves_all_accounts
                || function.key.account == AccountId::default_account().as_str());
        is_served.then(|| self.functions.url(&function.arn()))?
    }

    /// Whether `--lambda-concurrency` would make a call wait.
    pub(super) fn is_full(&self, function: &FunctionName) -> bool {
        let limit = self.functions.limit(&function.arn());
        limit.is_some_and(|limit| limit.permits.available_permits() == 0)
    }

    /// Calls a URL once, and waits for the result.
    pub(super) async fn invoke(
        &self,
        url: String,
        call: InvokeCall,
        version: &str,
        limit: Duration,
    ) -> InvokeOutcome {
        let permit = match self.functions.limit(&call.function.arn()) {
            Some(limit) => match timeout(START_WAIT, limit.permits.acquire_owned()).await {
                Ok(permit) => permit.ok(),
                Err(_) => return InvokeOutcome::Throttled(LIMIT_EXCEEDED.to_owned()),
            },
            None => None,
        };
        let limits = ResponseLimits { timeout: limit + GRACE, bytes_max: PAYLOAD_BYTES_MAX };
        let (client, began) = (self.client.clone(), Instant::now());
        // A URL cannot be told to stop. So the call outlives its caller, and keeps its permit.
        let answer = tokio::spawn(async move {
            let _permit = permit;
            client.post_within(&url, headers(&call), call.payload, limits).await
        });
        let mut outcome = match answer.await.unwrap_or_else(|error| Err(error.to_string())) {
            Ok(answer) => read(answer),
            Err(reason) if began.elapsed() >= limits.timeout => {
                failure("Sandbox.Timedout", &reason)
            }
            Err(reason) => {
                InvokeOutcome::Lost(format!("the function's URL did not answer: {reason}"))
            }
        };
        if let Some(ran) = outcome.ran() {
            ran.version = version.to_owned();
            ran.duration_us = began.elapsed().as_micros() as u64;
        }
        outcome
    }
}

fn headers(call: &InvokeCall) -> HeaderMap {
    let context = call.client_context.as_ref().map(|json| STANDARD.encode(json));
    let mut headers = HeaderMap::new();
    for (name, value) in [
        ("content-type", Some("application/json")),
        ("x-amz-invocation-type", Some("RequestResponse")),
        ("x-amz-log-type", call.wants_tail.then_some("Tail")),
        ("x-amz-client-context", context.as_deref()),
        ("x-amzn-trace-id", Some(call.trace.as_str())),
    ] {
        if let Some(Ok(value)) = value.map(HeaderValue::from_str) {
            headers.insert(name, value);
        }
    }
    headers
}

fn read(EndpointResponse { status, headers, body }: EndpointResponse) -> InvokeOutcome {
    if status == StatusCode::TOO_MANY_REQUESTS {
        return InvokeOutcome::Throttled(LIMIT_EXCEEDED.to_owned());
    }
    if !status.is_success() {
        let start = excerpt(&String::from_utf8_lossy(&body));
        return failure("Runtime.InvalidResponse", &format!("The URL answered {status}: {start}"));
    }
    // An empty result would tell a mapping that no item of its batch has failed.
    let has_no_body = status == StatusCode::NO_CONTENT
        || headers.get(CONTENT_LENGTH).is_some_and(|length| length == "0");
    if body.is_empty() && !has_no_body {
        return failure("Runtime.InvalidResponse", "The URL's answer is incomplete or too large");
    }
    let tail = headers.get("x-amz-log-result").and_then(|tail| STANDARD.decode(tail).ok());
    let ran = FunctionResult {
        log_tail: String::from_utf8_lossy(&tail.unwrap_or_default()).into_owned(),
        payload: body,
        ..FunctionResult::default()
    };
    match function_error(&headers, &ran.payload) {
        Some(error) if error.starts_with("Task timed out") => failure("Sandbox.Timedout", &error),
        Some(_) => InvokeOutcome::Failed(ran),
        None => InvokeOutcome::Succeeded(ran),
    }
}

fn failure(kind: &str, message: &str) -> InvokeOutcome {
    InvokeOutcome::Failed(FunctionResult {
        payload: json!({"errorType": kind, "errorMessage": message}).to_string().into(),
        ..FunctionResult::default()
    })
}
