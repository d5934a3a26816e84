//! Signs notifications as SNS does, with one RSA key for the whole cluster.
//!
//! The key and its certificate are stored in the catalog, which every node has. The first node that
//! needs the key generates it. If several race, the first record wins. Messages link to the
//! certificate, and any node can serve it.
//!
//! A signature costs almost a millisecond of CPU time. It is computed once per message, regardless
//! of the number of subscribers ([`recent`]), and off the runtime's threads ([`key`]). Other nodes
//! help with large batches ([`helpers`]).

use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use api_sns::notification::SignatureVersion;
use api_sns::topic_attributes::{self, TopicSettings};
use api_wire::endpoint::EndpointUrl;
use futures::FutureExt;
use node_core::metrics::MetricsPage;
use node_core::routing::catalog::CatalogView;
use node_core::routing::internal_client::InternalClient;
use node_core::routing::router::{Answerer, NodeQuestion, answer_as};
use node_rsa::TextDigest;
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, CreateResource, ResourceKey, ResourceRecord, ResourceType,
};
use raft::peers::pb::ServiceMessage;
use raft::types::NodeId;
use serde::{Deserialize, Serialize};
use tokio::sync::{Mutex, OnceCell};

use crate::config::{SignatureConfig, SigningBackend, SigningKey};

mod helpers;
mod key;
mod recent;

use helpers::{CHUNK_MAX, SigningHelpers};
use key::RsaBackend;
use recent::RecentSignatures;

/// The prefix of a certificate's path, before the fingerprint.
const PATH: &str = "/SimpleNotificationService-";
const EXTENSION: &str = ".pem";
/// The attributes of the record.
const PRIVATE_KEY: &str = "PrivateKey";
const CERTIFICATE: &str = "Certificate";
/// Timeout for checking whether the catalog has a key.
const CATALOG_TIMEOUT: Duration = Duration::from_secs(2);

/// Signs messages with the cluster's key.
pub(crate) struct ClusterSigner {
    /// The base of certificate URLs.
    endpoint: EndpointUrl,
    unsigned_for_queues: bool,
    source: Arc<KeySource>,
    recent: RecentSignatures,
    helpers: SigningHelpers,
}

/// Loads or generates the cluster's key.
struct KeySource {
    internal: InternalClient,
    cryptography: Arc<dyn SigningBackend>,
    key: OnceCell<Arc<dyn SigningKey>>,
    /// Held while the key is loaded or generated.
    finding: Arc<Mutex<()>>,
}

/// A signature, with the data needed to verify it.
#[derive(Clone)]
pub(crate) struct NotificationSignature {
    version: SignatureVersion,
    value: String,
    certificate_url: String,
}

impl NotificationSignature {
    /// Calls `write` with a `Signer` that returns this signature.
    pub(crate) fn with_signer<T>(
        &self,
        write: impl FnOnce(&api_sns::notification::NotificationSigner<'_>) -> T,
    ) -> T {
        write(&api_sns::notification::NotificationSigner {
            version: self.version,
            certificate_url: &self.certificate_url,
            sign: &|_| self.value.clone(),
        })
    }
}

impl ClusterSigner {
    /// `endpoint` is the base of certificate URLs.
    pub(crate) fn new(
        internal: InternalClient,
        endpoint: EndpointUrl,
        config: &SignatureConfig,
    ) -> ClusterSigner {
        ClusterSigner {
            endpoint,
            unsigned_for_queues: config.unsigned_for_queues,
            source: Arc::new(KeySource {
                internal,
                cryptography: config.cryptography.clone().unwrap_or_else(|| Arc::new(RsaBackend)),
                key: OnceCell::new(),
                finding: Arc::default(),
            }),
            recent: RecentSignatures::default(),
            helpers: SigningHelpers::default(),
        }
    }

    /// The signature version for a topic's envelopes to queues, if they are signed. As on AWS, FIFO
    /// topics do not sign them.
    pub(crate) fn for_queues(
        &self,
        topic: &TopicSettings,
    ) -> Option<topic_attributes::SignatureVersion> {
        let is_signed = !topic.fifo && (topic.sets_signature_version || !self.unsigned_for_queues);
        is_signed.then_some(topic.signature_version)
    }

    /// Whether the cluster's key is ready within `timeout`. If there is no key, this starts
    /// generating one, which continues after the timeout.
    pub(crate) async fn has_key(&self, timeout: Duration) -> bool {
        let key = tokio::time::timeout(timeout, self.source.key()).await;
        matches!(key, Ok(Ok(_)))
    }

    /// Signs a message's string to sign.
    ///
    /// # Errors
    /// If the cluster has no key yet and the catalog cannot store one.
    pub(crate) async fn sign(
        &self,
        version: topic_attributes::SignatureVersion,
        text: String,
    ) -> anyhow::Result<NotificationSignature> {
        self.sign_all(version, vec![text]).await?.pop().context("a signature is missing")
    }

    /// Like [`ClusterSigner::sign`], for many messages. The signatures are in the order of the
    /// strings.
    pub(crate) async fn sign_all(
        &self,
        version: topic_attributes::SignatureVersion,
        texts: Vec<String>,
    ) -> anyhow::Result<Vec<NotificationSignature>> {
        let key = self.source.key().await?;
        let (version, hash): (_, fn(&[u8]) -> TextDigest) = match version {
            topic_attributes::SignatureVersion::V1 => (SignatureVersion::Sha1, TextDigest::sha1),
            topic_attributes::SignatureVersion::V2 => {
                (SignatureVersion::Sha256, TextDigest::sha256)
            }
        };
        let digests: Vec<_> = texts.into_iter().map(|text| hash(text.as_bytes())).collect();
        let sign = |missing: Vec<TextDigest>| self.compute(&key, missing).boxed();
        let values = self.recent.get(&digests, sign).await?;
        let url = format!("{}{PATH}{}{EXTENSION}", self.endpoint, key.fingerprint());
        let signature =
            |value| NotificationSignature { version, value, certificate_url: url.clone() };
        Ok(values.into_iter().map(signature).collect())
    }

