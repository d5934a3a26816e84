//! Runs ffmpeg on frames that a producer sent, and that may be hostile.
//!
//! The child never sees the producer's container. It gets Matroska written here through a pipe,
//! and may use one demuxer and two decoders. Its output is Matroska too, so each image has its
//! timecode, and a frame that fails to decode does not shift the others.

use std::collections::BTreeMap;
use std::io;
use std::path::Path;
use std::process::Stdio;
use std::time::Duration;

use api_video::errors::{self, ensure};
use api_video::{Format, GetImagesInput};
use api_wire::error::internal_failure;
use bytes::Bytes;
use node_media::frames::MediaFrame;
use node_media::write::HeaderTrack;
use node_media::{ebml, write};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::process::{Child, Command};

use crate::Result;

const TIMEOUT: Duration = Duration::from_secs(20);
const OUTPUT_BYTES_MAX: u64 = 8 << 20;
/// The model allows 6 MiB of Base64.
const IMAGE_BYTES_MAX: usize = (6 << 20) / 4 * 3;
/// Frames get new timecodes at this distance, because the producer's need not be distinct.
const FRAME_MS: u64 = 40;
const ARGUMENTS: &str = "-nostdin -loglevel quiet -filter_threads 1 -copyts \
    -protocol_whitelist pipe -codec_whitelist h264,hevc -max_pixels 16777216 -threads 1 \
    -f matroska -i pipe:0 \
    -map 0:v:0 -fps_mode passthrough -enc_time_base 1:1000 -threads 1 -f matroska \
    -cluster_size_limit 1";

/// The program and the options of one call.
pub(super) struct Ffmpeg<'a> {
    program: &'a Path,
    scale: String,
    encoder: String,
}

