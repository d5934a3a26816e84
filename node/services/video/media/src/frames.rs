//! Finds the frames of one track in a stored fragment (RFC 9559, section 10).

use bytes::Bytes;

use crate::ebml::{self, find, vint};
use crate::nal;
use crate::tracks::{PlayableTrack, PlayableTracks, UnplayableMedia};

/// Of one track in one fragment: 20 seconds at 250 frames a second.
const FRAMES_MAX: usize = 5_000;
/// Of one cluster. It bounds the time spent on padding and on other tracks.
const ELEMENTS_MAX: usize = 100_000;
/// The most that repeated parameter sets add to a fragment. It is enough for 600 usual key frames.
const REPEATED_BYTES_MAX: usize = 64 << 10;
const TOO_MANY: UnplayableMedia = UnplayableMedia::Frame("a fragment has too many frames");
const MALFORMED: UnplayableMedia = UnplayableMedia::Frame("a block is malformed");
/// Types of H.265's NAL units.
const BLA: u8 = 16;
const CRA: u8 = 21;
const KEY_FLAG: u8 = 0x80;
const LACING_MASK: u8 = 0x06;
const XIPH_LACING: u8 = 0x02;
const FIXED_LACING: u8 = 0x04;

/// A picture, or a packet of audio.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MediaFrame {
    /// The presentation time, relative to the cluster's timecode.
    pub time_ns: i64,
    /// Whether decoding can start here.
    pub is_key: bool,
    /// The frame as MP4 stores it. It is a slice of the fragment, unless it was converted.
    pub data: Bytes,
}

/// The frames of `track` in decoding order.
///
/// # Errors
/// If a block or a picture is malformed, or there are too many frames.
pub fn frames(
    tracks: &PlayableTracks,
    track: &PlayableTrack,
    fragment: &Bytes,
) -> Result<Vec<MediaFrame>, UnplayableMedia> {
    let (mut frames, mut count) = (Vec::new(), 0);
    let mut children = ebml::children(find(fragment, ebml::CLUSTER).ok_or(MALFORMED)?);
    for child in children.by_ref().take(ELEMENTS_MAX) {
        let (block, is_key) = match child.map_err(|_| MALFORMED)? {
            (ebml::SIMPLE_BLOCK, block) => (block, None),
            (ebml::BLOCK_GROUP, group) => (
                find(group, ebml::BLOCK).ok_or(MALFORMED)?,
                Some(find(group, ebml::REFERENCE_BLOCK).is_none()),
            ),
            _ => continue,
        };
        let (number, length) = vint(block).ok_or(MALFORMED)?;
        if number != track.number {
            continue;
        }
        let (&[high, low, flags], body) = block[length..].split_first_chunk().ok_or(MALFORMED)?;
        let mut time_ns =
            i64::from(i16::from_be_bytes([high, low])) * i64::from(tracks.timecode_ns);
        let laced = unlace(flags & LACING_MASK, body).ok_or(MALFORMED)?;
        // Empty frames count too: a block of 7 bytes can have 256.
        count += laced.len();
        if count > FRAMES_MAX {
            return Err(TOO_MANY);
        }
        for data in laced.into_iter().filter(|data| !data.is_empty()) {
            frames.push(MediaFrame {
                time_ns,
                // AWS's producers do not flag audio.
                is_key: is_key.unwrap_or(flags & KEY_FLAG != 0) || !track.is_video(),
                data: if track.is_video() && !nal::has_lengths(data) {
                    from_annex_b(data)?
                } else {
                    fragment.slice_ref(data)
                },
            });
            time_ns += track.duration_ns(data.len());
        }
    }
    children.next().is_none().then_some(frames).ok_or(TOO_MANY)
}

/// Removes the frames that are shown before a leading key frame. They refer to earlier fragments.
pub fn drop_leading_frames(track: &PlayableTrack, frames: &mut Vec<MediaFrame>) {
    if let Some(key) = frames.first().filter(|frame| frame.is_key && track.is_video()) {
        let start_ns = key.time_ns;
        frames.retain(|frame| frame.time_ns >= start_ns);
    }
}

/// Makes a leading CRA picture a BLA picture, for a decoder that has had other video before. It
/// then counts pictures anew (H.265, 7.4.2.2).
pub fn mark_splice(track: &PlayableTrack, frames: &mut [MediaFrame]) {
    if let Some(first) = frames.first_mut().filter(|frame| frame.is_key && track.is_hevc()) {
        let mut data = first.data.to_vec();
        for (at, _) in nal::units(&first.data).filter(|(_, unit)| nal::hevc_type(unit) == CRA) {
            data[at] ^= (CRA ^ BLA) << 1;
        }
        first.data = data.into();
    }
}

