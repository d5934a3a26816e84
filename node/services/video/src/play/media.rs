//! Reads a stored fragment's tracks and frames, and places it on a timeline.

use std::sync::Arc;

use api_video::specs;
use api_wire::error::ApiError;
use api_wire::protocol::ByteStream;
use bytes::Bytes;
use futures::stream::{self, StreamExt};
use node_media::frames::{
    MediaFrame, drop_leading_frames, frames, mark_splice, repeat_parameter_sets,
};
use node_media::mp4::TimelinePosition;
use node_media::tracks::{PlayableTrack, PlayableTracks};

use super::unplayable;
use crate::Result;
use crate::store::{FragmentFilter, FragmentRow, VideoStore};

/// A fragment in memory.
pub(super) struct LoadedFragment {
    header: PlayableTracks,
    /// It holds a share of the store's budget, which also stands for converted frames.
    bytes: Bytes,
    /// Whether the decoder may have other parameter sets.
    is_after_break: bool,
    /// Whether its leading frames lack the frames that they refer to.
    is_cut_open: bool,
}

impl LoadedFragment {
    /// `first_breaks` is the count of breaks at the start of the clip or the session.
    pub(super) async fn read(
        store: &VideoStore,
        fragment: &FragmentRow,
        first_breaks: u64,
    ) -> Result<LoadedFragment> {
        Ok(LoadedFragment {
            header: header(store, fragment).await?,
            bytes: store.whole(fragment).await?,
            is_after_break: fragment.breaks != first_breaks,
            is_cut_open: starts_run(store, fragment).await?,
        })
    }

    /// The frames for a decoder that was set up for `wanted`. A missing track has none.
    pub(super) fn frames(&self, wanted: &PlayableTrack) -> Result<Vec<MediaFrame>> {
        let tracks = self.header.all();
        let Some(track) = tracks.iter().find(|track| track.is_video() == wanted.is_video()) else {
            return Ok(Vec::new());
        };
        if !track.can_follow(wanted) {
            let message = "The video's codec or the audio's format changes between the fragments.";
            return Err(ApiError::new(&specs::INVALID_CODEC_PRIVATE_DATA, message));
        }
        let mut frames = frames(&self.header, track, &self.bytes).map_err(unplayable)?;
        if self.is_cut_open {
            drop_leading_frames(track, &mut frames);
        }
        if self.is_cut_open && self.is_after_break {
            mark_splice(track, &mut frames);
        }
        if self.is_after_break {
            repeat_parameter_sets(track, &mut frames);
        }
        Ok(frames)
    }

    /// The data of some of its frames.
    pub(super) fn send(self, frames: Vec<MediaFrame>) -> ByteStream {
        holding(stream::iter(frames).map(|frame| Ok(frame.data)).boxed(), self.bytes)
    }
}

/// A reply of known length.
pub(super) struct MediaContent {
    pub(super) bytes: usize,
    pub(super) pieces: ByteStream,
}

impl MediaContent {
    pub(super) fn new(head: impl Into<Bytes>) -> MediaContent {
        let head: Bytes = head.into();
        MediaContent { bytes: head.len(), pieces: stream::iter([Ok(head)]).boxed() }
    }

    pub(super) fn followed_by(self, bytes: usize, pieces: ByteStream) -> MediaContent {
        MediaContent { bytes: self.bytes + bytes, pieces: self.pieces.chain(pieces).boxed() }
    }
}

/// Keeps `held` until the stream and all its pieces are dropped.
pub(super) fn holding(pieces: ByteStream, held: impl Send + Sync + 'static) -> ByteStream {
    struct Piece<T>(Bytes, #[expect(dead_code, reason = "it is only held")] Arc<T>);
    impl<T> AsRef<[u8]> for Piece<T> {
        fn as_ref(&self) -> &[u8] {
            &self.0
        }
    }
    let held = Arc::new(held);
    pieces.map(move |piece| Ok(Bytes::from_owner(Piece(piece?, held.clone())))).boxed()
}

/// The fragment's video track, and then perhaps its audio track.
pub(super) async fn tracks(
    store: &VideoStore,
    fragment: &FragmentRow,
) -> Result<Vec<PlayableTrack>> {
    Ok(header(store, fragment).await?.all())
}

/// Whether it is the first stored fragment, or the first after a break.
async fn starts_run(store: &VideoStore, fragment: &FragmentRow) -> Result<bool> {
    // After a break, a fragment is placed exactly at the end of its predecessor.
    if fragment.timeline_ms != fragment.elapsed_ms {
        return Ok(false);
    }
    let before = store.last(FragmentFilter::ALL.positions(..fragment.position), 1).await?;
    Ok(before.last().is_none_or(|before| before.breaks != fragment.breaks))
}

async fn header(store: &VideoStore, fragment: &FragmentRow) -> Result<PlayableTracks> {
    PlayableTracks::parse(&store.header(fragment).await?).map_err(unplayable)
}

/// The fragment's place on a timeline that starts at `origin_ms` of the stream's own.
pub(super) fn placement(fragment: &FragmentRow, origin_ms: u64) -> TimelinePosition {
    let relative = |ms: u64| ms.wrapping_sub(origin_ms) as i64;
    TimelinePosition {
        cluster_ms: relative(fragment.timeline_ms),
        span_ms: relative(fragment.elapsed_ms)..relative(fragment.elapsed_ms + span_ms(fragment)),
    }
}

/// The time from this fragment to the next one on the stream's timeline.
pub(super) fn span_ms(fragment: &FragmentRow) -> u64 {
    (fragment.timeline_ms + fragment.duration_ms).saturating_sub(fragment.elapsed_ms).max(1)
}
