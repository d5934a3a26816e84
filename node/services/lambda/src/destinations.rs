//! Sends a record about an invocation to a queue, a topic, a bucket or a function.

use std::fmt;

use api_lambda::ensure;
use api_lambda::errors::invalid;
use api_sqs::message::BYTES_MAX as MESSAGE_BYTES_MAX;
use api_wire::arn::Arn;
use api_wire::error::{self, ApiError, FaultParty};
use api_wire::protocol::Body;
use bytes::Bytes;
use http::{Extensions, HeaderMap, HeaderValue};
use node_core::access::Requester;
use node_core::service::destinations::{MessageTransfer, TransferError};
use node_core::service::{
    Backend, CallInput, InternalCall, InternalCallError, fresh_invocation, random_id,
};
use node_identity::service_session;
use serde_json::json;

use crate::events::{self, AsyncInvocation};
use crate::function::FunctionName;
use crate::{LambdaService, PRINCIPAL};

/// The execution role of a function.
#[derive(Clone, Copy)]
pub(crate) struct ExecutionRole<'a> {
    pub(crate) function_arn: &'a str,
    pub(crate) role_arn: &'a str,
}

/// What a destination gets.
#[derive(Clone, Copy, Default)]
pub(crate) struct DestinationRecord<'a> {
    pub(crate) body: &'a str,
    /// Only for buckets.
    pub(crate) object_key: &'a str,
    /// The name, type and value of each message attribute. Only for queues and topics.
    pub(crate) attributes: &'a [(&'a str, &'a str, &'a str)],
    /// The number of attempts and the cause, if it is a dead letter. Only for queues.
    pub(crate) failure: Option<(u32, &'static str)>,
    /// The X-Ray header. Only for functions and buckets.
    pub(crate) trace: Option<&'a str>,
    /// The idempotency key.
    pub(crate) key: Option<[u8; 16]>,
}

/// Why a record was not delivered.
#[derive(Debug)]
pub(crate) struct DestinationError {
    message: String,
    /// Whether a retry can succeed without a change of settings.
    pub(crate) is_transient: bool,
}

impl ExecutionRole<'_> {
    /// A session with the role's current policies.
    pub(crate) fn session(self, backend: &Backend) -> Result<Requester, DestinationError> {
        let Backend { access, catalog, .. } = backend;
        // A trust policy must see the same `aws:SourceArn` for every version and alias.
        let function = FunctionName::from_arn(self.function_arn).map(|name| name.unqualified_arn());
        let session = function
            .and_then(|arn| service_session(access, catalog, PRINCIPAL, &arn, self.role_arn));
        session.ok_or_else(|| DestinationError {
            message: "The role defined for the function cannot be assumed by Lambda.".to_owned(),
            is_transient: false,
        })
    }
}

/// Makes one attempt to deliver a record.
pub(crate) async fn send(
    lambda: &LambdaService,
    role: ExecutionRole<'_>,
    to_arn: &str,
    record: DestinationRecord<'_>,
) -> Result<(), DestinationError> {
    let (backend, key) = (&lambda.backend, record.key);
    let requester = &role.session(backend)?;
    let resource = Arn::parse(to_arn).ok_or(TransferError::Missing)?;
    let bytes = || Bytes::copy_from_slice(record.body.as_bytes());
    match resource.service {
        // The service would reject it too, but only after megabytes were encoded and parsed.
        "sqs" | "sns" if record.body.len() > MESSAGE_BYTES_MAX => {
            let message = format!("The record exceeds {MESSAGE_BYTES_MAX} bytes.");
            return Err(DestinationError { message, is_transient: false });
        }
        "sqs" => {
            // JSON allows these two characters, but SQS does not.
            let text = record.body.replace('\u{fffe}', r"\ufffe");
            let text = text.replace('\u{ffff}', r"\uffff");
            let mut body = json!({"QueueUrl": resource.resource, "MessageBody": text});
            for (name, data_type, value) in record.attributes {
                let attribute = json!({"DataType": data_type, "StringValue": value});
                body["MessageAttributes"][name] = attribute;
            }
            let input = CallInput::Json { target: "AmazonSQS.SendMessage", body: &body };
            let call = InternalCall { requester, resource, input, key };
            backend.call_with(call, origin(backend, role, record)).await?;
        }
        "sns" => {
            let attributes = attribute_parameters(record);
            let mut parameters = vec![("Action", "Publish"), ("Version", "2010-03-31")];
            parameters.extend([("TopicArn", to_arn), ("Message", record.body)]);
            parameters.extend(attributes.iter().map(|(name, value)| (name.as_str(), *value)));
            let input = CallInput::Query(&parameters);
            backend.call(InternalCall { requester, resource, input, key }).await?;
        }
        "s3" => {
            let (bucket, body) = (resource.resource, Body::Whole(bytes()));
            let mut headers = HeaderMap::new();
            if let Some(Ok(trace)) = record.trace.map(HeaderValue::from_str) {
                headers.insert("x-amzn-trace-id", trace);
            }
            lambda.objects.put(requester, bucket, record.object_key, headers, body).await?;
        }
        _ => {
            let function = events::authorize(backend, requester, to_arn).await?;
            let event = AsyncInvocation {
                qualifier: function.qualifier,
                request_id: random_id(&backend.env).to_string(),
                trace: record.trace.map(str::to_owned),
                payload: bytes(),
            };
            let key = key.map_or_else(|| fresh_invocation(&backend.env), Bytes::from_owner);
            events::enqueue(backend, &function.key, event, key).await?;
        }
    }
    Ok(())
}

