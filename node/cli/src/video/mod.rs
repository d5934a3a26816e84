//! `millrace video`: video streams from the command line.

use std::fs::File;
use std::io::Write;
use std::path::{Path, PathBuf};

use anyhow::Context;
use clap::{Args, Subcommand};
use http::Request;
use http_body_util::BodyExt;
use indicatif::DecimalBytes;
use node_client::api::VIDEO;
use node_client::{ApiConnection, text, with_timeout};
use raft::env::Env;
use serde_json::{Value, json};

use crate::access::{SharedAccessFlags, items};
use crate::manage::{CreateFlags, DeleteFlags, VIDEO_STREAM};
use crate::print;

mod buffer;
mod camera;
mod file;
mod put;
mod upload;

/// GetClip leaves out what exceeds these limits, and does not say so.
const CLIP_FRAGMENTS_MAX: usize = 200;
const CLIP_BYTES_MAX: u64 = 100_000_000;

/// The subcommands of `video`.
#[derive(Subcommand, Debug)]
pub enum VideoSubcommand {
    /// List the video streams in the region.
    List,
    /// Show a video stream's settings.
    Show {
        /// The stream's name.
        stream: String,
    },
    /// Create a video stream (CreateStream).
    Create {
        /// The name and further settings.
        #[command(flatten)]
        create: CreateFlags,
        /// How long to keep video.
        #[arg(long, default_value_t = 24)]
        retention_hours: u32,
    },
    /// Delete a video stream and its video.
    Delete(DeleteFlags),
    /// Record a Matroska file, a pipe or an RTSP camera.
    ///
    /// Fragments are sent again until they are persisted. Ctrl-C ends the recording and waits for
    /// the rest. Exits with 9 if only a part was persisted.
    Put(put::VideoPutFlags),
    /// Save a time range as an MP4 file, up to 24 hours, 200 fragments or 100 MB.
    #[command(mut_arg("since", |since| since.required(true)))]
    Clip {
        /// The stream's name.
        stream: String,
        /// The file to write.
        file: PathBuf,
        /// What to save.
        #[command(flatten)]
        range: TimeRangeFlags,
    },
    /// Print a URL that plays a stream without credentials.
    ///
    /// It plays live video. With --since it starts earlier, and with --until it has an end.
    Url {
        /// The stream's name.
        stream: String,
        /// What to play.
        #[command(flatten)]
        range: TimeRangeFlags,
        /// Use MPEG-DASH instead of HLS.
        #[arg(long)]
        dash: bool,
        /// How long the URL works, from 5 to 720.
        #[arg(long, default_value_t = 60, value_parser = clap::value_parser!(u32).range(5..=720))]
        expires_minutes: u32,
    },
}

/// Selects the fragments that start in a time range.
#[derive(Args, Debug)]
pub struct TimeRangeFlags {
    /// The start: an age such as 15m, or a time such as 2026-01-31T12:00:00Z.
    #[arg(long, value_name = "TIME", value_parser = node_client::parse_time)]
    since: Option<u64>,
    /// The end, in the same forms. 0s is now.
    #[arg(long, value_name = "TIME", value_parser = node_client::parse_time, requires = "since")]
    until: Option<u64>,
    /// Select by the time of recording, instead of the time of arrival.
    #[arg(long)]
    producer_time: bool,
}

