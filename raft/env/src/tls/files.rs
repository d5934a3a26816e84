//! The files of a certificate, by the names that a TLS secret of Kubernetes has.

use std::path::Path;

use raft_types::Millis;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};

use super::CredentialsError;
use super::certificate::expiry_of;

/// The authority's certificate, the own certificate and its key.
pub const FILES: [&str; 3] = [AUTHORITY, CERTIFICATE, KEY];
const AUTHORITY: &str = "ca.crt";
const CERTIFICATE: &str = "tls.crt";
const KEY: &str = "tls.key";

/// The contents of the files, as PEM.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Files {
    /// Empty for those who ask nobody else for a certificate.
    pub(super) authority: Vec<u8>,
    pub(super) certificate: Vec<u8>,
    pub(super) key: Vec<u8>,
}

impl Files {
    /// All three.
    pub(super) fn read(folder: &Path) -> Result<Files, CredentialsError> {
        Ok(Files {
            authority: read(folder, AUTHORITY)?,
            ..Files::read_own(folder)?
        })
    }

    /// The certificate and its key.
    pub(super) fn read_own(folder: &Path) -> Result<Files, CredentialsError> {
        Ok(Files {
            authority: Vec::new(),
            certificate: read(folder, CERTIFICATE)?,
            key: read(folder, KEY)?,
        })
    }

    /// The own certificate, then those of the authorities between it and the root. There is at
    /// least one.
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

    /// When the own certificate expires.
    pub(super) fn expiry(&self) -> Result<Millis, CredentialsError> {
        expiry_of(&self.chain()?[0])
    }
}

/// Through `std::fs`: a node's own files are opened for writing, too, and these may be on a
/// read-only file system.
fn read(folder: &Path, name: &str) -> Result<Vec<u8>, CredentialsError> {
    let path = folder.join(name);
    std::fs::read(&path).map_err(|error| CredentialsError::File(path, error))
}

pub(super) fn certificates(pem: &[u8]) -> Result<Vec<CertificateDer<'static>>, CredentialsError> {
    let all = CertificateDer::pem_slice_iter(pem).collect::<Result<_, _>>();
    all.map_err(|error| CredentialsError::Unreadable(format!("not a certificate: {error}")))
}
