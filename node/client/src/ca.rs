//! A cluster's CA, which signs its certificates.

use std::time::{Duration, SystemTime};

use anyhow::{Context, ensure};
use raft::env::tls::{CertificateRole, role_name};
use rcgen::{
    BasicConstraints, CertificateParams, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair,
    KeyUsagePurpose,
};
use x509_parser::pem::parse_x509_pem;

/// The clock of the machine that checks a new certificate may be behind.
const CLOCK_SKEW: Duration = Duration::from_secs(3_600);
const DAY: Duration = Duration::from_secs(86_400);
/// A node generates a new certificate at each start, and may run for years.
const SELF_SIGNED_DAYS: u32 = 3_650;
/// The label before the cluster's name in the CA's common name.
const AUTHORITY: &str = "ca";

/// A CA and its key.
pub struct CertificateAuthority {
    cluster: String,
    certificate: String,
    issuer: Issuer<'static, KeyPair>,
}

/// A certificate to issue. One without a role is a server certificate for the AWS API.
pub struct LeafCertificate<'a> {
    /// Host names and IP addresses.
    pub hosts: &'a [String],
    pub roles: &'a [CertificateRole],
    pub days: u32,
}

impl CertificateAuthority {
    /// Creates the CA of a new cluster.
    ///
    /// # Errors
    /// If the cluster's name is not valid in a DNS name.
    pub fn new(cluster: &str, days: u32) -> anyhow::Result<CertificateAuthority> {
        let is_label = |label: &str| {
            let is_good = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
            !label.is_empty() && label.len() <= 63 && label.chars().all(is_good)
        };
        ensure!(
            cluster.split('.').all(is_label) && cluster.len() <= 200,
            "the cluster name {cluster:?} may contain only lower-case letters, digits, hyphens \
             and dots"
        );
        let mut params = params(&[], days)?;
        params.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
        params.key_usages = vec![KeyUsagePurpose::KeyCertSign];
        let name = role_name(AUTHORITY, cluster);
        params.distinguished_name.push(DnType::CommonName, name);
        let key = KeyPair::generate()?;
        let certificate = params.self_signed(&key)?.pem();
        Ok(CertificateAuthority {
            cluster: cluster.to_owned(),
            certificate,
            issuer: Issuer::new(params, key),
        })
    }

    /// Loads a CA from its certificate and key.
    ///
    /// # Errors
    /// If the CA was not created by [`CertificateAuthority::new`].
    pub fn read(certificate: String, key: &str) -> anyhow::Result<CertificateAuthority> {
        let cluster = cluster_of(&certificate).context(
            "ca.crt was not created by `millrace certs ca`; ask that CA to sign your certificates",
        )?;
        let key = KeyPair::from_pem(key).context("ca.key contains no key")?;
        Ok(CertificateAuthority {
            cluster,
            issuer: Issuer::from_ca_cert_pem(&certificate, key)?,
            certificate,
        })
    }

    /// The CA's certificate, as PEM.
    pub fn certificate(&self) -> &str {
        &self.certificate
    }

    pub fn key(&self) -> String {
        self.issuer.key().serialize_pem()
    }

    /// Issues a server's certificate and its key, as PEM.
    ///
    /// # Errors
    /// If the host is neither a name nor an address.
    pub fn issue_server(&self, host: &str, days: u32) -> anyhow::Result<(String, String)> {
        self.issue(&LeafCertificate { hosts: &[host.to_owned()], roles: &[], days })
    }

    /// Issues a certificate and its key.
    ///
    /// # Errors
    /// If a host is neither a name nor an address.
    pub fn issue(&self, leaf: &LeafCertificate<'_>) -> anyhow::Result<(String, String)> {
        let mut names = leaf.hosts.to_vec();
        let mut uses = Vec::new();
        if !leaf.roles.is_empty() {
            uses.push(ExtendedKeyUsagePurpose::ClientAuth);
        }
        if leaf.roles.is_empty() || leaf.roles.contains(&CertificateRole::Node) {
            uses.push(ExtendedKeyUsagePurpose::ServerAuth);
        }
        names.extend(leaf.roles.iter().map(|role| role_name(role.name(), &self.cluster)));
        let mut params = params(&names, leaf.days)?;
        params.extended_key_usages = uses;
        params.key_usages = vec![KeyUsagePurpose::DigitalSignature];
        params.use_authority_key_identifier_extension = true;
        let name = leaf.hosts.first().map_or("operator", String::as_str);
        params.distinguished_name.push(DnType::CommonName, name);
        let key = KeyPair::generate()?;
        let certificate = params.signed_by(&key, &self.issuer)?;
        Ok((certificate.pem(), key.serialize_pem()))
    }
}

/// Creates a self-signed certificate for these hosts, and its key.
///
/// # Errors
/// If a host is neither a name nor an address.
pub fn self_signed(hosts: &[String]) -> anyhow::Result<(String, String)> {
    let mut params = params(hosts, SELF_SIGNED_DAYS)?;
    params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth];
    params.key_usages = vec![KeyUsagePurpose::DigitalSignature];
    params.distinguished_name.push(DnType::CommonName, "millrace");
    let key = KeyPair::generate()?;
    Ok((params.self_signed(&key)?.pem(), key.serialize_pem()))
}

fn params(names: &[String], days: u32) -> anyhow::Result<CertificateParams> {
    let mut params = CertificateParams::new(names)?;
    let now = SystemTime::now();
    params.not_before = (now - CLOCK_SKEW).into();
    params.not_after = (now + days * DAY).into();
    Ok(params)
}

/// The name of the cluster that a CA belongs to.
fn cluster_of(certificate: &str) -> Option<String> {
    let (_, pem) = parse_x509_pem(certificate.as_bytes()).ok()?;
    let parsed = pem.parse_x509().ok()?;
    let name = parsed.subject().iter_common_name().next()?.as_str().ok()?;
    let cluster = name.strip_prefix(AUTHORITY)?.strip_prefix('.')?;
    let cluster = cluster.rsplit_once('.')?.0;
    (name == role_name(AUTHORITY, cluster)).then(|| cluster.to_owned())
}
