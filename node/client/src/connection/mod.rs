//! Signed calls over one connection. [`ApiTarget::client`]
//! retries as the SDKs do. [`ApiTarget::connect`] does not, so measurements see each single call.

use std::time::Duration;

use anyhow::Context;
use api_wire::signature::{RequestSigner, payload_hash};
use bytes::Bytes;
use futures::future::BoxFuture;
use http::{Request, Response, request};
use hyper::body::Incoming;
use node_core::http_client;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use raft::env::{Backoff, Env};
use serde_json::Value;
use tokio::time::Instant;

use self::signer::ClientSigner;
use crate::api::{ClientProtocol, ServiceApi};
use crate::exit::ExitKind;
use crate::progress::ProgressDisplay;

mod admin;
mod error;
mod profile;
mod queue_policy;
mod signer;
mod streaming;
mod target;

pub use admin::sibling_arn;
pub use error::{ServiceError, elements, exit_of, has_code, is_not_found, report};
pub use target::ApiTarget;

/// The largest answer is that of GetRecords: 10 MiB and one more record, in base64.
const ANSWER_BYTES_MAX: usize = 32 << 20;
const ATTEMPTS_MAX: u32 = 10;
const RETRIES: Backoff = Backoff::new(Duration::from_millis(100), Duration::from_secs(4));
/// No attempt starts later. Nodes remember a call's outcome for five minutes.
const RETRY_WINDOW: Duration = Duration::from_secs(45);

/// A connection to an endpoint, for one call at a time.
pub struct ApiConnection {
    http: http_client::HttpConnection,
    host: String,
    signer: ClientSigner,
    /// Where to reconnect, if calls are retried.
    retry: Option<(ApiTarget, Env)>,
}

impl ApiConnection {
    /// The `Account`, `Arn` and `UserId` of the credentials. This needs no permission.
    ///
    /// # Errors
    /// As for [`ApiConnection::notify`].
    pub async fn identity(&mut self) -> anyhow::Result<Value> {
        self.query("sts", "2011-06-15", "GetCallerIdentity", &[]).await
    }

    /// The region that requests are signed for.
    pub fn region(&self) -> &str {
        &self.signer.region
    }

    /// The items in `member` of all pages. The page token has a name in outputs and one in inputs.
    pub async fn list(
        &mut self,
        api: ServiceApi,
        operation: &str,
        member: &str,
        [next, start]: [&str; 2],
    ) -> anyhow::Result<Vec<Value>> {
        let (mut all, mut input) = (Vec::new(), serde_json::json!({}));
        loop {
            let page = self.invoke(api, operation, &input).await?;
            all.extend(page[member].as_array().into_iter().flatten().cloned());
            match page[next].as_str() {
                Some(token) => input[start] = token.into(),
                None => return Ok(all),
            }
        }
    }

    /// Calls an operation of SQS; `input` and the answer are JSON.
    ///
    /// # Errors
    /// If the connection breaks or the response is an error, whose message is included.
    pub async fn call(&mut self, operation: &str, input: Bytes) -> anyhow::Result<Bytes> {
        let request = Request::post("/")
            .header("content-type", "application/x-amz-json-1.0")
            .header("x-amz-target", format!("AmazonSQS.{operation}"));
        self.send("sqs", request, input).await
    }

    /// Calls an SNS operation with form-style member names, and returns its result.
    ///
    /// # Errors
    /// As for [`ApiConnection::call`], or if the response is not JSON.
    pub async fn notify(
        &mut self,
        operation: &str,
        members: &[(&str, &str)],
    ) -> anyhow::Result<Value> {
        self.query("sns", "2010-03-31", operation, members).await
    }

    /// Calls an IAM operation with form-style member names, and returns its result.
    ///
    /// # Errors
    /// As for [`ApiConnection::notify`].
    pub async fn iam(
        &mut self,
        operation: &str,
        members: &[(&str, &str)],
    ) -> anyhow::Result<Value> {
        self.query("iam", "2010-05-08", operation, members).await
    }

