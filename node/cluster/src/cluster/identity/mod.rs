//! Who this node is, in a small file in its data folder: the incarnation that the folder was born
//! with, the cluster it belongs to, and, before there is one, whom it promised to found it with. It
//! also knows whether the node has a log, whose folder may lie on another disk than the file.

use std::io;
use std::path::PathBuf;

use raft::env::Env;
use raft::level::Level;
use raft::types::NodeId;

mod contents;
mod error;
mod files;
mod founder;
mod log;
mod open;
mod promises;
mod room;
#[cfg(test)]
mod tests;

pub use contents::Acquaintance;
use contents::Contents;
pub use error::IdentityError;
pub use files::{read, replace};
pub use founder::Founder;
pub(crate) use room::when_there_is_room;

const FILE: &str = "node.json";

/// The identity of a node; every change is durable before it is used.
pub struct Identity {
    env: Env,
    folder: PathBuf,
    contents: Contents,
}

impl Identity {
    /// The epoch of the catalog that this node takes part in.
    pub fn catalog_epoch(&self) -> u64 {
        self.contents.catalog_epoch
    }

    /// Where others were reached when it entered that epoch.
    pub(crate) fn acquaintances(&self) -> &[Acquaintance] {
        &self.contents.acquaintances
    }

    /// Takes part in a later epoch of the catalog from now on, which `acquaintances` may know.
    ///
    /// # Errors
    /// If that cannot be written; then nothing has changed.
    pub fn enter_catalog_epoch(
        &mut self,
        epoch: u64,
        acquaintances: Vec<Acquaintance>,
    ) -> io::Result<()> {
        self.become_durably(Contents {
            catalog_epoch: epoch.max(self.contents.catalog_epoch),
            acquaintances,
            ..self.contents.clone()
        })
    }

    /// The node's number: the one that it was started with, or another one that its cluster gave
    /// it.
    pub fn node(&self) -> NodeId {
        NodeId(self.contents.node_id)
    }

    /// Random digits that this data folder was born with.
    pub fn incarnation(&self) -> &str {
        &self.contents.incarnation
    }

    /// The cluster, or an empty string.
    pub fn cluster(&self) -> &str {
        &self.contents.cluster
    }

    /// Who founded it, if this node was among them.
    pub fn founders(&self) -> &[Founder] {
        &self.contents.founders
    }

    /// Whom this node promised to found a cluster with.
    pub(crate) fn promised_to(&self) -> Option<&Founder> {
        self.contents.promised_to.as_ref()
    }

    /// Becomes a member for ever.
    ///
    /// # Errors
    /// If that cannot be written; then the node is no member.
    pub(crate) fn belong(&mut self, cluster: &str, founders: Vec<Founder>) -> io::Result<()> {
        self.become_durably(Contents {
            cluster: cluster.to_owned(),
            founders,
            ..self.contents.clone()
        })
    }

    /// Becomes a member for ever, under a number that the cluster gave.
    ///
    /// # Errors
    /// If that cannot be written; then the node is no member.
    pub(crate) fn belong_as(&mut self, node: NodeId, cluster: &str) -> io::Result<()> {
        let wished = self.contents.started_as().0;
        self.become_durably(Contents {
            node_id: node.0,
            wished: Some(wished),
            cluster: cluster.to_owned(),
            founders: Vec::new(),
            ..self.contents.clone()
        })
    }

    /// Gives up what the folder has, because the cluster has taken this node out: when it is opened
    /// again, it is emptied, and the node is a new one.
    ///
    /// # Errors
    /// If that cannot be written; then nothing is given up.
    pub(crate) fn spend(&mut self) -> io::Result<()> {
        self.become_durably(Contents {
            spent: true,
            ..self.contents.clone()
        })
    }

    /// What it takes to read what the folder has.
    pub fn level(&self) -> Level {
        Level(self.contents.level)
    }

    /// Notes that the folder has, or will have, what takes `level` to read. From then on, binaries
    /// that know less refuse to start on it.
    ///
    /// # Errors
    /// If that cannot be written.
    pub(crate) fn raise_level(&mut self, level: Level) -> io::Result<()> {
        if level <= self.level() {
            return Ok(());
        }
        self.become_durably(Contents {
            level: level.0,
            ..self.contents.clone()
        })
    }

    /// Changes the file, then what this process believes: it must not act on what a restart
    /// forgets.
    fn become_durably(&mut self, contents: Contents) -> io::Result<()> {
        let bytes = serde_json::to_vec_pretty(&contents).map_err(io::Error::other)?;
        replace(&self.env, &self.folder, FILE, &bytes)?;
        self.contents = contents;
        Ok(())
    }
}
