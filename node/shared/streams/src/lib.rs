//! A Kinesis stream as its readers see it: its shards, its policy, and each reader's progress.
//!
//! Kinesis, Lambda, Firehose and Flink applications find shards here. They read the records through
//! [`InternalClient`](node_core::routing::internal_client::InternalClient). At a shard's
//! leader, [`ShardHandler`] answers those reads.

pub mod meters;
mod progress;
pub mod read_limits;
mod shard_handler;
mod target;
mod view;

pub use progress::{ReaderProgress, StreamReader, missed_records};
pub use shard_handler::ShardHandler;
pub use target::target;
pub use view::{ParsedStream, StreamView, StreamViewExt, encryption, range_of, stream_key};
pub use view::{SHARD_BYTES_PER_SECOND, SHARD_RECORDS_PER_SECOND};
