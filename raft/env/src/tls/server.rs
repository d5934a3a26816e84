//! TLS for clients of the AWS API.
//!
//! Unlike nodes, these clients present no certificate, because they sign their requests. The server
//! also accepts TLS 1.2 for older SDKs, and negotiates HTTP/2 or HTTP/1.1. Its certificate can be
//! renewed without a restart.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::{fmt, io};

use raft_types::Millis;
use tokio::io::BufReader;
use tokio::sync::Semaphore;
use tokio_rustls::LazyConfigAcceptor;
use tokio_rustls::rustls::ServerConfig;
use tokio_rustls::rustls::crypto::ring;
use tokio_rustls::rustls::server::Acceptor;
use tokio_rustls::rustls::version::{TLS12, TLS13};

use super::CredentialsError;
use super::credentials::PemFiles;
use super::reload::ReloadableConfig;
use crate::{IoPool, NetStream};

/// The protocols of HTTP that clients may choose, the best one first.
const PROTOCOLS: [&[u8]; 2] = [b"h2", b"http/1.1"];
/// An RSA signature takes a millisecond. Limiting concurrent handshakes lets other tasks run when
/// thousands of clients connect at once.
const SIGNATURES_MAX: usize = 4;
/// The TLS library reads 4 KiB at a time. With this buffer, half of the system calls are saved for
/// long bodies. Each of up to 20,000 connections has one.
const READ_BYTES: usize = 8 << 10;

/// The API's server certificate, and the handshakes that use it.
pub struct ServerTls {
    current: Arc<ReloadableConfig<ServerConfig>>,
    signatures: Semaphore,
}

impl ServerTls {
    /// Uses `tls.crt` and `tls.key` in `directory`.
    ///
    /// # Errors
    /// If they cannot be read, or do not fit together.
    pub fn open(directory: &Path) -> Result<ServerTls, CredentialsError> {
        ServerTls::of(PemFiles::read_own(directory)?)
    }

    /// Uses a certificate and its key, both as PEM.
    ///
    /// # Errors
    /// If they cannot be read, or do not fit together.
    pub fn new(certificate: &str, key: &str) -> Result<ServerTls, CredentialsError> {
        ServerTls::of(PemFiles {
            authority: Vec::new(),
            certificate: certificate.into(),
            key: key.into(),
        })
    }

    fn of(files: PemFiles) -> Result<ServerTls, CredentialsError> {
        Ok(ServerTls {
            current: Arc::new(ReloadableConfig::new(files, config)?),
            signatures: Semaphore::new(SIGNATURES_MAX),
        })
    }

    /// Reloads the certificate files whenever they change and are valid. Open connections keep the
    /// old certificate. Never returns.
    pub async fn follow_files(self: Arc<Self>, directory: PathBuf, io: IoPool) {
        let current = self.current.clone();
        current.follow(directory, PemFiles::read_own, io).await;
    }

    /// When the certificate expires.
    pub fn expiry(&self) -> Option<Millis> {
        self.current.expiry()
    }

    /// Performs the server's side of a handshake, without a timeout. `first` is a byte that was
    /// already read from the stream.
    pub(crate) async fn accept(
        &self,
        stream: Box<dyn NetStream>,
        first: Option<u8>,
    ) -> io::Result<Box<dyn NetStream>> {
        let mut hello = Acceptor::default();
        if let Some(first) = first {
            hello.read_tls(&mut &[first][..])?;
        }
        let stream = BufReader::with_capacity(READ_BYTES, stream);
        let begun = LazyConfigAcceptor::new(hello, stream).await?;
        let handshake = {
            let _turn = self.signatures.acquire().await.map_err(io::Error::other)?;
            // This signs, and sends nothing yet.
            begun.into_stream(self.current.get())
        };
        Ok(Box::new(handshake.await?))
    }
}

impl fmt::Debug for ServerTls {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ServerTls").finish_non_exhaustive()
    }
}

