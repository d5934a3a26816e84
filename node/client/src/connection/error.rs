//! Error responses of all protocols, and what to do about them.

use http::{Response, StatusCode};
use serde_json::Value;

use crate::exit::{ExitFailure, ExitKind};
use crate::terminal::{escape, note};

/// The command that lists the resources of each service.
const COMMANDS: [(&str, &str); 12] = [
    ("sqs", "queue"),
    ("sns", "topic"),
    ("kinesis", "stream"),
    ("kinesisanalytics", "analytics"),
    ("kinesisvideo", "video"),
    ("s3", "bucket"),
    ("lambda", "function"),
    ("firehose", "firehose"),
    ("monitoring", "alarm"),
    ("autoscaling", "scaling"),
    ("kms", "key"),
    ("dynamodb", "table"),
];

/// An error response.
#[derive(Debug, thiserror::Error)]
#[error("{} ({})", escape(.message), escape(.code))]
pub struct ServiceError {
    /// The HTTP status.
    pub status: StatusCode,
    pub code: String,
    pub message: String,
    /// The signing name of the resource's service.
    pub(super) service: String,
    pub(super) region: String,
}

impl ServiceError {
    pub fn parse(service: &str, region: &str, response: &Response<bytes::Bytes>) -> Self {
        let body = String::from_utf8_lossy(response.body());
        let json: Value = serde_json::from_str(&body).unwrap_or_default();
        let json = json.get("Error").unwrap_or(&json);
        let member = |names: [&str; 2]| {
            let found = names.iter().find_map(|name| json[name].as_str());
            found.map(str::to_owned).or_else(|| elements(&body, names[0]).next())
        };
        let header = response.headers().get("x-amzn-errortype");
        let header = header.and_then(|value| value.to_str().ok()?.split(':').next());
        let code = member(["Code", "__type"]);
        let code = code.as_deref().or(header).and_then(|code| code.rsplit('#').next());
        let status = response.status();
        let fallback = match code {
            Some(_) => "the call failed",
            None => "the response is not from an AWS API; check --endpoint",
        };
        ServiceError {
            status,
            code: code.map_or_else(|| format!("HTTP {}", status.as_u16()), str::to_owned),
            message: member(["Message", "message"]).unwrap_or_else(|| fallback.to_owned()),
            service: service.to_owned(),
            region: region.to_owned(),
        }
    }

    /// Whether a retry may succeed.
    pub fn is_transient(&self) -> bool {
        matches!(self.status.as_u16(), 429 | 500 | 502..=504)
            || self.code.contains("Throttl")
            || matches!(
                &*self.code,
                "ClientLimitExceededException" | "ConnectionLimitExceededException"
            )
    }

    fn exit(&self) -> ExitKind {
        let has = |parts: &[&str]| parts.iter().any(|part| self.code.contains(part));
        if self.is_transient() {
            ExitKind::Unreachable
        } else if has(&["NotFound", "NoSuch", "DoesNotExist", "NonExistent"]) {
            ExitKind::NotFound
        } else if has(&["Denied", "Auth", "Signature", "ClientTokenId", "AccessKeyId"])
            || has(&["UnrecognizedClient", "ExpiredToken"])
        {
            ExitKind::Denied
        } else {
            ExitKind::Other
        }
    }

    fn advice(&self) -> Option<String> {
        // A video stream without matching fragments has the same code as a missing one.
        if self.message.starts_with("No fragments found") {
            return Some("choose another time with --since; see also --producer-time".to_owned());
        }
        if matches!(&*self.code, "QueueNameExists" | "QueueAlreadyExists") {
            return Some("change an existing queue with `millrace queue update`".to_owned());
        }
        let (_, command) = COMMANDS.iter().find(|(service, _)| *service == self.service)?;
        let region = &self.region;
        (self.exit() == ExitKind::NotFound).then(|| {
            format!("`millrace {command} list` shows what exists in {region}; see also --region")
        })
    }
}

/// Prints a command's error and the next step, and returns the exit code.
pub fn report(error: &anyhow::Error) -> u8 {
    note(&format!("millrace: {error:#}"));
    let response = error.downcast_ref::<ServiceError>();
    let exit = exit_of(error);
    let advice = response.and_then(|it| it.advice());
    let advice = advice.as_deref().or(match exit {
        ExitKind::Denied => Some("check your keys with `millrace whoami`, and your rights with `millrace policy explain`"),
        ExitKind::Unreachable if response.is_some() => Some("check the cluster with `millrace status`"),
        ExitKind::Unreachable => Some("set --endpoint or AWS_ENDPOINT_URL, or start `millrace dev`"),
        _ => None,
    });
    if let Some(advice) = advice {
        note(&format!("next: {advice}"));
    }
    exit as u8
}

/// Whether a call failed because its resource does not exist.
pub fn is_not_found(error: &anyhow::Error) -> bool {
    exit_of(error) == ExitKind::NotFound
}

/// The exit code for any error.
pub fn exit_of(error: &anyhow::Error) -> ExitKind {
    let given = error.downcast_ref().map(|failure: &ExitFailure| failure.exit);
    given.or(error.downcast_ref().map(ServiceError::exit)).unwrap_or(ExitKind::Other)
}

/// Whether a call failed with this error code.
pub fn has_code(error: &anyhow::Error, code: &str) -> bool {
    error.downcast_ref().is_some_and(|error: &ServiceError| error.code == code)
}

/// The text of each XML element with this name.
pub fn elements(xml: &str, name: &str) -> impl Iterator<Item = String> {
    xml.split('<').filter_map(move |part| {
        let (tag, text) = part.split_once('>')?;
        let text = (tag.split(' ').next() == Some(name)).then_some(text)?;
        Some(quick_xml::escape::unescape(text).ok()?.into_owned())
    })
}
