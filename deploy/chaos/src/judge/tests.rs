//! Histories with something planted in them.

use serde_json::{Value, json};
use sim_tests::history::CallResource;

use super::*;
use crate::record::{HistoryLine, HistoryWriter};

/// A run's record, call by call, each a millisecond long and a millisecond after the one before.
struct Story {
    directory: tempfile::TempDir,
    record: HistoryWriter,
    at: u64,
}

impl Story {
    fn new() -> Story {
        let directory = tempfile::tempdir().unwrap();
        let record = HistoryWriter::create(directory.path()).unwrap();
        record.add(&HistoryLine::Clock(1_000));
        let mut story = Story { directory, record, at: 0 };
        let attributes = json!({"VisibilityTimeout": "15", "FifoQueue": "true"});
        story.call(
            "CreateQueue",
            json!({"QueueName": "q.fifo", "Attributes": attributes}),
            json!({}),
        );
        story
    }

    /// A call on the queue.
    fn call(&mut self, operation: &str, input: Value, reply: Value) {
        self.call_on(queue(), operation, input, reply);
    }

    fn call_on(&mut self, resource: CallResource, operation: &str, input: Value, reply: Value) {
        let n = self.record.number();
        self.at += 1_000;
        self.record.add(&HistoryLine::Began {
            n,
            at: self.at,
            client: "c0".to_owned(),
            resource,
            operation: operation.to_owned(),
            input,
        });
        self.at += 1_000;
        self.record.add(&HistoryLine::Done { n, at: self.at, attempts: 1, reply });
    }

    fn send(&mut self, body: &str, sequence: u64) {
        let input =
            json!({"MessageBody": body, "MessageGroupId": "g", "MessageDeduplicationId": body});
        let reply =
            json!({"MessageId": format!("id-{body}"), "SequenceNumber": sequence.to_string()});
        self.call("SendMessage", input, reply);
    }

    /// A call on a topic.
    fn topic(&mut self, operation: &str, mut input: Value, reply: Value) {
        input["TopicArn"] = "arn:aws:sns:us-east-1:000000000000:t.fifo".into();
        let topic = CallResource { service: "sns".to_owned(), label: "t.fifo".to_owned() };
        self.call_on(topic, operation, input, reply);
    }

    fn publish(&mut self, text: &str, sequence: u64) {
        let kind = json!({"kind": {"DataType": "String", "StringValue": "red"}});
        let input = json!({
            "Message": text, "MessageAttributes": kind, "MessageGroupId": "g",
            "MessageDeduplicationId": text,
        });
        let reply = json!({"MessageId": text, "SequenceNumber": sequence.to_string()});
        self.topic("Publish", input, reply);
    }

    fn receive(&mut self, id: &str, body: &str) {
        let attributes = json!({"MessageGroupId": "g", "ApproximateReceiveCount": "1"});
        let receipt = format!("receipt-{id}");
        let message = json!({"MessageId": id, "Body": body, "ReceiptHandle": receipt, "Attributes": attributes});
        self.call("ReceiveMessage", json!({}), json!({"Messages": [message]}));
    }

    fn delete(&mut self, id: &str) {
        self.call("DeleteMessage", json!({"ReceiptHandle": format!("receipt-{id}")}), json!({}));
    }

    fn taken(&mut self, body: &str) {
        self.receive(&format!("id-{body}"), body);
        self.delete(&format!("id-{body}"));
    }

    /// The rules that are broken.
    fn verdict(self, events: &[ChaosEvent], emptied: bool) -> Vec<String> {
        if emptied {
            self.record.add(&HistoryLine::Emptied);
        }
        let seen = record::read(self.directory.path()).unwrap();
        let entry = |event: &ChaosEvent| ChaosLogEntry { unix_ms: 2_000, event: event.clone() };
        let judged = of(plan(), seen, events.iter().map(entry).collect());
        judged.violations.into_iter().map(|violation| violation.rule).collect()
    }
}

fn queue() -> CallResource {
    CallResource { service: "sqs".to_owned(), label: "q.fifo".to_owned() }
}

fn plan() -> ChaosPlan {
    ChaosPlan {
        seed: 1,
        nodes: 3,
        load_ms: 1_000,
        calm_ms: 100,
        drain_ms: 1_000,
        pause_ms_max: 10_000,
        endpoints: Vec::new(),
        steady: Vec::new(),
        rate: 1,
        seldom: 0,
        workloads: Vec::new(),
        partitions: 1,
        partitions_max: 1,
        fifo_partitions: 1,
        checkpoint_bytes: 1,
        clock_slack_ms: 0,
        versions: Vec::new(),
        schedule: Vec::new(),
    }
}

fn two() -> Story {
    let mut story = Story::new();
    story.send("a", 1);
    story.send("b", 2);
    story
}

#[test]
fn a_good_run_is_good() {
    let mut story = two();
    story.taken("a");
    story.taken("b");
    assert_eq!(story.verdict(&[], true), [""; 0]);
}

#[test]
fn a_lost_message_is_found() {
    let mut story = two();
    story.taken("a");
    assert_eq!(story.verdict(&[], true), ["lost"]);
}

#[test]
fn what_was_not_emptied_is_not_lost_yet() {
    let mut story = two();
    story.taken("a");
    assert_eq!(story.verdict(&[ChaosEvent::Interrupted], false), [""; 0]);
}

#[test]
fn a_doubled_message_is_found() {
    let mut story = two();
    story.taken("a");
    story.receive("id-a-again", "a");
    story.delete("id-a-again");
    story.taken("b");
    assert!(story.verdict(&[], true).contains(&"doubled".to_owned()));
}

