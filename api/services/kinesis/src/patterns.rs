//! Matchers for the patterns of the model. `operations.toml` assigns them to shapes.

use api_wire::arn::Arn;

/// Whether a string has only the characters of a stream's or a consumer's name.
pub(super) fn is_name(text: &str) -> bool {
    let is_allowed = |b: u8| b.is_ascii_alphanumeric() || matches!(b, b'_' | b'.' | b'-');
    !text.is_empty() && text.bytes().all(is_allowed)
}

pub(super) fn is_hash_key(text: &str) -> bool {
    is_number(text, 39)
}

pub(super) fn is_sequence_number(text: &str) -> bool {
    is_number(text, 129)
}

pub(super) fn is_stream_arn(arn: &str) -> bool {
    has_resource(arn, &["stream/"])
}

pub(super) fn is_consumer_arn(arn: &str) -> bool {
    has_resource(arn, &["stream/", "/consumer/", ":"])
}

pub(super) fn is_resource_arn(arn: &str) -> bool {
    let types = ["stream/", "channel/", "queue/"];
    types.iter().any(|name| has_resource(arn, &[name]))
}

/// Whether a string is a decimal number without a leading zero, of at most `digits_max` digits.
fn is_number(text: &str, digits_max: usize) -> bool {
    let has_zero = text.len() > 1 && text.starts_with('0');
    let is_number = !text.is_empty() && text.bytes().all(|digit| digit.is_ascii_digit());
    is_number && !has_zero && text.len() <= digits_max
}

/// Whether this is an ARN of Kinesis whose resource has these parts, in this order and with
/// something after each.
fn has_resource(arn: &str, parts: &[&str]) -> bool {
    let Some(arn) = Arn::parse(arn) else {
        return false;
    };
    let is_account = arn.account.len() == 12 && arn.account.bytes().all(|b| b.is_ascii_digit());
    let is_kinesis = arn.partition.starts_with("aws") && arn.service == "kinesis";
    let has_space = arn.resource.contains(char::is_whitespace);
    let rest = parts.iter().try_fold(arn.resource, |rest, part| {
        let (_, behind) = rest.split_once(part)?;
        (!behind.is_empty()).then_some(behind)
    });
    is_account && is_kinesis && !has_space && rest.is_some()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arns_fit_the_pattern_of_their_type() {
        let stream = "arn:aws:kinesis:us-east-1:000000000000:stream/s";
        let consumer = &format!("{stream}/consumer/c:1");
        let queue = "arn:aws-cn:kinesis:cn-north-1:000000000000:queue/q";
        for (matches, good, bad) in [
            (is_stream_arn as fn(&str) -> bool, vec![stream, consumer], vec![queue, "s", ""]),
            (is_consumer_arn, vec![consumer], vec![stream, queue]),
            (is_resource_arn, vec![stream, consumer, queue], vec!["arn:aws:sqs:r:000000000000:q"]),
        ] {
            assert!(good.iter().all(|arn| matches(arn)), "{good:?}");
            assert!(!bad.iter().any(|arn| matches(arn)), "{bad:?}");
        }
        assert!(!is_stream_arn("arn:aws:kinesis:us-east-1:1:stream/s"));
        assert!(!is_stream_arn("arn:aws:kinesis:us-east-1:000000000000:stream/"));
        assert!(!is_stream_arn("arn:aws:kinesis:us-east-1:000000000000:stream/a b"));
    }

    #[test]
    fn numbers_have_no_leading_zero() {
        assert!(["0", "1", &"9".repeat(39)].iter().all(|text| is_hash_key(text)));
        assert!(!["", "01", "-1", "1 ", &"9".repeat(40)].iter().any(|text| is_hash_key(text)));
        assert!(is_sequence_number(&"9".repeat(129)));
    }
}
