//! What a message costs on a topic whose subscriptions have 1,000 different filter policies:
//! `cargo bench -p api --bench filters`.

#![allow(clippy::unwrap_used)]

use std::hint::black_box;

use api::sns::filter::{FilterInput, FilterMatcher, FilterPolicy, FilterScope};
use api::sqs::message_attributes::MessageAttribute;
use criterion::{Criterion, criterion_group, criterion_main};

const POLICIES: usize = 1_000;

/// Policies as applications have them: an event and a tenant, and something more in every other.
fn policy(number: usize) -> String {
    let more = match number % 6 {
        0 => r#", "price": [{"numeric": [">=", 100, "<", 200]}]"#.to_owned(),
        1 => format!(r#", "region": [{{"prefix": "eu-{}"}}]"#, number % 4),
        2 => format!(r#", "region": [{{"anything-but": ["us-1", "us-{number}"]}}]"#),
        _ => String::new(),
    };
    format!(r#"{{"event": ["created", "changed"], "tenant": ["t{number}", "all"]{more}}}"#)
}

/// Policies that no look-up finds, because each has an operator of its own.
fn operator(number: usize) -> String {
    let operator = match number % 4 {
        0 => format!(r#"{{"prefix": "t{number}"}}"#),
        1 => format!(r#"{{"suffix": "-{number}"}}"#),
        2 => format!(r#"{{"wildcard": "*{number}*x"}}"#),
        _ => format!(r#"{{"equals-ignore-case": "T{number}"}}"#),
    };
    format!(r#"{{"tenant": [{operator}]}}"#)
}

fn matcher(scope: FilterScope, policy: fn(usize) -> String) -> FilterMatcher<usize> {
    let policies = (0..POLICIES).map(|number| FilterPolicy::parse(&policy(number), scope).unwrap());
    let policies = policies.collect::<Vec<_>>();
    FilterMatcher::new(policies.iter().enumerate())
}

fn filtering(criterion: &mut Criterion) {
    let attribute = |name: &str, data_type: &str, value: &str| MessageAttribute {
        name: name.to_owned(),
        data_type: data_type.to_owned(),
        value: value.to_owned().into(),
    };
    let mut group = criterion.benchmark_group("1,000 filter policies");
    for (name, policy, tenant) in [
        ("one matches", policy as fn(usize) -> String, "t7"),
        ("all are candidates", policy, "all"),
        ("operators", operator, "t7"),
    ] {
        let attributes = [
            attribute("event", "String", "created"),
            attribute("tenant", "String", tenant),
            attribute("region", "String", "eu-1"),
            attribute("price", "Number", "150"),
        ];
        let body = format!(
            r#"{{"event": "created", "tenant": "{tenant}", "region": "eu-1", "price": 150,
                "items": [{{"id": 1, "name": "{}"}}]}}"#,
            "x".repeat(500)
        );
        let message = FilterInput { attributes: &attributes, body: body.as_bytes() };
        for scope in [FilterScope::MessageAttributes, FilterScope::MessageBody] {
            let matcher = matcher(scope, policy);
            group.bench_function(format!("{scope}, {name}"), |bench| {
                bench.iter(|| matcher.matching(black_box(&message)));
            });
        }
    }
    group.finish();
}

criterion_group!(benches, filtering);
criterion_main!(benches);