/// Builds the server's configuration. It includes TLS 1.2, which older SDKs need.
fn config(files: &PemFiles) -> Result<ServerConfig, CredentialsError> {
    let provider = Arc::new(ring::default_provider());
    let mut config = ServerConfig::builder_with_provider(provider)
        .with_protocol_versions(&[&TLS13, &TLS12])?
        .with_no_client_auth()
        .with_single_cert(files.chain()?, files.key()?)?;
    config.alpn_protocols = PROTOCOLS.map(<[u8]>::to_vec).into();
    Ok(config)
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio_rustls::TlsConnector;
    use tokio_rustls::rustls::pki_types::ServerName;
    use tokio_rustls::rustls::{ClientConfig, RootCertStore, SupportedProtocolVersion};

    use super::*;
    use crate::tls::credentials::certificates;

    /// Returns a self-signed certificate and its key.
    fn certificate() -> (String, String) {
        let made = rcgen::generate_simple_self_signed(["localhost".to_owned()]).unwrap();
        (made.cert.pem(), made.signing_key.serialize_pem())
    }

    /// Connects a client that trusts `trusted`, and returns the negotiated protocol.
    async fn handshake(
        tls: &ServerTls,
        trusted: &str,
        protocols: &[&[u8]],
        version: &'static SupportedProtocolVersion,
    ) -> Result<Option<Vec<u8>>, String> {
        let mut roots = RootCertStore::empty();
        roots.add_parsable_certificates(certificates(trusted.as_bytes()).unwrap());
        let provider = Arc::new(ring::default_provider());
        let mut config = ClientConfig::builder_with_provider(provider)
            .with_protocol_versions(&[version])
            .unwrap()
            .with_root_certificates(roots)
            .with_no_client_auth();
        config.alpn_protocols = protocols.iter().map(|name| name.to_vec()).collect();
        let (near, mut far) = tokio::io::duplex(1 << 10);
        let name = ServerName::try_from("localhost").unwrap();
        let connector = TlsConnector::from(Arc::new(config));
        let connecting = async {
            let mut stream = connector.connect(name, near).await?;
            stream.write_all(b"a").await?;
            stream.flush().await?;
            let agreed = stream.get_ref().1.alpn_protocol().map(<[u8]>::to_vec);
            io::Result::Ok((agreed, stream))
        };
        let accepting = async {
            let first = far.read_u8().await?;
            tls.accept(Box::new(far), Some(first)).await?.read_u8().await
        };
        let (received, connected) = tokio::join!(accepting, connecting);
        let (agreed, _stream) = connected.map_err(|error| error.to_string())?;
        assert_eq!(received.unwrap(), b'a');
        Ok(agreed)
    }

    #[tokio::test]
    async fn clients_choose_version_and_protocol() {
        let (certificate, key) = certificate();
        let tls = ServerTls::new(&certificate, &key).unwrap();
        for version in [&TLS12, &TLS13] {
            for (offered, chosen) in [
                (&[b"http/1.1".as_slice(), b"h2"][..], Some(b"h2".to_vec())),
                (&[b"http/1.1"], Some(b"http/1.1".to_vec())),
                (&[], None),
            ] {
                let agreed = handshake(&tls, &certificate, offered, version).await;
                assert_eq!(agreed.unwrap(), chosen);
            }
        }
        let (other, other_key) = self::certificate();
        handshake(&tls, &other, &[], &TLS13).await.unwrap_err();
        assert!(ServerTls::new(&certificate, &other_key).is_err());
        assert!(ServerTls::new("", &key).is_err());
    }

    #[tokio::test]
    async fn new_files_are_used_once_they_match() {
        let directory = tempfile::tempdir().unwrap();
        let write = |name, text: &str| std::fs::write(directory.path().join(name), text).unwrap();
        let (before, after) = (certificate(), certificate());
        write("tls.crt", &before.0);
        write("tls.key", &before.1);
        let tls = ServerTls::open(directory.path()).unwrap();
        let reload = || tls.current.reload(directory.path(), PemFiles::read_own);
        write("tls.crt", &after.0);
        reload().unwrap_err();
        handshake(&tls, &before.0, &[], &TLS13).await.unwrap();
        write("tls.key", &after.1);
        reload().unwrap();
        handshake(&tls, &after.0, &[], &TLS13).await.unwrap();
        handshake(&tls, &before.0, &[], &TLS13).await.unwrap_err();
    }

    #[tokio::test]
    async fn an_invalid_hello_gets_an_alert() {
        let (certificate, key) = certificate();
        let tls = ServerTls::new(&certificate, &key).unwrap();
        let (mut near, far) = tokio::io::duplex(1 << 10);
        // This ClientHello has a body of only one byte.
        let hello = b"\x16\x03\x01\x00\x05\x01\x00\x00\x01\x00";
        near.write_all(hello).await.unwrap();
        assert!(tls.accept(Box::new(far), None).await.is_err());
        let mut answer = Vec::new();
        near.read_to_end(&mut answer).await.unwrap();
        // 0x15 is the record type of an alert.
        assert_eq!(answer.first(), Some(&0x15));
    }
}
