//! An in-pod client of the Kubernetes API server. It sends only GET requests, with the pod's
//! service account, and trusts only the Kubernetes cluster's CA.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use node_core::{http_client, trust};
use raft::env::Env;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::pki_types::CertificateDer;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::{ClientConfig, RootCertStore};

/// The mount path of a pod's service account, unless the pod opted out.
const SERVICE_ACCOUNT: &str = "/var/run/secrets/kubernetes.io/serviceaccount";
/// The request timeout. A response is a few kilobytes, and every caller has a fallback.
const TIMEOUT: Duration = Duration::from_secs(5);

/// A client of the API server.
pub(super) struct ApiServer {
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

impl ApiServer {
    /// The API server of the cluster that this pod runs in.
    ///
    /// # Errors
    /// If this process does not run in a pod.
    pub(super) fn of_this_pod(env: &Env) -> anyhow::Result<ApiServer> {
        let variable = |name| {
            std::env::var(name)
                .with_context(|| format!("{name} is not set: not running in a Kubernetes pod"))
        };
        let port = variable("KUBERNETES_SERVICE_PORT")?;
        Ok(ApiServer::new(
            env,
            &variable("KUBERNETES_SERVICE_HOST")?,
            port.parse()
                .context("KUBERNETES_SERVICE_PORT is not a valid port")?,
            Path::new(SERVICE_ACCOUNT),
        ))
    }

    /// The API server at this host and port, with the service account in `directory`.
    pub(super) fn new(env: &Env, host: &str, port: u16, directory: &Path) -> ApiServer {
        ApiServer {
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
    pub(super) fn namespace(&self) -> anyhow::Result<String> {
        Ok(String::from_utf8(self.read("namespace")?)?.trim().to_owned())
    }

    /// Reads the object at `path`. Returns `None` if it does not exist.
    ///
    /// # Errors
    /// If the API server does not answer, is not trusted, or rejects the request.
    pub(super) async fn get<T: DeserializeOwned>(&self, path: &str) -> anyhow::Result<Option<T>> {
        tokio::time::timeout(TIMEOUT, self.ask(path))
            .await
            .with_context(|| format!("{}:{} did not respond in time", self.host, self.port))?
            .with_context(|| format!("cannot get {path} from the API server"))
    }

    async fn ask<T: DeserializeOwned>(&self, path: &str) -> anyhow::Result<Option<T>> {
        // Tokens rotate while a pod runs, so each request reads the current one.
        let token =
            String::from_utf8(self.read("token")?).context("the token is not valid UTF-8")?;
        let bare = self.host.trim_matches(['[', ']']);
        let name = trust::name(bare).context("the API server's host name is invalid")?;
        let host = match bare.contains(':') {
            true => format!("[{bare}]:{}", self.port),
            false => format!("{bare}:{}", self.port),
        };
        let bearer = format!("Bearer {}", token.trim());
        let headers = [("authorization", &*bearer), ("accept", "application/json")];
        let tls = TlsConnector::from(Arc::new(self.trust()?));
        let stream = tls.connect(name, self.env.net.connect(&host).await?).await?;
        let answer = http_client::get(stream, &host, path, &headers).await?;
        match answer.status() {
            http::StatusCode::NOT_FOUND => Ok(None),
            status if status.is_success() => Ok(Some(serde_json::from_slice(answer.body())?)),
            status => {
                let rejection: Rejection =
                    serde_json::from_slice(answer.body()).unwrap_or_default();
                anyhow::bail!("{status}: {}", rejection.message)
            }
        }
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

#[cfg(test)]
pub(super) mod tests;
