//! The attribute `ArchivePolicy` of FIFO topics: how many days messages are kept for replays.

use super::super::attribute_error::AttributeError;
use super::super::json_text::{compact, object};

const DAYS: &str = "MessageRetentionPeriod";
const DAYS_MAX: u64 = 365;

/// The canonical form of a policy; an empty one removes the attribute.
pub(super) fn canonical(text: &str) -> Result<String, AttributeError> {
    let reject = |reason: &str| Err(AttributeError::Value(format!("ArchivePolicy: {reason}")));
    if text.is_empty() {
        return Ok(String::new());
    }
    let Some(document) = object(text) else {
        return reject("Unable to parse JSON");
    };
    if document.is_empty() {
        return Ok(String::new());
    }
    match days(text) {
        Some(1..=DAYS_MAX) if document.len() == 1 => Ok(compact(text)),
        _ => reject("MessageRetentionPeriod must be an integer between 1 and 365"),
    }
}

/// The retention in days, which a policy gives as a number or a string.
pub(super) fn days(policy: &str) -> Option<u64> {
    let document = object(policy)?;
    let days = document.get(DAYS)?;
    days.as_u64().or_else(|| days.as_str()?.parse().ok())
}

#[cfg(test)]
mod tests {
    use super::{canonical, days};

    #[test]
    fn messages_are_kept_for_up_to_a_year() {
        for (text, kept) in [
            (r#"{"MessageRetentionPeriod": "1"}"#, r#"{"MessageRetentionPeriod":"1"}"#),
            (r#"{"MessageRetentionPeriod":365}"#, r#"{"MessageRetentionPeriod":365}"#),
            ("{}", ""),
            ("", ""),
        ] {
            assert_eq!(canonical(text).unwrap(), kept);
        }
        assert_eq!(days(r#"{"MessageRetentionPeriod":"30"}"#), Some(30));
        for text in ["x", "[]", r#"{"MessageRetentionPeriod":366}"#, r#"{"Days":1}"#] {
            assert!(canonical(text).is_err(), "{text}");
        }
    }
}
