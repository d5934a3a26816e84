//! `GetMedia` and `GetMediaForFragmentList`: each fragment as a Matroska document of its own.
//!
//! The connection pulls one part at a time, so a slow client holds no whole fragment.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::Duration;

use api_video::errors;
use api_video::{
    GetMediaForFragmentListInput, GetMediaInput, StartSelector, StartSelectorType, specs,
};
use api_wire::error::ApiError;
use api_wire::protocol::ByteStream;
use bytes::Bytes;
use futures::{StreamExt, stream};
use node_core::meters::{MeteredEvents, Meters};
use node_core::service::StreamedResponse;
use node_media::{ebml, write};
use tokio::sync::OwnedSemaphorePermit;
use tokio::time::Instant;

use super::{TimestampOrigin, store_of};
use crate::capture::CaptureFailure;
use crate::metrics::VIDEO;
use crate::store::{
    FragmentFilter, FragmentRow, VideoStore, VideoStoreError, format_number, parse_number,
};
use crate::{Context, Result, VideoStream, streams};

/// The most responses that a node sends at a time.
pub(crate) const READERS_MAX: usize = 256;
/// As on AWS.
const CONNECTION_MAX: Duration = Duration::from_secs(45 * 60);
/// Fragments that one query of the index returns.
const BATCH: usize = 64;
const NUMBER_TAG: &str = "AWS_KINESISVIDEO_FRAGMENT_NUMBER";

pub(crate) async fn get_media(
    context: &Context<'_>,
    input: GetMediaInput,
) -> Result<StreamedResponse> {
    let stream = streams::find(context, &input).await?;
    let reader = Reader::new(context, stream, "GetMedia.Requests").ok_or_else(|| {
        let message = format!("This node already serves {READERS_MAX} readers.");
        ApiError::new(&specs::CONNECTION_LIMIT_EXCEEDED, message)
    })?;
    let newest = reader.store.last(FragmentFilter::ALL, 1).await?.pop().unwrap_or_default();
    let follower = Follower {
        select: start(&reader.store, input.start_selector, &newest).await?,
        reader,
        found: VecDeque::new(),
        newest,
        position: None,
        deadline: Instant::now() + CONNECTION_MAX,
    };
    let documents = stream::unfold(Some(follower), |follower| async move {
        let mut follower = follower?;
        match follower.next().await {
            Ok(document) => Some((document?, Some(follower))),
            Err(error) => Some((failure(error, None), None)),
        }
    });
    Ok(StreamedResponse::raw(context, "video/webm", documents.flatten().boxed()))
}

pub(crate) async fn get_media_for_fragment_list(
    context: &Context<'_>,
    input: GetMediaForFragmentListInput,
) -> Result<StreamedResponse> {
    let stream = streams::find(context, &input).await?;
    let numbers: Result<VecDeque<u64>> = input.fragments.iter().map(|text| number(text)).collect();
    let reader = Reader::new(context, stream, "GetMediaForFragmentList.Requests");
    let state = (reader.ok_or_else(errors::throttled)?, numbers?);
    let documents = stream::unfold(state, |(mut reader, mut numbers)| async move {
        let number = numbers.pop_front()?;
        let document = reader.listed(number).await.unwrap_or_else(|error| {
            numbers.clear();
            failure(error, Some(number))
        });
        Some((document, (reader, numbers)))
    });
    Ok(StreamedResponse::raw(context, "video/webm", documents.flatten().boxed()))
}

/// A selection whose first fragment is the one to start with. That one may not exist yet.
async fn start(
    store: &VideoStore,
    selector: StartSelector,
    newest: &FragmentRow,
) -> Result<FragmentFilter> {
    use StartSelectorType::*;
    let missing = |name| errors::invalid(format!("This StartSelectorType requires {name}."));
    let after = |text: Option<String>, name| {
        let number = number(&text.ok_or_else(|| missing(name))?)?;
        Ok(FragmentFilter::ALL.numbers(number.saturating_add(1)..))
    };
    let origin = match selector.start_selector_type {
        Earliest => return Ok(FragmentFilter::ALL),
        Now => return Ok(FragmentFilter::ALL.numbers(newest.number..)),
        FragmentNumber => return after(selector.after_fragment_number, "AfterFragmentNumber"),
        ContinuationToken => return after(selector.continuation_token, "ContinuationToken"),
        ServerTimestamp => TimestampOrigin::Server,
        ProducerTimestamp => TimestampOrigin::Producer,
    };
    let time = selector.start_timestamp.ok_or_else(|| missing("StartTimestamp"))?.as_millis();
    if let Some(holder) = origin.newest_at(store, time).await?
        && time < origin.end_of(&holder)
    {
        // Several fragments may start in the same millisecond.
        let start = origin.start_of(&holder);
        return Ok(origin.within(start..=start));
    }
    Ok(origin.within(time..=u64::MAX))
}

