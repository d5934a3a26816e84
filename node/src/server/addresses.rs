//! A node's listen, advertised and seed addresses.

use node_cluster::cluster::bootstrap_policy::BootstrapPolicy;
use node_core::config::errors::{ConfigErrors, host_and_port};

use super::Server;

/// The resolved address settings.
pub(super) struct Addresses {
    pub(super) listen: String,
    pub(super) peer_listen: String,
    pub(super) admin_listen: String,
    /// The host by which others reach this node.
    pub(super) advertise: String,
    pub(super) seeds: Vec<String>,
    /// How many nodes bootstrap a cluster together. `None` if this node only joins one.
    pub(super) bootstrap_expect: Option<usize>,
}

impl Addresses {
    pub(super) fn of(given: &Server, wrong: &mut ConfigErrors) -> Addresses {
        let or = |address: &Option<String>, usual: &str| {
            address.clone().unwrap_or_else(|| usual.to_owned())
        };
        let listen = or(&given.listen, "0.0.0.0:4566");
        let peer_listen = or(&given.peer_listen, "0.0.0.0:4567");
        let admin_listen = or(&given.admin_listen, "0.0.0.0:4568");
        wrong.address("--listen", &listen);
        wrong.address("--peer-listen", &peer_listen);
        wrong.address("--admin-listen", &admin_listen);
        let seeds = given.seeds.clone().unwrap_or_default();
        let advertise = or(&given.advertise, host_of(&peer_listen));
        let is_unspecified = check_advertised(&advertise, &seeds, wrong);
        let founding = BootstrapPolicy {
            join: given.join.unwrap_or(false),
            expect: given.bootstrap_expect,
            seeds: &seeds,
            advertise: &advertise,
            peer_listen: &peer_listen,
        };
        let bootstrap_expect = founding.expected(wrong);
        Addresses {
            listen,
            peer_listen,
            admin_listen,
            advertise: if is_unspecified { "127.0.0.1".to_owned() } else { advertise },
            seeds,
            bootstrap_expect,
        }
    }
}

/// Validates the advertised address and the seeds. Returns whether the node is unreachable for
/// others, which is fine for a single node.
fn check_advertised(advertise: &str, seeds: &[String], wrong: &mut ConfigErrors) -> bool {
    wrong.ensure(
        host_and_port(advertise).is_err() && !advertise.contains("://"),
        || {
            format!(
                "--advertise {advertise:?} must be a host without a port: the listeners determine the ports"
            )
        },
    );
    let is_unspecified = ["0.0.0.0", "[::]", ""].contains(&advertise);
    for seed in seeds {
        wrong.address("--seeds", seed);
    }
    wrong.ensure(!is_unspecified || seeds.is_empty(), || {
        format!("--advertise is missing: other nodes cannot connect to {advertise}")
    });
    is_unspecified
}

fn host_of(address: &str) -> &str {
    address.rsplit_once(':').map_or(address, |(host, _)| host)
}
