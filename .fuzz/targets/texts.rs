//! The small languages of the service: attributes and their documents, receipt handles, page
//! tokens, task handles, ARNs, URLs, names and metric math. The first byte says which, the rest is
//! the text.
//!
//! What was read and is shown again reads as the same, and what is ours has one form only.

#![no_main]

use std::fmt::{Debug, Display};
use std::sync::Arc;

use api::cloudwatch::math::{LabelContext, MetricKey, MetricSelector, QueryPlan, QueryWindow};
use api::cloudwatch::{Metric, MetricDataQuery, MetricStat};
use api::services::{AnyCall, recognise};
use api::sqs::ListQueues;
use api::sqs::attributes::{self, QueueAttributeMap, QueueRedrivePolicy, QueueSettings};
use api::sqs::move_task::TaskHandle;
use api::sqs::queue_arn::QueueArn;
use api::sqs::queue_name::QueueName;
use api::sqs::queue_url::QueueRef;
use api::sqs::receipt::ReceiptHandle;
use api::types::{AccountId, MessageId, Region};
use bytes::Bytes;
use fuzz::bounds;
use fuzz::recipe::Recipe;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|data: &[u8]| {
    fuzz::memory::limit_to_request(data.len());
    let Some((kind, rest)) = data.split_first() else {
        return;
    };
    let text = String::from_utf8_lossy(rest);
    match *kind {
        b'a' => of_a_queue(&text),
        b'c' => drop(api::cloudwatch::alarm::CompositeRule::parse(&text, "")),
        b'd' => document(&text),
        b'e' => metric_math(&text),
        b'h' => receipt_handle(&text),
        b'n' => names(&text),
        b'p' => pages(&text),
        b't' => task_handle(&text),
        b'u' => QueueRef::parse(&text, &call("").caller).iter().for_each(bounds::queue),
        _ => made(&mut Recipe(rest)),
    }
});

/// The queries `q0`, `q1` and so on, one `expression#label` a line. Without an expression it is a
/// metric. A valid plan fails only for its size, and its points are finite and in order.
fn metric_math(text: &str) {
    let metric = MetricStat {
        metric: Metric {
            namespace: Some("App".into()),
            metric_name: Some("Jobs".into()),
            dimensions: None,
        },
        period: 60,
        stat: "Sum".into(),
        unit: None,
    };
    let queries = text.lines().take(20).enumerate().map(|(at, line)| {
        let (expression, label) = line.split_once('#').unwrap_or((line, ""));
        MetricDataQuery {
            id: format!("q{at}"),
            metric_stat: expression.is_empty().then(|| metric.clone()),
            // The model bounds the length.
            expression: (!expression.is_empty()).then(|| expression.chars().take(2048).collect()),
            label: Some(label.into()),
            return_data: Some(at == 0),
            ..Default::default()
        }
    });
    let Ok(plan) = QueryPlan::new(&Vec::from_iter(queries)) else {
        return;
    };
    let key = Arc::new(MetricKey::new("App", "Jobs", None));
    let points = [(0, 1e300), (60, 0.0), (180, -2.5)];
    let data = plan.sources().iter().enumerate().map(|(at, source)| match &source.selector {
        MetricSelector::Search(search) if !search.matches(&key) => Vec::new(),
        _ => vec![(key.clone(), points[at % 4..].into())],
    });
    let window = QueryWindow { start_seconds: 0, end_seconds: 300 };
    match plan.evaluate(window, &Vec::from_iter(data), &LabelContext::default()) {
        Ok(outputs) => outputs.iter().for_each(|output| {
            assert!(output.points.is_sorted_by(|a, b| a.0 < b.0));
            assert!(output.points.iter().all(|point| point.1.is_finite()));
        }),
        Err(error) => assert!(error.message().contains("Too many"), "{error}"),
    }
}

/// Attributes, one `Name=value` a line.
fn of_a_queue(text: &str) {
    let pairs = text.lines().filter_map(|line| line.split_once('='));
    let given: QueueAttributeMap =
        pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
    check_attributes(given);
}

fn document(text: &str) {
    for name in ["Policy", "RedrivePolicy", "RedriveAllowPolicy"] {
        check_attributes(QueueAttributeMap::from([(name.to_owned(), text.to_owned())]));
    }
}

