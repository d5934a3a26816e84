//! CORS headers, which let web pages call the AWS API from a browser.
//!
//! AWS answers preflight requests at every path, and lets any origin read its responses, including
//! errors. That was recorded for SQS, SNS, STS and IAM. Here `gate.rs` can restrict the origins.

use api_wire::protocol::Body;
use http::header::{
    ACCESS_CONTROL_ALLOW_HEADERS, ACCESS_CONTROL_ALLOW_METHODS, ACCESS_CONTROL_ALLOW_ORIGIN,
    ACCESS_CONTROL_EXPOSE_HEADERS, ACCESS_CONTROL_MAX_AGE, ACCESS_CONTROL_REQUEST_HEADERS,
    ACCESS_CONTROL_REQUEST_METHOD, HeaderName, ORIGIN, VARY,
};
use http::request::Parts;
use http::{HeaderValue, Method, Response};

use super::RequestGate;

const REQUEST_ID: HeaderName = HeaderName::from_static("x-amzn-requestid");
const EXPOSED: HeaderValue =
    HeaderValue::from_static("x-amzn-RequestId,x-amzn-ErrorType,x-amzn-ErrorMessage,Date");
/// Two days, in seconds.
const MAX_AGE: HeaderValue = HeaderValue::from_static("172800");

/// The answer to a preflight request, if the request is one.
pub(crate) fn preflight(head: &Parts, request_id: &str) -> Option<Response<Body>> {
    if head.method != Method::OPTIONS {
        return None;
    }
    let mut response = Response::new(Body::default());
    let headers = response.headers_mut();
    if let Ok(id) = HeaderValue::from_str(request_id) {
        headers.insert(REQUEST_ID, id);
    }
    if let Some(requested) = head.headers.get(ACCESS_CONTROL_REQUEST_HEADERS) {
        headers.insert(ACCESS_CONTROL_ALLOW_HEADERS, requested.clone());
    }
    let requested = head.headers.get(ACCESS_CONTROL_REQUEST_METHOD);
    let method = ["GET", "HEAD", "PUT", "DELETE"]
        .into_iter()
        .find(|method| requested.is_some_and(|requested| requested == method))
        .unwrap_or("POST");
    headers.insert(ACCESS_CONTROL_ALLOW_METHODS, HeaderValue::from_static(method));
    headers.insert(ACCESS_CONTROL_MAX_AGE, MAX_AGE);
    Some(response)
}

/// Lets the requesting page read the response, if the gate allows its origin.
pub(crate) fn add_cors_headers(response: &mut Response<Body>, head: &Parts, gate: &RequestGate) {
    let Some(origin) = head.headers.get(ORIGIN) else {
        return;
    };
    let headers = response.headers_mut();
    let allowed = if gate.allows_all() {
        HeaderValue::from_static("*")
    } else {
        // Caches must not give one origin's answer to another.
        headers.insert(VARY, HeaderValue::from_static("Origin"));
        if !origin.to_str().is_ok_and(|origin| gate.allows(origin)) {
            return;
        }
        origin.clone()
    };
    headers.insert(ACCESS_CONTROL_ALLOW_ORIGIN, allowed);
    headers.entry(ACCESS_CONTROL_EXPOSE_HEADERS).or_insert(EXPOSED);
}

#[cfg(test)]
mod tests {
    use http::Request;

    use super::*;
    use crate::access::AccessMode;
    use crate::config::{AllowedOrigins, HttpOptions};

    fn gate(origins: AllowedOrigins) -> RequestGate {
        RequestGate::new(
            &HttpOptions { origins, ..HttpOptions::default() },
            AccessMode::Enforce,
            "node",
        )
    }

    fn head(method: &str, headers: &[(&str, &str)]) -> Parts {
        let request = Request::builder().method(method).uri("/000000000000/orders");
        let request =
            headers.iter().fold(request, |request, (name, value)| request.header(*name, *value));
        request.body(()).unwrap().into_parts().0
    }

    fn header_value<'a>(response: &'a Response<Body>, name: &str) -> Option<&'a str> {
        response.headers().get(name).map(|value| value.to_str().unwrap())
    }

    /// The request and the response were recorded from AWS in 2020. Only the hosts were changed.
    #[test]
    fn a_preflight_is_answered_as_aws_does() {
        let requested = "Content-Type,X-Amz-Target,Authorization,amz-sdk-invocation-id";
        let head = head(
            "OPTIONS",
            &[
                ("origin", "https://foo.example"),
                ("access-control-request-method", "POST"),
                ("access-control-request-headers", requested),
            ],
        );
        let mut response = preflight(&head, "an-id").unwrap();
        add_cors_headers(&mut response, &head, &gate(AllowedOrigins::Auto));
        assert_eq!(response.status(), 200);
        assert!(response.body().whole().is_some_and(|body| body.is_empty()));
        for (name, value) in [
            ("x-amzn-requestid", "an-id"),
            ("access-control-allow-origin", "*"),
            ("access-control-allow-headers", requested),
            ("access-control-allow-methods", "POST"),
            (
                "access-control-expose-headers",
                "x-amzn-RequestId,x-amzn-ErrorType,x-amzn-ErrorMessage,Date",
            ),
            ("access-control-max-age", "172800"),
        ] {
            assert_eq!(header_value(&response, name), Some(value), "{name}");
        }
    }

    #[test]
    fn only_listed_origins_may_read() {
        let these = gate(AllowedOrigins::These(vec!["https://app.example".to_owned()]));
        let allowed = |origin: &[(&str, &str)]| {
            let mut response = Response::new(Body::default());
            add_cors_headers(&mut response, &head("POST", origin), &these);
            header_value(&response, "access-control-allow-origin").map(str::to_owned)
        };
        let listed = allowed(&[("origin", "https://app.example")]);
        assert_eq!(listed.as_deref(), Some("https://app.example"));
        assert_eq!(allowed(&[("origin", "https://app.example.evil")]), None);
        assert_eq!(allowed(&[("origin", "http://localhost")]), None);
        assert_eq!(allowed(&[]), None);
        assert!(preflight(&head("POST", &[]), "").is_none());
    }
}
