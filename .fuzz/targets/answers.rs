//! Answers of foreign servers: subscribers, functions, gateways, token and push services. The input
//! is read as a body, and each of its lines as a header.
//!
//! Nothing panics, and every number and string that is taken from an answer keeps its bound.

#![no_main]

use api::autoscaling::group::{SIZE_MAX, ScalingGroup};
use api::autoscaling::replicas::BackendReplicas;
use api::firehose::records::function::{self, TransformResult};
use api::firehose::records::{DeliveryRecord, bulk, endpoint};
use api::foreign::{self, EXCERPT_CHARS_MAX, PRICE_USD_MAX, SPAN_MAX, UserPassword};
use api::sns::push::{apns, fcm};
use http::{HeaderMap, HeaderValue, StatusCode, Uri};
use libfuzzer_sys::fuzz_target;

fuzz_target!(|body: &[u8]| {
    fuzz::memory::limit_to_request(body.len());
    let mut headers = HeaderMap::new();
    let lines = body.split(|byte| *byte == b'\n').take(8);
    for value in lines.filter_map(|line| HeaderValue::from_bytes(line).ok()) {
        for name in ["retry-after", "www-authenticate", "x-amz-function-error"] {
            headers.append(name, value.clone());
        }
    }
    assert!(foreign::retry_after(&headers) <= Some(SPAN_MAX));
    assert!(foreign::access_token(body).is_none_or(|(_, lifetime)| lifetime <= SPAN_MAX));
    assert!((0.0..=PRICE_USD_MAX).contains(&foreign::text_price_usd(body)));
    let error = foreign::function_error(&headers, body).unwrap_or_default();
    assert!(error.chars().count() <= EXCERPT_CHARS_MAX);
    assert!(!error.contains(char::is_control));
    for status in [200, 400, 403, 410, 503] {
        fcm::outcome(status, body);
        apns::outcome(status, body);
    }
    firehose(&headers, body);
    let replicas = BackendReplicas::of_webhook(body).unwrap_or_default();
    assert!(replicas.observed(&ScalingGroup::default()).instances.len() <= SIZE_MAX as usize);
    let url = Uri::from_static("https://user:password@example.com/hook");
    let credentials = UserPassword::of(&url).expect("the URL has credentials");
    if let Some(proof) = credentials.answer(&headers, &url, b"message", 7) {
        let proof = proof.as_bytes();
        assert!(proof.starts_with(b"Basic ") || proof.starts_with(b"Digest "));
        assert!(proof.len() <= 2 * body.len() + 512);
    }
});

fn firehose(headers: &HeaderMap, body: &[u8]) {
    let records =
        [0, 1].map(|subsequence| DeliveryRecord { subsequence, ..DeliveryRecord::default() });
    let refusal = endpoint::acknowledged("id", StatusCode::BAD_REQUEST, body);
    let mut failures = vec![refusal.expect_err("only 200 acknowledges")];
    failures.extend(endpoint::acknowledged("id", StatusCode::OK, body).err());
    let denial = bulk::rejections(2, StatusCode::FORBIDDEN, body);
    failures.push(denial.expect_err("only 200 has items"));
    match bulk::rejections(2, StatusCode::OK, body) {
        Ok(items) => {
            assert_eq!(items.len(), 2);
            failures.extend(items.into_iter().flatten().map(|rejection| rejection.failure));
        }
        Err(failure) => failures.push(failure),
    }
    for headers in [headers, &HeaderMap::new()] {
        let verdicts = function::verdicts(&records, StatusCode::OK, headers, body);
        let verdicts = verdicts.unwrap_or_else(|failure| vec![TransformResult::Failed(failure); 2]);
        assert_eq!(verdicts.len(), records.len());
        for verdict in verdicts {
            match verdict {
                TransformResult::Ok(data, _) => assert!(data.len() <= body.len()),
                TransformResult::Dropped => {}
                TransformResult::Failed(failure) => failures.push(failure),
            }
        }
    }
    for failure in failures {
        assert!(failure.message.chars().count() <= EXCERPT_CHARS_MAX);
        assert!(!failure.message.contains(char::is_control));
    }
}