    async fn compute(
        &self,
        key: &Arc<dyn SigningKey>,
        digests: Vec<TextDigest>,
    ) -> anyhow::Result<Vec<String>> {
        let router = &self.source.internal.router;
        let (me, mut others) = (router.node_id(), router.members());
        others.retain(|node| *node != me);
        // Each node starts with its successor, so that leaders do not all ask the same helper.
        others.sort_by_key(|node| node.0.wrapping_sub(me.0));
        let request_signatures = |node: NodeId, chunk: Vec<TextDigest>| {
            let request = SignDigests(chunk.iter().map(|one| one.as_bytes().to_vec()).collect());
            async move { router.ask(node, &request).await }.boxed()
        };
        self.helpers.sign(key, &digests, others, &request_signatures).await
    }

    /// Answers another node that asks for help.
    pub(crate) async fn sign_for_peer(&self, request: ServiceMessage) -> Option<ServiceMessage> {
        if request.head != SignDigests::NAME {
            return None;
        }
        answer_as::<SignDigests>(self, request).await
    }

    pub(crate) fn collect(&self, page: &mut MetricsPage) {
        self.helpers.collect(page);
    }
}

/// Asks a node to sign one chunk. A node without a free thread returns no signatures, so work for
/// other nodes never queues.
#[derive(Serialize, Deserialize)]
struct SignDigests(Vec<Vec<u8>>);

impl Answerer for ClusterSigner {
    const SERVICE: &'static str = "sns";
    const IS_WORTH_CONNECTING: bool = false;
}

impl NodeQuestion for SignDigests {
    const NAME: &'static str = "sign-digests";
    /// A round waits this long for a helper that hangs.
    const TIMEOUT: Duration = Duration::from_millis(250);
    type Answerer = ClusterSigner;
    type Answer = Vec<String>;

    async fn answer(self, signing: &ClusterSigner) -> Option<Vec<String>> {
        let digests: Option<Vec<_>> =
            self.0.iter().map(|bytes| TextDigest::from_bytes(bytes)).collect();
        let digests = digests.filter(|digests| digests.len() <= CHUNK_MAX)?;
        let key = signing.source.key().await.ok()?;
        if key.is_busy() {
            return Some(Vec::new());
        }
        key.sign(digests).await.ok()
    }
}

impl KeySource {
    /// A separate task generates the key, so that a caller's timeout does not discard the work.
    async fn key(self: &Arc<Self>) -> anyhow::Result<Arc<dyn SigningKey>> {
        if let Some(key) = self.key.get() {
            return Ok(key.clone());
        }
        // One task at a time: callers that time out must not leave tasks to pile up.
        let turn = self.finding.clone().lock_owned().await;
        let this = self.clone();
        let find = async move {
            let _held_until_done = turn;
            let key = this.key.get_or_try_init(|| this.find_key()).await.cloned();
            key.inspect_err(
                |error| tracing::warn!(%error, "there is no signing key for notifications"),
            )
        };
        tokio::spawn(find).await?
    }

    async fn find_key(&self) -> anyhow::Result<Arc<dyn SigningKey>> {
        let known = self.internal.catalog.read(|c| c.resource(&name()).cloned());
        let record = match known {
            Some(record) => record,
            None => self.create_key().await?,
        };
        let text = record.attributes.get(PRIVATE_KEY).context("the record has no key")?;
        self.cryptography.read(text)
    }

    async fn create_key(&self) -> anyhow::Result<ResourceRecord> {
        // Another node may have created the key. Without the catalog, a new key could not be stored
        // anyway.
        let catalog = &self.internal.catalog;
        anyhow::ensure!(
            catalog.catch_up(CATALOG_TIMEOUT).await.is_ok(),
            "the catalog is unavailable"
        );
        if let Some(record) = catalog.read(|c| c.resource(&name()).cloned()) {
            return Ok(record);
        }
        tracing::info!("generating the signing key for notifications");
        let new = self.cryptography.generate().await?;
        let create = CreateResource {
            key: Some(name()),
            complete: [
                (PRIVATE_KEY.to_owned(), new.private_key),
                (CERTIFICATE.to_owned(), new.certificate),
            ]
            .into(),
            ..CreateResource::default()
        };
        match self.internal.catalog(CatalogOp::CreateResource(create)).await? {
            CatalogAnswer::Resource(record) => Ok(record),
            other => anyhow::bail!("the catalog rejected the key: {other:?}"),
        }
    }
}

fn name() -> ResourceKey {
    ResourceKey {
        resource_type: ResourceType::Signer.into(),
        name: "notifications".to_owned(),
        ..ResourceKey::default()
    }
}

/// Whether a path may be that of a certificate.
pub(crate) fn is_certificate(path: &str) -> bool {
    path.contains(PATH) && path.ends_with(EXTENSION)
}

/// The certificate at a path, in PEM.
pub(crate) fn certificate(catalog: &CatalogView, path: &str) -> Option<String> {
    let (_, name_of_file) = path.rsplit_once(PATH)?;
    let fingerprint = name_of_file.strip_suffix(EXTENSION)?;
    let record = catalog.read(|c| c.resource(&name()).cloned())?;
    let certificate = record.attributes.get(CERTIFICATE)?;
    (key::fingerprint(certificate)? == fingerprint).then(|| certificate.clone())
}
