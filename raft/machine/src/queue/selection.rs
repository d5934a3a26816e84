//! Lets an operator redrive, delete or release single messages, chosen by their sequences.
//!
//! `DescribeMessages` reads what the caller needs to choose a target for each message, and
//! `SelectMessages` acts. A redrive puts a message into the outbox, where it cannot be redriven
//! again, so it moves once. All outcomes are decided before anything changes, so a dry run reports
//! the same ones.

use std::collections::BTreeSet;
use std::io;

use bytes::Bytes;
use prost::Message as _;
use raft_types::GroupId;
use raft_types::planted::{PlantedBug, planted};

use super::delivery_order::DeliveryOrder;
use super::outbox::RedriveChanges;
use super::{ApplyContext, Queue};
use crate::base::message::{MessageState, QueuedMessage};
use crate::base::message_id::message_id;
use crate::base::payload::MessagePayload;
use crate::command::queue::{
    DescribeMessages, DescribedMessages, MessageDescription, QueueAnswer, QueueOutcome, QueueReply,
    SelectAction, SelectEntry, SelectMessages, SelectOutcome, SelectedEntry, SelectedMessages,
    StoredAttributes,
};
use crate::{MachineReply, PendingReply};

/// No redrive starts while the outbox has this many messages. A move task alone stays below it.
const IN_TRANSIT_MAX: usize = 4_096;
/// No redrive starts while the outbox has this many bytes of edited bodies.
const EDITED_BYTES_MAX: usize = 4 << 20;

impl Queue {
    pub(super) fn select(&mut self, context: ApplyContext, command: SelectMessages) -> QueueAnswer {
        let (action, outbox) = (command.action(), &self.backlog.outbox);
        let is_full =
            outbox.in_transit() >= IN_TRANSIT_MAX || outbox.edited_bytes >= EDITED_BYTES_MAX;
        if action == SelectAction::Redrive && is_full && !command.dry_run {
            return QueueAnswer::Rejected(QueueOutcome::TooManyInFlight.into());
        }
        let outcomes = self.outcomes(action, &command.entries);
        let entries = command.entries.into_iter().zip(outcomes).map(|(entry, outcome)| {
            let mut selected = SelectedEntry {
                outcome: outcome.into(),
                target: entry.target.filter(|_| outcome == SelectOutcome::Done),
                message_id: Bytes::new(),
            };
            if outcome == SelectOutcome::Done && !command.dry_run {
                match action {
                    SelectAction::Redrive => selected.message_id = self.redrive(context, entry),
                    SelectAction::Delete | SelectAction::Discard => {
                        self.backlog.remove(entry.sequence)
                    }
                    SelectAction::Release => self.end_visibility_timeout(entry.sequence),
                }
            }
            selected
        });
        QueueAnswer::Selected(SelectedMessages { entries: entries.collect() })
    }

    fn outcomes(&self, action: SelectAction, entries: &[SelectEntry]) -> Vec<SelectOutcome> {
        let (mut last, mut stopped_groups) = (0, BTreeSet::new());
        let outcomes = entries.iter().map(|entry| {
            let message = self.get_unexpired(entry.sequence).filter(|_| entry.sequence > last);
            last = last.max(entry.sequence);
            let Some(message) = message else {
                return SelectOutcome::Gone;
            };
            let group = message.payload().group();
            match self.outcome(action, entry, &message) {
                SelectOutcome::Done if stopped_groups.contains(group) => SelectOutcome::Overtakes,
                SelectOutcome::NoTarget if self.settings.fifo => {
                    stopped_groups.insert(group.to_owned());
                    SelectOutcome::NoTarget
                }
                outcome => outcome,
            }
        });
        outcomes.collect()
    }

