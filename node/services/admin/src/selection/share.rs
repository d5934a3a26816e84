//! One partition's share of a selection: its commands and its receipts.

use std::time::Duration;

use api_admin::{Outcome, Receipt, Selection, not_found};
use api_wire::error::ApiError;
use api_wire::types::MessageId;
use bytes::Bytes;
use node_core::routing::catalog::Partition;
use node_core::service::client::unexpected_reply;
use prost::Message as _;
use raft::command::queue::{
    DescribeMessages, MessageDescription, QueueAnswer, QueueCommand, QueueOp, QueueReply,
    SelectAction, SelectEntry, SelectMessages, SelectOutcome, SelectedEntry,
};
use raft::machine::catalog::arn;
use raft::types::GroupId;

use super::Result;
use crate::Context;

/// How long a redrive waits for its messages to arrive.
const ARRIVAL_WAIT: Duration = Duration::from_secs(3);
/// The pause before the first check for arrivals. It doubles with each check.
const FIRST_PAUSE: Duration = Duration::from_millis(5);

const IN_TRANSIT: &str = "The message is still in transit: its destination is full or unavailable. \
    It counts as in flight here until it arrives. Do not delete this queue before then.";
const RETURNED: &str = "The destination was deleted, so the message is still here.";
const OUTBOX_FULL: &str = "Too many messages wait to leave this queue. \
    Check their destinations with `millrace queue why`, then retry.";

pub(super) struct SelectionShare<'a> {
    pub(super) context: &'a Context<'a>,
    pub(super) input: &'a Selection,
    pub(super) partition: &'a Partition,
    /// By sequence, which is the order of a FIFO group.
    pub(super) items: Vec<SelectedMessage>,
}

/// One selected message.
pub(super) struct SelectedMessage {
    /// Its index in the input.
    pub(super) position: usize,
    pub(super) entry: SelectEntry,
    /// Why a redrive has no target for it.
    pub(super) objection: Option<String>,
}

impl SelectedMessage {
    pub(super) fn new(position: usize, sequence: u64) -> SelectedMessage {
        let entry = SelectEntry { sequence, ..SelectEntry::default() };
        SelectedMessage { position, entry, objection: None }
    }
}

