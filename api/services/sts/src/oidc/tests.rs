use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use ring::rand::SystemRandom;
use ring::signature::{ECDSA_P256_SHA256_FIXED_SIGNING as ES256, EcdsaKeyPair, KeyPair};
use serde_json::{Value, json};

use super::*;

/// Signs and verifies a token at second 1000, after one member of one part was replaced.
fn verdict(part: &str, member: &str, value: Value) -> String {
    let random = SystemRandom::new();
    let secret = EcdsaKeyPair::generate_pkcs8(&ES256, &random).unwrap();
    let pair = EcdsaKeyPair::from_pkcs8(&ES256, secret.as_ref(), &random).unwrap();
    let [x, y] = [1..33, 33..65].map(|range| BASE64.encode(&pair.public_key().as_ref()[range]));
    let mut parts = json!({
        "key": {"kty": "EC", "crv": "P-256", "kid": "k", "x": x, "y": y},
        "header": {"alg": "ES256", "kid": "k"},
        "claims": {"iss": "https://i", "sub": "accepted", "aud": "a", "exp": 1001},
    });
    parts[part][member] = value;
    let signed = ["header", "claims"].map(|part| BASE64.encode(parts[part].to_string())).join(".");
    let signature = BASE64.encode(pair.sign(&random, signed.as_bytes()).unwrap());
    let keys = KeySet::parse(json!({"keys": [7, parts["key"]]}).to_string().as_bytes()).unwrap();
    UnverifiedToken::parse(&format!("{signed}.{signature}\n"))
        .and_then(|token| token.verify(&keys, &["a".to_owned()], 1_000_000))
        .map_or_else(|error| error.to_string(), |identity| identity.subject)
}

#[test]
fn every_part_of_a_token_is_checked() {
    for (part, member, value, expected) in [
        ("header", "kid", Value::Null, "accepted"),
        ("header", "kid", json!("other"), "not be validated"),
        ("header", "alg", json!("RS256"), "not be validated"),
        ("header", "alg", json!("HS256"), "not a valid JWT"),
        ("header", "alg", json!("none"), "not a valid JWT"),
        ("header", "crit", json!(["b64"]), "not a valid JWT"),
        ("key", "use", json!("enc"), "not be validated"),
        ("key", "x", json!("AAAA"), "not be validated"),
        ("claims", "aud", json!(["b", "a"]), "accepted"),
        ("claims", "aud", json!("b"), "audience"),
        ("claims", "exp", json!(1000), "expired"),
        ("claims", "exp", Value::Null, "not a valid JWT"),
        ("claims", "nbf", json!(1300), "accepted"),
        ("claims", "nbf", json!(1301), "not valid yet"),
    ] {
        let found = verdict(part, member, value);
        assert!(found.contains(expected), "{member}: {found}");
    }
}

#[test]
fn a_discovery_document_names_its_issuer_and_an_https_url() {
    let read = |issuer: &str, url: &str| {
        let document = json!({"issuer": issuer, "jwks_uri": url}).to_string();
        key_set_url("https://i", document.as_bytes())
    };
    assert_eq!(read("https://i/", "https://k").as_deref(), Some("https://k"));
    assert_eq!(read("https://j", "https://k"), None);
    assert_eq!(read("https://i", "http://k"), None);
}
