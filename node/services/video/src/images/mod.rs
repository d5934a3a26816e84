//! `GetImages`: finds the frame that is shown at each time, and has ffmpeg decode it.

use std::time::Duration;

use api_video::errors::{self, ensure};
use api_video::{GetImagesInput, GetImagesOutput, Image, ImageError, ImageSelectorType};
use api_wire::timestamp::Timestamp;
use base64::prelude::{BASE64_STANDARD, Engine};
use bytes::Bytes;
use node_media::frames::{MediaFrame, frames};
use node_media::tracks::PlayableTracks;
use node_media::write::HeaderTrack;
use tokio::time::{Instant, timeout};

use crate::read::{TimestampOrigin, parse_token, store_of, token};
use crate::store::{FragmentFilter, FragmentRow, VideoStore, VideoStoreError};
use crate::{Context, Result, streams};

mod ffmpeg;

use ffmpeg::Ffmpeg;

/// The most calls that decode at a time on a node. Others wait for up to [`QUEUE_TIMEOUT`].
pub(crate) const DECODERS_MAX: usize = 2;
const QUEUE_TIMEOUT: Duration = Duration::from_secs(15);
/// A page ends early after this time, or with this much text.
const PAGE_TIME: Duration = Duration::from_secs(10);
const PAGE_BYTES: usize = 8 << 20;
const PAGE_MAX: u64 = 25;
/// The previous frame is still shown in a gap of this length. Server timestamps always leave some.
const GAP_MS_MAX: u64 = 500;
/// Bounds on the search for a key frame in earlier fragments.
const EARLIER_FRAGMENTS_MAX: usize = 300;
const EARLIER_BYTES_MAX: u64 = 16 << 20;
const EARLIER_FRAMES_MAX: usize = 10_000;

pub(crate) async fn get_images(
    context: &Context<'_>,
    input: GetImagesInput,
) -> Result<GetImagesOutput> {
    let (start, end) = (input.start_timestamp.as_millis(), input.end_timestamp.as_millis());
    ensure!(start <= end, "EndTimestamp must not be before StartTimestamp.");
    ensure!(end - start <= 300_000, "The time range must be at most 300 seconds.");
    let interval = input.sampling_interval.unwrap_or(3000);
    ensure!(interval >= 200, "SamplingInterval must be at least 200 milliseconds.");
    let stream = streams::find(context, &input).await?;
    stream.check_retention()?;
    let ffmpeg = Ffmpeg::new(context.service.config.ffmpeg.as_deref(), &input)?;
    let [from] =
        input.next_token.as_ref().map_or(Ok([start]), |text| parse_token(&stream, text))?;
    ensure!((start..=end).contains(&from), "The NextToken is not valid for this request.");
    let times: Vec<u64> = (from..=end).step_by(interval as usize).collect();
    let origin = match input.image_selector_type {
        ImageSelectorType::ServerTimestamp => TimestampOrigin::Server,
        ImageSelectorType::ProducerTimestamp => TimestampOrigin::Producer,
    };
    origin.check_end(context, &stream, end)?;

    let permit = timeout(QUEUE_TIMEOUT, context.service.decoders.acquire()).await;
    let _permit = permit.map_err(|_| errors::throttled())?;
    let (store, mut samples) = (store_of(context, &stream), Vec::new());
    for time in times.iter().take(input.max_results.unwrap_or(PAGE_MAX).min(PAGE_MAX) as usize) {
        samples.push(locate(&store, origin, *time).await?);
    }
    let images = page(&store, &ffmpeg, &samples).await?;
    let next_token = times.get(images.len()).map(|time| token(&stream, &[*time]));
    let images = images.into_iter().zip(times).map(|(image, time)| Image {
        time_stamp: Timestamp::from_millis(time),
        error: image.as_ref().err().copied(),
        image_content: image.ok(),
    });
    Ok(GetImagesOutput { images: Some(images.collect()), next_token })
}

/// A moment in a fragment.
struct Sample {
    fragment: FragmentRow,
    offset_ns: i64,
}

/// `None` if nothing was recorded at this time.
async fn locate(store: &VideoStore, origin: TimestampOrigin, time: u64) -> Result<Option<Sample>> {
    let Some(fragment) = origin.newest_at(store, time).await? else {
        return Ok(None);
    };
    let end = origin.end_of(&fragment);
    let gap = time..=end.saturating_add(GAP_MS_MAX);
    if end <= time && (gap.is_empty() || store.first(origin.within(gap), 1).await?.is_empty()) {
        return Ok(None);
    }
    let offset_ns = (time - origin.start_of(&fragment)) as i64 * 1_000_000;
    Ok(Some(Sample { fragment, offset_ns }))
}

