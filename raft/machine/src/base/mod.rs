//! The parts that machines of several kinds are made of. Each knows how it becomes rows, and what
//! of it changed since the last cut.

pub(super) mod arn_partition;
pub(super) mod clock;
pub(super) mod dedup;
pub(super) mod idempotency;
pub(super) mod inbox;
pub(super) mod index;
pub(super) mod message_id;
pub(super) mod outbox;
pub(super) mod payload;
pub(super) mod ring;
pub(super) mod settings;
pub(super) mod skip;
pub(super) mod window;
