use std::time::Duration;

use super::*;

const FULL: &str = r#"{"minDelayTarget":3,"maxDelayTarget":30,"numRetries":9,"numMaxDelayRetries":2,"numNoDelayRetries":2,"numMinDelayRetries":2,"backoffFunction":"linear"}"#;

fn seconds(policy: &RetryPolicy) -> Vec<u64> {
    let delays = (2..).map_while(|attempt| policy.delay_before(attempt));
    delays.map(|delay| delay.as_secs()).collect()
}

fn subscription(text: &str) -> Result<SubscriptionPolicy, InvalidDeliveryPolicy> {
    SubscriptionPolicy::parse(text, DeliveryFraming::Envelope)
}

/// Published recordings of AWS, less the second that each gap exceeded its delay. They have 63 as
/// the last delay of `linear` and `exponential`; AWS documents `maxDelayTarget`.
#[test]
fn delays_grow_as_on_aws() {
    for (backoff_function, delays) in [
        (BackoffFunction::Linear, [2, 10, 19, 28, 37, 46, 55, 64]),
        (BackoffFunction::Arithmetic, [2, 4, 8, 15, 24, 35, 48, 64]),
        (BackoffFunction::Geometric, [2, 3, 6, 12, 20, 32, 46, 64]),
        (BackoffFunction::Exponential, [2, 2, 4, 6, 11, 20, 35, 64]),
    ] {
        let policy = RetryPolicy {
            min_delay_target: 2,
            max_delay_target: 64,
            num_retries: 8,
            backoff_function,
            ..RetryPolicy::default()
        };
        assert_eq!(seconds(&policy), delays, "{backoff_function:?}");
    }
}

