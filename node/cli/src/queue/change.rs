//! `millrace queue redrive`, `release` and `delete-messages`.
//!
//! All messages are selected before the first one changes. So a redrive ends even if its messages
//! die again at once.

use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context, ensure};
use api_admin::{Outcome, Peek, Receipt, Receipts, Selected, Selection, State};
use clap::{Args, value_parser};
use node_client::exit::ExitKind;
use node_client::progress::ProgressDisplay;
use node_client::terminal::TerminalTable;
use node_client::{ApiConnection, sibling_arn, stop_on_signal};
use serde::Serialize;
use tokio::time::{Instant, sleep_until};

use super::QueueSelector;
use crate::OutputFormat;
use crate::access::SharedAccessFlags;
use crate::peek::{PeekScan, preview};
use crate::print::{self, cell};

const BATCH_MESSAGES_MAX: u32 = 100;
/// Each selected message takes about 500 bytes of this process's memory.
const SELECTED_MAX: u64 = 500_000;

/// Flags of each change.
#[derive(Args, Debug)]
pub struct QueueChangeFlags {
    /// The queue's name or ARN.
    queue: String,
    /// Allow a change without a selection.
    #[arg(long)]
    all: bool,
    /// Show what would happen, and change nothing.
    #[arg(long)]
    dry_run: bool,
    /// At most this many messages per second [default: no limit].
    #[arg(long, value_parser = value_parser!(u32).range(1..))]
    rate: Option<u32>,
    #[command(flatten)]
    selector: QueueSelector,
}

/// The flags that only `redrive` has.
#[derive(Args, Debug)]
#[group(skip)]
pub struct RedriveFlags {
    /// The destination's name or ARN [default: each message's source].
    #[arg(long, value_name = "QUEUE")]
    to: Option<String>,
    /// Replace the body. The selection must be one message.
    #[arg(long)]
    body: Option<String>,
    /// Like --body, with the contents of a file.
    #[arg(long, value_name = "FILE", conflicts_with = "body")]
    body_file: Option<PathBuf>,
}

pub(super) enum QueueChangeAction<'a> {
    Redrive(&'a RedriveFlags),
    Release,
    Delete,
}

/// A selected message. Until its batch is answered, the receipt has only the handle.
#[derive(Serialize)]
#[serde(rename_all = "PascalCase")]
struct Entry {
    id: String,
    #[serde(skip)]
    preview: String,
    #[serde(flatten)]
    receipt: Receipt,
}

impl QueueChangeFlags {
    pub(super) async fn run(
        &self,
        client: &mut ApiConnection,
        shared: &SharedAccessFlags,
        action: QueueChangeAction<'_>,
    ) -> anyhow::Result<()> {
        let arn = client.resolve("sqs", &self.queue).await?;
        let mut peek = self.selector.of(arn.clone());
        let is_everything = peek == Peek { arn: arn.clone(), limit: peek.limit, ..Peek::default() };
        let advice = "select messages with flags such as --id or --contains, or pass --all";
        ensure!(self.all || !is_everything, ExitKind::Usage.with_message(advice));
        let mut input = Selection { arn, dry_run: Some(self.dry_run), ..Selection::default() };
        let mut body = None;
        let (operation, wanted) = match action {
            QueueChangeAction::Redrive(flags) => {
                input.destination_arn = flags.to.as_ref().map(|to| sibling_arn(&input.arn, to));
                let file = flags.body_file.as_ref().map(std::fs::read_to_string).transpose();
                body = file.context("cannot read --body-file")?.or(flags.body.clone());
                ("RedriveMessages", Outcome::Moved)
            }
            QueueChangeAction::Release => {
                peek.state = peek.state.or(peek.message_ids.is_none().then_some(State::InFlight));
                ("ReleaseMessages", Outcome::Released)
            }
            QueueChangeAction::Delete => ("DeleteMessages", Outcome::Deleted),
        };
        let (mut entries, gap) = select(client, peek).await?;
        let selected = entries.len();
        let advice = format!("no message matches; see `millrace queue peek {}`", self.queue);
        ensure!(selected > 0 || is_everything, ExitKind::NotFound.with_message(advice));
        let advice = format!("a new body needs one message, but {selected} match; use --id");
        ensure!(body.is_none() || selected == 1, ExitKind::Usage.with_message(advice));

        let batches = Batches { operation, input, body, rate: self.rate.filter(|_| !self.dry_run) };
        let mut answered = 0;
        let mut table = TerminalTable::new(&["ID", "OUTCOME", "TO", "BODY"]);
        let sent = batches.send(client, &mut entries, |batch| {
            answered += batch.len();
            if let OutputFormat::Table = shared.output {
                print::lines(table.lines(batch.iter().map(|entry| entry.row(self.dry_run))));
            }
        });
        let sent = sent.await;
        entries.truncate(answered);
        if let OutputFormat::Json = shared.output {
            print::json(&serde_json::to_string_pretty(&entries)?);
        }
        self.print_summary(&entries, selected, wanted, sent.map(|()| gap))
    }

