//! Splits a producer's Matroska into a header and fragments, as the bytes arrive.
//!
//! A fragment is a Cluster with the elements that follow it. It ends at the next Cluster, at the
//! tag `END_OF_FRAGMENT`, or with the input. Frames pass through as slices of the input. Only the
//! header and tags are buffered, and both are bounded. Codec data is not checked.

use std::collections::VecDeque;

use bytes::{Buf, BufMut, Bytes, BytesMut};

use crate::ebml::{self, ElementHead};

mod rules;

use rules::{MatroskaBlock, MatroskaRules};

/// The tag with which a producer ends a fragment. It then waits for the acknowledgement.
pub(crate) const END_OF_FRAGMENT: &str = "AWS_KINESISVIDEO_END_OF_FRAGMENT";
/// The limit of everything before the first Cluster.
pub(crate) const HEADER_BYTES_MAX: usize = 256 << 10;
/// AWS's limit of a fragment.
const FRAGMENT_BYTES_MAX: u64 = 50_000_000;
const TAGS_BYTES_MAX: u64 = 32 << 10;
/// A block starts with a track number of up to 8 bytes, a time offset and flags.
const BLOCK_HEAD_BYTES_MAX: u64 = 11;

/// The next part of the input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MatroskaEvent {
    /// Everything before the first Cluster. The Segment's size is changed to unknown.
    Header(Bytes),
    /// A fragment begins.
    Begin {
        /// The Cluster's timecode.
        timecode: u64,
        /// The same in milliseconds.
        time_ms: u64,
    },
    /// Bytes of the fragment's Cluster.
    Cluster(Bytes),
    /// Bytes of the elements after the Cluster.
    Trailer(Bytes),
    /// The fragment is complete and valid.
    End(FragmentFacts),
}

/// Facts about a complete fragment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FragmentFacts {
    /// The time from the Cluster's timecode to the end of the first track's last frame.
    pub duration_ms: u64,
    /// Whether the first track begins with a key frame.
    pub starts_with_key: bool,
    /// Whether that track has frames that are shown before its first one, as in an open GOP.
    pub has_leading_frames: bool,
    /// The names and values of its tags.
    pub tags: Vec<(String, String)>,
}

/// Why the input is rejected. Fragments that have ended stay valid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SplitError {
    #[error("invalid Matroska: {0}")]
    Invalid(&'static str),
    #[error("the input ends inside an element")]
    Truncated,
    #[error("the input ends inside a frame of a cluster of unknown size")]
    Interrupted,
    #[error("a fragment is larger than 50 MB")]
    TooLarge,
    #[error("a fragment is longer than 20 seconds")]
    TooLong,
    #[error("a fragment's timecode is less than the previous one")]
    TimecodeGoesBack,
    #[error("a fragment has more than 10 tags, or more than 32 KiB of tags")]
    TooManyTags,
    #[error("a frame belongs to no track of the header")]
    UnknownTrack,
    #[error("a fragment has no frames of one track")]
    FramesMissing,
    #[error("the header has more than 3 tracks")]
    TooManyTracks,
}

impl From<ebml::MalformedEbml> for SplitError {
    fn from(_: ebml::MalformedEbml) -> SplitError {
        SplitError::Invalid("an element is malformed")
    }
}

type Result<T = ()> = std::result::Result<T, SplitError>;

/// The splitter of one input. Its results do not depend on how the input is divided into pieces.
#[derive(Default)]
pub struct MatroskaSplitter {
    place: Place,
    /// The number of bytes consumed.
    offset: u64,
    /// The start of the current element, until there is enough to inspect it.
    element: BytesMut,
    /// Its head, and the length that `element` must reach.
    wanted: Option<(ElementHead, usize)>,
    /// The rest of the current element, which is not inspected.
    passing: u64,
    /// The header, or the start of a Cluster before its timecode.
    held: BytesMut,
    /// The offsets at which the Cluster starts and, if it has a size, ends.
    cluster: (u64, Option<u64>),
    /// Whether the last Cluster had a size.
    is_sized: bool,
    /// The offset at which the current BlockGroup ends, and whether it refers to another frame.
    group: Option<(u64, bool)>,
    /// The current block, until its group has ended.
    block: Option<MatroskaBlock>,
    /// Tags that came after their fragment had ended. They go to the next one.
    late_tags: BytesMut,
    tags_bytes: u64,
    rules: MatroskaRules,
    events: VecDeque<MatroskaEvent>,
    error: Option<SplitError>,
}

/// Where in the document the splitter is.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Place {
    #[default]
    Start,
    BeforeSegment,
    Header,
    BeforeTimecode,
    Cluster,
    AfterCluster,
    AfterFragment,
}

