//! One cluster for all conformance tests that run at the same time.

use std::ops::Deref;
use std::sync::{Arc, Weak};

use parking_lot::Mutex;

use crate::{TestCluster, TestLoad};

/// The reference is weak because statics are never dropped: the nodes would outlive the tests.
static RUNNING: Mutex<Weak<TestCluster>> = Mutex::new(Weak::new());

/// Three nodes with default settings, which other tests use too. A test must give its resources
/// names of their own, and must not stop or disturb a node.
pub struct SharedCluster(Arc<TestCluster>);

impl SharedCluster {
    /// Joins the tests that use the cluster, or starts it. The last one to leave stops it.
    pub fn join() -> Self {
        TestLoad::Light.reserve();
        let mut running = RUNNING.lock();
        let cluster = running.upgrade().unwrap_or_else(|| Arc::new(TestCluster::start(3)));
        *running = Arc::downgrade(&cluster);
        Self(cluster)
    }
}

impl Deref for SharedCluster {
    type Target = TestCluster;

    fn deref(&self) -> &TestCluster {
        &self.0
    }
}

impl Drop for SharedCluster {
    fn drop(&mut self) {
        // The last user drops the cluster, which then prints its logs itself.
        if std::thread::panicking() && Arc::strong_count(&self.0) > 1 {
            self.0.print_logs();
        }
    }
}
