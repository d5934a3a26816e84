//! Which attributes subscriptions take, and what is answered to the others.

use super::*;

const DEAD: &str = r#"{"deadLetterTargetArn": "arn:aws:sqs:us-east-1:000000000000:dead"}"#;

fn endpoint(protocol: DeliveryProtocol, address: &str) -> SubscriptionEndpoint {
    SubscriptionEndpoint { protocol, address: address.to_owned() }
}

fn queue(name: &str) -> SubscriptionEndpoint {
    endpoint(DeliveryProtocol::Sqs, &format!("arn:aws:sqs:us-east-1:000000000000:{name}"))
}

fn map(attributes: &[(&str, &str)]) -> Map {
    let own = |(name, value): &(&str, &str)| ((*name).to_owned(), (*value).to_owned());
    attributes.iter().map(own).collect()
}

fn set(name: &str, value: &str) -> Result<Map, String> {
    let topic = TopicSettings::of(&Map::new());
    let change = SubscriptionAttributeChange::check(Some(name.into()), Some(value.into()), false);
    let after = change.and_then(|change| change.apply_to(&Map::new(), &queue("orders"), &topic));
    after.map_err(|error| error.message().replacen("Invalid parameter: ", "", 1))
}

#[test]
fn rejections_are_those_of_aws() {
    for (name, value, rejection) in [
        ("FakeAttribute", "", "AttributeName"),
        (
            "RawMessageDelivery",
            "test-ValUe",
            "RawMessageDelivery: Invalid value [test-ValUe]. Must be true or false.",
        ),
        ("RawMessageDelivery", "", "RawMessageDelivery: Invalid value []. Must be true or false."),
        ("RedrivePolicy", "", "RedrivePolicy: missing required value"),
        (
            "RedrivePolicy",
            r#"{"deadLetterTargetArn":"fake-arn"}"#,
            "RedrivePolicy: deadLetterTargetArn is an invalid arn",
        ),
        (
            "RedrivePolicy",
            r#"{"deadLetterTargetArn":"arn:aws:sns:us-east-1:000000000000:news"}"#,
            "RedrivePolicy: deadLetterTargetArn must be a SQS queue",
        ),
        (
            "FilterPolicyScope",
            "MessageHeaders",
            "FilterPolicyScope: Invalid value [MessageHeaders]. Please use either MessageBody or \
             MessageAttributes",
        ),
    ] {
        assert_eq!(set(name, value), Err(rejection.to_owned()), "{name}");
    }
}

#[test]
fn of_a_new_subscription_aws_says_that_it_is_an_attribute() {
    let email = endpoint(DeliveryProtocol::Email, "a@example.com");
    let stream = "arn:aws:firehose:us-east-1:000000000000:deliverystream/s";
    let stream = endpoint(DeliveryProtocol::Firehose, stream);
    for (endpoint, attributes, rejection) in [
        (
            &email,
            map(&[("RawMessageDelivery", "true")]),
            "Invalid parameter: Attributes Reason: Delivery protocol [email] does not support raw \
             message delivery.",
        ),
        (
            &email,
            map(&[("RawMessgeDelivery", "true")]),
            "Invalid parameter: Attributes Reason: Unknown attribute RawMessgeDelivery",
        ),
        (
            &stream,
            Map::new(),
            "Invalid parameter: Delivery protocol firehose can only be subscribed with \
             subscription role arn",
        ),
    ] {
        let error = of_new_subscription(attributes, endpoint, false).unwrap_err();
        assert_eq!(error.message(), rejection);
    }
}

#[test]
fn dead_letters_of_fifo_queues_go_to_fifo_queues() {
    let of = |name: &str| {
        of_new_subscription(map(&[("RedrivePolicy", DEAD)]), &queue(name), true).is_ok()
    };
    assert!(of("orders") && !of("orders.fifo"));
}

