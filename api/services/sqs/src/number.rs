//! Numeric message attributes.
//!
//! AWS returns them in plain notation without redundant zeros: `1e3` as `1000`, `1.50` as `1.5`.
//! The digest in the send response still covers the original value.

/// A number with a greater exponent stays as it came: written out, it would be long and all zeros.
const EXPONENT_MAX: u32 = 400;

/// Whether a string is a decimal number, perhaps with a fraction and an exponent.
pub fn is_number(text: &str) -> bool {
    let spelled =
        text.bytes().all(|b| b.is_ascii_digit() || matches!(b, b'+' | b'-' | b'.' | b'e' | b'E'));
    spelled && text.parse::<f64>().is_ok_and(f64::is_finite)
}

/// The number of digits, excluding leading zeros and the exponent.
pub fn digits(number: &str) -> usize {
    let number = number.split(['e', 'E']).next().unwrap_or_default();
    let digits = number.bytes().filter(u8::is_ascii_digit);
    digits.skip_while(|&digit| digit == b'0').count()
}

/// The power of ten that the first digit of a number stands for: 2 for 100, and 0 for 0. `None` if
/// the string is not a number.
pub fn scale(number: &str) -> Option<i64> {
    let (mantissa, exponent) = number.split_once(['e', 'E']).unwrap_or((number, "0"));
    if !is_number(mantissa) {
        return None;
    }
    let exponent: i64 = exponent.parse().ok()?;
    let mantissa = mantissa.trim_start_matches(['+', '-']);
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let digits = whole.bytes().chain(fraction.bytes());
    let Some(zeros) = digits.clone().position(|digit| digit != b'0') else {
        return Some(0);
    };
    Some(exponent.saturating_add(whole.len() as i64 - zeros as i64 - 1))
}

/// A number in plain notation.
pub(super) fn plain(number: &str) -> String {
    let (mantissa, exponent) = number.split_once(['e', 'E']).unwrap_or((number, "0"));
    let is_small = |exponent: &i32| exponent.unsigned_abs() <= EXPONENT_MAX;
    let Some(exponent) = exponent.parse().ok().filter(is_small) else {
        return number.to_owned();
    };
    let sign = if mantissa.starts_with('-') { "-" } else { "" };
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let whole = whole.trim_start_matches(['+', '-']);
    let digits = format!("{whole}{fraction}");
    // The position of the decimal point, counted from the first digit.
    let point = whole.len() as i64 + i64::from(exponent);
    let kept = digits.trim_start_matches('0');
    let point = point - (digits.len() - kept.len()) as i64;
    let kept = kept.trim_end_matches('0');
    if kept.is_empty() {
        return "0".to_owned();
    }
    let zeros = |count: i64| "0".repeat(usize::try_from(count).unwrap_or(0));
    let length = kept.len() as i64;
    if point <= 0 {
        format!("{sign}0.{}{kept}", zeros(-point))
    } else if point >= length {
        format!("{sign}{kept}{}", zeros(point - length))
    } else {
        let (whole, fraction) = kept.split_at(point as usize);
        format!("{sign}{whole}.{fraction}")
    }
}

#[cfg(test)]
mod tests {
    use super::{plain, scale};

    #[test]
    fn the_first_digit_says_how_great_a_number_is() {
        for (number, expected) in [
            ("1", Some(0)),
            ("-100", Some(2)),
            ("0.05", Some(-2)),
            ("12.5e3", Some(4)),
            ("0e9", Some(0)),
            ("1e127", Some(127)),
            ("1e-129", Some(-129)),
            ("1e99999999999999999999", None),
            ("1e", None),
            ("x", None),
            ("", None),
        ] {
            assert_eq!(scale(number), expected, "{number}");
        }
    }

    #[test]
    fn numbers_come_back_in_plain_notation() {
        // The first rows were recorded on AWS.
        for (sent, back) in [
            ("1.50", "1.5"),
            ("3.0", "3"),
            ("-0.50", "-0.5"),
            ("0.000", "0"),
            (".5", "0.5"),
            ("100", "100"),
            ("1e3", "1000"),
            ("0.000001", "0.000001"),
            ("-12.5", "-12.5"),
            ("+007", "7"),
            ("12.", "12"),
            ("1.25E-3", "0.00125"),
            ("12.345e1", "123.45"),
            ("1e-2147483648", "1e-2147483648"),
            ("-0", "0"),
            ("1e-999999999", "1e-999999999"),
            ("1e99999999999", "1e99999999999"),
        ] {
            assert_eq!(plain(sent), back, "{sent}");
        }
    }
}
