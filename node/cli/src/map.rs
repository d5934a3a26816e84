//! `millrace map`: the console's map as text.

use std::collections::BTreeMap;

use api_admin::{Kind, Overview, OverviewInput, Resource, Severity, Verdict};
use node_client::ApiConnection;
use node_client::exit::ExitKind;
use raft::env::Env;
use serde_json::json;

use crate::access::SharedAccessFlags;
use crate::print::{age, rate, table, word};

pub(crate) async fn run(env: &Env, shared: &SharedAccessFlags) -> anyhow::Result<()> {
    let all = overview(&mut shared.target.client(env).await?, None).await?;
    let label = |it: &Resource| format!("{} {}", word(it.kind), it.name);
    let labels = BTreeMap::from_iter(all.resources.iter().map(|it| (&it.arn, label(it))));
    let (mut rows, mut problems) = (Vec::new(), Vec::new());
    for resource in &all.resources {
        let from = label(resource);
        rows.push([
            from.clone(),
            rate(resource.rate_in),
            rate(resource.rate_out),
            details(resource, all.time),
        ]);
        if let Some(verdict) = resource.trouble.as_ref().filter(|it| it.severity != Severity::Ok) {
            problems.extend(explain(&from, verdict));
        }
        for link in all.links.iter().filter(|link| link.from == resource.arn) {
            let to = labels.get(&link.to).unwrap_or(&link.to);
            let details = format!("{} {}", word(link.kind), link.filter.as_deref().unwrap_or(""));
            rows.push([format!("  -> {to}"), String::new(), rate(link.rate), details]);
            problems.extend(link.trouble.iter().map(|text| format!("{from} -> {to}: {text}")));
        }
    }
    let mut lines = table(["RESOURCE", "IN/S", "OUT/S", "DETAILS"], rows);
    let has_problems = !problems.is_empty();
    lines.extend(has_problems.then(String::new).into_iter().chain(problems));
    shared.print(&json!(all), lines);
    anyhow::ensure!(!has_problems, ExitKind::Trouble.with_message("some resources need attention"));
    Ok(())
}

/// The resources in the region, by kind and name.
pub(crate) async fn overview(
    client: &mut ApiConnection,
    kinds: Option<Vec<Kind>>,
) -> anyhow::Result<Overview> {
    let mut all: Overview = client.admin("GetOverview", &OverviewInput { kinds }).await?;
    all.resources.sort_by(|a, b| (a.kind, &a.name).cmp(&(b.kind, &b.name)));
    if all.truncated {
        eprintln!(
            "the list is incomplete: the region has too many resources, or some nodes did not answer"
        );
    } else if all.resources.is_empty() {
        let others = all.regions.iter().filter(|region| *region != client.region());
        let advice = String::from_iter(others.map(|region| format!("; try --region {region}")));
        eprintln!("found nothing that you may list in {}{advice}", client.region());
    }
    Ok(all)
}

/// A verdict with its advice and its command.
pub(crate) fn explain(subject: &str, verdict: &Verdict) -> Vec<String> {
    let mut lines = vec![format!("{subject} ({}): {}", word(verdict.severity), verdict.summary)];
    lines.extend(verdict.advice.iter().map(|advice| format!("  {advice}")));
    lines.extend(verdict.command.iter().map(|command| format!("  $ {command}")));
    lines
}

fn details(resource: &Resource, now_ms: u64) -> String {
    let count = |count: Option<u64>, state| count.map(|count| format!("{count} {state}"));
    let last_fragment = resource.last_fragment_time.map(|time| age(now_ms, Some(time)));
    // An application's detail has its lag.
    let lag_ms =
        resource.lag_millis.filter(|ms| *ms >= 1_000 && resource.kind != Kind::Application);
    let parts = [
        resource.trouble.as_ref().map(|verdict| format!("[{}]", verdict.code)),
        (resource.missing == Some(true)).then(|| "does not exist".to_owned()),
        count(resource.visible, "visible"),
        count(resource.in_flight.filter(|count| *count > 0), "in flight"),
        count(resource.delayed.filter(|count| *count > 0), "delayed"),
        resource.oldest_time.map(|time| format!("oldest {}", age(now_ms, Some(time)))),
        resource.stored_bytes.map(|bytes| indicatif::DecimalBytes(bytes).to_string()),
        last_fragment.map(|age| format!("last fragment {age} ago")),
        resource.detail.clone(),
        lag_ms.map(|lag_ms| format!("{} s behind", lag_ms / 1_000)),
    ];
    Vec::from_iter(parts.into_iter().flatten()).join(", ")
}
