//! Reads the responses of external servers: subscribers, functions, gateways and token services.
//!
//! A client often chooses the server, so a response is as untrusted as a request. Every number and
//! string that leaves this module has a bound. The fuzz target `answers` checks that, and also
//! covers the responses of push services (`api_sns::push`).

#![cfg_attr(not(test), warn(clippy::arithmetic_side_effects))]

use std::time::Duration;

use http::HeaderMap;
use http::header::RETRY_AFTER;
use serde::Deserialize;

mod challenge;
mod credentials;

pub use credentials::UserPassword;

/// The longest pause or token lifetime that an external server can specify.
pub const SPAN_MAX: Duration = Duration::from_secs(3_600);
/// The highest price of an SMS. A wrong one must not use up an account's monthly limit.
pub const PRICE_USD_MAX: f64 = 10.0;
/// The length of an [`excerpt`].
pub const EXCERPT_CHARS_MAX: usize = 300;

/// The pause that `Retry-After` asks for, in seconds. The rare form with a date is ignored.
pub fn retry_after(headers: &HeaderMap) -> Option<Duration> {
    let seconds = headers.get(RETRY_AFTER)?.to_str().ok()?.trim().parse().ok()?;
    Some(span(seconds))
}

/// The token and its lifetime in an OAuth 2.0 answer (RFC 6749, section 5.1).
pub fn access_token(body: &[u8]) -> Option<(String, Duration)> {
    #[derive(Deserialize)]
    struct Granted {
        access_token: String,
        expires_in: u64,
    }
    let granted: Granted = serde_json::from_slice(body).ok()?;
    Some((granted.access_token, span(granted.expires_in)))
}

/// The price of an SMS as reported by the gateway, or zero.
pub fn text_price_usd(body: &[u8]) -> f64 {
    #[derive(Deserialize)]
    struct Receipt {
        #[serde(rename = "priceInUSD")]
        price_usd: f64,
    }
    let receipt = serde_json::from_slice::<Receipt>(body);
    receipt.map_or(0.0, |receipt| receipt.price_usd.clamp(0.0, PRICE_USD_MAX))
}

/// The error of a function, in an answer to Invoke with a status of success.
///
/// Lambda marks it with a header. AWS's Runtime Interface Emulator does not: it answers with the
/// runtime's error object, or with plain text after a timeout.
pub fn function_error(headers: &HeaderMap, body: &[u8]) -> Option<String> {
    #[derive(Deserialize)]
    #[serde(rename_all = "camelCase")]
    struct Failure {
        error_type: String,
    }
    let body = body.trim_ascii_start();
    // Serde would also read an array as the members of a struct.
    let failure = body.starts_with(b"{").then(|| serde_json::from_slice(body).ok());
    if let Some(Failure { error_type }) = failure.flatten() {
        return Some(excerpt(&error_type));
    }
    let timeout = body.starts_with(b"Task timed out").then_some(body);
    let error = timeout.or_else(|| Some(headers.get("x-amz-function-error")?.as_bytes()))?;
    Some(excerpt(&String::from_utf8_lossy(error)))
}

/// The start of a foreign string, fit for one line of a log.
pub fn excerpt(foreign: &str) -> String {
    let start = foreign.chars().take(EXCERPT_CHARS_MAX);
    start.map(|c| if c.is_control() { ' ' } else { c }).collect()
}

fn span(seconds: u64) -> Duration {
    Duration::from_secs(seconds).min(SPAN_MAX)
}

#[cfg(test)]
mod tests;
