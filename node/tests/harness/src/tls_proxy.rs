//! A proxy that ends TLS before a node, as production has one. It tells the node so, and passes
//! everything else on.

use std::convert::Infallible;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;

use http::{HeaderValue, Request, Response, StatusCode};
use http_body_util::combinators::BoxBody;
use http_body_util::{BodyExt, Empty};
use hyper::body::{Bytes, Incoming};
use hyper::service::service_fn;
use hyper_util::rt::TokioIo;
use rcgen::{
    BasicConstraints, CertificateParams, CertifiedIssuer, DnType, IsCa, KeyPair, KeyUsagePurpose,
};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinHandle;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::ServerConfig;
use tokio_rustls::rustls::crypto::ring;

/// A running proxy; it stops when dropped.
pub struct TlsProxy {
    endpoint: String,
    authority: PathBuf,
    accepting: JoinHandle<()>,
}

impl TlsProxy {
    /// Serves `node` at `listen`. The certificate of its authority goes into `directory`.
    pub async fn start(listen: SocketAddr, node: SocketAddr, directory: &Path) -> Self {
        let (authority, config) = certify(listen);
        let path = directory.join("authority.pem");
        std::fs::write(&path, authority).expect("the directory is writable");
        let listener = TcpListener::bind(listen).await.expect("the port is reserved");
        let tls = TlsAcceptor::from(Arc::new(config));
        let accepting = tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                tokio::spawn(relay(tls.clone(), stream, node));
            }
        });
        Self { endpoint: format!("https://{listen}"), authority: path, accepting }
    }

    /// A client that is to use this proxy alone.
    pub fn configure_client(&self, mut client: Command) -> Command {
        client
            .arg(&self.endpoint)
            .env("AWS_CA_BUNDLE", &self.authority)
            .env("SSL_CERT_FILE", &self.authority)
            .env("NODE_EXTRA_CA_CERTS", &self.authority);
        client
    }

    /// The certificate that clients must trust.
    pub fn authority(&self) -> &Path {
        &self.authority
    }
}

impl Drop for TlsProxy {
    fn drop(&mut self) {
        self.accepting.abort();
    }
}

async fn relay(tls: TlsAcceptor, stream: TcpStream, node: SocketAddr) {
    // A client that breaks off is its own business.
    let Ok(stream) = tls.accept(stream).await else {
        return;
    };
    let service = service_fn(|request| async move {
        let answer = forward(request, node).await;
        Ok::<_, Infallible>(answer.unwrap_or_else(|_| {
            let mut failure = Response::new(Empty::new().map_err(|never| match never {}).boxed());
            *failure.status_mut() = StatusCode::BAD_GATEWAY;
            failure
        }))
    });
    let _ = hyper::server::conn::http1::Builder::new()
        .serve_connection(TokioIo::new(stream), service)
        .await;
}

type Answer = Response<BoxBody<Bytes, hyper::Error>>;

async fn forward(mut request: Request<Incoming>, node: SocketAddr) -> anyhow::Result<Answer> {
    let https = HeaderValue::from_static("https");
    request.headers_mut().insert("x-forwarded-proto", https);
    let stream = TokioIo::new(TcpStream::connect(node).await?);
    let (mut node, connection) = hyper::client::conn::http1::handshake(stream).await?;
    tokio::spawn(connection);
    Ok(node.send_request(request).await?.map(BodyExt::boxed))
}

/// An authority's certificate, and a server at that address which it vouches for.
fn certify(address: SocketAddr) -> (String, ServerConfig) {
    let mut params = CertificateParams::default();
    params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    params.key_usages = vec![KeyUsagePurpose::KeyCertSign];
    // Under the default name, which servers have as well, it would seem that these had signed
    // themselves.
    params.distinguished_name.push(DnType::CommonName, "authority");
    let authority = CertifiedIssuer::self_signed(params, KeyPair::generate().unwrap()).unwrap();
    let key = KeyPair::generate().unwrap();
    let mut params = CertificateParams::new([address.ip().to_string()]).unwrap();
    params.use_authority_key_identifier_extension = true;
    let certificate = params.signed_by(&key, &authority).unwrap();
    let config = ServerConfig::builder_with_provider(Arc::new(ring::default_provider()))
        .with_safe_default_protocol_versions()
        .unwrap()
        .with_no_client_auth()
        .with_single_cert(vec![certificate.der().clone()], key.into())
        .unwrap();
    (authority.pem(), config)
}
