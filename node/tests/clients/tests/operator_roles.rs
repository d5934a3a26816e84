//! Who may use the peer and admin ports, on servers and in `dev`.

use harness::{PortBlock, TestLoad, millrace_command, run};

use crate::tools::venv;

#[test]
fn viewers_and_strangers_obtain_no_secret() {
    TestLoad::Busy.reserve();
    let ports = PortBlock::reserve().unwrap();
    let mut script = venv::script("access/operator_roles.py");
    script.arg(millrace_command().get_program()).arg(ports.address(0).port().to_string());
    run(&mut script).unwrap_or_else(|failure| panic!("{failure}"));
}
