//! Finds the feature level that a command needs, without decoding it.

use bytes::{Buf, Bytes};
use prost::{DecodeError, Message};

use super::Batch;
use super::catalog::OfType;
use super::cluster::RaiseLevel;
use super::set_level::SetLevel;
use crate::MachineKind;
use crate::feature_level::{Level, table};

/// The tag of the invocation, which every command has beside its operation.
const INVOCATION: u64 = 1;

/// The feature level that a command requires of its machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequiredLevel {
    /// The machine must have this level.
    Level(Level),
    /// The command raises the machine to this level.
    Raise(Level),
    /// The operation is unknown to this binary.
    Unknown,
}

impl RequiredLevel {
    /// Whether a machine of `level` may understand the command.
    pub(crate) fn is_met_by(self, level: Level) -> bool {
        match self {
            RequiredLevel::Level(needed) => needed <= level,
            RequiredLevel::Raise(_) => true,
            RequiredLevel::Unknown => false,
        }
    }

    /// The level that a machine of `level` has once it has applied the command. None if a leader
    /// that knows levels up to `known` must not propose it to that machine.
    pub fn then(self, level: Level, known: Level) -> Option<Level> {
        match self {
            RequiredLevel::Level(needed) => (needed <= level).then_some(level),
            RequiredLevel::Raise(to) => (to <= known).then_some(level.max(to)),
            RequiredLevel::Unknown => None,
        }
    }
}

/// The feature level that a command requires.
pub fn required_level(kind: MachineKind, command: &[u8]) -> RequiredLevel {
    let Some((tag, value)) = operation(command) else {
        // No replica can read it, whatever its level is.
        return RequiredLevel::Level(Level::ZERO);
    };
    let raise = |to: Result<u32, DecodeError>| RequiredLevel::Raise(to.map_or(Level::ZERO, Level));
    let level = match (kind, tag) {
        (MachineKind::Catalog, table::RAISE_LEVEL) => {
            return raise(RaiseLevel::decode(value).map(|raise| raise.to));
        }
        (MachineKind::Catalog, table::OF_TYPE) => OfType::decode(value).ok().and_then(|of_type| {
            let number = u32::try_from(of_type.resource_type).ok()?;
            let inner = operation(&of_type.command);
            let inner = inner.and_then(|(tag, _)| table::CATALOG_OPS.level_of(tag));
            Some(table::RESOURCE_TYPES.level_of(number)?.max(inner.unwrap_or(Level::ZERO)))
        }),
        (MachineKind::Catalog, _) => table::CATALOG_OPS.level_of(tag),
        (_, table::SET_LEVEL) => return raise(SetLevel::decode(value).map(|set| set.to)),
        _ => table::ops(kind).level_of(tag),
    };
    level.map_or(RequiredLevel::Unknown, RequiredLevel::Level)
}

/// A batch as a binary sees it that knows levels up to `known` only: operations above are unknown
/// to it. For nodes that act as an older release; others get their batch back as it is.
pub fn without_newer(kind: MachineKind, batch: Batch, known: Level) -> Batch {
    if known >= Level::LATEST {
        return batch;
    }
    let is_known = |command: &[u8]| match required_level(kind, command) {
        RequiredLevel::Level(level) | RequiredLevel::Raise(level) => level <= known,
        RequiredLevel::Unknown => false,
    };
    let seen = |command: Bytes| match is_known(&command) {
        true => command,
        false => Bytes::new(),
    };
    Batch { commands: batch.commands.into_iter().map(seen).collect(), ..batch }
}

/// The tag of a command's operation.
pub(crate) fn operation_tag(command: &[u8]) -> Option<u32> {
    operation(command).map(|(tag, _)| tag)
}

/// The tag and the bytes of a command's operation: of the first field that is not the invocation.
fn operation(mut command: &[u8]) -> Option<(u32, &[u8])> {
    while command.has_remaining() {
        let key = varint(&mut command)?;
        // Both fields are length-delimited, as all operations are.
        if key & 0b111 != 2 {
            return None;
        }
        let len = usize::try_from(varint(&mut command)?).ok()?;
        let value = command.get(..len)?;
        if key >> 3 != INVOCATION {
            return Some((u32::try_from(key >> 3).ok()?, value));
        }
        command.advance(len);
    }
    None
}

fn varint(bytes: &mut &[u8]) -> Option<u64> {
    let mut number = 0;
    for shift in (0..64).step_by(7) {
        let byte = *bytes.first()?;
        bytes.advance(1);
        number |= u64::from(byte & 0x7f) << shift;
        if byte < 0x80 {
            return Some(number);
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::queue::{Fence, QueueCommand, QueueOp};

    fn bytes(op: QueueOp) -> Bytes {
        let command =
            QueueCommand { invocation: Bytes::from_static(b"0123456789abcdef"), op: Some(op) };
        command.encode_to_vec().into()
    }

    #[test]
    fn a_command_names_the_level_that_it_needs() {
        let need = |command: &[u8]| required_level(MachineKind::Queue, command);
        assert_eq!(need(&bytes(QueueOp::Fence(Fence {}))), RequiredLevel::Level(Level::ZERO));
        assert_eq!(
            need(&bytes(QueueOp::SetLevel(SetLevel { to: 8 }))),
            RequiredLevel::Raise(Level::EIGHT)
        );
        // Operation 99, which has no meaning yet.
        assert_eq!(need(&[0x9a, 0x06, 0]), RequiredLevel::Unknown);
        for malformed in [&b""[..], &[0xff], &[0x0a, 200], &[0x08, 1]] {
            assert_eq!(need(malformed), RequiredLevel::Level(Level::ZERO), "{malformed:?}");
        }
    }

    #[test]
    fn an_older_binary_does_not_see_newer_operations() {
        let old = bytes(QueueOp::Fence(Fence {}));
        let batch = Batch {
            commands: vec![bytes(QueueOp::SetLevel(SetLevel { to: 9 })), old.clone()],
            ..Batch::default()
        };
        let seen = without_newer(MachineKind::Queue, batch.clone(), Level::EIGHT);
        assert_eq!(seen.commands, [Bytes::new(), old]);
        assert_eq!(without_newer(MachineKind::Queue, batch.clone(), Level::LATEST), batch);
    }
}
