//! Who this node is, in a small file in its data directory: the incarnation that the directory was
//! born with, the cluster it belongs to, and, before there is one, whom it promised to found it
//! with. It also knows whether the node has a log, whose directory may lie on another disk than the
//! file.

use std::io;
use std::path::{Path, PathBuf};

use raft::env::Env;
use raft::feature_level::{Level, LevelError};
use raft::types::NodeId;

use contents::{Contents, FORMAT};

mod contents;
mod error;
mod files;
mod log;

pub use contents::Founder;
pub use contents::KnownPeer;
pub use error::IdentityError;
pub(crate) use files::when_there_is_room;
pub use files::{read, replace};

const FILE: &str = "node.json";

/// The identity of a node; every change is durable before it is used.
pub struct Identity {
    env: Env,
    directory: PathBuf,
    contents: Contents,
}

impl Identity {
    /// The epoch of the catalog that this node takes part in.
    pub fn catalog_epoch(&self) -> u64 {
        self.contents.catalog_epoch
    }

    /// Where others were reached when it entered that epoch.
    pub(crate) fn acquaintances(&self) -> &[KnownPeer] {
        &self.contents.acquaintances
    }

    /// Takes part in a later epoch of the catalog from now on, which `acquaintances` may know.
    ///
    /// # Errors
    /// If that cannot be written; then nothing has changed.
    pub fn enter_catalog_epoch(
        &mut self,
        epoch: u64,
        acquaintances: Vec<KnownPeer>,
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

    /// Random digits that this data directory was born with.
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

    /// Becomes a member forever.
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

    /// Becomes a member forever, under a number that the cluster gave.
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

    /// Gives up what the directory has, because the cluster has taken this node out: when it is
    /// opened again, it is emptied, and the node is a new one.
    ///
    /// # Errors
    /// If that cannot be written; then nothing is given up.
    pub(crate) fn spend(&mut self) -> io::Result<()> {
        self.become_durably(Contents {
            spent: true,
            ..self.contents.clone()
        })
    }

    /// What it takes to read what the directory has.
    pub fn level(&self) -> Level {
        Level(self.contents.level)
    }

    /// Notes that the directory has, or will have, what takes `level` to read. From then on,
    /// binaries that know less refuse to start on it.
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
        replace(&self.env, &self.directory, FILE, &bytes)?;
        self.contents = contents;
        Ok(())
    }

    /// Reads the file, or writes a new one into an empty directory.
    ///
    /// # Errors
    /// See [`IdentityError`].
    pub fn open(env: &Env, directory: &Path, node: NodeId) -> Result<Identity, IdentityError> {
        let io = |e| IdentityError::Io(directory.to_owned(), e);
        env.disk.create_dir_all(directory).map_err(io)?;
        let Some(bytes) = read(env, &directory.join(FILE)).map_err(io)? else {
            return Identity::create(env, directory, node).map_err(io);
        };
        let contents = parse(directory, &bytes)?;
        check_format(env, directory, &contents)?;
        if contents.spent {
            empty(env, directory).map_err(io)?;
            return Identity::open(env, directory, node);
        }
        if contents.started_as() != node {
            let owner = NodeId(contents.node_id);
            return Err(IdentityError::Another(directory.to_owned(), owner, node));
        }
        Ok(Identity {
            env: env.clone(),
            directory: directory.to_owned(),
            contents,
        })
    }

    /// The identity that a directory has, whatever number it is.
    ///
    /// # Errors
    /// See [`IdentityError`]; also if the directory has none.
    pub fn of_directory(env: &Env, directory: &Path) -> Result<Identity, IdentityError> {
        let path = directory.join(FILE);
        let bytes = read(env, &path).map_err(|e| IdentityError::Io(directory.to_owned(), e))?;
        let missing = || IdentityError::Malformed(path, "there is no such file".to_owned());
        let contents = parse(directory, &bytes.ok_or_else(missing)?)?;
        Identity::open(env, directory, contents.started_as())
    }

