//! A producer's Matroska. The splitter's result must not depend on how the bytes arrive, and the
//! fragments that it accepts must be safe to parse.

#![no_main]

use bytes::Bytes;
use libfuzzer_sys::fuzz_target;
use node_media::matroska::{FragmentFacts, MatroskaEvent, MatroskaSplitter, SplitError};
use node_media::tracks::PlayableTracks;
use node_media::{frames, mp4, nal};

fuzz_target!(|data: &[u8]| {
    fuzz::memory::limit_to_request(data.len());
    let _ = (nal::is_avc_key(data), nal::is_hevc_key(data));
    let whole = split(data, usize::MAX);
    assert_eq!(split(data, 1 + data.len() % 7), whole);
    if let Ok(tracks) = PlayableTracks::parse(&whole.header) {
        let mut clip = mp4::ClipIndex::default();
        for track in tracks.all() {
            drop(mp4::init_segment(&track));
            for (fragment, summary) in &whole.fragments {
                let mut frames = frames::frames(&tracks, &track, fragment).unwrap_or_default();
                frames::drop_leading_frames(&track, &mut frames);
                frames::mark_splice(&track, &mut frames);
                frames::repeat_parameter_sets(&track, &mut frames);
                let placement =
                    mp4::TimelinePosition { cluster_ms: 0, span_ms: 0..summary.duration_ms as i64 };
                drop(mp4::segment_head(&track, &frames, &placement, 1));
                clip.add(&track, &frames, &placement);
            }
        }
        drop(clip.head());
    }
});

#[derive(Debug, Default, PartialEq)]
struct SplitOutcome {
    header: Bytes,
    fragments: Vec<(Bytes, FragmentFacts)>,
    error: Option<SplitError>,
}

fn split(data: &[u8], piece_bytes: usize) -> SplitOutcome {
    let (mut splitter, mut outcome) = (MatroskaSplitter::default(), SplitOutcome::default());
    let mut open = None;
    for mut piece in data.chunks(piece_bytes).map(Bytes::copy_from_slice).chain([Bytes::new()]) {
        if piece.is_empty() {
            splitter.finish();
        }
        while let Ok(Some(event)) = splitter.next(&mut piece) {
            match event {
                MatroskaEvent::Header(header) => outcome.header = header,
                MatroskaEvent::Begin { .. } => assert!(open.replace(Vec::new()).is_none()),
                MatroskaEvent::Cluster(bytes) | MatroskaEvent::Trailer(bytes) => {
                    open.as_mut().unwrap().extend_from_slice(&bytes);
                }
                MatroskaEvent::End(summary) => {
                    outcome.fragments.push((open.take().unwrap().into(), summary))
                }
            }
        }
    }
    outcome.error = splitter.next(&mut Bytes::new()).err();
    outcome
}
