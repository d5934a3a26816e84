//! The characters allowed in messages. They are those of XML 1.0, because XML responses carry them.

use std::fmt;

use bytes::Bytes;

/// A forbidden character, formatted as on AWS: `#x1F`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BadCharacter(char);

impl fmt::Display for BadCharacter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "#x{:X}", u32::from(self.0))
    }
}

/// The first forbidden character in a UTF-8 string.
///
/// UTF-8 has no surrogates, so this only needs to reject control characters and the two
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
        let mut offsets = begin..begin + block.len();
        if is_plain(block) { None } else { offsets.find(is_bad) }
    })?;
    let rest = std::str::from_utf8(&text[at..]).unwrap_or("\u{fffd}");
    rest.chars().next().map(BadCharacter)
}

/// Replaces forbidden characters with U+FFFD. Code that enqueues a string without validating it
/// must call this. XML responses replace such characters, which would break the checksum.
pub fn sanitize(text: Bytes) -> Bytes {
    if bad_character(&text).is_none() {
        return text;
    }
    let is_bad = |c: char| {
        matches!(c, '\0'..='\u{1f}' | '\u{fffe}' | '\u{ffff}') && !matches!(c, '\t' | '\n' | '\r')
    };
    String::from_utf8_lossy(&text).replace(is_bad, "\u{fffd}").into()
}

/// The number of bytes checked at once. A bytewise check took 5% of a node's time under send load.
const BLOCK_BYTES: usize = 64;

/// Whether a block needs no closer check. It is branch-free so that the compiler vectorises it.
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