    fn create(env: &Env, directory: &Path, node: NodeId) -> io::Result<Identity> {
        let incarnation = format!("{:016x}{:016x}", env.random.next_u64(), env.random.next_u64());
        let contents = Contents::new(node, incarnation);
        let mut identity = Identity {
            env: env.clone(),
            directory: directory.to_owned(),
            contents: contents.clone(),
        };
        identity.become_durably(contents)?;
        Ok(identity)
    }

    /// Promises to found a cluster with `founder` only. Gives whether that agrees with earlier
    /// promises.
    ///
    /// A node that wants to found one itself gives way to a smaller number: what it was promised by
    /// others is then worth nothing, because [`Identity::found`] asks for its own promise again.
    ///
    /// # Errors
    /// If the promise cannot be written; then nothing was promised.
    pub(crate) fn promise(&mut self, founder: &Founder) -> io::Result<bool> {
        if !self.contents.cluster.is_empty() {
            return Ok(false);
        }
        if let Some(promised) = &self.contents.promised_to {
            if promised.incarnation == founder.incarnation {
                return Ok(true);
            }
            let to_itself = promised.incarnation == self.contents.incarnation;
            if !to_itself || founder.node_id >= promised.node_id {
                return Ok(false);
            }
        }
        self.promise_durably(Some(founder.clone()))?;
        Ok(true)
    }

    /// Takes back the promise to `founder`, who answered since it was made that it founds nothing.
    ///
    /// # Errors
    /// If that cannot be written; then the promise stands.
    pub fn release(&mut self, founder: &Founder) -> io::Result<()> {
        if self.contents.promised_to.as_ref() == Some(founder) {
            self.promise_durably(None)?;
        }
        Ok(())
    }

    fn promise_durably(&mut self, promised_to: Option<Founder>) -> io::Result<()> {
        self.become_durably(Contents {
            promised_to,
            ..self.contents.clone()
        })
    }

    /// Becomes a member of a cluster that this node founds with `founders`, all of whom promised.
    /// Gives whether it did: not if it gave way to another founder meanwhile.
    ///
    /// # Errors
    /// If that cannot be written; then nothing is founded.
    pub fn found(&mut self, cluster: &str, founders: Vec<Founder>) -> io::Result<bool> {
        let promised_to = self.contents.promised_to.as_ref();
        let still = promised_to.is_some_and(|p| p.incarnation == self.contents.incarnation);
        if still && self.contents.cluster.is_empty() {
            self.belong(cluster, founders)?;
            return Ok(true);
        }
        Ok(false)
    }
}

fn parse(directory: &Path, bytes: &[u8]) -> Result<Contents, IdentityError> {
    let malformed = |e: serde_json::Error| malformed(directory, e.to_string());
    serde_json::from_slice(bytes).map_err(malformed)
}

/// Makes sure that this binary knows all that the directory has.
fn check_format(env: &Env, directory: &Path, contents: &Contents) -> Result<(), IdentityError> {
    if contents.format > FORMAT {
        let reason = format!(
            "format {}, this version reads formats up to {FORMAT}",
            contents.format
        );
        return Err(malformed(directory, reason));
    }
    let level = Level(contents.level);
    let what = || format!("data directory {}", directory.display());
    // Unlike an entry or a state, a directory always has a level.
    if level < Level::OLDEST {
        return Err(LevelError::TooOld {
            what: what(),
            level,
        }
        .into());
    }
    Ok(LevelError::check(level, env.level, what)?)
}

fn malformed(directory: &Path, reason: String) -> IdentityError {
    IdentityError::Malformed(directory.join(FILE), reason)
}

/// Removes what a node had. The file goes last: as long as it is there, this goes on where it
/// stopped.
fn empty(env: &Env, directory: &Path) -> io::Result<()> {
    for part in ["wal", "checkpoints", "letters"] {
        match env.disk.remove_dir_all(&directory.join(part)) {
            Err(e) if e.kind() != io::ErrorKind::NotFound => return Err(e),
            _ => {}
        }
    }
    env.disk.sync_dir(directory)?;
    env.disk.remove_file(&directory.join(FILE))?;
    env.disk.sync_dir(directory)
}

#[cfg(test)]
mod tests;