    /// Calls an operation of the query protocol, and returns its result.
    ///
    /// # Errors
    /// As for [`ApiConnection::notify`].
    pub async fn query(
        &mut self,
        service: &str,
        version: &str,
        operation: &str,
        members: &[(&str, &str)],
    ) -> anyhow::Result<Value> {
        let mut form = format!("Action={operation}&Version={version}");
        for (name, value) in members {
            let value = utf8_percent_encode(value, NON_ALPHANUMERIC);
            form.push_str(&format!("&{name}={value}"));
        }
        let request = Request::post("/")
            .header("accept", "application/json")
            .header("content-type", "application/x-www-form-urlencoded");
        let answer = self.send(service, request, form.into()).await?;
        let mut answer: Value =
            serde_json::from_slice(&answer).context("the response is not JSON")?;
        let result = format!("{operation}Result");
        Ok(answer[format!("{operation}Response")][result].take())
    }

    /// Calls an operation and returns its output, if it has any.
    pub async fn invoke(
        &mut self,
        ServiceApi(service, protocol): ServiceApi,
        operation: &str,
        input: &Value,
    ) -> anyhow::Result<Value> {
        match protocol {
            ClientProtocol::Json(version, prefix) => {
                let request = Request::post("/")
                    .header("content-type", format!("application/x-amz-json-{version}"))
                    .header("x-amz-target", format!("{prefix}.{operation}"));
                output(&self.send(service, request, input.to_string().into()).await?)
            }
            ClientProtocol::Rest => {
                let path = format!("/{}{}", operation[..1].to_lowercase(), &operation[1..]);
                let request = Request::post(path).header("content-type", "application/json");
                output(&self.send(service, request, input.to_string().into()).await?)
            }
            ClientProtocol::Query(version) => {
                let members = flatten("", &with_entries(input.clone()), "member.");
                let members = Vec::from_iter(members.iter().map(|(name, it)| (&**name, &**it)));
                self.query(service, version, operation, &members).await
            }
        }
    }

    /// Calls a Kinesis operation and returns its output, if it has any.
    ///
    /// # Errors
    /// As for [`ApiConnection::call`], or if the response is not JSON.
    pub async fn stream(&mut self, operation: &str, input: &Value) -> anyhow::Result<Value> {
        let body = self.stream_bytes(operation, input.to_string().into()).await?;
        output(&body)
    }

    /// Calls a Kinesis operation. `input` and the response are encoded JSON.
    ///
    /// # Errors
    /// As for [`ApiConnection::call`].
    pub async fn stream_bytes(&mut self, operation: &str, input: Bytes) -> anyhow::Result<Bytes> {
        self.send("kinesis", of_stream(operation), input).await
    }

    /// Calls a Kinesis operation that responds with an event stream, and returns the body.
    ///
    /// # Errors
    /// As for [`ApiConnection::call`].
    pub async fn events(&mut self, operation: &str, input: &Value) -> anyhow::Result<Incoming> {
        let request = of_stream(operation).body(input.to_string().into())?;
        let answer = self.sign_and_send("kinesis", request).await?;
        anyhow::ensure!(answer.status().is_success(), "{}", answer.status());
        Ok(answer.into_body())
    }

    /// Signs further requests with this key.
    pub fn sign_with(&mut self, access_key_id: &str, secret: &str) {
        self.sign_as(access_key_id, secret, None);
    }

    /// Signs further requests with this key, which may belong to a session.
    pub fn sign_as(&mut self, access_key_id: &str, secret: &str, token: Option<String>) {
        self.signer.credentials = RequestSigner::new(access_key_id.into(), secret.into(), token);
    }

    /// Hashes a body that will be sent many times, so that its signatures need not do so.
    pub fn will_repeat(&mut self, body: &Bytes) {
        self.signer.repeated = Some((body.clone(), payload_hash(body)));
    }

