//! Lets a machine apply new settings before a batch drops expired data.
//!
//! A machine normally drops expired data before it applies a batch's commands. A leader puts the
//! catalog's newer settings at the front of its next batch. If they lengthen the retention of a
//! quiet group, that same batch would otherwise drop data under the old retention.

use bytes::Bytes;

use crate::MachineKind;
use crate::command::{operation_tag, raised_level};

/// Splits a batch's commands into those to apply before the expiry, and the rest. The first part is
/// empty, or ends with the settings. Only commands that raise the level may precede them.
pub(crate) fn split_leading(
    kind: MachineKind,
    commands: &[Bytes],
    configure_tag: u32,
) -> (&[Bytes], &[Bytes]) {
    for (position, command) in commands.iter().enumerate() {
        if operation_tag(command) == Some(configure_tag) {
            return commands.split_at(position + 1);
        }
        if raised_level(kind, command).is_none() {
            break;
        }
    }
    commands.split_at(0)
}
