//! Commands, queries and replies of a Kinesis video stream.
//!
//! A producer uploads *fragments*, each a short piece of video. A fragment can be too large for one
//! log entry, so it is stored in *parts*. The node reserves a number, appends the parts, and closes
//! the fragment. Closing adds a row to the stream's index, which makes the fragment visible.
//! `crate::video` applies these commands. Times are milliseconds since the Unix epoch.

use std::ops::{Bound, RangeBounds};

use bytes::Bytes;
use prost::Message as _;

use super::set_level::SetLevel;
use super::shard::ConfigureShard;

/// One command to a video stream. Each is safe to retry without an idempotency key.
#[derive(Clone, PartialEq, prost::Message)]
pub struct VideoCommand {
    #[prost(oneof = "VideoOp", tags = "2, 3, 4, 5, 6, 7, 8, 9, 10, 40, 41")]
    pub op: Option<VideoOp>,
}

impl VideoCommand {
    /// The tag of [`VideoOp::Configure`].
    pub(crate) const CONFIGURE: u32 = 7;

    /// The encoded command.
    pub fn encoded(op: VideoOp) -> Bytes {
        VideoCommand { op: Some(op) }.encode_to_vec().into()
    }
}

/// The operations of a video stream.
#[derive(Clone, PartialEq, prost::Oneof)]
pub enum VideoOp {
    /// Reserves a fragment number.
    #[prost(message, tag = "2")]
    Begin(()),
    /// Stores a part. Nothing refers to it until its fragment is closed.
    #[prost(message, tag = "3")]
    Append(AppendPart),
    /// Makes a fragment visible, and reserves a number for the next one.
    #[prost(message, tag = "4")]
    Close(Box<CloseFragment>),
    /// Records that this [connection](CloseFragment::connection) has ended cleanly.
    #[prost(message, tag = "5")]
    End(u64),
    /// Removes the notifications up to this number.
    #[prost(message, tag = "6")]
    Notified(u64),
    /// Sets the retention. The limits on throughput are ignored.
    #[prost(message, tag = "7")]
    Configure(ConfigureShard),
    /// Does nothing, but its batch drops expired data.
    #[prost(message, tag = "8")]
    Expire(()),
    /// Reads the index. It never enters the log.
    #[prost(message, tag = "9")]
    List(ListFragments),
    /// Reads a part. It never enters the log.
    #[prost(message, tag = "10")]
    Read(ReadPart),
    /// Raises the machine's level.
    #[prost(message, tag = "40")]
    SetLevel(SetLevel),
    /// Replaces the oldest local data with an object in a bucket.
    #[prost(message, tag = "41")]
    Tier(super::tier::TierBlocks),
}

/// A part of a fragment.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct AppendPart {
    /// The number that was reserved for the fragment.
    #[prost(uint64, tag = "1")]
    pub reserved: u64,
    /// Opaque bytes.
    #[prost(bytes = "bytes", tag = "2")]
    pub data: Bytes,
}

/// The end of a fragment.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct CloseFragment {
    /// The fragment's row. The machine sets the number, the position and the running totals.
    #[prost(message, required, tag = "1")]
    pub fragment: FragmentRow,
    /// The fragment's last part.
    #[prost(bytes = "bytes", tag = "2")]
    pub data: Bytes,
    /// Identifies the producer's connection: the first number that was reserved for it.
    #[prost(uint64, tag = "3")]
    pub connection: u64,
    /// The SHA-256 of the fragment's Matroska cluster, by which a resend is recognised.
    #[prost(bytes = "vec", tag = "4")]
    pub digest: Vec<u8>,
    /// The details of a [`FragmentNotification`], if one is wanted.
    #[prost(bytes = "bytes", optional, tag = "5")]
    pub notification: Option<Bytes>,
    /// When the connection arrived, by its node's clock.
    #[prost(uint64, tag = "6")]
    pub connected_ms: u64,
}

