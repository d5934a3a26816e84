//! Verifies a signature. The caller looks up the secret, and supplies the time and the payload's
//! hash. So a streamed body can be verified against a placeholder such as `UNSIGNED-PAYLOAD`.

use std::borrow::Cow;

use hex::FromHex;
use ring::{digest, hmac};

use super::{AuthError, SignedHead, TOKEN};
use crate::protocol::ServiceSpec;
use crate::sigv4::{ALGORITHM, Signature, field, parse_time};
use crate::timestamp::utc;

const SIGNATURE: &str = "X-Amz-Signature";
pub(super) const TIME_FORMAT: &str = "%Y%m%dT%H%M%SZ";
/// AWS's limit on the lifetime of a presigned URL: a week.
const EXPIRES_SECONDS_MAX: u64 = 604_800;

/// A request with a well-formed signature, which is not verified yet.
pub struct SignedRequest<'a> {
    head: SignedHead<'a>,
    credential: Signature<'a>,
    signed_headers: Cow<'a, str>,
    signature: Cow<'a, str>,
    time: Cow<'a, str>,
    time_ms: u64,
    /// The lifetime of a presigned URL.
    expires_ms: Option<u64>,
}

/// A key derived from a secret for one day, region and service. Deriving it costs more than
/// verifying a signature, so callers cache it.
#[derive(Clone)]
pub struct SigningKey(hmac::Key);

impl SigningKey {
    /// Derives the key for [`SignedRequest::scope`].
    pub fn derive(secret: &str, scope: &str) -> SigningKey {
        let key = |bytes: &[u8]| hmac::Key::new(hmac::HMAC_SHA256, bytes);
        let first = key(format!("AWS4{secret}").as_bytes());
        let next = |last, part: &str| key(hmac::sign(&last, part.as_bytes()).as_ref());
        SigningKey(scope.split('/').fold(first, next))
    }

    /// The signature of `text`, in hexadecimal digits.
    pub(super) fn sign(&self, text: &str) -> String {
        hexadecimal(hmac::sign(&self.0, text.as_bytes()).as_ref())
    }

    /// Whether `signature`, in hexadecimal digits, is that of `text`. Takes constant time.
    pub fn has_signed(&self, text: &str, signature: &str) -> bool {
        let given = <[u8; 32]>::from_hex(signature);
        given.is_ok_and(|given| hmac::verify(&self.0, text.as_bytes(), &given).is_ok())
    }
}

/// The SHA-256 of a body, in hexadecimal digits.
pub fn payload_hash(body: &[u8]) -> String {
    // Without SHA instructions, ring's vector code is much faster than the crate `sha2`.
    hexadecimal(digest::digest(&digest::SHA256, body).as_ref())
}

pub(super) fn string_to_sign(time: &str, scope: &str, canonical: &[u8]) -> String {
    [ALGORITHM, time, scope, &payload_hash(canonical)].join("\n")
}

fn hexadecimal(bytes: &[u8]) -> String {
    let mut digits = vec![0; 2 * bytes.len()];
    hex::encode_to_slice(bytes, &mut digits).expect("a byte has two digits");
    String::from_utf8(digits).expect("hexadecimal digits are ASCII")
}

