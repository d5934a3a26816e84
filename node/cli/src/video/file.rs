//! Cuts a Matroska file or pipe into fragments.

use std::fs::File;
use std::io::{self, IsTerminal, Read};
use std::os::fd::AsFd;
use std::pin::pin;
use std::time::Duration;

use anyhow::{Context, bail, ensure};
use bytes::Bytes;
use node_client::exit::ExitKind;
use node_media::matroska::{MatroskaEvent, MatroskaSplitter};
use node_media::tracks::PlayableTracks;
use node_media::{ebml, write};
use raft::env::Env;
use tokio::sync::mpsc;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

use super::buffer::{FragmentBuffer, MediaSegment, UploadFragment};
use crate::print::quote;

const CHUNK_BYTES: usize = 64 << 10;
/// How long a whole cluster waits for tags that follow it.
const TAG_WAIT: Duration = Duration::from_millis(20);
/// Ctrl-C reaches the pipe's writer too, which then writes its last cluster.
const LAST_CLUSTER_WAIT: Duration = Duration::from_secs(2);

pub(super) struct MediaFile {
    chunks: mpsc::Receiver<io::Result<Bytes>>,
    is_pipe: bool,
}

impl MediaFile {
    /// Waits for the first bytes. `-` is standard input.
    pub(super) fn open(path: &str) -> anyhow::Result<MediaFile> {
        let (file, name) = match path {
            "-" => (io::stdin().as_fd().try_clone_to_owned().map(File::from), "INPUT"),
            _ => (File::open(path), path),
        };
        let mut file = file.with_context(|| format!("cannot open {path}"))?;
        ensure!(
            !file.is_terminal(),
            ExitKind::Usage.with_message("expected a pipe, not a terminal")
        );
        let mut magic = Vec::new();
        (&file).take(4).read_to_end(&mut magic).context("cannot read the input")?;
        ensure!(!magic.is_empty(), "the input is empty");
        ensure!(
            magic == ebml::EBML.to_be_bytes(),
            "the input is not Matroska; convert it as you send it:\n  ffmpeg -i {} -c copy \
             -f matroska -cluster_size_limit 20M -cluster_time_limit 10000 - \
             | millrace {}",
            quote(name),
            same_command_for_a_pipe(path)
        );
        let is_pipe = !file.metadata()?.is_file();
        let (sender, chunks) = mpsc::channel(4);
        // The runtime would wait for a blocked read at its end, so this has its own thread.
        std::thread::spawn(move || {
            let (mut next, mut chunk) = (Ok(Bytes::from(magic)), vec![0; CHUNK_BYTES]);
            while !next.as_ref().is_ok_and(Bytes::is_empty) && sender.blocking_send(next).is_ok() {
                next = file.read(&mut chunk).map(|count| Bytes::copy_from_slice(&chunk[..count]));
            }
        });
        Ok(MediaFile { chunks, is_pipe })
    }

    /// Reads to the end. The first fragment gets the time `start_ms`, or the current time.
    pub(super) async fn read(
        mut self,
        env: &Env,
        start_ms: Option<u64>,
        buffer: FragmentBuffer<'_>,
        stop: &CancellationToken,
    ) -> anyhow::Result<()> {
        let mut first_ms = Some(start_ms.unwrap_or(env.clock.now().0));
        let (mut splitter, mut segment) = (MatroskaSplitter::default(), MediaSegment::default());
        let (mut timecode, mut cluster, mut trailer) = (0, Vec::new(), Vec::new());
        let mut stopped = pin!(async {
            stop.cancelled().await;
            sleep(LAST_CLUSTER_WAIT).await;
        });
        let mut has_ended = false;
        while !has_ended {
            let mut chunk = Bytes::new();
            tokio::select! {
                biased;
                () = stop.cancelled(), if !self.is_pipe => bail!("interrupted before the end"),
                () = &mut stopped => has_ended = true,
                next = self.chunks.recv() => match next {
                    Some(next) => chunk = next.context("cannot read the input")?,
                    None => has_ended = true,
                },
                () = sleep(TAG_WAIT), if self.is_pipe && splitter.may_cut() => splitter.cut(),
            }
            if has_ended {
                splitter.finish();
            }
            while let Some(event) = splitter.next(&mut chunk).context("invalid input")? {
                match event {
                    MatroskaEvent::Header(header) => {
                        warn_if_unplayable(&header);
                        segment.header = header;
                    }
                    MatroskaEvent::Begin { timecode: new, time_ms } => {
                        timecode = new;
                        if let Some(first_ms) = first_ms.take() {
                            segment.start_ms = first_ms.saturating_sub(time_ms);
                        }
                    }
                    MatroskaEvent::Cluster(part) => cluster.extend_from_slice(&part),
                    MatroskaEvent::Trailer(part) => trailer.extend_from_slice(&part),
                    MatroskaEvent::End(_) => {
                        // With a size, the node need not wait for the next cluster.
                        let body =
                            ebml::find(&cluster, ebml::CLUSTER).context("invalid cluster")?;
                        let parts = [write::element(ebml::CLUSTER, body), trailer.split_off(0)];
                        let (segment, bytes) = (segment.clone(), parts.concat().into());
                        cluster.clear();
                        buffer.push(UploadFragment { segment, timecode, bytes }).await;
                    }
                }
            }
        }
        ensure!(first_ms.is_none(), "the input has no frames");
        Ok(())
    }
}

/// This process's arguments, with `-` in place of the file.
fn same_command_for_a_pipe(path: &str) -> String {
    let words = std::env::args_os().skip(1).map(|word| quote(&word.to_string_lossy()));
    let mut words = Vec::from_iter(words);
    // The stream's name comes first, and may be the same.
    if let Some(file) = words.iter_mut().rfind(|word| **word == quote(path)) {
        "-".clone_into(file);
    }
    words.join(" ")
}

/// A stream stores any codec, and consumers of `GetMedia` may want it.
fn warn_if_unplayable(header: &[u8]) {
    match PlayableTracks::parse(header).as_ref().map(PlayableTracks::audio_error) {
        Ok(None) => {}
        Ok(Some(fault)) => eprintln!("clips and players will have no sound: {fault}"),
        Err(fault) => eprintln!("clips and players will not work: {fault}"),
    }
}
