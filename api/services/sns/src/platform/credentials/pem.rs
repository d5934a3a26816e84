//! PEM: keys and certificates as base64 between two label lines.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

use super::der;

const LINE_LENGTH: usize = 64;

/// The first block of one of these kinds, such as `PRIVATE KEY`, in canonical form. Surrounding
/// text is ignored, because keychain exports contain comments and other blocks.
pub(super) fn block(text: &str, kinds: &[&str]) -> Option<String> {
    kinds.iter().find_map(|kind| {
        let (begin, end) = (format!("-----BEGIN {kind}-----"), format!("-----END {kind}-----"));
        let (_, rest) = text.split_once(&begin)?;
        let (content, _) = rest.split_once(&end)?;
        let content: String = content.split_whitespace().collect();
        let whole = STANDARD.decode(&content).is_ok_and(|der| der::is_whole(&der));
        whole.then(|| format!("{begin}\n{}{end}\n", lines(&content)))
    })
}

/// The bytes of a canonical block.
pub(super) fn decode(block: &str) -> Option<Vec<u8>> {
    let lines = block.lines().filter(|line| !line.starts_with('-'));
    STANDARD.decode(lines.collect::<String>()).ok()
}

fn lines(base64: &str) -> String {
    let mut lines = String::with_capacity(base64.len() + base64.len() / LINE_LENGTH + 1);
    for (at, c) in base64.chars().enumerate() {
        if at > 0 && at % LINE_LENGTH == 0 {
            lines.push('\n');
        }
        lines.push(c);
    }
    lines.push('\n');
    lines
}

#[cfg(test)]
mod tests {
    use super::super::examples::{CERTIFICATE, KEY};
    use super::*;

    #[test]
    fn a_block_survives_lost_lines_and_remarks() {
        let kinds = ["PRIVATE KEY"];
        assert_eq!(block(KEY, &kinds).as_deref(), Some(KEY));
        let flat = KEY.replace('\n', " ");
        assert_eq!(block(&flat, &kinds).as_deref(), Some(KEY));
        let export = format!("Bag Attributes\n{CERTIFICATE}Key Attributes\n{KEY}");
        assert_eq!(block(&export, &kinds).as_deref(), Some(KEY));
    }

    #[test]
    fn half_a_key_is_none() {
        let kinds = ["PRIVATE KEY"];
        let lines: Vec<&str> = KEY.lines().collect();
        let half = [lines[0], lines[1], lines[lines.len() - 1]].join("\n");
        assert_eq!(block(&half, &kinds), None);
        assert_eq!(block(&lines[..3].join("\n"), &kinds), None);
        assert_eq!(block(&KEY.replace('M', "?"), &kinds), None);
        assert_eq!(block(CERTIFICATE, &kinds), None);
    }
}
