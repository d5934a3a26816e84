//! Snapshots: a whole state on its way from one replica to another.
//!
//! A leader *offers* its state to a follower that fell behind the purged log (`offer.rs`); a
//! replica that starts without a usable state asks for one by itself. Either way the receiver
//! *fetches* it, chunk by chunk (`fetch.rs`), and the other side *serves* the chunks (`serve.rs`)
//! while it goes on applying entries (`sender.rs`). Chunks are put together in the store, beside
//! the checkpoint that counts, and take its place in one step.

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
