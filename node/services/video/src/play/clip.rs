//! `GetClip`. The fragments are read twice, one at a time: first for the index, then for the
//! frames. So no clip is ever in memory, and bad media is reported before the reply begins.

use std::collections::BTreeMap;

use api_video::{ClipFragmentSelectorType, GetClipInput};
use futures::stream::{self, StreamExt, TryStreamExt};
use http::header::CONTENT_LENGTH;
use node_core::service::StreamedResponse;
use node_media::frames::MediaFrame;
use node_media::mp4::ClipIndex;
use node_media::tracks::PlayableTrack;

use super::media::{self, LoadedFragment, MediaContent};
use super::selection::FragmentSelection;
use super::{take, unplayable};
use crate::metrics::VIDEO;
use crate::store::{FragmentRow, VideoStore};
use crate::{Context, Result, streams};

/// AWS's limits. A clip ends where it reaches one.
const FRAGMENTS_MAX: usize = 200;
const BYTES_MAX: usize = 100_000_000;
/// Bounds the index. It allows an hour at 60 frames a second, with audio.
const FRAMES_MAX: usize = 400_000;

pub(crate) async fn get_clip(
    context: &Context<'_>,
    input: GetClipInput,
) -> Result<StreamedResponse> {
    let selector = &input.clip_fragment_selector;
    let selection = FragmentSelection::new(
        selector.fragment_selector_type == ClipFragmentSelectorType::ProducerTimestamp,
        selector.timestamp_range.start_timestamp,
        Some(selector.timestamp_range.end_timestamp),
    )?;
    let stream = streams::find(context, &input).await?;
    stream.check_retention()?;
    selection.check_end(context, &stream)?;
    let slot = take(&context.service.playback.clips, 1)?;
    let store = VideoStore::new(context.backend, &stream, Some(context.requester.clone()));
    let mut fragments = selection.oldest(&store, FRAGMENTS_MAX).await?;
    if selection.by_producer {
        // A time that returns after a break belongs to a duplicate.
        let mut seen = BTreeMap::new();
        fragments.retain(|one| *seen.entry(one.producer_ms).or_insert(one.breaks) == one.breaks);
    }
    let source = Source {
        tracks: media::tracks(&store, &fragments[0]).await?,
        first_breaks: fragments[0].breaks,
        store,
    };
    let content = source.clip(fragments).await?;
    context.backend.meters.record(stream.record.key.as_ref(), |events| {
        events.add(VIDEO.count("GetClip.Requests"), 1);
        events.add(VIDEO.bytes("GetClip.OutgoingBytes"), content.bytes as u64);
    });
    let mut reply =
        StreamedResponse::raw(context, "video/mp4", media::holding(content.pieces, slot));
    reply.0.headers_mut().insert(CONTENT_LENGTH, content.bytes.into());
    Ok(reply)
}

#[derive(Clone)]
struct Source {
    store: VideoStore,
    /// Those of the first fragment.
    tracks: Vec<PlayableTrack>,
    first_breaks: u64,
}

impl Source {
    async fn clip(self, fragments: Vec<FragmentRow>) -> Result<MediaContent> {
        let (mut clip, mut included) = (ClipIndex::default(), Vec::new());
        let (mut frame_count, mut length_ms) = (0, 0);
        for fragment in fragments {
            let (_held, frames) = self.read(&fragment).await?;
            let bytes: usize = frames.iter().flatten().map(|frame| frame.data.len()).sum();
            frame_count += frames.iter().map(Vec::len).sum::<usize>();
            if clip.data_bytes() + bytes > BYTES_MAX || frame_count > FRAMES_MAX {
                break;
            }
            let placement = media::placement(&fragment, fragment.elapsed_ms - length_ms);
            for (track, frames) in self.tracks.iter().zip(&frames) {
                clip.add(track, frames, &placement);
            }
            length_ms += media::span_ms(&fragment);
            included.push(fragment);
        }
        let data = stream::iter(included).then(move |fragment| {
            let source = self.clone();
            async move {
                let read = source.read(&fragment).await;
                read.map(|(media, frames)| media.send(frames.concat()))
            }
        });
        let data_bytes = clip.data_bytes();
        let head = MediaContent::new(clip.head().map_err(unplayable)?);
        Ok(head.followed_by(data_bytes, data.try_flatten().boxed()))
    }

    /// A fragment, and its frames for each track.
    async fn read(&self, fragment: &FragmentRow) -> Result<(LoadedFragment, Vec<Vec<MediaFrame>>)> {
        let media = LoadedFragment::read(&self.store, fragment, self.first_breaks).await?;
        let frames: Result<_> = self.tracks.iter().map(|track| media.frames(track)).collect();
        Ok((media, frames?))
    }
}