#[test]
fn a_reordered_message_is_found() {
    let mut story = two();
    story.taken("b");
    story.taken("a");
    assert!(story.verdict(&[], true).contains(&"order".to_owned()));
}

#[test]
fn a_message_that_comes_back_after_its_delete_is_found() {
    let mut story = two();
    story.taken("a");
    story.taken("b");
    story.receive("id-a", "a");
    assert!(story.verdict(&[], true).contains(&"deleted".to_owned()));
}

/// The queue is subscribed to a topic, to which two messages were published.
fn subscribed() -> Story {
    let mut story = Story::new();
    let input = json!({
        "Protocol": "sqs", "Endpoint": "arn:aws:sqs:us-east-1:000000000000:q.fifo",
        "Attributes": {"RawMessageDelivery": "true"},
    });
    story.topic("Subscribe", input, json!({"SubscriptionArn": "subscription"}));
    story.publish("a", 1);
    story.publish("b", 2);
    story
}

#[test]
fn a_good_topic_is_good() {
    let mut story = subscribed();
    story.taken("a");
    story.taken("b");
    assert_eq!(story.verdict(&[], true), [""; 0]);
}

#[test]
fn a_published_message_that_is_missing_is_found() {
    let mut story = subscribed();
    story.taken("a");
    assert_eq!(story.verdict(&[], true), ["missing"]);
}

#[test]
fn a_published_message_that_comes_twice_is_found() {
    let mut story = subscribed();
    story.taken("a");
    story.receive("id-a-again", "a");
    story.delete("id-a-again");
    story.taken("b");
    assert!(story.verdict(&[], true).contains(&"once".to_owned()));
}

#[test]
fn published_messages_out_of_order_are_found() {
    let mut story = subscribed();
    story.taken("b");
    story.taken("a");
    assert!(story.verdict(&[], true).contains(&"groups".to_owned()));
}

#[test]
fn a_message_from_after_the_end_of_its_subscription_is_found() {
    let mut story = subscribed();
    story.taken("a");
    story.taken("b");
    let end = json!({"SubscriptionArn": "subscription"});
    story.topic("Unsubscribe", end, json!(null));
    story.publish("c", 3);
    story.taken("c");
    assert_eq!(story.verdict(&[], true), ["invited"]);
}

#[test]
fn a_send_without_an_end_may_have_been_done() {
    let mut story = Story::new();
    let n = story.record.number();
    story.record.add(&HistoryLine::Began {
        n,
        at: story.at,
        client: "c0".to_owned(),
        resource: queue(),
        operation: "SendMessage".to_owned(),
        input: json!({"MessageBody": "x", "MessageGroupId": "g", "MessageDeduplicationId": "x"}),
    });
    story.taken("x");
    assert_eq!(story.verdict(&[], true), [""; 0]);
}

#[test]
fn what_the_harness_saw_counts() {
    let mut story = two();
    story.taken("a");
    story.taken("b");
    let violation =
        ChaosEvent::Wrong { rule: "nodes stay up".to_owned(), what: "node 1 ended".to_owned() };
    assert_eq!(story.verdict(&[violation], true), ["nodes stay up"]);
}

/// The pauses that are found if sends succeed only in these seconds. Each fault is its kind, and
/// the seconds in which it begins and is healed.
fn pauses(sends: &[u64], faults: &[(&str, u64, u64)], pause_ms_max: u64) -> Vec<String> {
    let mut story = Story::new();
    for second in sends {
        story.at = second * 1_000_000;
        story.send(&second.to_string(), *second);
    }
    let mut events = Vec::new();
    for (fault, (kind, begun, healed)) in faults.iter().copied().enumerate() {
        let begin = ChaosEvent::Begun {
            fault,
            kind: kind.to_owned(),
            what: format!("{kind} lasts"),
            hit: Vec::new(),
        };
        for (second, event) in [(begun, begin), (healed, ChaosEvent::Healed { fault })] {
            let unix_ms = 1_000 + second * 1_000;
            events.push(ChaosLogEntry { unix_ms, event });
        }
    }
    let plan = ChaosPlan { load_ms: 60_000, steady: vec![queue().label], pause_ms_max, ..plan() };
    let judged = of(plan, record::read(story.directory.path()).unwrap(), events);
    judged.violations.into_iter().map(|violation| violation.what).collect()
}

#[test]
fn a_fault_on_a_minority_must_not_stop_a_queue_for_long() {
    let (full, none) = (("disk_full", 5, 33), [""; 0]);
    let stopped = [4, 34];
    let found = ["q.fifo took no send for 28.0 s while disk_full lasts"];
    assert_eq!(pauses(&stopped, &[full], 10_000), found);
    assert_eq!(pauses(&stopped, &[full, ("kill", 40, 45)], 10_000), found);
    assert_eq!(pauses(&[4, 14, 23, 32, 34], &[full], 10_000), none);
    assert_eq!(pauses(&stopped, &[full], 30_000), none);
    assert_eq!(pauses(&stopped, &[full], 0), none);
    assert_eq!(pauses(&stopped, &[("blackout", 5, 33)], 10_000), none);
    assert_eq!(pauses(&stopped, &[full, ("kill", 6, 30)], 10_000), none, "two faults");
    assert_eq!(pauses(&stopped, &[("kill", 5, 9)], 10_000), none, "it was over soon");
    assert_eq!(pauses(&[4, 6], &[full], 10_000), none, "the run was cut short");
}
