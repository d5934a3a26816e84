//! Reads certificates and keys, and builds the configurations for mutual TLS from them.
//!
//! The files are named as in a Kubernetes TLS secret. The process checks its own certificate as a
//! peer would, so that a mistake gives a clear error before the first connection.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use raft_types::Millis;
use tokio_rustls::rustls::client::Resumption;
use tokio_rustls::rustls::crypto::{CryptoProvider, ring};
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer, UnixTime};
use tokio_rustls::rustls::server::danger::ClientCertVerifier;
use tokio_rustls::rustls::version::TLS13;
use tokio_rustls::rustls::{CipherSuite, ClientConfig, Error, RootCertStore, ServerConfig};

use super::certificate::expiry_of;
use super::verify::{ClientVerifier, NodeVerifier};
use super::{CertificateRole, ClusterCertificate, TlsSide};

/// The CA's certificate, this process's certificate, and its key.
pub const FILES: [&str; 3] = [AUTHORITY, CERTIFICATE, KEY];
const AUTHORITY: &str = "ca.crt";
const CERTIFICATE: &str = "tls.crt";
const KEY: &str = "tls.key";

/// Why certificates cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum CredentialsError {
    /// A file cannot be read.
    #[error("cannot read {}: {}", .0.display(), .1)]
    File(PathBuf, io::Error),
    /// A file holds no valid certificate or key.
    #[error("{0}")]
    Unreadable(String),
    /// The key does not match, the CA did not sign the certificate, or it has expired.
    #[error("the CA, the certificate and its key do not match: {0}")]
    Invalid(#[from] Error),
    /// The certificate names no Millrace role.
    #[error(
        "the certificate gives no role; it needs the DNS name ROLE.CLUSTER.millrace, where ROLE \
         is node, view, operate or backup"
    )]
    NoRole,
    /// The certificate names more than one cluster.
    #[error("the certificate gives roles in several clusters")]
    SeveralClusters,
    /// A node needs a node certificate, not an operator's.
    #[error("this is not a node certificate: it lacks the DNS name node.{0}.millrace")]
    NoNode(String),
    /// The certificate lacks this node's host, so other nodes would reject it.
    #[error("the certificate is not for {0}, the host by which other nodes reach this one")]
    OtherHost(String),
}

/// A process's certificate and key, and the CA that it trusts.
pub(super) struct TlsCredentials {
    pub(super) own: ClusterCertificate,
    pub(super) client: Arc<ClientConfig>,
    pub(super) server: Arc<ServerConfig>,
}

impl TlsCredentials {
    /// Builds the client and server configurations.
    ///
    /// # Errors
    /// If the files are invalid, or if peers would reject the certificate.
    pub(super) fn new(
        files: &PemFiles,
        side: &TlsSide,
    ) -> Result<TlsCredentials, CredentialsError> {
        let provider = Arc::new(provider());
        let mut roots = RootCertStore::empty();
        for certificate in certificates(&files.authority)? {
            roots.add(certificate)?;
        }
        let (roots, chain, key) = (Arc::new(roots), files.chain()?, files.key()?);
        let first = &chain[0];
        let own = ClusterCertificate::read(first)?;
        let clients = ClientVerifier::new(roots.clone(), provider.clone(), own.cluster())?;
        clients.verify_client_cert(first, &chain[1..], UnixTime::now())?;
        if let TlsSide::Node { host, .. } = side {
            if !own.has(CertificateRole::Node) {
                return Err(CredentialsError::NoNode(own.cluster().to_owned()));
            }
            if !own.is_for(host) {
                return Err(CredentialsError::OtherHost(host.clone()));
            }
        }
        let nodes = NodeVerifier {
            roots,
            provider: provider.clone(),
            cluster: own.cluster().to_owned(),
            any_host: matches!(side, TlsSide::Operator),
        };
        Ok(TlsCredentials {
            client: client(&provider, nodes, &chain, &key)?,
            server: server(&provider, clients, &chain, &key)?,
            own,
        })
    }
}

