//! Session tokens, and the tokens and documents of OpenID Connect providers.
//!
//! The input is read as each of them. It is also sealed and signed, to reach the code behind the
//! cryptography. Nothing panics, and only a token that was made with the key is accepted.

#![no_main]

use std::sync::LazyLock;

use api::iam::token::{TokenContents, open};
use api::sts::oidc::{KeySet, UnverifiedToken, key_set_url};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use libfuzzer_sys::fuzz_target;
use ring::rand::SystemRandom;
use ring::signature::{ECDSA_P256_SHA256_FIXED_SIGNING as ES256, EcdsaKeyPair, KeyPair};
use serde_json::json;

const CLAIMS: &[u8] = br#"{"iss":"https://i","sub":"s","aud":"a","exp":2000}"#;

/// The key is random. No verdict depends on its value.
static PROVIDER: LazyLock<(EcdsaKeyPair, KeySet)> = LazyLock::new(|| {
    let random = SystemRandom::new();
    let secret = EcdsaKeyPair::generate_pkcs8(&ES256, &random).expect("there is randomness");
    let pair = EcdsaKeyPair::from_pkcs8(&ES256, secret.as_ref(), &random).expect("it is a key");
    let [x, y] = [1..33, 33..65].map(|range| BASE64.encode(&pair.public_key().as_ref()[range]));
    let keys = json!({"keys": [{"kty": "EC", "crv": "P-256", "x": x, "y": y}]}).to_string();
    (pair, KeySet::parse(keys.as_bytes()).expect("it is a key set"))
});

fuzz_target!(|bytes: &[u8]| {
    fuzz::memory::limit_to_request(bytes.len());
    let text = String::from_utf8_lossy(bytes);
    assert!(open(b"key", "id", &text).is_none());
    if let Some(contents) = TokenContents::decode(bytes)
        && contents.session.packed_percent() <= 100
        && let Some(token) = contents.seal(b"key", "id", [0; _])
    {
        assert!(open(b"key", "id", &token) == Some(contents));
        assert!(open(b"key", "other", &token).is_none());
    }

    let (pair, keys) = &*PROVIDER;
    assert!(key_set_url("https://i", bytes).is_none_or(|url| url.starts_with("https://")));
    assert!(!accepts(keys, &text));
    assert!(!accepts(keys, &join(&[bytes, CLAIMS, &[]])));
    if let Some(given) = KeySet::parse(bytes) {
        assert!(!accepts(&given, &join(&[br#"{"alg":"RS256"}"#, CLAIMS, &[1; 256]])));
        assert!(!accepts(&given, &join(&[br#"{"alg":"ES256"}"#, CLAIMS, &[1; 64]])));
    }
    let signed = join(&[br#"{"alg":"ES256"}"#, bytes]);
    if UnverifiedToken::parse(&format!("{signed}.")).is_ok() {
        let signature = pair.sign(&SystemRandom::new(), signed.as_bytes()).expect("it can sign");
        accepts(keys, &format!("{signed}.{}", BASE64.encode(signature)));
    }
});

fn join(parts: &[&[u8]]) -> String {
    Vec::from_iter(parts.iter().map(|part| BASE64.encode(part))).join(".")
}

fn accepts(keys: &KeySet, token: &str) -> bool {
    let verified = UnverifiedToken::parse(token)
        .and_then(|token| token.verify(keys, &["a".to_owned()], 1_000_000));
    verified
        .inspect(|holder| {
            assert!(holder.audience == "a" && (1..=255).contains(&holder.subject.len()));
            assert!(holder.attributes.tags.len() <= 50);
        })
        .is_ok()
}
