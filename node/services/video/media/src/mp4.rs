//! Writes the boxes of MP4 files: fragmented ones for HLS and DASH, and plain ones for clips.
//!
//! No frame is copied here. The caller sends the frames after the boxes, in the same order.

use std::ops::Range;

use mp4_atom::{
    Ctts, CttsEntry, Encode, Ftyp, Mfhd, Moof, Moov, Mvex, Stco, StscEntry, Stss, StszSamples,
    SttsEntry, Tfdt, Traf, Trak, Trex, Trun, TrunEntry, Url,
};

use crate::frames::MediaFrame;
use crate::tracks::{PlayableTrack, UnplayableMedia};

const TICKS_PER_MS: i64 = 90;
/// The ticks in a second, for all tracks.
pub const TIMESCALE: u32 = TICKS_PER_MS as u32 * 1_000;
const KEY_FLAGS: u32 = 0x0200_0000;
const DEPENDENT_FLAGS: u32 = 0x0101_0000;
const MDAT_HEAD_BYTES: usize = 8;

/// Where a fragment is on the timeline of a file.
#[derive(Clone, Debug)]
pub struct TimelinePosition {
    /// The time of the cluster's timecode.
    pub cluster_ms: i64,
    /// From the end of the previous fragment to the end of this one.
    pub span_ms: Range<i64>,
}

/// Video is track 1 of a file, and audio is track 2.
fn id(track: &PlayableTrack) -> u32 {
    if track.is_video() { 1 } else { 2 }
}

/// The initialization segment of one track.
///
/// # Errors
/// If MP4 cannot hold the track's codec data.
pub fn init_segment(track: &PlayableTrack) -> Result<Vec<u8>, UnplayableMedia> {
    let mut moov = moov(vec![trak(track)]);
    let trex =
        vec![Trex { track_id: id(track), default_sample_description_index: 1, ..Trex::default() }];
    moov.mvex = Some(Mvex { mehd: None, trex });
    file_head(&moov, g711_name(track))
}

/// What precedes `frames` in a media segment.
///
/// # Errors
/// If MP4 cannot hold the frames' times.
pub fn segment_head(
    track: &PlayableTrack,
    frames: &[MediaFrame],
    placement: &TimelinePosition,
    sequence_number: u32,
) -> Result<Vec<u8>, UnplayableMedia> {
    let mut samples = Samples::default();
    samples.extend(track, frames, placement);
    let entries = samples.all.iter().zip(samples.durations());
    let entries = entries.map(|(sample, duration)| TrunEntry {
        duration: Some(duration),
        size: Some(sample.bytes),
        flags: Some(if sample.is_key { KEY_FLAGS } else { DEPENDENT_FLAGS }),
        cts: Some(sample.offset),
    });
    let start = samples.all.first().map_or(ticks(placement.span_ms.start), |first| first.decoded);
    let mut traf = Traf::default();
    traf.tfhd.track_id = id(track);
    traf.tfhd.default_base_is_moof = true;
    traf.tfdt = Some(Tfdt { base_media_decode_time: start.max(0) as u64 });
    traf.trun.push(Trun { data_offset: Some(0), samples: Vec::from_iter(entries).into() });
    let mut moof = Moof { mfhd: Mfhd { sequence_number }, traf: vec![traf] };
    moof.traf[0].trun[0].data_offset = Some((encode(&moof)?.len() + MDAT_HEAD_BYTES) as i32);
    with_mdat(encode(&moof)?, frames.iter().map(|frame| frame.data.len()).sum())
}

/// The index of a plain MP4 file. It precedes the frames, so a player can start early.
#[derive(Default)]
pub struct ClipIndex {
    tracks: [Option<(Trak, Samples)>; 2],
    data_bytes: usize,
    g711_name: Option<[u8; 4]>,
}

impl ClipIndex {
    /// Adds the frames that one track has in one fragment.
    pub fn add(
        &mut self,
        track: &PlayableTrack,
        frames: &[MediaFrame],
        placement: &TimelinePosition,
    ) {
        if frames.is_empty() {
            return;
        }
        self.g711_name = self.g711_name.or(g711_name(track));
        let entry = &mut self.tracks[id(track) as usize - 1];
        let (trak, samples) = entry.get_or_insert_with(|| (trak(track), Samples::default()));
        samples.extend(track, frames, placement);
        let table = &mut trak.mdia.minf.stbl;
        table.stco.get_or_insert_default().entries.push(self.data_bytes as u32);
        table.stsc.entries.push(StscEntry {
            first_chunk: table.stsc.entries.len() as u32 + 1,
            samples_per_chunk: frames.len() as u32,
            sample_description_index: 1,
        });
        self.data_bytes += frames.iter().map(|frame| frame.data.len()).sum::<usize>();
    }

