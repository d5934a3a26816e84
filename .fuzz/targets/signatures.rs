//! Signatures in headers and in presigned URLs. The input is a request.
//!
//! Nothing panics, and no request passes without the secret.

#![no_main]

use api::signature::{SignedHead, SignedRequest, SigningKey, payload_hash};
use libfuzzer_sys::fuzz_target;

const SECRET: &str = "no seed was signed with this";
/// The time of the seeds: the start of 2026.
const NOW_MS: u64 = 1_767_225_600_000;

fuzz_target!(|bytes: &[u8]| {
    fuzz::memory::limit_to_request(bytes.len());
    let Some((parts, body)) = fuzz::request::read(bytes) else {
        return;
    };
    for normalizes_path in [true, false] {
        let head = SignedHead { normalizes_path, ..SignedHead::from(&parts) };
        head.session_token();
        let Ok(signed) = SignedRequest::parse(head) else {
            return;
        };
        let key = SigningKey::derive(SECRET, signed.scope());
        let verdict = signed.verify(&api::sqs::SERVICE, &key, &payload_hash(&body), NOW_MS);
        api::sqs::SERVICE.unauthenticated(verdict.expect_err("the signature is forged"));
    }
});