/// The images of the first samples, in Base64. There is at least one.
async fn page(
    store: &VideoStore,
    ffmpeg: &Ffmpeg<'_>,
    samples: &[Option<Sample>],
) -> Result<Vec<Result<String, ImageError>>> {
    let (began, mut images, mut bytes) = (Instant::now(), Vec::new(), 0);
    while images.len() < samples.len() && began.elapsed() < PAGE_TIME && bytes < PAGE_BYTES {
        let rest = &samples[images.len()..];
        let Some(Sample { fragment, .. }) = &rest[0] else {
            images.push(Err(ImageError::NoMedia));
            continue;
        };
        let offsets = rest.iter().map_while(|sample| {
            let sample = sample.as_ref()?;
            (sample.fragment.number == fragment.number).then_some(sample.offset_ns)
        });
        let offsets: Vec<i64> = offsets.collect();
        let (track, frames) = match decodable(store, fragment, &offsets).await {
            Ok(Some(found)) => found,
            Ok(None) => {
                images.resize(images.len() + offsets.len(), Err(ImageError::MediaError));
                continue;
            }
            Err(VideoStoreError::Expired) => {
                images.push(Err(ImageError::NoMedia));
                continue;
            }
            Err(error) => return Err(error.into()),
        };
        if offsets[0] + GAP_MS_MAX as i64 * 1_000_000 < frames[0].time_ns {
            // The recording began with frames that cannot be decoded.
            images.push(Err(ImageError::MediaError));
            continue;
        }
        for image in ffmpeg.decode(&track, &frames, &offsets).await? {
            if bytes < PAGE_BYTES {
                let text = image.map(|image| BASE64_STANDARD.encode(image));
                bytes += text.as_ref().map_or(0, String::len);
                images.push(text.ok_or(ImageError::MediaError));
            }
        }
    }
    Ok(images)
}

/// The video frames from the key frame before the first offset until after the last. Without such
/// a key frame, they start at the next one. Their times count from the fragment's start.
async fn decodable(
    store: &VideoStore,
    fragment: &FragmentRow,
    offsets_ns: &[i64],
) -> Result<Option<(HeaderTrack, Vec<MediaFrame>)>, VideoStoreError> {
    let Ok(tracks) = PlayableTracks::parse(&store.header(fragment).await?) else {
        return Ok(None);
    };
    let track = tracks.video();
    let frames_of = |other: &FragmentRow, bytes: Bytes| {
        // Without a break, neighbours are only seconds apart.
        let shift_ns = other.producer_ms.wrapping_sub(fragment.producer_ms) as i64 * 1_000_000;
        let mut found = frames(&tracks, track, &bytes).ok()?;
        for frame in &mut found {
            frame.time_ns = frame.time_ns.saturating_add(shift_ns);
        }
        Some(found)
    };
    let Some(mut all) = frames_of(fragment, store.whole(fragment).await?) else {
        return Ok(None);
    };
    let is_start = |frame: &MediaFrame| frame.is_key && frame.time_ns <= offsets_ns[0];
    if !all.iter().any(is_start) && fragment.position > 0 {
        let select = FragmentFilter::ALL.positions(..fragment.position);
        let mut bytes = 0;
        for earlier in store.last(select, EARLIER_FRAGMENTS_MAX).await?.into_iter().rev() {
            bytes += earlier.bytes;
            let is_too_far = bytes > EARLIER_BYTES_MAX || all.len() > EARLIER_FRAMES_MAX;
            if is_too_far || earlier.breaks != fragment.breaks || all.iter().any(is_start) {
                break;
            }
            let Some(more) = frames_of(&earlier, store.whole(&earlier).await?) else {
                break;
            };
            all.splice(..0, more);
        }
    }
    let start =
        all.iter().rposition(is_start).or_else(|| all.iter().position(|frame| frame.is_key));
    // B-frames that are shown near the end may be stored in the next fragment.
    let near_end_ns = (fragment.duration_ms as i64 - GAP_MS_MAX as i64) * 1_000_000;
    if offsets_ns.last() >= Some(&near_end_ns)
        && let Some(next) =
            store.first(FragmentFilter::ALL.numbers(fragment.number + 1..), 1).await?.pop()
        && next.breaks == fragment.breaks
        && next.bytes <= EARLIER_BYTES_MAX
    {
        all.extend(frames_of(&next, store.whole(&next).await?).unwrap_or_default());
    }
    Ok(track.for_matroska().zip(start.map(|start| all.split_off(start))))
}