    /// Prints the sum of the receipts. `ended` is an error, or what the selection lacks.
    fn print_summary(
        &self,
        entries: &[Entry],
        selected: usize,
        wanted: Outcome,
        ended: anyhow::Result<Option<String>>,
    ) -> anyhow::Result<()> {
        let done = entries.iter().filter(|it| it.receipt.outcome == wanted).count();
        let summary = format!("{done} of {selected} messages {}", outcome(wanted, self.dry_run));
        let exit = if done > 0 { ExitKind::Partial } else { ExitKind::Other };
        let others = (done < selected).then(|| "see the receipts of the others".to_owned());
        // A script may delete the queue after a success, which would lose these messages.
        let is_in_transit =
            |it: &&Entry| it.receipt.outcome == Outcome::Moved && it.receipt.reason.is_some();
        let late = entries.iter().filter(is_in_transit).count();
        let late =
            (late > 0).then(|| format!("{late} still in transit, so do not delete the queue"));
        let gaps = |gap: Option<String>| {
            gap.or(others).into_iter().chain(late).reduce(|a, b| format!("{a}; {b}"))
        };
        match ended.map(gaps) {
            Err(error) if done == 0 => Err(error),
            Err(error) => Err(error.context(
                exit.with_message(format!("at least {summary}; repeat the command for the rest")),
            )),
            Ok(Some(gap)) => Err(exit.with_message(format!("{summary}; {gap}")).into()),
            Ok(None) => {
                eprintln!("{summary}");
                if selected == 0 {
                    eprintln!("`millrace queue list` shows which queues have messages");
                }
                Ok(())
            }
        }
    }
}

/// The selected messages, and what is missing from them.
async fn select(
    client: &mut ApiConnection,
    peek: Peek,
) -> anyhow::Result<(Vec<Entry>, Option<String>)> {
    let mut missing = peek.message_ids.clone().unwrap_or_default();
    let limit = peek.limit.unwrap_or(u64::MAX);
    let (mut scan, mut entries) = (PeekScan::new(peek, limit.min(SELECTED_MAX)), Vec::new());
    while !scan.is_done() {
        for message in scan.next(client).await? {
            missing.retain(|id| *id != message.id);
            let preview = preview(&message);
            let handle = message.handle.context("a message has no handle")?;
            entries.push(Entry {
                id: message.id,
                preview,
                receipt: Receipt { handle, ..Receipt::default() },
            });
        }
    }
    let gap = if scan.at_end {
        (!missing.is_empty()).then(|| format!("not found: {}", missing.join(" ")))
    } else {
        (limit > SELECTED_MAX).then(|| "repeat the command to select more".to_owned())
    };
    Ok((entries, gap))
}

struct Batches {
    operation: &'static str,
    input: Selection,
    body: Option<String>,
    rate: Option<u32>,
}

impl Batches {
    /// Sends one batch after another, which keeps FIFO order. A signal waits for the receipts of
    /// the current batch.
    async fn send(
        mut self,
        client: &mut ApiConnection,
        entries: &mut [Entry],
        mut answered: impl FnMut(&[Entry]),
    ) -> anyhow::Result<()> {
        let size = self.rate.map_or(u32::MAX, |rate| rate.div_ceil(10)).min(BATCH_MESSAGES_MAX);
        let pause = self.rate.map_or(Duration::ZERO, |rate| Duration::from_secs(1) * size / rate);
        let (stop, mut progress) = (stop_on_signal()?, ProgressDisplay::delayed());
        let (mut due, mut left) = (Instant::now(), entries.len());
        for batch in entries.chunks_mut(size as usize) {
            stop.run_until_cancelled(sleep_until(due)).await.context("interrupted")?;
            due = Instant::now() + pause;
            progress.print_line(format!("{left} messages left"));
            let selected = |entry: &Entry| Selected {
                handle: entry.receipt.handle.clone(),
                body: self.body.clone(),
            };
            self.input.messages = batch.iter().map(selected).collect();
            let Receipts { receipts } = client.admin(self.operation, &self.input).await?;
            ensure!(receipts.len() == batch.len(), "the response lacks receipts");
            for (entry, receipt) in batch.iter_mut().zip(receipts) {
                entry.receipt = receipt;
            }
            answered(batch);
            left -= batch.len();
        }
        Ok(())
    }
}

impl Entry {
    fn row(&self, is_dry_run: bool) -> [String; 4] {
        let receipt = &self.receipt;
        let reason = receipt.reason.as_ref().map(|reason| format!(": {reason}"));
        [
            self.id.clone(),
            outcome(receipt.outcome, is_dry_run) + &reason.unwrap_or_default(),
            cell(receipt.destination_arn.as_deref().map(print::name)),
            self.preview.clone(),
        ]
    }
}

fn outcome(outcome: Outcome, is_dry_run: bool) -> String {
    let verb_prefix = if is_dry_run { "would be " } else { "" };
    format!("{verb_prefix}{}", print::word(outcome))
}
