//! The operations that start streaming sessions.

use api_video::errors::{ensure, invalid};
use api_video::*;
use api_wire::error::service_unavailable;
use api_wire::timestamp::Timestamp;

use super::selection::FragmentSelection;
use super::session::{DiscontinuityPolicy, KEY_PURPOSE, LATE_MS_MAX, PlaybackSession, SessionMode};
use super::{media, no_fragments};
use crate::store::{FragmentFilter, FragmentRow, VideoStore};
use crate::{Context, Result, streams};

const DEFAULT_SECONDS: u32 = 300;
const DEFAULT_LIVE_FRAGMENTS: u64 = 5;
const DEFAULT_ON_DEMAND_FRAGMENTS: u64 = 1_000;
/// A replay offers these at once, because players want some to start.
const FIRST_REPLAY_FRAGMENTS: usize = 3;
/// How far a session skips ahead to start with a key frame.
const SKIPPED_MS_MAX: u64 = 10_000;

pub(crate) async fn get_hls_streaming_session_url(
    context: &Context<'_>,
    input: GetHlsStreamingSessionUrlInput,
) -> Result<GetHlsStreamingSessionUrlOutput> {
    ensure!(
        input.container_format != Some(ContainerFormat::MpegTs),
        "ContainerFormat MPEG_TS is not supported. Use FRAGMENTED_MP4."
    );
    let selector = input.hls_fragment_selector.as_ref();
    let range = selector.and_then(|selector| selector.timestamp_range.as_ref());
    let options = Options {
        mode: match input.playback_mode {
            None | Some(HlsPlaybackMode::Live) => SessionMode::Live,
            Some(HlsPlaybackMode::LiveReplay) => SessionMode::LiveReplay,
            Some(HlsPlaybackMode::OnDemand) => SessionMode::OnDemand,
        },
        by_producer: selector.and_then(|selector| selector.fragment_selector_type)
            == Some(HlsFragmentSelectorType::ProducerTimestamp),
        start: range.and_then(|range| range.start_timestamp),
        end: range.and_then(|range| range.end_timestamp),
        seconds: input.expires,
        fragments_max: input.max_media_playlist_fragment_results,
    };
    let mut session = options.start_session(context, &input).await?;
    session.shows_times =
        input.display_fragment_timestamp == Some(HlsDisplayFragmentTimestamp::Always);
    session.set_discontinuities(match input.discontinuity_mode {
        None if options.by_producer => DiscontinuityPolicy::Never,
        None => session.discontinuities(),
        Some(HlsDiscontinuityMode::Always) => DiscontinuityPolicy::Always,
        Some(HlsDiscontinuityMode::Never) => DiscontinuityPolicy::Never,
        Some(HlsDiscontinuityMode::OnDiscontinuity) => DiscontinuityPolicy::AtBreaks,
    });
    let url = url(context, "hls/v1/getHLSMasterPlaylist.m3u8", &session).await?;
    Ok(GetHlsStreamingSessionUrlOutput { hls_streaming_session_url: Some(url) })
}

pub(crate) async fn get_dash_streaming_session_url(
    context: &Context<'_>,
    input: GetDashStreamingSessionUrlInput,
) -> Result<GetDashStreamingSessionUrlOutput> {
    let selector = input.dash_fragment_selector.as_ref();
    let range = selector.and_then(|selector| selector.timestamp_range.as_ref());
    let options = Options {
        mode: match input.playback_mode {
            None | Some(DashPlaybackMode::Live) => SessionMode::Live,
            Some(DashPlaybackMode::LiveReplay) => SessionMode::LiveReplay,
            Some(DashPlaybackMode::OnDemand) => SessionMode::OnDemand,
        },
        by_producer: selector.and_then(|selector| selector.fragment_selector_type)
            == Some(DashFragmentSelectorType::ProducerTimestamp),
        start: range.and_then(|range| range.start_timestamp),
        end: range.and_then(|range| range.end_timestamp),
        seconds: input.expires,
        fragments_max: input.max_manifest_fragment_results,
    };
    let session = PlaybackSession {
        is_dash: true,
        discontinuities: DiscontinuityPolicy::Never.into(),
        shows_times: input.display_fragment_timestamp == Some(DashDisplayFragmentTimestamp::Always),
        shows_numbers: input.display_fragment_number == Some(DashDisplayFragmentNumber::Always),
        ..options.start_session(context, &input).await?
    };
    let url = url(context, "dash/v1/getDASHManifest.mpd", &session).await?;
    Ok(GetDashStreamingSessionUrlOutput { dash_streaming_session_url: Some(url) })
}

