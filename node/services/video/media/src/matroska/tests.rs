use super::*;
use crate::ebml::*;

fn element(id: u32, children: &[&[u8]]) -> Vec<u8> {
    let body = children.concat();
    let size = (0x4000 | body.len() as u16).to_be_bytes();
    [&id.to_be_bytes()[id.leading_zeros() as usize / 8..], &size, &body].concat()
}

fn header() -> Vec<u8> {
    let track = |number| element(TRACK_ENTRY, &[&element(TRACK_NUMBER, &[&[number]])]);
    let info = element(INFO, &[&element(TIMESTAMP_SCALE, &[&2_000_000_u32.to_be_bytes()])]);
    let tracks = element(TRACKS, &[&track(2), &track(1)]);
    [element(EBML, &[]), UNKNOWN_SEGMENT.into(), info, tracks].concat()
}

fn tags(name: &str) -> Vec<u8> {
    let name = element(TAG_NAME, &[name.as_bytes(), &[0, 0]]);
    element(TAGS, &[&element(TAG, &[&element(SIMPLE_TAG, &[&name])])])
}

/// A cluster of unknown size with two frames. It starts with a key frame.
fn live(timecode: u8) -> Vec<u8> {
    let block = |offset, flags| element(SIMPLE_BLOCK, &[&[0x81, 0, offset, flags], &[7; 20]]);
    let timecode = element(TIMESTAMP, &[&[timecode]]);
    [CLUSTER.to_be_bytes().into(), vec![0xFF], timecode, block(0, 0x80), block(10, 0)].concat()
}

/// A cluster with a size and one frame, which is not a key frame.
fn sized(timecode: u8) -> Vec<u8> {
    let block = element(BLOCK, &[&[0x81, 0, 0, 0, 7]]);
    let group = element(BLOCK_GROUP, &[&block, &element(REFERENCE_BLOCK, &[&[1]])]);
    element(CLUSTER, &[&element(CRC_32, &[&[0; 4]]), &element(TIMESTAMP, &[&[timecode]]), &group])
}

fn document() -> Vec<u8> {
    let (end, cues) = (tags(END_OF_FRAGMENT), element(CUES, &[&[1; 9]]));
    [header(), live(1), end, tags("late"), sized(21), cues, live(30)].concat()
}

/// The events, with adjacent bytes joined, and the error.
fn split(
    input: &[u8],
    mut piece_bytes: impl FnMut() -> usize,
) -> (Vec<MatroskaEvent>, Option<SplitError>) {
    let (mut splitter, mut events) = (MatroskaSplitter::default(), Vec::new());
    let mut input = Bytes::copy_from_slice(input);
    loop {
        let mut piece = input.split_to(piece_bytes().min(input.len()));
        let is_last = piece.is_empty();
        if is_last {
            splitter.finish();
        }
        while let Some(event) = splitter.next(&mut piece).transpose() {
            match (events.last_mut(), event) {
                (_, Err(error)) => return (events, Some(error)),
                (Some(MatroskaEvent::Cluster(all)), Ok(MatroskaEvent::Cluster(more)))
                | (Some(MatroskaEvent::Trailer(all)), Ok(MatroskaEvent::Trailer(more))) => {
                    *all = [&all[..], &more].concat().into();
                }
                (_, Ok(event)) => events.push(event),
            }
        }
        if is_last {
            return (events, None);
        }
    }
}

#[test]
fn fragments_keep_their_bytes() {
    let begin = |timecode| MatroskaEvent::Begin { timecode, time_ms: 2 * timecode };
    let end = |starts_with_key, names: &[&str]| {
        let tags = names.iter().map(|name| (name.to_string(), String::new())).collect();
        MatroskaEvent::End(FragmentFacts {
            duration_ms: 40,
            starts_with_key,
            has_leading_frames: false,
            tags,
        })
    };
    let expected = vec![
        MatroskaEvent::Header(header().into()),
        begin(1),
        MatroskaEvent::Cluster(live(1).into()),
        MatroskaEvent::Trailer(tags(END_OF_FRAGMENT).into()),
        end(true, &[END_OF_FRAGMENT]),
        begin(21),
        MatroskaEvent::Cluster(sized(21).into()),
        MatroskaEvent::Trailer([element(CUES, &[&[1; 9]]), tags("late")].concat().into()),
        end(false, &["late"]),
        begin(30),
        MatroskaEvent::Cluster(live(30).into()),
        end(true, &[]),
    ];
    assert_eq!(split(&document(), || 5), (expected, None));
}

#[test]
fn a_key_frame_must_not_go_back_but_a_b_frame_may() {
    let error = |second| split(&[header(), live(9), second].concat(), || 5).1;
    assert_eq!(error(live(8)), Some(SplitError::TimecodeGoesBack));
    assert_eq!(error(sized(8)), None);
}

#[test]
fn a_truncated_cluster_never_ends() {
    let input = [header(), sized(1)].concat();
    for length in header().len() + 1..input.len() {
        let (events, error) = split(&input[..length], || 5);
        assert_eq!(error, Some(SplitError::Truncated));
        assert!(!matches!(events.last(), Some(MatroskaEvent::End(_))));
    }
}

#[test]
fn any_division_of_damaged_input_gives_the_same_result() {
    let (document, mut outcomes) = (document(), std::collections::BTreeSet::new());
    for seed in 0..10_000_u64 {
        let mut state = seed;
        let mut below = |limit: usize| {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            (state >> 33) as usize % limit
        };
        let mut input = document.clone();
        for _ in 0..=below(3) {
            let (at, from) = (below(input.len()), below(document.len() - 40));
            match below(4) {
                0 => input[at] = below(256) as u8,
                1 => input[at] ^= 1 << below(8),
                2 => input.truncate(at + 1),
                _ => drop(input.splice(at..at, document[from..][..below(40)].to_vec())),
            }
        }
        let whole = split(&input, || usize::MAX);
        assert_eq!(split(&input, || 1), whole, "seed {seed}");
        assert_eq!(split(&input, || 1 + below(30)), whole, "seed {seed}");
        outcomes.insert(format!("{:?}", whole.1));
    }
    assert!(outcomes.len() >= 12, "the damage is too uniform: {outcomes:?}");
}
