//! Everyday calls of SNS by the Rust SDK, each to another node than the one before.

use std::collections::BTreeSet;

use aws_sdk_sns::Client;
use aws_sdk_sns::config::{BehaviorVersion, Config, Credentials, Region};
use aws_sdk_sns::types::{MessageAttributeValue, PublishBatchRequestEntry};
use aws_sdk_sqs::types::QueueAttributeName;
use harness::{SharedCluster, client};

/// SNS has as many items on a page.
const PAGE_LENGTH: usize = 100;

#[tokio::test(flavor = "multi_thread")]
async fn rust_sdk_for_topics() {
    let cluster = SharedCluster::join();
    let nodes = [0, 1, 2].map(|i| sns(&cluster.endpoint(i)));
    let sqs = client(&cluster.endpoint(1));
    queues_get_what_is_published(&nodes, &sqs).await;
    attributes_change(&nodes).await;
    paginators_list_everything(&nodes).await;
    errors_have_types(&nodes).await;
}

fn sns(endpoint: &str) -> Client {
    let config = Config::builder()
        .behavior_version(BehaviorVersion::latest())
        .http_client(aws_smithy_http_client::Builder::new().build_http())
        .region(Region::new("us-east-1"))
        .credentials_provider(Credentials::new("test", "test", None, None, "tests"))
        .endpoint_url(endpoint);
    Client::from_conf(config.build())
}

async fn create(client: &Client, name: &str) -> String {
    let created = client.create_topic().name(name).send().await.unwrap();
    created.topic_arn.unwrap()
}

/// One message alone, and a batch with a wrong entry.
async fn queues_get_what_is_published([a, b, c]: &[Client; 3], sqs: &aws_sdk_sqs::Client) {
    let topic = create(a, "sdk-publish").await;
    let url = subscriber(b, sqs, &topic).await;
    let city = MessageAttributeValue::builder().data_type("String").string_value("Zürich");
    let publish = c.publish().topic_arn(&topic).message("héllo");
    let publish = publish.message_attributes("city", city.build().unwrap());
    assert!(publish.send().await.unwrap().message_id().is_some());

    let entry = |id: &str, subject: &str| {
        let entry = PublishBatchRequestEntry::builder().id(id).message(id).subject(subject);
        entry.build().unwrap()
    };
    let batch = a.publish_batch().topic_arn(&topic);
    let batch = batch.publish_batch_request_entries(entry("good", "news"));
    let batch = batch.publish_batch_request_entries(entry("bad", "two\nlines"));
    let reply = batch.send().await.unwrap();
    let ids: Vec<_> = reply.successful().iter().map(|entry| entry.id()).collect();
    assert_eq!(ids, [Some("good")]);
    let [failed] = reply.failed() else { panic!("one failure, not {reply:?}") };
    assert_eq!(
        (failed.id(), failed.code(), failed.sender_fault()),
        ("bad", "InvalidParameter", true)
    );

    let mut found = BTreeSet::new();
    while found.len() < 2 {
        let poll = sqs.receive_message().queue_url(&url).wait_time_seconds(10);
        let received = poll.message_attribute_names("All").send().await.unwrap();
        assert!(!received.messages().is_empty(), "only {found:?} came");
        found.extend(received.messages().iter().map(|message| {
            let city = message.message_attributes().and_then(|all| all.get("city"));
            let city = city.and_then(|city| city.string_value()).map(str::to_owned);
            (message.body().unwrap().to_owned(), city)
        }));
    }
    let expected = [("good", None), ("héllo", Some("Zürich"))];
    let expected = expected.map(|(body, city)| (body.to_owned(), city.map(str::to_owned)));
    assert_eq!(found, BTreeSet::from(expected));
}

/// Subscribes a new queue, which gets messages without envelopes.
async fn subscriber(sns: &Client, sqs: &aws_sdk_sqs::Client, topic: &str) -> String {
    let created = sqs.create_queue().queue_name("sdk-subscriber").send().await;
    let url = created.unwrap().queue_url.unwrap();
    let attributes = sqs.get_queue_attributes().queue_url(&url);
    let attributes = attributes.attribute_names(QueueAttributeName::QueueArn).send();
    let attributes = attributes.await.unwrap().attributes.unwrap();
    let subscribe = sns.subscribe().topic_arn(topic).protocol("sqs");
    let subscribe = subscribe.attributes("RawMessageDelivery", "true");
    let subscribe = subscribe.endpoint(&attributes[&QueueAttributeName::QueueArn]);
    let subscription = subscribe.send().await.unwrap().subscription_arn.unwrap();
    assert!(subscription.starts_with(topic), "{subscription}");
    url
}

async fn attributes_change([a, b, c]: &[Client; 3]) {
    let topic = create(a, "sdk-attributes").await;
    let change = b.set_topic_attributes().topic_arn(&topic);
    let change = change.attribute_name("DisplayName").attribute_value("News");
    change.send().await.unwrap();
    let found = c.get_topic_attributes().topic_arn(&topic).send().await.unwrap();
    let found = found.attributes.unwrap();
    assert_eq!((&found["DisplayName"], &found["TopicArn"]), (&"News".to_owned(), &topic));
}

async fn paginators_list_everything(nodes: &[Client; 3]) {
    let mut created = BTreeSet::new();
    for number in 0..=PAGE_LENGTH {
        created.insert(create(&nodes[number % 3], &format!("sdk-page-{number}")).await);
    }
    let mut pages = nodes[1].list_topics().into_paginator().send();
    let (mut listed, mut lengths) = (BTreeSet::new(), Vec::new());
    while let Some(page) = pages.next().await {
        let topics = page.unwrap().topics.unwrap_or_default();
        lengths.push(topics.len());
        listed.extend(topics.into_iter().filter_map(|topic| topic.topic_arn));
    }
    assert_eq!(lengths[0], PAGE_LENGTH);
    assert_eq!(lengths.iter().sum::<usize>(), listed.len(), "each is listed once");
    assert!(listed.is_superset(&created), "{listed:?}");
}

async fn errors_have_types([a, b, c]: &[Client; 3]) {
    let topic = create(a, "sdk-errors").await;
    let publish = b.publish().topic_arn(format!("{topic}-not")).message("m");
    let error = publish.send().await.unwrap_err().into_service_error();
    assert!(error.is_not_found_exception(), "{error:?}");

    let empty = c.publish().topic_arn(&topic).message("");
    let error = empty.send().await.unwrap_err().into_service_error();
    assert!(error.is_invalid_parameter_exception(), "{error:?}");

    let batch = a.publish_batch().topic_arn(&topic);
    let batch = batch.set_publish_batch_request_entries(Some(Vec::new()));
    let error = batch.send().await.unwrap_err().into_service_error();
    assert!(error.is_empty_batch_request_exception(), "{error:?}");
}
