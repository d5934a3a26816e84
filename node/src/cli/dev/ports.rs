//! Binds all ports of `dev` before a node starts.
//!
//! If another `dev` had the ports, its nodes would answer our readiness checks, and we would
//! announce a cluster that is not ours. We would also have replaced its certificate's file.

use std::collections::BTreeMap;
use std::io;
use std::net::SocketAddr;
use std::sync::Arc;

use futures::future::BoxFuture;
use parking_lot::Mutex;
use raft::env::{Listener, Net, Stream};

/// A network whose listeners are already bound. Each node takes its own when it starts.
pub(super) struct Reserved {
    net: Arc<dyn Net>,
    listeners: Mutex<BTreeMap<String, Box<dyn Listener>>>,
}

impl Reserved {
    /// Binds all addresses, or none.
    ///
    /// # Errors
    /// The first address that cannot be bound, with the reason.
    pub(super) async fn bind_all(
        net: Arc<dyn Net>,
        addresses: Vec<String>,
    ) -> Result<Reserved, (String, io::Error)> {
        let mut listeners = BTreeMap::new();
        for address in addresses {
            match net.bind(&address).await {
                Ok(listener) => listeners.insert(address, listener),
                Err(error) => return Err((address, error)),
            };
        }
        let listeners = Mutex::new(listeners);
        Ok(Reserved { net, listeners })
    }
}

impl Net for Reserved {
    fn connect<'a>(&'a self, address: &'a str) -> BoxFuture<'a, io::Result<Box<dyn Stream>>> {
        self.net.connect(address)
    }

    fn resolve<'a>(&'a self, address: &'a str) -> BoxFuture<'a, io::Result<Vec<SocketAddr>>> {
        self.net.resolve(address)
    }

    fn bind<'a>(&'a self, address: &'a str) -> BoxFuture<'a, io::Result<Box<dyn Listener>>> {
        let reserved = self.listeners.lock().remove(address);
        match reserved {
            Some(listener) => Box::pin(std::future::ready(Ok(listener))),
            // A node that restarts inside the process binds its ports again.
            None => self.net.bind(address),
        }
    }
}