impl MatroskaSplitter {
    /// Consumes `input` up to the next event. `None` means that more input is needed.
    ///
    /// # Errors
    /// If the input breaks a rule. All later calls return the same error.
    pub fn next(&mut self, input: &mut Bytes) -> Result<Option<MatroskaEvent>> {
        while self.events.is_empty() && self.error.is_none() && !input.is_empty() {
            self.error = self.consume(input).and_then(|()| self.leave_parents()).err();
            if let Some(SplitError::Invalid(_)) = self.error {
                // Garbage after a complete Cluster does not harm it.
                self.cut();
            }
        }
        match self.events.pop_front() {
            None => self.error.map_or(Ok(None), Err),
            event => Ok(event),
        }
    }

    /// Whether the open fragment's Cluster is complete, so that only tags can still be added.
    /// It must have a size: producers that write none mark the end of their tags themselves.
    pub fn may_cut(&self) -> bool {
        self.is_sized && self.is_after_cluster()
    }

    fn is_after_cluster(&self) -> bool {
        self.place == Place::AfterCluster && self.passing == 0
    }

    /// Ends a fragment whose Cluster is complete. A live source may be silent until its next one.
    pub fn cut(&mut self) {
        if self.is_after_cluster() && matches!(self.error, None | Some(SplitError::Invalid(_))) {
            self.error = self.end_fragment().err().or(self.error);
        }
    }

    /// Ends the input. [`MatroskaSplitter::next`] then returns the remaining events.
    pub fn finish(&mut self) {
        if self.error.is_some() {
            return;
        }
        self.cut();
        let is_whole = self.element.is_empty() && self.passing == 0 && self.group.is_none();
        let result = match (self.place, self.cluster.1) {
            (Place::Cluster, None) if is_whole => self.end_fragment(),
            (Place::Cluster | Place::BeforeTimecode, None) => Err(SplitError::Interrupted),
            (Place::Start | Place::Header | Place::AfterFragment, _) if is_whole => Ok(()),
            _ => Err(SplitError::Truncated),
        };
        self.error = self.error.or(result.err());
    }

    fn consume(&mut self, input: &mut Bytes) -> Result {
        if self.passing > 0 {
            let piece = input.split_to(self.passing.min(input.len() as u64) as usize);
            self.passing -= piece.len() as u64;
            self.offset += piece.len() as u64;
            self.emit(piece);
            return Ok(());
        }
        let missing = self.wanted.map_or(1, |(_, all)| all - self.element.len());
        self.offset += missing.min(input.len()) as u64;
        self.element.put(input.take(missing));
        if self.wanted.is_none()
            && let Some(head) = ElementHead::parse(&self.element)?
        {
            self.wanted = Some((head, head.bytes + self.admit(head)? as usize));
        }
        match self.wanted.take_if(|(_, all)| *all == self.element.len()) {
            Some((head, _)) => self.inspect(head),
            None => Ok(()),
        }
    }

    /// Checks an element's place and size. Returns how much of its body must be inspected.
    fn admit(&mut self, head: ElementHead) -> Result<u64> {
        use ebml::*;
        // Only top-level elements have ids of four bytes.
        if self.place == Place::Cluster && self.parent_end().is_none() && head.id >> 24 != 0 {
            self.place = Place::AfterCluster;
        }
        let is_inside = matches!(self.place, Place::BeforeTimecode | Place::Cluster);
        let is_allowed = match (self.place, head.id) {
            (Place::Start, id) => id == EBML,
            (Place::BeforeSegment, id) => id == SEGMENT,
            (Place::Header, INFO | TRACKS) | (_, VOID | CRC_32) => true,
            (_, CLUSTER | TAGS | CUES | SEEK_HEAD | CHAPTERS | ATTACHMENTS) => !is_inside,
            (place, TIMESTAMP) => place == Place::BeforeTimecode,
            (place, SIMPLE_BLOCK | BLOCK_GROUP) => place == Place::Cluster && self.group.is_none(),
            (_, BLOCK) => self.group.is_some() && self.block.is_none(),
            (_, POSITION | PREV_SIZE) => is_inside,
            (_, id) => self.group.is_some() && id >> 24 == 0,
        };
        ensure(is_allowed, "an element is unknown or misplaced")?;
        if matches!(head.id, SEGMENT | CLUSTER) {
            return Ok(0);
        }
        let size = head.size.ok_or(SplitError::Invalid("an element has no size"))?;
        let end = self.offset + size;
        ensure(
            self.parent_end().is_none_or(|limit| end <= limit),
            "an element exceeds its parent",
        )?;
        match self.place {
            Place::Cluster | Place::AfterCluster => self.check_size(end)?,
            Place::AfterFragment => {}
            _ => ensure(
                (self.held.len() + head.bytes) as u64 + size <= HEADER_BYTES_MAX as u64,
                "the header is larger than 256 KiB",
            )?,
        }
        match head.id {
            TAGS if self.place != Place::Header => {
                self.tags_bytes += head.bytes as u64 + size;
                (self.tags_bytes <= TAGS_BYTES_MAX).then_some(size).ok_or(SplitError::TooManyTags)
            }
            EBML | INFO | TRACKS | TIMESTAMP => Ok(size),
            SIMPLE_BLOCK | BLOCK => Ok(size.min(BLOCK_HEAD_BYTES_MAX)),
            _ => Ok(0),
        }
    }

