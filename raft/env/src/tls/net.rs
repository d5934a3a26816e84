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
use super::credentials::{Credentials, Files};
use super::reload::Current;
use super::{Certificate, CredentialsError, HANDSHAKE};
use crate::{BoxFuture, Caller, Io, Listener, Net, Stream};

/// The TLS library reads 4 KiB at a time. This buffer saves most of those system calls.
const READ_BYTES: usize = 32 << 10;

/// The role in which a process uses the network.
#[derive(Clone, Debug)]
pub enum Side {
    /// A node of the cluster, which both connects and accepts.
    Node {
        /// The host by which others reach it.
        host: String,
        /// Whether it also accepts plaintext peers, while a cluster migrates to TLS.
        or_plain: bool,
    },
    /// An operator's command. It accepts any node of the cluster under any host name, because it
    /// may connect through a forwarded port.
    Operator,
}

/// Another network, with TLS between nodes.
pub struct SecureNet {
    net: Arc<dyn Net>,
    directory: PathBuf,
    side: Side,
    current: Arc<Current<Credentials>>,
}

impl SecureNet {
    /// Uses the certificates in `directory`: see [`FILES`](super::FILES).
    ///
    /// # Errors
    /// If they cannot be used.
    pub fn open(
        net: Arc<dyn Net>,
        directory: PathBuf,
        side: Side,
    ) -> Result<SecureNet, CredentialsError> {
        let files = Files::read(&directory)?;
        let own_side = side.clone();
        let current = Current::new(files, move |files| Credentials::new(files, &own_side))?;
        Ok(SecureNet { net, directory, side, current: Arc::new(current) })
    }

    /// Reloads the certificate files whenever they change and are valid. Open connections keep the
    /// old certificate. Never returns.
    pub async fn follow_files(self: Arc<Self>, io: Io) {
        let (current, directory) = (self.current.clone(), self.directory.clone());
        current.follow(directory, Files::read, io).await;
    }

    /// Checks the files once.
    #[cfg(test)]
    pub(super) fn look(&self) -> Result<(), String> {
        self.current.look(&self.directory, Files::read)
    }

    fn credentials(&self) -> Arc<Credentials> {
        self.current.get()
    }

    fn talks_plainly(&self) -> bool {
        matches!(self.side, Side::Node { or_plain: true, .. })
    }

    async fn connect_by_tls(&self, address: &str) -> io::Result<Box<dyn Stream>> {
        let name = ServerName::try_from(host_of(address).to_owned());
        let name = name.map_err(|error: pki_types::InvalidDnsNameError| io::Error::other(error))?;
        let stream = BufReader::with_capacity(READ_BYTES, self.net.connect(address).await?);
        let connector = TlsConnector::from(self.credentials().client.clone());
        Ok(Box::new(connector.connect(name, stream).await?))
    }
}

impl Net for SecureNet {
    fn connect<'a>(&'a self, address: &'a str) -> BoxFuture<'a, io::Result<Box<dyn Stream>>> {
        self.net.connect(address)
    }

    fn resolve<'a>(&'a self, address: &'a str) -> BoxFuture<'a, io::Result<Vec<SocketAddr>>> {
        self.net.resolve(address)
    }

    fn bind<'a>(&'a self, address: &'a str) -> BoxFuture<'a, io::Result<Box<dyn Listener>>> {
        self.net.bind(address)
    }

    fn connect_node<'a>(&'a self, address: &'a str) -> BoxFuture<'a, io::Result<Box<dyn Stream>>> {
        Box::pin(async move {
            match self.connect_by_tls(address).await {
                Err(error) if self.talks_plainly() && knows_no_tls(&error) => {
                    self.net.connect(address).await
                }
                connected => connected,
            }
        })
    }

    fn identify<'a>(
        &'a self,
        stream: Box<dyn Stream>,
    ) -> BoxFuture<'a, io::Result<(Box<dyn Stream>, Caller)>> {
        Box::pin(async move {
            let mut stream = BufReader::with_capacity(READ_BYTES, stream);
            if stream.fill_buf().await?.first() != Some(&HANDSHAKE) {
                let caller = match self.talks_plainly() {
                    true => Caller::Unrestricted,
                    false => Caller::Unauthenticated,
                };
                return Ok((Box::new(stream) as Box<dyn Stream>, caller));
            }
            let acceptor = TlsAcceptor::from(self.credentials().server.clone());
            let stream = acceptor.accept(stream).await?;
            let shown = stream.get_ref().1.peer_certificates();
            let certificate = shown.and_then(|shown| Certificate::read(shown.first()?).ok());
            // The handshake fails without a certificate of this cluster.
            let caller = certificate.map_or(Caller::Unauthenticated, |certificate| {
                Caller::Certified(Arc::new(certificate))
            });
            Ok((Box::new(stream) as Box<dyn Stream>, caller))
        })
    }

    fn certificate_expiry(&self) -> Option<Millis> {
        Some(self.credentials().own.expiry())
    }
}

/// Whether the peer answered with something other than TLS, or hung up.
fn knows_no_tls(error: &io::Error) -> bool {
    let cause = error.get_ref().and_then(|cause| cause.downcast_ref());
    match cause {
        Some(rustls::Error::InvalidMessage(_)) => true,
        Some(_) => false,
        None => {
            matches!(error.kind(), io::ErrorKind::UnexpectedEof | io::ErrorKind::ConnectionReset)
        }
    }
}
