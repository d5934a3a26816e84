//! The calls that an application's own processes make: for their code, and with their logs.

use std::sync::Arc;

use api_analytics::errors::ensure;
use api_analytics::runner::{self, ApplicationLogs, CodePart, ReadCode};
use base64::prelude::*;
use bytes::Bytes;
use node_core::routing::catalog::ResourceView;
use node_shared::logs::{LogAppend, ServiceLogEvent};
use raft::command::catalog::{ResourceKey, ResourceType};
use ring::digest::{SHA256, digest};
use serde_json::{Value, json};

use super::credentials::APPLICATION_ID;
use crate::record::{self, ApplicationRecord};
use crate::{Context, Result, code, store};

const LINES_MAX: usize = 10_000;

/// Only the sessions that were issued for this application are allowed. They need no policy.
pub(crate) fn authorize(
    context: &Context<'_>,
    application: &runner::ApplicationIdentity,
) -> Result<()> {
    let caller = &context.requester;
    if caller.account() == Some(&application.account)
        && caller.identity.keys.get(APPLICATION_ID).contains(&application.id)
    {
        return Ok(());
    }
    let reason = "because only the application itself may make this call";
    context.deny(&context.action(), &record::arn(&key(application)), reason)
}

pub(crate) async fn read_application_code(
    context: &Context<'_>,
    input: ReadCode,
) -> Result<CodePart> {
    let application = find(context, &input.application).await?;
    let part = code::read(context.backend, &application.key, &input.id, input.offset).await?;
    Ok(CodePart { data: BASE64_STANDARD.encode(part) })
}

pub(crate) async fn put_application_logs(
    context: &Context<'_>,
    logs: ApplicationLogs,
) -> Result<Value> {
    ensure(logs.lines.len() <= LINES_MAX, format!("A batch has at most {LINES_MAX} lines."))?;
    let application = find(context, &logs.application).await?;
    let own_group = format!("/aws/kinesis-analytics/{}", application.key.name);
    let configured = application.running_version().log_stream();
    let (group, stream) = configured.unwrap_or((&own_group, &logs.process));
    let id = format!("{} {} {}", application.id, logs.sequence, logs.process);
    let event = |(time_ms, message)| ServiceLogEvent { time_ms, message };
    let events = Vec::from_iter(logs.lines.into_iter().map(event));
    let append = LogAppend {
        sender: &context.requester,
        account: &application.key.account,
        region: &application.key.region,
        group,
        stream,
        id: Bytes::copy_from_slice(&digest(&SHA256, id.as_bytes()).as_ref()[..16]),
        events: &events,
    };
    node_shared::logs::append(context.backend, append).await?;
    Ok(json!({}))
}

async fn find(
    context: &Context<'_>,
    wanted: &runner::ApplicationIdentity,
) -> Result<Arc<ResourceView<ApplicationRecord>>> {
    context.catch_up().await?;
    let found = context.backend.catalog.local_resource::<ApplicationRecord>(&key(wanted));
    found.filter(|found| found.id == wanted.id).ok_or_else(|| store::missing(&wanted.name))
}

fn key(application: &runner::ApplicationIdentity) -> ResourceKey {
    let runner::ApplicationIdentity { account, region, name, .. } = application.clone();
    ResourceKey { resource_type: ResourceType::Application.into(), account, region, name }
}
