//! Compiles the code of a made-up service, and calls it in JSON and in the query protocol. Its
//! model has the kinds of shapes that Kinesis lacks.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

#[rustfmt::skip]
mod generated;

use api_wire::error::{ApiError, FaultParty};
use api_wire::protocol::{ApiCall, Codec, ServiceEntry, ServiceSpec, recognise};
use bytes::Bytes;
use generated::{DeleteAllInput, EchoInput, Operation, specs};
use serde_json::{Value, json};

const SERVICE: ServiceSpec = ServiceSpec {
    target_prefix: "Example",
    version: "2026-01-01",
    protocols: &[Codec::AwsJson11, Codec::Query],
    ..ServiceSpec::UNKNOWN
};

static SERVICES: &[ServiceEntry<Operation>] =
    &[ServiceEntry { service: SERVICE, operation: Operation::named }];

fn call(header: (&str, &str), body: String) -> ApiCall<Operation> {
    let request = http::Request::post("/").header(header.0, header.1);
    let (head, ()) = request.body(()).unwrap().into_parts();
    let body = Bytes::from(body);
    recognise(SERVICES, &head, &body).unwrap().authenticate().unwrap()
}

fn json(note: &Value) -> ApiCall<Operation> {
    call(("x-amz-target", "Example.Echo"), note.to_string())
}

fn form(action: &str, members: &str) -> ApiCall<Operation> {
    let header = ("content-type", "application/x-www-form-urlencoded");
    call(header, format!("Action={action}&Version=2026-01-01&{members}"))
}

fn echo(call: &ApiCall<Operation>) -> Result<String, ApiError> {
    let response = call.reply(&call.decode::<EchoInput>()?, "id");
    Ok(String::from_utf8(response.body().whole().unwrap().to_vec()).unwrap())
}

#[test]
fn every_kind_of_shape_makes_the_round_trip() {
    let note = json!({
        "Type": "self", "Count": 2, "Ratio": 0.5, "Pinned": true, "Written": 1.5, "Content": "//4=",
        "Labels": ["a", "b"], "Aliases": { "PLAIN_TEXT": "c" },
        "Parent": { "Type": "PLAIN_TEXT" }, "Replies": [{ "Type": "self", "Labels": ["d"] }],
    });
    let echoed: Value = serde_json::from_str(&echo(&json(&note)).unwrap()).unwrap();
    assert_eq!(echoed, note);

    let form = form(
        "Echo",
        "Type=self&Count=2&Ratio=0.5&Pinned=true&Written=1970-01-01T00:00:01.5Z&Content=%2F%2F4%3D\
         &Label.1=a&Label.2=b&Aliases.entry.1.key=PLAIN_TEXT&Aliases.entry.1.value=c\
         &Parent.Type=PLAIN_TEXT&Replies.member.1.Type=self&Replies.member.1.Label.1=d",
    );
    assert_eq!(form.decode::<EchoInput>(), json(&note).decode());
    let xml = echo(&form).unwrap();
    let result = "<EchoResult><Type>self</Type><Count>2</Count><Ratio>0.5</Ratio>\
        <Pinned>true</Pinned><Written>1970-01-01T00:00:01.500Z</Written><Content>//4=</Content>\
        <Label>a</Label><Label>b</Label>\
        <Aliases><entry><key>PLAIN_TEXT</key><value>c</value></entry></Aliases>\
        <Parent><Type>PLAIN_TEXT</Type></Parent>\
        <Replies><member><Type>self</Type><Label>d</Label></member></Replies></EchoResult>";
    assert!(xml.contains(result), "{xml}");
}

#[test]
fn violations_name_their_path_and_constraint() {
    let enumeration = "Member must satisfy enum value set: [PLAIN_TEXT, self]";
    let label = "Member must have length less than or equal to 3, Member must have length greater \
        than or equal to 1, Member must satisfy regular expression pattern: [\\w-]+";
    for (members, value, constraint) in [
        ("Parent.Count=1", "null at 'parent.type'", "Member must not be null"),
        ("Replies.member.1.Type=x", "'x' at 'replies.1.member.type'", enumeration),
        ("Ratio=1.5", "'1.5' at 'ratio'", "Member must have value less than or equal to 1"),
        ("Password=secret", "at 'password'", "Member must have length greater than or equal to 8"),
        (
            "Label.1=a&Label.2=b+c",
            "'[a, b c]' at 'labels'",
            &format!("Member must satisfy constraint: [{label}]"),
        ),
        (
            "Aliases.entry.1.key=x&Aliases.entry.1.value=a",
            "'{x=a}' at 'aliases'",
            &format!("Map keys must satisfy constraint: [{enumeration}]"),
        ),
    ] {
        let error = echo(&form("Echo", &format!("Type=self&{members}"))).unwrap_err();
        let expected = format!(
            "ValidationError: 1 validation error detected: Value {value} failed to satisfy \
             constraint: {constraint}"
        );
        assert_eq!(error.to_string(), expected);
    }
}

#[test]
fn debug_output_has_no_secret() {
    let note: EchoInput = form("Echo", "Type=self&Password=top-secret").decode().unwrap();
    assert_eq!(note.password.as_deref(), Some("top-secret"));
    assert!(!format!("{note:?}").contains("top-secret"));
}

#[test]
fn only_listed_operations_are_served() {
    assert_eq!(Operation::ALL, [Operation::DeleteAll, Operation::Echo]);
    assert_eq!(form("DeleteAll", "").decode(), Ok(DeleteAllInput {}));
    assert!(!Operation::DeleteAll.spec().has_result);
}

#[test]
fn errors_have_the_codes_and_statuses_of_the_model() {
    let (missing, broken) = (&specs::NO_SUCH_NOTE, &specs::BROKEN_FAULT);
    assert_eq!((missing.query_code, missing.query_status), ("NoSuchNote", 404));
    assert_eq!((broken.fault, broken.json_status), (FaultParty::Receiver, 500));
}
