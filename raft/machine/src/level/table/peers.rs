//! What nodes send each other.

use super::{Tags, tags};
use crate::level::Level;

/// The calls between peers, and their replies. Nodes of the first level ask those below it for
/// their state, too (13, 28), and take no answer for one that tells nothing. Without an answer, a
/// group is not parked (14, 29), and has heartbeats of its own beside those of nodes (16, 32).
pub const FRAMES: Tags = tags(
    "peer.proto::Frame",
    &[1..=11, 13..=14, 16..=16, 20..=26, 28..=30, 32..=32],
    &[],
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
    tags("peer.proto::ProposeError.Reason", &[0..=5], &[(6, Level::ONE)]),
    tags("peer.proto::ReadIndexReply", &[1..=2], &[(3, Level::ONE)]),
    tags("peer.proto::CountsReply", &[1..=7], &[]),
    tags("peer.proto::Park", &[1..=3], &[]),
    tags("peer.proto::ParkReply", &[1..=1], &[]),
    tags("peer.proto::NodeHeartbeat", &[1..=4], &[]),
    tags("peer.proto::NodeHeartbeatReply", &[1..=4], &[]),
    tags("peer.proto::Sizes", &[1..=2], &[]),
    tags("peer.proto::SizesReply", &[1..=3, 5..=6], &[(4, Level::ONE)]),
    tags(
        "peer.proto::Moving",
        &[],
        &[(1, Level::ONE), (2, Level::ONE), (3, Level::ONE)],
    ),
    tags("peer.proto::NodeStateReply", &[1..=3, 5..=7], &[(4, Level::TWO)]),
    tags("peer.proto::Failure", &[1..=1], &[(2, Level::ONE)]),
    tags("peer.proto::HelloRequest", &[1..=5], &[]),
    tags("peer.proto::HelloReply", &[1..=7], &[(8, Level::ONE)]),
    tags("peer.proto::SnapshotOffer", &[1..=5], &[(6, Level::ONE)]),
    tags("peer.proto::SnapshotTaken", &[1..=1], &[]),
    tags("peer.proto::SnapshotRequest", &[1..=8], &[(9, Level::ONE)]),
    tags("peer.proto::SnapshotChunk", &[1..=4], &[]),
    tags("peer.proto::SnapshotRow", &[1..=2], &[]),
];