fn number(text: &str) -> Result<u64> {
    parse_number(text)
        .ok_or_else(|| errors::invalid(format!("Fragment numbers are invalid: {text}")))
}

/// The progress of one `GetMedia`.
struct Follower {
    reader: Reader,
    /// Selects what follows the last fragment that was taken from `found`.
    select: FragmentFilter,
    found: VecDeque<FragmentRow>,
    newest: FragmentRow,
    /// The position of the next fragment, once one was sent.
    position: Option<u64>,
    deadline: Instant,
}

impl Follower {
    async fn next(&mut self) -> Result<Option<ByteStream>, VideoStoreError> {
        while Instant::now() < self.deadline {
            if self.found.is_empty() {
                self.find().await?;
            }
            let Some(fragment) = self.found.pop_front() else {
                break;
            };
            if self.position.is_some_and(|next| next < fragment.position) {
                // Expiry takes the oldest fragments. Any other gap is a declared loss.
                let oldest = self.reader.store.first(FragmentFilter::ALL, 1).await?.pop();
                if oldest.is_none_or(|oldest| oldest.position >= fragment.position) {
                    return Err(VideoStoreError::Expired);
                }
            }
            self.select = FragmentFilter::ALL.numbers(fragment.number + 1..);
            if self.position.is_none() && self.lacks_later_part(&fragment).await {
                continue;
            }
            let document = match self.reader.document(&fragment).await {
                // The oldest fragment is always about to expire.
                Err(VideoStoreError::Expired) if self.position.is_none() => continue,
                document => document?,
            };
            self.position = Some(fragment.position + 1);
            let behind_ms = self.newest.server_ms.saturating_sub(fragment.server_ms);
            self.reader.record(|events| {
                events.add(VIDEO.count("GetMedia.OutgoingFragments"), 1);
                events.add(VIDEO.bytes("GetMedia.OutgoingBytes"), fragment.bytes);
                events.add(VIDEO.metric("GetMedia.MillisBehindNow", "Milliseconds"), behind_ms);
            });
            let tags = write::tags(&[
                ("AWS_KINESISVIDEO_MILLIS_BEHIND_NOW", &behind_ms.to_string()),
                ("AWS_KINESISVIDEO_CONTINUATION_TOKEN", &format_number(fragment.number)),
            ]);
            return Ok(Some(document.chain(stream::iter([Ok(tags.into())])).boxed()));
        }
        Ok(None)
    }

    /// A lost part in the middle of a fragment aborts the response. The reader's next call starts
    /// with that fragment, and must get past it.
    async fn lacks_later_part(&self, fragment: &FragmentRow) -> bool {
        for index in 1..fragment.parts() {
            if let Err(error) = self.reader.store.part(fragment, index).await {
                return matches!(error, VideoStoreError::Expired);
            }
        }
        false
    }

    /// Waits for fragments until the next one is three seconds overdue.
    async fn find(&mut self) -> Result<(), VideoStoreError> {
        let store = &self.reader.store;
        // A start selector applies only to the first fragment.
        let limit = if self.position.is_some() { BATCH } else { 1 };
        // An election may use up the first wait. The second lets the producer reach the new leader.
        for wait_ms in [self.newest.duration_ms + 1000, 2000] {
            let found = store.wait(self.select, limit, Duration::from_millis(wait_ms)).await?;
            if let Some(last) = found.last().cloned() {
                self.newest = if found.len() < limit {
                    last
                } else {
                    store.last(FragmentFilter::ALL, 1).await?.pop().unwrap_or(last)
                };
                self.found = found.into();
                break;
            }
        }
        Ok(())
    }
}

