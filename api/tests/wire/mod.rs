//! The wire, as transcripts: requests as SDKs sent them and what is answered.
//!
//! A file of a service's directory in `testdata`, or of `testdata/services`, holds cases. A case is
//! a request and, after `----`, how it was decoded and what was answered; `====` ends it. Lines
//! before a request that begin with `#` say what it is about. CBOR stands there in hexadecimal
//! digits. Of a stream of events, only the head of the reply does. `UPDATE_TRANSCRIPTS=1 cargo test
//! -p api` writes what is answered now: review the difference before it is committed.

mod serve;

use std::fmt::Write;
use std::path::{Path, PathBuf};

use bytes::Bytes;
use http::HeaderMap;
use http::request::Parts;

#[test]
fn transcripts() {
    let sqs = files("testdata/sqs");
    assert!(
        sqs.len() >= 2 * api::sqs::Operation::ALL.len(),
        "each operation has a file for each protocol"
    );
    let sns = files("testdata/sns");
    assert!(sns.len() >= api::sns::Operation::ALL.len(), "each operation has a file");
    let kinesis = files("testdata/kinesis");
    assert!(
        kinesis.len() > api::kinesis::Operation::ALL.len(),
        "each operation has a file, and CBOR has one"
    );
    let dynamodb = files("testdata/dynamodb");
    assert_eq!(dynamodb.len(), api::dynamodb::Operation::ALL.len(), "each operation has a file");
    let all = sqs.into_iter().chain(sns).chain(kinesis).chain(dynamodb);
    let all = all.chain(files("testdata/cloudwatch"));
    let all = all.chain(files("testdata/lambda"));
    let all = all.chain(files("testdata/sts"));
    let all = all.chain(files("testdata/services"));
    let different: Vec<PathBuf> = all.filter(|file| !check(file)).collect();
    assert!(different.is_empty(), "answers differ from {different:#?}");
}

/// The files of a directory. Cargo runs tests in their package's directory.
fn files(directory: &str) -> Vec<PathBuf> {
    let files = std::fs::read_dir(directory).unwrap();
    let mut files: Vec<PathBuf> = files.map(|file| file.unwrap().path()).collect();
    files.sort();
    files
}

/// Runs one file; false if an answer differs. With the environment variable, writes the answers.
fn check(file: &Path) -> bool {
    let recorded = std::fs::read_to_string(file).unwrap();
    let mut actual = String::new();
    for case in recorded.split_inclusive("====\n") {
        let request = case.split_once("----\n").map_or(case, |(request, _)| request);
        let request = request.trim_end_matches("====\n");
        write!(actual, "{request}----\n{}====\n", answer(request)).unwrap();
    }
    if actual != recorded && std::env::var_os("UPDATE_TRANSCRIPTS").is_some() {
        std::fs::write(file, &actual).unwrap();
        return true;
    }
    for (line, (recorded, actual)) in recorded.lines().zip(actual.lines()).enumerate() {
        if recorded != actual {
            println!(
                "{}:{}\n  recorded: {recorded}\n  actual:   {actual}",
                file.display(),
                line + 1
            );
        }
    }
    actual == recorded
}

/// The decoded request and the response, as text.
fn answer(text: &str) -> String {
    let (head, body) = request(text);
    let served = serve::serve(&head, &body);
    let response = served.response;
    let mut out = String::new();
    for line in served.decoded {
        writeln!(out, "{line}").unwrap();
    }
    writeln!(out, "{}", response.status()).unwrap();
    for (name, value) in response.headers() {
        writeln!(out, "{name}: {}", value.to_str().unwrap()).unwrap();
    }
    let body = response.body().whole().cloned().unwrap_or_default();
    match std::str::from_utf8(&body) {
        Ok(text) if !is_cbor(response.headers()) => writeln!(out, "{text}").unwrap(),
        _ => writeln!(out, "{}", hex::encode(&body)).unwrap(),
    }
    out
}

fn is_cbor(headers: &HeaderMap) -> bool {
    let content_type = headers.get("content-type");
    content_type
        .is_some_and(|value| value == "application/x-amz-cbor-1.1" || value == "application/cbor")
}

fn request(text: &str) -> (Parts, Bytes) {
    let text =
        text.split_inclusive('\n').skip_while(|line| line.starts_with('#')).collect::<String>();
    let (head, body) = text.split_once("\n\n").unwrap_or((&text, ""));
    let mut lines = head.lines();
    let mut first = lines.next().unwrap().split(' ');
    let mut request =
        http::Request::builder().method(first.next().unwrap()).uri(first.next().unwrap());
    for line in lines {
        let (name, value) = line.split_once(": ").unwrap();
        request = request.header(name, value);
    }
    let body = Bytes::copy_from_slice(body.trim_end_matches('\n').as_bytes());
    let (head, ()) = request.body(()).unwrap().into_parts();
    let is_hex = is_cbor(&head.headers);
    let body = if is_hex { hex::decode(&body).unwrap().into() } else { body };
    (head, body)
}