/// A fragment's row in the index.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct FragmentRow {
    /// The number of fragments that were stored before this one.
    #[prost(uint64, tag = "1")]
    pub position: u64,
    /// The fragment number that clients see. It rises with the position, with gaps.
    #[prost(uint64, tag = "2")]
    pub number: u64,
    /// When the fragment began to arrive. It is never earlier than the previous fragment's.
    #[prost(uint64, tag = "3")]
    pub server_ms: u64,
    /// The start by the producer's clock.
    #[prost(uint64, tag = "4")]
    pub producer_ms: u64,
    #[prost(uint64, tag = "5")]
    pub duration_ms: u64,
    /// Where the previous fragment ends on the timeline. It rises with the position.
    #[prost(uint64, tag = "6")]
    pub elapsed_ms: u64,
    /// The start on a timeline that follows the producer's clock, but has no gaps at breaks.
    #[prost(uint64, tag = "7")]
    pub timeline_ms: u64,
    /// How often the header has changed or the producer's clock has jumped, up to this fragment.
    #[prost(uint64, tag = "8")]
    pub breaks: u64,
    /// The size before encryption, without the header.
    #[prost(uint64, tag = "9")]
    pub bytes: u64,
    /// A hash of the header.
    #[prost(fixed64, tag = "10")]
    pub header_id: u64,
    /// Whether the first frame is a key frame.
    #[prost(bool, tag = "11")]
    pub starts_with_key: bool,
    /// Whether the header and the parts are encrypted envelopes.
    #[prost(bool, tag = "12")]
    pub is_sealed: bool,
    /// The reserved number. The fragment keeps it, unless a later fragment was closed first.
    #[prost(uint64, tag = "13")]
    pub reserved: u64,
    /// The block of each part.
    #[prost(uint64, repeated, tag = "14")]
    pub blocks: Vec<u64>,
    /// The header. Absent in replies, and if the previous row of the page has the same one.
    #[prost(bytes = "bytes", optional, tag = "15")]
    pub header: Option<Bytes>,
    /// Whether some frames are shown before the first one, as in an open group of pictures.
    #[prost(bool, tag = "16")]
    pub has_leading_frames: bool,
}

impl FragmentRow {
    /// Whether all frames can be decoded without the previous fragment.
    pub fn is_independent(&self) -> bool {
        self.starts_with_key && !self.has_leading_frames
    }

    pub fn parts(&self) -> usize {
        self.blocks.len()
    }
}

/// A stored fragment that is still to be announced.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct FragmentNotification {
    #[prost(message, required, tag = "1")]
    pub fragment: FragmentRow,
    /// Opaque bytes.
    #[prost(bytes = "bytes", tag = "2")]
    pub details: Bytes,
}

/// Lists fragments from one page of the index: the first or the last page that may match.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct ListFragments {
    /// The wanted fragments.
    #[prost(message, required, tag = "1")]
    pub select: FragmentFilter,
    /// The limit on fragments.
    #[prost(uint64, tag = "2")]
    pub limit: u64,
    /// Whether to list by falling position.
    #[prost(bool, tag = "3")]
    pub is_reverse: bool,
    /// Whether to return the first listed fragment's header, too.
    #[prost(bool, tag = "4")]
    pub wants_header: bool,
}

/// Names a stored part.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct ReadPart {
    /// The [`FragmentRow::reserved`] of the part's fragment.
    #[prost(uint64, tag = "1")]
    pub reserved: u64,
    /// The number of the part's block.
    #[prost(uint64, tag = "2")]
    pub block: u64,
}

/// The reply to any operation.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct VideoReply {
    /// After `Begin` and `Close`: the number for the next fragment.
    #[prost(uint64, tag = "1")]
    pub reserved: u64,
    /// After `Append`: the part's block.
    #[prost(uint64, tag = "2")]
    pub block: u64,
    /// After `Close`: the fragment's final number. Absent if it was open for too long.
    #[prost(uint64, optional, tag = "3")]
    pub number: Option<u64>,
    /// After `Close`: whether another connection had already stored the fragment.
    #[prost(bool, tag = "4")]
    pub is_resend: bool,
    /// The listed fragments.
    #[prost(message, repeated, tag = "5")]
    pub fragments: Vec<FragmentRow>,
    /// The position at which to resume, if another page may have wanted fragments.
    #[prost(uint64, optional, tag = "6")]
    pub resume: Option<u64>,
    /// The part or the header, unless it has expired.
    #[prost(bytes = "bytes", optional, tag = "7")]
    pub data: Option<Bytes>,
}

