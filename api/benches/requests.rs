//! What a request costs before and after the engine: `cargo bench -p api`.
//! `deploy/docs/benchmarks.md` keeps the results.

#![allow(clippy::unwrap_used)]

use std::hint::black_box;

use api::protocol::RecognisedRequest;
use api::services::recognise;
use api::sqs::SendMessage;
use bytes::Bytes;
use criterion::{Criterion, criterion_group, criterion_main};
use http::Request;

const URL: &str = "http://127.0.0.1:4566/000000000000/queue";
const SCOPE: &str = "AWS4-HMAC-SHA256 Credential=key/20261223/us-east-1/sqs/aws4_request, \
                     SignedHeaders=host, Signature=0";

fn decoding(criterion: &mut Criterion) {
    let request = Request::post("/")
        .header("Host", "127.0.0.1:4566")
        .header("Content-Type", "application/x-amz-json-1.0")
        .header("X-Amz-Target", "AmazonSQS.SendMessage")
        .header("Authorization", SCOPE);
    let (head, ()) = request.body(()).unwrap().into_parts();
    let mut group = criterion.benchmark_group("SendMessage");
    for (name, text) in [("1 KiB", "x"), ("1 KiB with escapes", "\\n")] {
        let text = text.repeat(1_024 / text.len());
        let body = format!(r#"{{"QueueUrl": "{URL}", "MessageBody": "{text}"}}"#);
        let body = Bytes::from(body);
        group.bench_function(name, |bench| {
            bench.iter(|| {
                let call = recognise(black_box(&head), black_box(&body));
                let call = call.and_then(RecognisedRequest::authenticate).unwrap();
                call.decode::<SendMessage>().unwrap()
            });
        });
    }
    group.finish();
}

criterion_group!(benches, decoding);
criterion_main!(benches);
