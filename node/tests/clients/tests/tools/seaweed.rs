//! SeaweedFS, a real S3 store from conda-forge.

use std::fs::{self, File};
use std::io::{Read, Write};
use std::net::TcpStream;
use std::process::{Child, Command};
use std::time::Duration;

use harness::{PortBlock, poll};
use tempfile::TempDir;

use super::conda_program;

const KEY_ID: &str = "store-key";
const SECRET: &str = "store-secret";
/// Its servers. Each has a port for HTTP, and the next one for gRPC.
const SERVERS: [&str; 4] = ["s3", "master", "volume", "filer"];

/// A store on loopback ports. Dropping it kills it and deletes its data.
pub(crate) struct Seaweed {
    child: Option<Child>,
    directory: TempDir,
    ports: PortBlock,
    endpoint: String,
    credentials_file: String,
}

impl Seaweed {
    /// Starts an empty store, and waits until it takes writes.
    pub(crate) fn start() -> Seaweed {
        let (directory, ports) = (tempfile::tempdir().unwrap(), PortBlock::reserve().unwrap());
        let credentials = directory.path().join("credentials");
        fs::write(&credentials, format!("{KEY_ID}:{SECRET}\n")).unwrap();
        let mut store = Seaweed {
            child: None,
            endpoint: format!("http://{}", ports.address(0)),
            credentials_file: credentials.display().to_string(),
            directory,
            ports,
        };
        store.restart();
        store
    }

    /// The flags that make a node use this store.
    pub(crate) fn flags(&self) -> [&str; 4] {
        ["--s3-endpoint", &self.endpoint, "--s3-credentials-file", &self.credentials_file]
    }

    /// The variables with which a script reaches the store directly.
    pub(crate) fn variables(&self) -> [(&str, &str); 3] {
        [("STORE_URL", &self.endpoint), ("STORE_KEY_ID", KEY_ID), ("STORE_SECRET", SECRET)]
    }

    /// Kills it with SIGKILL, if it runs.
    pub(crate) fn kill(&mut self) {
        if let Some(mut child) = self.child.take() {
            let _ = child.kill();
            let _ = child.wait();
        }
    }

    /// Starts it again on the same data and ports, and waits until it takes writes.
    pub(crate) fn restart(&mut self) {
        self.kill();
        let log = self.directory.path().join("log");
        let output = File::create(&log).unwrap();
        let mut weed = Command::new(conda_program("seaweedfs", "4.18", "weed"));
        weed.args(["-logtostderr", "server", "-dir=.", "-ip=127.0.0.1", "-ip.bind=127.0.0.1"])
            .args(["-master.telemetry=false", "-master.volumeSizeLimitMB=256"])
            .args(["-master.electionTimeout=500ms", "-master.heartbeatInterval=50ms"])
            .args(["-volume.max=1000", "-volume.minFreeSpace=100MiB"])
            .args(["-s3", "-s3.port.iceberg=0"])
            .args(["-s3.localSocket=s3.sock", "-filer.localSocket=filer.sock"])
            .envs([("AWS_ACCESS_KEY_ID", KEY_ID), ("AWS_SECRET_ACCESS_KEY", SECRET)])
            .current_dir(self.directory.path())
            .stdout(output.try_clone().unwrap())
            .stderr(output);
        for (index, server) in (0..).zip(SERVERS) {
            let port = self.ports.address(2 * index).port();
            weed.arg(format!("-{server}.port={port}"));
            weed.arg(format!("-{server}.port.grpc={}", port + 1));
        }
        self.child = Some(weed.spawn().unwrap());
        // For 15 seconds it creates volumes only for its first collection. Each bucket is one.
        let probes = [(0, "/status"), (2, "/dir/assign"), (2, "/dir/assign?collection=second")];
        let ready = || probes.iter().try_for_each(|(nth, path)| self.get(*nth, path));
        if let Err(reason) = poll::until(Duration::from_secs(120), "SeaweedFS", ready) {
            panic!("{reason}:\n{}", fs::read_to_string(log).unwrap_or_default());
        }
    }

    /// Returns `Some` if the server at the `nth` port answers with status 200.
    fn get(&self, nth: u16, path: &str) -> Option<()> {
        let mut stream = TcpStream::connect(self.ports.address(nth)).ok()?;
        stream.set_read_timeout(Some(Duration::from_secs(10))).ok()?;
        write!(stream, "GET {path} HTTP/1.0\r\n\r\n").ok()?;
        let mut start = [0; 12];
        stream.read_exact(&mut start).ok()?;
        start.ends_with(b" 200").then_some(())
    }
}

impl Drop for Seaweed {
    fn drop(&mut self) {
        self.kill();
    }
}
