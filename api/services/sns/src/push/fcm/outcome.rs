//! Interprets FCM's responses.

use serde::Deserialize;

use super::super::{PushOutcome, is_retryable};

/// An answer to a request that failed.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct Answer {
    error: Failure,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct Failure {
    status: String,
    message: String,
    details: Vec<Detail>,
}

/// FCM has its own code in one of the details, and wrong members of the request in another one.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Detail {
    error_code: Option<String>,
    field_violations: Vec<Violation>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct Violation {
    field: String,
}

/// Reads the answer to a [request](super::request).
pub fn outcome(status: u16, body: &[u8]) -> PushOutcome {
    if (200..300).contains(&status) {
        return PushOutcome::Delivered;
    }
    let answer: Answer = serde_json::from_slice(body).unwrap_or_default();
    let failure = answer.error;
    let own_code = failure.details.iter().find_map(|detail| detail.error_code.as_deref());
    let code = own_code.unwrap_or(&failure.status);
    let reason = match code {
        "" => format!("status {status}"),
        _ => format!("{code}: {}", failure.message),
    };
    match code {
        "UNREGISTERED" | "SENDER_ID_MISMATCH" => PushOutcome::Gone(reason),
        "INVALID_ARGUMENT" if failure.is_bad_token() => PushOutcome::Gone(reason),
        // The access token has expired.
        "UNAUTHENTICATED" => PushOutcome::Retry(reason),
        _ if is_retryable(status) => PushOutcome::Retry(reason),
        _ => PushOutcome::Rejected(reason),
    }
}

impl Failure {
    /// Whether the error concerns the device token. Other invalid members have the same code.
    fn is_bad_token(&self) -> bool {
        let mut violations = self.details.iter().flat_map(|detail| &detail.field_violations);
        violations.any(|violation| violation.field == "message.token")
            || self.message.contains("registration token")
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn of(status: u16, name: &str, message: &str, details: Value) -> PushOutcome {
        let error =
            json!({ "code": status, "message": message, "status": name, "details": details });
        outcome(status, json!({ "error": error }).to_string().as_bytes())
    }

    fn code(code: &str) -> Value {
        let kind = "type.googleapis.com/google.firebase.fcm.v1.FcmError";
        json!([{ "@type": kind, "errorCode": code }])
    }

    #[test]
    fn a_device_that_is_gone_is_told_from_a_wrong_message() {
        assert_eq!(outcome(200, b"{\"name\":\"1\"}"), PushOutcome::Delivered);
        let gone = |reason: &str| PushOutcome::Gone(reason.to_owned());
        assert_eq!(
            of(404, "NOT_FOUND", "Not found.", code("UNREGISTERED")),
            gone("UNREGISTERED: Not found.")
        );
        assert_eq!(
            of(403, "PERMISSION_DENIED", "Other sender.", code("SENDER_ID_MISMATCH")),
            gone("SENDER_ID_MISMATCH: Other sender.")
        );
        let message = "The registration token is not a valid FCM registration token";
        assert_eq!(
            of(400, "INVALID_ARGUMENT", message, code("INVALID_ARGUMENT")),
            gone(&format!("INVALID_ARGUMENT: {message}"))
        );
        let violation = |field| json!([{ "fieldViolations": [{ "field": field }] }]);
        assert_eq!(
            of(400, "INVALID_ARGUMENT", "No.", violation("message.token")),
            gone("INVALID_ARGUMENT: No.")
        );
        assert_eq!(
            of(400, "INVALID_ARGUMENT", "No.", violation("message.data[0].value")),
            PushOutcome::Rejected("INVALID_ARGUMENT: No.".to_owned())
        );
    }

    #[test]
    fn what_may_pass_is_tried_again() {
        for (status, name, retried) in [
            (401, "UNAUTHENTICATED", true),
            (429, "QUOTA_EXCEEDED", true),
            (500, "INTERNAL", true),
            (503, "UNAVAILABLE", true),
            (401, "THIRD_PARTY_AUTH_ERROR", false),
            (403, "PERMISSION_DENIED", false),
            (404, "NOT_FOUND", false),
        ] {
            let outcome = of(status, name, "", json!([]));
            assert_eq!(matches!(outcome, PushOutcome::Retry(_)), retried, "{outcome:?}");
            assert!(!matches!(outcome, PushOutcome::Gone(_)), "{outcome:?}");
        }
        let unreadable = PushOutcome::Retry("status 502".to_owned());
        assert_eq!(outcome(502, b"<html>"), unreadable);
    }
}