    /// The size of all frames so far.
    pub fn data_bytes(&self) -> usize {
        self.data_bytes
    }

    /// What precedes the frames in the file.
    ///
    /// # Errors
    /// If the video has no key frame, or MP4 cannot hold the frames' times or sizes.
    pub fn head(self) -> Result<Vec<u8>, UnplayableMedia> {
        let mut video = self.tracks[0].iter().flat_map(|(_, samples)| &samples.all);
        if !video.any(|sample| sample.is_key) {
            return Err(UnplayableMedia::Frame("the video has no key frame"));
        }
        let tracks = self.tracks.into_iter().flatten();
        let mut moov = moov(tracks.map(|(trak, samples)| samples.index(trak)).collect());
        let data_start = (file_head(&moov, None)?.len() + MDAT_HEAD_BYTES) as u32;
        let tables = moov.trak.iter_mut().flat_map(|trak| &mut trak.mdia.minf.stbl.stco);
        for offset in tables.flat_map(|table| &mut table.entries) {
            *offset = offset.saturating_add(data_start);
        }
        with_mdat(file_head(&moov, self.g711_name)?, self.data_bytes)
    }
}

struct Sample {
    /// The decoding time in ticks.
    decoded: i64,
    /// The presentation time minus the decoding time.
    offset: i64,
    bytes: u32,
    is_key: bool,
}

/// The samples of a track. Their decoding times rise strictly, and are not negative.
#[derive(Default)]
struct Samples {
    all: Vec<Sample>,
    end: i64,
}

impl Samples {
    fn extend(
        &mut self,
        track: &PlayableTrack,
        frames: &[MediaFrame],
        placement: &TimelinePosition,
    ) {
        let shown = |frame: &MediaFrame| {
            ticks(placement.cluster_ms) + frame.time_ns / 1_000 * TICKS_PER_MS / 1_000
        };
        let span = ticks(placement.span_ms.start)..ticks(placement.span_ms.end);
        let mut times = Vec::from_iter(frames.iter().map(shown));
        if track.is_video() {
            to_decoding_times(&mut times, &span);
        }
        for (frame, time) in frames.iter().zip(times) {
            let decoded = time.max(self.all.last().map_or(0, |last| last.decoded + 1));
            let duration_ns = track.duration_ns(frame.data.len());
            let (offset, end) = if track.is_video() {
                (shown(frame).max(0) - decoded, span.end)
            } else {
                (0, decoded + duration_ns / 1_000 * TICKS_PER_MS / 1_000)
            };
            let (bytes, is_key) = (frame.data.len() as u32, frame.is_key);
            self.all.push(Sample { decoded, offset, bytes, is_key });
            self.end = end;
        }
    }

    fn durations(&self) -> impl Iterator<Item = u32> {
        let ends = self.all.iter().skip(1).map(|next| next.decoded).chain([self.end]);
        ends.zip(&self.all).map(|(end, one)| (end - one.decoded).clamp(1, i32::MAX.into()) as u32)
    }

    /// Fills the sample tables of a plain file.
    fn index(mut self, mut trak: Trak) -> Trak {
        // The tables start at 0. Audio that starts later has a long first frame.
        if let Some(first) = self.all.first_mut() {
            first.decoded = 0;
        }
        let (table, sample_count) = (&mut trak.mdia.minf.stbl, 1);
        let deltas = self.durations().map(|sample_delta| SttsEntry { sample_count, sample_delta });
        table.stts.entries = deltas.collect();
        let sizes = self.all.iter().map(|sample| sample.bytes).collect();
        table.stsz.samples = StszSamples::Different { sizes };
        if trak.mdia.minf.vmhd.is_some() {
            let offset = |one: &Sample| CttsEntry { sample_count, sample_offset: one.offset };
            table.ctts = Some(Ctts { entries: self.all.iter().map(offset).collect() });
            let keys = (1..).zip(&self.all).filter(|(_, sample)| sample.is_key);
            table.stss = Some(Stss { entries: keys.map(|(number, _)| number).collect() });
        }
        trak.tkhd.duration = self.durations().map(u64::from).sum();
        trak.mdia.mdhd.duration = trak.tkhd.duration;
        trak
    }
}

