//! What several outputs show, with the names of the service's model.

mod consumer;
mod description;
mod record;
mod shard;
mod stream;

pub use consumer::{Consumer, ConsumerStatus};
pub use description::StreamState;
pub use record::{ChildShard, Record};
pub use shard::{SequenceNumberRange, Shard};
pub(crate) use stream::{EnhancedMonitoring, StreamModeDetails};
pub use stream::{StreamStatus, StreamSummary};
