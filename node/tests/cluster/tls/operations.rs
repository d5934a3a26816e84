//! Every operation of the peer listener and every page of the admin listener, tried by those who
//! may not use them. The operations are read from the protocols' own files, so that none is
//! forgotten.

use std::sync::Arc;
use std::time::{Duration, SystemTime};

use harness::Authority;
use node::admin::pb::admin_client::AdminClient;
use node::admin::pb::{RetryRequest, TransferRequest};
use raft::env::Net;
use raft::peers::pb::Open;
use rcgen::{CertificateParams, Issuer, KeyPair};
use tonic::{Code, Request, Status};
use tonic_prost::ProstCodec;

use super::change::get;
use super::stranger::Stranger;
use super::{Secure, direct};

const PEERS: &str = include_str!("../../../../raft/proto/peer.proto");
const ADMIN: &str = include_str!("../../../cluster/proto/admin.proto");
const BACKUP: &str = include_str!("../../../cluster/proto/backup.proto");
const PAGES: &str = include_str!("../../../cluster/src/admin/roles.rs");

const TIMEOUT: Duration = Duration::from_secs(10);

/// The paths of a protocol's operations.
fn operations(protocol: &str) -> Vec<String> {
    let after = |line: &str, word: &str| {
        let rest = line.trim().strip_prefix(word)?.trim_start();
        let end = rest.find(|c: char| !c.is_alphanumeric() && c != '.')?;
        Some(rest[..end].to_owned())
    };
    let first = |word| protocol.lines().find_map(|line| after(line, word)).unwrap();
    let service = format!("{}.{}", first("package "), first("service "));
    let names = protocol.lines().filter_map(|line| after(line, "rpc "));
    let all: Vec<String> = names.map(|name| format!("/{service}/{name}")).collect();
    assert!(all.len() >= 3, "{all:?}");
    all
}

/// Calls an operation with an empty message.
async fn call(net: Arc<dyn Net>, server: &str, path: &str) -> Result<(), Status> {
    let calling = async {
        let channel = raft::peers::connect(net, server).await;
        let channel = channel.map_err(|error| Status::from_error(error.into()))?;
        let mut client = tonic::client::Grpc::new(channel);
        let ready = client.ready().await;
        ready.map_err(|error| Status::from_error(error.into()))?;
        let path = path.parse().unwrap();
        let codec = ProstCodec::<(), ()>::default();
        client.unary(Request::new(()), path, codec).await.map(drop)
    };
    tokio::time::timeout(TIMEOUT, calling).await.expect("an answer in time")
}

/// A certificate of the cluster that has expired.
fn expired(authority: &Authority) -> tempfile::TempDir {
    let read = |name| std::fs::read_to_string(authority.directory().join(name)).unwrap();
    let key = KeyPair::from_pem(&read("ca.key")).unwrap();
    let issuer = Issuer::from_ca_cert_pem(&read("ca.crt"), key).unwrap();
    let names = ["127.0.0.1", "node.orders.millrace", "operate.orders.millrace"];
    let mut params = CertificateParams::new(names.map(str::to_owned)).unwrap();
    params.not_after = (SystemTime::now() - Duration::from_secs(60)).into();
    let key = KeyPair::generate().unwrap();
    let directory = tempfile::tempdir().unwrap();
    let certificate = params.signed_by(&key, &issuer).unwrap().pem();
    std::fs::write(directory.path().join("tls.crt"), certificate).unwrap();
    std::fs::write(directory.path().join("tls.key"), key.serialize_pem()).unwrap();
    directory
}

