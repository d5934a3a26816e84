//! Requests as captures write them: the first line, headers, an empty line, the body.

use api::protocol::RecognisedRequest;
use api::services::{AnyCall, AnyOperation, framing_of, recognise};
use bytes::Bytes;
use http::Request;
use http::header::CONTENT_TYPE;
use http::request::Parts;

use crate::{bounds, memory, serve, xml};

/// What AWS answers to a request that names no operation: an element without a declaration.
const NAMELESS: &str = "<UnknownOperationException/>\n";

/// Reads a request; none if an HTTP server would have rejected it.
pub fn read(text: &[u8]) -> Option<(Parts, Bytes)> {
    let end = text.windows(2).position(|pair| pair == b"\n\n");
    let (head, body) = end.map_or((text, &[][..]), |end| (&text[..end], &text[end + 2..]));
    let mut lines = head.split(|byte| *byte == b'\n');
    let mut first = lines.next()?.split(|byte| *byte == b' ');
    let mut request = Request::builder().method(first.next()?).uri(first.next()?);
    for line in lines {
        let colon = line.iter().position(|byte| *byte == b':')?;
        let value = line[colon + 1..].trim_ascii_start();
        request = request.header(&line[..colon], value);
    }
    let (head, ()) = request.body(()).ok()?.into_parts();
    Some((head, Bytes::copy_from_slice(body)))
}

/// Serves a request, if it is of the query protocol or if it is not, and checks what was understood
/// and what is answered. False for a request of the other kind.
pub fn check(text: &[u8], is_query: bool) -> bool {
    memory::limit_to_request(text.len());
    let Some((head, body)) = read(text) else {
        return false;
    };
    if framing_of(&head).codec.is_query() != is_query {
        return false;
    }
    if let Ok(call) = recognise(&head, &body).and_then(RecognisedRequest::authenticate) {
        check_call(&call);
    }
    let response = serve::serve(&head, &body).response;
    let content_type = response.headers()[CONTENT_TYPE].as_bytes();
    let body = response.body().whole().expect("no operation of SQS streams");
    if body.is_empty() {
        // Operations of Kinesis and Lambda that have no output.
        assert!(!is_query && response.status().is_success());
    } else if content_type == b"text/xml" {
        let body = std::str::from_utf8(body).expect("XML is UTF-8");
        if body != NAMELESS {
            xml::check(body).unwrap_or_else(|error| panic!("{error} in {body:?}"));
        }
    } else if !content_type.ends_with(b"cbor-1.1") {
        let body: Result<serde_json::Value, _> = serde_json::from_slice(body);
        assert!(body.expect("the reply is JSON").is_object());
    }
    true
}

fn check_call(call: &AnyCall) {
    // What is rejected is rejected for good: the answer does not depend on the try.
    let AnyOperation::Sqs(operation) = call.operation else {
        // `serve` decodes those of SNS.
        return;
    };
    let check = || bounds::check(call, operation);
    let (first, second) = (check(), check());
    assert_eq!(first.err(), second.err());
}
