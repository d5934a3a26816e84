//! Fetches and caches the signing keys of OpenID Connect providers.
//!
//! Unsigned requests cause these fetches. So all requests share one fetch for each issuer, and it
//! runs to its end even if they disconnect.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, anyhow, ensure};
use api_sts::oidc::{KeySet, discovery_url, key_set_url};
use api_sts::specs;
use api_wire::error::ApiError;
use bytes::Bytes;
use futures::FutureExt;
use futures::future::{BoxFuture, Shared};
use node_core::http_client::HttpClient;
use node_core::trust;
use parking_lot::Mutex;
use raft::env::Net;
use tokio::time::{Instant, timeout};

/// Older keys are fetched again, so a key that its provider withdrew stops working.
const FRESH_FOR: Duration = Duration::from_secs(300);
/// While a provider fails, keys up to this age are still used.
const USABLE_FOR: Duration = Duration::from_secs(3600);
const FETCH_INTERVAL_MIN: Duration = Duration::from_secs(1);
/// For both documents together.
const FETCH_TIMEOUT: Duration = Duration::from_secs(5);
const ISSUERS_MAX: usize = 256;
/// The most requests that wait for one issuer.
const WAITERS_MAX: usize = 128;

/// Which identity providers a node may reach.
#[derive(Clone, Debug, Default)]
pub struct StsConfig {
    /// Whether every provider may have a private address.
    pub private_endpoints: bool,
    /// The providers that may have one in any case.
    pub private_issuers: Vec<PrivateIssuer>,
}

/// A provider that the operator has named, such as the Kubernetes API server.
#[derive(Clone, Debug)]
pub struct PrivateIssuer {
    /// The claim `iss` of its tokens.
    pub url: String,
    /// The CAs to trust for it instead of the machine's.
    pub ca_file: Option<PathBuf>,
    /// A bearer token for its documents.
    pub token_file: Option<PathBuf>,
}

pub(crate) struct OidcProviders {
    net: Arc<dyn Net>,
    /// For all but the private issuers.
    client: HttpClient,
    private_issuers: Vec<PrivateIssuer>,
    issuers: Mutex<BTreeMap<String, Issuer>>,
}

/// Keys, and when they were fetched.
type Fetched = Option<(Arc<KeySet>, Instant)>;

#[derive(Clone)]
struct Issuer {
    /// The latest fetch, which may still run.
    fetch: Shared<BoxFuture<'static, Fetched>>,
    started: Instant,
    /// The last success before that fetch.
    earlier: Fetched,
}

impl Issuer {
    fn latest(&self) -> Fetched {
        self.fetch.peek().cloned().flatten().or_else(|| self.earlier.clone())
    }

    fn keys_younger_than(&self, age: Duration) -> Option<Arc<KeySet>> {
        self.latest().filter(|(_, at)| at.elapsed() < age).map(|(keys, _)| keys)
    }

    fn has_fresh(&self, key_id: Option<&str>) -> bool {
        self.keys_younger_than(FRESH_FOR).is_some_and(|keys| keys.has(key_id))
    }

    fn may_fetch(&self) -> bool {
        self.fetch.peek().is_some() && self.started.elapsed() >= FETCH_INTERVAL_MIN
    }
}

impl OidcProviders {
    pub(crate) fn new(net: Arc<dyn Net>, config: StsConfig) -> OidcProviders {
        OidcProviders {
            client: HttpClient::new(net.clone(), config.private_endpoints),
            net,
            private_issuers: config.private_issuers,
            issuers: Mutex::default(),
        }
    }

    /// An issuer's keys. An unknown key id causes a fetch, because the issuer may have a new key.
    pub(crate) async fn keys(
        &self,
        url: &str,
        key_id: Option<&str>,
    ) -> Result<Arc<KeySet>, ApiError> {
        let issuer = self.refresh(url, key_id);
        // Each waiter holds two references.
        if !issuer.has_fresh(key_id) && issuer.fetch.strong_count() <= Some(2 * WAITERS_MAX) {
            issuer.fetch.clone().await;
        }
        issuer.keys_younger_than(USABLE_FOR).ok_or_else(|| {
            let message = "Couldn't retrieve verification key from your identity provider. The \
                           node's log has the reason.";
            ApiError::new(&specs::IDP_COMMUNICATION_ERROR, message)
        })
    }

    /// Starts a fetch if one is needed and allowed.
    fn refresh(&self, url: &str, key_id: Option<&str>) -> Issuer {
        let mut issuers = self.issuers.lock();
        let earlier = match issuers.get(url) {
            Some(known) if known.has_fresh(key_id) || !known.may_fetch() => return known.clone(),
            known => known.and_then(Issuer::latest),
        };
        let issuer =
            Issuer { fetch: self.start_fetch(url.to_owned()), started: Instant::now(), earlier };
        issuers.insert(url.to_owned(), issuer.clone());
        if issuers.len() > ISSUERS_MAX {
            let oldest = issuers.values().map(|known| known.started).min();
            issuers.retain(|_, known| Some(known.started) > oldest);
        }
        issuer
    }

    fn start_fetch(&self, issuer: String) -> Shared<BoxFuture<'static, Fetched>> {
        // The console also ignores a trailing slash.
        let is_named = |url: &str| url.trim_end_matches('/') == issuer.trim_end_matches('/');
        let private = self.private_issuers.iter().find(|private| is_named(&private.url)).cloned();
        let (net, client) = (self.net.clone(), self.client.clone());
        let fetch = async move {
            let fetched = timeout(FETCH_TIMEOUT, async {
                let source = match private {
                    Some(private) => {
                        tokio::task::spawn_blocking(move || private.open(net)).await??
                    }
                    None => Source { client, token: None },
                };
                source.key_set(&issuer).await
            });
            match fetched.await.unwrap_or_else(|_| Err(anyhow!("it timed out"))) {
                Ok(keys) => Some((Arc::new(keys), Instant::now())),
                Err(error) => {
                    let error = format!("{error:#}");
                    tracing::warn!(issuer, error, "cannot fetch an identity provider's keys");
                    None
                }
            }
        };
        let fetch = fetch.boxed().shared();
        tokio::spawn(fetch.clone());
        fetch
    }
}

impl PrivateIssuer {
    /// Reads the files, which Kubernetes replaces from time to time. Blocks.
    fn open(&self, net: Arc<dyn Net>) -> anyhow::Result<Source> {
        let roots = self.ca_file.as_deref().map(trust::roots_in).transpose();
        let token = self.token_file.as_ref().map(std::fs::read_to_string).transpose();
        Ok(Source {
            client: HttpClient::trusting(net, roots.context("cannot read --oidc-ca-file")?),
            token: token.context("cannot read --oidc-token-file")?,
        })
    }
}

/// The means to read one issuer's documents.
struct Source {
    client: HttpClient,
    token: Option<String>,
}

impl Source {
    async fn key_set(&self, issuer: &str) -> anyhow::Result<KeySet> {
        let document = self.get(&discovery_url(issuer)).await.context("discovery failed")?;
        let url = key_set_url(issuer, &document);
        let url = url.context("the discovery document lacks this issuer or an HTTPS jwks_uri")?;
        let document = self.get(&url).await.context("cannot read jwks_uri")?;
        KeySet::parse(&document).context("the key set is malformed or too long")
    }

    async fn get(&self, url: &str) -> anyhow::Result<Bytes> {
        let answer = self.client.get(url, self.token.as_deref().map(str::trim)).await;
        let answer = answer.map_err(anyhow::Error::msg)?;
        ensure!(answer.status.is_success(), "the status is {}", answer.status);
        Ok(answer.body)
    }
}
