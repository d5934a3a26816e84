//! Minimal DER parsing (tag, length, content), enough to check the format of keys and certificates.

/// A list of elements.
pub(super) const SEQUENCE: u8 = 0x30;

/// One element.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct DerElement<'a> {
    pub(super) tag: u8,
    pub(super) content: &'a [u8],
}

/// The elements of a content, up to the first one that is cut short.
pub(super) fn elements(content: &[u8]) -> impl Iterator<Item = DerElement<'_>> {
    let mut rest = content;
    std::iter::from_fn(move || {
        let (element, behind) = split(rest)?;
        rest = behind;
        Some(element)
    })
}

/// Whether bytes are one sequence and nothing else, as every key and certificate is.
pub(super) fn is_whole(der: &[u8]) -> bool {
    split(der).is_some_and(|(element, rest)| element.tag == SEQUENCE && rest.is_empty())
}

fn split(der: &[u8]) -> Option<(DerElement<'_>, &[u8])> {
    let [tag, short, rest @ ..] = der else {
        return None;
    };
    // A long length says first how many bytes it has.
    let (length, rest) = match usize::from(*short) {
        length @ 0..0x80 => (length, rest),
        long => {
            let (length, rest) = rest.split_at_checked(long - 0x80)?;
            let is_length = (1..=4).contains(&length.len());
            let add = |sum: usize, byte: &u8| sum << 8 | usize::from(*byte);
            (is_length.then(|| length.iter().fold(0, add))?, rest)
        }
    };
    let (content, rest) = rest.split_at_checked(length)?;
    Some((DerElement { tag: *tag, content }, rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_element_has_the_length_that_it_says() {
        let long = [&[SEQUENCE, 0x81, 0x80][..], &[0; 128]].concat();
        assert!(is_whole(&long));
        assert!(is_whole(&[SEQUENCE, 2, 5, 0]));
        for broken in [
            &[][..],
            &[SEQUENCE],
            &[SEQUENCE, 1],
            &[SEQUENCE, 0, 0],
            &[SEQUENCE, 0x80],
            &[SEQUENCE, 0x85, 0, 0, 0, 0, 0],
            &[4, 0],
            &long[..100],
        ] {
            assert!(!is_whole(broken), "{broken:?}");
        }
        let tags: Vec<u8> = elements(&[2, 1, 7, 5, 0, 4, 9]).map(|element| element.tag).collect();
        assert_eq!(tags, [2, 5]);
    }
}
