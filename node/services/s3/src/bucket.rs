//! A bucket's record in the catalog: its owner, region, tags, policy and settings.

use std::collections::BTreeMap;
use std::sync::Arc;

use api_s3::errors;
use api_s3::settings::PublicAccessBlock;
use api_wire::arn::{Arn, partition_of};
use api_wire::error::{self, ApiError};
use api_wire::tags::Tags;
use api_wire::types::AccountId;
use node_core::access::CompiledPolicy;
use node_core::routing::catalog::{CatalogView, ParsedResource};
use node_core::service::client::unexpected_reply;
use node_core::service::create::create_once_free;
use node_core::service::update::{AttributeStrings, difference, set_attributes};
use node_core::service::{ServiceRequest, fresh_invocation};
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, CreateResource, RejectionReason, ResourceKey, ResourceRecord,
    ResourceType,
};
use serde::de::DeserializeOwned;

const OWNER: &str = "Owner";
const REGION: &str = "Region";
/// The idempotency key of the call that made the record.
const CREATOR: &str = "Creator";
/// The catalog's views compile the attribute of this name.
pub(crate) const POLICY: &str = "Policy";
/// Set while the policy is public.
pub(crate) const IS_PUBLIC: &str = "IsPublic";
/// This and the next ones are JSON. `null` is a default that was deleted.
pub(crate) const PUBLIC_ACCESS_BLOCK: &str = "PublicAccessBlock";
pub(crate) const OWNERSHIP: &str = "ObjectOwnership";
/// The store says whether these two are in force. It need not keep all that a read must show.
pub(crate) const VERSIONING: &str = "Versioning";
pub(crate) const ENCRYPTION: &str = "Encryption";

/// Names are unique across accounts and regions, so all records are in one namespace.
pub(crate) fn key(name: &str) -> ResourceKey {
    ResourceKey {
        resource_type: ResourceType::Bucket.into(),
        account: AccountId::default_account().to_string(),
        region: String::new(),
        name: name.to_owned(),
    }
}

/// A bucket that the gateway serves, or is about to create.
#[derive(Clone)]
pub(crate) struct GatewayBucket {
    pub(crate) name: String,
    pub(crate) owner: String,
    pub(crate) region: String,
    pub(crate) record: Option<ResourceRecord>,
    pub(crate) policy: Option<Arc<CompiledPolicy>>,
}

/// The type of a bucket's view, which caches its compiled policy.
struct Viewed;

impl ParsedResource for Viewed {
    const TYPE: ResourceType = ResourceType::Bucket;

    fn parse(_: &ResourceRecord) -> Viewed {
        Viewed
    }
}

impl GatewayBucket {
    /// A bucket without a record.
    pub(crate) fn new(name: &str, owner: String, region: String) -> GatewayBucket {
        GatewayBucket { name: name.to_owned(), owner, region, record: None, policy: None }
    }

    /// The bucket, if the local catalog has its record.
    pub(crate) fn here(catalog: &CatalogView, name: &str) -> Option<GatewayBucket> {
        let view = catalog.local_resource::<Viewed>(&key(name))?;
        Some(GatewayBucket {
            record: Some(view.record.clone()),
            policy: view.target(Arn::new("s3", "", "", name)).policy.clone(),
            ..GatewayBucket::summary(name, &view.record)
        })
    }

    /// The owner and the region, without a copy of the record.
    pub(crate) fn summary(name: &str, record: &ResourceRecord) -> GatewayBucket {
        let attribute = |name: &str| record.attributes.get(name).cloned().unwrap_or_default();
        GatewayBucket::new(name, attribute(OWNER), attribute(REGION))
    }

    pub(crate) fn arn(&self) -> String {
        format!("arn:{}:s3:::{}", partition_of(&self.region), self.name)
    }

    pub(crate) fn tags(&self) -> Tags {
        self.record.as_ref().map(|record| record.tags.clone()).unwrap_or_default()
    }

    pub(crate) fn attribute(&self, name: &str) -> Option<&String> {
        self.record.as_ref()?.attributes.get(name)
    }

    /// An attribute that holds JSON.
    pub(crate) fn setting<T: DeserializeOwned>(&self, name: &str) -> Option<T> {
        serde_json::from_str(self.attribute(name)?).ok()
    }