/// Passes a dead letter's origin to SQS.
fn origin(backend: &Backend, role: ExecutionRole<'_>, record: DestinationRecord<'_>) -> Extensions {
    let mut extensions = Extensions::new();
    let origin = record.failure.map(|(attempts, cause)| {
        node_sqs::origin::new(&backend.catalog, role.function_arn, attempts, cause)
    });
    if let Some(origin) = origin {
        extensions.insert(origin);
    }
    extensions
}

/// A record's attributes as parameters of SNS's `Publish`.
fn attribute_parameters(record: DestinationRecord<'_>) -> Vec<(String, &str)> {
    let entries = (1..).zip(record.attributes).flat_map(|(number, &(name, data_type, value))| {
        [("Name", name), ("Value.DataType", data_type), ("Value.StringValue", value)]
            .map(|(member, text)| (format!("MessageAttributes.entry.{number}.{member}"), text))
    });
    entries.collect()
}

/// Checks that a destination of one of `services` exists, and that the role may write to it.
pub(crate) async fn check(
    lambda: &LambdaService,
    role: ExecutionRole<'_>,
    to_arn: &str,
    services: &[&str],
) -> Result<(), ApiError> {
    let unusable =
        |reason: &str| invalid(format!("The destination ARN {to_arn} is invalid: {reason}"));
    let to = Arn::parse(to_arn).filter(|arn| services.contains(&arn.service));
    let to = to.ok_or_else(|| unusable(&format!("use one of {}", services.join(", "))))?;
    ensure!(
        to_arn.trim_end_matches(":$LATEST") != role.function_arn.trim_end_matches(":$LATEST"),
        "You can't specify the function as a destination for itself."
    );
    let sender = &role.session(&lambda.backend).map_err(|error| invalid(error.message))?;
    let action = match to.service {
        "s3" => {
            let checked = lambda.objects.check_put(sender, to.resource, "aws/lambda/").await;
            return checked.map_err(|error| match error.spec().fault {
                FaultParty::Receiver => error::service_unavailable(),
                FaultParty::Sender => unusable(error.message()),
            });
        }
        _ if to_arn.ends_with(".fifo") => return Err(unusable("FIFO is not supported")),
        "sqs" => "SendMessage on SQS",
        "sns" => "Publish on SNS",
        _ => "InvokeFunction on Lambda",
    };
    match lambda
        .backend
        .destinations
        .transfer(MessageTransfer {
            sender,
            to,
            messages: &[],
            subject: "",
            partition: 0,
            origin: 0,
            ended_before: 0,
        })
        .await
    {
        Ok(_) => Ok(()),
        Err(TransferError::Unavailable) => Err(error::service_unavailable()),
        Err(TransferError::Denied) => Err(invalid(format!(
            "The provided execution role does not have permissions to call {action}"
        ))),
        Err(error) => Err(unusable(&error.to_string())),
    }
}

impl fmt::Display for DestinationError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl From<InternalCallError> for DestinationError {
    fn from(error: InternalCallError) -> DestinationError {
        DestinationError { message: error.to_string(), is_transient: error.is_transient() }
    }
}

impl From<ApiError> for DestinationError {
    fn from(error: ApiError) -> DestinationError {
        let is_throttled = error.is(api_lambda::errors::throttled().spec());
        let error = DestinationError::from(InternalCallError::from(error));
        DestinationError { is_transient: error.is_transient || is_throttled, ..error }
    }
}

impl From<TransferError> for DestinationError {
    fn from(error: TransferError) -> DestinationError {
        DestinationError {
            message: error.to_string(),
            is_transient: error == TransferError::Unavailable,
        }
    }
}
