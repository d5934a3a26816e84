//! Limits that are too large for a transcript, and values that no transcript shows.

use api::error::ApiError;
use api::protocol::OperationInput;
use api::services::{AnyCall, decompress, recognise};
use api::sqs::attributes::{QueueSettings, complete};
use api::sqs::message::SentBy;
use api::sqs::receipt::ReceiptHandle;
use api::sqs::sequence_number::SequenceNumber;
use api::sqs::{SendMessage, SendMessageBatch, errors};
use api::text::SharedText;
use api::types::{Blob, MessageId};
use bytes::Bytes;
use flate2::Compression;
use flate2::write::GzEncoder;
use std::io::Write;

const MIB: usize = 1 << 20;

fn call(operation: &str, body: String) -> AnyCall {
    let request = http::Request::post("/").header("x-amz-target", format!("AmazonSQS.{operation}"));
    let (head, ()) = request.body(()).unwrap().into_parts();
    recognise(&head, &Bytes::from(body)).unwrap().authenticate().unwrap()
}

fn decode<I: OperationInput>(operation: &str, body: String) -> Result<I, ApiError> {
    call(operation, body).decode()
}

fn message(bytes: usize) -> String {
    format!(r#"{{"QueueUrl":"/000000000000/q","MessageBody":"{}"}}"#, "x".repeat(bytes))
}

/// Two entries of one attribute each, whose name, type and value have 1 + 6 + 3 bytes.
fn batch(bytes: [usize; 2]) -> String {
    let attributes = r#"{"a":{"DataType":"String","StringValue":"abc"}}"#;
    let entry = |id: usize| {
        let body = "x".repeat(bytes[id]);
        format!(r#"{{"Id":"{id}","MessageBody":"{body}","MessageAttributes":{attributes}}}"#)
    };
    format!(r#"{{"QueueUrl":"/000000000000/q","Entries":[{},{}]}}"#, entry(0), entry(1))
}

/// What `decompress` makes of a body of a service, of at most 100 bytes.
fn decompressed(service: &str, encoding: &str, body: &[u8]) -> Result<Bytes, u16> {
    let credential = format!("AWS4-HMAC-SHA256 Credential=a/20260101/r/{service}/aws4_request");
    let request = http::Request::post("/").header("authorization", credential);
    let request = request.header("content-encoding", encoding);
    let (head, ()) = request.body(()).unwrap().into_parts();
    let decompressed = decompress(&head, Bytes::copy_from_slice(body), 100);
    decompressed.map_err(|rejected| rejected.respond("an-id").status().as_u16())
}

#[test]
fn bodies_are_unpacked_where_clients_may_compress_them() {
    let packed = |length: usize| {
        let mut packed = GzEncoder::new(Vec::new(), Compression::best());
        packed.write_all(&vec![b'x'; length]).unwrap();
        packed.finish().unwrap()
    };
    let body = packed(100);
    assert_eq!(decompressed("monitoring", "gzip", &body), Ok(vec![b'x'; 100].into()));
    assert_eq!(decompressed("monitoring", "gzip", &packed(101)), Err(413));
    assert_eq!(decompressed("monitoring", "gzip", &packed(50_000_000)), Err(413));
    assert_eq!(decompressed("monitoring", "gzip", b"no gzip"), Err(400));
    // What others send stays as it is, and is rejected once the operation is known.
    assert_eq!(decompressed("sqs", "gzip", &body), Ok(body.clone().into()));
    assert_eq!(decompressed("monitoring", "br", &body), Ok(body.clone().into()));
    let (head, ()) = http::Request::post("/")
        .header("x-amz-target", "AmazonSQS.ListQueues")
        .header("content-encoding", "gzip")
        .body(())
        .unwrap()
        .into_parts();
    let rejected = recognise(&head, &body.into()).unwrap_err();
    assert_eq!(rejected.error.spec().shape, "UnsupportedMediaTypeException");
}

#[test]
fn a_message_has_at_most_one_mebibyte() {
    let settings = QueueSettings::of(&complete(&Default::default(), false));
    let input: SendMessage = decode("SendMessage", message(MIB)).unwrap();
    assert_eq!(input.message.prepare(&settings, SentBy::Single).unwrap().body.len(), MIB);
    let error = decode::<SendMessage>("SendMessage", message(MIB + 1)).unwrap_err();
    assert_eq!(error, errors::message_too_long(MIB, false));
}

#[test]
fn a_batch_has_at_most_one_mebibyte_with_all_attributes() {
    let half = MIB / 2;
    assert!(decode::<SendMessageBatch>("SendMessageBatch", batch([half - 20, half])).is_ok());
    let error =
        decode::<SendMessageBatch>("SendMessageBatch", batch([half - 19, half])).unwrap_err();
    assert_eq!(error, errors::batch_request_too_long(MIB + 1, MIB));
}

#[test]
fn every_changed_character_of_a_receipt_handle_is_noticed() {
    let handle = ReceiptHandle { group: u64::MAX, sequence: 1 << 40, delivery: 3 };
    let text = handle.to_string();
    assert_eq!(ReceiptHandle::parse(&text).unwrap(), handle);
    assert_eq!(ReceiptHandle::parse(&format!("{text}\r\n")).unwrap(), handle);
    for at in 0..text.len() {
        let mut changed = text.clone().into_bytes();
        changed[at] = if changed[at] == b'A' { b'B' } else { b'A' };
        let changed = String::from_utf8(changed).unwrap();
        assert_eq!(ReceiptHandle::parse(&changed), Err(errors::receipt_handle_is_invalid()));
    }
}

#[test]
fn sequence_numbers_have_twenty_digits_and_rise() {
    let starts = (0..1_000).map(SequenceNumber::start);
    for start in starts.chain([SequenceNumber(0)]) {
        let counts = [0, 1, 9, 10, 1 << 40, u64::MAX - 1, u64::MAX];
        let text = counts.map(|count| start.plus(count.into()).to_string());
        assert!(text.iter().all(|text| text.len() == 20));
        assert!(text.is_sorted_by(|a, b| a < b));
    }
}

fn json<T: serde::Serialize>(value: &T) -> String {
    serde_json::to_string(value).unwrap()
}

#[test]
fn texts_blobs_and_ids_have_one_form() {
    assert_eq!(json(&MessageId([0xab; 16])), r#""abababab-abab-abab-abab-abababababab""#);
    assert_eq!(json(&Blob(Bytes::from_static(b"\xff\xfe"))), r#""//4=""#);
    assert_eq!(json(&SharedText(Bytes::from_static("é\n".as_bytes()))), r#""é\n""#);
}
