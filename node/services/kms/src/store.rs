//! Finds keys and aliases in this node's catalog, and creates AWS managed keys.
//!
//! The id of an AWS managed key follows from the ARN of its alias. So the alias needs no record,
//! and nodes that create the key at the same time get the same one.

use std::sync::Arc;
use std::time::Duration;

use api_kms::{KeyName, KeyRef, policy};
use api_wire::arn::Arn;
use api_wire::types::MessageId;
use node_core::access::AccessControl;
use node_core::keys::KeyError;
use node_core::routing::catalog::{CatalogView, ResourceView};
use node_core::routing::internal_client::InternalClient;
use node_core::service::Backend;
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, CreateResource, ResourceKey, ResourceRecord, ResourceType,
};
use ring::digest::{SHA256, digest};

use crate::key::{self, KmsKey};

/// The aliases of the AWS managed keys.
pub(crate) const MANAGED_ALIASES: [&str; 4] =
    ["alias/aws/kinesis", "alias/aws/kinesisvideo", "alias/aws/sns", "alias/aws/sqs"];
/// The attribute of an alias that has its key's id.
pub(crate) const TARGET: &str = "TargetKeyId";
/// A scan lets other tasks run after this many attributes.
const PAGE_ATTRIBUTES: usize = 4_000;

pub(crate) type StoredKey = Arc<ResourceView<KmsKey>>;

/// The keys of all accounts.
#[derive(Clone)]
pub(crate) struct KeyStore {
    pub(crate) catalog: Arc<CatalogView>,
    pub(crate) client: InternalClient,
    pub(crate) access: Arc<AccessControl>,
    timeout: Duration,
}

impl KeyStore {
    pub(crate) fn new(backend: &Backend) -> KeyStore {
        KeyStore {
            catalog: backend.catalog.clone(),
            client: backend.internal(),
            access: backend.access.clone(),
            timeout: backend.limits.timeout,
        }
    }

    pub(crate) fn find(&self, name: KeyRef<'_>) -> Result<StoredKey, KeyError> {
        let at = |kind, own: &str| ResourceKey::new(kind, name.account, name.region, own);
        let id = match name.name {
            KeyName::Id(id) => Some(id.to_owned()),
            KeyName::Alias(alias) if MANAGED_ALIASES.contains(&alias) => Some(managed_id(name)),
            KeyName::Alias(alias) => {
                let alias = at(ResourceType::KeyAlias, alias);
                self.catalog.read(|c| c.resource(&alias)?.attributes.get(TARGET).cloned())
            }
        };
        let key =
            id.and_then(|id| self.catalog.local_resource::<KmsKey>(&at(ResourceType::Key, &id)));
        key.filter(|key| key.status.state.is_some()).ok_or_else(|| KeyError::NotFound(name.arn()))
    }

    /// Like [`KeyStore::find`], for the ARN of a key and not of an alias.
    pub(crate) fn by_arn(&self, text: &str) -> Result<StoredKey, KeyError> {
        let name = Arn::parse(text).and_then(|arn| KeyRef::parse(arn.account, arn.region, text));
        let name = name.filter(|name| matches!(name.name, KeyName::Id(_)));
        self.find(name.ok_or_else(|| KeyError::NotFound(text.to_owned()))?)
    }

    /// Catches up, and finds a key. Creates it if it is an AWS managed key of `own_account`.
    pub(crate) async fn find_or_create(
        &self,
        own_account: &str,
        name: KeyRef<'_>,
    ) -> Result<StoredKey, KeyError> {
        let arn = name.arn();
        self.catch_up(&arn).await?;
        let missing = match self.find(name) {
            Ok(key) => return Ok(key),
            Err(missing) => missing,
        };
        let record = self.new_managed(own_account, name).ok_or(missing)?;
        let create = CatalogOp::CreateResource(CreateResource {
            key: record.key,
            complete: record.attributes,
            ..CreateResource::default()
        });
        if !matches!(self.client.catalog(create).await, Ok(CatalogAnswer::Resource(_))) {
            return Err(KeyError::Unavailable(arn));
        }
        self.catch_up(&arn).await?;
        self.find(name)
    }

    /// The record that first use would create, if `name` is an AWS managed alias of `own_account`.
    pub(crate) fn new_managed(
        &self,
        own_account: &str,
        name: KeyRef<'_>,
    ) -> Option<ResourceRecord> {
        let KeyRef { account, region, .. } = name;
        let is_requested =
            |alias: &&str| account == own_account && name.name == KeyName::Alias(alias);
        let service = MANAGED_ALIASES.into_iter().find(is_requested)?.strip_prefix("alias/aws/")?;
        let description = format!("The default key of the service {service}");
        let mut attributes = key::new(&policy::managed(account, region, service), &description);
        attributes.extend(key::attributes([
            (key::MANAGED_FOR, service),
            (key::ROTATION_DAYS, &key::DEFAULT_ROTATION_DAYS.to_string()),
            (key::ROTATION_FROM, &self.catalog.time().0.to_string()),
        ]));
        Some(ResourceRecord {
            key: Some(ResourceKey::new(ResourceType::Key, account, region, &managed_id(name))),
            attributes,
            ..ResourceRecord::default()
        })
    }

    /// Catches up with the catalog, for a call about the key `id`.
    pub(crate) async fn catch_up(&self, id: &str) -> Result<(), KeyError> {
        let caught_up = self.catalog.catch_up(self.timeout).await;
        caught_up.map_err(|_| KeyError::Unavailable(id.to_owned()))
    }

    /// The names of a key's aliases.
    pub(crate) fn aliases(&self, key: &KmsKey) -> Vec<String> {
        let ResourceKey { account, region, name: id, .. } = &key.location;
        if key.is_managed {
            let is_own = |alias: &&str| {
                managed_id(KeyRef { account, region, name: KeyName::Alias(alias) }) == *id
            };
            return MANAGED_ALIASES.into_iter().filter(is_own).map(str::to_owned).collect();
        }
        let mut cached = key.aliases.lock();
        self.catalog.read(|c| {
            let version = c.version_of(&[ResourceType::KeyAlias]);
            if cached.0 != version {
                let first = ResourceKey::new(ResourceType::KeyAlias, account, region, "");
                let own = c
                    .resources(&first, None)
                    .filter(|alias| alias.attributes.get(TARGET) == Some(id));
                let names = own.filter_map(|alias| Some(alias.key.as_ref()?.name.clone()));
                *cached = (version, names.collect());
            }
        });
        cached.1.clone()
    }

    /// Visits the keys of all accounts in order. The catalog may change between two pages.
    pub(crate) async fn each_key(&self, mut visit: impl FnMut(&ResourceKey, &ResourceRecord)) {
        let mut next = Some(ResourceKey::new(ResourceType::Key, "", "", ""));
        while let Some(first) = next {
            tokio::task::yield_now().await;
            next = self.catalog.read(|c| {
                let mut attributes = 0;
                for record in c.all_from(first.clone()) {
                    if attributes >= PAGE_ATTRIBUTES {
                        return record.key.clone();
                    }
                    attributes += record.attributes.len();
                    visit(record.key.as_ref()?, record);
                }
                None
            });
        }
    }
}

fn managed_id(alias: KeyRef<'_>) -> String {
    let hash = digest(&SHA256, alias.arn().as_bytes());
    let id = uuid::Builder::from_random_bytes(std::array::from_fn(|at| hash.as_ref()[at]));
    MessageId(id.into_uuid().into_bytes()).to_string()
}
