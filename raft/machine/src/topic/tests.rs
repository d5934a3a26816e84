//! Tests of the topic machine: when it keeps and drops messages, and how subscriptions change.
//!
//! The tests apply commands directly, without Raft, and play the leader's part. `end_round` reports
//! a round of deliveries, and `catch_up` reports the progress of a lagging subscriber. Some tests
//! reload the topic from its rows, as a restart would. Other test modules share these helpers.

use super::*;
use crate::command::topic::{
    AcceptPublished, ArchiveReplay, ConfirmSubscription, CreateSubscription, EndSubscription,
    FinishRound, LaggingSubscriber, ListTopicSubscriptions, PublishEntry, PublishMessages,
    SetSubscription, TopicRejection, TopicSubscription,
};
use crate::{FromFiles, Machine};

pub(super) fn apply(
    topic: &mut Machine,
    now_ms: u64,
    invocation: &'static [u8],
    op: TopicOp,
) -> TopicAnswer {
    let command = TopicCommand { invocation: Bytes::from_static(invocation), op: Some(op) };
    let mut replies = topic.apply(&CommandBatch {
        now_ms,
        seed: now_ms,
        commands: vec![command.encode_to_vec().into()],
    });
    let reply = replies.pop().and_then(MachineReply::into_message::<TopicReply>);
    reply.and_then(|reply| reply.answer).unwrap()
}

pub(super) fn publish(topic: &mut Machine, now_ms: u64, bodies: &[&str]) -> Vec<u64> {
    let entries = bodies.iter().map(|body| PublishEntry {
        body: Bytes::copy_from_slice(body.as_bytes()),
        ..PublishEntry::default()
    });
    let publish = PublishMessages { entries: entries.collect() };
    match apply(topic, now_ms, b"", TopicOp::Publish(publish)) {
        TopicAnswer::Published(sent) => sent.entries.iter().map(|entry| entry.sequence).collect(),
        other => panic!("{other:?}"),
    }
}

pub(super) fn subscribe(topic: &mut Machine, endpoint: &str) -> TopicSubscription {
    let subscribe = CreateSubscription {
        subscription: Some(TopicSubscription {
            protocol: "sqs".into(),
            endpoint: endpoint.into(),
            ..TopicSubscription::default()
        }),
        ..CreateSubscription::default()
    };
    match apply(topic, 1_000, b"", TopicOp::Subscribe(subscribe)) {
        TopicAnswer::Subscription(subscription) => subscription,
        other => panic!("{other:?}"),
    }
}

pub(super) fn behind(subscription: u64, done: u64) -> LaggingSubscriber {
    LaggingSubscriber { subscription, done }
}

pub(super) fn end_round(
    topic: &mut Machine,
    round: u64,
    to: u64,
    subscribers: &[LaggingSubscriber],
) {
    let advance = FinishRound { round, to, subscribers: subscribers.to_vec(), grown: Vec::new() };
    apply(topic, 1_000, b"", TopicOp::Advance(advance));
}

fn catch_up(topic: &mut Machine, subscriber: LaggingSubscriber) {
    apply(topic, 1_000, b"", TopicOp::CatchUp(subscriber));
}

/// Returns the bodies of the messages after a sequence.
fn after(topic: &Machine, sequence: u64) -> Vec<String> {
    let messages = topic.as_topic().unwrap().messages_after(sequence, 100, 1 << 20);
    let messages = messages.read().unwrap().into_iter();
    messages.map(|message| String::from_utf8(message.body.to_vec()).unwrap()).collect()
}

/// Reloads the topic from its rows, as a restart would, and checks that the state is equal.
pub(super) fn reloaded(topic: &Machine) -> Machine {
    let rows = topic.rows().into_iter().map(|row| (row.key, row.value.encode()));
    let loaded = Machine::load(MachineKind::Topic, rows).unwrap();
    assert_eq!(loaded.digest(), topic.digest());
    loaded
}

