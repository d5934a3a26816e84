//! Which attributes topics take, and what is answered to the others.

use super::*;

fn topic(name: &str) -> TopicRef {
    TopicRef::read(&format!("arn:aws:sns:us-east-1:000000000000:{name}")).unwrap()
}

fn map(attributes: &[(&str, &str)]) -> Map {
    let own = |(name, value): &(&str, &str)| ((*name).to_owned(), (*value).to_owned());
    attributes.iter().map(own).collect()
}

fn set(topic_name: &str, name: &str, value: &str) -> Result<TopicAttributeChange, String> {
    let change =
        TopicAttributeChange::check(Some(name.into()), Some(value.into()), &topic(topic_name));
    change.map_err(|error| error.message().replacen("Invalid parameter: ", "", 1))
}

#[test]
fn rejections_are_those_of_aws() {
    let long = "d".repeat(101);
    for (name, value, rejection) in [
        ("DisplayName", long.as_str(), "DisplayName"),
        ("FifoTopic", "true", "AttributeName"),
        ("Colour", "red", "AttributeName"),
        ("FifoThroughputScope", "MessageGroup", "AttributeName"),
        ("SignatureVersion", "3", "SignatureVersion: Invalid value '[3]'. Must be 1 or 2."),
        ("TracingConfig", "Sampled", "Invalid tracing config value: Sampled"),
        (
            "MaximumMessageSize",
            "1023",
            "MaximumMessageSize: 1023 is not an integer between 1024 and 1048576 bytes",
        ),
        (
            "SQSSuccessFeedbackSampleRate",
            "101",
            "SQSSuccessFeedbackSampleRate: 101 value provided is not an integer between 0-100",
        ),
        (
            "SQSSuccessFeedbackRoleArn",
            "not-an-arn",
            "SQSSuccessFeedbackRoleArn: not-an-arn is not a valid role to allow SNS to write to \
             Cloudwatch Logs",
        ),
        (
            "SQSFailureFeedbackRoleArn",
            "arn:aws:iam::123456789012:role/other",
            "Cross-account pass role is not allowed.",
        ),
        ("Policy", "{not json", "Policy Error: null"),
    ] {
        assert_eq!(set("news", name, value), Err(rejection.to_owned()), "{name}");
    }
    assert_eq!(
        set("news.fifo", "FifoThroughputScope", "Partition"),
        Err("Invalid FifoThroughputScope: Partition".to_owned())
    );
}

#[test]
fn of_a_new_topic_aws_says_that_it_is_an_attribute() {
    let account = AccountId::default_account();
    for (name, value, rejection) in [
        (
            "SQSSuccessFeedbackSampleRate",
            "500",
            "Attributes Reason: SQSSuccessFeedbackSampleRate: 500 value provided is not an \
             integer between 0-100",
        ),
        ("Policy", "{not json", "Policy Error: null"),
        ("Colour", "red", "Attributes Reason: Unknown attribute Colour"),
    ] {
        let error = of_new_topic(map(&[(name, value)]), false, &account).unwrap_err();
        assert_eq!(error, invalid(rejection));
    }
}

#[test]
fn a_topic_keeps_what_was_set() {
    let account = AccountId::default_account();
    let given = map(&[("DisplayName", ""), ("FifoTopic", "False")]);
    let plain = of_new_topic(given, false, &account).unwrap();
    assert_eq!(plain.complete, Map::new());

    let fifo = of_new_topic(map(&[("FifoTopic", "True")]), true, &account).unwrap();
    let expected = map(&[("FifoTopic", "true"), ("ContentBasedDeduplication", "false")]);
    assert_eq!(fifo.complete, expected);
}

#[test]
fn a_change_fits_the_topic() {
    let change = |name, value, current: &[(&str, &str)], subscribed: &[DeliveryProtocol]| {
        let change = set("news.fifo", name, value).unwrap();
        let after = change.apply_to(&map(current), subscribed.iter().copied());
        after.map_err(|error| error.message().to_owned())
    };
    let grouped = [("FifoThroughputScope", "MessageGroup")];
    assert!(change("FifoThroughputScope", "Topic", &grouped, &[]).is_err());
    assert_eq!(change("KmsMasterKeyId", "", &[("KmsMasterKeyId", "k")], &[]), Ok(Map::new()));
    let large = |protocol| change("MaximumMessageSize", "300000", &[], &[protocol]);
    assert!(large(DeliveryProtocol::Sqs).is_ok());
    assert_eq!(
        large(DeliveryProtocol::Email).unwrap_err(),
        "Invalid parameter: MaximumMessageSize greater than 262144 bytes is not supported for the \
         following protocol: [email]"
    );
}

#[test]
fn settings_are_read_from_the_attributes() {
    let defaults = TopicSettings::of(&Map::new());
    assert_eq!(defaults.message_bytes_max, 262_144);
    assert_eq!(defaults.signature_version, SignatureVersion::V1);
    let set = TopicSettings::of(&map(&[
        ("FifoTopic", "true"),
        ("FifoThroughputScope", "MessageGroup"),
        ("ArchivePolicy", r#"{"MessageRetentionPeriod":"2"}"#),
        ("MaximumMessageSize", "1024"),
        ("SignatureVersion", "2"),
    ]));
    assert!(set.fifo && set.deduplicate_by_group && !set.content_based_deduplication);
    assert_eq!((set.message_bytes_max, set.archive_ms), (1024, Some(172_800_000)));
}

#[test]
fn a_new_topic_shows_what_aws_shows() {
    let counts = SubscriptionTotals::default();
    let shown = visible_attributes(&topic("news"), &Map::new(), counts, None);
    let names: Vec<&str> = shown.keys().map(String::as_str).collect();
    let expected = [
        "DisplayName",
        "EffectiveDeliveryPolicy",
        "Owner",
        "Policy",
        "SubscriptionsConfirmed",
        "SubscriptionsDeleted",
        "SubscriptionsPending",
        "TopicArn",
    ];
    assert_eq!(names, expected);
    assert_eq!(
        shown["EffectiveDeliveryPolicy"],
        r#"{"http":{"defaultHealthyRetryPolicy":{"minDelayTarget":20,"maxDelayTarget":20,"numRetries":3,"numMaxDelayRetries":0,"numNoDelayRetries":0,"numMinDelayRetries":0,"backoffFunction":"linear"},"disableSubscriptionOverrides":false,"defaultRequestPolicy":{"headerContentType":"text/plain; charset=UTF-8"}}}"#
    );
}
