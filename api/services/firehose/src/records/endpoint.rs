//! The request that an HTTP endpoint receives, and its untrusted answer.
//!
//! The rules are those of AWS's "HTTP endpoint delivery request and response specifications".

use std::io::{self, Write};

use bytes::Bytes;
use flate2::write::GzEncoder;
use http::{HeaderMap, HeaderValue, StatusCode};
use serde::Deserialize;
use serde_json::json;
use serde_json::value::RawValue;

use super::{BASE64, RecordFailure};
use crate::settings::EndpointDestination;

/// The headers of a request. Returns `None` if the access key cannot be a header.
pub fn headers(
    endpoint: &EndpointDestination,
    stream_arn: &str,
    request_id: &str,
) -> Option<HeaderMap> {
    let attributes = ascii(&json!({"commonAttributes": endpoint.attributes}).to_string());
    let attributes = (!endpoint.attributes.is_empty()).then_some(attributes.as_str());
    let mut headers = HeaderMap::new();
    for (name, value) in [
        ("content-type", Some("application/json")),
        ("content-encoding", endpoint.gzip.then_some("gzip")),
        ("x-amz-firehose-protocol-version", Some("1.0")),
        ("x-amz-firehose-request-id", Some(request_id)),
        ("x-amz-firehose-source-arn", Some(stream_arn)),
        ("x-amz-firehose-access-key", endpoint.access_key.as_deref()),
        ("x-amz-firehose-common-attributes", attributes),
    ] {
        if let Some(value) = value {
            headers.insert(name, HeaderValue::from_str(value).ok()?);
        }
    }
    Some(headers)
}

/// The body of a request.
///
/// # Errors
/// If compression fails.
pub fn body(
    endpoint: &EndpointDestination,
    request_id: &str,
    now_ms: u64,
    records: &[Bytes],
) -> io::Result<Vec<u8>> {
    let write = |body: &mut dyn Write| {
        write!(body, r#"{{"requestId":{},"timestamp":{now_ms},"records":["#, json!(request_id))?;
        for (index, data) in records.iter().enumerate() {
            let comma = if index == 0 { "" } else { "," };
            write!(body, r#"{comma}{{"data":"{}"}}"#, BASE64.encode_to_string(data))?;
        }
        body.write_all(b"]}")
    };
    let mut body = Vec::new();
    if !endpoint.gzip {
        return write(&mut body).map(|()| body);
    }
    let mut gzip = GzEncoder::new(body, flate2::Compression::fast());
    write(&mut gzip)?;
    gzip.finish()
}

/// Checks that an answer acknowledges the request.
///
/// # Errors
/// Unless it is 200 with a JSON object that has the request's id and a timestamp.
pub fn acknowledged(
    request_id: &str,
    status: StatusCode,
    body: &[u8],
) -> Result<(), RecordFailure> {
    #[derive(Default, Deserialize)]
    #[serde(rename_all = "camelCase")]
    struct Answer<'a> {
        request_id: Option<String>,
        #[serde(borrow)]
        timestamp: Option<&'a RawValue>,
        error_message: Option<String>,
    }
    // Serde would also read an array as the members of a struct.
    let object = Some(body.trim_ascii_start()).filter(|body| body.starts_with(b"{"));
    let answer: Answer =
        object.and_then(|body| serde_json::from_slice(body).ok()).unwrap_or_default();
    if status != StatusCode::OK {
        let reason = answer.error_message.unwrap_or_default();
        let message = format!("The endpoint responded with {status}. {reason}");
        return Err(RecordFailure::new("HttpEndpoint.DestinationException", message.trim_end()));
    }
    let timestamp = answer.timestamp.map_or("", |raw| raw.get().trim_matches('"'));
    if answer.request_id.as_deref() != Some(request_id) || timestamp.parse::<f64>().is_err() {
        let message = "The response must be a JSON object with the requestId and a timestamp.";
        return Err(RecordFailure::new("HttpEndpoint.InvalidResponseFromDestination", message));
    }
    Ok(())
}

/// Escapes all but ASCII in JSON, because servers do not read headers as UTF-8.
fn ascii(json: &str) -> String {
    let escape = |unit: u16| match unit {
        ..0x7F => char::from(unit as u8).to_string(),
        _ => format!("\\u{unit:04x}"),
    };
    json.encode_utf16().map(escape).collect()
}
