//! Wraps a network, and adds mutual TLS to connections between nodes and from operators.
//!
//! The peer transport only sees the `Net` trait, so it works the same with and without TLS. The
//! first byte of an incoming connection tells TLS from plaintext. A cluster can therefore accept
//! both on one port while it migrates.

use std::io;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::Arc;

use raft_types::Millis;
use tokio::io::{AsyncBufReadExt, BufReader};
use tokio_rustls::rustls::pki_types::{self, ServerName};
use tokio_rustls::rustls::{self};
use tokio_rustls::{TlsAcceptor, TlsConnector};

use super::certificate::host_of;
use super::credentials::{PemFiles, TlsCredentials};
use super::reload::ReloadableConfig;
use super::{ClusterCertificate, CredentialsError, HANDSHAKE};
use crate::{BoxFuture, ConnectionCaller, IoPool, Listener, Net, NetStream};

/// The TLS library reads 4 KiB at a time. This buffer saves most of those system calls.
const READ_BYTES: usize = 32 << 10;

/// The role in which a process uses the network.
#[derive(Clone, Debug)]
pub enum TlsSide {
    /// A node of the cluster, which both connects and accepts.
    Node {
        /// The host by which others reach it.
        host: String,
        /// Whether it also accepts plaintext peers, while a cluster migrates to TLS.
        allows_plaintext: bool,
    },
    /// An operator's command. It accepts any node of the cluster under any host name, because it
    /// may connect through a forwarded port.
    Operator,
}

/// Another network, with TLS between nodes.
pub struct SecureNet {
    net: Arc<dyn Net>,
    directory: PathBuf,
    side: TlsSide,
    current: Arc<ReloadableConfig<TlsCredentials>>,
}

impl SecureNet {
    /// Uses the certificates in `directory`: see [`FILES`](super::FILES).
    ///
    /// # Errors
    /// If they cannot be used.
    pub fn open(
        net: Arc<dyn Net>,
        directory: PathBuf,
        side: TlsSide,
    ) -> Result<SecureNet, CredentialsError> {
        let files = PemFiles::read(&directory)?;
        let own_side = side.clone();
        let current =
            ReloadableConfig::new(files, move |files| TlsCredentials::new(files, &own_side))?;
        Ok(SecureNet { net, directory, side, current: Arc::new(current) })
    }

    /// Reloads the certificate files whenever they change and are valid. Open connections keep the
    /// old certificate. Never returns.
    pub async fn follow_files(self: Arc<Self>, io: IoPool) {
        let (current, directory) = (self.current.clone(), self.directory.clone());
        current.follow(directory, PemFiles::read, io).await;
    }

    /// Checks the files once.
    #[cfg(test)]
    pub(super) fn reload(&self) -> Result<(), String> {
        self.current.reload(&self.directory, PemFiles::read)
    }

    fn credentials(&self) -> Arc<TlsCredentials> {
        self.current.get()
    }

    fn allows_plaintext(&self) -> bool {
        matches!(self.side, TlsSide::Node { allows_plaintext: true, .. })
    }

    async fn connect_by_tls(&self, address: &str) -> io::Result<Box<dyn NetStream>> {
        let name = ServerName::try_from(host_of(address).to_owned());
        let name = name.map_err(|error: pki_types::InvalidDnsNameError| io::Error::other(error))?;
        let stream = BufReader::with_capacity(READ_BYTES, self.net.connect(address).await?);
        let connector = TlsConnector::from(self.credentials().client.clone());
        Ok(Box::new(connector.connect(name, stream).await?))
    }
}

impl Net for SecureNet {
    fn connect<'a>(&'a self, address: &'a str) -> BoxFuture<'a, io::Result<Box<dyn NetStream>>> {
        self.net.connect(address)
    }

    fn resolve<'a>(&'a self, address: &'a str) -> BoxFuture<'a, io::Result<Vec<SocketAddr>>> {
        self.net.resolve(address)
    }

    fn bind<'a>(&'a self, address: &'a str) -> BoxFuture<'a, io::Result<Box<dyn Listener>>> {
        self.net.bind(address)
    }

    fn connect_node<'a>(
        &'a self,
        address: &'a str,
    ) -> BoxFuture<'a, io::Result<Box<dyn NetStream>>> {
        Box::pin(async move {
            match self.connect_by_tls(address).await {
                Err(error) if self.allows_plaintext() && is_plaintext_peer(&error) => {
                    self.net.connect(address).await
                }
                connected => connected,
            }
        })
    }

    fn identify<'a>(
        &'a self,
        stream: Box<dyn NetStream>,
    ) -> BoxFuture<'a, io::Result<(Box<dyn NetStream>, ConnectionCaller)>> {
        Box::pin(async move {
            let mut stream = BufReader::with_capacity(READ_BYTES, stream);
            if stream.fill_buf().await?.first() != Some(&HANDSHAKE) {
                let caller = if self.allows_plaintext() {
                    ConnectionCaller::Unrestricted
                } else {
                    ConnectionCaller::Unauthenticated
                };
                return Ok((Box::new(stream) as Box<dyn NetStream>, caller));
            }
            let acceptor = TlsAcceptor::from(self.credentials().server.clone());
            let stream = acceptor.accept(stream).await?;
            let shown = stream.get_ref().1.peer_certificates();
            let certificate = shown.and_then(|shown| ClusterCertificate::read(shown.first()?).ok());
            // The handshake fails without a certificate of this cluster.
            let caller = certificate.map_or(ConnectionCaller::Unauthenticated, |certificate| {
                ConnectionCaller::Certified(Arc::new(certificate))
            });
            Ok((Box::new(stream) as Box<dyn NetStream>, caller))
        })
    }

    fn certificate_expiry(&self) -> Option<Millis> {
        Some(self.credentials().own.expiry())
    }
}

/// Whether the peer answered with something other than TLS, or hung up.
fn is_plaintext_peer(error: &io::Error) -> bool {
    let cause = error.get_ref().and_then(|cause| cause.downcast_ref());
    match cause {
        Some(rustls::Error::InvalidMessage(_)) => true,
        Some(_) => false,
        None => {
            matches!(error.kind(), io::ErrorKind::UnexpectedEof | io::ErrorKind::ConnectionReset)
        }
    }
}
