//! Generates random batches of commands for a topic, as input for the other tests here.
//!
//! The commands publish, change subscriptions, and report delivery progress as a leader would. The
//! generator learns subscription ids and sequences from the replies, so that many commands succeed.
//! The clock sometimes jumps by days, so that messages and pending subscriptions expire.

use bytes::Bytes;
use prost::Message;
use raft::command::topic::{
    ArchiveReplay, ConfigureTopic, ConfirmSubscription, CreateSubscription, EndSubscription,
    FinishRound, GrownQueue, LaggingSubscriber, ListTopicSubscriptions, PublishEntry,
    PublishMessages, SetSubscription, TopicAnswer, TopicCommand, TopicOp, TopicReply,
    TopicSubscription,
};
use raft::command::{CommandBatch, set_level};
use raft::feature_level::FeatureLevel;
use raft::machine::MachineReply;

use crate::common::random::SplitMix64;

/// A generator of batches, which adapts to the machine's replies.
pub(crate) struct TopicCommandGenerator {
    random: SplitMix64,
    now: u64,
    last: Option<Bytes>,
    /// The ids of the subscriptions created so far.
    ids: Vec<Bytes>,
    /// The highest sequence in any reply.
    sequence: u64,
    rounds: u64,
}

impl TopicCommandGenerator {
    pub(crate) fn new(seed: u64) -> TopicCommandGenerator {
        TopicCommandGenerator {
            random: SplitMix64(seed),
            now: 1_000,
            last: None,
            ids: Vec::new(),
            sequence: 0,
            rounds: 0,
        }
    }

    pub(crate) fn next_batch(&mut self) -> CommandBatch {
        self.now += if self.random.chance(1) {
            24 * 60 * 60 * 1000 * self.random.below(25)
        } else {
            self.random.below(20_000)
        };
        let mut commands = vec![set_level(FeatureLevel::NEXT)];
        for _ in 0..1 + self.random.below(4) {
            let invocation = Bytes::from(self.random.bits().to_be_bytes().repeat(2));
            let op = Some(self.op());
            commands.push(TopicCommand { invocation, op }.encode_to_vec().into());
        }
        commands.extend(self.last.take().filter(|_| self.random.chance(30)));
        self.last = commands.get(1).cloned();
        CommandBatch { now_ms: self.now, seed: self.random.bits(), commands }
    }

    pub(crate) fn learn(&mut self, reply: &MachineReply) {
        match reply.message::<TopicReply>().and_then(|reply| reply.answer.as_ref()) {
            Some(TopicAnswer::Subscription(subscription)) => self.ids.push(subscription.id.clone()),
            Some(TopicAnswer::Published(sent)) => {
                let sequences = sent.entries.iter().map(|entry| entry.sequence);
                self.sequence = sequences.fold(self.sequence, u64::max);
            }
            _ => {}
        }
    }

    fn op(&mut self) -> TopicOp {
        match self.random.below(12) {
            0 => TopicOp::Subscribe(self.subscribe()),
            1 => TopicOp::Confirm(ConfirmSubscription {
                token: self.random.below(8).to_string(),
                authenticated: self.random.chance(50),
            }),
            2 => TopicOp::SetSubscription(SetSubscription {
                id: self.id(),
                changes: [("a".to_owned(), self.random.below(3).to_string())].into(),
                replay: self.random.chance(30).then(|| ArchiveReplay {
                    from_ms: self.now.saturating_sub(self.random.below(200_000)),
                    until_ms: 0,
                }),
            }),
            3 => TopicOp::Unsubscribe(EndSubscription {
                id: self.id(),
                token: if self.random.chance(50) {
                    self.random.below(8).to_string()
                } else {
                    String::new()
                },
            }),
            4 => TopicOp::List(ListTopicSubscriptions {
                max: 5,
                ..ListTopicSubscriptions::default()
            }),
            5 => TopicOp::Configure(ConfigureTopic {
                version: self.random.below(50),
                deduplicate_by_group: self.random.chance(50),
                archive_ms: self.random.below(3) * 100_000,
            }),
            6 => TopicOp::Advance(self.advance()),
            7 => TopicOp::CatchUp(self.behind()),
            _ => TopicOp::Publish(self.publish()),
        }
    }

    fn id(&mut self) -> Bytes {
        self.random.pick(&self.ids).cloned().unwrap_or_default()
    }

    fn subscribe(&mut self) -> CreateSubscription {
        let endpoint = self.random.below(8).to_string();
        let token = self.random.chance(30).then(|| endpoint.clone());
        CreateSubscription {
            subscription: Some(TopicSubscription {
                protocol: "sqs".to_owned(),
                endpoint,
                token: token.unwrap_or_default(),
                ..TopicSubscription::default()
            }),
            ..CreateSubscription::default()
        }
    }

    fn publish(&mut self) -> PublishMessages {
        let entries = (0..1 + self.random.below(5)).map(|_| PublishEntry {
            body: vec![b'm'; self.random.below(60) as usize].into(),
            group: self.random.below(3).to_string(),
            deduplication_id: if self.random.chance(30) {
                self.random.below(9).to_string()
            } else {
                String::new()
            },
            ..PublishEntry::default()
        });
        PublishMessages { entries: entries.collect() }
    }

    /// Generates the end of a delivery round. Some have an outdated round number.
    fn advance(&mut self) -> FinishRound {
        let advance = FinishRound {
            round: self.rounds,
            to: self.sequence,
            subscribers: (0..self.random.below(3)).map(|_| self.behind()).collect(),
            grown: vec![GrownQueue {
                subscription: self.random.below(12),
                last_partition: self.random.below(self.rounds + 1),
            }],
        };
        self.rounds += u64::from(self.random.chance(90));
        advance
    }

    fn behind(&mut self) -> LaggingSubscriber {
        LaggingSubscriber {
            subscription: self.random.below(12),
            done: self.sequence.saturating_sub(self.random.below(20)),
        }
    }
}
