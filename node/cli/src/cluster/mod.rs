//! `millrace cluster`: lets operators inspect a cluster, drain and remove nodes, and choose
//! leaders. `command.rs` has the subcommands. Those that need several calls have their own file.
//! The server side is `node/cluster/src/admin/service.rs`.

mod admin_client;
mod catalog;
pub mod command;
mod drain;
pub mod events;
mod rebalance;
pub mod recover;
mod retry;
mod show;
pub mod status;
mod transfer;
mod verify;
