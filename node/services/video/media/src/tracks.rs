//! The playable tracks of a Matroska header: H.264 or H.265 video, and AAC or G.711 audio.

use mp4_atom::esds::DecoderSpecific;
use mp4_atom::{Atom, Audio, Avc1, Avcc, Codec, Decode, Esds, Hvc1, Hvcc, Mp4a, Twos, Visual};

use crate::ebml::{self, find, find_all};
use crate::{nal, write};

const VIDEO_TYPE: u64 = 1;
const AUDIO_TYPE: u64 = 2;
/// Parameter sets may be repeated before each key frame. Real ones have about 100 bytes.
const PARAMETER_SETS_BYTES_MAX: usize = 2_048;
/// Parsed, it can take 20 times as much. x265 writes about 2,500 bytes.
const CODEC_DATA_BYTES_MAX: usize = 8 << 10;
/// By their index in AAC's configuration (ISO 14496-3, 1.6.3.4).
const SAMPLE_RATES: [u32; 13] = [
    96_000, 88_200, 64_000, 48_000, 44_100, 32_000, 24_000, 22_050, 16_000, 12_000, 11_025, 8_000,
    7_350,
];
const AAC_FRAME_SAMPLES: i64 = 1_024;

/// Why stored media cannot be played.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum UnplayableMedia {
    /// A track has this unsupported codec. It is empty if there is no video.
    #[error("the codec {0:?} is not H.264 or H.265 video, or AAC or G.711 audio")]
    Codec(String),
    /// A track has no CodecPrivate.
    #[error("a track has no codec private data")]
    NoCodecData,
    /// A track's CodecPrivate cannot be used.
    #[error("a track has invalid codec private data")]
    CodecData,
    /// A frame cannot be used, for this reason.
    #[error("{0}")]
    Frame(&'static str),
}

/// The first video track and the first audio track of a header.
pub struct PlayableTracks {
    /// The unit of timecodes.
    pub(crate) timecode_ns: u32,
    video: PlayableTrack,
    audio: Option<Result<PlayableTrack, UnplayableMedia>>,
}

/// A track with a supported codec.
#[derive(Clone, Debug)]
pub struct PlayableTrack {
    /// Its number in blocks.
    pub number: u64,
    /// In pixels. It is 0 for audio, and if the header does not tell.
    pub width: u16,
    /// As the width.
    pub height: u16,
    /// The codec's name for players (RFC 6381), such as `avc1.64001f`.
    pub codec_name: String,
    pub(crate) codec: Codec,
    /// The duration of a frame, or 0 if it is unknown.
    frame_ns: i64,
    /// The rate of G.711, whose frames have any length. It is 0 for other codecs.
    bytes_per_second: i64,
    /// NAL units with their lengths, as in a frame.
    pub(crate) parameter_sets: Vec<u8>,
}

impl PlayableTracks {
    /// Reads the elements that precede the first cluster.
    ///
    /// # Errors
    /// If there is no playable video.
    pub fn parse(header: &[u8]) -> Result<PlayableTracks, UnplayableMedia> {
        let segment = find(header, ebml::SEGMENT).unwrap_or(header);
        let scale = find(segment, ebml::INFO).and_then(|info| uint(info, ebml::TIMESTAMP_SCALE));
        let of_type = |wanted| {
            find_all(find(segment, ebml::TRACKS)?, ebml::TRACK_ENTRY)
                .find(|entry| uint(entry, ebml::TRACK_TYPE) == Some(wanted))
                .map(|entry| PlayableTrack::parse(entry, wanted))
        };
        Ok(PlayableTracks {
            timecode_ns: scale.unwrap_or(1_000_000),
            video: of_type(VIDEO_TYPE).ok_or(UnplayableMedia::Codec(String::new()))??,
            audio: of_type(AUDIO_TYPE),
        })
    }

    /// The video track.
    pub fn video(&self) -> &PlayableTrack {
        &self.video
    }

    /// The video track, and then the audio track if it is playable.
    pub fn all(&self) -> Vec<PlayableTrack> {
        std::iter::once(self.video.clone()).chain(self.audio.clone().and_then(Result::ok)).collect()
    }

