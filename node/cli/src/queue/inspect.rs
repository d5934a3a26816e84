//! `millrace queue list`, `why` and `peek --summary`.

use std::collections::BTreeMap;

use api_admin::{
    DeadLetterGroup, DeadLetterSummary, Diagnosis, FunctionError, Kind, Page, PageOfResource,
    Severity,
};
use node_client::ApiConnection;
use node_client::exit::ExitKind;
use serde_json::{Value, json};

use crate::access::SharedAccessFlags;
use crate::map;
use crate::print::{self, age, cell, rate, section, table};

pub(super) async fn list(
    client: &mut ApiConnection,
    shared: &SharedAccessFlags,
) -> anyhow::Result<()> {
    let mut all = map::overview(client, Some(vec![Kind::Queue])).await?;
    all.resources.retain(|queue| queue.missing != Some(true));
    let header = ["NAME", "VISIBLE", "IN FLIGHT", "DELAYED", "OLDEST", "IN/S", "OUT/S", "TROUBLE"];
    let rows = all.resources.iter().map(|queue| {
        [
            queue.name.clone(),
            cell(queue.visible),
            cell(queue.in_flight),
            cell(queue.delayed),
            age(all.time, queue.oldest_time),
            rate(queue.rate_in),
            rate(queue.rate_out),
            cell(queue.trouble.as_ref().map(|verdict| &verdict.code)),
        ]
    });
    shared.print(&json!(all.resources), table(header, rows));
    Ok(())
}

pub(super) async fn diagnose(
    client: &mut ApiConnection,
    shared: &SharedAccessFlags,
    queue: &str,
) -> anyhow::Result<()> {
    let input = json!({ "Arn": client.resolve("sqs", queue).await? });
    let found: Diagnosis = client.admin("DiagnoseQueue", &input).await?;
    let mut lines = Vec::new();
    for verdict in &found.verdicts {
        lines.extend(map::explain(&verdict.code, verdict));
    }
    let counts = [
        cell(found.visible),
        cell(found.in_flight),
        cell(found.delayed),
        age(found.time, found.oldest_time),
    ];
    lines.extend(section(["VISIBLE", "IN FLIGHT", "DELAYED", "OLDEST"], [counts]));
    let held = found.held_groups.iter().map(|held| {
        [
            held.group.clone(),
            held.message_id.clone(),
            held.receive_count.to_string(),
            print::time(held.visible_time),
            held.waiting.to_string(),
        ]
    });
    lines.extend(section(["GROUP", "HELD BY", "RECEIVES", "UNTIL", "WAITING"], held));
    let consumers = found
        .consumers
        .iter()
        .map(|it| [it.principal.clone(), cell(it.address.as_ref()), print::time(it.last_time)]);
    lines.extend(section(["CONSUMER", "ADDRESS", "LAST RECEIVE"], consumers));
    let mut document = json!(found);
    // A peek opens a parked queue, so other queues get none.
    if found.verdicts.iter().any(|it| it.code == "DeadLetters") {
        let errors = function_errors(client, &input).await;
        let rows = errors.iter().map(|it| {
            [it.function_arn.clone(), cell(it.time.map(print::time)), it.message.clone()]
        });
        lines.extend(section(["FUNCTION", "TIME", "LAST ERROR"], rows));
        if !errors.is_empty() {
            document["FunctionErrors"] = json!(errors);
        }
    }
    shared.print(&document, lines);
    let is_healthy = found.verdicts.iter().all(|verdict| verdict.severity == Severity::Ok);
    anyhow::ensure!(is_healthy, ExitKind::Trouble.with_message(format!("{queue} needs attention")));
    Ok(())
}

/// An error for each function on the first page of dead letters, if the caller may peek.
async fn function_errors(client: &mut ApiConnection, queue: &Value) -> Vec<FunctionError> {
    let page: Page = client.admin("PeekMessages", queue).await.unwrap_or_default();
    let errors = page.messages.into_iter().filter_map(|it| it.dead_letter?.function_error);
    BTreeMap::from_iter(errors.map(|it| (it.function_arn.clone(), it))).into_values().collect()
}

pub(super) async fn summarize(
    client: &mut ApiConnection,
    shared: &SharedAccessFlags,
    arn: String,
) -> anyhow::Result<()> {
    let (mut input, mut groups) = (PageOfResource { arn, next_token: None }, BTreeMap::new());
    loop {
        let page: DeadLetterSummary = client.admin("SummarizeDeadLetters", &input).await?;
        for group in page.groups {
            let key = (group.source_arn.clone(), group.cause.clone(), group.hour_time);
            let add = |sum: &mut DeadLetterGroup| sum.count += group.count;
            groups.entry(key).and_modify(add).or_insert(group);
        }
        input.next_token = page.next_token;
        if input.next_token.is_none() {
            break;
        }
    }
    let groups = Vec::from_iter(groups.into_values());
    if groups.is_empty() {
        eprintln!("the queue is empty");
    }
    let rows = groups.iter().map(|it| {
        [
            it.count.to_string(),
            cell(it.source_arn.as_ref()),
            cell(it.hour_time.map(print::time)),
            cell(it.cause.as_ref()),
        ]
    });
    shared.print(&json!(groups), table(["MESSAGES", "SOURCE", "HOUR", "CAUSE"], rows));
    Ok(())
}