/// A filter for the fragments whose fields all lie in given ranges.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct FragmentFilter {
    #[prost(message, required, tag = "1")]
    pub(crate) positions: InclusiveRange,
    #[prost(message, required, tag = "2")]
    numbers: InclusiveRange,
    #[prost(message, required, tag = "3")]
    server_ms: InclusiveRange,
    #[prost(message, required, tag = "4")]
    producer_ms: InclusiveRange,
    #[prost(message, required, tag = "5")]
    elapsed_ms: InclusiveRange,
}

/// An inclusive range.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub(crate) struct InclusiveRange {
    #[prost(uint64, tag = "1")]
    pub(crate) min: u64,
    #[prost(uint64, tag = "2")]
    pub(crate) max: u64,
}

impl FragmentFilter {
    /// Every fragment.
    pub const ALL: FragmentFilter =
        FragmentFilter::of([InclusiveRange { min: 0, max: u64::MAX }; 5]);

    /// Narrows the filter by position.
    pub fn positions(mut self, range: impl RangeBounds<u64>) -> FragmentFilter {
        self.positions.narrow(range);
        self
    }

    /// Narrows the filter by fragment number.
    pub fn numbers(mut self, range: impl RangeBounds<u64>) -> FragmentFilter {
        self.numbers.narrow(range);
        self
    }

    /// Narrows the filter by server time.
    pub fn server_ms(mut self, range: impl RangeBounds<u64>) -> FragmentFilter {
        self.server_ms.narrow(range);
        self
    }

    /// Narrows the filter by producer time.
    pub fn producer_ms(mut self, range: impl RangeBounds<u64>) -> FragmentFilter {
        self.producer_ms.narrow(range);
        self
    }

    /// Narrows the filter by [`FragmentRow::elapsed_ms`].
    pub fn elapsed_ms(mut self, range: impl RangeBounds<u64>) -> FragmentFilter {
        self.elapsed_ms.narrow(range);
        self
    }

    /// The narrowest filter that matches this row.
    pub(crate) fn only(row: &FragmentRow) -> FragmentFilter {
        let keys = [row.position, row.number, row.server_ms, row.producer_ms, row.elapsed_ms];
        FragmentFilter::of(keys.map(|key| InclusiveRange { min: key, max: key }))
    }

    /// The narrowest filter that includes both.
    pub(crate) fn with(&self, other: &FragmentFilter) -> FragmentFilter {
        let mut all = self.intervals();
        for (own, other) in all.iter_mut().zip(other.intervals()) {
            (own.min, own.max) = (own.min.min(other.min), own.max.max(other.max));
        }
        FragmentFilter::of(all)
    }

    /// Whether a fragment could match both filters.
    pub(crate) fn overlaps(&self, other: &FragmentFilter) -> bool {
        let mut pairs = self.intervals().into_iter().zip(other.intervals());
        pairs.all(|(own, other)| own.min.max(other.min) <= own.max.min(other.max))
    }

    const fn of(
        [positions, numbers, server_ms, producer_ms, elapsed_ms]: [InclusiveRange; 5],
    ) -> FragmentFilter {
        FragmentFilter { positions, numbers, server_ms, producer_ms, elapsed_ms }
    }

    fn intervals(&self) -> [InclusiveRange; 5] {
        [self.positions, self.numbers, self.server_ms, self.producer_ms, self.elapsed_ms]
    }
}

impl InclusiveRange {
    fn narrow(&mut self, range: impl RangeBounds<u64>) {
        let inclusive = |bound: Bound<&u64>, step, widest| match bound {
            Bound::Included(bound) => Some(*bound),
            Bound::Excluded(bound) => bound.checked_add_signed(step),
            Bound::Unbounded => Some(widest),
        };
        let min = inclusive(range.start_bound(), 1, 0);
        let (min, max) = min.zip(inclusive(range.end_bound(), -1, u64::MAX)).unwrap_or((1, 0));
        (self.min, self.max) = (self.min.max(min), self.max.min(max));
    }
}