    /// Why the audio track is left out.
    pub fn audio_error(&self) -> Option<&UnplayableMedia> {
        self.audio.as_ref()?.as_ref().err()
    }
}

impl PlayableTrack {
    /// Whether it is video rather than audio.
    pub fn is_video(&self) -> bool {
        self.codec.visual().is_some()
    }

    /// Whether it is A-law or mu-law audio.
    pub fn is_g711(&self) -> bool {
        self.bytes_per_second > 0
    }

    pub(crate) fn is_hevc(&self) -> bool {
        matches!(self.codec, Codec::Hvc1(_))
    }

    /// The duration of a frame of this size, or 0 if it is unknown.
    pub(crate) fn duration_ns(&self, bytes: usize) -> i64 {
        (bytes as i64 * 1_000_000_000).checked_div(self.bytes_per_second).unwrap_or(self.frame_ns)
    }

    /// Whether a decoder for `earlier` can go on with this track, given its parameter sets.
    pub fn can_follow(&self, earlier: &PlayableTrack) -> bool {
        match (&self.codec, &earlier.codec) {
            (Codec::Avc1(_), Codec::Avc1(_)) | (Codec::Hvc1(_), Codec::Hvc1(_)) => true,
            (this, other) => this == other && self.codec_name == earlier.codec_name,
        }
    }

    /// A video track as [`write::header`] takes it.
    pub fn for_matroska(&self) -> Option<write::HeaderTrack> {
        let mut codec_private = Vec::new();
        let (codec_id, encoded) = match &self.codec {
            Codec::Avc1(avc) => ("V_MPEG4/ISO/AVC", avc.avcc.encode_body(&mut codec_private)),
            Codec::Hvc1(hevc) => ("V_MPEGH/ISO/HEVC", hevc.hvcc.encode_body(&mut codec_private)),
            _ => return None,
        };
        let (width, height) = (self.width.into(), self.height.into());
        let kind = write::TrackKind::Video { width, height };
        encoded.is_ok().then_some(write::HeaderTrack { codec_id, codec_private, kind })
    }

    fn parse(entry: &[u8], track_type: u64) -> Result<PlayableTrack, UnplayableMedia> {
        let codec_id = ebml::text(find(entry, ebml::CODEC_ID).unwrap_or_default());
        let configure = match (track_type, &*codec_id) {
            (VIDEO_TYPE, "V_MPEG4/ISO/AVC") => PlayableTrack::with_avc,
            (VIDEO_TYPE, "V_MPEGH/ISO/HEVC") => PlayableTrack::with_hevc,
            (AUDIO_TYPE, "A_AAC") => PlayableTrack::with_aac,
            (AUDIO_TYPE, "A_MS/ACM") => PlayableTrack::with_g711,
            _ => return Err(UnplayableMedia::Codec(codec_id.chars().take(64).collect())),
        };
        let pixels = |id| find(entry, ebml::VIDEO).and_then(|video| uint(video, id)).unwrap_or(0);
        let track = PlayableTrack {
            number: uint(entry, ebml::TRACK_NUMBER).unwrap_or(0),
            width: pixels(ebml::PIXEL_WIDTH),
            height: pixels(ebml::PIXEL_HEIGHT),
            codec_name: String::new(),
            codec: Avc1::default().into(),
            frame_ns: uint::<u32>(entry, ebml::DEFAULT_DURATION).map_or(0, i64::from),
            bytes_per_second: 0,
            parameter_sets: Vec::new(),
        };
        let data = find(entry, ebml::CODEC_PRIVATE).filter(|data| !data.is_empty());
        if data.is_some_and(|data| data.len() > CODEC_DATA_BYTES_MAX) {
            return Err(UnplayableMedia::CodecData);
        }
        configure(track, data.ok_or(UnplayableMedia::NoCodecData)?)
            .filter(|track| track.parameter_sets.len() <= PARAMETER_SETS_BYTES_MAX)
            .ok_or(UnplayableMedia::CodecData)
    }

