//! Prints the output of a function or an application from CloudWatch Logs.

use std::time::Duration;

use api_wire::timestamp::utc;
use clap::Args;
use node_client::api::LOGS;
use node_client::{ApiConnection, is_not_found, text};
use raft::env::Env;
use serde_json::Value;

use crate::access::{SharedAccessFlags, items};

/// `--follow` misses an event that arrives this much later than a newer one.
const LATE_MS: u64 = 30_000;

/// Flags of each `logs`.
#[derive(Args, Debug)]
#[group(skip)]
pub struct LogsFlags {
    /// Start this many minutes ago.
    #[arg(long, default_value_t = 10)]
    minutes: u32,
    /// Keep printing new output.
    #[arg(long, short)]
    follow: bool,
}

impl LogsFlags {
    /// `source` has the members of FilterLogEvents that name the group and its streams.
    pub(crate) async fn print(
        &self,
        env: &Env,
        connection: &mut ApiConnection,
        shared: &SharedAccessFlags,
        source: Value,
    ) -> anyhow::Result<()> {
        let mut tail = Tail {
            source,
            start_ms: env.clock.now().0.saturating_sub(u64::from(self.minutes) * 60_000),
            last_id: String::new(),
        };
        while tail.print_new(connection, shared).await.map(|()| self.follow)? {
            tokio::time::sleep(Duration::from_secs(1)).await;
        }
        Ok(())
    }
}

/// A position in a log group.
struct Tail {
    source: Value,
    start_ms: u64,
    /// Millrace's event ids rise in the order of arrival.
    last_id: String,
}

impl Tail {
    async fn print_new(
        &mut self,
        connection: &mut ApiConnection,
        shared: &SharedAccessFlags,
    ) -> anyhow::Result<()> {
        let mut input = self.source.clone();
        input["startTime"] = self.start_ms.into();
        let seen = self.last_id.clone();
        loop {
            let page = match connection.invoke(LOGS, "FilterLogEvents", &input).await {
                // The first output creates the group.
                Err(error) if is_not_found(&error) => return Ok(()),
                page => page?,
            };
            for event in items(&page["events"]).filter(|event| *text(&event["eventId"]) > *seen) {
                let time_ms = event["timestamp"].as_u64().unwrap_or_default();
                let time = utc(time_ms).format("%FT%T%.3fZ");
                // Runtimes separate the lines of a stack trace with carriage returns.
                let message = text(&event["message"]).trim_end().replace('\r', "\n");
                let entry = format!("{time} {}", printable(&message)).replace('\t', "  ");
                shared.print(event, entry.lines().map(str::to_owned));
                // A client may put an event with a time in the future.
                let past_ms = time_ms.min(event["ingestionTime"].as_u64().unwrap_or_default());
                self.start_ms = self.start_ms.max(past_ms.saturating_sub(LATE_MS));
                self.last_id = text(&event["eventId"]).max(&self.last_id).to_owned();
            }
            match page.get("nextToken") {
                Some(token) => input["nextToken"] = token.clone(),
                None => return Ok(()),
            }
        }
    }
}

/// The output of users' code must not control the terminal.
pub(crate) fn printable(text: &str) -> String {
    text.replace(|c: char| c.is_control() && !matches!(c, '\n' | '\t'), " ")
}