fn check_attributes(given: QueueAttributeMap) {
    // As it would be read from a catalog that holds what was never checked.
    let _ = (QueueSettings::of(&given), QueueRedrivePolicy::of(&given));
    for fifo in [false, true] {
        if let Ok(new) = attributes::of_new_queue(given.clone(), fifo) {
            bounds::new_attributes(&new, fifo);
            let _ = QueueRedrivePolicy::of(&new.complete);
        }
        if let Ok(changes) = attributes::changes(given.clone(), fifo) {
            bounds::changes(&changes, fifo);
        }
    }
}

fn one_form<T: Display>(text: &str, read: Option<T>) {
    if let Some(read) = read {
        assert_eq!(read.to_string(), text);
    }
}

/// What comes after a handle does not matter.
fn receipt_handle(text: &str) {
    if let Ok(handle) = ReceiptHandle::parse(text) {
        assert!(text.starts_with(&handle.to_string()));
    }
}

fn names(text: &str) {
    one_form(text, AccountId::parse(text));
    one_form(text, MessageId::parse(text));
    // The partition `aws` is accepted in every region, so a queue may have two ARNs.
    if let Some(queue) = QueueArn::read(text) {
        let after_partition = |arn: &str| arn.splitn(3, ':').nth(2).map(str::to_owned);
        assert_eq!(after_partition(&queue.to_string()), after_partition(text));
    }
    one_form(text, QueueName::parse(text));
    one_form(text, Region::parse(text));
    QueueArn::read(text).iter().for_each(bounds::arn);
}

/// A token that was not ours, and the ones that are: page by page, all names come once.
fn pages(text: &str) {
    let _ = list(text).page(&call("").caller);
    let names: Vec<&str> = text.split(',').filter(|name| !name.is_empty()).collect();
    let mut names: Vec<&str> = names.into_iter().take(8).collect();
    names.sort_unstable();
    names.dedup();
    let (mut token, mut seen) = (String::new(), Vec::new());
    for _ in 0..=names.len() {
        let call = call("");
        let page = list(&token).page(&call.caller).expect("the token is ours");
        let after = page.after().unwrap_or_default().to_owned();
        let rest = names.iter().copied().filter(|name| *name > after.as_str());
        let (urls, next_token) = page.fill(rest, str::to_owned);
        seen.extend(urls);
        match next_token {
            Some(next) => token = next,
            None => break,
        }
    }
    assert_eq!(seen, names);
}

fn list(token: &str) -> ListQueues {
    let body = serde_json::json!({"MaxResults": 2, "NextToken": token});
    let call = call(&body.to_string());
    call.decode().expect("a token is looked at with its list")
}

fn call(body: &str) -> AnyCall {
    let request = http::Request::post("/").header("x-amz-target", "AmazonSQS.ListQueues");
    let (head, ()) = request.body(()).expect("a request").into_parts();
    let body = Bytes::copy_from_slice(body.as_bytes());
    let request = recognise(&head, &body).expect("a known operation");
    request.authenticate().expect("no credentials")
}

fn task_handle(text: &str) {
    if let Ok(handle) = TaskHandle::parse(Some(text.to_owned())) {
        bounds::arn(&handle.source);
        shown(&handle);
    }
}

fn shown(handle: &TaskHandle) {
    let text = serde_json::to_value(handle).expect("a handle has a form in JSON");
    let text = text.as_str().expect("it is a text").to_owned();
    assert_eq!(TaskHandle::parse(Some(text)).as_ref(), Ok(handle));
}

/// Handles that the node makes.
fn made(recipe: &mut Recipe) {
    let receipt = ReceiptHandle {
        group: recipe.number(),
        sequence: recipe.number(),
        delivery: recipe.small_number(),
    };
    assert_read(&receipt, ReceiptHandle::parse(&receipt.to_string()).ok());
    let mut id = [0; 16];
    id.iter_mut().for_each(|byte| *byte = recipe.byte());
    assert_read(&MessageId(id), MessageId::parse(&MessageId(id).to_string()));
    if let Some(source) =
        QueueArn::read(&format!("arn:aws:sqs:eu-west-1:000000000000:{}", recipe.text()))
    {
        shown(&TaskHandle { id, source });
    }
}

fn assert_read<T: Debug + PartialEq>(made: &T, read: Option<T>) {
    assert_eq!(read.as_ref(), Some(made));
}
