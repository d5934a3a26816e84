//! Reads an RTSP camera over TCP, and cuts its frames into fragments at key frames.

use std::convert::Infallible;
use std::time::Duration;

use anyhow::{Context, ensure};
use futures::StreamExt;
use node_client::exit::ExitKind;
use node_client::progress::ProgressDisplay;
use node_media::nal;
use node_media::write::{self, ClusterBlock, HeaderTrack, TrackKind};
use percent_encoding::percent_decode_str;
use raft::env::Env;
use retina::client::{
    Credentials, Demuxed, InitialTimestampPolicy, PlayOptions, Session, SessionOptions,
    SetupOptions, Stream,
};
use retina::codec::{CodecItem, FrameFormat, ParametersRef};
use tokio::time::{Instant, sleep, timeout, timeout_at};
use tokio_util::sync::CancellationToken;

use super::buffer::{FragmentBuffer, MediaSegment, UploadFragment};

/// The timeout for connecting, and for each video frame.
const TIMEOUT: Duration = Duration::from_secs(15);
/// How much video may come before the first key frame. Some cameras send one only each minute.
const KEY_WAIT_MS_MAX: i64 = 120_000;
const RECONNECT_PAUSE: Duration = Duration::from_secs(1);
/// A fragment ends at the first key frame after this duration.
const DURATION_MS_MIN: i64 = 500;
/// At these limits a fragment ends without a key frame.
const DURATION_MS_MAX: i64 = 10_000;
const BYTES_MAX: usize = 16 << 20;
/// How far a frame's time may be outside its fragment. PutMedia allows 20 seconds in all.
const SKEW_MS_MAX: i64 = 4_000;
const VIDEO_TRACK: u8 = 1;
const AUDIO_TRACK: u8 = 2;

/// It has no `Debug`, because it holds a password.
pub(super) struct RtspCamera {
    url: String,
    credentials: Option<Credentials>,
    wants_audio: bool,
}

impl RtspCamera {
    pub(super) fn new(url: &str, wants_audio: bool) -> anyhow::Result<RtspCamera> {
        let rule = "a camera's URL must start with rtsp://; pipe other sources through ffmpeg";
        let rest = url.strip_prefix("rtsp://").context(ExitKind::Usage.with_message(rule))?;
        // People do not escape the `/`, `#` and `@` in their passwords.
        let (login, address) = rest.rsplit_once('@').unwrap_or(("", rest));
        let decode = |text| percent_decode_str(text).decode_utf8_lossy().into_owned();
        let (username, password) = match login.split_once(':') {
            Some((user, password)) => (decode(user), decode(password)),
            None => (decode(login), std::env::var("MILLRACE_CAMERA_PASSWORD").unwrap_or_default()),
        };
        Ok(RtspCamera {
            url: format!("rtsp://{address}"),
            credentials: (!login.is_empty()).then_some(Credentials { username, password }),
            wants_audio,
        })
    }

    /// Records until `stop`. Once the camera has sent a key frame, each failure is retried.
    pub(super) async fn read(
        &self,
        env: &Env,
        buffer: FragmentBuffer<'_>,
        stop: &CancellationToken,
    ) -> anyhow::Result<()> {
        let (mut has_worked, mut failures, mut drops) =
            <(bool, ProgressDisplay, ProgressDisplay)>::default();
        let mut keep = |fragment: Option<UploadFragment>| {
            if fragment.is_some_and(|fragment| !buffer.offer(fragment)) {
                drops.print_line("the buffer is full: dropping video".to_owned());
            }
        };
        loop {
            let mut cutter = Cutter::default();
            let ended = stop.run_until_cancelled(self.record(env, &mut cutter, &mut keep)).await;
            keep(cutter.cut());
            has_worked |= cutter.origin.is_some();
            let Some(Err(error)) = ended else {
                ensure!(has_worked, "nothing was recorded: the camera has sent no key frame");
                return Ok(());
            };
            ensure!(has_worked, "cannot read the camera: {}", explain(&error));
            failures.print_line(format!("reconnecting to the camera: {}", explain(&error)));
            stop.run_until_cancelled(sleep(RECONNECT_PAUSE)).await;
        }
    }

