//! A JVM's view of AWS, on loopback: its role's credentials, and one address for all nodes.
//!
//! Requests pass through unread, so their signatures stay valid and the gateway grants no rights.

use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use anyhow::{Context, anyhow, bail};
use api_analytics::runner::ApplicationCredentials;
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use chrono::{DateTime, SecondsFormat};
use http::{HeaderMap, Request, Response, StatusCode, Uri};
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::TokioIo;
use node_client::ApiTarget;
use node_client::ca::CertificateAuthority;
use raft::env::{Env, NetStream};
use ring::digest::{SHA256, digest};
use ring::rand::{SecureRandom, SystemRandom};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};
use tokio_rustls::LazyConfigAcceptor;
use tokio_rustls::rustls::ServerConfig;
use tokio_rustls::rustls::crypto::ring::default_provider;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tokio_rustls::rustls::server::Acceptor;

/// The limit of each port. Further connections wait.
const CONNECTIONS_MAX: usize = 1024;
const ACCEPT_PAUSE: Duration = Duration::from_millis(100);
const CONNECT_TIMEOUT: Duration = Duration::from_secs(3);
/// The time for a TLS handshake, or for a request of credentials.
const CLIENT_TIMEOUT: Duration = Duration::from_secs(60);
const CERTIFICATE_DAYS: u32 = 3_650;

/// Three servers. Dropping it closes their ports and connections.
pub(super) struct JvmGateway {
    pub(super) http: SocketAddr,
    /// It has a certificate for any name.
    pub(super) https: SocketAddr,
    /// The issuer of those certificates, as PEM. Its key stays in memory.
    pub(super) ca: String,
    /// It speaks the protocol of ECS, and demands `token`.
    pub(super) credentials: SocketAddr,
    pub(super) token: String,
    _servers: JoinSet<()>,
}

#[derive(Clone, Copy)]
enum Port {
    Http,
    Https,
    Credentials,
}

struct Server {
    env: Env,
    target: ApiTarget,
    endpoints: Vec<Uri>,
    next_endpoint: AtomicUsize,
    ca: CertificateAuthority,
    token: String,
    session: watch::Receiver<Option<ApplicationCredentials>>,
}

impl JvmGateway {
    pub(super) async fn start(
        env: &Env,
        target: &ApiTarget,
        endpoints: &[Uri],
        session: watch::Receiver<Option<ApplicationCredentials>>,
    ) -> anyhow::Result<JvmGateway> {
        let mut token = [0; 32];
        SystemRandom::new().fill(&mut token).map_err(|_| anyhow!("cannot make a token"))?;
        let server = Arc::new(Server {
            env: env.clone(),
            target: target.clone(),
            endpoints: endpoints.to_vec(),
            next_endpoint: AtomicUsize::new(env.random.next_u64() as usize),
            ca: CertificateAuthority::new("flink-gateway", CERTIFICATE_DAYS)?,
            token: BASE64_URL_SAFE_NO_PAD.encode(token),
            session,
        });
        let (mut servers, mut addresses) = (JoinSet::new(), Vec::new());
        for port in [Port::Http, Port::Https, Port::Credentials] {
            let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
            addresses.push(listener.local_addr()?);
            servers.spawn(server.clone().listen(listener, port));
        }
        Ok(JvmGateway {
            http: addresses[0],
            https: addresses[1],
            credentials: addresses[2],
            ca: server.ca.certificate().to_owned(),
            token: server.token.clone(),
            _servers: servers,
        })
    }
}

impl Server {
    async fn listen(self: Arc<Self>, listener: TcpListener, port: Port) {
        let mut connections = JoinSet::new();
        loop {
            while connections.try_join_next().is_some() {}
            if connections.len() == CONNECTIONS_MAX {
                connections.join_next().await;
            }
            match listener.accept().await {
                Ok((client, _)) => drop(connections.spawn(self.clone().serve(client, port))),
                Err(_) => sleep(ACCEPT_PAUSE).await,
            }
        }
    }

