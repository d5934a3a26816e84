//! Policies: which are rejected, for whom they hold, and what becomes of messages.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::{Audit, Protection, Verdict, check};
use crate::message::{MessageWire, Published};

const ACCOUNT: &str = "123456789012";
const CARD: &str = "arn:aws:dataprotection::aws:data-identifier/CreditCardNumber";
const EMAIL: &str = "arn:aws:dataprotection::aws:data-identifier/EmailAddress";
const TEXT: &str = "My credit card number is 4539894458086459, my mail jane@example.com.";

fn statement(direction: &str, identifiers: &[&str], operation: Value) -> Value {
    json!({
        "DataDirection": direction,
        "Principal": ["*"],
        "DataIdentifier": identifiers,
        "Operation": operation,
    })
}

fn policy(statements: impl Into<Value>) -> Value {
    json!({"Name": "n", "Version": "2021-06-01", "Statement": statements.into()})
}

fn protection(statements: impl Into<Value>) -> Protection {
    Protection::parse(&policy(statements).to_string()).unwrap()
}

fn mask(character: &str) -> Value {
    json!({"Deidentify": {"MaskConfig": {"MaskWithCharacter": character}}})
}

fn redact() -> Value {
    json!({"Deidentify": {"RedactConfig": {}}})
}

fn judge(protection: &Protection, text: &str) -> Verdict {
    let rules = protection.for_publisher(ACCOUNT).unwrap();
    protection.judge(&rules, text.as_bytes())
}

fn changed(text: &str) -> Verdict {
    Verdict::Changed(text.as_bytes().to_vec())
}

fn rejection(policy: &Value) -> String {
    let error = check(policy.to_string()).unwrap_err();
    let reason = "Invalid parameter: DataProtectionPolicy Reason: ";
    error.message().strip_prefix(reason).unwrap().to_owned()
}

#[test]
fn a_direction_is_looked_at_first() {
    let reason = "Statement DataDirection must be either Inbound or Outbound";
    assert_eq!(rejection(&json!({"Statement": [{"DataDirection": "Inbxound"}]})), reason);
    assert_eq!(rejection(&json!({"Statement": [1]})), reason);
    assert_eq!(rejection(&json!({})), "Policy must have a Statement");
    assert_eq!(rejection(&json!([])), "Policy is not valid JSON");
    let long = json!({"Name": "n".repeat(30_720)});
    assert_eq!(rejection(&long), "Policy must not be longer than 30720 characters");
    assert_eq!(check(String::new()).as_deref(), Ok(""));
}

/// A good policy with another value at a place; `null` takes the member away.
fn with(place: &str, value: Value) -> Value {
    let mut policy = policy([statement("Inbound", &[EMAIL], json!({"Deny": {}}))]);
    let (parent, member) = place.rsplit_once('/').unwrap();
    let parent = policy.pointer_mut(parent).and_then(Value::as_object_mut).unwrap();
    match value {
        Value::Null => parent.remove(member),
        value => parent.insert(member.to_owned(), value),
    };
    policy
}

#[test]
fn what_breaks_a_rule_is_rejected() {
    let good = policy([statement("Inbound", &[EMAIL], json!({"Deny": {}}))]).to_string();
    assert_eq!(check(good.clone()), Ok(good));
    let operation = "/Statement/0/Operation";
    let audit = |rate: Value| json!({"Audit": {"SampleRate": rate, "FindingsDestination": {}}});
    let rate = "Audit SampleRate must be an integer between 0 and 99";
    let operations = "Statement Operation must be one of Audit, Deidentify, or Deny";
    let methods = "Deidentify must have either a MaskConfig or a RedactConfig";
    let character = "MaskWithCharacter must be one printable ASCII character";
    for (place, value, reason) in [
        ("/Name", Value::Null, "Policy must have a Name"),
        ("/Description", json!(1), "Policy Description must be a string"),
        ("/Version", json!("2012-10-17"), "Policy Version must be 2021-06-01"),
        ("/Statement", json!([]), "Policy must have a Statement"),
        ("/Statement/0/Sid", json!(1), "Statement Sid must be a string"),
        ("/Statement/0/Principal", Value::Null, "Statement Principal must be a list of strings"),
        (
            "/Statement/0/Principal",
            json!(["arn:aws:s3:::bucket"]),
            "Statement Principal must be * or the ARN of an IAM principal: arn:aws:s3:::bucket",
        ),
        (
            "/Statement/0/DataIdentifier",
            json!([]),
            "Statement DataIdentifier must be a list of strings",
        ),
        ("/Statement/0/DataIdentifier", json!(["Eid"]), "Unknown data identifier Eid"),
        (operation, Value::Null, operations),
        (operation, json!({"Allow": {}}), operations),
        (operation, json!({"Deny": {}, "Audit": {}}), operations),
        (operation, json!({"Deny": {"a": 1}}), "Deny must be an empty object"),
        (operation, json!({"Deidentify": {}}), methods),
        (operation, mask(""), character),
        (operation, mask("##"), character),
        (operation, mask("é"), character),
        (operation, audit(json!(100)), rate),
        (operation, audit(json!("many")), rate),
        (
            operation,
            json!({"Audit": {"SampleRate": "9"}}),
            "Audit must have a FindingsDestination or a NoFindingsDestination",
        ),
    ] {
        assert_eq!(rejection(&with(place, value)), reason);
    }
}

