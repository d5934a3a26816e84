//! HTTPS at the port that takes plain HTTP, too.

use std::fs;
use std::io::{Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use harness::{Authority, INSECURE, TestCluster, millrace_command, poll, raw, run, send_raw};
use http::{Request, Version};
use http_body_util::{BodyExt, Empty};
use hyper::body::Bytes;
use hyper::client::conn::http2::{SendRequest, handshake};
use hyper_util::rt::{TokioExecutor, TokioIo};
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::crypto::ring;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, ServerName};
use tokio_rustls::rustls::{ClientConfig, RootCertStore};

const LIMIT: Duration = Duration::from_secs(60);
const HOST: &str = "127.0.0.1";
const REQUEST: &str = "/?Action=GetQueueUrl&QueueName=secure";

/// A client that speaks HTTP/2 over TLS, as Java's asynchronous one does.
pub(crate) struct Http2Client {
    node: SocketAddr,
    sender: SendRequest<Empty<Bytes>>,
}

impl Http2Client {
    /// Connects, if this authority vouches for the node.
    pub(crate) async fn connect(node: SocketAddr, authority: &Path) -> anyhow::Result<Http2Client> {
        let mut roots = RootCertStore::empty();
        roots.add(CertificateDer::from_pem_file(authority)?)?;
        let mut config = ClientConfig::builder_with_provider(Arc::new(ring::default_provider()))
            .with_safe_default_protocol_versions()?
            .with_root_certificates(roots)
            .with_no_client_auth();
        config.alpn_protocols = vec![b"h2".to_vec()];
        let stream = tokio::net::TcpStream::connect(node).await?;
        let name = ServerName::try_from(node.ip().to_string())?;
        let stream = TlsConnector::from(Arc::new(config)).connect(name, stream).await?;
        assert_eq!(stream.get_ref().1.alpn_protocol(), Some(&b"h2"[..]));
        let (sender, connection) = handshake(TokioExecutor::new(), TokioIo::new(stream)).await?;
        tokio::spawn(connection);
        Ok(Http2Client { node, sender })
    }

    pub(crate) async fn get(&mut self, path: &str) -> anyhow::Result<String> {
        let request = Request::get(format!("https://{}{path}", self.node));
        let answer = self.sender.send_request(request.body(Empty::new())?).await?;
        assert_eq!(answer.version(), Version::HTTP_2);
        let body = answer.into_body().collect().await?.to_bytes();
        Ok(String::from_utf8(body.to_vec())?)
    }
}

/// A node with a certificate of this authority, and further flags.
fn start(authority: &Authority, flags: &[&str]) -> TestCluster {
    let directory = authority.api(HOST);
    let directory = directory.to_str().unwrap();
    TestCluster::start_with(1, &[&["--api-tls-dir", directory], flags].concat())
}

fn create_queue(node: SocketAddr) {
    let form = ("content-type", "application/x-www-form-urlencoded");
    let create = b"Action=CreateQueue&QueueName=secure";
    let answer = raw(node, "POST", "/", &[form], create).unwrap();
    assert_eq!(answer.status, 200, "{answer:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_new_certificate_is_shown_while_the_node_runs() {
    let directory = tempfile::tempdir().unwrap();
    let [before, after] =
        ["before", "after"].map(|name| Authority::new(&directory.path().join(name), name));
    let [old, new] = [&before, &after].map(|authority| authority.directory().join("ca.crt"));
    let cluster = start(&before, &[]);
    let node = cluster.addresses()[0];
    create_queue(node);
    let mut early = Http2Client::connect(node, &old).await.unwrap();
    let expected = format!("<QueueUrl>https://{node}/000000000000/secure</QueueUrl>");
    let answer = early.get(REQUEST).await.unwrap();
    assert!(answer.contains(&expected), "{answer}");
    Http2Client::connect(node, &new).await.err().expect("nobody vouches for the node");

    let renewed = after.api(HOST);
    for file in ["tls.key", "tls.crt"] {
        let source = before.directory().join(format!("api-{HOST}")).join(file);
        fs::copy(renewed.join(file), source).unwrap();
    }
    let runtime = tokio::runtime::Handle::current();
    let connect = || runtime.block_on(Http2Client::connect(node, &new)).ok();
    let late = tokio::task::block_in_place(|| poll::until(LIMIT, "the certificate", connect));
    assert!(late.unwrap().get(REQUEST).await.unwrap().contains(&expected));
    // An open connection stays.
    assert!(early.get(REQUEST).await.unwrap().contains(&expected));
}

/// Half of the places are taken by clients that say nothing, half by handshakes that go no further.
#[tokio::test(flavor = "multi_thread")]
async fn silent_clients_and_broken_handshakes_lock_nobody_out() {
    let directory = tempfile::tempdir().unwrap();
    let authority = Authority::new(&directory.path().join("made"), "orders");
    let cluster = start(&authority, &["--max-connections", "8"]);
    let node = cluster.addresses()[0];
    create_queue(node);
    let mut held: Vec<TcpStream> = (0..12).map(|_| TcpStream::connect(node).unwrap()).collect();
    for stream in held.iter_mut().step_by(2) {
        // The first ones may have had to leave already.
        let _ = stream.write_all(b"\x16\x03\x01");
    }
    let trusted = authority.directory().join("ca.crt");
    let mut secure = Http2Client::connect(node, &trusted).await.unwrap();
    assert!(secure.get(REQUEST).await.unwrap().contains("<QueueUrl>https://"));
    assert!(raw(node, "GET", REQUEST, &[], b"").unwrap().body.contains("<QueueUrl>http://"));

    // A greeting of one byte gets an alert, and the end.
    let answer = send_raw(node, b"\x16\x03\x01\x00\x05\x01\x00\x00\x01\x00").unwrap();
    assert_eq!(answer.first(), Some(&0x15), "{answer:?}");
    assert!(secure.get(REQUEST).await.unwrap().contains("<QueueUrl>https://"));
    let first = &mut held[0];
    first.set_read_timeout(Some(LIMIT)).unwrap();
    let left = first.read(&mut [0]);
    assert!(!matches!(left, Ok(1..)), "who said nothing was answered: {left:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn plain_http_can_be_rejected() {
    let mut server = millrace_command();
    server.envs([INSECURE]).args(["server", "--node-id", "1", "--data-dir", "/nowhere"]);
    let rejected = run(server.arg("--api-tls-required")).unwrap_err();
    assert!(rejected.contains("--api-tls-required needs --api-tls-dir"), "{rejected}");

    let directory = tempfile::tempdir().unwrap();
    let authority = Authority::new(&directory.path().join("made"), "orders");
    let cluster = start(&authority, &["--api-tls-required"]);
    let node = cluster.addresses()[0];
    let answer = raw(node, "GET", REQUEST, &[], b"").unwrap();
    assert_eq!(answer.status, 403, "{answer:?}");
    assert!(answer.body.contains("<Code>InvalidSecurity</Code>"), "{answer:?}");
    for path in ["/_millrace/console/", "/_function-code/a/b/c/d/e"] {
        let answer = raw(node, "GET", path, &[], b"").unwrap();
        assert!(answer.status == 403 && answer.body.contains("HTTPS"), "{path}: {answer:?}");
    }
    let mut secure =
        Http2Client::connect(node, &authority.directory().join("ca.crt")).await.unwrap();
    let answer = secure.get("/?Action=CreateQueue&QueueName=secure").await.unwrap();
    assert!(answer.contains("<QueueUrl>https://"), "{answer}");
}
