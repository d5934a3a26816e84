//! A bucket's record in the catalog: its owner, its region and its tags.

use std::collections::BTreeMap;

use api_s3::errors;
use api_wire::arn::partition_of;
use api_wire::error::{self, ApiError};
use api_wire::tags::Tags;
use api_wire::types::AccountId;
use node_core::routing::catalog::CatalogView;
use node_core::service::client::unexpected_reply;
use node_core::service::create::create_once_free;
use node_core::service::update::{difference, set_attributes};
use node_core::service::{Request, fresh_invocation};
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, CreateResource, RejectionReason, ResourceKey, ResourceRecord,
    ResourceType,
};

const OWNER: &str = "Owner";
const REGION: &str = "Region";
/// The idempotency key of the call that made the record.
const CREATOR: &str = "Creator";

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
pub(crate) struct Bucket {
    pub(crate) name: String,
    pub(crate) owner: String,
    pub(crate) region: String,
    pub(crate) record: Option<ResourceRecord>,
}

impl Bucket {
    /// The bucket, if the local catalog has its record.
    pub(crate) fn here(catalog: &CatalogView, name: &str) -> Option<Bucket> {
        catalog.read(|catalog| {
            let record = catalog.resource(&key(name))?;
            Some(Bucket { record: Some(record.clone()), ..Bucket::summary(name, record) })
        })
    }

    /// The owner and the region, without a copy of the record.
    pub(crate) fn summary(name: &str, record: &ResourceRecord) -> Bucket {
        let attribute = |name: &str| record.attributes.get(name).cloned().unwrap_or_default();
        Bucket {
            name: name.to_owned(),
            owner: attribute(OWNER),
            region: attribute(REGION),
            record: None,
        }
    }

    pub(crate) fn arn(&self) -> String {
        format!("arn:{}:s3:::{}", partition_of(&self.region), self.name)
    }

    pub(crate) fn tags(&self) -> Tags {
        self.record.as_ref().map(|record| record.tags.clone()).unwrap_or_default()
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
    pub(crate) fn was_created_by(&self, request: &Request<'_>) -> bool {
        let creator = self.record.as_ref().and_then(|record| record.attributes.get(CREATOR));
        creator == Some(&hex::encode(&request.invocation))
    }

    /// Creates the record with these tags, unless it exists.
    pub(crate) async fn register(&self, request: &Request<'_>, tags: Tags) -> Result<(), ApiError> {
        let given = BTreeMap::from([(OWNER.to_owned(), self.owner.clone())]);
        let mut complete = given.clone();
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
    pub(crate) async fn replace(&self, request: &Request<'_>) -> Result<(), ApiError> {
        let plan = || {
            let before = Bucket::here(&request.backend.catalog, &self.name);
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
    pub(crate) async fn unregister(&self, request: &Request<'_>) -> Result<(), ApiError> {
        match request.catalog_answer(CatalogOp::DeleteResource(key(&self.name))).await? {
            CatalogAnswer::Rejected(why) if why.reason() != RejectionReason::NoSuchResource => {
                Err(unexpected_reply(&why))
            }
            _ => Ok(()),
        }
    }
}

pub(crate) fn name_taken() -> ApiError {
    ApiError::new(&errors::BUCKET_ALREADY_EXISTS, "Another account has a bucket of this name.")
}
