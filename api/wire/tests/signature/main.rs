//! AWS's test vectors for Signature Version 4, and requests that must be rejected.

#![allow(clippy::unwrap_used, reason = "a test")]

use api_wire::protocol::ServiceSpec;
use api_wire::signature::{
    AuthError, RequestSigner, SignedFor, SignedHead, SignedRequest, SigningKey, payload_hash,
};
use http::{HeaderMap, HeaderName, Request};
use serde::Deserialize;

#[derive(Clone, Deserialize)]
struct Vector {
    name: String,
    secret: String,
    service: String,
    now_ms: u64,
    normalize: bool,
    request: String,
}

fn vectors() -> Vec<Vector> {
    let lines = include_str!("vectors.jsonl").lines();
    lines.map(|line| serde_json::from_str(line).unwrap()).collect()
}

fn vector(name: &str) -> Vector {
    vectors().into_iter().find(|vector| vector.name == name).unwrap()
}

impl Vector {
    fn verify(&self) -> Result<(), AuthError> {
        let unfolded = self.request.replace("\n ", " ");
        let (head, body) = unfolded.split_once("\n\n").unwrap_or((&unfolded, ""));
        let mut lines = head.lines();
        let first = lines.next().unwrap().trim_end_matches(" HTTP/1.1");
        let (method, target) = first.split_once(' ').unwrap();
        let (path, query) = target.split_once('?').unwrap_or((target, ""));
        let mut headers = HeaderMap::new();
        for (name, value) in lines.map(|line| line.split_once(':').unwrap()) {
            headers.append(name.parse::<HeaderName>().unwrap(), value.trim().parse().unwrap());
        }
        let signed = SignedRequest::parse(SignedHead {
            method,
            authority: None,
            path,
            query,
            headers: &headers,
            normalizes_path: self.normalize,
        })?;
        let service =
            ServiceSpec { signing_name: self.service.clone().leak(), ..ServiceSpec::UNKNOWN };
        let key = SigningKey::derive(&self.secret, signed.scope());
        signed.verify(&service, &key, &payload_hash(body.as_bytes()), self.now_ms)
    }

    fn edited(&self, from: &str, to: &str) -> Result<(), AuthError> {
        assert!(self.request.contains(from), "{from}");
        let request = self.request.replace(from, to);
        Vector { request, ..self.clone() }.verify()
    }
}

#[test]
fn all_vectors_pass_with_their_secret_only() {
    assert_eq!(vectors().len(), 78);
    for mut vector in vectors() {
        assert_eq!(vector.verify(), Ok(()), "{}", vector.name);
        vector.secret.push('x');
        assert!(matches!(vector.verify(), Err(AuthError::Mismatch(_))), "{}", vector.name);
    }
}

#[test]
fn the_signer_makes_the_signatures_of_the_vectors() {
    for (name, url) in [
        ("get-vanilla header", "/"),
        ("get-vanilla-query-order-key-case header", "/?Param2=value2&Param1=value1"),
    ] {
        let vector = vector(name);
        let mut signer = RequestSigner::new("AKIDEXAMPLE".to_owned(), vector.secret.clone(), None);
        let (hash, now_ms) = (payload_hash(b""), vector.now_ms);
        let mut matches = |service: &str| {
            let request = Request::get(url).header("host", "example.amazonaws.com");
            let mut request = request.header("user-agent", "unsigned").body(()).unwrap();
            let signed_for =
                SignedFor { region: "us-east-1", service, payload_hash: &hash, now_ms };
            signer.sign(&mut request, signed_for).unwrap();
            vector.request.contains(request.headers()["authorization"].to_str().unwrap())
        };
        // The key of another scope must not be reused.
        assert_eq!([matches("other"), matches("service"), matches("service")], [false, true, true]);
    }
}

#[test]
fn a_changed_request_does_not_match() {
    for form in ["header", "query"] {
        let mut vector = vector(&format!("post-x-www-form-urlencoded {form}"));
        for (from, to) in [
            ("POST", "PUT"),
            ("POST /", "POST /a"),
            ("value1", "value2"),
            ("Host:example", "Host:other"),
            ("us-east-1", "us-east-2"),
            ("T123600Z", "T123601Z"),
            ("Signature=", "Signature=0"),
        ] {
            assert!(matches!(vector.edited(from, to), Err(AuthError::Mismatch(_))), "{to}");
        }
        vector.service = "other".to_owned();
        assert!(matches!(vector.verify(), Err(AuthError::Mismatch(_))));
    }
}

#[test]
fn an_incomplete_signature_is_rejected() {
    for (form, from, to) in [
        ("header", "Host:", "X-Amz-Target:AmazonSQS.PurgeQueue\nHost:"),
        ("header", "=host;", "="),
        ("header", "=host;", "=host;host;"),
        ("header", "=host;", "=Host;host;"),
        ("header", "T123600Z", "T123600"),
        ("header", "Signature=", "Other="),
        ("query", "Expires=3600", "Expires=604801"),
        ("query", "SHA256", "SHA1"),
    ] {
        let result = vector(&format!("get-vanilla {form}")).edited(from, to);
        assert!(matches!(result, Err(AuthError::Incomplete(_))), "{to}");
    }
}

#[test]
fn a_signature_is_valid_for_the_skew_or_its_lifetime() {
    let after = |form: &str, seconds: i64| {
        let mut vector = vector(&format!("get-vanilla {form}"));
        vector.now_ms = vector.now_ms.saturating_add_signed(seconds * 1000);
        vector.verify()
    };
    for (form, last) in [("header", 900), ("query", 3600)] {
        let valid = [-901, -900, last, last + 1].map(|seconds| after(form, seconds).is_ok());
        assert_eq!(valid, [false, true, true, false], "{form}");
    }
    let message = "Signature expired: 20150830T123600Z is now earlier than 20150830T123700Z \
                   (20150830T125200Z - 15 min.)";
    assert_eq!(after("header", 960), Err(AuthError::Skewed(message.to_owned())));
}
