//! One service in all protocols, from the bytes of a request to those of its reply.

mod notes;

use api::error::ApiError;
use api::protocol::{ApiCall, Body, StreamEvent, recognise};
use api::timestamp::Timestamp;
use api::types::Blob;
use bytes::Bytes;
use ciborium::cbor;
use futures::{FutureExt, StreamExt, stream};
use http::Response;
use notes::{GetNoteInput, NO_SUCH_NOTE, Operation, SERVICES, TestNote};

const ID: &str = "an-id";
const JSON_NOTE: &str =
    r#"{"Name":"a b","Content":"//4=","Written":1767225600.25,"Labels":{"k":"v"}}"#;

/// A request: the method and URL, headers one a line, and the body.
fn call(first: &str, headers: &str, body: impl AsRef<[u8]>) -> ApiCall<Operation> {
    let (method, url) = first.split_once(' ').unwrap();
    let headers = headers.lines().filter_map(|line| line.trim().split_once(": "));
    let request = http::Request::builder().method(method).uri(url);
    let request = headers.fold(request, |request, (name, value)| request.header(name, value));
    let (head, ()) = request.body(()).unwrap().into_parts();
    let body = Bytes::copy_from_slice(body.as_ref());
    recognise(SERVICES, &head, &body).unwrap().authenticate().unwrap()
}

fn note() -> TestNote {
    TestNote {
        name: "a b".to_owned(),
        content: Blob(Bytes::from_static(b"\xff\xfe")),
        written: Timestamp::parse("2026-01-01T00:00:00.25Z").unwrap(),
        labels: [("k".to_owned(), "v".to_owned())].into(),
    }
}

/// Status, content type and body of a reply.
fn response_parts(response: &Response<Body>) -> (u16, &str, &[u8]) {
    let content_type = response.headers()["content-type"].to_str().unwrap();
    (response.status().as_u16(), content_type, response.body().whole().unwrap())
}

#[track_caller]
fn check(call: &ApiCall<Operation>, status: u16, content_type: &str, body: &str) {
    assert_eq!(call.operation, Operation::PutNote);
    assert_eq!(call.decode::<TestNote>(), Ok(note()));
    let reply = call.reply(&note(), ID);
    let (found, found_type, found_body) = response_parts(&reply);
    assert_eq!((found, found_type), (status, content_type));
    assert_eq!(std::str::from_utf8(found_body), Ok(body));
}

#[track_caller]
fn check_error(call: &ApiCall<Operation>, status: u16, body: &str) {
    let error = ApiError::new(&NO_SUCH_NOTE, "There is no such note.");
    let reply = call.fail(&error, ID);
    let (found, _, found_body) = response_parts(&reply);
    assert_eq!((found, std::str::from_utf8(found_body)), (status, Ok(body)));
}