impl<'a> SignedRequest<'a> {
    /// Reads the signature from the `Authorization` header, or else from the URL.
    ///
    /// # Errors
    /// [`AuthError::Unsigned`] or [`AuthError::Incomplete`].
    pub fn parse(head: SignedHead<'a>) -> Result<SignedRequest<'a>, AuthError> {
        let authorization = head.header(http::header::AUTHORIZATION);
        let credential = Signature::of(authorization, Some(head.query));
        credential.0.as_ref().ok_or(AuthError::Unsigned)?;
        credential.credential().ok_or_else(|| missing("Credential"))?;
        let fields = authorization.and_then(|value| value.strip_prefix(ALGORITHM));
        let part = |name: &str| match fields {
            Some(fields) => field(fields, name).map(Cow::Borrowed),
            None => head.parameter(&format!("X-Amz-{name}")),
        };
        let (time, expires_ms) = match fields {
            Some(_) => (time_in_headers(&head), None),
            None if part("Algorithm").as_deref() != Some(ALGORITHM) => {
                return Err(missing("X-Amz-Algorithm"));
            }
            None => (part("Date"), part("Expires").as_deref().map(lifetime_ms).transpose()?),
        };
        let time = time.unwrap_or_default();
        let signed_headers = part("SignedHeaders").ok_or_else(|| missing("SignedHeaders"))?;
        check_signed_headers(&head, &signed_headers)?;
        Ok(SignedRequest {
            head,
            credential,
            signed_headers,
            signature: part("Signature").ok_or_else(|| missing("Signature"))?,
            time_ms: parse_time(&time).ok_or_else(|| missing("X-Amz-Date"))?.as_millis(),
            time,
            expires_ms,
        })
    }

    /// `<date>/<region>/<service>/aws4_request`.
    pub fn scope(&self) -> &str {
        self.credential.credential().map_or("", |credential| credential.scope)
    }

    /// The time of signing, such as `20260131T120000Z`.
    pub fn time(&self) -> &str {
        &self.time
    }

    /// The signature in hexadecimal digits. The signatures of a body's chunks continue from it.
    pub fn signature(&self) -> &str {
        &self.signature
    }

    /// Whether the signature covers a header. `name` is in lower case.
    pub fn covers(&self, name: &str) -> bool {
        self.signed_headers.split(';').any(|signed| signed == name)
    }

    /// Checks the scope, the time and the signature. The comparison takes constant time.
    ///
    /// # Errors
    /// [`AuthError::Mismatch`] or [`AuthError::Skewed`].
    pub fn verify(
        &self,
        service: &ServiceSpec,
        key: &SigningKey,
        payload_hash: &str,
        now_ms: u64,
    ) -> Result<(), AuthError> {
        self.check_scope(service.signing_name)?;
        self.check_time(service.clock_skew_minutes, now_ms)?;
        let matches = |omitted: &[&str]| {
            let canonical = self.head.canonical(&self.signed_headers, omitted, payload_hash);
            key.has_signed(&self.string_to_sign(&canonical), &self.signature)
        };
        // Some signers add the session token to a URL after they have signed it.
        if matches(&[SIGNATURE])
            || (self.head.query.contains(TOKEN) && matches(&[SIGNATURE, TOKEN]))
        {
            return Ok(());
        }
        Err(AuthError::Mismatch(self.explain_mismatch(service, payload_hash)))
    }

    fn string_to_sign(&self, canonical: &[u8]) -> String {
        string_to_sign(&self.time, self.scope(), canonical)
    }

    fn check_scope(&self, signing_name: &str) -> Result<(), AuthError> {
        let message = if self.credential.service() != Some(signing_name) {
            format!("Credential should be scoped to correct service: '{signing_name}'.")
        } else if self.scope().get(..8) != self.time.get(..8) {
            format!("Date in Credential scope does not match the request's date {}.", self.time)
        } else {
            return Ok(());
        };
        Err(AuthError::Mismatch(message))
    }

    fn check_time(&self, skew_minutes: u64, now_ms: u64) -> Result<(), AuthError> {
        let skew_ms = skew_minutes * 60_000;
        let lifetime_ms = self.expires_ms.unwrap_or(skew_ms);
        let (earliest, latest) =
            (now_ms.saturating_sub(lifetime_ms), now_ms.saturating_add(skew_ms));
        // The signed time is rounded down to a second.
        let (verdict, relation, limit, sign, minutes) = if self.time_ms / 1000 < earliest / 1000 {
            ("expired", "now earlier", earliest, '-', lifetime_ms / 60_000)
        } else if self.time_ms > latest {
            ("not yet current", "still later", latest, '+', skew_minutes)
        } else {
            return Ok(());
        };
        let [time, limit, now] =
            [self.time_ms, limit, now_ms].map(|ms| utc(ms).format(TIME_FORMAT));
        Err(AuthError::Skewed(format!(
            "Signature {verdict}: {time} is {relation} than {limit} ({now} {sign} {minutes} min.)"
        )))
    }

    /// SQS adds the canonical request. That is left out here if it would show a session token.
    fn explain_mismatch(&self, service: &ServiceSpec, payload_hash: &str) -> String {
        let message = "The request signature we calculated does not match the signature you \
                       provided. Check your AWS Secret Access Key and signing method. Consult the \
                       service documentation for details.";
        if !service.query_compatible || self.head.session_token().is_some() {
            return message.to_owned();
        }
        let canonical = self.head.canonical(&self.signed_headers, &[SIGNATURE], payload_hash);
        format!(
            "{message}\n\nThe Canonical String for this request should have been\n'{}'\n\n\
             The String-to-Sign should have been\n'{}'\n",
            String::from_utf8_lossy(&canonical),
            self.string_to_sign(&canonical)
        )
    }
}

fn time_in_headers<'a>(head: &SignedHead<'a>) -> Option<Cow<'a, str>> {
    head.header("x-amz-date").map(Cow::Borrowed).or_else(|| {
        let date = head.header("date")?;
        let parsed = chrono::DateTime::parse_from_rfc2822(date);
        Some(
            parsed.map_or(date.into(), |date| date.to_utc().format(TIME_FORMAT).to_string().into()),
        )
    })
}

fn lifetime_ms(seconds: &str) -> Result<u64, AuthError> {
    let seconds = seconds.parse::<u64>().ok().filter(|seconds| *seconds <= EXPIRES_SECONDS_MAX);
    seconds.map(|seconds| seconds * 1000).ok_or_else(|| {
        AuthError::Incomplete(format!(
            "X-Amz-Expires must be from 0 to {EXPIRES_SECONDS_MAX} seconds."
        ))
    })
}

/// An unsigned target would let an eavesdropper turn one operation into another. A repeated name
/// would let a small request have a huge canonical form.
fn check_signed_headers(head: &SignedHead<'_>, names: &str) -> Result<(), AuthError> {
    let has = |wanted| names.split(';').any(|name| name == wanted);
    let message = if !has("host") {
        "'Host' must be a 'SignedHeader' in the AWS Authorization."
    } else if head.headers.contains_key("x-amz-target") && !has("x-amz-target") {
        "'X-Amz-Target' must be a 'SignedHeader' in the AWS Authorization."
    } else if names.bytes().any(|byte| byte.is_ascii_uppercase())
        || !names.split(';').is_sorted_by(|a, b| a < b)
    {
        "'SignedHeaders' must be sorted, distinct and in lower case."
    } else {
        return Ok(());
    };
    Err(AuthError::Incomplete(message.to_owned()))
}

fn missing(parameter: &str) -> AuthError {
    AuthError::Incomplete(format!("Authorization requires a valid '{parameter}' parameter."))
}
