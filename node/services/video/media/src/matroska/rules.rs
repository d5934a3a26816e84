//! The rules for the tracks, times and tags of fragments.

use super::{END_OF_FRAGMENT, FragmentFacts, Result, SplitError, ensure};
use crate::ebml::{self, MalformedEbml};

const MILLISECOND_NS: i64 = 1_000_000;
const SECOND_NS: i64 = 1_000_000_000;

// These three limits are AWS's.
const TRACKS_MAX: usize = 3;
const DURATION_NS_MAX: i64 = 20 * SECOND_NS;
const USER_TAGS_MAX: usize = 10;

/// ffmpeg cuts clusters by size, at any frame. So a short one may lack a track, and one that starts
/// with a B-frame has an earlier timecode than its predecessor. Both are accepted within this time.
const TOLERANCE_NS: i64 = SECOND_NS;

/// The start of a block.
#[derive(Clone, Copy)]
pub(super) struct MatroskaBlock {
    pub(super) track: u64,
    pub(super) offset: i16,
    pub(super) is_key: bool,
}

impl MatroskaBlock {
    pub(super) fn parse(body: &[u8]) -> Result<MatroskaBlock> {
        let (track, length) = ebml::vint(body).ok_or(MalformedEbml)?;
        let [high, low, flags] = *body[length..].first_chunk().ok_or(MalformedEbml)?;
        Ok(MatroskaBlock {
            track,
            offset: i16::from_be_bytes([high, low]),
            is_key: flags & 0x80 != 0,
        })
    }
}

/// The header's facts, and those of the open fragment.
#[derive(Default)]
pub(super) struct MatroskaRules {
    scale_ns: Option<i64>,
    /// In the order of their numbers.
    tracks: Vec<Track>,
    timecode: Option<u64>,
    /// The time from the previous fragment's timecode to this one's.
    advance_ns: i64,
    summary: FragmentFacts,
}

struct Track {
    number: u64,
    /// The duration of a frame, if the header has it.
    frame_ns: Option<i64>,
    /// The fragment's frames.
    frames: Option<Frames>,
}

/// Times count from the Cluster's timecode.
#[derive(Clone, Copy)]
struct Frames {
    count: i64,
    first_ns: i64,
    last_ns: i64,
}

impl MatroskaRules {
    pub(super) fn info(&mut self, body: &[u8]) -> Result {
        if let Some(scale) = number(body, ebml::TIMESTAMP_SCALE) {
            ensure((1..=SECOND_NS as u64).contains(&scale), "the timestamp scale is out of range")?;
            self.scale_ns.get_or_insert(scale as i64);
        }
        Ok(())
    }

    pub(super) fn tracks(&mut self, body: &[u8]) -> Result {
        check_children(body)?;
        for entry in ebml::find_all(body, ebml::TRACK_ENTRY) {
            check_children(entry)?;
            if self.tracks.len() == TRACKS_MAX {
                return Err(SplitError::TooManyTracks);
            }
            let frame_ns = number(entry, ebml::DEFAULT_DURATION);
            self.tracks.push(Track {
                number: number(entry, ebml::TRACK_NUMBER).ok_or(MalformedEbml)?,
                frame_ns: frame_ns.map(|ns| ns.min(DURATION_NS_MAX as u64) as i64),
                frames: None,
            });
        }
        self.tracks.sort_by_key(|track| track.number);
        ensure(self.tracks.is_sorted_by(|a, b| a.number < b.number), "two tracks have one number")
    }

    pub(super) fn has_tracks(&self) -> bool {
        !self.tracks.is_empty()
    }

    /// Begins a fragment, and returns its timecode in milliseconds.
    pub(super) fn begin(&mut self, timecode: u64) -> u64 {
        let scale_ns = i128::from(self.scale_ns.unwrap_or(MILLISECOND_NS));
        let previous = self.timecode.replace(timecode).unwrap_or(timecode);
        let [previous_ns, time_ns] = [previous, timecode].map(|time| i128::from(time) * scale_ns);
        let limit = i128::from(DURATION_NS_MAX);
        self.advance_ns = (time_ns - previous_ns).clamp(-limit, limit) as i64;
        u64::try_from(time_ns / i128::from(MILLISECOND_NS)).unwrap_or(u64::MAX)
    }

    pub(super) fn frame(&mut self, block: MatroskaBlock) -> Result {
        let index = self.tracks.iter().position(|track| track.number == block.track);
        let index = index.ok_or(SplitError::UnknownTrack)?;
        let time_ns = i64::from(block.offset) * self.scale_ns.unwrap_or(MILLISECOND_NS);
        let frames = self.tracks[index].frames.get_or_insert(Frames {
            count: 0,
            first_ns: time_ns,
            last_ns: time_ns,
        });
        self.summary.starts_with_key |= index == 0 && frames.count == 0 && block.is_key;
        self.summary.has_leading_frames |= index == 0 && time_ns < frames.first_ns;
        frames.count += 1;
        frames.first_ns = frames.first_ns.min(time_ns);
        frames.last_ns = frames.last_ns.max(time_ns);
        if self.advance_ns <= -TOLERANCE_NS || (self.advance_ns < 0 && self.summary.starts_with_key)
        {
            return Err(SplitError::TimecodeGoesBack);
        }
        if frames.last_ns.max(0) - frames.first_ns.min(0) > DURATION_NS_MAX {
            return Err(SplitError::TooLong);
        }
        Ok(())
    }

    /// Adds the tags of a Tags element. Returns whether one of them ends the fragment.
    pub(super) fn tags(&mut self, body: &[u8]) -> Result<bool> {
        check_children(body)?;
        let tags = &mut self.summary.tags;
        let before = tags.len();
        let groups = ebml::find_all(body, ebml::TAG);
        tags.extend(groups.flat_map(|tag| ebml::find_all(tag, ebml::SIMPLE_TAG)).map(|tag| {
            let text = |id| ebml::text(ebml::find(tag, id).unwrap_or_default()).into_owned();
            (text(ebml::TAG_NAME), text(ebml::TAG_STRING))
        }));
        if tags.iter().filter(|(name, _)| !name.starts_with("AWS")).count() > USER_TAGS_MAX {
            return Err(SplitError::TooManyTags);
        }
        Ok(tags[before..].iter().any(|(name, _)| name == END_OF_FRAGMENT))
    }

    pub(super) fn end(&mut self) -> Result<FragmentFacts> {
        let present = || self.tracks.iter().filter_map(|track| track.frames);
        let span_ns = present().map(|frames| frames.last_ns - frames.first_ns).max();
        if present().count() < self.tracks.len() && span_ns.is_none_or(|ns| ns > TOLERANCE_NS) {
            return Err(SplitError::FramesMissing);
        }
        if let Some(Track { frames: Some(frames), frame_ns, .. }) = self.tracks.first() {
            // Blocks have no durations. A lone frame is assumed to last as long as the one before.
            let average_ns = (frames.last_ns - frames.first_ns).checked_div(frames.count - 1);
            let end_ns = frames.last_ns + frame_ns.or(average_ns).unwrap_or(self.advance_ns);
            self.summary.duration_ms =
                ((end_ns + MILLISECOND_NS / 2) / MILLISECOND_NS).max(0) as u64;
        }
        self.tracks.iter_mut().for_each(|track| track.frames = None);
        Ok(std::mem::take(&mut self.summary))
    }
}

fn number(parent: &[u8], id: u32) -> Option<u64> {
    ebml::uint(ebml::find(parent, id)?)
}

fn check_children(parent: &[u8]) -> Result {
    Ok(ebml::children(parent).try_for_each(|child| child.map(drop))?)
}
