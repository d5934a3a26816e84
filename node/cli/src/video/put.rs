//! `millrace video put`: runs a source and the upload side by side, and reports the outcome.

use std::cell::Cell;
use std::collections::VecDeque;
use std::time::Duration;

use anyhow::{anyhow, bail, ensure};
use clap::Args;
use http::Uri;
use indicatif::DecimalBytes;
use node_client::api::VIDEO;
use node_client::exit::{ExitKind, usage};
use node_client::{ApiTarget, exit_of, has_code, is_not_found, stop_on_signal};
use raft::env::Env;
use serde_json::json;
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;

use super::buffer::FragmentBuffer;
use super::camera::RtspCamera;
use super::file::MediaFile;
use super::upload::MediaUpload;
use crate::access::SharedAccessFlags;
use crate::manage::VIDEO_STREAM;

/// How long to retry for a file or pipe, and how long to wait after Ctrl-C.
const RETRY_TIMEOUT: Duration = Duration::from_secs(60);

/// Flags of `video put`.
#[derive(Args, Debug)]
pub struct VideoPutFlags {
    /// The stream's name.
    stream: String,
    /// A Matroska file, `-` for standard input, or `rtsp://USER:PASSWORD@HOST/PATH`. The password
    /// can be in MILLRACE_CAMERA_PASSWORD instead.
    source: String,
    /// Create the stream if it does not exist.
    #[arg(long)]
    create: bool,
    /// How long a new stream keeps video.
    #[arg(long, default_value_t = 24, requires = "create")]
    retention_hours: u32,
    /// When the file's recording began: an age such as 2h, or a time [default: now].
    #[arg(long, value_name = "TIME", value_parser = node_client::parse_time)]
    start: Option<u64>,
    /// Do not record the camera's audio.
    #[arg(long)]
    no_audio: bool,
    /// Another node's URL, to use when the endpoint fails. Can be repeated.
    #[arg(long, value_name = "URL", value_delimiter = ',')]
    fallback: Vec<Uri>,
    /// Give up after retrying for this long [default: 60; no limit for a camera].
    #[arg(long)]
    retry_seconds: Option<u64>,
}

enum Source {
    Camera(RtspCamera),
    File(MediaFile),
}

impl VideoPutFlags {
    pub(super) async fn run(&self, env: &Env, shared: &SharedAccessFlags) -> anyhow::Result<()> {
        let (source, wait_max) = self.source()?;
        let (targets, retention_hours) = self.connect(env, &shared.target).await?;
        if retention_hours == 0 {
            eprintln!("the stream has no retention: only live consumers get this video");
        }
        let (read, stop) = (Cell::new(0), stop_on_signal()?);
        let (buffer, input) = FragmentBuffer::new(&read);
        let mut upload = MediaUpload {
            env,
            stream: &self.stream,
            targets,
            final_event: if retention_hours == 0 { "RECEIVED" } else { "PERSISTED" },
            wait_max: self.retry_seconds.map_or(wait_max, Duration::from_secs),
            input,
            window: VecDeque::new(),
            fragments: 0,
            bytes: 0,
        };
        // After an error of the source, the fragments before it are still sent.
        let reading = async {
            Ok(match source {
                Source::Camera(camera) => camera.read(env, buffer, &stop).await,
                Source::File(file) => file.read(env, self.start, buffer, &stop).await,
            })
        };
        let outcome = tokio::select! {
            biased;
            both = futures::future::try_join(reading, upload.run()) => both.and_then(|it| it.0),
            outcome = abort(&stop) => outcome,
        };
        let (fragments, lost) = (upload.fragments, read.get() - upload.fragments);
        if fragments == 0 {
            outcome?;
            bail!("nothing was recorded: the source has sent no complete fragment");
        }
        let (verb, size) = (upload.final_event.to_lowercase(), DecimalBytes(upload.bytes));
        let noun = if fragments == 1 { "fragment" } else { "fragments" };
        let result = json!({ "Fragments": fragments, "Bytes": upload.bytes });
        shared.print(&result, [format!("{fragments} {noun} {verb} ({size})")]);
        let error = outcome.err().or((lost > 0).then(|| anyhow!("{lost} fragments were dropped")));
        let partial = ExitKind::Partial.with_message("some video was not persisted");
        error.map_or(Ok(()), |error| Err(error.context(partial)))
    }

    /// The source, and its default for `--retry-seconds`.
    fn source(&self) -> anyhow::Result<(Source, Duration)> {
        // An error about the name would show the camera's password.
        ensure!(!self.stream.contains('/'), usage("the stream's name must come first"));
        if self.source.contains(":/") {
            ensure!(self.start.is_none(), usage("--start is only for files and pipes"));
            return Ok((
                Source::Camera(RtspCamera::new(&self.source, !self.no_audio)?),
                Duration::MAX,
            ));
        }
        ensure!(!self.no_audio, usage("--no-audio is only for cameras"));
        Ok((Source::File(MediaFile::open(&self.source)?), RETRY_TIMEOUT))
    }

    /// All endpoints, starting with one that works, and the stream's retention.
    async fn connect(&self, env: &Env, first: &ApiTarget) -> anyhow::Result<(Vec<ApiTarget>, u64)> {
        let mut targets = vec![first.clone(); 1 + self.fallback.len()];
        for (target, url) in targets[1..].iter_mut().zip(&self.fallback) {
            target.endpoint = Some(url.clone());
        }
        let mut untried = self.fallback.len();
        loop {
            match self.find_or_create(env, &targets[0]).await {
                Err(error) if untried > 0 && exit_of(&error) == ExitKind::Unreachable => {
                    untried -= 1
                }
                outcome => return Ok((targets, outcome?)),
            }
            targets.rotate_left(1);
        }
    }

    /// Returns the retention in hours.
    async fn find_or_create(&self, env: &Env, target: &ApiTarget) -> anyhow::Result<u64> {
        let (client, name) = (&mut target.client(env).await?, &self.stream);
        let mut found = VIDEO_STREAM.describe(client, name).await;
        if found.as_ref().is_err_and(is_not_found) {
            let problem = format!("the video stream {name} does not exist; add --create");
            ensure!(self.create, ExitKind::NotFound.with_message(problem));
            let input = json!({ "StreamName": name, "DataRetentionInHours": self.retention_hours });
            found = match client.invoke(VIDEO, "CreateStream", &input).await {
                Err(error) if !has_code(&error, "ResourceInUseException") => Err(error),
                _ => VIDEO_STREAM.describe(client, name).await,
            };
        }
        Ok(found?["DataRetentionInHours"].as_u64().unwrap_or_default())
    }
}

/// Fails at the second signal, or a while after the first.
async fn abort(stop: &CancellationToken) -> anyhow::Result<()> {
    stop.cancelled().await;
    let second_signal = stop_on_signal()?;
    eprintln!("sending the rest; press Ctrl-C again to abandon it");
    let _ = timeout(RETRY_TIMEOUT, second_signal.cancelled()).await;
    Err(anyhow!("interrupted before all fragments were persisted"))
}
