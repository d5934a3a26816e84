//! The envelopes of the query protocol's XML replies.

use std::fmt::Write;

use serde::Serialize;

use super::framing::Framing;
use super::service::{OperationSpec, ServiceSpec};
use crate::error::{ApiError, UNKNOWN_OPERATION};

mod ser;

pub(super) use ser::XmlError;

const DECLARATION: &str = "<?xml version=\"1.0\"?>";

/// `<XResponse>` with the output as `<XResult>` and the request's id.
pub(super) fn reply<T: Serialize>(
    framing: Framing,
    operation: &'static OperationSpec,
    output: &T,
    request_id: &str,
) -> Result<Vec<u8>, XmlError> {
    let (name, namespace) = (operation.name, framing.service.xml_namespace);
    let mut out = String::with_capacity(512);
    let _ = write!(out, "{DECLARATION}<{name}Response xmlns=\"{namespace}\">");
    if operation.has_result {
        let members = framing.members(operation);
        ser::element(&mut out, members, &format!("{name}Result"), output)?;
    }
    out.push_str("<ResponseMetadata><RequestId>");
    ser::escape(&mut out, request_id);
    let _ = write!(out, "</RequestId></ResponseMetadata></{name}Response>");
    Ok(out.into_bytes())
}

/// An `<ErrorResponse>`. It is shorter if the request named no operation, because that error does
/// not come from the service.
pub(super) fn error(service: &ServiceSpec, error: &ApiError, request_id: &str) -> Vec<u8> {
    let spec = error.spec();
    if error.is(&UNKNOWN_OPERATION) {
        return format!("<{}/>\n", spec.shape).into_bytes();
    }
    let mut out = String::with_capacity(512);
    let _ = match service.xml_namespace {
        "" => write!(out, "{DECLARATION}<ErrorResponse>"),
        namespace => write!(out, "{DECLARATION}<ErrorResponse xmlns=\"{namespace}\">"),
    };
    let (fault, code) = (spec.fault.as_str(), spec.query_code);
    let _ = write!(out, "<Error><Type>{fault}</Type><Code>{code}</Code>");
    let message = spec.query_message.unwrap_or(error.message());
    if !message.is_empty() {
        out += &text_element("Message", message);
    }
    if service.xml_errors_have_detail {
        out += "<Detail/>";
    }
    let _ = write!(out, "</Error>{}</ErrorResponse>", text_element("RequestId", request_id));
    out.into_bytes()
}

/// EC2's `<XResponse>`. Returns `None` unless the output is a string, which holds its elements.
pub(super) fn ec2_reply<T: Serialize>(
    service: &ServiceSpec,
    operation: &OperationSpec,
    output: &T,
    request_id: &str,
) -> Option<Vec<u8>> {
    let (name, namespace) = (operation.name, service.xml_namespace);
    let output = serde_json::to_value(output).ok()?;
    let content = text_element("requestId", request_id) + output.as_str()?;
    let root = format!("<{name}Response xmlns=\"{namespace}\">{content}</{name}Response>");
    Some([DECLARATION, &root].concat().into_bytes())
}

/// EC2's `<Response>` with one error.
pub(super) fn ec2_error(error: &ApiError, request_id: &str) -> Vec<u8> {
    let code = text_element("Code", error.spec().query_code);
    let message = text_element("Message", error.message());
    let id = text_element("RequestID", request_id);
    let errors = format!("<Errors><Error>{code}{message}</Error></Errors>");
    format!("{DECLARATION}<Response>{errors}{id}</Response>").into_bytes()
}

/// An XML element that holds text. The text is escaped, but the name is not.
pub fn text_element(name: &str, text: &str) -> String {
    let mut out = format!("<{name}>");
    ser::escape(&mut out, text);
    let _ = write!(out, "</{name}>");
    out
}

/// A bare `<Error>`. The error's members that are strings become elements.
pub(super) fn rest_error(error: &ApiError, request_id: &str) -> Vec<u8> {
    let mut out = format!("{DECLARATION}<Error>");
    let mut element = |name: &str, text: &str| out.push_str(&text_element(name, text));
    element("Code", error.spec().query_code);
    element("Message", error.message());
    for (name, value) in error.members().into_iter().flatten() {
        if let Some(text) = value.string() {
            element(name, &text);
        }
    }
    element("RequestId", request_id);
    (out + "</Error>").into_bytes()
}