/// The options that HLS and DASH share.
struct Options {
    mode: SessionMode,
    by_producer: bool,
    start: Option<Timestamp>,
    end: Option<Timestamp>,
    seconds: Option<u32>,
    fragments_max: Option<u64>,
}

impl Options {
    async fn start_session(
        &self,
        context: &Context<'_>,
        input: &impl NamesStream,
    ) -> Result<PlaybackSession> {
        let selection = self.selection()?;
        let stream = streams::find(context, input).await?;
        stream.check_retention()?;
        selection.check_end(context, &stream)?;
        let store = VideoStore::new(context.backend, &stream, Some(context.requester.clone()));
        let limit = self.fragments_max.unwrap_or(match self.mode {
            SessionMode::Live | SessionMode::LiveReplay => DEFAULT_LIVE_FRAGMENTS,
            SessionMode::OnDemand => DEFAULT_ON_DEMAND_FRAGMENTS,
        }) as usize;
        let mut fragments = match self.mode {
            SessionMode::Live => store.last(FragmentFilter::ALL, limit).await?,
            SessionMode::LiveReplay => {
                selection.oldest(&store, limit.min(FIRST_REPLAY_FRAGMENTS)).await?
            }
            SessionMode::OnDemand => selection.oldest(&store, limit).await?,
        };
        let now_ms = context.backend.env.clock.stamp().ok_or_else(service_unavailable)?.0;
        let last = fragments.last().cloned().ok_or_else(no_fragments)?;
        if self.mode == SessionMode::Live {
            if last.server_ms + last.duration_ms + LATE_MS_MAX < now_ms {
                return Err(no_fragments());
            }
            // Fragments before a break may be days old, or have other tracks.
            fragments.retain(|fragment| fragment.breaks == last.breaks);
        }
        // After a discontinuity, players drop frames up to the next key frame.
        let discontinuities = if fragments.iter().all(FragmentRow::is_independent) {
            DiscontinuityPolicy::Always
        } else {
            DiscontinuityPolicy::AtBreaks
        };
        fragments.drain(..first_key(&fragments).unwrap_or(0));
        let first = &fragments[0];
        // This checks the codecs, and that the caller may decrypt.
        media::tracks(&store, first).await?;
        Ok(PlaybackSession {
            stream_arn: stream.arn.clone(),
            expires_ms: now_ms + u64::from(self.seconds.unwrap_or(DEFAULT_SECONDS)) * 1_000,
            mode: self.mode.into(),
            selection: selection.starting_at(first),
            fragments_max: if self.mode == SessionMode::OnDemand { fragments.len() } else { limit }
                as u32,
            first_position: first.position,
            first_breaks: first.breaks,
            origin_ms: first.elapsed_ms,
            live_since_ms: now_ms.saturating_sub(fragments.iter().map(media::span_ms).sum()),
            discontinuities: discontinuities.into(),
            ..PlaybackSession::default()
        })
    }

    fn selection(&self) -> Result<FragmentSelection> {
        let start = match (self.mode, self.start, self.end) {
            (SessionMode::Live, None, None) => Ok(Timestamp::default()),
            (SessionMode::LiveReplay, Some(start), _)
            | (SessionMode::OnDemand, Some(start), Some(_)) => Ok(start),
            (SessionMode::Live, ..) => Err("PlaybackMode LIVE takes no TimestampRange."),
            (SessionMode::LiveReplay, ..) => {
                Err("PlaybackMode LIVE_REPLAY needs a StartTimestamp.")
            }
            (SessionMode::OnDemand, None, None) => {
                Err("The FragmentSelector is required for ON_DEMAND PlaybackMode.")
            }
            (SessionMode::OnDemand, ..) => {
                Err("PlaybackMode ON_DEMAND needs a complete TimestampRange.")
            }
        };
        FragmentSelection::new(self.by_producer, start.map_err(invalid)?, self.end)
    }
}

/// The index of an early fragment that starts with a key frame. Players may stall on any other.
fn first_key(fragments: &[FragmentRow]) -> Option<usize> {
    let first = fragments.first()?;
    let is_early = |fragment: &&FragmentRow| {
        fragment.breaks == first.breaks && fragment.elapsed_ms <= first.elapsed_ms + SKIPPED_MS_MAX
    };
    fragments.iter().take_while(is_early).position(|fragment| fragment.starts_with_key)
}

async fn url(context: &Context<'_>, path: &str, session: &PlaybackSession) -> Result<String> {
    node_identity::prepare_sessions(context).await?;
    let key =
        node_identity::signing_key(context.backend, KEY_PURPOSE).ok_or_else(service_unavailable)?;
    Ok(format!("{}/{path}?SessionToken={}", streams::endpoint(context)?, session.sign(&key)))
}
