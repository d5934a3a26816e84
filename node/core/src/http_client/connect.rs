//! The connector of the pooled HTTP clients: it resolves a URL's host, connects, and adds TLS.
//!
//! It replaces hyper's own connector for two reasons. It uses the `Net` trait, which the simulation
//! implements. It also rejects private addresses, unless they are allowed.

use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::task::{Context, Poll};

use futures::future::BoxFuture;
use http::Uri;
use raft::env::{Net, NetStream};
use tokio::sync::OnceCell;
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::RootCertStore;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tower_service::Service;

use super::addresses::is_public;
use super::link::PooledStream;
use crate::trust;

/// Opens connections. Clones share the trusted CAs.
#[derive(Clone)]
pub(super) struct HttpConnector {
    net: Arc<dyn Net>,
    allows_private: bool,
    options: Arc<ClientTlsOptions>,
    /// Created on the first connection to an HTTPS endpoint.
    tls: Arc<OnceCell<TlsConnector>>,
}

/// TLS client settings.
#[derive(Default)]
pub(super) struct ClientTlsOptions {
    /// Whether to use HTTP/2.
    pub(super) http2: bool,
    /// The node's client certificate.
    pub(super) identity: Option<ClientCertificate>,
    /// The CAs to trust instead of the machine's.
    pub(super) roots: Option<RootCertStore>,
}

/// A certificate and its key, in PEM.
pub struct ClientCertificate {
    /// The certificate and its chain.
    pub certificate: String,
    /// The private key.
    pub key: String,
}

impl HttpConnector {
    pub(super) fn new(
        net: Arc<dyn Net>,
        allows_private: bool,
        options: ClientTlsOptions,
    ) -> HttpConnector {
        HttpConnector { net, allows_private, options: Arc::new(options), tls: Arc::default() }
    }

    async fn connect(self, url: Uri) -> io::Result<PooledStream> {
        let host = url.host().ok_or_else(|| io::Error::other("the URL has no host"))?;
        let is_https = url.scheme_str() == Some("https");
        let port = url.port_u16().unwrap_or(if is_https { 443 } else { 80 });
        let stream = self.connect_to(&format!("{host}:{port}")).await?;
        if !is_https {
            return Ok(PooledStream::new(stream));
        }
        let name = trust::name(host)?;
        let tls = self.tls.get_or_try_init(|| connector(&self.options)).await?;
        Ok(PooledStream::new(Box::new(tls.connect(name, stream).await?)))
    }

    /// Resolves the host, and connects to an allowed address. Connecting by name would be unsafe,
    /// because the name could resolve to another address after the check.
    async fn connect_to(&self, host: &str) -> io::Result<Box<dyn NetStream>> {
        let found = self.net.resolve(host).await?;
        let is_allowed = |address: &&SocketAddr| self.allows_private || is_public(address.ip());
        let mut failed = io::Error::other(if found.is_empty() {
            "the host has no address"
        } else {
            "the host has a private address, which --private-endpoints would allow"
        });
        for address in found.iter().filter(is_allowed) {
            match self.net.connect(&address.to_string()).await {
                Ok(stream) => return Ok(stream),
                Err(error) => failed = error,
            }
        }
        Err(failed)
    }
}

impl Service<Uri> for HttpConnector {
    type Response = PooledStream;
    type Error = io::Error;
    type Future = BoxFuture<'static, io::Result<PooledStream>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<io::Result<()>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, url: Uri) -> Self::Future {
        Box::pin(self.clone().connect(url))
    }
}

async fn connector(options: &ClientTlsOptions) -> io::Result<TlsConnector> {
    let config = trust::client(match &options.roots {
        Some(roots) => roots.clone(),
        None => trust::roots_of_machine().await?,
    })?;
    let mut config = match &options.identity {
        Some(ClientCertificate { certificate, key }) => {
            let chain = CertificateDer::pem_slice_iter(certificate.as_bytes());
            let chain = chain.collect::<Result<Vec<_>, _>>().map_err(io::Error::other)?;
            let key = PrivateKeyDer::from_pem_slice(key.as_bytes()).map_err(io::Error::other)?;
            let config = config.with_client_auth_cert(chain, key);
            config.map_err(io::Error::other)?
        }
        None => config.with_no_client_auth(),
    };
    if options.http2 {
        config.alpn_protocols = vec![b"h2".to_vec()];
    }
    Ok(TlsConnector::from(Arc::new(config)))
}