    async fn connect(&self) -> anyhow::Result<Demuxed> {
        let options = SessionOptions::default().creds(self.credentials.clone());
        let mut session = Session::describe(self.url.parse()?, options).await?;
        let find = |media: &str| {
            let streams = session.streams().iter().enumerate();
            let known = streams.filter(|(_, it)| it.media() == media && codec_id(it).is_some());
            // AAC also plays in HLS.
            known.min_by_key(|(_, it)| g711_format(it).is_some()).map(|(index, _)| index)
        };
        let video = find("video").context("it has no H.264 or H.265 video")?;
        let audio = find("audio").filter(|_| self.wants_audio);
        let has_audio = session.streams().iter().any(|stream| stream.media() == "audio");
        if self.wants_audio && has_audio && audio.is_none() {
            eprintln!("recording without audio: the camera's audio is neither AAC nor G.711");
        }
        for stream in [video].into_iter().chain(audio) {
            session.setup(stream, SetupOptions::default().frame_format(FrameFormat::MP4)).await?;
        }
        let options = PlayOptions::default().initial_timestamp(InitialTimestampPolicy::Permissive);
        Ok(session.play(options).await?.demuxed()?)
    }

    async fn record(
        &self,
        env: &Env,
        cutter: &mut Cutter,
        keep: &mut impl FnMut(Option<UploadFragment>),
    ) -> anyhow::Result<Infallible> {
        let mut session = timeout(TIMEOUT, self.connect()).await.context("no response")??;
        let is_played_audio =
            |stream: &&Stream| stream.media() == "audio" && stream.ctx().is_some();
        cutter.audio = session.streams().iter().find(is_played_audio).and_then(track);
        let mut deadline = Instant::now() + TIMEOUT;
        loop {
            let item = timeout_at(deadline, session.next()).await.context("it sends no video")?;
            let (track, time, is_key, data) = match item.context("it closed the connection")?? {
                CodecItem::VideoFrame(it) => {
                    deadline = Instant::now() + TIMEOUT;
                    let stream = &session.streams()[it.stream_id()];
                    if it.has_new_parameters() || cutter.video.is_none() {
                        keep(cutter.cut());
                        cutter.video = track(stream);
                    }
                    // `retina` takes only IDR pictures for key frames.
                    let is_key = match stream.encoding_name() {
                        "h264" => nal::is_avc_key(it.data()),
                        _ => nal::is_hevc_key(it.data()),
                    };
                    (VIDEO_TRACK, it.timestamp(), is_key, it.into_data())
                }
                CodecItem::AudioFrame(it) => {
                    (AUDIO_TRACK, it.timestamp(), true, it.data().to_vec())
                }
                _ => continue,
            };
            let time_ms = (time.elapsed_secs() * 1e3).round() as i64;
            keep(cutter.push(Frame { track, time_ms, is_key, data }, env.clock.now().0)?);
        }
    }
}

struct Frame {
    track: u8,
    /// On the camera's clock.
    time_ms: i64,
    is_key: bool,
    data: Vec<u8>,
}

/// Makes fragments of one session's frames.
#[derive(Default)]
struct Cutter {
    video: Option<HeaderTrack>,
    audio: Option<HeaderTrack>,
    /// The first key frame's time on the camera's clock, and on ours.
    origin: Option<(i64, u64)>,
    /// The time of the first video frame, if that was no key frame.
    skipped_since: Option<i64>,
    /// The open fragment. It starts with video.
    frames: Vec<Frame>,
    bytes: usize,
    /// The lowest timecode for the next fragment. With B-frames, times do not always rise.
    timecode_min: i64,
}

impl Cutter {
    /// Returns the fragment that ends before this frame.
    fn push(&mut self, frame: Frame, now_ms: u64) -> anyhow::Result<Option<UploadFragment>> {
        let is_video = frame.track == VIDEO_TRACK;
        let may_start = is_video && (frame.is_key || self.origin.is_some());
        if self.frames.is_empty() && !may_start {
            ensure!(
                !is_video
                    || frame.time_ms - *self.skipped_since.get_or_insert(frame.time_ms)
                        < KEY_WAIT_MS_MAX,
                "it has sent no key frame for {} seconds; lower its key frame interval",
                KEY_WAIT_MS_MAX / 1_000
            );
            return Ok(None);
        }
        let (origin_ms, _) = *self.origin.get_or_insert((frame.time_ms, now_ms));
        let start_ms = self.frames.first().unwrap_or(&frame).time_ms;
        let offset = frame.time_ms - start_ms.max(origin_ms + self.timecode_min);
        ensure!(
            (-SKEW_MS_MAX..DURATION_MS_MAX + SKEW_MS_MAX).contains(&offset),
            "its timestamps jumped{}",
            if is_video { "" } else { "; try --no-audio" }
        );
        ensure!(self.bytes + frame.data.len() < 2 * BYTES_MAX, "its frames are too large");
        let limit = if frame.is_key { DURATION_MS_MIN } else { DURATION_MS_MAX };
        let is_due = is_video && (offset >= limit || self.bytes >= BYTES_MAX);
        let ended = if is_due { self.cut() } else { None };
        self.bytes += size_of::<Frame>() + frame.data.len();
        self.frames.push(frame);
        Ok(ended)
    }

