//! A client that shows what it likes, and trusts everybody: what an attacker would use.

use std::io;
use std::path::Path;
use std::sync::Arc;

use raft::env::{BoxFuture, Env, Listener, Net, NetStream};
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::client::danger::{
    HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier,
};
use tokio_rustls::rustls::crypto::ring;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime};
use tokio_rustls::rustls::{ClientConfig, DigitallySignedStruct, Error, SignatureScheme};

/// A network on which an attacker connects to nodes.
pub(super) struct Stranger {
    net: Arc<dyn Net>,
    tls: Option<Arc<ClientConfig>>,
}

impl Stranger {
    /// Knows no TLS.
    pub(super) fn plain() -> Arc<Stranger> {
        let net = Env::real().unwrap().net;
        Arc::new(Stranger { net, tls: None })
    }

    /// Shows no certificate.
    pub(super) fn anonymous() -> Arc<Stranger> {
        Stranger::with(|config| Ok(config.with_no_client_auth()))
    }

    /// Shows the certificate in a directory, whatever it is worth.
    pub(super) fn with_certificate(directory: &Path) -> Arc<Stranger> {
        let read = |name| std::fs::read(directory.join(name)).unwrap();
        let chain = CertificateDer::pem_slice_iter(&read("tls.crt")).collect::<Result<_, _>>();
        let key = PrivateKeyDer::from_pem_slice(&read("tls.key")).unwrap();
        Stranger::with(|config| config.with_client_auth_cert(chain.unwrap(), key))
    }

    fn with(
        finish: impl FnOnce(
            tokio_rustls::rustls::ConfigBuilder<
                ClientConfig,
                tokio_rustls::rustls::client::WantsClientCert,
            >,
        ) -> Result<ClientConfig, Error>,
    ) -> Arc<Stranger> {
        let config = ClientConfig::builder_with_provider(Arc::new(ring::default_provider()))
            .with_safe_default_protocol_versions()
            .unwrap()
            .dangerous()
            .with_custom_certificate_verifier(Arc::new(Trusting));
        let net = Env::real().unwrap().net;
        let tls = Some(Arc::new(finish(config).unwrap()));
        Arc::new(Stranger { net, tls })
    }
}

impl Net for Stranger {
    fn connect<'a>(&'a self, address: &'a str) -> BoxFuture<'a, io::Result<Box<dyn NetStream>>> {
        self.net.connect(address)
    }

    fn bind<'a>(&'a self, address: &'a str) -> BoxFuture<'a, io::Result<Box<dyn Listener>>> {
        self.net.bind(address)
    }

    fn connect_node<'a>(
        &'a self,
        address: &'a str,
    ) -> BoxFuture<'a, io::Result<Box<dyn NetStream>>> {
        Box::pin(async move {
            let stream = self.net.connect(address).await?;
            let Some(tls) = &self.tls else {
                return Ok(stream);
            };
            let name = ServerName::try_from("localhost").unwrap();
            let stream = TlsConnector::from(tls.clone()).connect(name, stream).await?;
            Ok(Box::new(stream) as Box<dyn NetStream>)
        })
    }
}

#[derive(Debug)]
struct Trusting;

impl ServerCertVerifier for Trusting {
    fn verify_server_cert(
        &self,
        _: &CertificateDer<'_>,
        _: &[CertificateDer<'_>],
        _: &ServerName<'_>,
        _: &[u8],
        _: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        _: &[u8],
        _: &CertificateDer<'_>,
        _: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        Ok(HandshakeSignatureValid::assertion())
    }

    fn verify_tls13_signature(
        &self,
        _: &[u8],
        _: &CertificateDer<'_>,
        _: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        Ok(HandshakeSignatureValid::assertion())
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        ring::default_provider().signature_verification_algorithms.supported_schemes()
    }
}