#[test]
fn a_policy_has_one_audit_of_what_comes_in() {
    let audit = json!({"Audit": {"SampleRate": 1, "FindingsDestination": {}}});
    let inbound = statement("Inbound", &[EMAIL], audit.clone());
    let two = policy([inbound.clone(), inbound]);
    assert_eq!(rejection(&two), "Policy must not have more than one Audit statement");
    let outbound = policy([statement("Outbound", &[EMAIL], audit)]);
    assert_eq!(rejection(&outbound), "Audit is supported for Inbound statements only");
}

fn with_custom(identifiers: Value) -> Value {
    let mut policy = policy([statement("Inbound", &["EmployeeId"], mask("#"))]);
    policy["Configuration"] = json!({"CustomDataIdentifier": identifiers});
    policy
}

#[test]
fn custom_identifiers_are_found() {
    let policy = with_custom(json!([{"Name": "EmployeeId", "Regex": r"EID-\d{9}-US"}]));
    let protection = Protection::parse(&policy.to_string()).unwrap();
    let masked = changed("Jo is ################.");
    assert_eq!(judge(&protection, "Jo is EID-123456789-US."), masked);
    assert_eq!(judge(&protection, "Jo is EID-12345678-US."), Verdict::Unchanged);

    let policy = with_custom(json!([{"Name": "EmployeeId", "Regex": "[^a]$"}]));
    let protection = Protection::parse(&policy.to_string()).unwrap();
    assert_eq!(judge(&protection, "aé"), changed("a#"), "a character is masked as a whole");
}

#[test]
fn a_search_that_exceeds_its_budget_denies_the_message() {
    let judged = |regex: &str, text: String| {
        let policy = with_custom(json!([{"Name": "EmployeeId", "Regex": regex}]));
        judge(&Protection::parse(&policy.to_string()).unwrap(), &text)
    };
    // Each match of one letter reads to the end of the text.
    assert_eq!(judged("[a-z]*X|a", "a".repeat(100)), changed(&"#".repeat(100)));
    assert_eq!(judged("[a-z]*X|a", "a".repeat(5_000)), Verdict::Denied);
    // The same expression reads these texts only once.
    assert_eq!(judged("[a-z]*X|a", "b".repeat(1 << 20)), Verdict::Unchanged);
    assert_eq!(judged("[a-z]*X|a", "a ".repeat(1 << 16)), changed(&"# ".repeat(1 << 16)));
    assert_eq!(judged("a", "a".repeat((1 << 16) + 1)), Verdict::Denied);
    // An automaton with more states than its cache holds still gets through a text.
    let letters = (0..1_u32 << 12).map(|n| format!("{:b}", n.wrapping_mul(2_654_435_761)));
    let letters = letters.collect::<String>() + " 100000000000000000000X";
    assert!(matches!(judged("1[01]{20}X", letters), Verdict::Changed(_)));
}

#[test]
fn custom_identifiers_have_limits() {
    let one = |name: &str, regex: &str| json!([{"Name": name, "Regex": regex}]);
    let name = "Custom data identifier Name must have 1 to 128 letters, digits, _, or -";
    let regex = |reason: &str| format!("Custom data identifier a Regex {reason}");
    let many: Vec<Value> =
        (0..11).map(|n| json!({"Name": format!("a{n}"), "Regex": "a"})).collect();
    for (identifiers, reason) in [
        (json!(1), "Configuration CustomDataIdentifier must be a list".to_owned()),
        (json!(many), "Policy must not have more than 10 custom data identifiers".to_owned()),
        (
            json!([{"Name": "a", "Regex": "a"}, {"Name": "a", "Regex": "b"}]),
            "Custom data identifier a is defined twice".to_owned(),
        ),
        (one("a b", "a"), name.to_owned()),
        (one(&"a".repeat(129), "a"), name.to_owned()),
        (
            one("Name", "a"),
            "Custom data identifier Name must not have the name of a managed data identifier"
                .to_owned(),
        ),
        (one("a", ""), regex("must have 1 to 200 characters")),
        (one("a", &"a".repeat(201)), regex("must have 1 to 200 characters")),
        (one("a", "(a)"), regex("has characters that are not supported")),
        (one("a", "[a"), regex("is not a valid regular expression")),
        (one("a", "a*"), regex("must not match an empty text")),
        (one("a", r"[^a]{1000}{1000}"), regex("is too complex")),
    ] {
        assert_eq!(rejection(&with_custom(identifiers)), reason);
    }
}

