//! The operation `Invoke`.

use api_lambda::{InvocationType, InvokeInput, InvokeOutput, LogType, ensure, specs};
use api_wire::error::{ApiError, service_unavailable};
use api_wire::types::Blob;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use serde::de::IgnoredAny;
use serde_json::Value;
use tokio::time::Instant;

use crate::function::{self, FunctionName};
use crate::invoker::{CATALOG_WAIT, InvocationTicket, InvokeCall, ResultClaim, convert};
use crate::{Context, events};

/// AWS's limit for the encoded `ClientContext`.
const CLIENT_CONTEXT_BYTES_MAX: usize = 3_583;
/// A longer X-Ray header is ignored.
const TRACE_BYTES_MAX: usize = 512;

pub(crate) async fn invoke(
    context: &Context<'_>,
    input: InvokeInput,
) -> Result<InvokeOutput, ApiError> {
    let (backend, invoker) = (context.backend, &context.service.invoker);
    let kind = input.invocation_type.unwrap_or(InvocationType::RequestResponse);
    let call = parse(context, input)?;
    check_json(call.payload.clone()).await?;
    let name = call.function.clone();
    if kind == InvocationType::RequestResponse {
        // The caller may just have updated the function through another node.
        let _ = backend.catalog.catch_up(CATALOG_WAIT).await;
    }
    if let Err(error) = function::find(backend, &name).await {
        invoker.is_bare_url(&name).then_some(()).ok_or(error)?;
        ensure!(
            kind != InvocationType::Event,
            "Create the function with CreateFunction to invoke it asynchronously."
        );
    }
    let status = |code| InvokeOutput { status_code: Some(code), ..InvokeOutput::default() };
    match kind {
        InvocationType::DryRun => Ok(status(204)),
        InvocationType::Event => {
            let InvokeCall { request_id, trace, payload, .. } = call;
            let (qualifier, trace) = (name.qualifier, Some(trace));
            let event = events::AsyncInvocation { qualifier, request_id, trace, payload };
            events::enqueue(backend, &name.key, event, context.invocation.clone()).await?;
            Ok(status(202))
        }
        InvocationType::RequestResponse => {
            let (began, wants_tail) = (Instant::now(), call.wants_tail);
            let outcome = invoker.invoke_detached(call).await;
            context.waited.add(began.elapsed());
            let (ran, has_failed) = outcome.into_result(&name)?;
            Ok(InvokeOutput {
                function_error: has_failed.then(|| "Unhandled".to_owned()),
                log_result: wants_tail.then(|| STANDARD.encode(ran.log_tail)),
                payload: Some(Blob(ran.payload)),
                executed_version: Some(ran.version),
                ..status(200)
            })
        }
    }
}

fn parse(context: &Context<'_>, input: InvokeInput) -> Result<InvokeCall, ApiError> {
    ensure!(input.durable_execution_name.is_none(), "DurableExecutionName is not supported.");
    ensure!(input.tenant_id.is_none(), "TenantId is not supported.");
    let payload = input.payload.map(|blob| blob.0).filter(|bytes| !bytes.is_empty());
    let payload = payload.unwrap_or(Bytes::from_static(b"{}"));
    let client_context = input.client_context.map(|encoded| {
        let message = "Client context must be a valid Base64-encoded JSON object.";
        client_context(&encoded).ok_or_else(|| malformed(message.to_owned()))
    });
    let trace =
        context.head.headers.get("x-amzn-trace-id").filter(|value| value.len() <= TRACE_BYTES_MAX);
    let qualifier = input.qualifier.as_deref();
    let function = FunctionName::parse(&context.call.caller, &input.function_name, qualifier)?;
    // An SDK's retry has the same idempotency key, so it finds its invocation.
    let owner = format!("call {} {}", function.arn(), hex::encode(&context.invocation));
    Ok(InvokeCall {
        function,
        ticket: InvocationTicket::new(owner, &()),
        items: Vec::new(),
        claim: ResultClaim::default(),
        adopted: None,
        payload,
        request_id: context.request_id.to_owned(),
        client_context: client_context.transpose()?,
        trace: InvokeCall::trace(context.backend, trace.and_then(|value| value.to_str().ok())),
        wants_tail: input.log_type == Some(LogType::Tail),
        is_awaited: true,
    })
}

async fn check_json(payload: Bytes) -> Result<(), ApiError> {
    let parsed = convert(payload.len(), move || {
        let text = str::from_utf8(&payload).map_err(serde::de::Error::custom);
        text.and_then(serde_json::from_str::<IgnoredAny>).map(drop)
    });
    let parsed = parsed.await.ok_or_else(service_unavailable)?;
    parsed.map_err(|error| malformed(format!("Could not parse request body into json: {error}")))
}

fn malformed(message: String) -> ApiError {
    ApiError::new(&specs::INVALID_REQUEST_CONTENT, message)
}

/// Decodes a `ClientContext` into JSON that fits in a header of the Runtime API.
fn client_context(encoded: &str) -> Option<String> {
    let json =
        (encoded.len() <= CLIENT_CONTEXT_BYTES_MAX).then(|| STANDARD.decode(encoded))?.ok()?;
    let json = serde_json::from_slice(&json).ok().filter(Value::is_object)?.to_string();
    let escape = |unit: u16| match u8::try_from(unit) {
        Ok(byte @ ..0x7f) => char::from(byte).to_string(),
        _ => format!("\\u{unit:04x}"),
    };
    Some(json.encode_utf16().map(escape).collect())
}
