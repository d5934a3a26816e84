//! `peek` for queues, topics and streams, and the flags that select messages.

use std::time::Duration;

use api_admin::{Message, Page, Peek};
use clap::builder::NonEmptyStringValueParser;
use clap::{Args, value_parser};
use node_client::ApiConnection;
use node_client::progress::ProgressDisplay;
use node_client::terminal::TerminalTable;
use serde_json::json;

use crate::OutputFormat;
use crate::access::SharedAccessFlags;
use crate::print::{self, cell};

const LIMIT_DEFAULT: u64 = 50;
const PAGE_MESSAGES_MAX: u64 = 1000;
const FOLLOW_PAUSE: Duration = Duration::from_secs(1);
const PREVIEW_CHARS_MAX: usize = 120;

/// Selects messages. All conditions must hold.
#[derive(Args, Debug)]
#[command(next_help_heading = "Selection")]
pub struct SelectorFlags {
    /// A message id, or a record's sequence number. Can be repeated.
    #[arg(long = "id", value_name = "ID")]
    ids: Vec<String>,
    /// Text that the body contains.
    #[arg(long, value_name = "TEXT", value_parser = NonEmptyStringValueParser::new())]
    contains: Option<String>,
    /// An SNS filter policy for the body.
    #[arg(long, value_name = "JSON")]
    filter: Option<String>,
    /// An SNS filter policy for the message attributes.
    #[arg(long, value_name = "JSON")]
    attribute_filter: Option<String>,
    /// A message group, or a partition key.
    #[arg(long)]
    group: Option<String>,
    /// Sent at or after this time: an age such as 10m, 2h or 7d, or 2026-01-31T12:00:00Z.
    #[arg(long, value_name = "TIME", value_parser = node_client::parse_time)]
    since: Option<u64>,
    /// Sent before this time.
    #[arg(long, value_name = "TIME", value_parser = node_client::parse_time)]
    until: Option<u64>,
    /// At most this many messages [default: 50 for a peek without --follow, otherwise all].
    #[arg(long, value_parser = value_parser!(u64).range(1..))]
    limit: Option<u64>,
}

impl SelectorFlags {
    /// The limit of the result applies to all pages together.
    pub(crate) fn of(&self, arn: String) -> Peek {
        Peek {
            arn,
            message_ids: (!self.ids.is_empty()).then(|| self.ids.clone()),
            contains: self.contains.clone(),
            body_filter: self.filter.clone(),
            attribute_filter: self.attribute_filter.clone(),
            group: self.group.clone(),
            start_time: self.since,
            end_time: self.until,
            limit: self.limit,
            ..Peek::default()
        }
    }
}

/// Reads the pages of a selection.
pub(crate) struct PeekScan {
    peek: Peek,
    left: u64,
    scanned: u64,
    pub(crate) at_end: bool,
    progress: ProgressDisplay,
}

impl PeekScan {
    pub(crate) fn new(peek: Peek, limit: u64) -> PeekScan {
        PeekScan {
            peek,
            left: limit,
            scanned: 0,
            at_end: false,
            progress: ProgressDisplay::delayed(),
        }
    }

    pub(crate) fn is_done(&self) -> bool {
        self.at_end || self.left == 0
    }

    pub(crate) async fn next(
        &mut self,
        client: &mut ApiConnection,
    ) -> anyhow::Result<Vec<Message>> {
        self.peek.limit = Some(self.left.min(PAGE_MESSAGES_MAX));
        let page: Page = client.admin("PeekMessages", &self.peek).await?;
        self.left = self.left.saturating_sub(page.messages.len() as u64);
        self.scanned += page.scanned;
        (self.peek.next_token, self.at_end) = (Some(page.next_token), page.at_end);
        if !self.is_done() {
            self.progress.print_line(format!("searched {} messages", self.scanned));
        }
        Ok(page.messages)
    }
}

/// Flags of each `peek`.
#[derive(Args, Debug)]
pub struct PeekFlags {
    /// Keep printing new messages. JSON output then has one message on each line.
    #[arg(long, short)]
    follow: bool,
}

impl PeekFlags {
    pub(crate) async fn run(
        &self,
        client: &mut ApiConnection,
        shared: &SharedAccessFlags,
        peek: Peek,
    ) -> anyhow::Result<()> {
        let limit = peek.limit.unwrap_or(if self.follow { u64::MAX } else { LIMIT_DEFAULT });
        let (mut scan, mut all, mut listing) = (PeekScan::new(peek, limit), Vec::new(), None);
        while !scan.is_done() || (self.follow && scan.left > 0) {
            if scan.at_end {
                tokio::time::sleep(FOLLOW_PAUSE).await;
            }
            let messages = scan.next(client).await?;
            match shared.output {
                OutputFormat::Table => list(&mut listing, &messages),
                OutputFormat::Json if self.follow => {
                    messages.iter().for_each(|it| print::json(&json!(it).to_string()));
                }
                OutputFormat::Json => all.extend(messages),
            }
        }
        if !self.follow {
            shared.print(&json!(all), []);
            if !scan.at_end {
                eprintln!("there may be more messages; raise --limit to see them");
            } else if scan.left == limit {
                eprintln!("no message matches");
            }
        }
        Ok(())
    }
}

type Column = (&'static str, fn(&Message) -> Option<String>);

const COLUMNS: [Column; 11] = [
    ("ID", |it| Some(it.id.clone())),
    ("SENT", |it| Some(print::time(it.time))),
    ("SHARD", |it| it.shard_id.clone()),
    ("GROUP", |it| it.group.clone()),
    ("STATE", |it| it.state.map(print::word)),
    ("RECEIVES", |it| Some(it.receive_count?.to_string())),
    ("SOURCE", |it| Some(print::name(&it.dead_letter.as_ref()?.source_arn).to_owned())),
    ("DIED", |it| it.dead_letter.as_ref()?.time.map(print::time)),
    ("CAUSE", |it| Some(it.dead_letter.as_ref()?.cause.clone())),
    ("FUNCTION'S LAST ERROR", |it| {
        Some(shorten(it.dead_letter.as_ref()?.function_error.as_ref()?.message.clone()))
    }),
    ("BODY", |it| Some(preview(it))),
];

/// Prints the columns that have had a value. A new column starts a new table.
fn list(listing: &mut Option<(Vec<&'static str>, TerminalTable)>, messages: &[Message]) {
    let (shown, table) = listing.get_or_insert_with(|| (Vec::new(), TerminalTable::new(&[])));
    let is_used = |(name, value): &Column| {
        shown.contains(name) || messages.iter().any(|it| value(it).is_some())
    };
    let (names, values): (Vec<_>, Vec<_>) = COLUMNS.into_iter().filter(is_used).unzip();
    if names != *shown {
        (*table, *shown) = (TerminalTable::new(&names), names);
    }
    let row = |message| Vec::from_iter(values.iter().map(|value| cell(value(message))));
    print::lines(table.lines(messages.iter().map(row)));
}

/// The start of a body, without its envelope.
pub(crate) fn preview(message: &Message) -> String {
    let body = match (&message.error, &message.unwrapped) {
        (Some(error), _) => return format!("({error})"),
        (_, Some(inner)) => format!("({}) {}", print::word(inner.format), inner.bodies.join(" ")),
        _ if message.is_base64 == Some(true) => format!("(base64) {}", message.body),
        _ => message.body.clone(),
    };
    shorten(body)
}

fn shorten(text: String) -> String {
    match text.char_indices().nth(PREVIEW_CHARS_MAX) {
        Some((end, _)) => format!("{}...", &text[..end]),
        None => text,
    }
}