#[tokio::test(flavor = "multi_thread")]
async fn without_a_certificate_of_the_cluster_nothing_is_learned() {
    let secure = Secure::start();
    let id = secure.status(0)["cluster"].as_str().unwrap().to_owned();
    assert_eq!(id.len(), 32);
    let foreign = Authority::new(&secure.cluster.directory().join("foreign"), super::NAME);
    let strangers = [
        ("plain HTTP", Stranger::plain()),
        ("no certificate", Stranger::anonymous()),
        ("a foreign node", Stranger::with_certificate(&foreign.node("127.0.0.1"))),
        ("a foreign operator", Stranger::with_certificate(&foreign.operator("backup"))),
        ("an expired certificate", Stranger::with_certificate(expired(&secure.authority).path())),
    ];
    let (peer, admin) = (secure.cluster.peer(0).to_string(), secure.cluster.admin(0).to_string());
    let pages: Vec<&str> =
        PAGES.split(" (\"").skip(1).filter_map(|rest| rest.split('"').next()).collect();
    assert!(pages.contains(&"/status"), "{pages:?}");
    for (caller, net) in strangers {
        assert_eq!(direct::open(&*net, &peer, &Open::default()).await, None, "{caller}");
        for path in [PEERS, ADMIN, BACKUP].into_iter().flat_map(operations) {
            let rejected = call(net.clone(), &peer, &path).await.unwrap_err();
            // The connection ends: there is no answer of the service, not even a rejection.
            assert!(
                std::error::Error::source(&rejected).is_some(),
                "{caller}, {path}: {rejected:?}"
            );
            assert!(!format!("{rejected:?}").contains(&id), "{caller}, {path}: {rejected:?}");
        }
        for page in &pages {
            let answer = get(&*net, &admin, page).await;
            let text = answer.unwrap_or_default();
            assert!(!text.contains(&id) && !text.contains("127.0.0.2"), "{caller}, {page}: {text}");
            let is_served = text.starts_with("HTTP/1.1 200");
            let is_health = page.starts_with("/health/") && caller == "plain HTTP";
            assert_eq!(is_served, is_health, "{caller}, {page}: {text}");
        }
    }
}

/// The role that an operation needs.
fn role_of(path: &str) -> &'static str {
    if operations(PEERS).iter().any(|it| it == path) {
        "node"
    } else if operations(BACKUP).iter().any(|it| it == path) {
        "backup"
    } else if path.ends_with("/Status") || path.ends_with("/Events") {
        "view"
    } else {
        "operate"
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn each_operation_needs_its_role() {
    let secure = Secure::start();
    let server = secure.cluster.peer(0).to_string();
    let rejection = |role: &str| format!("this call needs a certificate with the role {role}");
    for (role, directory) in [
        ("view", secure.authority.operator("view")),
        ("operate", secure.operator.clone()),
        ("backup", secure.authority.operator("backup")),
        ("node", secure.node_directory(1)),
    ] {
        let net = Stranger::with_certificate(&directory);
        for path in [PEERS, ADMIN, BACKUP].into_iter().flat_map(operations) {
            let needed = role_of(&path);
            // An empty transfer is one of the catalog, which nodes forward.
            let is_forwarded = role == "node" && path.ends_with("/Transfer");
            let is_allowed = needed == role || needed == "view" || is_forwarded;
            let denied = call(net.clone(), &server, &path).await.err();
            let denied = denied.filter(|status| status.code() == Code::PermissionDenied);
            let message = denied.map(|status| status.message().to_owned());
            if !is_allowed {
                assert_eq!(message, Some(rejection(needed)), "{role}, {path}");
            } else if needed == "node" {
                // An empty message names no cluster, which is denied too.
                assert_ne!(message, Some(rejection(needed)), "{role}, {path}");
            } else {
                assert_eq!(message, None, "{role}, {path}");
            }
        }
        if role != "node" {
            let opened = direct::open(&*net, &server, &Open::default()).await;
            assert_eq!(opened.unwrap().rejection, rejection("node"));
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_node_may_ask_only_for_what_nodes_pass_on() {
    let secure = Secure::start();
    let server = secure.cluster.peer(0).to_string();
    let net = Stranger::with_certificate(&secure.node_directory(1));
    let mut admin = AdminClient::new(raft::peers::connect(net, &server).await.unwrap());
    let is_denied = |rejected: Status| rejected.code() == Code::PermissionDenied;
    let of_a_queue = TransferRequest { group: 77, node: 2 };
    assert!(admin.transfer(of_a_queue).await.is_err_and(is_denied));
    for here in [false, true] {
        let retry = RetryRequest { group: Some(77), here, ..Default::default() };
        assert_eq!(admin.retry(retry).await.is_err_and(is_denied), !here);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn open_metrics_open_nothing_else() {
    let mut secure = Secure::start();
    secure.cluster.terminate(0);
    secure.cluster.set_flag(0, "--open-metrics", Some("true"));
    secure.cluster.restart(&[0]);
    let admin = secure.cluster.admin(0).to_string();
    for (page, status) in [("/metrics", 200), ("/status", 403), ("/metrics/../status", 404)] {
        let answer = get(&*Stranger::plain(), &admin, page).await.unwrap();
        assert!(answer.starts_with(&format!("HTTP/1.1 {status}")), "{page}: {answer}");
    }
}
