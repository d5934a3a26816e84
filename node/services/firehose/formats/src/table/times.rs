//! Reads dates and timestamps. A time without an offset is in UTC.

use std::ops::Range;

use chrono::format::{Item, Parsed, StrftimeItems};
use chrono::{DateTime, Datelike, NaiveDate, NaiveDateTime};

/// The years 1 to 9999, in microseconds since the epoch. Many readers fail on others.
const MICROS: Range<i64> = -62_135_596_800_000_000..253_402_300_800_000_000;
/// OpenX reads a number with at least 13 digits as milliseconds.
const MILLIS_MIN: f64 = 1e12;
const FORMATS_MAX: usize = 32;

/// The timestamp formats of a deserializer.
pub(super) enum TimestampFormats {
    OpenX,
    Hive { millis: bool, patterns: Vec<Vec<Item<'static>>> },
}

impl TimestampFormats {
    /// Parses `TimestampFormats`. The SQL format is always accepted.
    pub(super) fn hive(formats: &[String]) -> Result<TimestampFormats, String> {
        if formats.len() > FORMATS_MAX {
            return Err(format!("TimestampFormats has more than {FORMATS_MAX} entries."));
        }
        let millis = formats.iter().any(|format| format == "millis");
        let patterns = formats.iter().map(String::as_str).filter(|format| *format != "millis");
        let patterns = patterns.chain(["yyyy-MM-dd HH:mm:ss.S"]).map(|pattern| {
            joda(pattern).ok_or_else(|| format!("The timestamp format {pattern} is not supported."))
        });
        Ok(TimestampFormats::Hive { millis, patterns: patterns.collect::<Result<_, _>>()? })
    }

    /// Microseconds since the epoch.
    pub(super) fn micros(&self, text: &str) -> Option<i64> {
        let micros = match self {
            TimestampFormats::OpenX if text.contains(':') => {
                let sql = NaiveDateTime::parse_from_str(text, "%Y-%m-%d %H:%M:%S%.f");
                let time = (sql.map(|time| time.and_utc().fixed_offset()))
                    .or_else(|_| DateTime::parse_from_rfc3339(text))
                    .or_else(|_| DateTime::parse_from_rfc3339(&format!("{text}Z")));
                time.ok()?.timestamp_micros()
            }
            TimestampFormats::OpenX => {
                let number = text.parse::<f64>().ok().filter(|number| number.is_finite())?;
                let unit = if number.abs() >= MILLIS_MIN { 1_000 } else { 1_000_000 };
                let whole = (number.trunc() as i64).checked_mul(unit)?;
                whole.checked_add((number.fract() * unit as f64).round() as i64)?
            }
            TimestampFormats::Hive { millis, patterns } => {
                let number = || text.parse::<i64>().ok().filter(|_| *millis)?.checked_mul(1_000);
                patterns.iter().find_map(|items| by_pattern(text, items)).or_else(number)?
            }
        };
        MICROS.contains(&micros).then_some(micros)
    }
}

/// The days since the epoch of `yyyy-MM-dd`. A time after the date is ignored.
pub(super) fn days(text: &str) -> Option<i32> {
    let date: NaiveDate = text.split([' ', 'T']).next()?.parse().ok()?;
    (1..=9_999).contains(&date.year()).then(|| date.to_epoch_days())
}

fn by_pattern(text: &str, items: &[Item]) -> Option<i64> {
    let mut parsed = Parsed::new();
    chrono::format::parse(&mut parsed, text, items.iter()).ok()?;
    // These are defaults: a field that the text has set does not change.
    let _ = (parsed.set_month(1), parsed.set_day(1), parsed.set_offset(0));
    let _ = (parsed.set_ampm(false), parsed.set_hour12(12), parsed.set_minute(0));
    Some(parsed.to_datetime().ok()?.timestamp_micros())
}

/// Translates a Joda-Time pattern. It must have a year.
fn joda(pattern: &str) -> Option<Vec<Item<'static>>> {
    let mut format = String::new();
    let mut is_quoted = false;
    let letters: Vec<char> = pattern.chars().collect();
    for run in letters.chunk_by(|a, b| a == b) {
        let literal = run.iter().collect::<String>().replace('%', "%%");
        let item = match (run[0], run.len()) {
            ('\'', count) => {
                is_quoted ^= count % 2 == 1;
                &literal[..count / 2]
            }
            (letter, _) if is_quoted || !letter.is_ascii_alphabetic() => &literal,
            ('y' | 'Y', 2) => "%y",
            ('y' | 'Y', _) => "%Y",
            ('M', ..3) => "%m",
            ('M', _) => "%B",
            ('d', _) => "%d",
            ('E', _) => "%A",
            ('H', _) => "%H",
            ('h', _) => "%I",
            ('a', _) => "%p",
            ('m', _) => "%M",
            ('s', _) => "%S",
            ('S', _) if format.ends_with('.') => format.pop().map(|_| "%.f")?,
            ('S', 3) => "%3f",
            ('Z', ..3) => "%#z",
            _ => return None,
        };
        format.push_str(item);
    }
    let is_complete = !is_quoted && format.to_lowercase().contains("%y");
    StrftimeItems::new(&format).parse_to_owned().ok().filter(|_| is_complete)
}