#[test]
fn messages_stay_until_the_last_subscriber_has_them() {
    let mut topic = Machine::new(MachineKind::Topic);
    assert_eq!(publish(&mut topic, 1_000, &["nobody hears this"]), [1]);
    assert_eq!(after(&topic, 0), [""; 0]);
    let (first, second) = (subscribe(&mut topic, "a"), subscribe(&mut topic, "b"));
    assert_eq!((first.after, second.number), (1, 2));
    assert_eq!(publish(&mut topic, 1_000, &["x", "y"]), [2, 3]);
    assert_eq!(publish(&mut topic, 1_000, &["z"]), [4]);

    // The second subscriber is behind, and catches up.
    end_round(&mut topic, 0, 3, &[behind(2, 1)]);
    let mut topic = reloaded(&topic);
    assert_eq!(topic.as_topic().unwrap().done(), 3);
    assert_eq!(after(&topic, 1), ["x", "y", "z"]);
    catch_up(&mut topic, behind(2, 2));
    assert_eq!(after(&topic, 1), ["y", "z"]);
    // A late report does not move the position backwards.
    catch_up(&mut topic, behind(2, 1));
    assert_eq!(topic.as_topic().unwrap().behind().get(&2), Some(&2));
    catch_up(&mut topic, behind(2, 3));
    end_round(&mut topic, 1, 4, &[behind(2, 4)]);
    assert!(!topic.as_topic().unwrap().has_undelivered());
    assert_eq!(after(&topic, 0), [""; 0]);
    assert!(topic.parked_messages(Millis(1_000)).is_some());
}

#[test]
fn an_outdated_round_does_not_advance_a_subscriber_that_it_skipped() {
    let mut topic = Machine::new(MachineKind::Topic);
    subscribe(&mut topic, "a");
    subscribe(&mut topic, "b");
    publish(&mut topic, 1_000, &["x"]);
    end_round(&mut topic, 0, 1, &[behind(2, 0)]);
    publish(&mut topic, 1_000, &["y"]);
    catch_up(&mut topic, behind(2, 1));
    // An old leader delivers "y" to the first subscriber only. But the new leader ends the same
    // round first, so the old leader's report must be ignored.
    end_round(&mut topic, 1, 1, &[behind(2, 1)]);
    end_round(&mut topic, 1, 2, &[]);
    assert_eq!(after(&topic, 0), ["y"]);
    assert!(topic.as_topic().unwrap().behind().is_empty());
}

#[test]
fn a_subscription_that_ends_holds_nothing_back() {
    let mut topic = Machine::new(MachineKind::Topic);
    subscribe(&mut topic, "a");
    let gone = subscribe(&mut topic, "b");
    publish(&mut topic, 1_000, &["x"]);
    end_round(&mut topic, 0, 1, &[behind(gone.number, 0)]);
    assert_eq!(after(&topic, 0), ["x"]);
    let unsubscribe = EndSubscription { id: gone.id.clone(), ..EndSubscription::default() };
    apply(&mut topic, 1_000, b"", TopicOp::Unsubscribe(unsubscribe));
    assert_eq!(after(&topic, 0), [""; 0]);
    // A round that began before the subscription ended reports it as behind.
    end_round(&mut topic, 1, 1, &[behind(gone.number, 0)]);
    assert!(topic.as_topic().unwrap().behind().is_empty());
    let listed = apply(
        &mut topic,
        1_000,
        b"",
        TopicOp::List(ListTopicSubscriptions { max: 10, ..ListTopicSubscriptions::default() }),
    );
    let TopicAnswer::Listed(listed) = listed else {
        panic!("{listed:?}");
    };
    assert_eq!((listed.confirmed, listed.pending, listed.deleted), (1, 0, 1));
    assert_eq!(listed.subscriptions[0].endpoint, "a");
}

#[test]
fn a_repeated_call_publishes_once() {
    let mut topic = Machine::new(MachineKind::Topic);
    subscribe(&mut topic, "a");
    let publish =
        || TopicOp::Publish(PublishMessages { entries: vec![PublishEntry::default(); 2] });
    let first = apply(&mut topic, 1_000, b"0123456789abcdef", publish());
    let mut topic = reloaded(&topic);
    assert_eq!(apply(&mut topic, 2_000, b"0123456789abcdef", publish()), first);
    assert_eq!(after(&topic, 0).len(), 2);
}