impl VideoSubcommand {
    pub(crate) async fn run(self, env: &Env, shared: &SharedAccessFlags) -> anyhow::Result<()> {
        let client = shared.target.client(env);
        match self {
            VideoSubcommand::List => list(&mut client.await?, shared).await,
            VideoSubcommand::Show { stream } => {
                VIDEO_STREAM.show(&mut client.await?, shared, &stream).await
            }
            VideoSubcommand::Create { create, retention_hours } => {
                let defaults = json!({ "DataRetentionInHours": retention_hours });
                VIDEO_STREAM.create(&mut client.await?, shared, &create, defaults).await
            }
            VideoSubcommand::Delete(delete) => {
                VIDEO_STREAM.delete(&mut client.await?, shared, &delete).await
            }
            VideoSubcommand::Put(put) => put.run(env, shared).await,
            VideoSubcommand::Clip { stream, file, mut range } => {
                // The limit of 24 hours must not reject `--since 1d`.
                let latest = range.since.map(|since| since + 86_400_000);
                range.until = range.until.or(latest.min(Some(env.clock.now().0)));
                let bytes = clip(&mut client.await?, &stream, &range, &file).await?;
                let line = format!("wrote {} to {}", DecimalBytes(bytes), file.display());
                shared.print(&json!({ "Bytes": bytes }), [line]);
                Ok(())
            }
            VideoSubcommand::Url { stream, range, dash, expires_minutes } => {
                let format = if dash { "DASH" } else { "HLS" };
                let mut input = json!({ "StreamName": stream, "Expires": expires_minutes * 60 });
                input["PlaybackMode"] = range.playback_mode().into();
                input[format!("{format}FragmentSelector")] = range.selector();
                if !dash {
                    // The default marks every fragment, which makes players stall.
                    input["DiscontinuityMode"] = "ON_DISCONTINUITY".into();
                }
                let member = format!("{format}StreamingSessionURL");
                let output = client.await?.invoke(VIDEO, &format!("Get{member}"), &input).await?;
                shared.print(&output, [text(&output[member]).to_owned()]);
                Ok(())
            }
        }
    }
}

impl TimeRangeFlags {
    fn selector(&self) -> Value {
        let clock = if self.producer_time { "PRODUCER" } else { "SERVER" };
        let mut selector = json!({ "FragmentSelectorType": format!("{clock}_TIMESTAMP") });
        for (member, time) in [("StartTimestamp", self.since), ("EndTimestamp", self.until)] {
            if let Some(millis) = time {
                selector["TimestampRange"][member] = json!(millis as f64 / 1e3);
            }
        }
        selector
    }

    fn playback_mode(&self) -> &'static str {
        match (self.since, self.until) {
            (None, _) => "LIVE",
            (Some(_), None) => "LIVE_REPLAY",
            (Some(_), Some(_)) => "ON_DEMAND",
        }
    }
}

async fn list(client: &mut ApiConnection, shared: &SharedAccessFlags) -> anyhow::Result<()> {
    let all = client.list(VIDEO, "ListStreams", "StreamInfoList", ["NextToken"; 2]).await?;
    let rows = all.iter().map(|stream| {
        [
            text(&stream["StreamName"]).to_owned(),
            format!("{} h", stream["DataRetentionInHours"]),
            print::cell(stream["CreationTime"].as_f64().map(|it| print::time((it * 1e3) as u64))),
        ]
    });
    shared.print(&json!(all), print::table(["NAME", "RETENTION", "CREATED"], rows));
    Ok(())
}

/// Returns the file's size.
async fn clip(
    client: &mut ApiConnection,
    stream: &str,
    range: &TimeRangeFlags,
    path: &Path,
) -> anyhow::Result<u64> {
    let input = json!({ "StreamName": stream, "ClipFragmentSelector": range.selector() });
    let request = Request::post("/getClip").body(input.to_string().into())?;
    let mut body = with_timeout(client.download(VIDEO.service(), request)).await?;
    let failed = || format!("cannot write {}", path.display());
    let (mut file, mut bytes) = (File::create(path).with_context(failed)?, 0);
    loop {
        let frame = with_timeout(async { Ok(body.frame().await.transpose()?) }).await;
        let frame = frame.with_context(|| format!("{} is incomplete", path.display()))?;
        let Some(frame) = frame else { break };
        let data = frame.into_data().unwrap_or_default();
        file.write_all(&data).with_context(failed)?;
        bytes += data.len() as u64;
    }
    let mut input = json!({ "StreamName": stream, "FragmentSelector": range.selector() });
    input["MaxResults"] = json!(CLIP_FRAGMENTS_MAX + 1);
    // A caller who may not list fragments only misses the warning.
    let listed = client.invoke(VIDEO, "ListFragments", &input).await.unwrap_or_default();
    let sizes = || items(&listed["Fragments"]).filter_map(|it| it["FragmentSizeInBytes"].as_u64());
    if sizes().count() > CLIP_FRAGMENTS_MAX || sizes().sum::<u64>() > CLIP_BYTES_MAX {
        eprintln!("the clip ends early: it holds at most {CLIP_FRAGMENTS_MAX} fragments or 100 MB");
    }
    Ok(bytes)
}
