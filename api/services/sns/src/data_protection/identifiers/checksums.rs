//! Checksums and other rules that distinguish real identifiers from similar numbers.

/// The digits of a value; what separates them does not count.
pub(super) fn digits(value: &[u8]) -> Vec<u32> {
    let digits = value.iter().filter(|byte| byte.is_ascii_digit());
    digits.map(|byte| u32::from(byte - b'0')).collect()
}

/// Its letters and digits, in upper case.
pub(super) fn letters_and_digits(value: &[u8]) -> Vec<u8> {
    let parts = value.iter().filter(|byte| byte.is_ascii_alphanumeric());
    parts.map(u8::to_ascii_uppercase).collect()
}

/// A number of decimal digits.
pub(super) fn number(digits: &[u32]) -> u64 {
    digits.iter().fold(0, |number, digit| number * 10 + u64::from(*digit))
}

/// The Luhn check, used by credit cards and Canadian social insurance numbers.
pub(super) fn luhn(value: &[u8]) -> bool {
    is_luhn(&digits(value))
}

pub(super) fn is_luhn(digits: &[u32]) -> bool {
    let doubled = |digit: u32| if digit > 4 { 2 * digit - 9 } else { 2 * digit };
    let digits = digits.iter().rev().enumerate();
    let sum: u32 =
        digits.map(|(place, digit)| if place % 2 == 1 { doubled(*digit) } else { *digit }).sum();
    sum.is_multiple_of(10)
}

/// ISO 7064, mod 97-10: an IBAN.
pub(super) fn iban(value: &[u8]) -> bool {
    let value = letters_and_digits(value);
    let (head, account) = value.split_at(4.min(value.len()));
    let rest = account.iter().chain(head).fold(0, |rest, byte| match byte {
        b'0'..=b'9' => (rest * 10 + u32::from(byte - b'0')) % 97,
        letter => (rest * 100 + u32::from(letter - b'A') + 10) % 97,
    });
    rest == 1
}

/// The weighted sum of digits.
pub(super) fn weighted(digits: &[u32], weights: impl IntoIterator<Item = u32>) -> u32 {
    digits.iter().zip(weights).map(|(digit, weight)| digit * weight).sum()
}

/// Whether one digit is repeated all along, which most checksums let pass.
pub(super) fn is_uniform(digits: &[u32]) -> bool {
    digits.windows(2).all(|pair| pair[0] == pair[1])
}

/// Whether a value has at least four digits, which rules out ordinary words.
pub(super) fn four_digits(value: &[u8]) -> bool {
    digits(value).len() >= 4
}
