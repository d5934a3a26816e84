//! `millrace events`: shows the journals of all nodes, merged by time.

use std::io::{ErrorKind, Write};
use std::time::Duration;

use anyhow::Context;
use api_wire::timestamp::Timestamp;
use clap::Args;
use clap::builder::PossibleValuesParser;
use node_cluster::admin::{pb, sentence};
use node_core::journal::JournalKind;
use raft::env::Env;

use super::admin_client::{AdminClient, operator_error};
use crate::operator::OperatorFlags;
use crate::{OutputFormat, print};

/// Longer than a node waits for its peers.
const TIMEOUT: Duration = Duration::from_secs(30);

/// Flags of `events`.
#[derive(Args, Debug)]
pub struct EventsFlags {
    #[command(flatten)]
    operator: OperatorFlags,
    /// Show events from this time on: an age such as 90s, 15m, 2h or 7d, or a UTC time such as
    /// 2026-01-31T12:00:00Z.
    #[arg(long, value_name = "TIME", value_parser = node_client::parse_time)]
    since: Option<u64>,
    /// Show events before this time, in the same format as --since.
    #[arg(long, value_name = "TIME", value_parser = node_client::parse_time)]
    until: Option<u64>,
    /// Show only these kinds of events, separated by commas.
    #[arg(long, value_delimiter = ',', value_parser = PossibleValuesParser::new(JournalKind::ALL.map(JournalKind::name)))]
    kind: Vec<String>,
    /// Show only events that this node recorded.
    #[arg(long)]
    node: Option<u64>,
    /// Show only events whose subject contains this string, such as a queue name.
    #[arg(long)]
    resource: Option<String>,
    /// Show at most this many events, up to 10000. The newest are kept.
    #[arg(long, default_value_t = 100)]
    limit: u32,
    /// Output format.
    #[arg(long, value_enum, default_value_t)]
    output: OutputFormat,
}

pub(crate) async fn run(env: &Env, flags: EventsFlags) -> anyhow::Result<()> {
    if flags.since.zip(flags.until).is_some_and(|(since, until)| since > until) {
        anyhow::bail!("--since is later than --until");
    }
    let (env, server) = flags.operator.locate(env).await?;
    let mut client = AdminClient::connect(&env, &server).await?;
    let request = pb::EventsRequest {
        since_ms: flags.since.unwrap_or(0),
        until_ms: flags.until,
        kinds: flags.kind,
        subject: flags.resource.unwrap_or_default(),
        node: flags.node,
        limit: flags.limit,
    };
    let reply = tokio::time::timeout(TIMEOUT, client.0.events(request)).await;
    let reply = reply.context("request timed out")?.map_err(operator_error)?.into_inner();
    let output = match flags.output {
        OutputFormat::Table => table(&reply.events),
        OutputFormat::Json => serde_json::to_string_pretty(&reply)? + "\n",
    };
    let written = std::io::stdout().write_all(output.as_bytes());
    for (node, reason) in &reply.unanswered {
        eprintln!("millrace: the events of node {node} are missing: {reason}");
    }
    if reply.events.len() == flags.limit as usize {
        eprintln!("millrace: there may be older events; raise --limit to see them");
    }
    match written {
        // The output is often piped into `head`.
        Err(error) if error.kind() == ErrorKind::BrokenPipe => Ok(()),
        written => Ok(written?),
    }
}

fn table(events: &[pb::Event]) -> String {
    let header = ["TIME", "NODE", "KIND", "EVENT"];
    print::table(header, events.iter().map(row)).into_iter().map(|line| line + "\n").collect()
}

fn row(event: &pb::Event) -> [String; 4] {
    let time = Timestamp::from_millis(event.time_ms);
    [
        time.map_or_else(|| event.time_ms.to_string(), |time| time.to_string()),
        event.node.to_string(),
        event.kind.clone(),
        sentence(event, None),
    ]
}