#[test]
fn data_is_masked_redacted_or_denied() {
    let of = |operation: Value| protection([statement("Inbound", &[CARD, EMAIL], operation)]);
    let masked = "My credit card number is ################, my mail ################.";
    assert_eq!(judge(&of(mask("#")), TEXT), changed(masked));
    assert_eq!(judge(&of(redact()), TEXT), changed("My credit card number is , my mail ."));
    assert_eq!(judge(&of(json!({"Deny": {}})), TEXT), Verdict::Denied);
    for operation in [mask("#"), redact(), json!({"Deny": {}})] {
        assert_eq!(judge(&of(operation), "Hello"), Verdict::Unchanged);
    }
    assert_eq!(judge(&of(redact()), " jane@example.com\n"), Verdict::Denied, "nothing is left");
}

#[test]
fn statements_do_not_hide_data_from_each_other() {
    let mut both = policy([
        statement("Inbound", &["Keyword"], redact()),
        statement("Inbound", &[CARD], mask("#")),
        statement("Inbound", &["Digits"], mask("*")),
    ]);
    both["Configuration"] = json!({"CustomDataIdentifier": [
        {"Name": "Keyword", "Regex": "card"},
        {"Name": "Digits", "Regex": "6459;"},
    ]});
    let protection = Protection::parse(&both.to_string()).unwrap();
    let verdict = judge(&protection, "card 4539894458086459;");
    assert_eq!(verdict, changed(" ################*"));
}

#[test]
fn a_principal_stands_for_its_account() {
    let of = |principal: &str| {
        let mut one = statement("Outbound", &[EMAIL], mask("#"));
        one["Principal"] = json!([principal]);
        protection([one])
    };
    for principal in [
        "*",
        ACCOUNT,
        "arn:aws:iam::123456789012:user/ExampleUser",
        "arn:aws:sts::123456789012:assumed-role/ExampleRole/session",
    ] {
        let protection = of(principal);
        assert!(protection.for_subscriber(ACCOUNT).is_some(), "{principal}");
        assert!(protection.for_publisher(ACCOUNT).is_none() && protection.has_outbound());
        let other = protection.for_subscriber("000000000000");
        assert_eq!(other.is_some(), principal == "*");
    }
}

fn message(text: &str, structure: Option<&str>) -> Published {
    let wire = MessageWire {
        message: Some(text.to_owned().into()),
        structure: structure.map(str::to_owned),
        ..MessageWire::default()
    };
    Published::check(wire, "").unwrap()
}

fn admit(protection: &Protection, message: Published) -> Option<Published> {
    let rules = protection.for_publisher(ACCOUNT).unwrap();
    protection.admit(&rules, message)
}

#[test]
fn each_text_of_a_message_is_looked_at() {
    let masks = protection([statement("Inbound", &[EMAIL], mask("#"))]);
    let single = admit(&masks, message("a@example.com", None)).unwrap();
    assert_eq!(single.body, "#############");

    let texts = r#"{"default":"a@example.com","sqs":"b@example.com","http":"c"}"#;
    let structured = admit(&masks, message(texts, Some("json"))).unwrap();
    let (default, others) = structured.structure.unwrap().into_parts();
    assert_eq!(default, "#############");
    let masked = "#############".to_owned();
    let expected =
        BTreeMap::from([("http".to_owned(), "c".to_owned()), ("sqs".to_owned(), masked)]);
    assert_eq!(others, expected);

    let denies = protection([statement("Inbound", &[EMAIL], json!({"Deny": {}}))]);
    assert_eq!(admit(&denies, message(texts, Some("json"))), None);
}

#[test]
fn audits_note_places_and_no_data() {
    let of = |destination: &str| {
        let audit = json!({"Audit": {"SampleRate": "30", destination: {}}});
        protection([statement("Inbound", &[CARD, EMAIL], audit)])
    };
    let findings = of("FindingsDestination");
    assert!(findings.for_publisher(ACCOUNT).is_none(), "audits change nothing");
    let (with, without) = (message(TEXT, None), message("Hello", None));
    let audit = findings.audit(ACCOUNT, &with, 129).unwrap();
    assert_eq!(
        serde_json::to_value(&audit).unwrap(),
        json!([
            {"name": "CreditCardNumber", "count": 1, "detections": [{"start": 25, "end": 41}]},
            {"name": "EmailAddress", "count": 1, "detections": [{"start": 51, "end": 67}]},
        ])
    );
    assert_eq!(findings.audit(ACCOUNT, &with, 130), None, "it is not one of 30 in 100");
    assert_eq!(findings.audit(ACCOUNT, &without, 0), None);
    let no_findings = of("NoFindingsDestination");
    assert_eq!(no_findings.audit(ACCOUNT, &with, 0), None);
    assert_eq!(no_findings.audit(ACCOUNT, &without, 0), Some(Audit(Vec::new())));
}
