//! The playlists of HLS (RFC 8216). Their URLs are relative, so they work behind any proxy.

use api_wire::timestamp::Timestamp;
use node_media::tracks::PlayableTrack;

use super::media::span_ms;
use super::session::{DiscontinuityPolicy, PlaybackSession, PlaybackWindow, SessionMode};
use crate::store::{FragmentRow, format_number};

pub(super) fn master_playlist(
    token: &str,
    window: &PlaybackWindow,
    tracks: &[PlayableTrack],
) -> String {
    let url = |track| format!("getHLSMediaPlaylist.m3u8?SessionToken={token}&TrackNumber={track}");
    let codecs = Vec::from_iter(tracks.iter().map(|track| &*track.codec_name)).join(",");
    let mut text = "#EXTM3U\n".to_owned();
    let mut variant = format!("BANDWIDTH={},CODECS=\"{codecs}\"", window.bits_per_second());
    for track in tracks {
        if track.is_video() {
            variant += &format!(",RESOLUTION={}x{}", track.width, track.height);
        } else {
            variant += ",AUDIO=\"audio\"";
            text += "#EXT-X-MEDIA:TYPE=AUDIO,GROUP-ID=\"audio\",NAME=\"audio\",";
            text += &format!("DEFAULT=YES,AUTOSELECT=YES,URI=\"{}\"\n", url(2));
        }
    }
    format!("{text}#EXT-X-STREAM-INF:{variant}\n{}\n", url(1))
}

pub(super) fn media_playlist(
    token: &str,
    session: &PlaybackSession,
    window: &PlaybackWindow,
    track: usize,
) -> String {
    let discontinuities = |fragment: &FragmentRow| match session.discontinuities() {
        DiscontinuityPolicy::Never => 0,
        DiscontinuityPolicy::Always => fragment.position - session.first_position,
        DiscontinuityPolicy::AtBreaks => fragment.breaks - session.first_breaks,
    };
    let mut previous = &window.fragments[0];
    let mut text = format!(
        "#EXTM3U\n#EXT-X-VERSION:7\n#EXT-X-TARGETDURATION:{}\n\
         #EXT-X-MEDIA-SEQUENCE:{}\n#EXT-X-DISCONTINUITY-SEQUENCE:{}\n",
        ((window.longest_ms() + 500) / 1_000).max(1),
        session.sequence_number(previous),
        discontinuities(previous),
    );
    text += match session.mode() {
        SessionMode::Live => "",
        SessionMode::LiveReplay => "#EXT-X-START:TIME-OFFSET=0\n",
        SessionMode::OnDemand => "#EXT-X-PLAYLIST-TYPE:VOD\n",
    };
    if window.fragments.iter().all(FragmentRow::is_independent) {
        text += "#EXT-X-INDEPENDENT-SEGMENTS\n";
    }
    let query = format!("SessionToken={token}&TrackNumber={track}");
    // ffmpeg's last fragment often has only audio. hls.js stalls if the video ends with an empty
    // segment, or if the audio has more discontinuities than the video.
    let has_video = |one: &&FragmentRow| one.duration_ms > 0 || one.starts_with_key;
    let last = window.fragments.iter().rfind(has_video).unwrap_or(previous);
    let listed = window.fragments.iter().take_while(|one| match track {
        1 => one.position <= last.position,
        _ => discontinuities(one) <= discontinuities(last),
    });
    for (index, fragment) in listed.enumerate() {
        if discontinuities(fragment) != discontinuities(previous) {
            text += "#EXT-X-DISCONTINUITY\n";
        }
        let run = session.run(fragment);
        if index == 0 || run != session.run(previous) {
            text += &format!("#EXT-X-MAP:URI=\"getMP4InitFragment.mp4?{query}&Run={run}\"\n");
        }
        if session.shows_times
            && let Some(time) = Timestamp::from_millis(session.selection.time_ms(fragment))
        {
            text += &format!("#EXT-X-PROGRAM-DATE-TIME:{time}\n");
        }
        text += &format!(
            "#EXTINF:{:.3},\ngetMP4MediaFragment.mp4?FragmentNumber={}&{query}\n",
            span_ms(fragment) as f64 / 1_000.0,
            format_number(fragment.number),
        );
        previous = fragment;
    }
    text + if window.is_final { "#EXT-X-ENDLIST\n" } else { "" }
}
