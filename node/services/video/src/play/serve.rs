//! Answers the requests of players. They are not signed: the token in the query is the permission,
//! so the query must not reach a log or an error message.

use std::str::FromStr;

use api_video::errors::{invalid, not_found};
use api_video::specs;
use api_wire::error::{ApiError, internal_failure, service_unavailable};
use api_wire::protocol::Body;
use http::header::{ACCESS_CONTROL_ALLOW_ORIGIN, CACHE_CONTROL, CONTENT_LENGTH, CONTENT_TYPE};
use http::request::Parts;
use http::{Method, Response};
use node_core::service::{Backend, StreamingRequest};
use node_media::mp4;
use node_media::tracks::PlayableTrack;
use ring::hmac;

use super::media::{self, LoadedFragment, MediaContent};
use super::session::{DiscontinuityPolicy, FORBIDDEN, KEY_PURPOSE, PlaybackSession, invalid_token};
use super::{dash, hls, take, unplayable};
use crate::metrics::VIDEO;
use crate::store::{FragmentFilter, FragmentRow, VideoStore, parse_number};
use crate::{Result, VideoService, streams};

/// A playlist takes one more slot for this many fragments, which need about 50 KB.
const FRAGMENTS_PER_SLOT: u32 = 100;

#[derive(Clone, Copy)]
enum File {
    MasterPlaylist,
    MediaPlaylist,
    Manifest,
    InitSegment,
    MediaSegment,
}

impl File {
    fn of(head: &Parts) -> Option<File> {
        Some(match head.uri.path() {
            "/hls/v1/getHLSMasterPlaylist.m3u8" => File::MasterPlaylist,
            "/hls/v1/getHLSMediaPlaylist.m3u8" => File::MediaPlaylist,
            "/dash/v1/getDASHManifest.mpd" => File::Manifest,
            "/hls/v1/getMP4InitFragment.mp4" | "/dash/v1/getMP4InitFragment.mp4" => {
                File::InitSegment
            }
            "/hls/v1/getMP4MediaFragment.mp4" | "/dash/v1/getMP4MediaFragment.mp4" => {
                File::MediaSegment
            }
            _ => return None,
        })
    }

    fn operation(self) -> &'static str {
        self.row().0.trim_end_matches(".Requests")
    }

    /// Its metric in CloudWatch, and its content type.
    fn row(self) -> (&'static str, &'static str) {
        match self {
            File::MasterPlaylist => {
                ("GetHLSMasterPlaylist.Requests", "application/vnd.apple.mpegurl")
            }
            File::MediaPlaylist => {
                ("GetHLSMediaPlaylist.Requests", "application/vnd.apple.mpegurl")
            }
            File::Manifest => ("GetDASHManifest.Requests", "application/dash+xml"),
            File::InitSegment => ("GetMP4InitFragment.Requests", "video/mp4"),
            File::MediaSegment => ("GetMP4MediaFragment.Requests", "video/mp4"),
        }
    }
}

/// Whether a request comes from a player. Other paths are left to buckets named `hls` and `dash`.
pub(crate) fn claims(head: &Parts) -> bool {
    matches!(head.method, Method::GET | Method::HEAD) && File::of(head).is_some()
}

pub(crate) async fn serve(video: &VideoService, arrival: &StreamingRequest<'_>) -> Response<Body> {
    let answered = answer(video, arrival).await;
    if answered.as_ref().is_err_and(|error| error.is(&FORBIDDEN)) {
        let (access, head) = (&arrival.backend().access, arrival.head);
        let operation = File::of(head).map_or("", File::operation);
        access.record_invalid_token(api_video::SERVICE.signing_name, operation, head);
    }
    let response = Response::builder()
        .header("x-amzn-requestid", arrival.request_id)
        .header(ACCESS_CONTROL_ALLOW_ORIGIN, "*")
        .header(CACHE_CONTROL, "no-store");
    let response = match answered {
        Ok((content_type, content)) => response
            .header(CONTENT_TYPE, content_type)
            .header(CONTENT_LENGTH, content.bytes)
            .body(Body::Stream(content.pieces)),
        Err(error) => response
            .status(status(&error))
            .header(CONTENT_TYPE, "application/json")
            .header("x-amzn-errortype", error.spec().shape)
            .extension(error.spec())
            .body(Body::Whole(
                serde_json::json!({ "Message": error.message() }).to_string().into(),
            )),
    };
    response.expect("the status and the headers are valid")
}

/// Players retry after a 503, and give up after the 400 of throttling.
fn status(error: &ApiError) -> u16 {
    if error.is(&specs::CLIENT_LIMIT_EXCEEDED) { 503 } else { error.spec().query_status }
}