/// Prefers AES-128, which has 10 rounds instead of 14. The key exchange is no stronger than that.
fn provider() -> CryptoProvider {
    let mut provider = ring::default_provider();
    let suites = &mut provider.cipher_suites;
    suites.sort_by_key(|suite| suite.suite() != CipherSuite::TLS13_AES_128_GCM_SHA256);
    provider
}

/// Neither side resumes sessions: connections last long, and each must be verified in full.
fn client(
    provider: &Arc<CryptoProvider>,
    nodes: NodeVerifier,
    chain: &[CertificateDer<'static>],
    key: &PrivateKeyDer<'static>,
) -> Result<Arc<ClientConfig>, Error> {
    let mut config = ClientConfig::builder_with_provider(provider.clone())
        .with_protocol_versions(&[&TLS13])?
        .dangerous()
        .with_custom_certificate_verifier(Arc::new(nodes))
        .with_client_auth_cert(chain.to_vec(), key.clone_key())?;
    config.resumption = Resumption::disabled();
    Ok(Arc::new(config))
}

fn server(
    provider: &Arc<CryptoProvider>,
    clients: ClientVerifier,
    chain: &[CertificateDer<'static>],
    key: &PrivateKeyDer<'static>,
) -> Result<Arc<ServerConfig>, Error> {
    let mut config = ServerConfig::builder_with_provider(provider.clone())
        .with_protocol_versions(&[&TLS13])?
        .with_client_cert_verifier(Arc::new(clients))
        .with_single_cert(chain.to_vec(), key.clone_key())?;
    config.send_tls13_tickets = 0;
    Ok(Arc::new(config))
}

/// The contents of the files, as PEM.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct PemFiles {
    /// Empty if peers are not asked for certificates.
    pub(super) authority: Vec<u8>,
    pub(super) certificate: Vec<u8>,
    pub(super) key: Vec<u8>,
}

impl PemFiles {
    /// Reads all three files.
    pub(super) fn read(directory: &Path) -> Result<PemFiles, CredentialsError> {
        Ok(PemFiles { authority: read(directory, AUTHORITY)?, ..PemFiles::read_own(directory)? })
    }

    /// The certificate and its key.
    pub(super) fn read_own(directory: &Path) -> Result<PemFiles, CredentialsError> {
        Ok(PemFiles {
            authority: Vec::new(),
            certificate: read(directory, CERTIFICATE)?,
            key: read(directory, KEY)?,
        })
    }

    /// This process's certificate, followed by any intermediate CAs.
    pub(super) fn chain(&self) -> Result<Vec<CertificateDer<'static>>, CredentialsError> {
        let chain = certificates(&self.certificate)?;
        if chain.is_empty() {
            let reason = format!("there is no certificate in {CERTIFICATE}");
            return Err(CredentialsError::Unreadable(reason));
        }
        Ok(chain)
    }

    pub(super) fn key(&self) -> Result<PrivateKeyDer<'static>, CredentialsError> {
        PrivateKeyDer::from_pem_slice(&self.key)
            .map_err(|error| CredentialsError::Unreadable(format!("no key in {KEY}: {error}")))
    }

    /// When this process's certificate expires.
    pub(super) fn expiry(&self) -> Result<Millis, CredentialsError> {
        expiry_of(&self.chain()?[0])
    }
}

/// Reads through `std::fs`, because `Disk` opens files for writing too. These files may be on a
/// read-only file system.
fn read(directory: &Path, name: &str) -> Result<Vec<u8>, CredentialsError> {
    let path = directory.join(name);
    std::fs::read(&path).map_err(|error| CredentialsError::File(path, error))
}

pub(super) fn certificates(pem: &[u8]) -> Result<Vec<CertificateDer<'static>>, CredentialsError> {
    let all = CertificateDer::pem_slice_iter(pem).collect::<Result<_, _>>();
    all.map_err(|error| CredentialsError::Unreadable(format!("not a certificate: {error}")))
}
