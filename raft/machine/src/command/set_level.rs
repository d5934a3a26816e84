//! The command that raises a machine's feature level, in every kind of machine but the catalog.
//!
//! After an upgrade, all replicas of a group must switch to new behaviour at the same log index. So
//! the switch is a command. It has the same tag in every kind, so the engine can propose it without
//! knowing the kind.

use bytes::Bytes;
use prost::Message as _;

use crate::feature_level::FeatureLevel;

/// Raises the machine's feature level. A lower level than the current one is ignored.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct SetLevel {
    #[prost(uint32, tag = "1")]
    pub to: u32,
}

/// A command with only this operation. Every kind decodes it as its own command type.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
struct SetLevelCommand {
    #[prost(message, optional, tag = "40")]
    op: Option<SetLevel>,
}

/// Encodes the command that raises the level of any machine but the catalog.
pub fn set_level(to: FeatureLevel) -> Bytes {
    let op = Some(SetLevel { to: to.0 });
    SetLevelCommand { op }.encode_to_vec().into()
}
