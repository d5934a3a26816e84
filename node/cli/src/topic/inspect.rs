//! `millrace topic show` and `test-filters`.

use api_admin::{FilterResults, Topic};
use node_client::{ApiConnection, text};
use serde_json::json;

use crate::access::{SharedAccessFlags, items};
use crate::manage::TOPIC;
use crate::parse::OutgoingAttributes;
use crate::print::{cell, fields, section, table};

pub(super) async fn show(
    client: &mut ApiConnection,
    shared: &SharedAccessFlags,
    topic: &str,
) -> anyhow::Result<()> {
    let mut input = json!({ "Arn": client.resolve("sns", topic).await? });
    let attributes = TOPIC.describe(client, text(&input["Arn"])).await?;
    let mut topic: Topic = client.admin("InspectTopic", &input).await?;
    // InspectTopic leaves out defaults and counts. The query protocol writes a map as pairs.
    let pairs = items(&attributes).map(|it| (text(&it["key"]).into(), text(&it["value"]).into()));
    topic.attributes = pairs.collect();
    while let Some(token) = topic.next_token {
        input["NextToken"] = token.into();
        let page: Topic = client.admin("InspectTopic", &input).await?;
        topic.subscriptions.extend(page.subscriptions);
        topic.next_token = page.next_token;
    }
    let header = ["PROTOCOL", "ENDPOINT", "DELIVERED", "FILTERED", "FAILED", "FILTER", "TROUBLE"];
    let rows = topic.subscriptions.iter().map(|it| {
        let last_error = it.last_error.as_ref().map(|error| format!("last error: {error}"));
        [
            it.protocol.clone(),
            it.endpoint.clone(),
            it.delivered.to_string(),
            it.filtered.to_string(),
            it.failed.to_string(),
            cell(it.filter.as_ref()),
            cell(it.trouble.clone().or(last_error)),
        ]
    });
    shared.print(&json!(topic), [fields(&json!(topic.attributes)), section(header, rows)].concat());
    Ok(())
}

pub(super) async fn test_filters(
    client: &mut ApiConnection,
    shared: &SharedAccessFlags,
    topic: &str,
    body: &str,
    attributes: &OutgoingAttributes,
) -> anyhow::Result<()> {
    let arn = client.resolve("sns", topic).await?;
    let mut input = json!({ "Arn": arn, "Body": body, "Attributes": attributes.to_json() });
    let mut results = Vec::new();
    loop {
        let page: FilterResults = client.admin("TestFilters", &input).await?;
        results.extend(page.results);
        let Some(token) = page.next_token else { break };
        input["NextToken"] = token.into();
    }
    if results.is_empty() {
        eprintln!("the topic has no subscriptions");
    }
    let rows = results.iter().map(|it| {
        let matches = if it.matches { "yes" } else { "no" };
        [it.endpoint.clone(), matches.to_owned(), it.reason.clone()]
    });
    shared.print(&json!(results), table(["ENDPOINT", "MATCHES", "REASON"], rows));
    Ok(())
}
