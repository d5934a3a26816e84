//! The tags of video streams. Such groups exist only from level 16 on.

use super::{SET_LEVEL, Tags, tags};
use crate::feature_level::Level;

/// The operations of a video stream.
pub(super) const VIDEO_OPS: Tags =
    tags("command::video::VideoOp", &[2..=10, SET_LEVEL..=SET_LEVEL], &[(41, Level::SEVENTEEN)]);

/// Their messages and rows.
pub(super) const VIDEO: &[Tags] = &[
    VIDEO_OPS,
    tags("command::video::Append", &[1..=2], &[]),
    tags("command::video::Close", &[1..=6], &[]),
    tags("command::video::Fragment", &[1..=15], &[]),
    tags("command::video::Notification", &[1..=2], &[]),
    tags("command::video::List", &[1..=4], &[]),
    tags("command::video::ReadPart", &[1..=2], &[]),
    tags("command::video::VideoReply", &[1..=7], &[]),
    tags("command::video::Select", &[1..=5], &[]),
    tags("command::video::Interval", &[1..=2], &[]),
    tags("machine::video::Meta", &[1..=10], &[]),
    tags("machine::video::pages::Page", &[1..=5], &[]),
    tags("machine::video::pages::Sealed", &[1..=1], &[]),
    tags("machine::video::resends::Receipt", &[1..=8], &[]),
];
