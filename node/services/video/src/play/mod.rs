//! Playback: clips, HLS and DASH. Frames are repackaged as MP4, and never decoded.
//!
//! A node keeps nothing between requests. A session is its token, and sequence numbers and times
//! follow from the stream's index. So every node gives the same answers.

use std::sync::Arc;

use api_video::{errors, specs};
use api_wire::error::ApiError;
use node_media::tracks::UnplayableMedia;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

mod clip;
mod dash;
mod hls;
mod media;
mod selection;
mod serve;
mod session;
mod urls;

pub(crate) use clip::get_clip;
pub(crate) use serve::{claims, serve};
pub(crate) use urls::{get_dash_streaming_session_url, get_hls_streaming_session_url};

use crate::Result;

/// The concurrent clips of a node. Each holds its index and one fragment.
const CLIPS_MAX: usize = 8;
/// The concurrent replies to players. A long playlist counts as several.
const REPLIES_MAX: usize = 1_024;

/// Bounds the playback on one node. The store bounds the bytes of fragments.
pub(crate) struct PlaybackSlots {
    clips: Arc<Semaphore>,
    replies: Arc<Semaphore>,
}

impl Default for PlaybackSlots {
    fn default() -> PlaybackSlots {
        PlaybackSlots {
            clips: Arc::new(Semaphore::new(CLIPS_MAX)),
            replies: Arc::new(Semaphore::new(REPLIES_MAX)),
        }
    }
}

fn take(slots: &Arc<Semaphore>, count: u32) -> Result<OwnedSemaphorePermit> {
    slots.clone().try_acquire_many_owned(count).map_err(|_| errors::throttled())
}

pub(crate) fn unplayable(error: UnplayableMedia) -> ApiError {
    let spec = match error {
        UnplayableMedia::Codec(_) => &specs::UNSUPPORTED_STREAM_MEDIA_TYPE,
        UnplayableMedia::NoCodecData => &specs::MISSING_CODEC_PRIVATE_DATA,
        UnplayableMedia::CodecData => &specs::INVALID_CODEC_PRIVATE_DATA,
        UnplayableMedia::Frame(_) => &specs::INVALID_MEDIA_FRAME,
    };
    ApiError::new(spec, format!("The media cannot be played: {error}."))
}

fn no_fragments() -> ApiError {
    errors::not_found("No fragments found in the stream for the streaming request.")
}
