//! Encodes requests in a service's protocol, and converts replies to JSON. See [`WireRequest`].

use anyhow::anyhow;
use bytes::Bytes;
use http::request::Builder;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::{Value, json};

use crate::services::WireRequest;

/// Nodes recognise REST requests by the scope. They check no signatures here.
const FOR_S3: &str = "AWS4-HMAC-SHA256 Credential=test/20260101/us-east-1/s3/aws4_request, \
                      SignedHeaders=host, Signature=0";
const FOR_LAMBDA: &str = "AWS4-HMAC-SHA256 Credential=test/20260101/us-east-1/lambda/aws4_request, \
                          SignedHeaders=host, Signature=0";

/// An input as a request's body.
pub(super) fn body(wire: WireRequest, operation: &str, input: &Value) -> Bytes {
    if let WireRequest::Objects = wire {
        return input["Body"].as_str().unwrap_or_default().to_owned().into();
    }
    if let WireRequest::Functions | WireRequest::Posts { .. } = wire {
        return input.get("Body").map(Value::to_string).unwrap_or_default().into();
    }
    let WireRequest::Form { version, maps } = wire else {
        return input.to_string().into();
    };
    let mut form = Form { maps, text: format!("Action={operation}&Version={version}") };
    form.put_members("", input);
    form.text.into()
}

/// What the head of such a request says of it.
pub(super) fn head(wire: WireRequest, operation: &str, request: Builder) -> Builder {
    match wire {
        WireRequest::Objects => request
            .method(if operation.starts_with("Get") || operation.starts_with("List") {
                "GET"
            } else {
                "PUT"
            })
            .header("authorization", FOR_S3)
            .header("x-amz-content-sha256", "UNSIGNED-PAYLOAD"),
        WireRequest::Functions => request
            .method(match operation {
                _ if operation.starts_with("List") => "GET",
                _ if operation.starts_with("Put") || operation.starts_with("Update") => "PUT",
                _ => "POST",
            })
            .header("authorization", FOR_LAMBDA)
            .header("x-amz-invocation-type", "Event"),
        WireRequest::Posts { authorization } => request.header("authorization", authorization),
        WireRequest::Json { version, target } => request
            .header("content-type", format!("application/x-amz-json-{version}"))
            .header("x-amz-target", format!("{target}.{operation}")),
        WireRequest::Form { .. } => request
            .header("content-type", "application/x-www-form-urlencoded")
            .header("accept", "application/json"),
    }
}

/// The reply to an operation. An error's code is its `__type` in either protocol.
pub(super) fn reply(wire: WireRequest, operation: &str, body: &[u8]) -> anyhow::Result<Value> {
    if body.is_empty() {
        return Ok(Value::Null);
    }
    if let WireRequest::Objects = wire {
        return Ok(json!({"Body": String::from_utf8_lossy(body)}));
    }
    let mut reply: Value =
        serde_json::from_slice(body).map_err(|error| anyhow!("not JSON: {error}"))?;
    if matches!(wire, WireRequest::Json { .. } | WireRequest::Functions | WireRequest::Posts { .. })
    {
        return Ok(reply);
    }
    let error = &reply["Error"];
    if !error.is_null() {
        return Ok(json!({"__type": error["Code"], "message": error["Message"]}));
    }
    let mut response = reply[format!("{operation}Response")].take();
    Ok(response[format!("{operation}Result")].take())
}

/// A form in the making.
struct Form {
    maps: &'static [(&'static str, &'static str, &'static str)],
    text: String,
}

impl Form {
    fn put_members(&mut self, path: &str, members: &Value) {
        for (name, value) in members.as_object().into_iter().flatten() {
            let path = format!("{path}{name}");
            match self.maps.iter().find(|(map, ..)| map == name) {
                Some((_, key, content)) => self.put_entries(&path, (key, content), value),
                None => self.put(&path, value),
            }
        }
    }

    fn put_entries(&mut self, path: &str, (key, content): (&str, &str), map: &Value) {
        let entries = map.as_object().into_iter().flatten();
        for (number, (name, value)) in (1..).zip(entries) {
            let entry = format!("{path}.entry.{number}");
            self.put_text(&format!("{entry}.{key}"), name);
            self.put(&format!("{entry}.{content}"), value);
        }
    }

    fn put(&mut self, path: &str, value: &Value) {
        match value {
            Value::Null => {}
            Value::String(text) => self.put_text(path, text),
            Value::Bool(_) | Value::Number(_) => self.put_text(path, &value.to_string()),
            Value::Array(items) => {
                for (number, item) in (1..).zip(items) {
                    self.put(&format!("{path}.member.{number}"), item);
                }
            }
            Value::Object(_) => self.put_members(&format!("{path}."), value),
        }
    }

    fn put_text(&mut self, path: &str, text: &str) {
        let text = utf8_percent_encode(text, NON_ALPHANUMERIC);
        self.text.push_str(&format!("&{path}={text}"));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FORM: WireRequest = WireRequest::Form {
        version: "v",
        maps: &[("Attributes", "key", "value"), ("MessageAttributes", "Name", "Value")],
    };

    #[test]
    fn a_form_has_lists_and_maps() {
        let input = json!({
            "Attributes": {"FifoTopic": "true"},
            "Entries": [{"Id": 0, "MessageAttributes": {"kind": {"StringValue": "a b"}}}],
            "Nothing": null,
        });
        assert_eq!(
            body(FORM, "Do", &input),
            "Action=Do&Version=v&Attributes.entry.1.key=FifoTopic&Attributes.entry.1.value=true\
             &Entries.member.1.Id=0&Entries.member.1.MessageAttributes.entry.1.Name=kind\
             &Entries.member.1.MessageAttributes.entry.1.Value.StringValue=a%20b"
        );
    }

    #[test]
    fn replies_come_without_their_envelope() {
        let parse_reply = |text: &str| reply(FORM, "Do", text.as_bytes()).expect("it is JSON");
        let done = r#"{"DoResponse": {"DoResult": {"A": 1}, "ResponseMetadata": {}}}"#;
        assert_eq!(parse_reply(done), json!({"A": 1}));
        assert_eq!(parse_reply(r#"{"DoResponse": {"ResponseMetadata": {}}}"#), Value::Null);
        let rejected =
            parse_reply(r#"{"Error": {"Code": "Throttled", "Message": "m", "Type": "Sender"}}"#);
        assert_eq!(rejected, json!({"__type": "Throttled", "message": "m"}));
    }
}
