//! A minimal client of the Kubernetes API server, for processes that run in a pod.
//!
//! It gets, creates, patches and deletes JSON objects by path, with one connection per request. It
//! authenticates with the pod's service account, and trusts only the Kubernetes cluster's CA.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use bytes::Bytes;
use http::request::Builder;
use http::{Request, Response, StatusCode};
use raft::env::Env;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::pki_types::CertificateDer;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::{ClientConfig, RootCertStore};

use super::{HttpConnection, read_body};
use crate::trust;

/// The mount path of a pod's service account, unless the pod opted out.
const SERVICE_ACCOUNT: &str = "/var/run/secrets/kubernetes.io/serviceaccount";
/// The request timeout. A response is a few kilobytes, and every caller has a fallback.
const TIMEOUT: Duration = Duration::from_secs(5);
/// The API server accepts no larger object.
const OBJECT_BYTES_MAX: usize = 3 << 20;

/// A client of the API server.
pub struct KubernetesApi {
    env: Env,
    host: String,
    port: u16,
    directory: PathBuf,
}

/// The API server's error response.
#[derive(Default, Deserialize)]
struct Rejection {
    #[serde(default)]
    message: String,
}

impl KubernetesApi {
    /// The API server of the cluster that this pod runs in.
    ///
    /// # Errors
    /// If this process does not run in a pod.
    pub fn of_this_pod(env: &Env) -> anyhow::Result<KubernetesApi> {
        let variable = |name| {
            std::env::var(name)
                .with_context(|| format!("{name} is not set: not running in a Kubernetes pod"))
        };
        let port = variable("KUBERNETES_SERVICE_PORT")?;
        Ok(KubernetesApi::new(
            env,
            &variable("KUBERNETES_SERVICE_HOST")?,
            port.parse().context("KUBERNETES_SERVICE_PORT is not a valid port")?,
            Path::new(SERVICE_ACCOUNT),
        ))
    }

    /// The API server at this host and port, with the service account in `directory`.
    pub fn new(env: &Env, host: &str, port: u16, directory: &Path) -> KubernetesApi {
        KubernetesApi {
            env: env.clone(),
            host: host.to_owned(),
            port,
            directory: directory.to_owned(),
        }
    }

    /// The namespace of this pod.
    ///
    /// # Errors
    /// If there is no service account.
    pub fn namespace(&self) -> anyhow::Result<String> {
        Ok(String::from_utf8(self.read("namespace")?)?.trim().to_owned())
    }

    /// Reads the object at `path`. Returns `None` if it does not exist.
    ///
    /// # Errors
    /// If the API server does not answer, is not trusted, or rejects the request.
    pub async fn get<T: DeserializeOwned>(&self, path: &str) -> anyhow::Result<Option<T>> {
        let got = async {
            let answer = self.exchange(Request::get(path), Bytes::new()).await?;
            if answer.status() == StatusCode::NOT_FOUND {
                return Ok(None);
            }
            anyhow::Ok(Some(serde_json::from_slice(&success_body(answer)?)?))
        };
        got.await.with_context(|| format!("cannot get {path} from the API server"))
    }

    /// Applies a JSON merge patch (RFC 7386) to the object at `path`. Returns `false` if the patch
    /// names an outdated `resourceVersion`.
    ///
    /// # Errors
    /// As for [`KubernetesApi::get`], or if the object does not exist.
    pub async fn patch(&self, path: &str, patch: Bytes) -> anyhow::Result<bool> {
        let request = Request::patch(path).header("content-type", "application/merge-patch+json");
        let answer = self.exchange(request, patch).await;
        let patched = answer.and_then(|answer| match answer.status() {
            StatusCode::CONFLICT => Ok(false),
            _ => success_body(answer).map(|_| true),
        });
        patched.with_context(|| format!("cannot patch {path} at the API server"))
    }

    /// Adds an object to the collection at `path`, unless one of its name exists.
    ///
    /// # Errors
    /// As for [`KubernetesApi::get`].
    pub async fn create(&self, path: &str, object: Bytes) -> anyhow::Result<()> {
        self.change(Request::post(path), object, StatusCode::CONFLICT)
            .await
            .with_context(|| format!("cannot add to {path} at the API server"))
    }

    /// Starts to delete the object at `path`, if it exists. `options` are `DeleteOptions`.
    ///
    /// # Errors
    /// As for [`KubernetesApi::get`].
    pub async fn delete(&self, path: &str, options: Bytes) -> anyhow::Result<()> {
        self.change(Request::delete(path), options, StatusCode::NOT_FOUND)
            .await
            .with_context(|| format!("cannot delete {path} at the API server"))
    }

    /// Sends a change. The status `already_done` counts as success, which makes retries safe.
    async fn change(
        &self,
        request: Builder,
        body: Bytes,
        already_done: StatusCode,
    ) -> anyhow::Result<()> {
        let request = request.header("content-type", "application/json");
        let answer = self.exchange(request, body).await?;
        if answer.status() != already_done {
            success_body(answer)?;
        }
        Ok(())
    }

    async fn exchange(&self, request: Builder, body: Bytes) -> anyhow::Result<Response<Bytes>> {
        tokio::time::timeout(TIMEOUT, self.send(request, body))
            .await
            .with_context(|| format!("{}:{} did not respond in time", self.host, self.port))?
    }

    async fn send(&self, request: Builder, body: Bytes) -> anyhow::Result<Response<Bytes>> {
        // Tokens rotate while a pod runs, so each request reads the current one.
        let token =
            String::from_utf8(self.read("token")?).context("the token is not valid UTF-8")?;
        let bare = self.host.trim_matches(['[', ']']);
        let name = trust::name(bare).context("the API server's host name is invalid")?;
        let host = if bare.contains(':') {
            format!("[{bare}]:{}", self.port)
        } else {
            format!("{bare}:{}", self.port)
        };
        let request = request
            .header("host", &host)
            .header("authorization", format!("Bearer {}", token.trim()))
            .header("accept", "application/json")
            .body(body)?;
        let tls = TlsConnector::from(Arc::new(self.trust()?));
        let stream = tls.connect(name, self.env.net.connect(&host).await?).await?;
        let mut connection = HttpConnection::open(stream).await?;
        let (head, body) = connection.send(request).await?.into_parts();
        Ok(Response::from_parts(head, read_body(body, OBJECT_BYTES_MAX).await?))
    }

    fn trust(&self) -> anyhow::Result<ClientConfig> {
        let mut roots = RootCertStore::empty();
        for certificate in CertificateDer::pem_slice_iter(&self.read("ca.crt")?) {
            roots.add(certificate?)?;
        }
        Ok(trust::client(roots)?.with_no_client_auth())
    }

    /// Uses `std::fs`, because the node's own file layer also opens files for writing, and these
    /// are on a read-only file system.
    fn read(&self, file: &str) -> anyhow::Result<Vec<u8>> {
        let path = self.directory.join(file);
        std::fs::read(&path).with_context(|| format!("cannot read {}", path.display()))
    }
}

/// Returns the body of a successful response, or else the API server's message as an error.
fn success_body(answer: Response<Bytes>) -> anyhow::Result<Bytes> {
    if answer.status().is_success() {
        return Ok(answer.into_body());
    }
    let rejection: Rejection = serde_json::from_slice(answer.body()).unwrap_or_default();
    anyhow::bail!("{}: {}", answer.status(), rejection.message)
}
