//! Numbers: decimal, with up to 38 digits, compared and added exactly.

use std::cmp::Ordering;
use std::fmt;

use api_wire::error::ApiError;

use crate::errors::{self, invalid};

/// Significant digits that a number may have.
const DIGITS_MAX: usize = 38;
/// The greatest number is below 10 to this power.
const EXPONENT_MAX: i64 = 126;
/// The least positive number is 10 to the power before this one.
const EXPONENT_MIN: i64 = -129;
/// No number needs a longer string. One with thousands of zeros is rejected.
const TEXT_BYTES_MAX: usize = 512;

/// A number. Equal ones are the same, however they were written.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct DecimalNumber {
    is_negative: bool,
    /// The digits without leading and trailing zeros. Empty if the number is 0.
    digits: Vec<u8>,
    /// The position of the decimal point: the number is `0.<digits>` times 10 to this power.
    exponent: i64,
}

impl DecimalNumber {
    /// Reads a number such as `-12`, `0.5` or `1.5E+10`.
    ///
    /// # Errors
    /// `ValidationException` if the string is not a number, or the number is out of range.
    pub(crate) fn parse(text: &str) -> Result<DecimalNumber, ApiError> {
        let none =
            || invalid(format!("The parameter cannot be converted to a numeric value: {text}"));
        if text.len() > TEXT_BYTES_MAX {
            return Err(errors::too_many_digits());
        }
        let (mantissa, exponent) = match text.split_once(['e', 'E']) {
            Some((mantissa, exponent)) => (mantissa, exponent.parse().map_err(|_| none())?),
            None => (text, 0_i32),
        };
        let is_negative = mantissa.starts_with('-');
        let mantissa = mantissa.strip_prefix(['-', '+']).unwrap_or(mantissa);
        let (whole, part) = mantissa.split_once('.').unwrap_or((mantissa, ""));
        let digits = || whole.bytes().chain(part.bytes());
        if digits().next().is_none() || !digits().all(|digit| digit.is_ascii_digit()) {
            return Err(none());
        }
        let point = i64::from(exponent) + whole.len() as i64;
        let digits = digits().map(|digit| digit - b'0').collect();
        DecimalNumber::of(is_negative, digits, point)
    }

    /// The number with these digits, which may begin and end with zeros.
    fn of(
        is_negative: bool,
        mut digits: Vec<u8>,
        exponent: i64,
    ) -> Result<DecimalNumber, ApiError> {
        while digits.last() == Some(&0) {
            digits.pop();
        }
        let zeros = digits.iter().take_while(|digit| **digit == 0).count();
        digits.drain(..zeros);
        if digits.is_empty() {
            return Ok(DecimalNumber::default());
        }
        let exponent = exponent - zeros as i64;
        if digits.len() > DIGITS_MAX {
            return Err(errors::too_many_digits());
        }
        if exponent > EXPONENT_MAX {
            return Err(invalid(
                "Number overflow. Attempting to store a number with magnitude larger than supported range",
            ));
        }
        if exponent < EXPONENT_MIN {
            return Err(invalid(
                "Number underflow. Attempting to store a number with magnitude smaller than supported range",
            ));
        }
        Ok(DecimalNumber { is_negative, digits, exponent })
    }

    /// The sum of two numbers.
    ///
    /// # Errors
    /// `ValidationException` if it has too many digits, or is out of range.
    pub(crate) fn plus(&self, other: &DecimalNumber) -> Result<DecimalNumber, ApiError> {
        if self.digits.is_empty() || other.digits.is_empty() {
            let both = [self, other];
            let sum = both.into_iter().find(|number| !number.digits.is_empty());
            return Ok(sum.cloned().unwrap_or_default());
        }
        let (greater, less) = match self.compare_magnitude(other) {
            Ordering::Less => (other, self),
            _ => (self, other),
        };
        // One extra digit for the carry.
        let point = greater.exponent + 1;
        let end = |number: &DecimalNumber| number.exponent - number.digits.len() as i64;
        let len = (point - end(greater).min(end(less))) as usize;
        let mut sum = greater.padded(point, len);
        let sign = if greater.is_negative == less.is_negative { 1 } else { -1 };
        let mut carried = 0;
        for (digit, other) in sum.iter_mut().zip(less.padded(point, len)).rev() {
            let whole = *digit as i8 + sign * other as i8 + carried;
            carried = whole.div_euclid(10);
            *digit = whole.rem_euclid(10) as u8;
        }
        DecimalNumber::of(greater.is_negative, sum, point)
    }

    /// The difference of two numbers.
    ///
    /// # Errors
    /// As for [`DecimalNumber::plus`].
    pub(crate) fn minus(&self, other: &DecimalNumber) -> Result<DecimalNumber, ApiError> {
        let is_negative = !other.is_negative && !other.digits.is_empty();
        self.plus(&DecimalNumber { is_negative, ..other.clone() })
    }

    /// The digits padded with zeros to `len`, aligned to the exponent `point`.
    fn padded(&self, point: i64, len: usize) -> Vec<u8> {
        let mut digits = vec![0; (point - self.exponent) as usize];
        digits.extend(&self.digits);
        digits.resize(len, 0);
        digits
    }

