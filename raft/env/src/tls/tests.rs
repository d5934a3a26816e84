//! Tests mutual TLS between nodes and operators, with generated certificates on loopback sockets.
//!
//! They check which roles a certificate grants, and that both sides reject another CA or cluster.
//! They also cover plaintext callers, and the reload of renewed certificates.

use std::path::Path;
use std::time::{Duration, SystemTime};

use rcgen::{BasicConstraints, CertificateParams, CertifiedIssuer, DnType, IsCa, KeyPair};
use tempfile::TempDir;
use tokio::io::{AsyncReadExt, AsyncWriteExt};

use super::*;
use crate::real::TokioNet;
use crate::{ConnectionCaller, Net, NetStream};

const HOST: &str = "127.0.0.1";
const HOUR: Duration = Duration::from_secs(3_600);
const TIMEOUT: Duration = Duration::from_secs(20);

type Authority = CertifiedIssuer<'static, KeyPair>;

fn authority() -> Authority {
    let mut params = CertificateParams::default();
    params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    params.distinguished_name.push(DnType::CommonName, "authority");
    CertifiedIssuer::self_signed(params, KeyPair::generate().unwrap()).unwrap()
}

/// Writes a certificate with these names, which expires in an hour.
fn certify(directory: &Path, authority: &Authority, names: &[&str]) {
    certify_until(directory, authority, names, SystemTime::now() + HOUR);
}

fn certify_until(directory: &Path, authority: &Authority, names: &[&str], end: SystemTime) {
    let names: Vec<String> = names.iter().map(ToString::to_string).collect();
    let mut params = CertificateParams::new(names).unwrap();
    params.not_after = end.into();
    let key = KeyPair::generate().unwrap();
    let certificate = params.signed_by(&key, authority).unwrap();
    std::fs::write(directory.join("ca.crt"), authority.pem()).unwrap();
    std::fs::write(directory.join("tls.crt"), certificate.pem()).unwrap();
    std::fs::write(directory.join("tls.key"), key.serialize_pem()).unwrap();
}

fn node(or_plain: bool) -> TlsSide {
    TlsSide::Node { host: HOST.to_owned(), allows_plaintext: or_plain }
}

fn open(directory: &TempDir, side: TlsSide) -> Result<SecureNet, CredentialsError> {
    SecureNet::open(std::sync::Arc::new(TokioNet), directory.path().to_owned(), side)
}

fn secure(authority: &Authority, names: &[&str], side: TlsSide) -> (SecureNet, TempDir) {
    let directory = tempfile::tempdir().unwrap();
    certify(directory.path(), authority, names);
    (open(&directory, side).unwrap(), directory)
}

/// Connects, and exchanges a byte. In TLS 1.3 a client learns only then that its certificate was
/// rejected.
async fn handshake(client: &dyn Net, server: &dyn Net) -> Result<ConnectionCaller, String> {
    let listener = server.bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_address().unwrap();
    let accepting = async {
        let (stream, _) = listener.accept().await.unwrap();
        let (mut stream, caller) = server.identify(stream).await.map_err(|e| e.to_string())?;
        let received = stream.read_u8().await.map_err(|e| e.to_string())?;
        stream.write_all(&[received + 1]).await.unwrap();
        stream.flush().await.unwrap();
        Ok(caller)
    };
    let connecting = async {
        let mut stream: Box<dyn NetStream> =
            client.connect_node(&address).await.map_err(|e| e.to_string())?;
        stream.write_all(b"a").await.map_err(|e| e.to_string())?;
        stream.flush().await.map_err(|e| e.to_string())?;
        let received = stream.read_u8().await.map_err(|e| e.to_string())?;
        assert_eq!(received, b'b');
        Ok(())
    };
    let both = async { tokio::join!(accepting, connecting) };
    let (caller, connected) = tokio::time::timeout(TIMEOUT, both).await.unwrap();
    connected.and(caller)
}

#[tokio::test]
async fn nodes_and_operators_know_each_other() {
    let authority = authority();
    let (one, _one) = secure(&authority, &[HOST, "node.a.millrace"], node(false));
    let caller = handshake(&one, &one).await.unwrap();
    assert!(caller.has(CertificateRole::Node) && !caller.has(CertificateRole::Operate));
    assert!(caller.is_at("127.0.0.1:4567") && caller.is_at(HOST));
    assert!(!caller.is_at("127.0.0.2:4567") && !caller.is_at(""));
    let (operator, _operator) = secure(&authority, &["operate.a.millrace"], TlsSide::Operator);
    let caller = handshake(&operator, &one).await.unwrap();
    assert!(
        caller.has(CertificateRole::Operate)
            && !caller.has(CertificateRole::Node)
            && !caller.is_at(HOST)
    );
}

