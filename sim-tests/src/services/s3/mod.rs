//! S3: uploads and their events, and the calls that other workloads need to read a bucket.

use std::collections::BTreeMap;
use std::time::Duration;

use serde_json::{Value, json};

use super::{CallStyle, ClientRequest, SimService, StoryLines, WireRequest, WorkloadContext};
use crate::history::CallOutcome;
use crate::now::now;

mod rule;
mod workload;

/// The service.
pub(super) const S3: SimService = SimService {
    name: "s3",
    wire: WireRequest::Objects,
    workloads: &[&workload::UPLOADS],
    judge: rule::judge,
    describe_history: |_, _, _| StoryLines::new(),
};

/// Creates a bucket. Returns false if the load ends first.
pub(super) async fn create_bucket(context: &WorkloadContext, name: &str) -> anyhow::Result<bool> {
    let created = done(context, &S3, "CreateBucket", json!({"Path": name}));
    let left = context.setting.load_end.saturating_sub(now());
    Ok(tokio::time::timeout(left, created).await.ok().transpose()?.is_some())
}

/// The text of each object in a bucket, by key. The keys must need no encoding.
pub(super) async fn objects(
    context: &WorkloadContext,
    bucket: &str,
) -> anyhow::Result<BTreeMap<String, String>> {
    let list = done(context, &S3, "ListObjects", json!({"Path": bucket})).await?;
    let mut objects = BTreeMap::new();
    for (key, _) in text(&list["Body"]).split("<Key>").filter_map(|rest| rest.split_once("</Key>"))
    {
        let object =
            done(context, &S3, "GetObject", json!({"Path": format!("{bucket}/{key}")})).await?;
        objects.insert(key.to_owned(), text(&object["Body"]).to_owned());
    }
    Ok(objects)
}

/// Repeats a call until it is done.
pub(super) async fn done(
    context: &WorkloadContext,
    service: &'static SimService,
    operation: &'static str,
    input: Value,
) -> anyhow::Result<Value> {
    loop {
        let request =
            ClientRequest { service, label: &context.name, operation, input: input.clone() };
        match context.client.call_with(CallStyle::SDK_DEFAULT, request).await {
            CallOutcome::Done(reply) => return Ok(reply),
            CallOutcome::Rejected(error) => anyhow::bail!("{operation}: {error}"),
            CallOutcome::Unknown(_) => tokio::time::sleep(Duration::from_millis(300)).await,
        }
    }
}

pub(super) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