#[test]
fn an_endpoint_subscribes_once_and_with_one_set_of_attributes() {
    let mut topic = Machine::new(MachineKind::Topic);
    let first = subscribe(&mut topic, "a");
    assert_eq!(subscribe(&mut topic, "a"), first);
    let raw = [("RawMessageDelivery".to_owned(), "true".to_owned())];
    let other = CreateSubscription {
        subscription: Some(first),
        given: raw.into(),
        ..CreateSubscription::default()
    };
    let answer = apply(&mut topic, 1_000, b"", TopicOp::Subscribe(other));
    let differs = TopicRejection::SubscriptionDiffers.into();
    assert_eq!(answer, TopicAnswer::Rejected(differs));
}

#[test]
fn messages_expire_after_23_days() {
    let mut topic = Machine::new(MachineKind::Topic);
    subscribe(&mut topic, "a");
    let of_subscription = topic.memory_bytes();
    assert!(of_subscription > 0);
    publish(&mut topic, 1_000, &["old"]);
    let later = 1_000 + 23 * 24 * 60 * 60 * 1000;
    publish(&mut topic, later, &["new"]);
    assert_eq!(after(&topic, 0), ["new"]);
    end_round(&mut topic, 0, 2, &[]);
    assert_eq!(topic.message_bytes(), 0);
    assert_eq!(topic.memory_bytes(), of_subscription);
}

#[test]
fn a_longer_archive_period_saves_messages_even_if_it_comes_with_the_batch_that_ends_them() {
    const DAY_MS: u64 = 86_400_000;
    let archive = |version, days: u64| {
        TopicOp::Configure(ConfigureTopic {
            version,
            archive_ms: days * DAY_MS,
            ..ConfigureTopic::default()
        })
    };
    let mut topic = Machine::new(MachineKind::Topic);
    apply(&mut topic, 1_000, b"", archive(1, 30));
    publish(&mut topic, 2_000, &["a"]);
    apply(&mut topic, 31 * DAY_MS, b"", archive(2, 60));
    assert_eq!(after(&topic, 0), ["a"]);
}

#[test]
fn an_archive_keeps_messages_and_replays_them() {
    let mut topic = Machine::new(MachineKind::Topic);
    let configure = ConfigureTopic { version: 1, archive_ms: 10_000, ..ConfigureTopic::default() };
    apply(&mut topic, 1_000, b"", TopicOp::Configure(configure));
    publish(&mut topic, 2_000, &["a"]);
    publish(&mut topic, 3_000, &["b"]);
    publish(&mut topic, 4_000, &["c"]);
    // The archive keeps all messages, although nobody has subscribed.
    assert_eq!(after(&topic, 0), ["a", "b", "c"]);
    assert_eq!(topic.parked_messages(Millis(4_000)).unwrap().count, 3);

    let first = subscribe(&mut topic, "q");
    assert_eq!(first.after, 3);
    let replay = SetSubscription {
        id: first.id.clone(),
        replay: Some(ArchiveReplay { from_ms: 2_500, until_ms: 0 }),
        ..SetSubscription::default()
    };
    let answer = apply(&mut topic, 4_000, b"", TopicOp::SetSubscription(replay));
    let TopicAnswer::Subscription(again) = answer else {
        panic!("{answer:?}");
    };
    // A replay gets a new number, so that a queue accepts the messages again.
    assert_eq!((again.number, again.after, again.replayed_until), (2, 1, 3));
    assert_eq!(again.id, first.id);
    assert_eq!(topic.as_topic().unwrap().behind().get(&2), Some(&1));
    catch_up(&mut topic, behind(2, 3));
    end_round(&mut topic, 0, 3, &[behind(2, 3)]);
    assert!(!topic.as_topic().unwrap().has_undelivered());

    // The next command drops the messages that have outlived the archive period.
    assert!(topic.as_topic().unwrap().has_expired(Millis(12_000)));
    apply(&mut topic, 13_000, b"", TopicOp::List(ListTopicSubscriptions::default()));
    assert_eq!(after(&topic, 0), ["c"]);
}