/// Puts the track's parameter sets into key frames, for a decoder that started with others.
pub fn repeat_parameter_sets(track: &PlayableTrack, frames: &mut [MediaFrame]) {
    let keys = frames.iter_mut().filter(|frame| frame.is_key && track.is_video());
    for frame in keys.take(REPEATED_BYTES_MAX / track.parameter_sets.len().max(1)) {
        // An access unit delimiter must stay first.
        let (delimiter, rest) = frame.data.split_at(match frame.data[..] {
            [0, 0, 0, 2, 0x09, _, ..] => 6,
            [0, 0, 0, 3, 0x46, _, _, ..] => 7,
            _ => 0,
        });
        frame.data = [delimiter, &track.parameter_sets, rest].concat().into();
    }
}

fn from_annex_b(picture: &[u8]) -> Result<Bytes, UnplayableMedia> {
    let units =
        nal::annex_b(picture).ok_or(UnplayableMedia::Frame("a frame has no valid NAL units"))?;
    Ok(nal::with_lengths(units).into())
}

/// A laced block has a count, the sizes of all frames but the last, and the frames.
fn unlace(lacing: u8, mut body: &[u8]) -> Option<Vec<&[u8]>> {
    let sized = if lacing == 0 { 0 } else { usize::from(*body.split_off_first()?) };
    let mut sizes: Vec<usize> = Vec::new();
    for _ in 0..sized {
        let (size, length) = match lacing {
            FIXED_LACING => (body.len() / (sized + 1), 0),
            XIPH_LACING => {
                let full = body.iter().position(|byte| *byte != 255)?;
                (255 * full + usize::from(body[full]), full + 1)
            }
            // In EBML lacing, each size after the first is a signed difference.
            _ => {
                let (value, length) = vint(body)?;
                let bias = (1 << (7 * length - 1)) - 1;
                let size = match sizes.last() {
                    Some(&last) => value.checked_add(last as u64)?.checked_sub(bias)?,
                    None => value,
                };
                (size.try_into().ok()?, length)
            }
        };
        sizes.push(size);
        body = &body[length..];
    }
    let frames = sizes.into_iter().map(|size| body.split_off(..size));
    let mut frames: Vec<&[u8]> = frames.collect::<Option<_>>()?;
    frames.push(body);
    Some(frames)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::write::{self, TrackKind};

    #[test]
    fn the_lacings_of_the_rfc() {
        let sizes = |lacing, head: &[u8], bytes| {
            let body = [head, &vec![7; bytes]].concat();
            unlace(lacing, &body).map(|frames| Vec::from_iter(frames.iter().map(|one| one.len())))
        };
        let (xiph, ebml) = ([2, 255, 255, 255, 35, 255, 245], [2, 0x43, 0x20, 0x5E, 0xD3]);
        assert_eq!(sizes(XIPH_LACING, &xiph, 2_300).unwrap(), [800, 500, 1_000]);
        assert_eq!(sizes(LACING_MASK, &ebml, 2_300).unwrap(), [800, 500, 1_000]);
        assert_eq!(sizes(FIXED_LACING, &[2], 2_400).unwrap(), [800; 3]);
        assert_eq!(sizes(LACING_MASK, &ebml, 1_299), None);
    }

    #[test]
    fn block_groups_with_start_codes() {
        let header = write::header(&[write::HeaderTrack {
            codec_id: "V_MPEG4/ISO/AVC",
            codec_private: b"\0\0\0\x01\x67\x42\0\x1e\0\0\x01\x68\xce".to_vec(),
            kind: TrackKind::Video { width: 2, height: 2 },
        }]);
        let tracks = PlayableTracks::parse(&header).unwrap();
        assert_eq!(tracks.video().codec_name, "avc1.42001e");
        let cluster = Bytes::from_static(
            b"\x1f\x43\xb6\x75\xff\
              \xa0\x90\xa1\x8e\x81\0\0\0\0\0\x01\x09\x10\0\0\0\x01\x65\
              \xa0\x8e\xa1\x89\x81\xff\xfe\0\0\0\0\x01\x41\xfb\x81\x02",
        );
        let mut frames = frames(&tracks, tracks.video(), &cluster).unwrap();
        repeat_parameter_sets(tracks.video(), &mut frames);
        let key = b"\0\0\0\x02\x09\x10\0\0\0\x04\x67\x42\0\x1e\0\0\0\x02\x68\xce\0\0\0\x01\x65";
        assert_eq!(
            Vec::from_iter(frames.iter().map(|one| (one.time_ns, one.is_key, &one.data[..]))),
            [(0, true, &key[..]), (-2_000_000, false, &b"\0\0\0\x01\x41"[..])]
        );
    }
}
