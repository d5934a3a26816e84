//! Prefix expressions and the keys of objects.
//!
//! The rules are those of "Custom prefixes for Amazon S3 objects" in Firehose's developer guide.

use std::collections::BTreeMap;

use api_wire::error::ApiError;
use api_wire::timestamp::utc;
use chrono::{Datelike, Days, NaiveDateTime, Timelike};
use chrono_tz::Tz;

use crate::errors::{ensure, invalid};
use crate::settings::{BucketDestination, DeliverySettings};

/// The namespace of the keys from JQ.
pub const FROM_QUERY: &str = "partitionKeyFromQuery";
/// The namespace of the keys from the function.
pub(crate) const FROM_FUNCTION: &str = "partitionKeyFromLambda";
const ERROR_TYPE: &str = "!{firehose:error-output-type}";
const HOUR: &str = "!{timestamp:yyyy/MM/dd/HH/}";
/// The longest prefix after evaluation.
const PREFIX_BYTES_MAX: usize = 512;
/// Some stores allow 255 bytes between slashes. This leaves room for times of varying length.
const DIRECTORY_BYTES_MAX: usize = 230;
/// The longest text after a prefix's last slash. It shares those 255 bytes with the extension and
/// with up to 132 bytes of name, version, time and id.
const TAIL_BYTES_MAX: usize = 80;
const EXTENSION_BYTES_MAX: usize = 32;

/// What an object holds.
#[derive(Clone, Copy, Debug)]
pub enum ObjectContents<'a> {
    /// Delivered records.
    Records {
        /// Their label from [`BucketDestination::partition`]. It may be empty.
        partition: &'a str,
        /// The format's extension, with its dot. `FileExtension` replaces it.
        extension: &'a str,
    },
    /// Uncompressed error lines of one type, such as `processing-failed`.
    Errors(&'a str),
}

impl DeliverySettings {
    /// The key of an object whose oldest record arrived at `arrival_ms` since the epoch. `id` must
    /// differ between objects. The same arguments give the same key.
    pub fn object_key(
        &self,
        bucket: &BucketDestination,
        contents: ObjectContents<'_>,
        arrival_ms: u64,
        id: u128,
    ) -> String {
        let zone = bucket.time_zone.as_ref().and_then(|zone| zone.parse().ok());
        let time = utc(arrival_ms).with_timezone(&zone.unwrap_or(Tz::UTC)).naive_local();
        let template = bucket.template(contents);
        // Prefixes and labels were evaluated once when they were made, so this cannot fail.
        let prefix = evaluate(&template, time, id).unwrap_or_default();
        let extension = match contents {
            ObjectContents::Records { extension, .. } => {
                bucket.extension.as_deref().unwrap_or(extension)
            }
            ObjectContents::Errors(_) => "",
        };
        let (time, id) = (time.format("%Y-%m-%d-%H-%M-%S"), uuid::Uuid::from_u128(id));
        format!("{prefix}{}-{}-{time}-{id}{extension}", self.name, self.version)
    }
}

impl BucketDestination {
    /// The label of a record with these partition keys: the prefix with the keys filled in. It is
    /// empty if the prefix has no keys.
    ///
    /// # Errors
    /// A message for the error line, if a key is missing or would make an invalid object key.
    pub fn partition(
        &self,
        from_query: &BTreeMap<String, String>,
        from_function: &BTreeMap<String, String>,
    ) -> Result<String, String> {
        if !self.has_keys() {
            return Ok(String::new());
        }
        self.label(|namespace, name| {
            let keys = if namespace == FROM_QUERY { from_query } else { from_function };
            keys.get(name).map(String::as_str)
        })
    }

    /// The names of the prefix's partition keys in one namespace.
    pub fn key_names(&self, namespace: &str) -> Vec<&str> {
        let expressions = self.prefix.split("!{").skip(1).filter_map(expression);
        expressions.filter(|(own, ..)| *own == namespace).map(|(_, name, _)| name).collect()
    }

    /// A prefix of records and one of errors, with made-up partition keys and times.
    pub fn sample_prefixes(&self) -> [String; 2] {
        let label = self.label(|_, _| Some("key")).unwrap_or_default();
        [label, self.template(ObjectContents::Errors("processing-failed"))]
            .map(|template| evaluate(&template, NaiveDateTime::default(), 0).unwrap_or_default())
    }