#[test]
fn a_subscription_that_nobody_confirms_holds_nothing_back() {
    const DAYS: u64 = 24 * 60 * 60 * 1000;
    let mut topic = Machine::new(MachineKind::Topic);
    subscribe(&mut topic, "a");
    publish(&mut topic, 1_000, &["x"]);
    let replay = TopicOp::Subscribe(CreateSubscription {
        subscription: Some(TopicSubscription {
            endpoint: "b".into(),
            token: "1".into(),
            ..TopicSubscription::default()
        }),
        replay: Some(ArchiveReplay::default()),
        ..CreateSubscription::default()
    });
    apply(&mut topic, 1_000, b"", replay);
    end_round(&mut topic, 0, 1, &[]);
    assert!(topic.as_topic().unwrap().has_undelivered());
    assert_eq!(counts(&mut topic, 3 * DAYS), (1, 0, 1));
    assert!(!topic.as_topic().unwrap().has_undelivered());
}

fn confirm(topic: &mut Machine, now_ms: u64, token: &str) -> TopicAnswer {
    let confirm = ConfirmSubscription { token: token.into(), authenticated: false };
    apply(topic, now_ms, b"", TopicOp::Confirm(confirm))
}

fn counts(topic: &mut Machine, now_ms: u64) -> (u64, u64, u64) {
    match apply(topic, now_ms, b"", TopicOp::List(ListTopicSubscriptions::default())) {
        TopicAnswer::Listed(listed) => (listed.confirmed, listed.pending, listed.deleted),
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_subscription_is_confirmed_ended_and_restored_by_tokens() {
    const HOURS: u64 = 60 * 60 * 1000;
    let mut topic = Machine::new(MachineKind::Topic);
    let subscribe = |endpoint: &str, token: &str| {
        TopicOp::Subscribe(CreateSubscription {
            subscription: Some(TopicSubscription {
                protocol: "http".into(),
                endpoint: endpoint.into(),
                token: token.into(),
                ..TopicSubscription::default()
            }),
            ..CreateSubscription::default()
        })
    };
    let first = apply(&mut topic, 1_000, b"", subscribe("a", "1"));
    assert_eq!(apply(&mut topic, 1_000, b"", subscribe("a", "2")), first);
    apply(&mut topic, 1_000, b"", subscribe("b", "3"));
    publish(&mut topic, 1_000, &["nobody has confirmed"]);
    assert_eq!(counts(&mut topic, 1_000), (0, 2, 0));
    let confirmed = confirm(&mut topic, 2_000, "1");
    assert_eq!(confirm(&mut topic, 3_000, "1"), confirmed);
    let TopicAnswer::Subscription(subscription) = confirmed else {
        panic!("{confirmed:?}");
    };
    assert_eq!(subscription.after, 1);

    let end = EndSubscription { id: subscription.id.clone(), token: "4".into() };
    apply(&mut topic, 3_000, b"", TopicOp::Unsubscribe(end));
    assert_eq!(counts(&mut topic, 3_000), (0, 1, 1));
    let mut topic = reloaded(&topic);
    assert_eq!(counts(&mut topic, 1_000 + 48 * HOURS), (0, 0, 2), "nobody confirmed b");
    let restored = confirm(&mut topic, 1_000 + 48 * HOURS, "4");
    assert!(matches!(&restored, TopicAnswer::Subscription(same) if same.id == subscription.id));
    assert_eq!(counts(&mut topic, 99 * HOURS), (1, 0, 1));
    let unknown = TopicAnswer::Rejected(TopicRejection::NoSuchToken.into());
    assert_eq!(confirm(&mut topic, 99 * HOURS, "3"), unknown);
}

#[test]
fn messages_of_another_group_arrive_once_also_after_a_restart() {
    let mut topic = Machine::new(MachineKind::Topic);
    subscribe(&mut topic, "queue");
    for (origin, numbers) in [(7, vec![2, 4]), (7, vec![2, 4, 5]), (8, vec![1])] {
        let entries = numbers.iter().map(|number| PublishEntry {
            body: format!("{origin}.{number}").into(),
            ..PublishEntry::default()
        });
        let accept = AcceptPublished { origin, entries: entries.collect(), numbers };
        apply(&mut topic, 1_000, b"", TopicOp::Accept(accept));
        topic = reloaded(&topic);
    }
    assert_eq!(after(&topic, 0), ["7.2", "7.4", "7.5", "8.1"]);
}
