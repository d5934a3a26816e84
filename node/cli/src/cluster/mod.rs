//! `millrace cluster`: operators look at a cluster, drain and remove nodes, and say who is to lead.
//! `command.rs` has the subcommands, and a file beside it does what takes more than one call. The
//! node that is asked answers in `node/cluster/src/admin/service.rs`.

mod admin_client;
mod catalog;
pub mod command;
mod drain;
pub mod events;
mod progress;
mod rebalance;
pub mod recover;
mod retry;
mod show;
pub mod status;
mod transfer;
mod verify;
