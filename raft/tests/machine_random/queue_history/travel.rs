//! Generates random operations that move messages between queue partitions.
//!
//! They cover dead letters, move tasks, an operator's redrives, acknowledgements and arrivals. The
//! other partitions do not exist: this file invents their commands. That fills the outbox and the
//! inbox, so that the tests of checkpoints and snapshots cover their rows.

use bytes::Bytes;
use raft::command::queue::{
    AcceptMessages, AcknowledgeOutbox, BodyEdit, DescribeMessages, IncomingMessage, MessageToMove,
    MoveMessages, QueueOp, ReceiveMessages, SelectAction, SelectEntry, SelectMessages, SetLevel,
};

use super::QueueCommandGenerator;

impl QueueCommandGenerator {
    /// Generates one such operation. Acknowledged numbers are guessed, and arrivals sometimes
    /// repeat.
    pub(super) fn transfer_op(&mut self) -> QueueOp {
        match self.random.below(6) {
            0 => QueueOp::Receive(ReceiveMessages {
                max: self.random.below(10) as u32 + 1,
                visibility_ms: 0,
                receives_max: self.random.below(3) as u32 + 1,
                dead_letters: vec![7, 8],
                attempt: self.attempt(),
                again: false,
                partitions: 1,
                ..ReceiveMessages::default()
            }),
            1 => QueueOp::Acknowledge(AcknowledgeOutbox {
                target: self.random.below(2) + 7,
                up_to: self.random.below(60),
                returned: self.random.chance(30),
            }),
            2 => QueueOp::Move(MoveMessages {
                task: self.random.below(3) + self.now / 40_000,
                messages: (0..self.random.below(5)).map(|_| self.moved()).collect(),
                close: self.random.chance(10),
            }),
            3 | 4 => self.select(),
            _ => {
                self.imported += self.random.below(3);
                QueueOp::Accept(AcceptMessages {
                    origin: self.random.below(2),
                    messages: vec![IncomingMessage {
                        number: self.imported,
                        message_id: Bytes::from_static(&[7; 16]),
                        body: self.random.bits().to_string().into(),
                        sent_ms: self.now - self.random.below(50_000),
                        group: self.group(),
                        made_new: self.random.chance(50),
                        ..IncomingMessage::default()
                    }],
                    ended_before: 0,
                })
            }
        }
    }

    fn select(&mut self) -> QueueOp {
        let mut moved = Vec::from_iter((0..5).map(|_| self.moved()));
        moved.sort_by_key(|moved| moved.sequence);
        let action = match self.random.below(8) {
            0 => return QueueOp::SetLevel(SetLevel { to: 2 }),
            1 => {
                let sequences = moved.iter().map(|moved| moved.sequence).collect();
                return QueueOp::Describe(DescribeMessages { sequences });
            }
            2 => SelectAction::Delete,
            3 => SelectAction::Release,
            _ => SelectAction::Redrive,
        };
        let entries = moved.iter().map(|moved| SelectEntry {
            sequence: moved.sequence,
            target: self.random.chance(90).then_some(moved.target),
            edit: self.random.chance(30).then(|| BodyEdit {
                body: self.random.bits().to_string().into(),
                sender_id: "editor".to_owned(),
            }),
        });
        QueueOp::Select(SelectMessages {
            action: action.into(),
            entries: entries.collect(),
            dry_run: self.random.chance(10),
        })
    }

    fn moved(&mut self) -> MessageToMove {
        MessageToMove {
            sequence: self.receipt().sequence + self.random.below(3),
            target: self.random.below(2) + 7,
        }
    }
}
