//! Feeds nonsense to every reader of external responses, those of push services included.

use api_wire::foreign::*;
use http::header::{RETRY_AFTER, WWW_AUTHENTICATE};
use http::{HeaderMap, HeaderName, HeaderValue, Uri};

use super::{apns, fcm};

const URL: &str = "http://Aladdin:open%20sesame@example.com/hook?a=b";

fn header(name: impl Into<HeaderName>, value: &str) -> HeaderMap {
    let value = HeaderValue::from_bytes(value.as_bytes());
    HeaderMap::from_iter(value.ok().map(|value| (name.into(), value)))
}

fn authorization(url: &str, challenge: &str) -> Option<String> {
    let url: Uri = url.parse().unwrap();
    let headers = header(WWW_AUTHENTICATE, challenge);
    let answer = UserPassword::of(&url)?.answer(&headers, &url, b"x", 7)?;
    Some(String::from_utf8_lossy(answer.as_bytes()).into_owned())
}

/// Plausible answers, cut at each place and continued with nonsense.
#[test]
fn nonsense_stays_within_the_bounds() {
    let (deep, long) = ("[".repeat(1_000), "é".repeat(1_000));
    let nonsense =
        ["", "\"", "\\", "=", ",,", "\n", "\u{a0}", "-1", "1e999", "99999", &deep, &long];
    for answer in [
        "18446744073709551",
        r#"{"access_token":"t","expires_in":18446744073709}"#,
        r#"{"priceInUSD":1.5}"#,
        r#"{"errorType":"E","reason":"BadDeviceToken"}"#,
        r#"{"error":{"status":"INVALID_ARGUMENT","details":[{"errorCode":"E"}]}}"#,
        "Task timed out",
        r#"Digest realm="r", nonce=n, qop="auth-int", algorithm=MD5-sess, Basic"#,
    ] {
        for (start, end) in (0..=answer.len()).map(|at| answer.split_at(at)) {
            for middle in nonsense {
                read_in_every_way(&format!("{start}{middle}"));
                read_in_every_way(&format!("{start}{middle}{end}"));
            }
        }
    }
}

fn read_in_every_way(answer: &str) {
    let body = answer.as_bytes();
    assert!(retry_after(&header(RETRY_AFTER, answer)) <= Some(SPAN_MAX));
    assert!(access_token(body).is_none_or(|(_, lifetime)| lifetime <= SPAN_MAX));
    assert!((0.0..=PRICE_USD_MAX).contains(&text_price_usd(body)));
    let error = function_error(&HeaderMap::new(), body).unwrap_or_default();
    assert!(error.chars().count() <= EXCERPT_CHARS_MAX && !error.contains('\n'));
    authorization(URL, answer);
    fcm::outcome(400, body);
    apns::outcome(400, body);
}
