//! The two framings of H.264 and H.265. In MP4 and Matroska each NAL unit follows its length. Some
//! producers send the start codes of Annex B instead.

const START_CODE: [u8; 3] = [0, 0, 1];

/// Whether `frame` consists of units with lengths of 4 bytes.
pub(crate) fn has_lengths(mut frame: &[u8]) -> bool {
    while let Some((length, rest)) = frame.split_first_chunk() {
        match rest.get(u32::from_be_bytes(*length) as usize..) {
            Some(rest) => frame = rest,
            None => return false,
        }
    }
    frame.is_empty()
}

/// The units of `bytes`, if it begins with a start code. No unit is empty.
pub(crate) fn annex_b(bytes: &[u8]) -> Option<impl Iterator<Item = &[u8]>> {
    let first = bytes.strip_prefix(&START_CODE).or(bytes.strip_prefix(&[0, 0, 0, 1]))?;
    let mut rest = Some(first);
    let padded = std::iter::from_fn(move || {
        let all = rest?;
        let end = all.windows(START_CODE.len()).position(|window| window == START_CODE);
        rest = end.map(|end| &all[end + START_CODE.len()..]);
        Some(&all[..end.unwrap_or(all.len())])
    });
    Some(padded.filter_map(|unit| Some(&unit[..=unit.iter().rposition(|byte| *byte != 0)?])))
}

pub(crate) fn with_lengths<'a>(units: impl Iterator<Item = &'a [u8]>) -> Vec<u8> {
    let mut frame = Vec::new();
    for unit in units {
        frame.extend((unit.len() as u32).to_be_bytes());
        frame.extend_from_slice(unit);
    }
    frame
}
