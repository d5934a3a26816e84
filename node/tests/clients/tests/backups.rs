//! Backups that run side by side, and backups of a cluster with bad groups.

use harness::{PortBlock, TestLoad, millrace_command, run};

use crate::tools::venv;

#[test]
fn backups_harm_no_other_backup_and_survive_bad_groups() {
    TestLoad::Busy.reserve();
    let ports = PortBlock::reserve().unwrap();
    let mut script = venv::script("storage/backups.py");
    script.arg(millrace_command().get_program()).arg(ports.address(0).port().to_string());
    run(&mut script).unwrap_or_else(|failure| panic!("{failure}"));
}
