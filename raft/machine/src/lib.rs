//! The replicated state machines, the commands that they apply, and the feature level of each.

pub mod command;
pub mod level;
#[path = "mod.rs"]
pub mod machine;

use raft_types::planted;

mod types {
    pub(crate) use raft_types::*;

    pub(crate) use crate::machine::MachineKind;
}