    fn outcome(
        &self,
        action: SelectAction,
        entry: &SelectEntry,
        message: &QueuedMessage,
    ) -> SelectOutcome {
        let (state, now) = (message.state(), self.clock.now());
        let is_leaving = state == MessageState::Leaving && !planted(PlantedBug::RedriveRepeated);
        if is_leaving && action != SelectAction::Discard {
            return SelectOutcome::Leaving;
        }
        let overtakes =
            || self.in_flight_in_group(entry.sequence).any(|held| held < entry.sequence);
        match action {
            SelectAction::Redrive if state.is_in_flight_at(now) => SelectOutcome::InFlight,
            SelectAction::Redrive if entry.target.is_none() => SelectOutcome::NoTarget,
            SelectAction::Redrive if overtakes() => SelectOutcome::Overtakes,
            SelectAction::Release if state.is_ready_at(now) => SelectOutcome::Visible,
            SelectAction::Release if !state.is_in_flight_at(now) => SelectOutcome::Delayed,
            SelectAction::Redrive
            | SelectAction::Delete
            | SelectAction::Release
            | SelectAction::Discard => SelectOutcome::Done,
        }
    }

    /// Moves a message to the outbox, and returns its new id.
    fn redrive(&mut self, context: ApplyContext, entry: SelectEntry) -> Bytes {
        if planted(PlantedBug::RedriveRepeated) {
            self.backlog.set_state(entry.sequence, MessageState::Ready);
        }
        let id = Bytes::copy_from_slice(&message_id(!context.seed, context.now, entry.sequence));
        let redriven = RedriveChanges { message_id: id.clone(), edit: entry.edit };
        let target = GroupId(entry.target.unwrap_or_default());
        self.backlog.set_state(entry.sequence, MessageState::Leaving);
        self.backlog.outbox.insert(entry.sequence, target, 0, Some(redriven));
        id
    }

    /// Makes a message visible. The other in-flight messages of its FIFO group are released too,
    /// because they would still block the group.
    fn end_visibility_timeout(&mut self, sequence: u64) {
        let held = if self.settings.fifo {
            self.in_flight_in_group(sequence).collect()
        } else {
            vec![sequence]
        };
        for sequence in held {
            self.backlog.set_state_by_request(sequence, MessageState::Ready);
        }
    }

    /// Returns the in-flight messages of a message's FIFO group, in order.
    fn in_flight_in_group(&self, sequence: u64) -> impl Iterator<Item = u64> {
        let group = match (&self.backlog.order, self.backlog.get(sequence)) {
            (DeliveryOrder::Fifo(groups), Some(message)) => groups.get(message.payload().group()),
            _ => None,
        };
        group.into_iter().flat_map(move |group| {
            let held = group.members().filter(move |member| {
                let state = self.backlog.get(*member).map(|message| message.state());
                matches!(state, Some(MessageState::InFlight(_)))
            });
            held.take(group.in_flight())
        })
    }

    pub(super) fn describe(&self, command: &DescribeMessages) -> MachineReply {
        let payloads = command.sequences.iter().filter_map(|&sequence| {
            Some((sequence, self.get_unexpired(sequence)?.payload().clone()))
        });
        MachineReply::Pending(Box::new(PendingDescription(payloads.collect())))
    }
}

/// The payloads that a `DescribeMessages` must read. It reads one at a time, because each can be 1
/// MiB.
struct PendingDescription(Vec<(u64, MessagePayload)>);

impl PendingReply for PendingDescription {
    fn read(&self) -> io::Result<MachineReply> {
        let mut messages = Vec::new();
        for (sequence, payload) in self.0.iter().cloned() {
            let [_, _, attributes] = payload.fetch()?.shared();
            let attributes = StoredAttributes::decode(attributes).unwrap_or_default();
            let sizes = attributes.message.iter();
            let sizes = sizes.map(|a| (a.name.len() + a.data_type.len() + a.value.len()) as u64);
            messages.push(MessageDescription {
                sequence,
                group: payload.group().to_owned(),
                source: attributes.source().to_owned(),
                attribute_bytes: sizes.sum(),
            });
        }
        Ok(MachineReply::of(QueueReply {
            answer: Some(QueueAnswer::Described(DescribedMessages { messages })),
        }))
    }
}

impl std::fmt::Debug for PendingDescription {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} messages to be described", self.0.len())
    }
}
