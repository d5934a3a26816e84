//! Writes Matroska for streaming: a header, then clusters and tags. Timecodes are milliseconds.

use crate::ebml::*;

const DOC_TYPE_VERSION: u32 = 0x4287;
const DOC_TYPE_READ_VERSION: u32 = 0x4285;
const MUXING_APP: u32 = 0x4D80;
const WRITING_APP: u32 = 0x5741;
const TRACK_UID: u32 = 0x73C5;

/// The formats of G.711 in the codec data of `A_MS/ACM`.
pub const A_LAW: u8 = 6;
pub const MU_LAW: u8 = 7;

/// A track of a header.
#[derive(Clone, Debug)]
pub struct HeaderTrack {
    /// Matroska's name of the codec, such as `V_MPEG4/ISO/AVC`.
    pub codec_id: &'static str,
    /// The decoder's configuration.
    pub codec_private: Vec<u8>,
    /// Video or audio.
    pub kind: TrackKind,
}

/// The format of a track's frames.
#[derive(Clone, Copy, Debug)]
pub enum TrackKind {
    Video { width: u32, height: u32 },
    Audio { sample_rate: u32, channels: u16 },
}

/// A frame in a cluster.
#[derive(Clone, Copy, Debug)]
pub struct ClusterBlock<'a> {
    /// The track's number, from 1 to 126.
    pub track: u8,
    /// The presentation time, from the cluster's timecode.
    pub offset: i16,
    /// Whether decoding can start here.
    pub is_key: bool,
    /// The encoded frame.
    pub data: &'a [u8],
}

/// Everything before the first cluster. Tracks are numbered from 1. The Segment's size is unknown.
pub fn header(tracks: &[HeaderTrack]) -> Vec<u8> {
    let document = [
        element(DOC_TYPE, b"matroska"),
        number(DOC_TYPE_VERSION, 2),
        number(DOC_TYPE_READ_VERSION, 2),
    ];
    let info = [
        number(TIMESTAMP_SCALE, 1_000_000),
        element(MUXING_APP, b"millrace"),
        element(WRITING_APP, b"millrace"),
    ];
    let tracks = parent(TRACKS, (1..).zip(tracks).map(track_entry));
    [parent(EBML, document), UNKNOWN_SEGMENT.to_vec(), parent(INFO, info), tracks].concat()
}

/// The codec data of G.711, which is a WAVEFORMATEX.
pub fn wave_format(format: u8, sample_rate: u32, channels: u16) -> Vec<u8> {
    let rates = [sample_rate, sample_rate.saturating_mul(channels.into())].map(u32::to_le_bytes);
    let channels = channels.to_le_bytes();
    // A block has a byte for each channel, a sample has 8 bits, and no extra bytes follow.
    [&[format, 0][..], &channels, rates.as_flattened(), &channels, &[8, 0, 0, 0]].concat()
}

/// A cluster of known size. The blocks are in decoding order.
pub fn cluster(timecode: u64, blocks: &[ClusterBlock<'_>]) -> Vec<u8> {
    let mut body = number(TIMESTAMP, timecode);
    for block in blocks {
        let [high, low] = block.offset.to_be_bytes();
        body.extend(head(SIMPLE_BLOCK, 4 + block.data.len()));
        body.extend([0x80 | block.track, high, low, u8::from(block.is_key) << 7]);
        body.extend(block.data);
    }
    element(CLUSTER, &body)
}

/// Names and values as AWS writes them: in one Tag without Targets.
pub fn tags(tags: &[(&str, &str)]) -> Vec<u8> {
    let simple = tags.iter().map(|(name, value)| {
        let texts = [(TAG_NAME, name), (TAG_STRING, value)];
        parent(SIMPLE_TAG, texts.map(|(id, text)| element(id, text.as_bytes())))
    });
    element(TAGS, &parent(TAG, simple))
}

/// Any element of known size.
pub fn element(id: u32, body: &[u8]) -> Vec<u8> {
    [&head(id, body.len()), body].concat()
}

fn track_entry((position, track): (u64, &HeaderTrack)) -> Vec<u8> {
    let (kind, format) = match track.kind {
        TrackKind::Video { width, height } => {
            let sides = [number(PIXEL_WIDTH, width.into()), number(PIXEL_HEIGHT, height.into())];
            (1, parent(VIDEO, sides))
        }
        TrackKind::Audio { sample_rate, channels } => {
            let rate = element(SAMPLING_FREQUENCY, &f64::from(sample_rate).to_be_bytes());
            (2, parent(AUDIO, [rate, number(CHANNELS, channels.into())]))
        }
    };
    let members = [
        number(TRACK_NUMBER, position),
        number(TRACK_UID, position),
        number(TRACK_TYPE, kind),
        element(CODEC_ID, track.codec_id.as_bytes()),
        element(CODEC_PRIVATE, &track.codec_private),
        format,
    ];
    parent(TRACK_ENTRY, members)
}

fn parent(id: u32, children: impl IntoIterator<Item = Vec<u8>>) -> Vec<u8> {
    element(id, &Vec::from_iter(children).concat())
}

fn number(id: u32, value: u64) -> Vec<u8> {
    element(id, &shortest(value))
}

fn head(id: u32, size: usize) -> Vec<u8> {
    // A size of all ones would mean "unknown".
    let length = (size as u64 + 1).ilog2() / 7 + 1;
    [shortest(id.into()), shortest(size as u64 | 1 << (7 * length))].concat()
}

fn shortest(value: u64) -> Vec<u8> {
    value.to_be_bytes()[(value | 1).leading_zeros() as usize / 8..].to_vec()
}

#[test]
fn sizes_at_the_border_of_a_length_stay_known() {
    for (size, bytes) in [(0, 2), (126, 2), (127, 3), (16_382, 3), (16_383, 4)] {
        let read = ElementHead::parse(&head(VOID, size)).unwrap().unwrap();
        assert_eq!((read.id, read.size, read.bytes), (VOID, Some(size as u64), bytes));
    }
}
