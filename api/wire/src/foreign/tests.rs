use http::header::WWW_AUTHENTICATE;
use http::{HeaderName, HeaderValue, Uri};

use super::*;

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

#[test]
fn numbers_are_capped() {
    let pause = |value| retry_after(&header(RETRY_AFTER, value));
    assert_eq!(pause("120"), Some(Duration::from_secs(120)));
    assert_eq!(pause("18446744073709551615"), Some(SPAN_MAX));
    assert_eq!(pause("Fri, 31 Dec 1999 23:59:59 GMT"), None);
    let token = access_token(br#"{"access_token":"t","expires_in":18446744073709551615}"#);
    assert_eq!(token, Some(("t".to_owned(), SPAN_MAX)));
    let price = |usd| text_price_usd(format!(r#"{{"priceInUSD":{usd}}}"#).as_bytes());
    assert_eq!(["0.5", "1e300", "-1", "null"].map(price), [0.5, PRICE_USD_MAX, 0.0, 0.0]);
}

#[test]
fn an_error_of_a_function_is_told_from_its_result() {
    let error = |body: &str| function_error(&HeaderMap::new(), body.as_bytes());
    let raised = r#"{"errorMessage": "no", "errorType": "KeyError", "stackTrace": []}"#;
    assert_eq!(error(raised).as_deref(), Some("KeyError"));
    let timeout = "Task timed out after 3.00 seconds";
    assert_eq!(error(timeout).as_deref(), Some(timeout));
    for result in ["", "null", r#"["a"]"#, r#"{"a":{"errorType":"b"}}"#, r#""Task timed out""#] {
        assert_eq!(error(result), None, "{result}");
    }
    let marked = header(HeaderName::from_static("x-amz-function-error"), "Unhandled");
    assert_eq!(function_error(&marked, b"{}").as_deref(), Some("Unhandled"));
}

#[test]
fn basic_answers_only_its_own_challenge() {
    let basic = authorization(URL, r#"Bearer, BASIC realm="r""#);
    assert_eq!(basic.as_deref(), Some("Basic QWxhZGRpbjpvcGVuIHNlc2FtZQ=="));
    let without_password = authorization("https://user@example.com", "Basic");
    assert_eq!(without_password.as_deref(), Some("Basic dXNlcjo="));
    assert_eq!(authorization(URL, r#"Bearer realm="a, Basic b""#), None);
    assert_eq!(authorization("http://example.com/a@b", "Basic"), None);
}

/// The responses are those that Python's `urllib` computes.
#[test]
fn digest_agrees_with_another_client() {
    for (more, response) in [
        (r#", qop="auth-int, auth""#, "81c8214e0604d13bc2b1e423d756f6bd"),
        ("", "df25c211735d19cfef44ae50141f6933"),
        (
            ", qop=auth, algorithm=SHA-256",
            "e622d533afc41bafbe6a8d0ab485ad13aee93eecc8a891877f9d18a2df72350a",
        ),
    ] {
        let offer =
            format!(r#"Basic realm="b", Digest realm="r", opaque="o\"", nonce = abc{more}"#);
        let answer = authorization(URL, &offer).unwrap();
        let start = r#"Digest username="Aladdin", realm="r", nonce="abc", uri="/hook?a=b""#;
        assert!(answer.starts_with(&format!(r#"{start}, response="{response}""#)), "{answer}");
        assert!(answer.ends_with(r#"opaque="o\"""#), "{answer}");
    }
    assert_eq!(authorization(URL, "Digest realm=r, nonce=n, algorithm=CRC"), None);
}
