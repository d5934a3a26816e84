//! The bounds of texts in the service's model.

use super::stream_name::is_name;

/// What a text may be.
pub(super) struct TextRule {
    /// Its pattern, as refusals show it.
    pub(super) pattern: &'static str,
    /// Whether a text has that pattern.
    pub(super) fits: fn(&str) -> bool,
    /// Its least and its greatest length, in characters.
    pub(super) length: (usize, usize),
}

impl TextRule {
    const fn length(min: usize, max: usize) -> TextRule {
        TextRule {
            pattern: ".*",
            fits: |_| true,
            length: (min, max),
        }
    }

    const fn number(pattern: &'static str, fits: fn(&str) -> bool) -> TextRule {
        TextRule {
            pattern,
            fits,
            length: (0, usize::MAX),
        }
    }
}

/// An ARN has at most this many characters.
const ARN_LENGTH: (usize, usize) = (1, 2048);

/// Names of streams, consumers and shards.
pub(super) static NAME: TextRule = TextRule {
    pattern: "[a-zA-Z0-9_.-]+",
    fits: is_name,
    length: (1, 128),
};
/// ARNs of streams.
pub(super) static STREAM_ARN: TextRule = TextRule {
    pattern: r"arn:aws.*:kinesis:.*:\d{12}:stream/\S+",
    fits: |arn| has_resource(arn, &["stream/"]),
    length: ARN_LENGTH,
};
/// ARNs of consumers.
pub(super) static CONSUMER_ARN: TextRule = TextRule {
    pattern: concat!(
        r"^(arn):aws.*:kinesis:.*:\d{12}:.*stream\/[a-zA-Z0-9_.-]+",
        r"\/consumer\/[a-zA-Z0-9_.-]+:[0-9]+"
    ),
    fits: |arn| has_resource(arn, &["stream/", "/consumer/", ":"]),
    length: ARN_LENGTH,
};
/// ARNs of anything that can have tags and a policy.
pub(super) static RESOURCE_ARN: TextRule = TextRule {
    pattern: r"arn:aws.*:kinesis:.*:\d{12}:.*(stream|channel|queue)/\S+",
    fits: |arn| {
        let types = ["stream/", "channel/", "queue/"];
        types.iter().any(|name| has_resource(arn, &[name]))
    },
    length: ARN_LENGTH,
};
/// Hash keys.
pub(super) static HASH_KEY: TextRule =
    TextRule::number(r"0|([1-9]\d{0,38})", |text| is_number(text, 39));
/// Sequence numbers.
pub(super) static SEQUENCE_NUMBER: TextRule =
    TextRule::number(r"0|([1-9]\d{0,128})", |text| is_number(text, 129));
/// Partition keys.
pub(super) static PARTITION_KEY: TextRule = TextRule::length(1, 256);
/// Shard iterators.
pub(super) static SHARD_ITERATOR: TextRule = TextRule::length(1, 512);
/// Tokens of lists.
pub(super) static NEXT_TOKEN: TextRule = TextRule::length(1, 1_048_576);
/// Keys of tags.
pub(super) static TAG_KEY: TextRule = TextRule::length(1, 128);
/// Keys that encrypt.
pub(super) static KEY_ID: TextRule = TextRule::length(1, 2048);

/// Whether a text is a decimal number without a leading zero, of at most `digits_max` digits.
fn is_number(text: &str, digits_max: usize) -> bool {
    let has_zero = text.len() > 1 && text.starts_with('0');
    let is_number = !text.is_empty() && text.bytes().all(|digit| digit.is_ascii_digit());
    is_number && !has_zero && text.len() <= digits_max
}

/// Whether this is an ARN of Kinesis whose resource has these parts, in this order and with
/// something behind each.
fn has_resource(arn: &str, parts: &[&str]) -> bool {
    let Some(arn) = api_wire::arn::Arn::parse(arn) else {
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
        for (rule, good, bad) in [
            (&STREAM_ARN, vec![stream, consumer], vec![queue, "s", ""]),
            (&CONSUMER_ARN, vec![consumer], vec![stream, queue]),
            (
                &RESOURCE_ARN,
                vec![stream, consumer, queue],
                vec!["arn:aws:sqs:r:000000000000:q"],
            ),
        ] {
            assert!(good.iter().all(|arn| (rule.fits)(arn)), "{}", rule.pattern);
            assert!(!bad.iter().any(|arn| (rule.fits)(arn)), "{}", rule.pattern);
        }
        assert!(!(STREAM_ARN.fits)("arn:aws:kinesis:us-east-1:1:stream/s"));
        assert!(!(STREAM_ARN.fits)(
            "arn:aws:kinesis:us-east-1:000000000000:stream/"
        ));
        assert!(!(STREAM_ARN.fits)(
            "arn:aws:kinesis:us-east-1:000000000000:stream/a b"
        ));
    }

    #[test]
    fn numbers_have_no_leading_zero() {
        assert!(
            ["0", "1", &"9".repeat(39)]
                .iter()
                .all(|text| (HASH_KEY.fits)(text))
        );
        assert!(
            !["", "01", "-1", "1 ", &"9".repeat(40)]
                .iter()
                .any(|text| (HASH_KEY.fits)(text))
        );
        assert!((SEQUENCE_NUMBER.fits)(&"9".repeat(129)));
    }
}
