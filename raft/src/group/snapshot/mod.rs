//! Snapshots transfer a whole state to a replica that cannot catch up from the log.
//!
//! A leader *offers* a snapshot to a follower that needs purged entries (`offer.rs`). A replica
//! without a usable state requests one by itself. The receiver *downloads* chunks (`download.rs`)
//! if its disk has space (`room.rs`). The sender *serves* them (`serve.rs`) while it keeps applying
//! entries (`sender`), and omits the payloads that the receiver has (`omit.rs`). The chunks are
//! staged beside the current checkpoint (`fetch.rs`), and then replace it atomically.

mod download;
mod fetch;
mod full;
mod offer;
mod omit;
mod room;
mod sender;
mod senders;
mod serve;

pub(super) use download::{SnapshotDownload, SnapshotRequirement};
pub(super) use fetch::FetchGuard;
pub(crate) use fetch::SnapshotFetches;
pub(super) use full::full_state;
pub(super) use offer::offer;
pub(super) use senders::SnapshotSenders;