    fn with_avc(mut self, data: &[u8]) -> Option<PlayableTrack> {
        let unit = |kind| nal::annex_b(data)?.find(|unit| unit[0] & 0x1F == kind);
        let avcc = match unit(7).zip(unit(8)) {
            Some((sps, pps)) => Avcc::new(sps, pps),
            None => Avcc::decode_body(&mut &*data),
        };
        let avcc = avcc.ok().filter(|avcc| avcc.length_size == 4)?;
        let sets = avcc.sequence_parameter_sets.iter().chain(&avcc.picture_parameter_sets);
        self.parameter_sets = nal::with_lengths(sets.map(Vec::as_slice));
        self.codec_name = format!(
            "avc1.{:02x}{:02x}{:02x}",
            avcc.avc_profile_indication, avcc.profile_compatibility, avcc.avc_level_indication
        );
        self.codec = Codec::Avc1(Avc1 { visual: self.visual(), avcc, ..Avc1::default() });
        Some(self)
    }

    fn with_hevc(mut self, mut data: &[u8]) -> Option<PlayableTrack> {
        let hvcc = Hvcc::decode_body(&mut data).ok();
        let hvcc = hvcc.filter(|hvcc| hvcc.length_size_minus_one == 3)?;
        let sets = hvcc.arrays.iter().filter(|array| (32..=34).contains(&array.nal_unit_type));
        self.parameter_sets =
            nal::with_lengths(sets.flat_map(|array| &array.nalus).map(Vec::as_slice));
        self.codec_name = format!(
            "hvc1.{}.{:X}.{}{}.{:X}",
            hvcc.general_profile_idc,
            u32::from_be_bytes(hvcc.general_profile_compatibility_flags).reverse_bits(),
            if hvcc.general_tier_flag { 'H' } else { 'L' },
            hvcc.general_level_idc,
            hvcc.general_constraint_indicator_flags[0],
        );
        self.codec = Codec::Hvc1(Hvc1 { visual: self.visual(), hvcc, ..Hvc1::default() });
        Some(self)
    }

    fn with_aac(mut self, mut data: &[u8]) -> Option<PlayableTrack> {
        let config = DecoderSpecific::decode(&mut data).ok().filter(|config| config.profile > 0)?;
        let rate = *SAMPLE_RATES.get(usize::from(config.freq_index))?;
        self.frame_ns = AAC_FRAME_SAMPLES * 1_000_000_000 / i64::from(rate);
        self.codec_name = format!("mp4a.40.{}", config.profile);
        let audio = Audio {
            data_reference_index: 1,
            channel_count: config.chan_conf.into(),
            sample_size: 16,
            sample_rate: u16::try_from(rate).unwrap_or(0).into(),
        };
        let mut esds = Esds::default();
        let decoder = &mut esds.es_desc.dec_config;
        // These mean MPEG-4 audio (ISO 14496-1, tables 5 and 6).
        (decoder.object_type_indication, decoder.stream_type) = (0x40, 5);
        decoder.dec_specific = Some(config);
        self.codec = Codec::Mp4a(Mp4a { audio, esds, btrt: None, taic: None });
        Some(self)
    }

    /// The data is a WAVEFORMATEX: the format, the channels and the rate, in little-endian order.
    fn with_g711(mut self, data: &[u8]) -> Option<PlayableTrack> {
        let [format, 0, channels @ 1..=2, 0, low, high, 0, 0] = *data.first_chunk::<8>()? else {
            return None;
        };
        let name = match format {
            write::A_LAW => "alaw",
            write::MU_LAW => "ulaw",
            _ => return None,
        };
        let rate = Some(u16::from_le_bytes([low, high])).filter(|rate| *rate >= 8_000)?;
        name.clone_into(&mut self.codec_name);
        self.bytes_per_second = i64::from(rate) * i64::from(channels);
        let audio = Audio {
            data_reference_index: 1,
            channel_count: channels.into(),
            sample_size: 16,
            sample_rate: rate.into(),
        };
        // `mp4_atom` has no entry for G.711. This one has the same fields, and `mp4` renames it.
        self.codec = Codec::Twos(Twos { audio, pcmc: None, chnl: None, btrt: None });
        Some(self)
    }

    fn visual(&self) -> Visual {
        Visual {
            data_reference_index: 1,
            width: self.width,
            height: self.height,
            ..Visual::default()
        }
    }
}

fn uint<T: TryFrom<u64>>(parent: &[u8], id: u32) -> Option<T> {
    ebml::uint(find(parent, id)?)?.try_into().ok()
}
