//! Finds a command's operation, and the feature level that it sets, without decoding the command.
//!
//! During an upgrade, each log entry records the feature level needed to read it. So the engine
//! must recognise the commands that raise the level, in any kind of machine. Decoding every command
//! for that would be slow, so this module reads only the first protobuf tags.

use bytes::{Buf, Bytes};
use prost::Message;
use raft_types::planted;

use super::CommandBatch;
use super::cluster::RaiseLevel;
use super::set_level::SetLevel;
use crate::MachineKind;
use crate::feature_level::FeatureLevel;

/// The tag of the invocation, which every command has beside its operation.
const INVOCATION: u64 = 1;
/// The tag of `CatalogOp::RaiseLevel`.
const RAISE_LEVEL: u32 = 19;
/// The tag of [`SetLevel`] in all other kinds.
const SET_LEVEL: u32 = 40;

/// The level that a command raises its machine to. `None` for all other commands.
pub fn raised_level(kind: MachineKind, command: &[u8]) -> Option<FeatureLevel> {
    let to = match (kind, operation(command)?) {
        (MachineKind::Catalog, (RAISE_LEVEL, value)) => RaiseLevel::decode(value).ok()?.to,
        (MachineKind::Catalog, _) => return None,
        (_, (SET_LEVEL, value)) => SetLevel::decode(value).ok()?.to,
        _ => return None,
    };
    Some(FeatureLevel(to))
}

/// Blanks the commands that set a level above `known`, in builds with planted bugs.
///
/// They stand in for the operations of the next release, which this one could not decode. So a
/// replica diverges in the simulation if it fails to stop before an entry of
/// [`FeatureLevel::NEXT`].
pub fn without_newer(
    kind: MachineKind,
    mut batch: CommandBatch,
    known: FeatureLevel,
) -> CommandBatch {
    if planted::AVAILABLE {
        for command in &mut batch.commands {
            if raised_level(kind, command).is_some_and(|to| to > known) {
                *command = Bytes::new();
            }
        }
    }
    batch
}

/// The tag of a command's operation.
pub(crate) fn operation_tag(command: &[u8]) -> Option<u32> {
    operation(command).map(|(tag, _)| tag)
}

/// The tag and the bytes of a command's operation, which is its first field after the invocation.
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
    use crate::command::catalog::{CatalogCommand, CatalogOp};
    use crate::command::queue::{FenceSend, QueueCommand, QueueOp};

    const INVOKED: &[u8] = b"0123456789abcdef";

    fn bytes(op: QueueOp) -> Bytes {
        QueueCommand { invocation: INVOKED.into(), op: Some(op) }.encode_to_vec().into()
    }

    #[test]
    fn only_commands_that_set_a_level_name_one() {
        let set = bytes(QueueOp::SetLevel(SetLevel { to: 2 }));
        let raise =
            CatalogCommand::new(INVOKED.into(), CatalogOp::RaiseLevel(RaiseLevel { to: 3 }));
        assert_eq!(raised_level(MachineKind::Queue, &set), Some(FeatureLevel(2)));
        assert_eq!(
            raised_level(MachineKind::Catalog, &raise.encode_to_vec()),
            Some(FeatureLevel(3))
        );
        let fence = bytes(QueueOp::Fence(FenceSend {}));
        for other in [&fence[..], b"", &[0xff], &[0x0a, 200], &[0x08, 1]] {
            assert_eq!(raised_level(MachineKind::Queue, other), None, "{other:?}");
        }
    }
}
