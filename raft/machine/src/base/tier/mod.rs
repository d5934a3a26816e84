//! Tiered storage moves a group's oldest blocks from the nodes' disks to objects in a bucket.
//!
//! Long retention then needs little local disk space. The leader writes consecutive blocks to an
//! object ([`TierUpload`]), and proposes a command. Each replica then drops these blocks, and keeps
//! 64 bytes for the object ([`TierObjects`]). A read names the byte ranges that it needs
//! ([`RemoteRead`]). The node does the I/O and the encryption, so the machine stays pure.
//!
//! An object contains its blocks in the format of payload files, and then an index. Replicas keep
//! the checksum of the index, which has the checksum of each block.

use std::fmt;
use std::str::FromStr;

use raft_types::Millis;

use super::payload::MessagePayload;
use crate::command::tier::TierExtent;

mod objects;
mod read;
mod upload;

pub use objects::TierObjects;
pub use read::RemoteRead;
pub(crate) use read::TierReadLimits;
pub use upload::{EncodedBlocks, TierUpload, UploadBlocks};

/// The most blocks in an object. It bounds the index, and the work of one command.
const BLOCKS_MAX: usize = 8_192;

/// Decides when blocks go to the bucket.
#[derive(Clone, Copy, Debug)]
pub struct TierPolicy {
    /// Younger blocks stay on the disks.
    pub local: Millis,
    /// Older blocks wait at most this much longer for enough others to fill an object.
    pub wait: Millis,
    /// An object is full at about this size, or at 1 GiB.
    pub object_bytes: u64,
}

/// The name of an object within its group.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ObjectId {
    /// A group accepts at most one object for each sequence, in rising order.
    pub sequence: u64,
    /// Random, so that one upload never overwrites another.
    pub nonce: u64,
}

/// The information that a node needs to read an object.
#[derive(Clone, Copy)]
pub struct ObjectRef {
    pub id: ObjectId,
    /// The size before encryption.
    pub bytes: u64,
    /// The encryption key, if the object is encrypted.
    pub key: Option<[u8; 32]>,
    /// The offset of the index.
    pub index_at: u32,
    /// The CRC-32C of the index.
    pub index_checksum: u32,
    /// The number of the object's first record, message or video block.
    pub first: u64,
    /// One more than the object's last number.
    pub end: u64,
    /// When the object's oldest data arrived.
    pub oldest: Millis,
    /// When the object's newest data arrived.
    pub newest: Millis,
}

/// A machine whose blocks can go to a bucket.
pub(crate) trait TieredMachine {
    fn objects(&self) -> &TierObjects;

    /// The local blocks that may be uploaded once they are old enough, oldest first.
    fn candidates(&self) -> Box<dyn Iterator<Item = (TierExtent, MessagePayload)> + '_>;
}

/// The index at the end of an object. It has one entry for each block, in order.
#[derive(Clone, PartialEq, prost::Message)]
struct ObjectIndex {
    #[prost(message, repeated, tag = "1")]
    entries: Vec<ObjectIndexEntry>,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
struct ObjectIndexEntry {
    #[prost(message, required, tag = "1")]
    extent: TierExtent,
    #[prost(uint32, tag = "2")]
    bytes: u32,
    /// The checksum with which the block's record must begin.
    #[prost(fixed32, tag = "3")]
    checksum: u32,
}

/// Names sort as their ids do.
impl fmt::Display for ObjectId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}-{:016x}", self.sequence, self.nonce)
    }
}

impl FromStr for ObjectId {
    type Err = ();

    fn from_str(name: &str) -> Result<ObjectId, ()> {
        let (sequence, nonce) = name.split_once('-').ok_or(())?;
        let id = ObjectId {
            sequence: u64::from_str_radix(sequence, 16).map_err(drop)?,
            nonce: u64::from_str_radix(nonce, 16).map_err(drop)?,
        };
        (id.to_string() == name).then_some(id).ok_or(())
    }
}
