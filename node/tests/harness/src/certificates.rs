//! A cluster whose nodes show certificates, each on a host of its own.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::process::Command;

use super::cluster::TestCluster;
use super::process::millrace_command;

/// The authority of a cluster, as `millrace certs` makes it.
pub struct Authority {
    directory: PathBuf,
}

impl Authority {
    /// Makes one in a new directory.
    pub fn new(directory: &Path, cluster: &str) -> Self {
        let directory = directory.to_owned();
        certs(&directory, &["ca", cluster]).unwrap();
        Self { directory }
    }

    /// The directory that it is in, with its key.
    pub fn directory(&self) -> &Path {
        &self.directory
    }

    /// Makes a certificate for a node. Gives the directory.
    pub fn node(&self, host: &str) -> PathBuf {
        certs(&self.directory, &["node", host]).unwrap();
        self.directory.join(host)
    }

    /// Makes a certificate for clients of the AWS API. Gives the directory.
    pub fn api(&self, host: &str) -> PathBuf {
        certs(&self.directory, &["api", host]).unwrap();
        self.directory.join(format!("api-{host}"))
    }

    /// Makes a certificate for an operator with this role. Gives the directory.
    pub fn operator(&self, role: &str) -> PathBuf {
        certs(&self.directory, &["operator", role]).unwrap();
        self.directory.join(role)
    }
}

/// `millrace certs`: what it prints, or why it fails.
pub fn certs(directory: &Path, arguments: &[&str]) -> Result<String, String> {
    let mut command = millrace_command();
    command.arg("certs").args(arguments).arg("--dir").arg(directory);
    run(&mut command)
}

/// What a program prints, or why it fails.
pub fn run(command: &mut Command) -> Result<String, String> {
    let out = command.output().map_err(|error| error.to_string())?;
    let text = |bytes| String::from_utf8_lossy(bytes).into_owned();
    if out.status.success() { Ok(text(&out.stdout)) } else { Err(text(&out.stderr)) }
}

impl TestCluster {
    /// The host of node `i` in [`TestCluster::describe_on_separate_hosts`].
    pub fn host(i: usize) -> String {
        format!("127.0.0.{}", i + 1)
    }

    /// Nodes that do not run yet, each on a host of its own.
    pub fn describe_on_separate_hosts(size: usize) -> Self {
        let mut cluster = Self::describe_only(size);
        for (i, node) in cluster.nodes.iter_mut().enumerate() {
            let last = u8::try_from(i + 1).expect("a small number");
            let host = IpAddr::from(Ipv4Addr::new(127, 0, 0, last));
            let on_host = |address: SocketAddr| SocketAddr::new(host, address.port());
            node.move_to([on_host(node.api), on_host(node.peer), on_host(node.admin)]);
            node.set_flag("--advertise", Some(&Self::host(i)));
        }
        cluster.update_seeds();
        cluster
    }

    /// From its next start on, node `i` shows the certificate in this directory.
    pub fn certify(&mut self, i: usize, directory: &Path) {
        self.nodes[i].certify(directory);
    }
}
