//! The tags of peer messages.

use super::{Tags, tags};
use crate::feature_level::Level;

/// The calls between peers, and their replies.
pub const FRAMES: Tags = tags(
    "peer.proto::Frame",
    &[1..=11, 13..=14, 16..=16, 20..=26, 28..=30, 32..=32],
    &[(17, Level::THIRTEEN), (33, Level::THIRTEEN)],
);

/// The messages that these are made of.
pub(super) const PEERS: &[Tags] = &[
    tags("peer.proto::Open", &[1..=5], &[]),
    tags("peer.proto::Opened", &[1..=2], &[]),
    tags("peer.proto::Frames", &[1..=1], &[]),
    tags("peer.proto::Vote", &[1..=3], &[]),
    tags("peer.proto::LogId", &[1..=2], &[]),
    tags("peer.proto::Append", &[1..=5], &[]),
    tags("peer.proto::AppendReply", &[1..=6], &[]),
    tags("peer.proto::AppendReply.Kind", &[0..=4], &[]),
    tags("peer.proto::Ballot", &[1..=3], &[]),
    tags("peer.proto::BallotReply", &[1..=3], &[]),
    tags("peer.proto::Transfer", &[1..=3], &[]),
    tags("peer.proto::TransferReply", &[1..=1], &[]),
    tags("peer.proto::Command", &[1..=3], &[]),
    tags("peer.proto::CommandReply", &[1..=5], &[]),
    tags("peer.proto::ProposeError", &[1..=2], &[]),
    tags("peer.proto::ProposeError.Reason", &[0..=6], &[(7, Level::SEVENTEEN)]),
    tags("peer.proto::ReadIndexReply", &[1..=3], &[]),
    tags("peer.proto::CountsReply", &[1..=7], &[(8, Level::TWELVE), (9, Level::TWELVE)]),
    tags("peer.proto::GroupCounts", &[1..=5], &[]),
    tags("peer.proto::ServiceCall", &[1..=2], &[]),
    tags("peer.proto::ServiceReply", &[1..=2], &[]),
    tags("peer.proto::ServiceMessage", &[1..=2], &[]),
    tags("peer.proto::PayloadRequest", &[1..=6], &[]),
    tags("peer.proto::PayloadReply", &[1..=1], &[]),
    tags("peer.proto::Park", &[1..=3], &[]),
    tags("peer.proto::ParkReply", &[1..=1], &[]),
    tags("peer.proto::NodeHeartbeat", &[1..=4], &[]),
    tags("peer.proto::NodeHeartbeatReply", &[1..=4], &[]),
    tags("peer.proto::Sizes", &[1..=2], &[]),
    tags("peer.proto::SizesReply", &[1..=7], &[]),
    tags("peer.proto::Moving", &[1..=3], &[]),
    tags("peer.proto::NodeStateReply", &[1..=7], &[(8, Level::SEVENTEEN), (9, Level::SEVENTEEN)]),
    tags("peer.proto::Failure", &[1..=2], &[]),
    tags("peer.proto::HelloRequest", &[1..=5], &[]),
    tags("peer.proto::HelloReply", &[1..=8], &[]),
    tags("peer.proto::SnapshotOffer", &[1..=6], &[]),
    tags("peer.proto::SnapshotTaken", &[1..=1], &[]),
    tags(
        "peer.proto::SnapshotRequest",
        &[1..=9],
        &[(10, Level::SEVENTEEN), (11, Level::SEVENTEEN), (12, Level::SEVENTEEN)],
    ),
    tags("peer.proto::HeldPayloads", &[1..=2], &[]),
    tags(
        "peer.proto::SnapshotChunk",
        &[1..=4],
        &[(5, Level::SEVENTEEN), (6, Level::SEVENTEEN), (7, Level::SEVENTEEN)],
    ),
    tags("peer.proto::SnapshotRow", &[1..=2], &[(3, Level::SEVENTEEN)]),
];
