//! A cluster with a stream, behind a load balancer that serves plain HTTP and HTTPS.

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use harness::streams::{STREAM, call, create_stream};
use harness::{Authority, Balancer, TestCluster, TestLoad};
use serde_json::json;
use tempfile::TempDir;

pub(super) struct HeavyStage {
    pub(super) cluster: TestCluster,
    directory: TempDir,
    /// The balancer's.
    pub(super) address: SocketAddr,
    /// The certificate that clients trust.
    pub(super) trusted: PathBuf,
    _balancer: Balancer,
}

impl HeavyStage {
    pub(super) async fn new(shards: usize) -> Self {
        TestLoad::Heavy.reserve();
        let directory = tempfile::tempdir().unwrap();
        let authority = Authority::new(&directory.path().join("made"), "orders");
        let certificate = authority.api("127.0.0.1");
        let cluster =
            TestCluster::start_enforcing(3, &["--api-tls-dir", certificate.to_str().unwrap()]);
        let address = cluster.spare_address();
        create_stream(cluster.addresses()[0], shards);
        Self {
            _balancer: Balancer::start(address, cluster.addresses()).await,
            cluster,
            directory,
            address,
            trusted: authority.directory().join("ca.crt"),
        }
    }

    /// Where programs leave what they print.
    pub(super) fn directory(&self) -> &Path {
        self.directory.path()
    }

    /// The first node.
    pub(super) fn node(&self) -> SocketAddr {
        self.cluster.addresses()[0]
    }

    /// The shards that take records.
    pub(super) fn open_shards(&self) -> BTreeSet<String> {
        let latest = json!({"StreamName": STREAM, "ShardFilter": {"Type": "AT_LATEST"}});
        let listed = call(self.node(), "ListShards", &latest);
        let shards = listed["Shards"].as_array().unwrap().iter();
        shards.map(|shard| shard["ShardId"].as_str().unwrap().to_owned()).collect()
    }
}