    /// Signs a request for `service`, sends it, and returns the response's body.
    ///
    /// # Errors
    /// As for [`ApiConnection::call`].
    pub async fn send(
        &mut self,
        service: &str,
        request: request::Builder,
        body: Bytes,
    ) -> anyhow::Result<Bytes> {
        let Some((target, env)) = self.retry.clone() else {
            return Ok(self.send_once(service, request.body(body)?).await?.into_body());
        };
        // The id makes all attempts one call.
        let id = format!("{:016x}{:016x}", env.random.next_u64(), env.random.next_u64());
        let mut request = request.header("amz-sdk-invocation-id", id).body(body)?;
        let (started_at, mut attempt) = (Instant::now(), 1);
        let mut progress = ProgressDisplay::delayed();
        loop {
            let count = format!("attempt={attempt}; max={ATTEMPTS_MAX}");
            request.headers_mut().insert("amz-sdk-request", count.try_into()?);
            let call = async {
                // Behind a load balancer, a new connection may reach a healthier node.
                if attempt > 1 {
                    self.http = target.connect(&env).await?.http;
                }
                self.send_once(service, request.clone()).await
            };
            let error = match with_timeout(call).await {
                Ok(response) => return Ok(response.into_body()),
                Err(error) => error,
            };
            if !error.downcast_ref().is_none_or(ServiceError::is_transient) {
                return Err(error);
            }
            if attempt == ATTEMPTS_MAX || started_at.elapsed() > RETRY_WINDOW {
                return Err(error.context(
                    ExitKind::Unreachable.with_message(format!("{attempt} attempts failed")),
                ));
            }
            progress.print_line(format!("retrying: {error:#}"));
            tokio::time::sleep(RETRIES.pause(attempt - 1)).await;
            attempt += 1;
        }
    }

    /// Makes a single attempt. An error response becomes a [`ServiceError`].
    pub fn send_once<'a>(
        &'a mut self,
        service: &'a str,
        request: Request<Bytes>,
    ) -> BoxFuture<'a, anyhow::Result<Response<Bytes>>> {
        Box::pin(async move {
            let (head, body) = self.sign_and_send(service, request).await?.into_parts();
            let body = http_client::read_body(body, ANSWER_BYTES_MAX).await?;
            let response = Response::from_parts(head, body);
            if response.status().is_success() {
                Ok(response)
            } else {
                Err(ServiceError::parse(service, self.region(), &response).into())
            }
        })
    }

    async fn sign_and_send(
        &mut self,
        service: &str,
        mut request: Request<Bytes>,
    ) -> anyhow::Result<Response<Incoming>> {
        request.headers_mut().insert("host", self.host.parse()?);
        self.signer.sign(service, &mut request)?;
        self.http.send(request).await
    }

    /// Calls an SQS operation with JSON values, and returns its output, if it has any.
    ///
    /// # Errors
    /// As for [`ApiConnection::call`], or if the response is not JSON.
    pub async fn call_sqs(&mut self, operation: &str, input: &Value) -> anyhow::Result<Value> {
        let body = self.call(operation, input.to_string().into()).await?;
        output(&body)
    }
}

/// A string member of an output, or nothing if it is absent.
pub fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// Gives a call 30 seconds.
pub async fn with_timeout<T>(call: impl Future<Output = anyhow::Result<T>>) -> anyhow::Result<T> {
    let answer = tokio::time::timeout(Duration::from_secs(30), call).await;
    answer.context(ExitKind::Unreachable.with_message("no response within 30 seconds"))?
}

/// The values in a document, by their dotted paths. `item` precedes the numbers of a list's items.
pub fn flatten(path: &str, value: &Value, item: &str) -> Vec<(String, String)> {
    let dot = if path.is_empty() { "" } else { "." };
    let under = |name: &str, value| flatten(&format!("{path}{dot}{name}"), value, item);
    match value {
        Value::Null => Vec::new(),
        Value::Object(members) => members.iter().flat_map(|(name, it)| under(name, it)).collect(),
        Value::Array(list) => {
            (1..).zip(list).flat_map(|(n, it)| under(&format!("{item}{n}"), it)).collect()
        }
        Value::String(text) => vec![(path.to_owned(), text.clone())],
        other => vec![(path.to_owned(), other.to_string())],
    }
}

/// The query protocol writes the maps of SNS as numbered entries.
fn with_entries(mut input: Value) -> Value {
    for (map, key, value) in
        [("Attributes", "key", "value"), ("MessageAttributes", "Name", "Value")]
    {
        if let Some(Value::Object(members)) = input.get_mut(map) {
            let entries = (1..).zip(std::mem::take(members));
            members.extend(entries.map(|(number, (name, it))| {
                (format!("entry.{number}"), serde_json::json!({ key: name, value: it }))
            }));
        }
    }
    input
}

fn output(body: &[u8]) -> anyhow::Result<Value> {
    if body.is_empty() {
        return Ok(Value::Null);
    }
    serde_json::from_slice(body).context("the response is not JSON")
}

fn of_stream(operation: &str) -> request::Builder {
    Request::post("/")
        .header("content-type", "application/x-amz-json-1.1")
        .header("x-amz-target", format!("Kinesis_20131202.{operation}"))
}
