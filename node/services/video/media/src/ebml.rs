//! EBML (RFC 8794), the binary format under Matroska. An element is an id, a size and a body.

use std::borrow::Cow;

pub use ids::*;

mod ids {
    pub const EBML: u32 = 0x1A45_DFA3;
    pub const DOC_TYPE: u32 = 0x4282;
    pub(crate) const VOID: u32 = 0xEC;
    pub(crate) const CRC_32: u32 = 0xBF;
    pub const SEGMENT: u32 = 0x1853_8067;
    pub(crate) const SEEK_HEAD: u32 = 0x114D_9B74;
    pub(crate) const CUES: u32 = 0x1C53_BB6B;
    pub(crate) const CHAPTERS: u32 = 0x1043_A770;
    pub(crate) const ATTACHMENTS: u32 = 0x1941_A469;

    pub(crate) const INFO: u32 = 0x1549_A966;
    pub(crate) const TIMESTAMP_SCALE: u32 = 0x2A_D7B1;

    pub(crate) const TRACKS: u32 = 0x1654_AE6B;
    pub(crate) const TRACK_ENTRY: u32 = 0xAE;
    pub(crate) const TRACK_NUMBER: u32 = 0xD7;
    pub(crate) const TRACK_TYPE: u32 = 0x83;
    pub(crate) const DEFAULT_DURATION: u32 = 0x23_E383;
    pub(crate) const CODEC_ID: u32 = 0x86;
    pub(crate) const CODEC_PRIVATE: u32 = 0x63A2;
    pub const VIDEO: u32 = 0xE0;
    pub(crate) const PIXEL_WIDTH: u32 = 0xB0;
    pub(crate) const PIXEL_HEIGHT: u32 = 0xBA;
    pub const AUDIO: u32 = 0xE1;
    pub(crate) const SAMPLING_FREQUENCY: u32 = 0xB5;
    pub(crate) const CHANNELS: u32 = 0x9F;

    pub const CLUSTER: u32 = 0x1F43_B675;
    pub const TIMESTAMP: u32 = 0xE7;
    pub(crate) const POSITION: u32 = 0xA7;
    pub(crate) const PREV_SIZE: u32 = 0xAB;
    pub const SIMPLE_BLOCK: u32 = 0xA3;
    pub(crate) const BLOCK_GROUP: u32 = 0xA0;
    pub const BLOCK: u32 = 0xA1;
    pub(crate) const REFERENCE_BLOCK: u32 = 0xFB;

    pub const TAGS: u32 = 0x1254_C367;
    pub const TAG: u32 = 0x7373;
    pub const SIMPLE_TAG: u32 = 0x67C8;
    pub const TAG_NAME: u32 = 0x45A3;
    pub const TAG_STRING: u32 = 0x4487;
}

/// The head of a Segment of unknown size, as AWS's producers write it.
pub const UNKNOWN_SEGMENT: [u8; 5] = [0x18, 0x53, 0x80, 0x67, 0xFF];

/// Bytes that are not EBML.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MalformedEbml;

/// The start of an element.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ElementHead {
    /// The id, with its length marker.
    pub id: u32,
    /// The size of the body. `None` if it is unknown.
    pub size: Option<u64>,
    /// The length of the id and the size.
    pub bytes: usize,
}

impl ElementHead {
    /// Reads the head at the start of `bytes`. `None` if it is incomplete.
    ///
    /// # Errors
    /// If the id is longer than 4 bytes, or the size is longer than 8.
    pub fn parse(bytes: &[u8]) -> Result<Option<ElementHead>, MalformedEbml> {
        if bytes.first().is_some_and(|first| *first < 0x10) {
            return Err(MalformedEbml);
        }
        let Some((id, id_bytes)) = vint(bytes) else {
            return Ok(None);
        };
        if bytes.get(id_bytes) == Some(&0) {
            return Err(MalformedEbml);
        }
        Ok(vint(&bytes[id_bytes..]).map(|(size, size_bytes)| ElementHead {
            id: id as u32 | 1 << (7 * id_bytes),
            size: (size + 1 != 1 << (7 * size_bytes)).then_some(size),
            bytes: id_bytes + size_bytes,
        }))
    }
}

/// The variable-size integer at the start of `bytes`, and its length.
pub(crate) fn vint(bytes: &[u8]) -> Option<(u64, usize)> {
    let length = bytes.first()?.leading_zeros() as usize + 1;
    Some((uint(bytes.get(..length)?)? ^ 1 << (7 * length), length))
}

/// The ids and bodies of consecutive elements. One of unknown size takes the rest. An error is the
/// last item.
pub fn children(mut bytes: &[u8]) -> impl Iterator<Item = Result<(u32, &[u8]), MalformedEbml>> {
    std::iter::from_fn(move || {
        let all = Some(std::mem::take(&mut bytes)).filter(|all| !all.is_empty())?;
        let child = ElementHead::parse(all).ok().flatten().and_then(|head| {
            let rest = &all[head.bytes..];
            let size = head.size.map_or(Ok(rest.len()), usize::try_from).ok()?;
            bytes = rest.get(size..)?;
            Some((head.id, &rest[..size]))
        });
        Some(child.ok_or(MalformedEbml))
    })
}

/// The bodies of the children with this id, up to the first error.
pub fn find_all(bytes: &[u8], id: u32) -> impl Iterator<Item = &[u8]> {
    children(bytes).flatten().filter_map(move |(other, body)| (other == id).then_some(body))
}

/// The body of the first child with this id.
pub fn find(bytes: &[u8], id: u32) -> Option<&[u8]> {
    find_all(bytes, id).next()
}

/// The value of an unsigned integer's body. `None` if it has more than 8 bytes.
pub fn uint(body: &[u8]) -> Option<u64> {
    (body.len() <= 8).then(|| body.iter().fold(0, |value, byte| value << 8 | u64::from(*byte)))
}

/// The value of a string's body, without the zeros that may pad it.
pub fn text(body: &[u8]) -> Cow<'_, str> {
    String::from_utf8_lossy(body.split(|byte| *byte == 0).next().unwrap_or_default())
}
