//! Binds all ports of `dev` before a node starts.
//!
//! If another `dev` has the ports, we must fail before we replace its certificate's file.

use std::collections::BTreeMap;
use std::io;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::sync::Arc;

use futures::future::BoxFuture;
use parking_lot::Mutex;
use raft::env::{Listener, Net, NetStream};

use super::NODES;

/// The port distance between nodes: 4566, 4576, 4586.
const PORT_STRIDE: u16 = 10;
/// The offset of the last node's admin port from the first port.
const PORTS_SPAN: u16 = (NODES - 1) * PORT_STRIDE + 2;
/// The largest first port.
pub(crate) const PORT_MAX: u16 = u16::MAX - PORTS_SPAN;

/// The address of a node's API (offset 0), peer (1) or admin listener (2).
pub(super) fn address(port: u16, offset: u16, index: u16) -> SocketAddr {
    SocketAddr::new(Ipv4Addr::LOCALHOST.into(), port + offset + index * PORT_STRIDE)
}

/// The API listeners, each with the index of its node.
type ApiListeners = Vec<(u16, Box<dyn Listener>)>;

/// A network whose listeners are already bound. Each node takes its own when it starts.
pub(super) struct ReservedPorts {
    net: Arc<dyn Net>,
    port: u16,
    listeners: Mutex<BTreeMap<String, Box<dyn Listener>>>,
}

impl ReservedPorts {
    /// Binds all ports, or none. Only the API listens on `ip`, and it is always on loopback too.
    pub(super) async fn bind_all(
        net: Arc<dyn Net>,
        ip: IpAddr,
        port: u16,
    ) -> anyhow::Result<(ReservedPorts, ApiListeners)> {
        let (mut api, mut listeners) = (Vec::new(), BTreeMap::new());
        for index in 0..NODES {
            let local = address(port, 0, index);
            api.push((index, bind(&*net, SocketAddr::new(ip, local.port()), port).await?));
            if !ip.is_unspecified() && ip != local.ip() {
                api.push((index, bind(&*net, local, port).await?));
            }
            for address in [address(port, 1, index), address(port, 2, index)] {
                listeners.insert(address.to_string(), bind(&*net, address, port).await?);
            }
        }
        let listeners = Mutex::new(listeners);
        Ok((ReservedPorts { net, port, listeners }, api))
    }
}

async fn bind(net: &dyn Net, address: SocketAddr, first: u16) -> anyhow::Result<Box<dyn Listener>> {
    net.bind(&address.to_string()).await.map_err(|error| match error.kind() {
        io::ErrorKind::AddrNotAvailable => {
            anyhow::anyhow!("cannot listen on {address}: --listen needs an address of this machine")
        }
        _ => anyhow::anyhow!(
            "cannot listen on {address}: {error}. Stop the program that uses it, or choose other \
             ports with --port: dev uses nine ports between {first} and {}",
            first + PORTS_SPAN
        ),
    })
}

/// A node's API listener. It gets no connections, because `dev` relays requests to the node.
struct Relayed(String);

impl Listener for Relayed {
    fn accept(&self) -> BoxFuture<'_, io::Result<(Box<dyn NetStream>, String)>> {
        Box::pin(std::future::pending())
    }

    fn local_address(&self) -> io::Result<String> {
        Ok(self.0.clone())
    }
}

impl Net for ReservedPorts {
    fn connect<'a>(&'a self, address: &'a str) -> BoxFuture<'a, io::Result<Box<dyn NetStream>>> {
        self.net.connect(address)
    }

    fn resolve<'a>(&'a self, address: &'a str) -> BoxFuture<'a, io::Result<Vec<SocketAddr>>> {
        self.net.resolve(address)
    }

    fn bind<'a>(&'a self, address: &'a str) -> BoxFuture<'a, io::Result<Box<dyn Listener>>> {
        let is_api = |index| self::address(self.port, 0, index).to_string() == address;
        let reserved: Option<Box<dyn Listener>> = if (0..NODES).any(is_api) {
            Some(Box::new(Relayed(address.to_owned())))
        } else {
            self.listeners.lock().remove(address)
        };
        match reserved {
            Some(listener) => Box::pin(std::future::ready(Ok(listener))),
            // A node that restarts inside the process binds its ports again.
            None => self.net.bind(address),
        }
    }
}
