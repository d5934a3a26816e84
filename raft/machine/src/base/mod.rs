//! The data structures that several state machines share.
//!
//! Most of them convert themselves to key-value rows, and track their changes since the last delta.
//! A machine's checkpoint is then the sum of its parts' changes.
//!
//! - Retries and duplicates: `idempotency`, `dedup` and `sent_ids`, all stored in a `window`.
//! - Messages: `message`, `message_id`, `message_row` and `payload`.
//! - Payloads in files: `chunk`, `summary`, `run`, `blocks`, `origin` and `repair`.
//! - Payloads in a bucket: `tier`.
//! - Messages between groups: `outbox` and `inbox`.

pub(crate) mod arn_partition;
pub(crate) mod blocks;
pub(crate) mod chunk;
pub(crate) mod clock;
pub(crate) mod dedup;
pub(crate) mod garbage;
pub(crate) mod idempotency;
pub(crate) mod inbox;
pub(crate) mod index;
pub(crate) mod message;
pub(crate) mod message_id;
pub(crate) mod message_row;
pub(crate) mod mix;
pub(crate) mod origin;
pub(crate) mod outbox;
pub(crate) mod payload;
mod repair;
pub(crate) mod ring;
pub mod row;
pub(crate) mod run;
pub(crate) mod sent_ids;
pub(crate) mod settings;
pub(crate) mod skip;
pub(crate) mod summary;
pub mod tier;
pub(crate) mod window;
