//! Snapshots transfer a whole state between replicas.
//!
//! A leader *offers* one to a follower that needs purged entries (`offer.rs`). A replica without a
//! usable state asks by itself. The receiver *downloads* chunks (`download.rs`) if it has room
//! (`room.rs`). The other side *serves* them (`serve.rs`) while it keeps applying entries
//! (`sender`), and omits the payloads that the receiver has (`omit.rs`). The chunks are staged
//! beside the current checkpoint (`fetch.rs`), and replace it atomically.

mod download;
mod fetch;
mod full;
mod offer;
mod omit;
mod room;
mod sender;
mod senders;
mod serve;

pub(super) use download::{Download, Wanted};
pub(crate) use fetch::Fetches;
pub(super) use fetch::Hold;
pub(super) use full::full_state;
pub(super) use offer::offer;
pub(super) use senders::SnapshotSenders;