    pub(crate) fn public_access_block(&self) -> Option<PublicAccessBlock> {
        self.setting(PUBLIC_ACCESS_BLOCK).unwrap_or(Some(PublicAccessBlock::ALL))
    }

    /// Changes attributes, and an empty value removes one. `check` sees the bucket as it is then.
    pub(crate) async fn set(
        &self,
        request: &ServiceRequest<'_>,
        changes: &[(&str, String)],
        check: &(dyn Fn(&GatewayBucket) -> Result<(), ApiError> + Sync),
    ) -> Result<(), ApiError> {
        let catalog = &request.backend.catalog;
        let plan = || {
            let now =
                GatewayBucket::here(catalog, &self.name).ok_or_else(errors::no_such_bucket)?;
            self.check_exists(catalog)?;
            check(&now)?;
            let changed = changes
                .iter()
                .filter(|(name, value)| now.attribute(name).map_or("", String::as_str) != value)
                .map(|(name, value)| ((*name).to_owned(), value.clone()));
            let changed = AttributeStrings::from_iter(changed);
            Ok(now.record.filter(|_| !changed.is_empty()).map(|it| set_attributes(&it, changed)))
        };
        request.update_catalog_idempotently(&plan).await.map(drop)
    }

    /// Fails if the bucket was deleted since it was looked up. A slow upload would otherwise
    /// create it again, or land in the bucket of the name's next owner.
    pub(crate) fn check_exists(&self, catalog: &CatalogView) -> Result<(), ApiError> {
        let is_same = catalog.read(|catalog| {
            let both = catalog.resource(&key(&self.name)).zip(self.record.as_ref());
            both.is_some_and(|(now, then)| {
                now.created_ms == then.created_ms && now.attributes.get(OWNER) == Some(&self.owner)
            })
        });
        is_same.then_some(()).ok_or_else(errors::no_such_bucket)
    }

    /// Whether an earlier attempt of this call made the record.
    pub(crate) fn was_created_by(&self, request: &ServiceRequest<'_>) -> bool {
        self.attribute(CREATOR) == Some(&hex::encode(&request.invocation))
    }

    /// Creates the record with these tags and settings, unless it exists.
    pub(crate) async fn register(
        &self,
        request: &ServiceRequest<'_>,
        tags: Tags,
        mut complete: AttributeStrings,
    ) -> Result<(), ApiError> {
        let given = BTreeMap::from([(OWNER.to_owned(), self.owner.clone())]);
        complete.extend(given.clone());
        complete.insert(REGION.to_owned(), self.region.clone());
        complete.insert(CREATOR.to_owned(), hex::encode(&request.invocation));
        let command = CreateResource {
            key: Some(key(&self.name)),
            given,
            complete,
            tags,
            ..CreateResource::default()
        };
        let invocation = fresh_invocation(&request.backend.env);
        create_once_free(request, invocation, command, name_taken, error::internal_failure).await?;
        Ok(())
    }

    /// Gives the record to this owner in one step. Only its region and its tags stay.
    pub(crate) async fn replace(&self, request: &ServiceRequest<'_>) -> Result<(), ApiError> {
        let plan = || {
            let before = GatewayBucket::here(&request.backend.catalog, &self.name);
            let before = before.ok_or_else(errors::no_such_bucket)?;
            let after =
                [(OWNER.to_owned(), self.owner.clone()), (REGION.to_owned(), before.region)];
            let record = before.record.filter(|_| before.owner != self.owner);
            Ok(record
                .map(|it| set_attributes(&it, difference(it.attributes.clone(), after.into()))))
        };
        request.update_catalog_idempotently(&plan).await.map(drop)
    }

    /// Deletes the record, unless it is gone.
    pub(crate) async fn unregister(&self, request: &ServiceRequest<'_>) -> Result<(), ApiError> {
        match request.catalog_answer(CatalogOp::DeleteResource(key(&self.name))).await? {
            CatalogAnswer::Rejected(reason)
                if reason.reason() != RejectionReason::NoSuchResource =>
            {
                Err(unexpected_reply(&reason))
            }
            _ => Ok(()),
        }
    }
}

pub(crate) fn name_taken() -> ApiError {
    ApiError::new(&errors::BUCKET_ALREADY_EXISTS, "Another account has a bucket of this name.")
}