#[test]
fn phases_follow_each_other() {
    let policy = subscription(&format!(r#"{{"healthyRetryPolicy":{FULL}}}"#)).unwrap();
    let policy = policy.healthy_retry_policy.unwrap().effective;
    assert_eq!(seconds(&policy), [0, 0, 3, 3, 3, 16, 30, 30, 30]);
    assert_eq!(policy.delay_before(1), Some(Duration::ZERO));
    assert_eq!(policy.delay_before(11), None);
    assert_eq!(seconds(&RetryPolicy::default()), [20, 20, 20]);
}

#[test]
fn a_function_never_leaves_its_range() {
    let functions = ["linear", "ARITHMETIC", "geometric", "Exponential"];
    for function in functions.map(|name| BackoffFunction::parse(name).unwrap()) {
        for (last, min, max) in [(0, 5, 40), (1, 5, 40), (2, 7, 7), (9, 1, 2), (99, 1, 3600)] {
            let delays = (0..=last).map(|step| function.delay_s(step, last, min, max));
            let delays: Vec<u32> = delays.collect();
            assert!(delays.is_sorted(), "{function:?} {delays:?}");
            assert_eq!(delays[0], min);
            assert!(last == 0 || delays.last() == Some(&max));
        }
    }
}

#[test]
fn bad_policies_are_rejected_in_the_words_of_aws() {
    let retry = |members: &str| format!(r#"{{"healthyRetryPolicy":{{{members}}}}}"#);
    for (text, rejection) in [
        (r#"{"nope":1}"#.to_owned(), "Unexpected JSON member: nope"),
        (retry(r#""minDelayTarget":0"#), "healthyRetryPolicy.numRetries must be specified"),
        (retry(r#""numRetries":101"#), "healthyRetryPolicy.minDelayTarget must be specified"),
        (
            retry(r#""numRetries":"3""#),
            "healthyRetryPolicy.numRetries type mismatch, expecting integer, received a string",
        ),
        (
            retry(r#""numRetries":101,"minDelayTarget":1,"maxDelayTarget":1"#),
            "healthyRetryPolicy.numRetries must be less than or equal to 100",
        ),
        (
            retry(r#""numRetries":1,"minDelayTarget":0,"maxDelayTarget":1"#),
            "healthyRetryPolicy.minDelayTarget must be greater than or equal to 1",
        ),
        (
            retry(r#""numRetries":1,"minDelayTarget":9,"maxDelayTarget":8"#),
            "healthyRetryPolicy.minDelayTarget must be less than or equal to 8",
        ),
        (
            retry(r#""numRetries":1,"minDelayTarget":1,"maxDelayTarget":2,"numNoDelayRetries":2"#),
            "healthyRetryPolicy.numRetries must be greater than or equal to 2",
        ),
        (
            retry(r#""numRetries":100,"minDelayTarget":60,"maxDelayTarget":60"#),
            "healthyRetryPolicy: Total policy retry time cannot be greater than 3600 seconds",
        ),
        (
            retry(
                r#""numRetries":1,"minDelayTarget":1,"maxDelayTarget":1,"backoffFunction":"cubic""#,
            ),
            "Invalid JSON member value [healthyRetryPolicy.backoffFunction]: the value [cubic] is \
             not a valid backoff function",
        ),
        (
            r#"{"throttlePolicy":{"maxReceivesPerSecond":0}}"#.to_owned(),
            "throttlePolicy.maxReceivesPerSecond must be >= 1",
        ),
        (
            r#"{"requestPolicy":{"headerContentType":"text/csv"}}"#.to_owned(),
            "requestPolicy: If RawMessageDelivery is disabled the Content-Type can only be set to \
             application/json or text/plain.",
        ),
    ] {
        let rejected = subscription(&text).unwrap_err().to_string();
        assert_eq!(rejected, format!("DeliveryPolicy: {rejection}"), "{text}");
    }
}

#[test]
fn a_topic_names_the_whole_path() {
    for (text, rejection) in [
        (r#"{"http":{"nope":1}}"#, "Unexpected JSON member: http.nope"),
        (
            r#"{"http":{"defaultHealthyRetryPolicy":{"numRetries":5}}}"#,
            "http.defaultHealthyRetryPolicy.minDelayTarget must be specified",
        ),
        (
            r#"{"http":{"defaultRequestPolicy":{"headerContentType":"text/csv"}}}"#,
            "http.defaultRequestPolicy: Content-Type set at the Topic DeliveryPolicy level can \
             only be application/json or text/plain.",
        ),
    ] {
        let rejected = TopicPolicy::parse(text).unwrap_err().to_string();
        assert_eq!(rejected, format!("DeliveryPolicy: {rejection}"), "{text}");
    }
    let rejected = TopicPolicy::parse("{bad").unwrap_err().to_string();
    assert!(rejected.starts_with("DeliveryPolicy: Invalid JSON: "));
}

#[test]
fn policies_are_shown_as_on_aws() {
    let text = r#"{"requestPolicy":{"headerContentType":"text/csv"}}"#;
    let policy = SubscriptionPolicy::parse(text, DeliveryFraming::Raw).unwrap();
    let shown = r#"{"healthyRetryPolicy":null,"sicklyRetryPolicy":null,"throttlePolicy":null,"requestPolicy":{"headerContentType":"text/csv"},"guaranteed":false}"#;
    assert_eq!(policy.to_json(), shown);
    assert_eq!(SubscriptionPolicy::parse(shown, DeliveryFraming::Raw), Ok(policy));

    let topic =
        TopicPolicy::parse(&format!(r#"{{"http":{{"defaultHealthyRetryPolicy":{FULL}}}}}"#));
    let shown = format!(
        r#"{{"http":{{"defaultHealthyRetryPolicy":{FULL},"disableSubscriptionOverrides":false}}}}"#
    );
    assert_eq!(topic.unwrap().to_json(), shown);
    let shown = r#"{"http":{"defaultHealthyRetryPolicy":{"minDelayTarget":20,"maxDelayTarget":20,"numRetries":3,"numMaxDelayRetries":0,"numNoDelayRetries":0,"numMinDelayRetries":0,"backoffFunction":"linear"},"disableSubscriptionOverrides":false,"defaultRequestPolicy":{"headerContentType":"text/plain; charset=UTF-8"}}}"#;
    assert_eq!(TopicPolicy::default().to_effective_json(), shown);
}

#[test]
fn defaults_are_shown_in_the_effective_policy_only() {
    let given = r#""minDelayTarget":5,"maxDelayTarget":20,"numRetries":5"#;
    let nulls = r#""numMaxDelayRetries":null,"numNoDelayRetries":null,"numMinDelayRetries":null,"backoffFunction":null"#;
    let defaults = r#""numMaxDelayRetries":0,"numNoDelayRetries":0,"numMinDelayRetries":0,"backoffFunction":"linear""#;
    let own = subscription(&format!(r#"{{"healthyRetryPolicy":{{{given}}}}}"#)).unwrap();
    let shown = own.to_json();
    assert!(shown.contains(&format!("{{{given},{nulls}}}")), "{shown}");
    assert_eq!(subscription(&shown).as_ref(), Ok(&own));

    let text = format!(r#"{{"http":{{"defaultHealthyRetryPolicy":{{{given}}}}}}}"#);
    let topic = TopicPolicy::parse(&text).unwrap();
    assert!(topic.to_json().contains(&format!("{{{given}}}")));
    for effective in [
        topic.to_effective_json(),
        EffectivePolicy::of(&topic, &SubscriptionPolicy::default()).to_json(),
        EffectivePolicy::of(&TopicPolicy::default(), &own).to_json(),
    ] {
        assert!(effective.contains(&format!("{{{given},{defaults}}}")), "{effective}");
    }
}

#[test]
fn a_subscription_overrides_its_topic_unless_the_topic_forbids_it() {
    let throttle = |rate| format!(r#"{{"maxReceivesPerSecond":{rate}}}"#);
    let own = subscription(&format!(r#"{{"throttlePolicy":{}}}"#, throttle(5))).unwrap();
    let topic = |disable: bool| {
        let default = throttle(7);
        let text = format!(
            r#"{{"http":{{"defaultThrottlePolicy":{default},"disableSubscriptionOverrides":{disable}}}}}"#
        );
        TopicPolicy::parse(&text).unwrap()
    };
    for (topic, own, rate) in [
        (&topic(false), &own, Some(5)),
        (&topic(true), &own, Some(7)),
        (&topic(false), &SubscriptionPolicy::default(), Some(7)),
        (&TopicPolicy::default(), &SubscriptionPolicy::default(), None),
    ] {
        let effective = EffectivePolicy::of(topic, own);
        assert_eq!(effective.throttle_policy.map(|it| it.max_receives_per_second), rate);
        assert_eq!(effective.healthy_retry_policy, RetryPolicy::default());
    }
}

#[test]
fn only_problems_that_may_pass_are_worth_a_retry() {
    for (status, outcome) in [
        (200, DeliveryOutcome::Delivered),
        (204, DeliveryOutcome::Delivered),
        (302, DeliveryOutcome::Rejected),
        (404, DeliveryOutcome::Rejected),
        (429, DeliveryOutcome::Retry),
        (500, DeliveryOutcome::Retry),
        (503, DeliveryOutcome::Retry),
    ] {
        let status = http::StatusCode::from_u16(status).unwrap();
        assert_eq!(DeliveryOutcome::of_status(status), outcome, "{status}");
    }
}
