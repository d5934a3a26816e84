//! The operations that runners call. [`api_lambda::runner`] describes the protocol.

use api_lambda::errors::invalid;
use api_lambda::runner::{
    COORDINATORS, EVENT_BYTES_MAX, InvocationReport, PAYLOAD_BYTES_MAX, POLL_WAIT, ProcessLogs,
    ReadCode, RunnerPoll, RunnerWork, TAIL_BYTES_MAX,
};
use api_lambda::{
    GetRunnerStatusInput, GetRunnerStatusOutput, RunnerRequest, RunnerResponse, ensure,
};
use api_wire::arn::Arn;
use api_wire::error::{ApiError, service_unavailable};
use api_wire::types::Blob;
use bytes::Bytes;
use node_core::service::Backend;
use node_shared::code;
use node_shared::logs::{LogAppend, ServiceLogEvent};
use ring::digest::{SHA256, digest};
use serde::de::DeserializeOwned;
use tokio::time::Instant;

use crate::function::{FunctionName, FunctionRecord};
use crate::invoker::{convert, encode};
use crate::{Context, PRINCIPAL, partitions};

type Response = Result<RunnerResponse, ApiError>;

pub(crate) async fn poll_invocations(context: &Context<'_>, input: RunnerRequest) -> Response {
    let poll: RunnerPoll = parse(input).await?;
    ensure!(poll.coordinator < COORDINATORS, "There are only {COORDINATORS} coordinators.");
    ensure!((1..=128).contains(&poll.runner.len()), "A runner's id must have 1 to 128 bytes.");
    let (backend, began) = (context.backend, Instant::now());
    let work = if partitions::find(backend).is_some() {
        node_identity::prepare_sessions(context).await?;
        context.service.invoker.poll(poll).await.map_err(|_| service_unavailable())
    } else {
        let key = partitions::key();
        backend.catalog.wait_until(began + POLL_WAIT, |c| c.resource(&key).is_some()).await;
        // Only a coordinator may renew the lease of invocations.
        Ok(encode(&RunnerWork {
            cancel: [poll.running, poll.reported].concat(),
            ..RunnerWork::default()
        }))
    };
    context.waited.add(began.elapsed());
    respond(work?)
}

pub(crate) async fn report_invocation(context: &Context<'_>, input: RunnerRequest) -> Response {
    let mut report: InvocationReport = parse(input).await?;
    ensure!(
        report.payload.len() <= PAYLOAD_BYTES_MAX,
        "The result exceeds {PAYLOAD_BYTES_MAX} bytes."
    );
    let tail = &mut report.log_tail;
    let start = (tail.len().saturating_sub(TAIL_BYTES_MAX)..).find(|at| tail.is_char_boundary(*at));
    tail.drain(..start.unwrap_or(0));
    ensure!(report.event.len() <= EVENT_BYTES_MAX, "The event exceeds {EVENT_BYTES_MAX} bytes.");
    respond(context.service.invoker.report(report).await.map_err(|_| service_unavailable())?)
}

pub(crate) async fn put_function_logs(context: &Context<'_>, input: RunnerRequest) -> Response {
    let logs: ProcessLogs = parse(input).await?;
    let Backend { access, catalog, .. } = context.backend;
    let arn = Arn::new("lambda", &logs.region, &logs.account, &format!("function:{}", logs.name))
        .to_string();
    let sender = node_identity::service_session(access, catalog, PRINCIPAL, &arn, &logs.role);
    let events =
        logs.lines.into_iter().map(|(time_ms, message)| ServiceLogEvent { time_ms, message });
    let id = digest(&SHA256, format!("{} {}", logs.sequence, logs.stream).as_bytes());
    let append = LogAppend {
        sender: &sender.ok_or_else(|| invalid("The function's role cannot be assumed."))?,
        account: &logs.account,
        region: &logs.region,
        group: &logs.group,
        stream: &logs.stream,
        id: Bytes::copy_from_slice(&id.as_ref()[..16]),
        events: &Vec::from_iter(events),
    };
    node_shared::logs::append(context.backend, append).await?;
    respond("{}".into())
}

pub(crate) async fn read_function_code(context: &Context<'_>, input: RunnerRequest) -> Response {
    let ReadCode { id, offset } = parse(input).await?;
    let (arn, id) = id.split_once(' ').unwrap_or_default();
    let function =
        FunctionName::from_arn(arn).ok_or_else(|| invalid("The code's id is malformed."))?;
    respond(code::read::<FunctionRecord>(context.backend, &function.key, id, offset).await?)
}

/// Tells an account why each of its runners without a sandbox has none.
pub(crate) async fn get_runner_status(
    context: &Context<'_>,
    _: GetRunnerStatusInput,
) -> Result<GetRunnerStatusOutput, ApiError> {
    if partitions::find(context.backend).is_none() {
        return Ok(GetRunnerStatusOutput { unsandboxed: Vec::new() });
    }
    let reasons = context.service.invoker.unsandboxed(context.call.caller.account.as_str()).await;
    Ok(GetRunnerStatusOutput { unsandboxed: reasons.map_err(|_| service_unavailable())? })
}

async fn parse<T: DeserializeOwned + Send + 'static>(input: RunnerRequest) -> Result<T, ApiError> {
    let body = input.body.unwrap_or_default().0;
    let parsed = convert(body.len(), move || serde_json::from_slice(&body)).await;
    parsed.ok_or_else(service_unavailable)?.map_err(|error| {
        invalid(format!("The runner's request is malformed at column {}.", error.column()))
    })
}

fn respond(body: Bytes) -> Response {
    Ok(RunnerResponse { body: Some(Blob(body)) })
}
