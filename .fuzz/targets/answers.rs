//! Answers of foreign servers: subscribers, functions, gateways, token and push services. The input
//! is read as a body, and each of its lines as a header.
//!
//! Nothing panics, and every number and string that is taken from an answer keeps its bound.

#![no_main]

use api::foreign::{self, Credentials, EXCERPT_CHARS_MAX, PRICE_USD_MAX, SPAN_MAX};
use api::sns::push::{apns, fcm};
use http::{HeaderMap, HeaderValue, Uri};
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
    let url = Uri::from_static("https://user:password@example.com/hook");
    let credentials = Credentials::of(&url).expect("the URL has credentials");
    if let Some(proof) = credentials.answer(&headers, &url, b"message", 7) {
        let proof = proof.as_bytes();
        assert!(proof.starts_with(b"Basic ") || proof.starts_with(b"Digest "));
        assert!(proof.len() <= 2 * body.len() + 512);
    }
});
