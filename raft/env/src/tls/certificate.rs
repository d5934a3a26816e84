//! Reads the cluster, the roles and the hosts from an X.509 certificate.
//!
//! A DNS name of the form `ROLE.CLUSTER.millrace` grants a role, because every certificate tool can
//! write DNS names. The roles decide what a peer or an operator may call. Signatures are checked in
//! `verify.rs`.

use raft_types::Millis;
use tokio_rustls::rustls::client::verify_server_name;
use tokio_rustls::rustls::pki_types::{CertificateDer, ServerName};
use tokio_rustls::rustls::server::ParsedCertificate;
use x509_parser::certificate::X509Certificate;
use x509_parser::extensions::GeneralName;

use super::CredentialsError;

/// The last label of the names that give roles. No public domain ends with it.
const DOMAIN: &str = "millrace";

/// A certificate that names a cluster and its owner's roles.
#[derive(Debug)]
pub struct ClusterCertificate {
    der: CertificateDer<'static>,
    cluster: String,
    /// The granted roles. There is at least one.
    roles: Vec<CertificateRole>,
    expiry: Millis,
}

/// What a certificate allows. `node/cluster/src/admin/roles.rs` has the role of each call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CertificateRole {
    /// Votes, and reads and writes everything.
    Node,
    /// Reads status, events and metrics. Every other role includes this one.
    View,
    /// Drains and removes nodes, transfers leadership, and recovers groups.
    Operate,
    /// Takes and restores backups, and so reads every message and secret.
    Backup,
}

impl CertificateRole {
    const ALL: [CertificateRole; 4] = [
        CertificateRole::Node,
        CertificateRole::View,
        CertificateRole::Operate,
        CertificateRole::Backup,
    ];

    /// The first label of the DNS name that gives this role.
    pub fn name(self) -> &'static str {
        match self {
            CertificateRole::Node => "node",
            CertificateRole::View => "view",
            CertificateRole::Operate => "operate",
            CertificateRole::Backup => "backup",
        }
    }
}

/// The DNS name that gives a role in a cluster, such as `view.orders.millrace`.
pub fn role_name(role: &str, cluster: &str) -> String {
    format!("{role}.{cluster}.{DOMAIN}")
}

impl ClusterCertificate {
    /// Reads a certificate. This does not check who has signed it.
    ///
    /// # Errors
    /// If it gives no role, or roles in several clusters.
    pub fn read(der: &CertificateDer<'_>) -> Result<ClusterCertificate, CredentialsError> {
        let parsed = parse(der)?;
        let names = parsed
            .subject_alternative_name()
            .map_err(|error| CredentialsError::Unreadable(error.to_string()))?;
        let names = names.map_or(&[][..], |names| &names.value.general_names);
        let (mut cluster, mut roles) = (None, Vec::new());
        for name in names {
            let GeneralName::DNSName(name) = name else {
                continue;
            };
            let Some((role, of)) = role_in(name) else {
                continue;
            };
            roles.push(role);
            if cluster.is_some_and(|known| known != of) {
                return Err(CredentialsError::SeveralClusters);
            }
            cluster = Some(of);
        }
        Ok(ClusterCertificate {
            cluster: cluster.ok_or(CredentialsError::NoRole)?.to_owned(),
            roles,
            expiry: expiry_in(&parsed),
            der: der.clone().into_owned(),
        })
    }

    /// The name of the cluster that the certificate belongs to.
    pub fn cluster(&self) -> &str {
        &self.cluster
    }

    pub(crate) fn has(&self, role: CertificateRole) -> bool {
        role == CertificateRole::View || self.roles.contains(&role)
    }

    /// The end of the certificate's validity.
    pub fn expiry(&self) -> Millis {
        self.expiry
    }

    /// Whether the certificate is valid for the host of `address`, which may omit the port.
    pub(crate) fn is_for(&self, address: &str) -> bool {
        let Ok(name) = ServerName::try_from(host_of(address)) else {
            return false;
        };
        let parsed = ParsedCertificate::try_from(&self.der);
        parsed.is_ok_and(|parsed| verify_server_name(&parsed, &name).is_ok())
    }
}

fn parse<'a>(der: &'a CertificateDer<'_>) -> Result<X509Certificate<'a>, CredentialsError> {
    let parsed = x509_parser::parse_x509_certificate(der);
    let (_, parsed) = parsed.map_err(|error| CredentialsError::Unreadable(error.to_string()))?;
    Ok(parsed)
}

/// The expiry time of any certificate.
pub(super) fn expiry_of(der: &CertificateDer<'_>) -> Result<Millis, CredentialsError> {
    Ok(expiry_in(&parse(der)?))
}

fn expiry_in(parsed: &X509Certificate<'_>) -> Millis {
    let seconds = parsed.validity().not_after.timestamp();
    Millis(u64::try_from(seconds).unwrap_or(0).saturating_mul(1000))
}

/// The role and the cluster in a name such as `node.orders.millrace`.
fn role_in(name: &str) -> Option<(CertificateRole, &str)> {
    let (label, cluster) = name.strip_suffix(DOMAIN)?.strip_suffix('.')?.split_once('.')?;
    Some((CertificateRole::ALL.into_iter().find(|role| role.name() == label)?, cluster))
}

/// The host of `host:port`, without the brackets of an IPv6 address.
pub(super) fn host_of(address: &str) -> &str {
    let host = match address.rsplit_once(':') {
        Some((host, port)) if port.bytes().all(|byte| byte.is_ascii_digit()) => host,
        _ => address,
    };
    host.trim_matches(['[', ']'])
}