    async fn serve(self: Arc<Self>, client: TcpStream, port: Port) -> anyhow::Result<()> {
        client.set_nodelay(true)?;
        match port {
            Port::Http => self.forward(Box::new(client)).await,
            Port::Https => {
                let client = timeout(CLIENT_TIMEOUT, self.accept_tls(client)).await??;
                self.forward(client).await
            }
            Port::Credentials => {
                let service = service_fn(move |request: Request<_>| {
                    std::future::ready(self.credentials(request.headers()))
                });
                let mut http = http1::Builder::new();
                let served = http.keep_alive(false).serve_connection(TokioIo::new(client), service);
                Ok(timeout(CLIENT_TIMEOUT, served).await??)
            }
        }
    }

    /// Joins a client with the next node that accepts a connection.
    async fn forward(&self, mut client: Box<dyn NetStream>) -> anyhow::Result<()> {
        let first = self.next_endpoint.fetch_add(1, Ordering::Relaxed) % self.endpoints.len();
        let (before, after) = self.endpoints.split_at(first);
        for endpoint in after.iter().chain(before) {
            let opened = timeout(CONNECT_TIMEOUT, self.target.open(&self.env, endpoint)).await;
            if let Ok(Ok(node)) = opened {
                let (mut requests, mut to_client) = tokio::io::split(&mut client);
                let (mut responses, mut to_node) = tokio::io::split(node);
                // Either end closes both, because a frozen node would never close its own.
                tokio::select! {
                    biased;
                    _ = tokio::io::copy(&mut requests, &mut to_node) => {}
                    _ = tokio::io::copy(&mut responses, &mut to_client) => {}
                }
                return Ok(());
            }
        }
        bail!("no node is reachable")
    }

    async fn accept_tls(&self, client: TcpStream) -> anyhow::Result<Box<dyn NetStream>> {
        let handshake = LazyConfigAcceptor::new(Acceptor::default(), client).await?;
        let host = handshake.client_hello().server_name().map(str::to_owned);
        let host = host.context("the client named no host")?;
        let (certificate, key) = self.ca.issue_server(&host, CERTIFICATE_DAYS)?;
        let mut config = ServerConfig::builder_with_provider(Arc::new(default_provider()))
            .with_safe_default_protocol_versions()?
            .with_no_client_auth()
            .with_single_cert(
                vec![CertificateDer::from_pem_slice(certificate.as_bytes())?],
                PrivateKeyDer::from_pem_slice(key.as_bytes())?,
            )?;
        // Nodes recognise HTTP/2 by its first bytes.
        config.alpn_protocols = vec![b"h2".to_vec(), b"http/1.1".to_vec()];
        Ok(Box::new(handshake.into_stream(Arc::new(config)).await?))
    }

    fn credentials(&self, headers: &HeaderMap) -> http::Result<Response<String>> {
        let response = Response::builder().header("content-type", "application/json");
        let token = headers.get("authorization").map_or(&[][..], |value| value.as_bytes());
        // The time for comparing digests reveals nothing about the token.
        if digest(&SHA256, token).as_ref() != digest(&SHA256, self.token.as_bytes()).as_ref() {
            return response.status(StatusCode::UNAUTHORIZED).body("{}".into());
        }
        let Some(session) = self.session.borrow().clone() else {
            let body = r#"{"message":"The application's role cannot be assumed."}"#;
            return response.status(StatusCode::SERVICE_UNAVAILABLE).body(body.into());
        };
        let end = DateTime::from_timestamp_millis(session.expires_ms.cast_signed());
        let body = serde_json::json!({
            "AccessKeyId": session.access_key_id,
            "SecretAccessKey": session.secret,
            "Token": session.token,
            "Expiration": end.map(|end| end.to_rfc3339_opts(SecondsFormat::Secs, true)),
        });
        response.body(body.to_string())
    }
}