    pub(crate) fn has_keys(&self) -> bool {
        self.prefix.contains("!{partitionKeyFrom")
    }

    /// Checks both prefixes and the time zone.
    pub(crate) fn check(&self) -> Result<(), ApiError> {
        let (prefix, errors) = (&self.prefix, &self.error_prefix);
        ensure(
            !prefix.contains("!{") || !errors.is_empty(),
            "ErrorOutputPrefix cannot be null or empty when Prefix contains expressions",
        )?;
        ensure(
            !errors.contains("!{") || errors.contains(ERROR_TYPE),
            format!("ErrorOutputPrefix must contain at least one occurrence of {ERROR_TYPE}"),
        )?;
        ensure(
            self.extension.as_ref().is_none_or(|own| own.len() <= EXTENSION_BYTES_MAX),
            format!("FileExtension must have at most {EXTENSION_BYTES_MAX} bytes."),
        )?;
        let label = self.label(|_, _| Some("key"));
        label.map_err(|reason| invalid(format!("Invalid Prefix. {reason}")))?;
        check_sample_keys(&self.template(ObjectContents::Errors("processing-failed")))
            .map_err(|reason| invalid(format!("Invalid ErrorOutputPrefix. {reason}")))?;
        ensure(
            self.time_zone.as_ref().is_none_or(|zone| zone.parse::<Tz>().is_ok()),
            "CustomTimeZone must be the name of a time zone, such as Asia/Tokyo.",
        )
    }

    fn label<'a>(&self, key: impl Fn(&str, &str) -> Option<&'a str>) -> Result<String, String> {
        let label = expand(&self.prefix, |namespace, name| match namespace {
            FROM_QUERY | FROM_FUNCTION => match key(namespace, name) {
                None | Some("") => Err(format!("The partition key {name} is missing or empty.")),
                Some(value) if value.len() > PREFIX_BYTES_MAX || value.contains("!{") => {
                    Err(format!("The partition key {name} is too long or contains an expression."))
                }
                Some(value) => Ok(value.to_owned()),
            },
            _ => Ok(format!("!{{{namespace}:{name}}}")),
        })?;
        check_sample_keys(&label).map(|()| label)
    }

    /// The prefix with its default parts. Only times and random strings are left to evaluate.
    fn template(&self, contents: ObjectContents<'_>) -> String {
        let (prefix, errors) = (&self.prefix, &self.error_prefix);
        match contents {
            ObjectContents::Records { partition, .. } if !partition.is_empty() => {
                partition.to_owned()
            }
            ObjectContents::Records { .. } if prefix.contains("!{timestamp:") => prefix.clone(),
            ObjectContents::Records { .. } => format!("{prefix}{HOUR}"),
            ObjectContents::Errors(kind) if errors.contains("!{") => {
                errors.replace(ERROR_TYPE, kind)
            }
            ObjectContents::Errors(kind) if errors.is_empty() => format!("{prefix}{kind}/{HOUR}"),
            ObjectContents::Errors(kind) => format!("{errors}{kind}/{HOUR}"),
        }
    }
}

/// Checks that a template gives keys that stores accept. Any other would block its stream. Only
/// some stores accept an empty directory, so the node asks about
/// [`BucketDestination::sample_prefixes`].
fn check_sample_keys(template: &str) -> Result<(), String> {
    let prefix = evaluate(template, NaiveDateTime::default(), 0)?;
    let mut directories = prefix.rsplit('/');
    let tail = directories.next().unwrap_or_default();
    if prefix.len() > PREFIX_BYTES_MAX {
        Err(format!("The prefix is longer than {PREFIX_BYTES_MAX} bytes."))
    } else if directories.any(|name| matches!(name, "." | "..") || name.len() > DIRECTORY_BYTES_MAX)
    {
        Err(format!("A directory is '.', '..' or longer than {DIRECTORY_BYTES_MAX} bytes."))
    } else if tail.len() > TAIL_BYTES_MAX {
        Err(format!("The prefix has more than {TAIL_BYTES_MAX} bytes after its last slash."))
    } else if format!("/{prefix}").contains("/.uploads/") || prefix.contains(".versions/") {
        Err("The directories .uploads and *.versions are reserved.".to_owned())
    } else if prefix.contains(|c: char| c.is_control() || c == '\\') {
        Err("The prefix contains a control character or a backslash.".to_owned())
    } else {
        Ok(())
    }
}

