//! The manifest of DASH (ISO 23009-1). It has one period, because the timeline has no gaps.

use api_wire::timestamp::Timestamp;
use node_media::mp4::TIMESCALE;
use node_media::tracks::PlayableTrack;

use super::media::span_ms;
use super::session::{PlaybackSession, PlaybackWindow, SessionMode};
use crate::store::format_number;

pub(super) fn manifest(
    token: &str,
    session: &PlaybackSession,
    window: &PlaybackWindow,
    tracks: &[PlayableTrack],
    now_ms: u64,
) -> String {
    let mut text = format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
         <MPD xmlns=\"urn:mpeg:dash:schema:mpd:2011\" xmlns:kvs=\"urn:aws:kinesisvideo:mpd:2019\" \
         profiles=\"urn:mpeg:dash:profile:isoff-live:2011\" {}>\n\
         <Period id=\"0\" start=\"PT0S\">\n",
        timing(session, window, now_ms),
    );
    let (timeline, bandwidth) = (timeline(session, window), window.bits_per_second());
    let first = session.sequence_number(&window.fragments[0]);
    for (number, track) in (1..).zip(tracks) {
        let (kind, size) = if track.is_video() {
            ("video", format!(" width=\"{}\" height=\"{}\"", track.width, track.height))
        } else {
            ("audio", String::new())
        };
        let query = format!("SessionToken={token}&amp;TrackNumber={number}");
        text += &format!(
            "<AdaptationSet id=\"{number}\" contentType=\"{kind}\" mimeType=\"{kind}/mp4\">\n\
             <Representation id=\"{number}\" codecs=\"{}\" bandwidth=\"{bandwidth}\"{size}>\n\
             <SegmentTemplate timescale=\"{TIMESCALE}\" startNumber=\"{first}\" \
             initialization=\"getMP4InitFragment.mp4?{query}\" \
             media=\"getMP4MediaFragment.mp4?{query}&amp;SequenceNumber=$Number$\">\n\
             <SegmentTimeline>\n{timeline}</SegmentTimeline>\n\
             </SegmentTemplate>\n</Representation>\n</AdaptationSet>\n",
            track.codec_name,
        );
    }
    // Without this clock, players ask a server on the internet.
    format!(
        "{text}</Period>\n\
         <UTCTiming schemeIdUri=\"urn:mpeg:dash:utc:direct:2014\" value=\"{}\"/>\n</MPD>\n",
        time(now_ms),
    )
}

/// The manifest's attributes about time. It has no `timeShiftBufferDepth`: after a pause of the
/// camera the timeline lags behind the clock, and players would skip what is new.
fn timing(session: &PlaybackSession, window: &PlaybackWindow, now_ms: u64) -> String {
    let duration = |ms: u64| format!("\"PT{:.3}S\"", ms as f64 / 1_000.0);
    let kind = match session.mode() {
        SessionMode::OnDemand => "type=\"static\"".to_owned(),
        SessionMode::Live | SessionMode::LiveReplay => format!(
            "type=\"dynamic\" availabilityStartTime=\"{}\" publishTime=\"{}\" \
             suggestedPresentationDelay={}",
            time(session.live_since_ms),
            time(now_ms),
            duration(3 * window.longest_ms().max(1_000)),
        ),
    };
    let end = match window.fragments.last().filter(|_| window.is_final) {
        Some(last) => format!(
            "mediaPresentationDuration={}",
            duration(last.elapsed_ms + span_ms(last) - session.origin_ms)
        ),
        None => "minimumUpdatePeriod=\"PT1S\"".to_owned(),
    };
    format!("{kind} {end} minBufferTime={}", duration(window.longest_ms()))
}

fn timeline(session: &PlaybackSession, window: &PlaybackWindow) -> String {
    let ticks = |ms: u64| ms * u64::from(TIMESCALE / 1_000);
    let mut text = String::new();
    for fragment in &window.fragments {
        let start = ticks(fragment.elapsed_ms - session.origin_ms);
        text += &format!("<S t=\"{start}\" d=\"{}\"", ticks(span_ms(fragment)));
        if session.shows_times {
            text += &format!(" kvs:ts=\"{}\"", time(session.selection.time_ms(fragment)));
        }
        if session.shows_numbers {
            text += &format!(" kvs:fn=\"{}\"", format_number(fragment.number));
        }
        text += "/>\n";
    }
    text
}

fn time(ms: u64) -> Timestamp {
    Timestamp::from_millis(ms).unwrap_or_default()
}
