//! A recording is stored, and comes back as a clip.

use std::fs;

use harness::TestCluster;
use node_media::write::{self, ClusterBlock, HeaderTrack, TrackKind};

use super::millrace;

const FRAGMENTS: u64 = 3;
const FRAMES: u64 = 5;

#[test]
fn a_clip_has_all_frames_after_the_node_of_the_camera_dies() {
    let mut cluster = TestCluster::start(3);
    let nodes = cluster.addresses();
    let [recording, clip] = ["door.mkv", "door.mp4"].map(|name| cluster.directory().join(name));
    fs::write(&recording, matroska()).unwrap();
    millrace(nodes[0], &["video", "put", "door", recording.to_str().unwrap(), "--create"]);

    cluster.kill(0);
    millrace(nodes[1], &["video", "clip", "door", clip.to_str().unwrap(), "--since", "1h"]);
    let clip = fs::read(clip).unwrap();
    assert_eq!(&clip[4..8], b"ftyp");
    let position = |frame: Vec<u8>| clip.windows(frame.len()).position(|bytes| bytes == frame);
    let positions = Vec::from_iter((0..FRAGMENTS * FRAMES).map(frame).map(position));
    assert!(positions[0].is_some() && positions.is_sorted(), "{positions:?}");
}

/// H.264 in fragments of one second.
fn matroska() -> Vec<u8> {
    let mut file = write::header(&[HeaderTrack {
        codec_id: "V_MPEG4/ISO/AVC",
        codec_private: b"\0\0\0\x01\x67\x42\0\x1e\0\0\x01\x68\xce".to_vec(),
        kind: TrackKind::Video { width: 2, height: 2 },
    }]);
    for fragment in 0..FRAGMENTS {
        let frames = Vec::from_iter((0..FRAMES).map(|index| frame(fragment * FRAMES + index)));
        let blocks = (0..).zip(&frames).map(|(index, data)| ClusterBlock {
            track: 1,
            offset: 200 * index,
            is_key: index == 0,
            data,
        });
        file.extend(write::cluster(1_000 * fragment, &Vec::from_iter(blocks)));
    }
    file
}

/// One NAL unit with its length. Nodes decode no pictures, so a text can stand for one.
fn frame(number: u64) -> Vec<u8> {
    let kind = if number.is_multiple_of(FRAMES) { 0x65 } else { 0x41 };
    let picture = format!("picture {number:02}");
    [&[0, 0, 0, 1 + picture.len() as u8, kind], picture.as_bytes()].concat()
}