    /// Acts on the start of an admitted element.
    fn inspect(&mut self, head: ElementHead) -> Result {
        let mut element = self.element.split().freeze();
        let body = element.slice(head.bytes..);
        let end = head.size.map(|size| self.offset - body.len() as u64 + size);
        match head.id {
            ebml::EBML => self.place = Place::BeforeSegment,
            ebml::SEGMENT => {
                self.place = Place::Header;
                if end.is_some() {
                    element = Bytes::from_static(&ebml::UNKNOWN_SEGMENT);
                }
            }
            ebml::INFO => self.rules.info(&body)?,
            ebml::TRACKS => self.rules.tracks(&body)?,
            ebml::CLUSTER => {
                match self.place {
                    Place::Header => {
                        ensure(self.rules.has_tracks(), "the header has no tracks")?;
                        self.events.push_back(MatroskaEvent::Header(self.held.split().freeze()));
                    }
                    Place::AfterCluster => self.end_fragment()?,
                    _ => {}
                }
                self.place = Place::BeforeTimecode;
                self.cluster = (self.offset - head.bytes as u64, end);
                self.is_sized = head.size.is_some();
            }
            ebml::TIMESTAMP => {
                let timecode = ebml::uint(&body).ok_or(ebml::MalformedEbml)?;
                let time_ms = self.rules.begin(timecode);
                self.place = Place::Cluster;
                let start = MatroskaEvent::Cluster(self.held.split().freeze());
                self.events.extend([MatroskaEvent::Begin { timecode, time_ms }, start]);
                self.check_size(self.cluster.1.unwrap_or(self.offset))?;
            }
            ebml::BLOCK_GROUP => self.group = end.map(|end| (end, false)),
            ebml::REFERENCE_BLOCK => self.group = self.group.map(|(end, _)| (end, true)),
            ebml::BLOCK => self.block = Some(MatroskaBlock::parse(&body)?),
            ebml::SIMPLE_BLOCK => self.rules.frame(MatroskaBlock::parse(&body)?)?,
            ebml::TAGS if self.place != Place::Header => return self.tags(element, &body),
            _ => {}
        }
        if !matches!(head.id, ebml::SEGMENT | ebml::CLUSTER | ebml::BLOCK_GROUP) {
            self.passing = end.map_or(0, |end| end - self.offset);
        }
        self.emit(element);
        Ok(())
    }

    fn tags(&mut self, element: Bytes, body: &[u8]) -> Result {
        let ends_fragment = self.rules.tags(body)?;
        if self.place == Place::AfterFragment {
            self.late_tags.put(element);
            return Ok(());
        }
        self.emit(element);
        if ends_fragment { self.end_fragment() } else { Ok(()) }
    }

    /// Leaves the BlockGroup and the Cluster if they end here.
    fn leave_parents(&mut self) -> Result {
        while self.parent_end() == Some(self.offset) {
            ensure(self.element.is_empty(), "an element exceeds its parent")?;
            ensure(self.place == Place::Cluster, "a cluster has no timecode")?;
            if let Some((_, has_reference)) = self.group.take() {
                let block = self.block.take().ok_or(ebml::MalformedEbml)?;
                self.rules.frame(MatroskaBlock { is_key: !has_reference, ..block })?;
            } else {
                self.place = Place::AfterCluster;
                self.cluster.1 = None;
            }
        }
        Ok(())
    }

    fn parent_end(&self) -> Option<u64> {
        self.group.map(|(end, _)| end).or(self.cluster.1)
    }

    fn check_size(&self, end: u64) -> Result {
        let bytes = end - self.cluster.0 + self.late_tags.len() as u64;
        (bytes <= FRAGMENT_BYTES_MAX).then_some(()).ok_or(SplitError::TooLarge)
    }

    fn emit(&mut self, bytes: Bytes) {
        match self.place {
            Place::Cluster => self.events.push_back(MatroskaEvent::Cluster(bytes)),
            Place::AfterCluster => self.events.push_back(MatroskaEvent::Trailer(bytes)),
            Place::AfterFragment => {}
            _ => self.held.put(bytes),
        }
    }

    fn end_fragment(&mut self) -> Result {
        self.place = Place::AfterFragment;
        self.tags_bytes = 0;
        let summary = self.rules.end()?;
        if !self.late_tags.is_empty() {
            self.events.push_back(MatroskaEvent::Trailer(self.late_tags.split().freeze()));
        }
        self.events.push_back(MatroskaEvent::End(summary));
        Ok(())
    }
}

fn ensure(holds: bool, otherwise: &'static str) -> Result {
    holds.then_some(()).ok_or(SplitError::Invalid(otherwise))
}

#[cfg(test)]
mod tests;