/// Matroska has only presentation times. Sorted, they serve as decoding times, unless the fragment
/// was cut between B-frames. Then they overlap the previous fragment's, and a browser would drop
/// frames. Such a fragment is decoded at even steps.
fn to_decoding_times(times: &mut [i64], span: &Range<i64>) {
    times.sort_unstable();
    let fits = times.iter().skip(1).all(|&time| span.start < time && time < span.end);
    let step = (span.end - span.start) / times.len().max(1) as i64;
    for (index, time) in (0..).zip(times) {
        if index == 0 || !fits {
            *time = span.start + index * step;
        }
    }
}

/// The bound leaves room for sums.
fn ticks(ms: i64) -> i64 {
    ms.clamp(-(1 << 50), 1 << 50) * TICKS_PER_MS
}

fn trak(track: &PlayableTrack) -> Trak {
    let mut trak = Trak::default();
    let (header, media) = (&mut trak.tkhd, &mut trak.mdia);
    header.track_id = id(track);
    (header.enabled, header.in_movie) = (true, true);
    media.mdhd.timescale = TIMESCALE;
    media.mdhd.language = "und".to_owned();
    media.minf.dinf.dref.entries.push(Url::default().into());
    media.minf.stbl.stsd.codecs.push(track.codec.clone());
    media.minf.stbl.stco = Some(Stco::default());
    if track.is_video() {
        (header.width, header.height) = (track.width.into(), track.height.into());
        media.hdlr.handler = b"vide".into();
        media.minf.vmhd = Some(Default::default());
    } else {
        header.volume = 1.into();
        media.hdlr.handler = b"soun".into();
        media.minf.smhd = Some(Default::default());
    }
    trak
}

fn moov(trak: Vec<Trak>) -> Moov {
    let mut moov = Moov { trak, ..Moov::default() };
    moov.mvhd.timescale = TIMESCALE;
    moov.mvhd.duration = moov.trak.iter().map(|trak| trak.tkhd.duration).max().unwrap_or(0);
    (moov.mvhd.rate, moov.mvhd.volume) = (1.into(), 1.into());
    moov.mvhd.next_track_id = 3;
    moov
}

fn g711_name(track: &PlayableTrack) -> Option<[u8; 4]> {
    track.codec_name.as_bytes().try_into().ok().filter(|_| track.is_g711())
}

/// `g711_name` replaces the type of the last track's sample entry.
fn file_head(moov: &Moov, g711_name: Option<[u8; 4]>) -> Result<Vec<u8>, UnplayableMedia> {
    let ftyp = Ftyp {
        major_brand: b"iso6".into(),
        minor_version: 0,
        compatible_brands: vec![b"iso6".into(), b"mp41".into()],
    };
    let mut boxes = encode(moov)?;
    if let Some(name) = g711_name {
        let path = [b"moov", b"trak", b"mdia", b"minf", b"stbl", b"stsd"];
        let table = path.into_iter().try_fold(&mut boxes[..], last_box);
        // The version, the count of entries and the entry's size come first.
        let entry = table.and_then(|table| table.get_mut(12..16));
        entry.ok_or(UnplayableMedia::CodecData)?.copy_from_slice(&name);
    }
    Ok([encode(&ftyp)?, boxes].concat())
}

/// The body of the last of `boxes` that has this type.
fn last_box<'a>(mut boxes: &'a mut [u8], kind: &[u8; 4]) -> Option<&'a mut [u8]> {
    let mut found = None;
    while let Some(&size) = boxes.first_chunk::<4>() {
        let whole = boxes.split_off_mut(..u32::from_be_bytes(size) as usize)?;
        let (head, body) = whole.split_at_mut_checked(8)?;
        if head.ends_with(kind) {
            found = Some(body);
        }
    }
    found
}

fn with_mdat(mut boxes: Vec<u8>, data_bytes: usize) -> Result<Vec<u8>, UnplayableMedia> {
    if boxes.len() + data_bytes > i32::MAX as usize {
        return Err(UnplayableMedia::Frame("the frames are too large for MP4"));
    }
    boxes.extend(((MDAT_HEAD_BYTES + data_bytes) as u32).to_be_bytes());
    boxes.extend(b"mdat");
    Ok(boxes)
}

fn encode(atom: &impl Encode) -> Result<Vec<u8>, UnplayableMedia> {
    let mut bytes = Vec::new();
    atom.encode(&mut bytes).map_err(|_| UnplayableMedia::Frame("a value is too large for MP4"))?;
    Ok(bytes)
}
