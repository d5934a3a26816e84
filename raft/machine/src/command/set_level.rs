//! SetLevel, which every state machine but the catalog accepts.

use bytes::Bytes;
use prost::Message as _;

use crate::feature_level::Level;

/// Raises the level that the machine behaves by; a lower one than it has is ignored.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct SetLevel {
    /// The level.
    #[prost(uint32, tag = "1")]
    pub to: u32,
}

/// A command with this operation alone, as all kinds read it.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
struct SetLevelCommand {
    #[prost(message, optional, tag = "40")]
    op: Option<SetLevel>,
}

/// The command that gives a machine a level, whatever kind it is, unless it is the catalog.
pub fn set_level(to: Level) -> Bytes {
    let op = Some(SetLevel { to: to.0 });
    SetLevelCommand { op }.encode_to_vec().into()
}
