//! JSON Web Tokens (RFC 7519). Keys and key URLs inside a token are ignored.

use std::collections::BTreeMap;

use api_wire::error::ApiError;
use serde::Deserialize;
use serde_json::Value;

use super::keys::{KeySet, SignatureAlgorithm, decode, json};
use crate::generated::{Tag, specs};
use crate::session::SessionAttributes;

/// How far a provider's clock may be ahead. An expired token gets no such allowance.
const SKEW_SECONDS: f64 = 300.0;
/// The limit in OpenID Connect Core 1.0, section 2.
const SUBJECT_BYTES_MAX: usize = 255;

/// A well-formed token that is not verified yet. It is a secret, so it has no `Debug`.
pub struct UnverifiedToken<'a> {
    header: Header,
    claims: Claims,
    signed: &'a str,
    signature: Vec<u8>,
}

/// What a verified token says about its holder.
#[derive(Debug)]
pub struct WebIdentity {
    /// The claim `sub`.
    pub subject: String,
    /// The first value of `aud` that is one of the provider's client ids.
    pub audience: String,
    /// The claim `amr`: how the holder was authenticated.
    pub methods: Vec<String>,
    /// The contents of AWS's own claims.
    pub attributes: SessionAttributes,
}

#[derive(Deserialize)]
struct Header {
    alg: SignatureAlgorithm,
    kid: Option<String>,
    /// Extensions that a verifier must understand. This one knows none.
    crit: Option<Value>,
}

#[derive(Deserialize)]
struct Claims {
    iss: String,
    sub: String,
    aud: Value,
    exp: f64,
    nbf: Option<f64>,
    iat: Option<f64>,
    #[serde(default)]
    amr: Value,
    #[serde(default, rename = "https://aws.amazon.com/tags")]
    tags: TagsClaim,
    #[serde(rename = "https://aws.amazon.com/source_identity")]
    source_identity: Option<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct TagsClaim {
    principal_tags: BTreeMap<String, [String; 1]>,
    transitive_tag_keys: Vec<String>,
}

impl<'a> UnverifiedToken<'a> {
    /// Parses a token. White space around it is ignored, because tokens often come from files.
    ///
    /// # Errors
    /// `InvalidIdentityToken`. The message never quotes the token.
    pub fn parse(text: &'a str) -> Result<UnverifiedToken<'a>, ApiError> {
        UnverifiedToken::read(text.trim()).ok_or_else(|| {
            invalid(
                "The ID Token provided is not a valid JWT. It needs the algorithm RS256 or ES256, \
                 and the claims iss, sub, aud and exp.",
            )
        })
    }

    fn read(text: &'a str) -> Option<UnverifiedToken<'a>> {
        let (signed, signature) = text.rsplit_once('.')?;
        let (header, claims) = signed.split_once('.')?;
        let (header, claims): (Header, Claims) = (json(&decode(header)?)?, json(&decode(claims)?)?);
        let is_valid = header.crit.is_none()
            && (1..=SUBJECT_BYTES_MAX).contains(&claims.sub.len())
            && !claims.sub.contains(char::is_control)
            && claims.iss.bytes().all(|byte| byte.is_ascii_graphic());
        is_valid.then_some(UnverifiedToken {
            header,
            claims,
            signed,
            signature: decode(signature)?,
        })
    }

    /// The URL of the provider that the token claims to come from.
    pub fn issuer(&self) -> &str {
        &self.claims.iss
    }

    /// The id of the key that the token claims to be signed with.
    pub fn key_id(&self) -> Option<&str> {
        self.header.kid.as_deref()
    }

    /// Checks the signature, the audience and the times. `keys` must be those of its issuer.
    ///
    /// # Errors
    /// `InvalidIdentityToken` or `ExpiredTokenException`.
    pub fn verify(
        &self,
        keys: &KeySet,
        client_ids: &[String],
        now_ms: u64,
    ) -> Result<WebIdentity, ApiError> {
        if !keys.verifies(self.key_id(), self.header.alg, self.signed.as_bytes(), &self.signature) {
            return Err(invalid("The web identity token provided could not be validated."));
        }
        let (claims, now) = (&self.claims, (now_ms / 1000) as f64);
        let audience = strings(&claims.aud).find(|audience| client_ids.contains(audience));
        let audience = audience.ok_or_else(|| invalid("Incorrect token audience"))?;
        if claims.exp <= now {
            let message = format!(
                "Token expired: current date/time {now} must be before the expiration date/time {}",
                claims.exp
            );
            return Err(ApiError::new(&specs::EXPIRED_TOKEN, message));
        }
        if claims.nbf.iter().chain(&claims.iat).any(|start| *start > now + SKEW_SECONDS) {
            return Err(invalid("The token is not valid yet."));
        }
        let tags = claims.tags.principal_tags.clone().into_iter();
        let tags: Vec<Tag> = tags.map(|(key, [value])| Tag { key, value }).collect();
        let attributes = SessionAttributes::new(
            &tags,
            &claims.tags.transitive_tag_keys,
            claims.source_identity.clone(),
        );
        Ok(WebIdentity {
            subject: claims.sub.clone(),
            audience,
            methods: strings(&claims.amr).collect(),
            attributes: attributes.map_err(|error| invalid(error.message()))?,
        })
    }
}

/// The values of a claim that is a string or a list of them.
fn strings(claim: &Value) -> impl Iterator<Item = String> {
    let values = claim.as_array().map_or(std::slice::from_ref(claim), Vec::as_slice);
    values.iter().filter_map(Value::as_str).map(str::to_owned)
}

fn invalid(message: &str) -> ApiError {
    ApiError::new(&specs::INVALID_IDENTITY_TOKEN, message.to_owned())
}