#[test]
fn aws_json() {
    for (version, shape) in [("1.0", "org.example.notes#NoSuchNote"), ("1.1", "NoSuchNote")] {
        let content_type = format!("application/x-amz-json-{version}");
        let headers = format!("x-amz-target: Notes_20260101.PutNote\ncontent-type: {content_type}");
        let call = call("POST /", &headers, JSON_NOTE);
        check(&call, 200, &content_type, JSON_NOTE);
        let error = format!(r#"{{"__type":"{shape}","message":"There is no such note."}}"#);
        check_error(&call, 400, &error);
    }
}

#[test]
fn query() {
    let form = "Action=PutNote&Version=2026-01-01&Name=a+b&Content=%2F%2F4%3D\
        &Written=2026-01-01T00%3A00%3A00.25Z&Label.1.Key=k&Label.1.Value=v";
    let call = call("POST /", "content-type: application/x-www-form-urlencoded", form);
    let result = "<Name>a b</Name><Content>//4=</Content><Written>2026-01-01T00:00:00.250Z</Written>\
        <Label><Key>k</Key><Value>v</Value></Label>";
    check(
        &call,
        200,
        "text/xml",
        &format!(
            "<?xml version=\"1.0\"?><PutNoteResponse xmlns=\"http://notes.example.org/\">\
             <PutNoteResult>{result}</PutNoteResult>\
             <ResponseMetadata><RequestId>an-id</RequestId></ResponseMetadata></PutNoteResponse>"
        ),
    );
}

#[test]
fn rest_json() {
    let body = r#"{"Content":"//4=","Written":1767225600.25,"Labels":{"k":"v"}}"#;
    let put = call("PUT /2026-01-01/notes/a%20b/", "content-type: application/json", body);
    check(&put, 201, "application/json", JSON_NOTE);
    let get = call("GET /2026-01-01/notes/x?edition=7", "x-notes-draft: true", "");
    let wanted = GetNoteInput { name: Some("x".to_owned()), edition: Some(7), draft: Some(true) };
    assert_eq!(get.operation, Operation::GetNote);
    assert_eq!(get.decode::<GetNoteInput>(), Ok(wanted));
    check_error(&get, 404, r#"{"message":"There is no such note."}"#);
    let invalid = call("GET /2026-01-01/notes/x?edition=last", "", "");
    assert!(invalid.decode::<GetNoteInput>().unwrap_err().is(&api::error::SERIALIZATION));
    let error = invalid.fail(&ApiError::new(&NO_SUCH_NOTE, ""), ID);
    assert_eq!(error.headers()["x-amzn-errortype"], "NoSuchNote");
}

const CBOR: &str = "x-amz-target: Notes_20260101.PutNote\ncontent-type: application/x-amz-cbor-1.1";

#[test]
fn cbor() {
    // A map without a length, as Java clients write it. The time is tagged and in milliseconds.
    let body = b"\xbf\x64Name\x63a b\x67Content\x42\xff\xfe\
        \x67Written\xc1\x1b\x00\x00\x01\x9b\x76\xda\xa8\xfa\x66Labels\xbf\x61k\x61v\xff\xff";
    let call = call("POST /", CBOR, body);
    assert_eq!(call.decode::<TestNote>(), Ok(note()));
    let reply = call.reply(&note(), ID);
    // The same, with lengths.
    let expected = b"\xa4\x64Name\x63a b\x67Content\x42\xff\xfe\
        \x67Written\xc1\x1b\x00\x00\x01\x9b\x76\xda\xa8\xfa\x66Labels\xa1\x61k\x61v";
    assert_eq!(response_parts(&reply), (200, "application/x-amz-cbor-1.1", &expected[..]));
    let error = call.fail(&ApiError::new(&NO_SUCH_NOTE, "There is no such note."), ID);
    let (status, _, body) = response_parts(&error);
    let body: ciborium::Value = ciborium::from_reader(body).unwrap();
    let expected = cbor!({"__type" => "NoSuchNote", "message" => "There is no such note."});
    assert_eq!((status, body), (400, expected.unwrap()));
}

#[test]
fn cbor_that_is_none_is_rejected() {
    for body in [&b"{}"[..], b"\xa1", b"\xa1\x64Name\x5f", &[0x81; 100_000]] {
        let error = call("POST /", CBOR, body).decode::<TestNote>().unwrap_err();
        assert!(error.is(&api::error::SERIALIZATION), "{error}");
    }
}

/// The messages of a stream that fails after its first event.
fn stream_of(call: &ApiCall<Operation>) -> Vec<Bytes> {
    let event = |name| Ok(StreamEvent { name, members: note() });
    let failure = Err(ApiError::new(&NO_SUCH_NOTE, "There is no such note."));
    // What comes after the error never comes to an end.
    let events = stream::iter([event("Written"), failure]).chain(stream::pending());
    let response = call.stream(&serde_json::json!({}), events, ID);
    assert_eq!(response.headers()["content-type"], "application/vnd.amazon.eventstream");
    match response.into_body() {
        Body::Stream(_) => panic!("no operation of these tests streams data"),
        Body::Events(events) => events.collect().now_or_never().unwrap(),
        Body::Whole(_) => Vec::new(),
    }
}

#[test]
fn events() {
    let has = |message: &Bytes, text: &str| {
        message.windows(text.len()).any(|part| part == text.as_bytes())
    };
    let json = "x-amz-target: Notes_20260101.GetNote\ncontent-type: application/x-amz-json-1.1";
    let messages = stream_of(&call("POST /", json, "{}"));
    let [first, event, error] = &messages[..] else {
        panic!("{messages:?}");
    };
    assert!(has(first, "initial-response") && has(first, "{}"));
    assert!(has(event, "Written") && has(event, JSON_NOTE));
    assert!(has(error, "exception") && has(error, r#"{"__type":"NoSuchNote""#));
    assert_eq!(stream_of(&call("POST /", CBOR, "")).len(), 3);
}
