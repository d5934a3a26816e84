//! Converts scalar values from and to text.

use base64_simd::STANDARD as BASE64;
use chrono::{DateTime, NaiveDate, SecondsFormat};

use super::column::{HiveColumn, HiveType};
use super::times::{self, TimestampFormats};

/// Adds a value. Returns `None` if it does not fit the column's type.
pub(super) fn push(
    text: &str,
    column: &mut HiveColumn,
    timestamps: &TimestampFormats,
) -> Option<()> {
    let bits_of = |number: f64| number.is_finite().then(|| number.to_bits().into());
    let value = match column.kind {
        HiveType::Boolean if text.eq_ignore_ascii_case("true") => 1,
        HiveType::Boolean if text.eq_ignore_ascii_case("false") => 0,
        HiveType::Integer { bits } => {
            let number =
                text.parse::<i64>().ok().map(i128::from).or_else(|| Some(digits(text, 0)?.0))?;
            matches!(number >> (bits - 1), 0 | -1).then_some(number)?
        }
        HiveType::Float => bits_of(text.parse::<f32>().ok()?.into())?,
        HiveType::Double => bits_of(text.parse().ok()?)?,
        HiveType::Decimal { precision, scale } => {
            // Hive rounds halves away from zero.
            let (number, next_digit) = digits(text, scale)?;
            let sign = if text.starts_with('-') { -1 } else { 1 };
            let rounded = number.checked_add(sign * i128::from(next_digit >= 5))?;
            (rounded.unsigned_abs() < 10_u128.pow(precision.into())).then_some(rounded)?
        }
        HiveType::Date => times::days(text)?.into(),
        HiveType::Timestamp => timestamps.micros(text)?.into(),
        HiveType::String { chars_max } => {
            let cut = (text.len() > chars_max).then(|| text.char_indices().nth(chars_max));
            let end = cut.flatten().map_or(text.len(), |(end, _)| end);
            column.bytes.extend_from_slice(&text.as_bytes()[..end]);
            column.end()
        }
        HiveType::Binary => {
            BASE64.decode_append(text, &mut column.bytes).ok()?;
            column.end()
        }
        HiveType::Boolean | HiveType::Array | HiveType::Map | HiveType::Struct => return None,
    };
    column.push(Some(value));
    Some(())
}

/// A value as CSV shows it, before quoting. Returns `None` for null.
pub(super) fn text(column: &HiveColumn, row: usize) -> Option<String> {
    let value = column.value(row)?;
    let bytes = || &column.bytes[column.start(row)..value as usize];
    Some(match column.kind {
        HiveType::Boolean => (value != 0).to_string(),
        HiveType::Integer { .. } | HiveType::Decimal { scale: 0, .. } => value.to_string(),
        HiveType::Float => format!("{:?}", f64::from_bits(value as u64) as f32),
        HiveType::Double => format!("{:?}", f64::from_bits(value as u64)),
        HiveType::Decimal { scale, .. } => {
            let width = usize::from(scale) + 1 + usize::from(value < 0);
            let mut text = format!("{value:0width$}");
            text.insert(text.len() - usize::from(scale), '.');
            text
        }
        HiveType::Date => NaiveDate::from_epoch_days(value as i32)?.to_string(),
        HiveType::Timestamp => DateTime::from_timestamp_micros(value as i64)?
            .to_rfc3339_opts(SecondsFormat::AutoSi, true),
        HiveType::String { .. } => String::from_utf8_lossy(bytes()).into_owned(),
        HiveType::Binary => BASE64.encode_to_string(bytes()),
        HiveType::Array | HiveType::Map | HiveType::Struct => return None,
    })
}

/// The integer part of a number times 10 to the power of `scale`, and the first digit after it.
fn digits(text: &str, scale: u8) -> Option<(i128, u8)> {
    let (sign, text) = text.strip_prefix('-').map_or((1, text), |rest| (-1, rest));
    let (mantissa, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let mut digits = whole.bytes().chain(fraction.bytes()).map(|digit| digit.wrapping_sub(b'0'));
    let exponent: i16 = exponent.parse().ok()?;
    if whole.is_empty() || exponent > 308 || digits.clone().any(|digit| digit > 9) {
        return None;
    }
    let length = whole.len() as i64 + i64::from(exponent) + i64::from(scale);
    let mut number: i128 = 0;
    for _ in 0..length {
        number = number.checked_mul(10)?.checked_add(digits.next().unwrap_or(0).into())?;
    }
    Some((sign * number, digits.next().filter(|_| length >= 0).unwrap_or(0)))
}