    fn cut(&mut self) -> Option<UploadFragment> {
        let (frames, (origin_ms, start_ms)) = (std::mem::take(&mut self.frames), self.origin?);
        let timecode = (frames.first()?.time_ms - origin_ms).max(self.timecode_min);
        (self.bytes, self.timecode_min) = (0, timecode + 1);
        let blocks = Vec::from_iter(frames.iter().map(|frame| ClusterBlock {
            track: frame.track,
            offset: (frame.time_ms - origin_ms - timecode) as i16,
            is_key: frame.is_key,
            data: &frame.data,
        }));
        // PutMedia rejects a long fragment that lacks one of its header's tracks.
        let is_silent = blocks.iter().all(|block| block.track == VIDEO_TRACK)
            && blocks.iter().any(|block| i64::from(block.offset) >= DURATION_MS_MIN);
        let mut tracks = vec![self.video.clone()?];
        tracks.extend(self.audio.clone().filter(|_| !is_silent));
        let (header, timecode) = (write::header(&tracks).into(), timecode as u64);
        Some(UploadFragment {
            segment: MediaSegment { header, start_ms },
            timecode,
            bytes: write::cluster(timecode, &blocks).into(),
        })
    }
}

fn codec_id(stream: &Stream) -> Option<&'static str> {
    match stream.encoding_name() {
        "h264" => Some("V_MPEG4/ISO/AVC"),
        "h265" => Some("V_MPEGH/ISO/HEVC"),
        "mpeg4-generic" => Some("A_AAC"),
        _ => g711_format(stream).map(|_| "A_MS/ACM"),
    }
}

fn g711_format(stream: &Stream) -> Option<u8> {
    match stream.encoding_name() {
        "pcma" => Some(write::A_LAW),
        "pcmu" => Some(write::MU_LAW),
        _ => None,
    }
}

fn track(stream: &Stream) -> Option<HeaderTrack> {
    let (private, kind) = match stream.parameters()? {
        ParametersRef::Video(video) => {
            let (width, height) = video.pixel_dimensions();
            (video.extra_data().to_vec(), TrackKind::Video { width, height })
        }
        ParametersRef::Audio(audio) => {
            let (sample_rate, channels) = (audio.clock_rate(), audio.channels().get());
            let private = match g711_format(stream) {
                Some(format) => write::wave_format(format, sample_rate, channels),
                None => audio.extra_data().to_vec(),
            };
            (private, TrackKind::Audio { sample_rate, channels })
        }
        ParametersRef::Message(_) => return None,
    };
    Some(HeaderTrack { codec_id: codec_id(stream)?, codec_private: private, kind })
}

/// Leaves out URLs and dumps of messages, because some cameras take the password in the path.
fn explain(error: &anyhow::Error) -> String {
    if error.downcast_ref().and_then(retina::Error::status_code) == Some(401) {
        return "the user name or password is wrong or missing".to_owned();
    }
    let text = error.to_string();
    let line = text.lines().next().unwrap_or_default();
    Vec::from_iter(line.split(' ').filter(|word| !word.contains('/'))).join(" ")
}

#[test]
fn rare_key_frames_missing_audio_and_a_jump() {
    let kind = TrackKind::Video { width: 16, height: 16 };
    let track = HeaderTrack { codec_id: "any", codec_private: Vec::new(), kind };
    let mut cutter = Cutter::default();
    (cutter.video, cutter.audio) = (Some(track.clone()), Some(track.clone()));
    let mut push = |second: i64| {
        let (time_ms, is_key) = (second * 1000, [2, 4, 17].contains(&second));
        cutter.push(Frame { track: VIDEO_TRACK, time_ms, is_key, data: vec![0] }, 0)
    };
    let fragments = Vec::from_iter((0..20).filter_map(|second| push(second).unwrap()));
    assert_eq!(Vec::from_iter(fragments.iter().map(|it| it.timecode)), [0, 2_000, 12_000]);
    assert_eq!(fragments[0].segment.header, write::header(&[track]));
    assert!(push(60).is_err() && push(3).is_err());
}
