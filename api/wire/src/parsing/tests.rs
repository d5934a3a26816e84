use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::Value;

use super::*;

#[derive(Debug, Deserialize, PartialEq)]
#[serde(rename_all = "PascalCase")]
struct Batch {
    entries: Option<Vec<Entry>>,
    tags: Option<BTreeMap<String, bool>>,
}

#[derive(Debug, Deserialize, PartialEq)]
enum Entry {
    Put { id: u32 },
    Skip,
}

fn message(document: &str) -> String {
    let error = json::<Batch>(document).unwrap_err().to_string();
    error.split(" at line ").next().unwrap().to_owned()
}

#[test]
fn type_errors_name_the_member_and_the_wire_type() {
    for (document, expected) in [
        ("[]", "The input must be an object, not a list."),
        (r#"{"Entries":{}}"#, "The member Entries must be a list, not an object."),
        (r#"{"Entries":["Skip",5]}"#, "The member Entries[1] must be an object, not an integer."),
        (
            r#"{"Tags":{},"Entries":[{"Put":{"id":"7"}}]}"#,
            "The member Entries[0].Put.id must be an integer, not a string.",
        ),
        (r#"{"Entries":[{"Put":{}}]}"#, "The member Entries[0].Put must have the member id."),
        (r#"{"Entries":["Get"]}"#, "The member Entries[0] must be one of Put, Skip."),
        (
            r#"{"Tags":{"a":true,"b":1.5}}"#,
            "The member Tags.b must be a boolean, not a floating-point number.",
        ),
    ] {
        assert_eq!(message(document), expected);
    }
}

#[test]
fn the_budget_counts_values_by_their_size_in_memory() {
    let list = |item: &str, count| format!("[{}]", vec![item; count].join(","));
    assert!(json::<Vec<u8>>(&list("0", 500_000)).is_ok());
    assert!(json::<Value>(&list("0", 50_000)).is_ok());
    assert!(json::<Value>(&list("0", 500_000)).is_err());
    assert!(json::<Value>(&list(r#"{"":0}"#, 50_000)).is_err());
    // Unknown members are skipped, and cost nothing.
    assert!(json::<Batch>(&format!(r#"{{"Other":{}}}"#, list("[0]", 500_000))).is_ok());
}

#[test]
fn a_document_does_not_depend_on_the_budget_of_its_request() {
    budget::within(0, || {
        assert!(!budget::charge(usize::MAX));
        assert!(json::<Value>("[0]").is_ok());
        assert!(budget::is_exceeded());
    });
}

#[test]
fn a_string_is_never_parsed_as_a_document() {
    assert!(json::<Value>(r#"{"$serde_json::private::RawValue":"[0]"}"#).is_err());
}

/// A thread of the runtime has 2 MiB, and must keep half of that for the request's other frames.
#[test]
fn the_deepest_document_fits_on_the_stack() {
    let nested = |depth| format!("{}0{}", r#"{"a":"#.repeat(depth), "}".repeat(depth));
    let parse = move || [127, 128].map(|depth| json::<Value>(&nested(depth)).is_ok());
    let thread = std::thread::Builder::new().stack_size(1 << 20).spawn(parse).unwrap();
    assert_eq!(thread.join().unwrap(), [true, false]);
}