impl<'a> Ffmpeg<'a> {
    pub(super) fn new(program: Option<&'a Path>, input: &GetImagesInput) -> Result<Ffmpeg<'a>> {
        let scale = match (input.width_pixels, input.height_pixels) {
            (None, None) => "iw:ih".to_owned(),
            (Some(width), Some(height)) => format!("{width}:{height}"),
            (None, Some(height)) => format!("'clip(round({height}*iw/ih),1,7680)':{height}"),
            (Some(_), None) => return Err(errors::invalid("WidthPixels requires HeightPixels.")),
        };
        let quality = input.format_config.iter().flatten().next();
        let quality: u32 = quality.map_or(80, |(_, text)| text.parse().unwrap_or(0));
        ensure!((1..=100).contains(&quality), "JPEGQuality must be between 1 and 100.");
        let quantizer = 1 + (100 - quality) * 30 / 99;
        let encoder = match input.format {
            Format::Jpeg => format!("-c:v mjpeg -pix_fmt yuvj420p -qmin 1 -q:v {quantizer}"),
            Format::Png => "-c:v png -pix_fmt rgb24 -pred mixed".to_owned(),
        };
        let program = program.ok_or_else(|| {
            errors::invalid(
                "GetImages needs ffmpeg. Start the server with --ffmpeg PATH. \
                 `millrace dev` looks for it on the PATH.",
            )
        })?;
        Ok(Ffmpeg { program, scale, encoder })
    }

    /// The image that is shown at each of the rising times, or `None` if it cannot be decoded.
    /// If ffmpeg reaches a bound, only the first times are answered, but at least one.
    pub(super) async fn decode(
        &self,
        track: &HeaderTrack,
        frames: &[MediaFrame],
        times_ns: &[i64],
    ) -> Result<Vec<Option<Bytes>>> {
        let mut shown: Vec<usize> = (0..frames.len()).collect();
        shown.sort_by_key(|index| frames[*index].time_ns);
        let mut timecodes = vec![0; frames.len()];
        for (rank, index) in (0..).zip(&shown) {
            timecodes[*index] = rank * FRAME_MS;
        }
        let (mut wanted, mut needed) = (Vec::new(), 0);
        for time in times_ns {
            let later = shown.partition_point(|index| frames[*index].time_ns <= *time);
            let index = shown[later.saturating_sub(1)];
            wanted.push(timecodes[index]);
            needed = needed.max(index + 1);
        }
        timecodes.truncate(needed);

        let child = self.spawn(&wanted).map_err(|error| {
            tracing::warn!(%error, program = %self.program.display(), "cannot start ffmpeg");
            internal_failure()
        })?;
        let mut output = Vec::new();
        let exchange = exchange(child, track, frames, &timecodes, &mut output);
        let is_complete = tokio::time::timeout(TIMEOUT, exchange).await == Ok(Some(()));
        let found = images(&output.into());
        if !is_complete {
            let answered = wanted.partition_point(|timecode| Some(timecode) <= found.keys().last());
            wanted.truncate(answered.max(1));
        }
        Ok(wanted.iter().map(|timecode| found.get(timecode).cloned()).collect())
    }

    fn spawn(&self, timecodes: &[u64]) -> io::Result<Child> {
        let tests: Vec<String> = timecodes.iter().map(|pts| format!("eq(pts,{pts})")).collect();
        let filters = format!("select='{}',scale={},setsar=1", tests.join("+"), self.scale);
        let child = Command::new(self.program)
            .args(ARGUMENTS.split(' ').chain(self.encoder.split(' ')))
            .args(["-vf", &filters, "pipe:1"])
            .env_clear()
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .kill_on_drop(true)
            .spawn()?;
        #[cfg(target_os = "linux")]
        restrict(&child)?;
        Ok(child)
    }
}

/// Limits a child before it gets any input. The limit on CPU time also ends an orphan.
#[cfg(target_os = "linux")]
fn restrict(child: &Child) -> io::Result<()> {
    use rustix::process::{Pid, Resource, Rlimit, getrlimit, prlimit};
    let pid = child.id().and_then(|id| Pid::from_raw(id as i32)).ok_or(io::ErrorKind::NotFound)?;
    for (resource, limit) in [
        (Resource::Data, 1 << 30),
        (Resource::Cpu, 2 * TIMEOUT.as_secs()),
        (Resource::Fsize, 0),
        (Resource::Core, 0),
    ] {
        let maximum = Some(getrlimit(resource).maximum.unwrap_or(u64::MAX).min(limit));
        prlimit(Some(pid), resource, Rlimit { current: maximum, maximum })?;
    }
    Ok(())
}

/// Sends a frame for each timecode, and collects the output. `None` if that is cut short.
async fn exchange(
    mut child: Child,
    track: &HeaderTrack,
    frames: &[MediaFrame],
    timecodes: &[u64],
    output: &mut Vec<u8>,
) -> Option<()> {
    let (mut stdin, stdout) = child.stdin.take().zip(child.stdout.take())?;
    let send = async move {
        stdin.write_all(&write::header(std::slice::from_ref(track))).await?;
        for (frame, timecode) in frames.iter().zip(timecodes) {
            let block = write::ClusterBlock {
                track: 1,
                offset: 0,
                is_key: frame.is_key,
                data: &frame.data,
            };
            stdin.write_all(&write::cluster(*timecode, &[block])).await?;
        }
        io::Result::Ok(())
    };
    // At the bound the pipe is closed, which ends the child and so the sending.
    let receive = async move { stdout.take(OUTPUT_BYTES_MAX).read_to_end(output).await };
    let (_, received) = futures::future::join(send, receive).await;
    received.ok().filter(|bytes| (*bytes as u64) < OUTPUT_BYTES_MAX)?;
    let status = child.wait().await.ok()?;
    tracing::debug!(%status, "ffmpeg has ended");
    Some(())
}

/// The images in the whole clusters of ffmpeg's output, by timecode.
fn images(output: &Bytes) -> BTreeMap<u64, Bytes> {
    let segment = ebml::find(output, ebml::SEGMENT).unwrap_or_default();
    let all = ebml::find_all(segment, ebml::CLUSTER).flat_map(|cluster| {
        let start = ebml::find(cluster, ebml::TIMESTAMP).and_then(ebml::uint);
        ebml::find_all(cluster, ebml::SIMPLE_BLOCK).filter_map(move |block| {
            let ([_track, high, low, _flags], image) = block.split_first_chunk()?;
            let timecode = start?.checked_add_signed(i16::from_be_bytes([*high, *low]).into())?;
            (image.len() <= IMAGE_BYTES_MAX).then(|| (timecode, output.slice_ref(image)))
        })
    });
    all.collect()
}
