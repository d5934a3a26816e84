//! A provider's public keys (RFC 7517), and how to find them (OpenID Connect Discovery 1.0).

use api_wire::parsing;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use ring::signature::{
    ECDSA_P256_SHA256_FIXED, RSA_PKCS1_2048_8192_SHA256, RsaPublicKeyComponents, UnparsedPublicKey,
};
use serde::Deserialize;
use serde_json::Value;

/// AWS accepts 100 keys of each type.
const KEYS_MAX: usize = 200;
/// The most signature checks for one token. Only a token without a key id needs several.
const CANDIDATES_MAX: usize = 4;
/// The first byte of an uncompressed point (SEC 1).
const UNCOMPRESSED: u8 = 4;

/// The URL of an issuer's discovery document.
pub fn discovery_url(issuer: &str) -> String {
    format!("{}/.well-known/openid-configuration", issuer.trim_end_matches('/'))
}

/// The URL of the keys, if the discovery document is the issuer's and the URL is HTTPS.
pub fn key_set_url(issuer: &str, document: &[u8]) -> Option<String> {
    let document: Value = json(document)?;
    let (named, url) = (document["issuer"].as_str()?, document["jwks_uri"].as_str()?);
    let is_same = named.trim_end_matches('/') == issuer.trim_end_matches('/');
    (is_same && url.starts_with("https://")).then(|| url.to_owned())
}

/// A signature algorithm. `none` and those with a shared secret must never be added.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "UPPERCASE")]
pub(super) enum SignatureAlgorithm {
    Rs256,
    Es256,
}

/// A provider's signing keys, with their ids.
#[derive(Debug)]
pub struct KeySet(Vec<(Option<String>, Key)>);

#[derive(Debug)]
enum Key {
    Rsa { n: Vec<u8>, e: Vec<u8> },
    P256(Vec<u8>),
}

impl KeySet {
    /// Parses a JSON Web Key Set. Keys for other algorithms or purposes are left out.
    pub fn parse(document: &[u8]) -> Option<KeySet> {
        let document: Value = json(document)?;
        let with_id =
            |key: &Value| Some((key["kid"].as_str().map(str::to_owned), Key::parse(key)?));
        let keys = document["keys"].as_array()?.iter().filter_map(with_id);
        Some(KeySet(keys.take(KEYS_MAX).collect()))
    }

    /// Whether it has the key with this id. Without an id, any key counts.
    pub fn has(&self, id: Option<&str>) -> bool {
        self.candidates(id).next().is_some()
    }

    pub(super) fn verifies(
        &self,
        id: Option<&str>,
        algorithm: SignatureAlgorithm,
        message: &[u8],
        signature: &[u8],
    ) -> bool {
        self.candidates(id).any(|key| match (key, algorithm) {
            (Key::Rsa { n, e }, SignatureAlgorithm::Rs256) => RsaPublicKeyComponents { n, e }
                .verify(&RSA_PKCS1_2048_8192_SHA256, message, signature)
                .is_ok(),
            (Key::P256(point), SignatureAlgorithm::Es256) => {
                UnparsedPublicKey::new(&ECDSA_P256_SHA256_FIXED, point)
                    .verify(message, signature)
                    .is_ok()
            }
            _ => false,
        })
    }

    fn candidates(&self, wanted: Option<&str>) -> impl Iterator<Item = &Key> {
        let named =
            self.0.iter().filter(move |(id, _)| wanted.is_none() || id.as_deref() == wanted);
        named.map(|(_, key)| key).take(CANDIDATES_MAX)
    }
}

impl Key {
    fn parse(json: &Value) -> Option<Key> {
        let permits = |name: &str, value: &str| json.get(name).is_none_or(|given| given == value);
        let bytes = |name: &str| decode(json[name].as_str()?.trim_end_matches('='));
        // Some providers write a leading zero, which ring rejects.
        let number = |name| Some(bytes(name)?.into_iter().skip_while(|byte| *byte == 0).collect());
        match json["kty"].as_str()? {
            _ if !permits("use", "sig") => None,
            "RSA" if permits("alg", "RS256") => Some(Key::Rsa { n: number("n")?, e: number("e")? }),
            "EC" if permits("alg", "ES256") && json["crv"] == "P-256" => {
                Some(Key::P256([vec![UNCOMPRESSED], bytes("x")?, bytes("y")?].concat()))
            }
            _ => None,
        }
    }
}

pub(super) fn decode(text: &str) -> Option<Vec<u8>> {
    BASE64_URL_SAFE_NO_PAD.decode(text).ok()
}

pub(super) fn json<'a, T: Deserialize<'a>>(bytes: &'a [u8]) -> Option<T> {
    parsing::json(std::str::from_utf8(bytes).ok()?).ok()
}