#[test]
fn documents_are_kept_as_aws_keeps_them() {
    assert_eq!(set("RedrivePolicy", DEAD), Ok(map(&[("RedrivePolicy", DEAD)])));
    let compact = map(&[("FilterPolicy", r#"{"a":["x y"]}"#)]);
    assert_eq!(set("FilterPolicy", r#"{ "a": ["x y"] }"#), Ok(compact));
    assert_eq!(set("FilterPolicy", ""), Ok(Map::new()));
    assert_eq!(set("FilterPolicy", "{ }"), Ok(Map::new()));
}

#[test]
fn a_change_without_a_value_removes_a_policy() {
    let topic = TopicSettings::of(&Map::new());
    for (name, value) in [
        ("RedrivePolicy", DEAD),
        ("FilterPolicy", r#"{"a":["b"]}"#),
        ("DeliveryPolicy", r#"{"guaranteed":false}"#),
    ] {
        let change = SubscriptionAttributeChange::check(Some(name.into()), None, false).unwrap();
        let after = change.apply_to(&map(&[(name, value)]), &queue("orders"), &topic);
        assert_eq!(after, Ok(Map::new()), "{name}");
    }
}

#[test]
fn documents_have_no_unknown_members() {
    for name in ["RedrivePolicy", "ReplayPolicy"] {
        let given = map(&[(name, r#"{"maxReceiveCount":5}"#)]);
        let error = of_new_subscription(given, &queue("orders"), true).unwrap_err();
        let reason = format!("{name}: invalid JSON. Attribute maxReceiveCount is unknown.");
        assert_eq!(error.message(), format!("Invalid parameter: Attributes Reason: {reason}"));
    }
}

#[test]
fn a_replay_needs_an_archive() {
    let policy = r#"{"PointType": "Timestamp", "StartingPoint": "2026-01-01T00:00:00.000Z"}"#;
    let replay = map(&[("ReplayPolicy", policy)]);
    let endpoint = queue("orders.fifo");
    let attributes = of_new_subscription(replay.clone(), &endpoint, true).unwrap();
    assert_eq!(attributes, replay);

    let plain = TopicSettings::of(&map(&[("FifoTopic", "true")]));
    let rejected = check_with_topic(&attributes, &endpoint, &plain).unwrap_err();
    assert_eq!(
        rejected.message(),
        "Invalid parameter: Attributes Reason: ReplayPolicy: Topic ArchivePolicy attribute is \
         missing"
    );
    let archived = TopicSettings { archive_ms: Some(1), ..plain };
    assert_eq!(check_with_topic(&attributes, &endpoint, &archived), Ok(()));
}

#[test]
fn a_default_is_as_good_as_nothing() {
    let defaults = map(&[
        ("RawMessageDelivery", "False"),
        ("FilterPolicy", "{}"),
        ("FilterPolicyScope", "MessageAttributes"),
    ]);
    let attributes = of_new_subscription(defaults, &queue("orders"), false).unwrap();
    assert!(attributes.values().all(String::is_empty), "{attributes:?}");
    let none = SubscriptionSettings::of(&Map::new());
    assert_eq!(SubscriptionSettings::of(&attributes), none);
}

#[test]
fn a_scope_is_shown_with_its_policy() {
    let id = "arn:aws:sns:us-east-1:000000000000:news:0123abcd-0000-4000-8000-000000000001";
    let described = SubscriptionInfo {
        subscription: SubscriptionRef::read(id).unwrap(),
        owner: AccountId::default_account(),
        principal: None,
        endpoint: queue("orders"),
        pending: false,
        authenticated: true,
        is_replaying: None,
        effective_delivery_policy: None,
    };
    let scope = |attributes: &[(&str, &str)]| {
        let shown = visible_attributes(&map(attributes), &described);
        shown.get("FilterPolicyScope").cloned()
    };
    assert_eq!(scope(&[("FilterPolicyScope", "MessageBody")]), None);
    assert_eq!(scope(&[("FilterPolicy", "{}")]).as_deref(), Some("MessageAttributes"));
}
