use http::{HeaderMap, StatusCode};
use md5::{Digest, Md5};

use super::function::TransformResult;
use super::*;
use crate::destination::DeliveryDestination;
use crate::settings::{Deaggregation, DeliverySettings};

fn kpl(body: &[u8], digested: &[u8]) -> DeliveryRecord {
    DeliveryRecord {
        data: [b"\xF3\x89\x9A\xC2", body, &Md5::digest(digested)].concat().into(),
        kinesis: Some(Arc::new(KinesisOrigin {
            shard_id: "shardId-000000000000".to_owned(),
            partition_key: "outer".to_owned(),
            sequence_number: "1".to_owned(),
        })),
        ..DeliveryRecord::default()
    }
}

#[test]
fn only_intact_kpl_aggregates_are_split() {
    let body = b"\x0A\x01k\x1A\x05\x08\x00\x1A\x01a\x1A\x05\x08\x00\x1A\x01b";
    let parts = aggregates::split_kpl(&kpl(body, body)).unwrap();
    assert_eq!(parts.iter().map(|part| &part.data).collect::<Vec<_>>(), ["a", "b"]);
    assert_eq!(parts[1].kinesis.as_ref().unwrap().partition_key, "k");
    assert_eq!(aggregates::split_kpl(&kpl(body, b"other")), None);
    for damaged in [&body[3..], &body[..8], b""] {
        assert_eq!(aggregates::split_kpl(&kpl(damaged, damaged)), None);
    }
}

#[test]
fn a_record_has_at_most_500_parts() {
    for (rule, part) in
        [(Deaggregation::Json, "{} "), (Deaggregation::Delimited(b"##".to_vec()), "{}####")]
    {
        assert_eq!(aggregates::split(&part.repeat(500).into(), &rule).unwrap(), ["{}"; 500]);
        assert!(aggregates::split(&part.repeat(501).into(), &rule).is_err());
    }
}

#[test]
fn an_event_of_tiny_records_keeps_lambdas_limit() {
    let records = vec![kpl(b"", b""); 30_000];
    assert_eq!(function::event_length(&records, 45), 2);
    assert_eq!(function::event_length(&records, 1), 1);
    let length = function::event_length(&records, 3 << 20);
    assert!(
        function::event("arn", None, "id", &records[..length]).len() <= function::PAYLOAD_BYTES_MAX
    );
}

#[test]
fn a_malformed_entry_fails_only_its_record() {
    let records =
        [0, 1].map(|subsequence| DeliveryRecord { subsequence, ..DeliveryRecord::default() });
    let body = br#"{"records": [{"recordId": "0000001", "result": "Ok", "data": 7},
        {"recordId": "unknown"}, {"recordId": "0000000", "result": "Ok", "data": "YQ==",
        "metadata": {"partitionKeys": {"a": 1, "b": null}}}]}"#;
    let verdicts = function::verdicts(&records, StatusCode::OK, &HeaderMap::new(), body).unwrap();
    assert_eq!(verdicts[0], TransformResult::Ok("a".into(), [("a".into(), "1".into())].into()));
    assert!(matches!(verdicts[1], TransformResult::Failed(_)));
}

#[test]
fn a_week_belongs_to_the_year_of_its_saturday() {
    let destination = json!({"AmazonopensearchserviceDestinationConfiguration": {
        "ClusterEndpoint": "https://a.invalid", "IndexName": "a", "IndexRotationPeriod": "OneWeek",
        "RoleARN": "role", "S3Configuration": {"BucketARN": "bucket", "RoleARN": "role"},
    }});
    let settings = DeliveryDestination::of_request(&destination)
        .unwrap()
        .settings(DeliverySettings::default());
    let index = settings.unwrap().endpoint.unwrap().index.unwrap();
    let documents = bulk::DocumentBuilder { index, created_ms: 0 };
    // The last moment of Saturday, 2026-12-26, and the next one.
    for (arrival_ms, name) in [(1_798_329_599_999, "a-2026-w52"), (1_798_329_600_000, "a-2027-w01")]
    {
        let record = DeliveryRecord { data: "{}".into(), arrival_ms, ..DeliveryRecord::default() };
        let body = String::from_utf8(documents.request(&[record]).0).unwrap();
        assert!(body.contains(name), "{body}");
    }
}

#[test]
fn only_200_with_the_id_and_a_timestamp_acknowledges() {
    let good = br#"{"requestId": "r", "timestamp": 1}"#;
    assert_eq!(endpoint::acknowledged("r", StatusCode::OK, good), Ok(()));
    assert!(endpoint::acknowledged("r", StatusCode::ACCEPTED, good).is_err());
    assert!(endpoint::acknowledged("other", StatusCode::OK, good).is_err());
    for body in ["", r#"{"requestId": "r"}"#, r#"["r", 1, null]"#] {
        assert!(endpoint::acknowledged("r", StatusCode::OK, body.as_bytes()).is_err());
    }
}
