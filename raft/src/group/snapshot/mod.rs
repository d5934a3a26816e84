//! Snapshots transfer a whole state between replicas.
//!
//! A leader *offers* one to a follower that needs purged entries (`offer.rs`). A replica without a
//! usable state asks by itself. The receiver *fetches* chunks (`fetch.rs`), and the other side
//! *serves* them (`serve.rs`) while it keeps applying entries (`sender`). The chunks are staged
//! beside the current checkpoint, and replace it atomically.

mod fetch;
mod full;
mod offer;
mod sender;
mod senders;
mod serve;

pub(crate) use fetch::Fetches;
pub(super) use fetch::{Hold, Wanted, fetch};
pub(super) use full::full_state;
pub(super) use offer::offer;
pub(super) use senders::SnapshotSenders;
