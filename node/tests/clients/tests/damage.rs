//! Damage in every kind of file, on one, two and three nodes.

use harness::{TestCluster, TestLoad};

use crate::tools::venv;

/// The script starts and kills the nodes itself. With `--all`, it runs the whole matrix.
#[test]
fn a_good_copy_is_found_and_any_other_loss_takes_one_command() {
    TestLoad::Busy.reserve();
    let (mut script, cluster) =
        (venv::script("storage/damage_matrix.py"), TestCluster::describe_only(3));
    script.arg(harness::millrace_command().get_program()).arg(cluster.directory());
    for node in 0..3 {
        let addresses = [cluster.addresses()[node], cluster.peer(node), cluster.admin(node)];
        script.args(addresses.map(|address| address.to_string()));
    }
    assert!(script.status().unwrap().success());
}
