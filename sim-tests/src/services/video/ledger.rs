//! What a camera has filmed, what was acknowledged, and what was read. The rules are those of
//! `node/services/video/README.md`. Fragment numbers have equal lengths, so they compare as text.

use std::collections::BTreeMap;

use anyhow::{Result, ensure};
use bytes::Bytes;
use node_media::ebml::{CLUSTER, find};
use node_media::write::{self, ClusterBlock, HeaderTrack, TrackKind};

use crate::rng::Rng;

/// A fragment's timecode is its index times this.
pub(super) const FRAGMENT_MS: u64 = 300;
/// Three such frames need more than one part. They are slow to simulate, so they are rare.
const LARGE_FRAME_BYTES: u64 = 180_000;

/// One fragment of a camera.
#[derive(Clone)]
pub(super) struct CameraFragment {
    pub(super) bytes: Bytes,
    /// The length up to the end of the second of its three frames.
    pub(super) border: usize,
    notifies: bool,
}

pub(super) struct FragmentLedger {
    rng: Rng,
    pub(super) footage: Vec<CameraFragment>,
    /// Fragment numbers by index.
    persisted: BTreeMap<usize, String>,
    read: BTreeMap<usize, String>,
}

pub(super) fn header() -> Vec<u8> {
    write::header(&[HeaderTrack {
        codec_id: "V_MPEG4/ISO/AVC",
        codec_private: vec![1],
        kind: TrackKind::Video { width: 16, height: 16 },
    }])
}

impl FragmentLedger {
    pub(super) fn new(rng: Rng) -> FragmentLedger {
        FragmentLedger {
            rng,
            footage: Vec::new(),
            persisted: BTreeMap::new(),
            read: BTreeMap::new(),
        }
    }

    /// Adds fragments in the styles of ffmpeg and of AWS's producers.
    pub(super) fn generate_fragments(&mut self) {
        let (index, rng) = (self.footage.len() as u64, &mut self.rng);
        let is_large = index % 32 == 7 && rng.percent(25);
        let size = if is_large { LARGE_FRAME_BYTES } else { rng.range(64..600) };
        let data: Vec<u8> = (0..size / 8).flat_map(|_| rng.next().to_le_bytes()).collect();
        let blocks = [0, 100, 200].map(|offset| ClusterBlock {
            track: 1,
            offset,
            is_key: offset == 0,
            data: &data,
        });
        let body = |blocks| {
            let cluster = write::cluster(index * FRAGMENT_MS, blocks);
            find(&cluster, CLUSTER).unwrap_or_default().to_vec()
        };
        let (whole, style) = (body(&blocks[..]), rng.below(3));
        let mut bytes = match style {
            0 => write::element(CLUSTER, &whole),
            _ => [&CLUSTER.to_be_bytes()[..], &[0xFF], &whole].concat(),
        };
        let border = bytes.len() - whole.len() + body(&blocks[..2]).len();
        let (is_open_ended, notifies) = (style == 1, style == 2);
        if notifies {
            bytes.extend(write::tags(&[("AWS_KINESISVIDEO_NOTIFICATION", "")]));
            bytes.extend(write::tags(&[("AWS_KINESISVIDEO_END_OF_FRAGMENT", "")]));
        }
        self.footage.push(CameraFragment { bytes: bytes.into(), border, notifies });
        if is_open_ended {
            // Only the next cluster tells that this one has ended.
            self.generate_fragments();
        }
    }

    /// The index from which the camera resends. Each connection acknowledges in order.
    pub(super) fn unacknowledged(&self) -> usize {
        self.persisted.len()
    }

    pub(super) fn persisted(&mut self, index: usize, number: &str) -> Result<()> {
        ensure!(index <= self.unacknowledged(), "fragment {index} was acknowledged out of order");
        let first = self.persisted.entry(index).or_insert_with(|| number.to_owned());
        ensure!(first == number, "stored once: fragment {index} persisted as {first} and {number}");
        Ok(())
    }

    /// The follower has read a whole fragment.
    pub(super) fn read(&mut self, index: usize, number: &str) -> Result<()> {
        let first = self.read.get(&index);
        ensure!(
            first.is_none(),
            "stored once: fragment {index} was read as {first:?} and {number}"
        );
        let next = self.read.len();
        ensure!(index == next, "nothing skipped: fragment {index} was read in place of {next}");
        let last = self.read.values().next_back().map(String::as_str);
        ensure!(last < Some(number), "numbers rise: {number} follows {last:?}");
        self.read.insert(index, number.to_owned());
        Ok(())
    }

    /// A read has reached the stream's end. It began after `count` fragments were acknowledged.
    pub(super) fn check_caught_up(&self, count: usize) -> Result<()> {
        for (index, number) in self.persisted.range(..count) {
            let read = self.read.get(index);
            ensure!(read == Some(number), "persisted: fragment {index} is {number}, read {read:?}");
        }
        Ok(())
    }

    /// Compares the numbers and sizes of `ListFragments` with what was acknowledged.
    pub(super) fn check_end(&self, listed: &[(String, usize)]) -> Result<()> {
        let sizes = self.footage.iter().map(|footage| footage.bytes.len());
        let expected: Vec<_> = self.persisted.values().cloned().zip(sizes).collect();
        ensure!(listed == expected, "listed: got {listed:?}, expected {expected:?}");
        Ok(())
    }

    /// The numbers of the fragments that asked for a notification.
    pub(super) fn notifications(&self) -> Vec<String> {
        let tagged = self.persisted.iter().filter(|(index, _)| self.footage[**index].notifies);
        tagged.map(|(_, number)| number.clone()).collect()
    }
}

#[test]
fn each_rule_can_be_broken() {
    let breaks =
        |rule, result: Result<()>| assert!(result.unwrap_err().to_string().starts_with(rule));
    let mut ledger = FragmentLedger::new(Rng::new(0));
    ledger.generate_fragments();
    ledger.persisted(0, "5").unwrap();
    breaks("stored once", ledger.persisted(0, "6"));
    breaks("persisted", ledger.check_caught_up(1));
    breaks("nothing skipped", ledger.read(1, "6"));
    ledger.read(0, "5").unwrap();
    ledger.check_caught_up(1).unwrap();
    breaks("stored once", ledger.read(0, "6"));
    breaks("numbers rise", ledger.read(1, "4"));
    breaks("listed", ledger.check_end(&[]));
}