fn evaluate(template: &str, time: NaiveDateTime, mut seed: u128) -> Result<String, String> {
    expand(template, |namespace, value| match (namespace, value) {
        ("timestamp", pattern) => format_time(pattern, time)
            .ok_or_else(|| format!("The time pattern '{pattern}' is not supported.")),
        ("firehose", "random-string") => {
            // A step of PCG's linear congruential generator. The top 44 bits are 11 characters.
            seed = seed.wrapping_add(1).wrapping_mul(0x2360_ed05_1fc6_5da4_4385_df64_9fcc_f645);
            Ok(format!("{:011x}", seed >> 84))
        }
        _ => Err(format!("The expression !{{{namespace}:{value}}} is not allowed here.")),
    })
}

/// Replaces each `!{namespace:value}`.
fn expand(
    template: &str,
    mut replace: impl FnMut(&str, &str) -> Result<String, String>,
) -> Result<String, String> {
    let mut parts = template.split("!{");
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (namespace, value, rest) =
            expression(part).ok_or("An expression must have the form !{namespace:value}.")?;
        text += &replace(namespace, value)?;
        text += rest;
    }
    Ok(text)
}

/// Splits what follows `!{` into the namespace, the value and the text after the expression.
fn expression(part: &str) -> Option<(&str, &str, &str)> {
    let (inside, rest) = part.split_once('}')?;
    let (namespace, value) = inside.split_once(':')?;
    (!value.is_empty()).then_some((namespace, value, rest))
}

/// Applies a pattern of Java's `DateTimeFormatter`, in the locale of the United States.
pub(crate) fn format_time(pattern: &str, time: NaiveDateTime) -> Option<String> {
    let (mut text, mut is_quoted) = (String::new(), false);
    let mut chars = pattern.chars().peekable();
    while let Some(symbol) = chars.next() {
        match symbol {
            '\'' if chars.next_if_eq(&'\'').is_some() => text.push('\''),
            '\'' => is_quoted = !is_quoted,
            'a'..='z' | 'A'..='Z' | '[' | ']' | '{' | '#' if !is_quoted => {
                let width = 1 + std::iter::from_fn(|| chars.next_if_eq(&symbol)).count();
                text += &time_field(symbol, width, time)?;
            }
            _ => text.push(symbol),
        }
    }
    (!is_quoted).then_some(text)
}