impl SelectionShare<'_> {
    /// Returns each receipt with its index in the input.
    pub(super) async fn act(&self, action: SelectAction) -> Result<Vec<(usize, Receipt)>> {
        let dry_run = self.input.dry_run.unwrap_or_default();
        let entries = self.items.iter().map(|item| item.entry.clone()).collect();
        let selected =
            self.select(SelectMessages { action: action.into(), entries, dry_run }).await?;
        let receipts = self.items.iter().zip(&selected);
        let receipts = receipts.map(|(item, entry)| self.receipt(action, item, entry));
        let mut receipts: Vec<Receipt> = receipts.collect();
        if !dry_run {
            // The move is committed. Without news, its receipts say that it is in transit.
            let _ = tokio::time::timeout(ARRIVAL_WAIT, self.await_arrivals(&mut receipts)).await;
        }
        Ok(self.items.iter().map(|item| item.position).zip(receipts).collect())
    }

    /// Deleting a queue also deletes its outbox. So callers must know what has arrived.
    async fn await_arrivals(&self, receipts: &mut [Receipt]) -> Result<()> {
        let mut moving: Vec<_> = self.items.iter().zip(receipts).collect();
        moving.retain(|(_, receipt)| receipt.outcome == Outcome::Moved);
        for (_, receipt) in &mut moving {
            receipt.reason = Some(IN_TRANSIT.to_owned());
        }
        let mut pause = FIRST_PAUSE;
        while !moving.is_empty() {
            tokio::time::sleep(pause).await;
            pause *= 2;
            let entries = moving.iter().map(|(item, _)| SelectEntry { edit: None, ..item.entry });
            let probe = SelectMessages {
                action: SelectAction::Delete.into(),
                entries: entries.collect(),
                dry_run: true,
            };
            let states = self.select(probe).await?;
            for ((item, receipt), state) in std::mem::take(&mut moving).into_iter().zip(states) {
                match state.outcome() {
                    SelectOutcome::Leaving => moving.push((item, receipt)),
                    SelectOutcome::Gone => receipt.reason = None,
                    _ => {
                        (receipt.outcome, receipt.message_id) = (Outcome::Rejected, None);
                        receipt.reason = Some(RETURNED.to_owned());
                    }
                }
            }
        }
        Ok(())
    }

    fn receipt(
        &self,
        action: SelectAction,
        item: &SelectedMessage,
        entry: &SelectedEntry,
    ) -> Receipt {
        let rejected = |reason| (Outcome::Rejected, Some(reason));
        let (outcome, reason) = match entry.outcome() {
            SelectOutcome::Done => match action {
                SelectAction::Redrive => (Outcome::Moved, None),
                SelectAction::Delete | SelectAction::Discard => (Outcome::Deleted, None),
                SelectAction::Release => (Outcome::Released, None),
            },
            SelectOutcome::Gone => (Outcome::Gone, None),
            SelectOutcome::Leaving => (Outcome::Gone, Some("It is moving to another queue.")),
            SelectOutcome::Visible => (Outcome::Gone, Some("It is not in flight.")),
            SelectOutcome::Delayed => rejected("It is delayed. Wait until its delay ends."),
            SelectOutcome::InFlight => rejected("It is in flight. Release it first."),
            SelectOutcome::Overtakes => rejected(
                "An earlier message of its group is in flight or was rejected. Handle that first.",
            ),
            // On a retry, the first attempt's objection may no longer hold.
            SelectOutcome::NoTarget => {
                rejected(item.objection.as_deref().unwrap_or("It had no destination. Try again."))
            }
        };
        let destination_arn = self.context.backend.catalog.read(|catalog| {
            catalog.group(GroupId(entry.target?))?.resource.as_ref().map(arn::of_queue)
        });
        let id = entry.message_id.as_ref().try_into().ok();
        Receipt {
            handle: self.input.messages[item.position].handle.clone(),
            outcome,
            reason: reason.map(str::to_owned),
            destination_arn,
            message_id: id.map(|id| MessageId(id).to_string()),
        }
    }

    pub(super) async fn describe(&self) -> Result<Vec<MessageDescription>> {
        let sequences = self.items.iter().map(|item| item.entry.sequence).collect();
        match self.request(Bytes::new(), QueueOp::Describe(DescribeMessages { sequences })).await? {
            QueueAnswer::Described(described) => Ok(described.messages),
            other => Err(unexpected_reply(&other)),
        }
    }

    async fn select(&self, select: SelectMessages) -> Result<Vec<SelectedEntry>> {
        let count = select.entries.len();
        let invocation =
            if select.dry_run { Bytes::new() } else { self.context.invocation.clone() };
        match self.request(invocation, QueueOp::Select(select)).await? {
            QueueAnswer::Selected(answer) if answer.entries.len() == count => Ok(answer.entries),
            QueueAnswer::Rejected(_) => {
                Err(ApiError::new(self.context.call.framing.throttled().spec(), OUTBOX_FULL))
            }
            other => Err(unexpected_reply(&other)),
        }
    }

    async fn request(&self, invocation: Bytes, op: QueueOp) -> Result<QueueAnswer> {
        let op = Some(op);
        let command = QueueCommand { invocation, op }.encode_to_vec().into();
        let waited = &mut Duration::default();
        let reply = self.context.partition_reply(self.partition, command, None, waited).await?;
        let reply: QueueReply = reply.ok_or_else(|| not_found(&self.input.arn))?;
        reply.answer.ok_or_else(|| unexpected_reply(&"a reply without an answer"))
    }
}