#[tokio::test]
async fn a_role_includes_only_view() {
    let authority = authority();
    let (one, _one) = secure(&authority, &[HOST, "node.a.millrace"], node(false));
    for (name, expected) in [
        ("view.a.millrace", [false, true, false, false]),
        ("operate.a.millrace", [false, true, true, false]),
        ("backup.a.millrace", [false, true, false, true]),
    ] {
        let (operator, _operator) = secure(&authority, &[name, "*.a.millrace"], TlsSide::Operator);
        let caller = handshake(&operator, &one).await.unwrap();
        let roles = [
            CertificateRole::Node,
            CertificateRole::View,
            CertificateRole::Operate,
            CertificateRole::Backup,
        ];
        assert_eq!(roles.map(|role| caller.has(role)), expected, "{name}");
    }
}

#[tokio::test]
async fn certificates_of_others_are_rejected_on_both_sides() {
    let authority = authority();
    let (one, _one) = secure(&authority, &[HOST, "node.a.millrace"], node(false));
    let (foreign, _foreign) = secure(&self::authority(), &[HOST, "node.a.millrace"], node(false));
    let (neighbour, _neighbour) = secure(&authority, &[HOST, "node.b.millrace"], node(false));
    for other in [&foreign, &neighbour] {
        handshake(other, &one).await.unwrap_err();
        handshake(&one, other).await.unwrap_err();
    }
    // A node checks the host, an operator does not.
    let elsewhere = TlsSide::Node { host: "elsewhere".to_owned(), allows_plaintext: false };
    let (elsewhere, _elsewhere) = secure(&authority, &["elsewhere", "node.a.millrace"], elsewhere);
    let (operator, _operator) = secure(&authority, &["operate.a.millrace"], TlsSide::Operator);
    handshake(&one, &elsewhere).await.unwrap_err();
    handshake(&operator, &elsewhere).await.unwrap();
    // An operator's certificate is not accepted for a server.
    handshake(&one, &operator).await.unwrap_err();
}

#[tokio::test]
async fn a_plaintext_caller_is_unauthenticated_unless_plaintext_is_allowed() {
    let authority = authority();
    let names = [HOST, "node.a.millrace"];
    let (strict, _strict) = secure(&authority, &names, node(false));
    let (open, _open) = secure(&authority, &names, node(true));
    let caller = handshake(&TokioNet, &strict).await.unwrap();
    assert!(matches!(caller, ConnectionCaller::Unauthenticated));
    assert!(
        !caller.has(CertificateRole::Node)
            && !caller.has(CertificateRole::View)
            && !caller.is_at(HOST)
    );
    assert!(matches!(handshake(&TokioNet, &open).await.unwrap(), ConnectionCaller::Unrestricted));
    assert!(matches!(handshake(&open, &strict).await.unwrap(), ConnectionCaller::Certified(_)));
}

#[test]
fn certificates_that_others_would_reject_are_not_used() {
    let (authority, directory) = (authority(), tempfile::tempdir().unwrap());
    let rejection = |side| open(&directory, side).err().unwrap().to_string();
    assert!(rejection(node(false)).contains("cannot read"));
    certify(directory.path(), &authority, &[HOST]);
    assert!(rejection(node(false)).contains("gives no role"));
    certify(directory.path(), &authority, &["elsewhere", "node.a.millrace"]);
    assert!(rejection(node(false)).contains("is not for 127.0.0.1"));
    certify(directory.path(), &authority, &[HOST, "operate.a.millrace"]);
    assert!(rejection(node(false)).contains("not a node certificate"));
    certify(directory.path(), &authority, &["node.a.millrace", "operate.b.millrace"]);
    assert!(rejection(TlsSide::Operator).contains("several clusters"));
    let past = SystemTime::now() - HOUR;
    certify_until(directory.path(), &authority, &[HOST, "node.a.millrace"], past);
    assert!(rejection(node(false)).contains("expired"));
}

#[tokio::test]
async fn new_files_are_used_once_they_fit_together() {
    let (before, after) = (authority(), authority());
    let names = [HOST, "node.a.millrace"];
    let (one, directory) = secure(&before, &names, node(false));
    let (two, _two) = secure(&after, &names, node(false));
    handshake(&two, &one).await.unwrap_err();
    let key = std::fs::read(directory.path().join("tls.key")).unwrap();
    let expiry = one.certificate_expiry();
    let end = SystemTime::now() + 3 * HOUR;
    certify_until(directory.path(), &after, &names, end);
    let new_key = std::fs::read(directory.path().join("tls.key")).unwrap();
    std::fs::write(directory.path().join("tls.key"), key).unwrap();
    assert!(one.reload().unwrap_err().contains("do not match"));
    assert_eq!(one.certificate_expiry(), expiry);
    std::fs::write(directory.path().join("tls.key"), new_key).unwrap();
    one.reload().unwrap();
    assert!(one.certificate_expiry() > expiry);
    handshake(&two, &one).await.unwrap();
}