fn time_field(symbol: char, width: usize, time: NaiveDateTime) -> Option<String> {
    // A week belongs to the year of its last day, which is Saturday.
    let days_left = 6 - time.weekday().num_days_from_sunday();
    let saturday = time.checked_add_days(Days::new(days_left.into()))?;
    let year = if symbol == 'Y' { saturday } else { time }.year_ce().1;
    let named = |format| Some(time.format(format).to_string());
    let number = match (symbol, width) {
        ('y' | 'u' | 'Y', 2) => year % 100,
        ('y' | 'u' | 'Y', _) => year,
        ('Q', 1..=2) => time.month0() / 3 + 1,
        ('M', 1..=2) => time.month(),
        ('M', 3) => return named("%b"),
        ('M', 4) => return named("%B"),
        ('w', 1..=2) => saturday.ordinal0() / 7 + 1,
        ('D', 1..=3) => time.ordinal(),
        ('d', 1..=2) => time.day(),
        ('E', 1..=3) => return named("%a"),
        ('E', 4) => return named("%A"),
        ('a', 1) => return named("%p"),
        ('H', 1..=2) => time.hour(),
        ('h', 1..=2) => time.hour12().1,
        ('m', 1..=2) => time.minute(),
        ('s', 1..=2) => time.second(),
        ('S', 1..=9) => time.nanosecond() / 10_u32.pow(9 - width as u32),
        _ => return None,
    };
    Some(format!("{number:0width$}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Sunday, 2026-12-27T20:04:05.678Z.
    const ARRIVAL_MS: u64 = 1_798_401_845_678;
    const RECORDS: ObjectContents<'_> = ObjectContents::Records { partition: "", extension: ".gz" };

    fn bucket(prefix: &str, error_prefix: &str) -> BucketDestination {
        BucketDestination {
            prefix: prefix.into(),
            error_prefix: error_prefix.into(),
            ..BucketDestination::default()
        }
    }

    fn key(bucket: &BucketDestination, contents: ObjectContents<'_>) -> String {
        bucket.check().unwrap();
        let settings =
            DeliverySettings { name: "orders".into(), version: 2, ..DeliverySettings::default() };
        settings.object_key(bucket, contents, ARRIVAL_MS, 7)
    }

    fn prefix(bucket: &BucketDestination, contents: ObjectContents<'_>) -> String {
        key(bucket, contents).split_once("orders").unwrap().0.to_owned()
    }

    #[test]
    fn a_key_has_the_local_time_and_the_extension() {
        let (mut own, id) = (bucket("a", ""), "00000000-0000-0000-0000-000000000007");
        assert_eq!(
            key(&own, RECORDS),
            format!("a2026/12/27/20/orders-2-2026-12-27-20-04-05-{id}.gz")
        );
        (own.time_zone, own.extension) = (Some("Asia/Tokyo".into()), Some(".x".into()));
        assert_eq!(
            key(&own, RECORDS),
            format!("a2026/12/28/05/orders-2-2026-12-28-05-04-05-{id}.x")
        );
    }

    #[test]
    fn errors_have_their_type_in_the_prefix() {
        for (errors, expected) in [
            ("", "a/failed/2026/12/27/20/"),
            ("e/", "e/failed/2026/12/27/20/"),
            ("!{timestamp:yy}/!{firehose:error-output-type}/", "26/failed/"),
        ] {
            assert_eq!(prefix(&bucket("a/", errors), ObjectContents::Errors("failed")), expected);
        }
    }

    #[test]
    fn time_patterns_follow_java() {
        for (pattern, expected) in [
            ("'year='yyyy/'it''s'/DDD/Q", "year=2026/it's/361/4"),
            ("YYYY-ww EEE EEEE MMM MMMM", "2027-01 Sun Sunday Dec December"),
            ("h:m:ss.SS a", "8:4:05.67 PM"),
        ] {
            let own = bucket(&format!("!{{timestamp:{pattern}}}"), "e/");
            assert_eq!(prefix(&own, RECORDS), expected);
        }
    }

    #[test]
    fn random_strings_differ_within_a_key_and_repeat_with_it() {
        let own = bucket(&"!{firehose:random-string}/".repeat(2), "e/");
        let first = prefix(&own, RECORDS);
        assert_ne!(first[..11], first[12..23]);
        assert_eq!(&first[23..], "/2026/12/27/20/");
        assert_eq!(first, prefix(&own, RECORDS));
    }

    #[test]
    fn malformed_prefixes_are_rejected() {
        let times = ["!{timestamp:}", "!{timestamp:'a}", "!{timestamp:b}", "!{timestamp:/../}"];
        for bad in times.into_iter().chain(["!{", "!{a:b}", ERROR_TYPE, "./a", "a/../"]) {
            assert!(bucket(bad, "e/").check().is_err(), "{bad}");
        }
    }

    #[test]
    fn the_longest_file_name_fits_every_store() {
        let mut own = bucket("!{partitionKeyFromQuery:a}", "e/");
        own.extension = Some("x".repeat(EXTENSION_BYTES_MAX));
        let label = |bytes| own.partition(&[("a".into(), "a".repeat(bytes))].into(), &[].into());
        assert!(label(TAIL_BYTES_MAX + 1).is_err());
        let contents =
            ObjectContents::Records { partition: &label(TAIL_BYTES_MAX).unwrap(), extension: "" };
        let settings = DeliverySettings {
            name: "n".repeat(64),
            version: u32::MAX.into(),
            ..DeliverySettings::default()
        };
        assert!(settings.object_key(&own, contents, ARRIVAL_MS, 7).len() <= 255);
    }

    #[test]
    fn a_record_cannot_leave_its_prefix() {
        let own = bucket("p/!{partitionKeyFromQuery:a}/!{timestamp:yyyy}/", "e/");
        let label = |value: &str| own.partition(&[("a".into(), value.into())].into(), &[].into());
        let contents =
            ObjectContents::Records { partition: &label("x/é").unwrap(), extension: "" };
        assert_eq!(prefix(&bucket("changed/", ""), contents), "p/x/é/2026/");
        assert!(label("/aws/lambda/f").is_ok());
        for bad in [
            "",
            "..",
            "a/../b",
            ".uploads",
            "a.versions",
            "\n",
            "!{timestamp:ss}",
            &"a".repeat(256),
        ] {
            assert!(label(bad).is_err(), "{bad}");
        }
    }
}
