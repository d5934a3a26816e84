//! Opens a data folder: reads who the node is, or makes a new node in an empty folder.

use std::io;
use std::path::Path;

use raft::env::Env;
use raft::level::{Level, LevelError};
use raft::types::NodeId;

use super::contents::{Contents, FORMAT};
use super::{FILE, Identity, IdentityError, read};

impl Identity {
    /// Reads the file, or writes a new one into an empty folder.
    ///
    /// # Errors
    /// See [`IdentityError`].
    pub fn open(env: &Env, folder: &Path, node: NodeId) -> Result<Identity, IdentityError> {
        let io = |e| IdentityError::Io(folder.to_owned(), e);
        env.disk.create_dir_all(folder).map_err(io)?;
        let Some(bytes) = read(env, &folder.join(FILE)).map_err(io)? else {
            return Identity::create(env, folder, node).map_err(io);
        };
        let contents = parse(folder, &bytes)?;
        check_format(env, folder, &contents)?;
        if contents.spent {
            empty(env, folder).map_err(io)?;
            return Identity::open(env, folder, node);
        }
        if contents.started_as() != node {
            let owner = NodeId(contents.node_id);
            return Err(IdentityError::Another(folder.to_owned(), owner, node));
        }
        Ok(Identity {
            env: env.clone(),
            folder: folder.to_owned(),
            contents,
        })
    }

    /// The identity that a folder has, whatever number it is.
    ///
    /// # Errors
    /// See [`IdentityError`]; also if the folder has none.
    pub fn of_folder(env: &Env, folder: &Path) -> Result<Identity, IdentityError> {
        let path = folder.join(FILE);
        let bytes = read(env, &path).map_err(|e| IdentityError::Io(folder.to_owned(), e))?;
        let missing = || IdentityError::Malformed(path, "there is no such file".to_owned());
        let contents = parse(folder, &bytes.ok_or_else(missing)?)?;
        Identity::open(env, folder, contents.started_as())
    }

    fn create(env: &Env, folder: &Path, node: NodeId) -> io::Result<Identity> {
        let incarnation = format!("{:016x}{:016x}", env.random.next_u64(), env.random.next_u64());
        let contents = Contents::new(node, incarnation);
        let mut identity = Identity {
            env: env.clone(),
            folder: folder.to_owned(),
            contents: contents.clone(),
        };
        identity.become_durably(contents)?;
        Ok(identity)
    }
}

fn parse(folder: &Path, bytes: &[u8]) -> Result<Contents, IdentityError> {
    let malformed = |e: serde_json::Error| malformed(folder, e.to_string());
    serde_json::from_slice(bytes).map_err(malformed)
}

/// Makes sure that this binary knows all that the folder has.
fn check_format(env: &Env, folder: &Path, contents: &Contents) -> Result<(), IdentityError> {
    if contents.format > FORMAT {
        let reason = format!(
            "format {}, this version reads formats up to {FORMAT}",
            contents.format
        );
        return Err(malformed(folder, reason));
    }
    let level = Level(contents.level);
    let what = || format!("data directory {}", folder.display());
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

fn malformed(folder: &Path, reason: String) -> IdentityError {
    IdentityError::Malformed(folder.join(FILE), reason)
}

/// Removes what a node had. The file goes last: as long as it is there, this goes on where it
/// stopped.
fn empty(env: &Env, folder: &Path) -> io::Result<()> {
    for part in ["wal", "checkpoints", "letters"] {
        match env.disk.remove_dir_all(&folder.join(part)) {
            Err(e) if e.kind() != io::ErrorKind::NotFound => return Err(e),
            _ => {}
        }
    }
    env.disk.sync_dir(folder)?;
    env.disk.remove_file(&folder.join(FILE))?;
    env.disk.sync_dir(folder)
}