async fn answer(
    video: &VideoService,
    arrival: &StreamingRequest<'_>,
) -> Result<(&'static str, MediaContent)> {
    let (backend, uri) = (arrival.backend(), &arrival.head.uri);
    let file = File::of(arrival.head).ok_or_else(internal_failure)?;
    let (metric, content_type) = file.row();
    arrival.name(file.operation());
    let query = Query(uri.query().unwrap_or_default());
    let token = query.text("SessionToken").ok_or_else(invalid_token)?;
    let now_ms = backend.env.clock.stamp().ok_or_else(service_unavailable)?.0;
    let session = PlaybackSession::verify(token, &key(backend).await?, now_ms)?;
    if session.is_dash != uri.path().starts_with("/dash/") {
        return Err(invalid_token());
    }
    let slots = match file {
        File::InitSegment | File::MediaSegment => 1,
        _ => 1 + session.fragments_max / FRAGMENTS_PER_SLOT,
    };
    let slots = take(&video.playback.replies, slots)?;
    let stream = streams::by_arn(backend, &session.stream_arn).await?;
    stream.check_retention()?;
    let store = VideoStore::new(backend, &stream, None);
    let viewer = Viewer { query, token, session, store, now_ms };
    let mut content = viewer.content(file).await?;
    backend.meters.record(stream.record.key.as_ref(), |events| {
        events.add(VIDEO.count(metric), 1);
        if matches!(file, File::MediaSegment) {
            events.add(VIDEO.bytes("GetMP4MediaFragment.OutgoingBytes"), content.bytes as u64);
        }
    });
    content.pieces = media::holding(content.pieces, slots);
    Ok((content_type, content))
}

async fn key(backend: &Backend) -> Result<hmac::Key> {
    if let Some(key) = node_identity::signing_key(backend, KEY_PURPOSE) {
        return Ok(key);
    }
    // Another node may just have created the secret.
    backend.catalog.catch_up(backend.limits.timeout).await.map_err(|_| service_unavailable())?;
    node_identity::signing_key(backend, KEY_PURPOSE).ok_or_else(invalid_token)
}

/// A request with a valid token.
struct Viewer<'a> {
    query: Query<'a>,
    token: &'a str,
    session: PlaybackSession,
    store: VideoStore,
    now_ms: u64,
}

impl Viewer<'_> {
    async fn content(&self, file: File) -> Result<MediaContent> {
        let (token, session, store) = (self.token, &self.session, &self.store);
        Ok(match file {
            File::MasterPlaylist | File::Manifest => {
                let window = session.window(store, self.now_ms).await?;
                let tracks = self.tracks_for(&window.fragments[0]).await?;
                MediaContent::new(if session.is_dash {
                    dash::manifest(token, session, &window, &tracks, self.now_ms)
                } else {
                    hls::master_playlist(token, &window, &tracks)
                })
            }
            File::MediaPlaylist => {
                let window = session.window(store, self.now_ms).await?;
                MediaContent::new(hls::media_playlist(
                    token,
                    session,
                    &window,
                    self.track_number()?,
                ))
            }
            File::InitSegment => {
                let run = self.query.number("Run")?.unwrap_or(0);
                let track = self.track_for(&session.start_of_run(store, run).await?).await?;
                MediaContent::new(mp4::init_segment(&track).map_err(unplayable)?)
            }
            File::MediaSegment => self.media_segment().await?,
        })
    }

    async fn media_segment(&self) -> Result<MediaContent> {
        let (session, store) = (&self.session, &self.store);
        let number = self.query.text("FragmentNumber").and_then(parse_number);
        let select = match (number, self.query.number::<u32>("SequenceNumber")?) {
            (Some(number), None) => FragmentFilter::ALL.numbers(number..=number),
            (None, Some(sequence @ 1..)) => {
                let position = session.first_position + u64::from(sequence - 1);
                FragmentFilter::ALL.positions(position..=position)
            }
            _ => return Err(invalid("A valid FragmentNumber or SequenceNumber is required.")),
        };
        let fragment = session.fragment(store, select).await?;
        let track = self.track_for(&fragment).await?;
        let media = LoadedFragment::read(store, &fragment, session.first_breaks).await?;
        let frames = media.frames(&track)?;
        let placement = media::placement(&fragment, session.origin_ms);
        let sequence = session.sequence_number(&fragment) as u32;
        let head = mp4::segment_head(&track, &frames, &placement, sequence).map_err(unplayable)?;
        let bytes = frames.iter().map(|frame| frame.data.len()).sum();
        Ok(MediaContent::new(head).followed_by(bytes, media.send(frames)))
    }

    /// The tracks of the initialization segments that a player uses for this fragment.
    async fn tracks_for(&self, fragment: &FragmentRow) -> Result<Vec<PlayableTrack>> {
        let (session, store) = (&self.session, &self.store);
        let is_one_run = session.discontinuities() == DiscontinuityPolicy::Never;
        let mut tracks = if is_one_run && fragment.breaks != session.first_breaks {
            media::tracks(store, &session.start_of_run(store, 0).await?).await?
        } else {
            media::tracks(store, fragment).await?
        };
        // HLS does not allow G.711, and its players would then show no picture either.
        tracks.retain(|track| session.is_dash || !track.is_g711());
        Ok(tracks)
    }

    async fn track_for(&self, fragment: &FragmentRow) -> Result<PlayableTrack> {
        let track = self.tracks_for(fragment).await?.into_iter().nth(self.track_number()? - 1);
        track.ok_or_else(|| not_found("The fragment has no such track."))
    }

    fn track_number(&self) -> Result<usize> {
        let number = self.query.number("TrackNumber")?.filter(|number| (1..=2).contains(number));
        number.ok_or_else(|| invalid("TrackNumber must be 1 or 2."))
    }
}

/// No valid value needs percent-encoding.
struct Query<'a>(&'a str);

impl<'a> Query<'a> {
    fn text(&self, name: &str) -> Option<&'a str> {
        self.0.split('&').find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))
    }

    fn number<T: FromStr>(&self, name: &str) -> Result<Option<T>> {
        let number = self.text(name).map(str::parse).transpose();
        number.map_err(|_| invalid(format!("{name} must be a number.")))
    }
}
