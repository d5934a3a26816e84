//! Commands to a topic, made from a recipe.

use bytes::Bytes;
use prost::Message as _;
use raft::command::topic::{
    ArchiveReplay, ConfigureTopic, ConfirmSubscription, CreateSubscription, EndSubscription,
    FinishRound, GrownQueue, LaggingSubscriber, ListTopicSubscriptions, PublishEntry,
    PublishMessages, SetSubscription, TopicCommand, TopicOp, TopicSubscription,
};
use raft::machine::Machine;
use raft::machine::topic::Topic;

use crate::queue::span;
use crate::recipe::Recipe;

/// The ids of a topic's subscriptions; none for another machine.
pub fn ids(machine: &Machine) -> Vec<Bytes> {
    let subscriptions = machine.as_topic().into_iter().flat_map(Topic::subscriptions);
    subscriptions.map(|found| found.id.clone()).collect()
}

/// One command, encoded; now and then one that no version knows. `ids` are those of the
/// subscriptions.
pub fn command(recipe: &mut Recipe, ids: &[Bytes]) -> Bytes {
    if recipe.chance(3) {
        return Bytes::copy_from_slice(recipe.bytes());
    }
    let invocation = match recipe.below(4) {
        0 => Bytes::copy_from_slice(&[recipe.byte() % 4; 16]),
        _ => Bytes::new(),
    };
    let op = Some(op(recipe, ids));
    TopicCommand { invocation, op }.encode_to_vec().into()
}

fn op(recipe: &mut Recipe, ids: &[Bytes]) -> TopicOp {
    match recipe.below(12) {
        0 => TopicOp::Subscribe(CreateSubscription {
            subscription: recipe.chance(95).then(|| subscription(recipe)),
            replay: recipe.chance(20).then(|| replay(recipe)),
            ..CreateSubscription::default()
        }),
        1 => TopicOp::Confirm(ConfirmSubscription {
            token: token(recipe),
            authenticated: recipe.chance(50),
        }),
        2 => TopicOp::SetSubscription(SetSubscription {
            id: id(recipe, ids),
            replay: recipe.chance(50).then(|| replay(recipe)),
            ..SetSubscription::default()
        }),
        3 => TopicOp::Unsubscribe(EndSubscription { id: id(recipe, ids), token: token(recipe) }),
        4 => TopicOp::List(ListTopicSubscriptions {
            max: recipe.small_number(),
            ..ListTopicSubscriptions::default()
        }),
        5 => TopicOp::Configure(ConfigureTopic {
            version: recipe.number(),
            deduplicate_by_group: recipe.chance(50),
            archive_ms: span(recipe),
        }),
        6 => TopicOp::Advance(FinishRound {
            round: u64::from(recipe.small_number()),
            to: recipe.number(),
            subscribers: (0..recipe.below(3)).map(|_| behind(recipe)).collect(),
            grown: (0..recipe.below(3)).map(|_| grown(recipe)).collect(),
        }),
        7 => TopicOp::CatchUp(behind(recipe)),
        _ => TopicOp::Publish(PublishMessages {
            entries: (0..recipe.below(4)).map(|_| entry(recipe)).collect(),
        }),
    }
}

fn grown(recipe: &mut Recipe) -> GrownQueue {
    GrownQueue { subscription: behind(recipe).subscription, last_partition: recipe.number() }
}

fn subscription(recipe: &mut Recipe) -> TopicSubscription {
    TopicSubscription {
        protocol: "sqs".to_owned(),
        endpoint: recipe.below(4).to_string(),
        token: token(recipe),
        ..TopicSubscription::default()
    }
}

/// The id of a subscription, or an unknown one.
fn id(recipe: &mut Recipe, ids: &[Bytes]) -> Bytes {
    if ids.is_empty() || recipe.chance(10) {
        Bytes::copy_from_slice(recipe.bytes())
    } else {
        recipe.pick(ids).clone()
    }
}

/// Nothing, or one of few.
fn token(recipe: &mut Recipe) -> String {
    match recipe.below(4) {
        0 => String::new(),
        number => number.to_string(),
    }
}

fn replay(recipe: &mut Recipe) -> ArchiveReplay {
    ArchiveReplay { from_ms: recipe.number(), until_ms: recipe.number() }
}

fn behind(recipe: &mut Recipe) -> LaggingSubscriber {
    LaggingSubscriber { subscription: u64::from(recipe.small_number()), done: recipe.number() }
}

fn entry(recipe: &mut Recipe) -> PublishEntry {
    PublishEntry {
        body: Bytes::copy_from_slice(recipe.bytes()),
        group: recipe.below(3).to_string(),
        deduplication_id: token(recipe),
        ..PublishEntry::default()
    }
}
