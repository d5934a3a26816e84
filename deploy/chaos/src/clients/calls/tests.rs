//! Which calls are made, and which are not.

use std::time::Duration;

use sim_tests::services::{CallStyle, SERVICES, SimService};

use super::*;
use crate::clients::call_options::EndpointRotation;

static ANOTHER: SimService = SimService { name: "another", ..SERVICES[0] };

/// Calls an operation where nobody answers.
async fn call(service: &'static SimService, operation: &'static str) -> CallOutcome {
    call_counting_attempts(service, operation, json!({})).await.0
}

/// The same with an input, and how often the SDK tried.
async fn call_counting_attempts(
    service: &'static SimService,
    operation: &'static str,
    input: Value,
) -> (CallOutcome, usize) {
    let style = CallStyle { attempts: 1, ..CallStyle::SDK_DEFAULT };
    let nobody = EndpointRotation::new(&["http://127.0.0.1:1".to_owned()], 0);
    let terms = CallOptions::new(&style, Duration::ZERO, nobody);
    let request = ClientRequest { service, label: "x", operation, input };
    let attempts = terms.attempts.clone();
    let outcome = perform(&ServiceClients::new(), terms, &request).await;
    (outcome, attempts.count())
}

fn named(name: &str) -> &'static SimService {
    let mut all = SERVICES.iter();
    all.find(|service| service.name == name).expect("there is one")
}

#[tokio::test]
async fn a_call_of_another_service_is_not_sent_to_sqs() {
    assert_eq!(call(&ANOTHER, "PurgeQueue").await, not_sent("another"));
}

#[tokio::test]
async fn an_operation_that_nobody_mapped_is_rejected() {
    assert_eq!(call(named("sns"), "PurgeQueue").await, not_sent("PurgeQueue"));
    assert_eq!(call(named("sns"), "ListTopics").await, not_sent("ListTopics"));
}

#[tokio::test]
async fn every_operation_that_the_judge_knows_can_be_called() {
    for operation in OPERATIONS {
        let mut services = 0;
        for name in ["sqs", "sns", "kinesis"] {
            let outcome = call(named(name), operation).await;
            services += usize::from(outcome != not_sent(operation));
        }
        assert_eq!(services, 1, "{operation}");
    }
}

#[tokio::test]
async fn attempts_are_counted_whatever_the_service() {
    for (service, operation, input) in [
        ("sqs", "CreateQueue", json!({"QueueName": "q"})),
        ("sns", "CreateTopic", json!({"Name": "t"})),
        ("kinesis", "CreateStream", json!({"StreamName": "s"})),
    ] {
        let (outcome, attempts) = call_counting_attempts(named(service), operation, input).await;
        assert!(matches!(outcome, CallOutcome::Unknown(_)), "{outcome:?}");
        assert_eq!(attempts, 1, "{operation}");
    }
}
