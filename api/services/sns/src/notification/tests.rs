use std::cell::Cell;

use super::*;

const TOPIC: &str = "arn:aws:sns:us-west-2:123456789012:MyTopic";
const SUBSCRIPTION: &str =
    "arn:aws:sns:us-west-2:123456789012:MyTopic:c9135db0-26c4-47ec-8998-413945fb5a96";
const UNSUBSCRIBE: &str = "https://sns.us-west-2.amazonaws.com/?Action=Unsubscribe&SubscriptionArn=\
    arn:aws:sns:us-west-2:123456789012:MyTopic:c9135db0-26c4-47ec-8998-413945fb5a96";
const SUBSCRIBE: &str = "https://sns.us-west-2.amazonaws.com/?Action=ConfirmSubscription&TopicArn=\
    arn:aws:sns:us-west-2:123456789012:MyTopic&Token=2336412f37";
const CERTIFICATE: &str =
    "https://sns.us-west-2.amazonaws.com/SimpleNotificationService-f3ecfb72.pem";

fn notification(attributes: &[MessageAttribute]) -> TopicNotification<'_> {
    TopicNotification {
        message_id: id(),
        topic_arn: TOPIC,
        subject: Some("My First Message"),
        message: "Hello \"wörld\"/\n\\",
        timestamp: Timestamp::parse("2012-05-02T00:54:06.655Z").unwrap(),
        sequence_number: None,
        is_replayed: false,
        attributes,
    }
}

fn id() -> MessageId {
    MessageId::parse("22b80b92-fdea-4c2c-8f9d-bdfb0c7bf324").unwrap()
}

fn attribute(name: &str, data_type: &str, value: &'static [u8]) -> MessageAttribute {
    MessageAttribute { name: name.to_owned(), data_type: data_type.to_owned(), value: value.into() }
}

fn signer(sign: &dyn Fn(&str) -> String) -> NotificationSigner<'_> {
    NotificationSigner { version: SignatureVersion::Sha1, certificate_url: CERTIFICATE, sign }
}

#[test]
fn a_notification_is_laid_out_as_on_aws() {
    let attributes =
        [attribute("colour", "String", b"red"), attribute("picture", "Binary.png", &[0xfb, 0xff])];
    let signer = signer(&|_| "EXAMPLEw6JRN".to_owned());
    let body = notification(&attributes).envelope(Some(&signer)).for_subscriber(UNSUBSCRIBE);
    let golden = include_str!("golden/notification.json");
    assert_eq!(std::str::from_utf8(&body).unwrap(), golden.trim_end());
    let parsed: serde_json::Value = serde_json::from_slice(&body).unwrap();
    assert_eq!(parsed["Message"], notification(&[]).message);
}

#[test]
fn fifo_topics_number_their_messages_and_do_not_sign_them() {
    let signer = signer(&|_| panic!("nothing is to be signed"));
    let notification = TopicNotification {
        subject: None,
        sequence_number: Some(SequenceNumber(3000)),
        ..notification(&[])
    };
    let body = notification.envelope(Some(&signer)).for_subscriber(UNSUBSCRIBE);
    let golden = include_str!("golden/fifo.json");
    assert_eq!(std::str::from_utf8(&body).unwrap(), golden.trim_end());
}

#[test]
fn one_signature_serves_all_subscribers() {
    let signatures = Cell::new(0);
    let sign = |_: &str| {
        signatures.set(signatures.get() + 1);
        String::new()
    };
    let envelope = notification(&[]).envelope(Some(&signer(&sign)));
    let bodies = ["https://a/", "https://b/"].map(|url| envelope.for_subscriber(url));
    assert_ne!(bodies[0], bodies[1]);
    assert_eq!(signatures.get(), 1);
}

#[test]
fn the_signed_text_of_a_notification_has_its_subject_if_there_is_one() {
    let with = notification(&[]);
    let signed = "Message\nHello \"wörld\"/\n\\\n\
        MessageId\n22b80b92-fdea-4c2c-8f9d-bdfb0c7bf324\n\
        Subject\nMy First Message\n\
        Timestamp\n2012-05-02T00:54:06.655Z\n\
        TopicArn\narn:aws:sns:us-west-2:123456789012:MyTopic\n\
        Type\nNotification\n";
    assert_eq!(with.string_to_sign(), signed);
    let without = TopicNotification { subject: None, ..with };
    let signed = signed.replace("Subject\nMy First Message\n", "");
    assert_eq!(without.string_to_sign(), signed);
}

#[test]
fn confirmations_are_laid_out_as_on_aws() {
    let subscribe = ConfirmationKind::Subscribe;
    let unsubscribe = ConfirmationKind::Unsubscribe { subscription_arn: SUBSCRIPTION };
    for (kind, golden) in [
        (subscribe, include_str!("golden/subscription_confirmation.json")),
        (unsubscribe, include_str!("golden/unsubscribe_confirmation.json")),
    ] {
        let confirmation = SubscriptionConfirmation {
            kind,
            message_id: id(),
            topic_arn: TOPIC,
            token: "2336412f37",
            subscribe_url: SUBSCRIBE,
            timestamp: Timestamp::parse("2012-04-26T20:45:04.751Z").unwrap(),
        };
        let body = confirmation.body(&signer(&|_| "EXAMPLEpH+DcEwjA".to_owned()));
        assert_eq!(std::str::from_utf8(&body).unwrap(), golden.trim_end());
        let members =
            ["Message", "MessageId", "SubscribeURL", "Timestamp", "Token", "TopicArn", "Type"];
        let parsed: serde_json::Value = serde_json::from_slice(&body).unwrap();
        let signed = members.map(|name| format!("{name}\n{}\n", parsed[name].as_str().unwrap()));
        assert_eq!(confirmation.string_to_sign(), signed.concat());
    }
}

#[test]
fn headers_describe_the_message() {
    let headers = NotificationHeaders {
        message_type: MessageType::Notification,
        message_id: id(),
        topic_arn: TOPIC,
        subscription_arn: Some(SUBSCRIPTION),
        is_raw: false,
        content_type: None,
    };
    let map = headers.to_map().unwrap();
    assert_eq!(map["x-amz-sns-message-type"], "Notification");
    assert_eq!(map["x-amz-sns-message-id"], "22b80b92-fdea-4c2c-8f9d-bdfb0c7bf324");
    assert_eq!(map["x-amz-sns-topic-arn"], TOPIC);
    assert_eq!(map["x-amz-sns-subscription-arn"], SUBSCRIPTION);
    assert_eq!(map["content-type"], "text/plain; charset=UTF-8");
    assert_eq!(map["user-agent"], "Amazon Simple Notification Service Agent");
    assert_eq!(map["accept-encoding"], "gzip,deflate");
    assert_eq!(map["connection"], "Keep-Alive");
    assert!(!map.contains_key("x-amz-sns-rawdelivery"));

    let raw =
        NotificationHeaders { is_raw: true, content_type: Some("application/json"), ..headers };
    let map = raw.to_map().unwrap();
    assert_eq!(map["x-amz-sns-rawdelivery"], "true");
    assert_eq!(map["content-type"], "application/json");
}
