//! A small client of SQS, SNS and Kinesis for commands of this program: one connection, without
//! retries. What a command tells is what one call gave.

use anyhow::Context;
use bytes::Bytes;
use clap::Args;
use http::{Request, Response, Uri, request};
use http_body_util::{BodyExt, Full, Limited};
use hyper::body::Incoming;
use hyper::client::conn::http1::{SendRequest, handshake};
use hyper_util::rt::TokioIo;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use raft::env::Env;
use serde_json::Value;

/// The largest answer is that of GetRecords: 10 MiB and one more record, in base64.
const ANSWER_BYTES_MAX: usize = 32 << 20;

/// Where calls go.
#[derive(Args, Clone, Debug)]
pub struct Target {
    /// The AWS API of a node, or of a service in front of the nodes; `http` only.
    #[arg(
        long,
        env = "AWS_ENDPOINT_URL",
        default_value = "http://127.0.0.1:4566"
    )]
    pub endpoint: Uri,
    /// The region that the requests are for.
    #[arg(long, env = "AWS_DEFAULT_REGION", default_value = "us-east-1")]
    pub region: String,
}

/// A connection to an endpoint, for one call at a time.
pub(crate) struct Connection {
    sender: SendRequest<Full<Bytes>>,
    host: String,
    region: String,
}

impl Target {
    /// Connects.
    ///
    /// # Errors
    /// If the endpoint is no `http://` URL, or nobody listens there.
    pub(crate) async fn connect(&self, env: &Env) -> anyhow::Result<Connection> {
        let scheme = self.endpoint.scheme_str();
        anyhow::ensure!(scheme == Some("http"), "{} is no http:// URL", self.endpoint);
        let authority = self.endpoint.authority().context("the endpoint has no host")?;
        let address = format!("{}:{}", authority.host(), authority.port_u16().unwrap_or(80));
        let stream = env.net.connect(&address).await;
        let stream = stream.with_context(|| format!("cannot connect to {address}"))?;
        let (sender, connection) = handshake(TokioIo::new(stream)).await?;
        // It ends with the sender, and what breaks it breaks the call, too.
        tokio::spawn(connection);
        Ok(Connection {
            sender,
            host: authority.as_str().to_owned(),
            region: self.region.clone(),
        })
    }
}

impl Connection {
    /// Calls an operation of SQS; `input` and the answer are JSON.
    ///
    /// # Errors
    /// If the connection breaks, or the answer is an error, with its text.
    pub(crate) async fn call(&mut self, operation: &str, input: Bytes) -> anyhow::Result<Bytes> {
        let request = Request::post("/")
            .header("content-type", "application/x-amz-json-1.0")
            .header("x-amz-target", format!("AmazonSQS.{operation}"));
        self.send("sqs", request, input).await
    }

    /// Calls an operation of SNS with members as forms name them. Gives its result.
    ///
    /// # Errors
    /// As for [`Connection::call`], or if the answer is no JSON.
    pub(crate) async fn notify(
        &mut self,
        operation: &str,
        members: &[(&str, &str)],
    ) -> anyhow::Result<Value> {
        let mut form = format!("Action={operation}&Version=2010-03-31");
        for (name, value) in members {
            let value = utf8_percent_encode(value, NON_ALPHANUMERIC);
            form.push_str(&format!("&{name}={value}"));
        }
        let request = Request::post("/")
            .header("accept", "application/json")
            .header("content-type", "application/x-www-form-urlencoded");
        let answer = self.send("sns", request, form.into()).await?;
        let mut answer: Value = serde_json::from_slice(&answer).context("the answer is no JSON")?;
        let result = format!("{operation}Result");
        Ok(answer[format!("{operation}Response")][result].take())
    }

    /// Calls an operation of Kinesis. Operations without an output give none.
    ///
    /// # Errors
    /// As for [`Connection::call`], or if the answer is no JSON.
    pub(crate) async fn stream(&mut self, operation: &str, input: &Value) -> anyhow::Result<Value> {
        let body = self.stream_bytes(operation, input.to_string().into()).await?;
        if body.is_empty() {
            return Ok(Value::Null);
        }
        serde_json::from_slice(&body).context("the answer is no JSON")
    }

    /// The same; `input` and the answer are JSON.
    ///
    /// # Errors
    /// As for [`Connection::call`].
    pub(crate) async fn stream_bytes(
        &mut self,
        operation: &str,
        input: Bytes,
    ) -> anyhow::Result<Bytes> {
        self.send("kinesis", of_stream(operation), input).await
    }

    /// Calls an operation of Kinesis whose answer is a stream of events, and gives its body.
    ///
    /// # Errors
    /// As for [`Connection::call`].
    pub(crate) async fn events(
        &mut self,
        operation: &str,
        input: &Value,
    ) -> anyhow::Result<Incoming> {
        let request = of_stream(operation);
        let answer = self.ask_for("kinesis", request, input.to_string().into()).await?;
        anyhow::ensure!(answer.status().is_success(), "{}", answer.status());
        Ok(answer.into_body())
    }

    /// Sends a request with a dummy signature: the server does not verify signatures yet.
    async fn send(
        &mut self,
        service: &str,
        request: request::Builder,
        body: Bytes,
    ) -> anyhow::Result<Bytes> {
        let answer = self.ask_for(service, request, body).await?;
        let status = answer.status();
        let body = Limited::new(answer.into_body(), ANSWER_BYTES_MAX).collect().await;
        let body = body
            .map_err(|error| anyhow::anyhow!(error))
            .context("the answer broke off")?
            .to_bytes();
        let text = || String::from_utf8_lossy(&body);
        anyhow::ensure!(status.is_success(), "{status}: {}", text());
        Ok(body)
    }

    async fn ask_for(
        &mut self,
        service: &str,
        request: request::Builder,
        body: Bytes,
    ) -> anyhow::Result<Response<Incoming>> {
        let scope = format!("millrace/20260101/{}/{service}/aws4_request", self.region);
        let authorization =
            format!("AWS4-HMAC-SHA256 Credential={scope}, SignedHeaders=host, Signature=0");
        let request = request
            .header("host", &self.host)
            .header("authorization", authorization)
            .body(Full::from(body))?;
        self.sender.ready().await?;
        Ok(self.sender.send_request(request).await?)
    }

    /// The same with values. Operations without an output give none.
    ///
    /// # Errors
    /// As for [`Connection::call`], or if the answer is no JSON.
    pub(crate) async fn ask(&mut self, operation: &str, input: &Value) -> anyhow::Result<Value> {
        let body = self.call(operation, input.to_string().into()).await?;
        if body.is_empty() {
            return Ok(Value::Null);
        }
        serde_json::from_slice(&body).context("the answer is no JSON")
    }
}

fn of_stream(operation: &str) -> request::Builder {
    Request::post("/")
        .header("content-type", "application/x-amz-json-1.1")
        .header("x-amz-target", format!("Kinesis_20131202.{operation}"))
}
