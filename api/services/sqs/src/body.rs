//! Which characters a message may have: those of XML 1.0, because XML replies must carry them.

use std::fmt;

use bytes::Bytes;

/// A character that no message may have, shown as AWS shows it: `#x1F`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BadCharacter(char);

impl fmt::Display for BadCharacter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "#x{:X}", u32::from(self.0))
    }
}

/// The first character of a text in UTF-8 that no message may have.
///
/// UTF-8 has no surrogates, so what is left to reject are control characters and the two
/// non-characters U+FFFE and U+FFFF, whose UTF-8 is `EF BF BE` and `EF BF BF`.
pub fn bad_character(text: &[u8]) -> Option<BadCharacter> {
    let is_bad = |at: &usize| match text[*at] {
        b'\t' | b'\n' | b'\r' => false,
        0xef => matches!(text[*at..], [0xef, 0xbf, 0xbe | 0xbf, ..]),
        byte => byte < 0x20,
    };
    let mut blocks = text.chunks(BLOCK_BYTES).enumerate();
    let at = blocks.find_map(|(number, block)| {
        let begin = number * BLOCK_BYTES;
        let mut places = begin..begin + block.len();
        if is_plain(block) {
            None
        } else {
            places.find(is_bad)
        }
    })?;
    let rest = std::str::from_utf8(&text[at..]).unwrap_or("\u{fffd}");
    rest.chars().next().map(BadCharacter)
}

/// The text with U+FFFD for each character that no message may have. Whatever puts text into a
/// queue without rejecting it must call this: XML replies replace such characters, and the checksum
/// would no longer fit.
pub fn sanitize(text: Bytes) -> Bytes {
    if bad_character(&text).is_none() {
        return text;
    }
    let is_bad = |c: char| {
        matches!(c, '\0'..='\u{1f}' | '\u{fffe}' | '\u{ffff}') && !matches!(c, '\t' | '\n' | '\r')
    };
    String::from_utf8_lossy(&text).replace(is_bad, "\u{fffd}").into()
}

/// So many bytes are looked at together: one at a time took a twentieth of a node under sends.
const BLOCK_BYTES: usize = 64;

/// Whether there is nothing to look at more closely. Without a branch for each byte, so that the
/// compiler makes vectors of it.
fn is_plain(block: &[u8]) -> bool {
    let suspects = block.iter().map(|byte| (*byte < 0x20) | (*byte == 0xef));
    !suspects.fold(false, |any, suspect| any | suspect)
}

#[cfg(test)]
mod tests {
    use super::{BLOCK_BYTES, bad_character, sanitize};

    #[test]
    fn bad_characters_are_replaced() {
        let text = sanitize("\u{1b}é\t\r\n\0\u{ffff}\u{7f}".into());
        assert_eq!(text, "\u{fffd}é\t\r\n\u{fffd}\u{fffd}\u{7f}");
    }

    #[test]
    fn the_first_bad_character_is_found() {
        let found = |text: &str| bad_character(text.as_bytes()).map(|bad| bad.to_string());
        for good in ["", "\t\n\r ", "é\u{d7ff}\u{e000}\u{fffd}\u{10000}\u{10ffff}"] {
            assert_eq!(found(good), None, "{good:?}");
        }
        for (bad, shown) in [
            ("a\0b\u{1}", "#x0"),
            ("é\u{1f}", "#x1F"),
            ("\u{fffe}", "#xFFFE"),
            ("\u{ffff}", "#xFFFF"),
        ] {
            assert_eq!(found(bad).as_deref(), Some(shown));
            for before in 1..2 * BLOCK_BYTES {
                let text = format!("{}{bad}", "-".repeat(before));
                assert_eq!(found(&text).as_deref(), Some(shown));
            }
        }
    }
}
