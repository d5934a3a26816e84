//! JSON Web Tokens (RFC 7519) that authenticate senders to push services. A JWT library would add a
//! second implementation of the same cryptography.

use anyhow::Context;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::rand::SystemRandom;
use ring::signature::{
    ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, RSA_PKCS1_SHA256, RsaKeyPair,
};
use serde::Serialize;
use tokio_rustls::rustls::pki_types::PrivatePkcs8KeyDer;
use tokio_rustls::rustls::pki_types::pem::PemObject;

#[derive(Serialize)]
struct Header<'a> {
    alg: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    kid: Option<&'a str>,
    typ: &'static str,
}

/// Signs claims with an RSA key in PKCS #8 PEM format.
///
/// # Errors
/// If the key is invalid.
pub(super) fn rs256(claims: &impl Serialize, key: &str) -> anyhow::Result<String> {
    let key = PrivatePkcs8KeyDer::from_pem_slice(key.as_bytes())?;
    let key = RsaKeyPair::from_pkcs8(key.secret_pkcs8_der());
    let key = key.map_err(|error| anyhow::anyhow!("the key is not usable: {error}"))?;
    let text = unsigned("RS256", None, claims)?;
    let mut signature = vec![0; key.public().modulus_len()];
    key.sign(&RSA_PKCS1_SHA256, &SystemRandom::new(), text.as_bytes(), &mut signature)
        .ok()
        .context("signing failed")?;
    Ok(signed(text, &signature))
}

/// Signs claims with a P-256 key in PKCS #8 PEM format, identified by `key_id`.
///
/// # Errors
/// If the key is invalid.
pub(super) fn es256(claims: &impl Serialize, key: &str, key_id: &str) -> anyhow::Result<String> {
    let key = PrivatePkcs8KeyDer::from_pem_slice(key.as_bytes())?;
    let random = SystemRandom::new();
    let algorithm = &ECDSA_P256_SHA256_FIXED_SIGNING;
    let key = EcdsaKeyPair::from_pkcs8(algorithm, key.secret_pkcs8_der(), &random);
    let key = key.map_err(|error| anyhow::anyhow!("the key is not usable: {error}"))?;
    let text = unsigned("ES256", Some(key_id), claims)?;
    let signature = key.sign(&random, text.as_bytes()).ok();
    let signature = signature.context("signing failed")?;
    Ok(signed(text, signature.as_ref()))
}

fn unsigned(
    alg: &'static str,
    kid: Option<&str>,
    claims: &impl Serialize,
) -> anyhow::Result<String> {
    let typ = "JWT";
    let encode = |json: Vec<u8>| URL_SAFE_NO_PAD.encode(json);
    let header = encode(serde_json::to_vec(&Header { alg, kid, typ })?);
    Ok(format!("{header}.{}", encode(serde_json::to_vec(claims)?)))
}

fn signed(text: String, signature: &[u8]) -> String {
    format!("{text}.{}", URL_SAFE_NO_PAD.encode(signature))
}

#[cfg(test)]
mod tests {
    use rcgen::{KeyPair, PKCS_ECDSA_P256_SHA256, PublicKeyData};
    use ring::signature::{ECDSA_P256_SHA256_FIXED, UnparsedPublicKey};
    use serde_json::{Value, json};

    use super::*;

    #[test]
    fn whoever_has_the_public_key_can_check_a_token() {
        let key = KeyPair::generate_for(&PKCS_ECDSA_P256_SHA256).unwrap();
        let token = es256(&json!({ "iss": "a team" }), &key.serialize_pem(), "KEY").unwrap();
        let (text, signature) = token.rsplit_once('.').unwrap();
        let signature = URL_SAFE_NO_PAD.decode(signature).unwrap();
        UnparsedPublicKey::new(&ECDSA_P256_SHA256_FIXED, key.der_bytes())
            .verify(text.as_bytes(), &signature)
            .unwrap();
        let parts = text.split('.').map(|part| {
            let part = URL_SAFE_NO_PAD.decode(part).unwrap();
            serde_json::from_slice::<Value>(&part).unwrap()
        });
        let header = json!({ "alg": "ES256", "kid": "KEY", "typ": "JWT" });
        assert!(parts.eq([header, json!({ "iss": "a team" })]));
        assert!(rs256(&json!({}), &key.serialize_pem()).is_err());
    }
}