    fn compare_magnitude(&self, other: &DecimalNumber) -> Ordering {
        let exponent = |number: &DecimalNumber| {
            if number.digits.is_empty() { i64::MIN } else { number.exponent }
        };
        let order = exponent(self).cmp(&exponent(other));
        order.then_with(|| self.digits.cmp(&other.digits))
    }

    /// Its contribution to an item's size.
    pub(super) fn bytes(&self) -> usize {
        self.digits.len().div_ceil(2) + 1 + usize::from(self.is_negative)
    }

    /// A number of seconds since the Unix epoch, if it is one.
    pub(crate) fn as_seconds(&self) -> Option<u64> {
        let text = self.to_string();
        let whole = text.split('.').next()?;
        whole.parse().ok()
    }
}

impl Ord for DecimalNumber {
    fn cmp(&self, other: &DecimalNumber) -> Ordering {
        match (self.is_negative, other.is_negative) {
            (false, true) => Ordering::Greater,
            (true, false) => Ordering::Less,
            (false, false) => self.compare_magnitude(other),
            (true, true) => other.compare_magnitude(self),
        }
    }
}

impl PartialOrd for DecimalNumber {
    fn partial_cmp(&self, other: &DecimalNumber) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl fmt::Display for DecimalNumber {
    /// Without an exponent, as DynamoDB shows numbers.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.digits.is_empty() {
            return f.write_str("0");
        }
        if self.is_negative {
            f.write_str("-")?;
        }
        let digits: String = self.digits.iter().map(|digit| (digit + b'0') as char).collect();
        match usize::try_from(self.exponent) {
            Ok(0) => write!(f, "0.{digits}"),
            Ok(whole) if whole >= digits.len() => write!(f, "{digits:0<whole$}"),
            Ok(whole) => write!(f, "{}.{}", &digits[..whole], &digits[whole..]),
            Err(_) => write!(f, "0.{}{digits}", "0".repeat(self.exponent.unsigned_abs() as usize)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn number(text: &str) -> DecimalNumber {
        DecimalNumber::parse(text).unwrap()
    }

    #[test]
    fn a_number_has_one_text() {
        for (text, shown) in [
            ("0", "0"),
            ("-0", "0"),
            ("007", "7"),
            ("-1.50", "-1.5"),
            (".5", "0.5"),
            ("5.", "5"),
            ("1e3", "1000"),
            ("1.25E+1", "12.5"),
            ("125e-5", "0.00125"),
            ("12345678901234567890123456789012345678", "12345678901234567890123456789012345678"),
        ] {
            assert_eq!(number(text).to_string(), shown, "{text}");
            assert_eq!(number(shown), number(text));
        }
        assert_eq!(number("1e125").to_string().len(), 126);
        assert_eq!(number("1e-130").to_string().len(), 132);
    }

    #[test]
    fn what_is_no_number_or_too_great_is_rejected() {
        for (text, message) in [
            ("", "numeric value: "),
            ("abc", "numeric value: abc"),
            ("1 ", "numeric value: 1 "),
            ("--1", "numeric value: --1"),
            ("1e", "numeric value: 1e"),
            (".", "numeric value: ."),
            ("1e126", "overflow"),
            ("-1e126", "overflow"),
            ("1e-131", "underflow"),
            ("1e2147483647", "overflow"),
            ("123456789012345678901234567890123456789", "38 significant digits"),
        ] {
            let error = DecimalNumber::parse(text).unwrap_err();
            assert!(error.message().contains(message), "{text}: {error}");
        }
        let zeros = "0".repeat(600);
        assert!(DecimalNumber::parse(&zeros).is_err());
    }

    #[test]
    fn numbers_are_compared_by_value() {
        let order =
            ["-1e10", "-20", "-3", "-0.5", "0", "0.05", "0.5", "0.51", "3", "20", "100", "1e10"];
        for (at, left) in order.iter().enumerate() {
            for (other_at, right) in order.iter().enumerate() {
                assert_eq!(number(left).cmp(&number(right)), at.cmp(&other_at), "{left} {right}");
            }
        }
    }

    #[test]
    fn sums_are_exact() {
        let nines = "99999999999999999999999999999999999999";
        for (left, right, sum, difference) in [
            ("1", "1", "2", "0"),
            ("999", "1", "1000", "998"),
            ("0.1", "0.2", "0.3", "-0.1"),
            ("-5", "7.25", "2.25", "-12.25"),
            ("0", "-3", "-3", "3"),
            ("4", "0", "4", "4"),
            (nines, "1", "1e38", "99999999999999999999999999999999999998"),
        ] {
            let (left, right) = (number(left), number(right));
            assert_eq!(left.plus(&right).unwrap(), number(sum));
            assert_eq!(left.minus(&right).unwrap(), number(difference));
        }
        assert!(number("1e50").plus(&number("1")).is_err());
        assert!(number("9e125").plus(&number("9e125")).is_err());
    }

    #[test]
    fn seconds_are_whole_and_positive() {
        for (text, seconds) in [("12", Some(12)), ("12.9", Some(12)), ("-1", None), ("1e30", None)]
        {
            assert_eq!(number(text).as_seconds(), seconds);
        }
    }
}
