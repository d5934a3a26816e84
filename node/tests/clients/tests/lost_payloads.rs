//! Payloads that are damaged on all replicas, and the command that accepts their loss.

use harness::{PortBlock, TestLoad, millrace_command, run};

use crate::tools::venv;

#[test]
fn every_reader_goes_on_behind_an_accepted_loss() {
    TestLoad::Busy.reserve();
    let ports = PortBlock::reserve().unwrap();
    let mut script = venv::script("storage/lost_payloads.py");
    script.arg(millrace_command().get_program()).arg(ports.address(0).port().to_string());
    run(&mut script).unwrap_or_else(|failure| panic!("{failure}"));
}
