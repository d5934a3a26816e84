//! Lenient base64 decoding of requests, as on AWS. Characters outside both alphabets are skipped,
//! so line breaks and missing padding are harmless. Leftover bits are dropped. No input is
//! rejected; fewer than two digits decode to nothing.

use base64::Engine;
use base64::alphabet::STANDARD;
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};

const LENIENT: GeneralPurpose = GeneralPurpose::new(
    &STANDARD,
    GeneralPurposeConfig::new()
        .with_decode_allow_trailing_bits(true)
        .with_decode_padding_mode(DecodePaddingMode::Indifferent),
);

/// Decodes a base64 string.
pub fn decode(text: &str) -> Vec<u8> {
    // Fast path for the standard encoding that SDKs write.
    if let Ok(bytes) = base64_simd::STANDARD.decode_to_vec(text) {
        return bytes;
    }
    let mut digits: Vec<u8> = text.bytes().take_while(|&b| b != b'=').filter_map(digit).collect();
    if digits.len() % 4 == 1 {
        digits.pop();
    }
    LENIENT.decode(digits).expect("digits of the alphabet, and not one too many, are base64")
}

fn digit(byte: u8) -> Option<u8> {
    match byte {
        b'-' => Some(b'+'),
        b'_' => Some(b'/'),
        b'+' | b'/' => Some(byte),
        _ => byte.is_ascii_alphanumeric().then_some(byte),
    }
}

#[cfg(test)]
mod tests {
    use super::decode;

    #[test]
    fn texts_are_read_as_aws_reads_them() {
        for (text, bytes) in [
            ("aGVsbG8=", &b"hello"[..]),
            ("aGVsbG8", b"hello"),
            ("aGVs\r\nbG8=\r\n", b"hello"),
            ("aGVsbG9=", b"hello"),
            ("aGVsbG8==", b"hello"),
            ("-_8=", &[0xfb, 0xff]),
            ("123", &[0xd7, 0x6d]),
            ("1", b""),
            ("", b""),
            ("aGVsb", b"hel"),
        ] {
            assert_eq!(decode(text), bytes, "{text:?}");
        }
    }
}
