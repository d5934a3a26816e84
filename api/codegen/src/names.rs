//! Rust identifiers for the names in a model.

const KEYWORDS: &str = "abstract as async await become box break const continue do dyn else enum \
    extern false final fn for gen if impl in let loop macro match mod move mut override priv pub \
    ref return static struct trait true try type typeof unsafe unsized use virtual where while yield";

/// `StreamARN` as a field or function: `stream_arn`.
pub(crate) fn snake(name: &str) -> String {
    let name = words(name).join("_");
    match name.as_str() {
        // These keywords cannot be raw identifiers.
        "crate" | "self" | "super" => name + "_",
        _ if KEYWORDS.split(' ').any(|keyword| keyword == name) => format!("r#{name}"),
        _ => name,
    }
}

/// `StreamARN` as a constant: `STREAM_ARN`.
pub(crate) fn constant(name: &str) -> String {
    words(name).join("_").to_ascii_uppercase()
}

/// `StreamARN` as a type, or `ON_DEMAND` as a variant: `StreamArn`, `OnDemand`.
pub(crate) fn pascal(name: &str) -> String {
    let capital = |word: &String| word[..1].to_ascii_uppercase() + &word[1..];
    let name: String = words(name).iter().map(capital).collect();
    if name.starts_with(|c: char| c.is_ascii_alphabetic()) && name != "Self" {
        name
    } else {
        format!("Value{name}")
    }
}

/// `StreamARN` in a violation: `streamARN`.
pub(crate) fn in_message(name: &str) -> String {
    name[..1].to_ascii_lowercase() + &name[1..]
}

/// The words of a name, in lower case.
fn words(name: &str) -> Vec<String> {
    let mut words = Vec::new();
    for part in name.split(|c: char| !c.is_ascii_alphanumeric()) {
        let (bytes, mut start) = (part.as_bytes(), 0);
        for at in 1..=bytes.len() {
            if at == bytes.len() || begins_word(bytes[at - 1], &bytes[at..]) {
                words.push(part[start..at].to_ascii_lowercase());
                start = at;
            }
        }
    }
    words
}

fn begins_word(previous: u8, rest: &[u8]) -> bool {
    match rest {
        [first, ..] if !first.is_ascii_uppercase() => false,
        _ if !previous.is_ascii_uppercase() => true,
        // The plural of an acronym, as in `PolicyARNs`.
        [_, b's'] => false,
        // The last capital of a run begins the next word, as in `MFADevice`.
        _ => rest.get(1).is_some_and(u8::is_ascii_lowercase),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_split_into_words() {
        for (name, field, variant) in [
            ("StreamARN", "stream_arn", "StreamArn"),
            ("MFADevice", "mfa_device", "MfaDevice"),
            ("PolicyARNs", "policy_arns", "PolicyArns"),
            ("S3BucketName", "s3_bucket_name", "S3BucketName"),
            ("AES_256", "aes_256", "Aes256"),
            ("Bytes/Second", "bytes_second", "BytesSecond"),
            ("Type", "r#type", "Type"),
            ("SELF", "self_", "ValueSelf"),
        ] {
            assert_eq!((snake(name).as_str(), pascal(name).as_str()), (field, variant));
        }
        assert_eq!(pascal("1.0"), "Value10");
    }
}