/// Makes the documents of one response.
struct Reader {
    store: VideoStore,
    stream: Arc<VideoStream>,
    meters: Meters,
    /// The last fragment's header, and its id.
    header: Option<(u64, Bytes)>,
    _permit: OwnedSemaphorePermit,
}

impl Reader {
    /// `None` if the node has too many readers.
    fn new(
        context: &Context<'_>,
        stream: Arc<VideoStream>,
        metric: &'static str,
    ) -> Option<Reader> {
        let reader = Reader {
            _permit: context.service.readers.clone().try_acquire_owned().ok()?,
            store: store_of(context, &stream),
            stream,
            meters: context.backend.meters.clone(),
            header: None,
        };
        reader.record(|events| events.add(VIDEO.count(metric), 1));
        Some(reader)
    }

    async fn listed(&mut self, number: u64) -> Result<ByteStream, VideoStoreError> {
        let fragment = self.store.by_number(number).await?.ok_or(VideoStoreError::Expired)?;
        let document = self.document(&fragment).await?;
        self.record(|events| {
            events.add(VIDEO.count("GetMediaForFragmentList.OutgoingFragments"), 1);
            events.add(VIDEO.bytes("GetMediaForFragmentList.OutgoingBytes"), fragment.bytes);
        });
        Ok(document)
    }

    /// The first part is read at once, so that most failures can be reported in tags. A failure in
    /// a later part aborts the transfer, because no tag can follow half a cluster.
    async fn document(&mut self, fragment: &FragmentRow) -> Result<ByteStream, VideoStoreError> {
        let header = match self.header.take() {
            Some((id, header)) if id == fragment.header_id => header,
            _ => self.store.header(fragment).await?,
        };
        self.header = Some((fragment.header_id, header.clone()));
        let seconds = |ms: u64| format!("{}.{:03}", ms / 1000, ms % 1000);
        let tags = write::tags(&[
            (NUMBER_TAG, &format_number(fragment.number)),
            ("AWS_KINESISVIDEO_SERVER_TIMESTAMP", &seconds(fragment.server_ms)),
            ("AWS_KINESISVIDEO_PRODUCER_TIMESTAMP", &seconds(fragment.producer_ms)),
        ]);
        let first = self.store.part(fragment, 0).await?;
        let (store, fragment) = (self.store.clone(), fragment.clone());
        let rest = stream::iter(1..fragment.parts()).then(move |index| {
            let (store, fragment) = (store.clone(), fragment.clone());
            async move { store.part(&fragment, index).await.map_err(ApiError::from) }
        });
        Ok(stream::iter([header, tags.into(), first].map(Ok)).chain(rest).boxed())
    }

    fn record(&self, record: impl FnOnce(&mut MeteredEvents)) {
        self.meters.record(self.stream.record.key.as_ref(), record);
    }
}

/// The document that ends a response with an error. Its form and the id 3000 were recorded on AWS.
fn failure(error: VideoStoreError, number: Option<u64>) -> ByteStream {
    let CaptureFailure { id, code } = match error {
        VideoStoreError::Expired | VideoStoreError::Deleted => {
            CaptureFailure { id: 3000, code: "FRAGMENT_NOT_FOUND" }
        }
        VideoStoreError::Key(_) => error.into(),
        VideoStoreError::Damaged => {
            CaptureFailure { code: "DATA_DAMAGED", ..CaptureFailure::INTERNAL }
        }
        VideoStoreError::Throttled | VideoStoreError::Unavailable => CaptureFailure::INTERNAL,
    };
    let (id, number) = (id.to_string(), number.map(format_number));
    let mut tags = vec![("AWS_KINESISVIDEO_ERROR_CODE", code), ("AWS_KINESISVIDEO_ERROR_ID", &id)];
    tags.extend(number.as_deref().map(|number| (NUMBER_TAG, number)));
    let header = write::element(ebml::EBML, &write::element(ebml::DOC_TYPE, b"matroska"));
    let document = [header, ebml::UNKNOWN_SEGMENT.to_vec(), write::tags(&tags)].concat();
    stream::iter([Ok(document.into())]).boxed()
}
