//! The endpoint that calls go to, and how to connect to it.

use std::path::Path;
use std::sync::Arc;

use anyhow::{Context, bail};
use clap::Args;
use futures::future::BoxFuture;
use http::Uri;
use node_core::{http_client, trust};
use raft::env::{Env, NetStream};
use tokio::sync::OnceCell;
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::ClientConfig;

use super::profile::AwsProfile;
use super::signer::ClientSigner;
use super::{ApiConnection, with_timeout};
use crate::exit::ExitKind;

const DEFAULT_ENDPOINT: &str = "http://127.0.0.1:4566";
const DEFAULT_REGION: &str = "us-east-1";

/// The endpoint and credentials for AWS API calls.
#[derive(Args, Clone, Debug)]
pub struct ApiTarget {
    /// The `http` or `https` URL of a node's AWS API or of a load balancer [default: the profile's
    /// endpoint_url, or http://127.0.0.1:4566].
    #[allow(rustdoc::bare_urls, reason = "this is the text of --help")]
    #[arg(long, alias = "endpoint-url", env = "AWS_ENDPOINT_URL", global = true)]
    #[arg(help_heading = "Connection")]
    pub endpoint: Option<Uri>,
    /// The AWS region [default: AWS_REGION, AWS_DEFAULT_REGION, the profile's region, or
    /// us-east-1].
    #[arg(long, global = true)]
    #[arg(help_heading = "Connection")]
    pub region: Option<String>,
    /// A profile in the AWS config and credentials files. Its keys sign the requests unless
    /// AWS_ACCESS_KEY_ID is set [default: default].
    #[arg(long, env = "AWS_PROFILE", global = true)]
    #[arg(help_heading = "Connection")]
    pub profile: Option<String>,
    /// A PEM file with the CA certificates to trust for `https`, instead of the system's.
    #[arg(long, env = "AWS_CA_BUNDLE", value_name = "FILE", global = true)]
    #[arg(help_heading = "Connection")]
    pub ca_bundle: Option<String>,
    /// Read for the first connection.
    #[arg(skip)]
    loaded: Arc<OnceCell<AwsProfile>>,
    /// Made for the first connection over HTTPS.
    #[arg(skip)]
    tls: Arc<OnceCell<Arc<ClientConfig>>>,
}

impl ApiTarget {
    /// A target that reads no profile.
    pub fn at(endpoint: Uri) -> ApiTarget {
        ApiTarget {
            endpoint: Some(endpoint),
            region: Some(DEFAULT_REGION.to_owned()),
            profile: None,
            ca_bundle: None,
            loaded: Arc::new(AwsProfile::default().into()),
            tls: Arc::default(),
        }
    }

    /// The URL of the endpoint.
    ///
    /// # Errors
    /// If the profile is invalid.
    pub async fn url(&self) -> anyhow::Result<Uri> {
        match (&self.endpoint, self.load_profile().await?.endpoint()) {
            (Some(endpoint), _) => Ok(endpoint.clone()),
            (None, Some(url)) => url.parse().context("the profile's endpoint_url is not a URL"),
            (None, None) => Ok(Uri::from_static(DEFAULT_ENDPOINT)),
        }
    }

    /// Like [`ApiTarget::connect`], but calls have a timeout, and transient failures are retried.
    pub async fn client(&self, env: &Env) -> anyhow::Result<ApiConnection> {
        let mut connection = with_timeout(self.connect(env)).await?;
        connection.retry = Some((self.clone(), env.clone()));
        Ok(connection)
    }

    /// Connects to the endpoint.
    ///
    /// # Errors
    /// If the profile cannot be read, the endpoint is not an HTTP URL, the connection fails, or the
    /// certificate is untrusted.
    pub async fn connect(&self, env: &Env) -> anyhow::Result<ApiConnection> {
        let (stream, host, signer) = self.dial(env).await?;
        let http = http_client::HttpConnection::open(stream).await?;
        Ok(ApiConnection { http, host, retry: None, signer })
    }

    /// A byte stream to the endpoint, with the `host` header and the signer for its requests.
    pub(super) async fn dial(
        &self,
        env: &Env,
    ) -> anyhow::Result<(Box<dyn NetStream>, String, ClientSigner)> {
        let (profile, endpoint) = (self.load_profile().await?, self.url().await?);
        let region = self.region.clone().or_else(|| profile.region());
        let stream = self.open(env, &endpoint).await?;
        let authority = endpoint.authority().context("the endpoint has no host")?;
        let signer = ClientSigner {
            credentials: profile.credentials(),
            region: region.unwrap_or_else(|| DEFAULT_REGION.to_owned()),
            clock: env.clock.clone(),
            repeated: None,
        };
        Ok((stream, authority.as_str().to_owned(), signer))
    }

    /// Opens a byte stream to `endpoint`, with TLS for `https`.
    ///
    /// # Errors
    /// As for [`ApiTarget::connect`].
    pub fn open<'a>(
        &'a self,
        env: &'a Env,
        endpoint: &'a Uri,
    ) -> BoxFuture<'a, anyhow::Result<Box<dyn NetStream>>> {
        Box::pin(async move {
            let (is_https, default_port) = match endpoint.scheme_str() {
                Some("http") => (false, 80),
                Some("https") => (true, 443),
                _ => bail!("{endpoint} is not an http:// or https:// URL"),
            };
            let authority = endpoint.authority().context("the endpoint has no host")?;
            let (host, port) = (authority.host(), authority.port_u16().unwrap_or(default_port));
            let address = format!("{host}:{port}");
            let stream = env.net.connect(&address).await;
            let failed =
                || ExitKind::Unreachable.with_message(format!("cannot connect to {address}"));
            let mut stream = stream.with_context(failed)?;
            if is_https {
                let config = self.tls.get_or_try_init(|| self.tls_config()).await?;
                let secured =
                    TlsConnector::from(config.clone()).connect(trust::name(host)?, stream);
                let advice = "use --ca-bundle to set the certificates to trust";
                let failed = || format!("the TLS handshake with {address} failed; {advice}");
                stream = Box::new(secured.await.with_context(failed)?);
            }
            Ok(stream)
        })
    }

    async fn load_profile(&self) -> anyhow::Result<&AwsProfile> {
        let load = || std::future::ready(AwsProfile::load(self.profile.as_deref()));
        self.loaded.get_or_try_init(load).await
    }

    async fn tls_config(&self) -> anyhow::Result<Arc<ClientConfig>> {
        let roots = match self.ca_bundle.as_ref().filter(|path| !path.is_empty()) {
            Some(path) => trust::roots_in(Path::new(path))
                .with_context(|| format!("--ca-bundle {path} cannot be used"))?,
            None => trust::roots_of_machine().await?,
        };
        Ok(Arc::new(trust::client(roots)?.with_no_client_auth()))
    }
}
