//! Commits a change of IAM's records: atomically, and once for each call.
//!
//! An edit is a synchronous function that reads the local catalog and notes its writes. The catalog
//! applies them only if the reads still hold. Otherwise the edit runs again on newer records.

use std::borrow::Cow;
use std::ops::Deref;

use api_iam::errors::already_exists;
use api_iam::ids;
use api_wire::error::{self, ApiError};
use futures::future::BoxFuture;
use node_core::service::ServiceRequest;
use node_core::service::client::unexpected_reply;
use raft::command::catalog::{CatalogOp, CatalogTransaction};

use crate::Result;
use crate::directory::{AccountDirectory, aws_policy};
use crate::entity::{EntityKind, ID, IamEntity};

/// A function that computes a change. It may run several times.
pub type IdentityEdit<'a> = &'a (dyn Fn(&IdentityChange<'_>) -> Result + Sync);

/// A [`AccountDirectory`] that also takes writes. Its reads do not see them.
pub struct IdentityChange<'a> {
    directory: AccountDirectory<'a>,
    pub request: &'a ServiceRequest<'a>,
    pub now_ms: u64,
}

/// Commits an edit, and returns what it has [reported](IdentityChange::report).
pub fn commit<'a>(
    request: &'a ServiceRequest<'a>,
    edit: IdentityEdit<'a>,
) -> BoxFuture<'a, Result<IamEntity<'static>>> {
    Box::pin(async move {
        let command = || async { Ok(Some(CatalogOp::Transaction(Box::new(plan(request, edit)?)))) };
        let result = request.update_catalog(command, |reply| unexpected_reply(reply)).await?;
        Ok(IamEntity(Cow::Owned(result)))
    })
}

/// Runs an edit without committing it.
pub fn plan(request: &ServiceRequest<'_>, edit: IdentityEdit<'_>) -> Result<CatalogTransaction> {
    // IAM's times have whole seconds.
    let now_ms = request.backend.catalog.time().0 / 1_000 * 1_000;
    request.backend.catalog.read(|catalog| {
        let change = IdentityChange {
            directory: AccountDirectory::new(catalog, request.call.caller.account.as_str()),
            request,
            now_ms,
        };
        edit(&change)?;
        Ok(change.transaction.take())
    })
}

impl<'a> IdentityChange<'a> {
    /// A new entity, if its name is free and its quota has room. It is not stored yet.
    pub fn create(
        &self,
        kind: EntityKind,
        path: Option<&str>,
        name: &str,
    ) -> Result<IamEntity<'a>> {
        self.check_free(kind, name)?;
        self.check_room(kind)?;
        let mut entity = IamEntity::created_at(self.now_ms);
        entity.set_path_and_name(kind, self.account, path, name);
        entity.set(ID, &self.new_id(kind));
        Ok(entity)
    }

    pub fn check_free(&self, kind: EntityKind, name: &str) -> Result {
        if self.find(kind, name).is_none() {
            return Ok(());
        }
        Err(already_exists(match kind {
            EntityKind::Policy => {
                format!("A policy called {name} already exists. Duplicate names are not allowed.")
            }
            EntityKind::Profile => format!("Instance Profile {name} already exists."),
            EntityKind::Provider => format!("Provider with url https://{name} already exists."),
            _ => format!("{kind:?} with name {name} already exists."),
        }))
    }

    /// Like [`AccountDirectory::get`], but rejects AWS managed policies.
    pub fn get_own(&self, kind: EntityKind, reference: &str) -> Result<IamEntity<'a>> {
        if aws_policy(reference).is_some() {
            let message = "Cannot modify policies outside your own account.";
            return Err(ApiError::new(&error::ACCESS_DENIED, message));
        }
        self.get(kind, reference)
    }

    /// Changes one entity.
    pub fn update(
        &self,
        kind: EntityKind,
        reference: &str,
        update: impl FnOnce(&mut IamEntity<'a>) -> Result,
    ) -> Result {
        let mut entity = self.get_own(kind, reference)?;
        update(&mut entity)?;
        self.put(entity);
        Ok(())
    }

    pub fn put(&self, entity: IamEntity<'_>) {
        self.transaction.borrow_mut().puts.push(entity.0.into_owned());
    }

    /// Stores a user or an account. An account's first record counts towards the quota.
    pub fn put_owner(&self, mut owner: IamEntity<'_>) -> Result {
        if owner.is(EntityKind::Account) && self.find(EntityKind::Account, owner.name()).is_none() {
            self.check_room(EntityKind::Account)?;
            owner.0.to_mut().created_ms = self.now_ms;
        }
        self.put(owner);
        Ok(())
    }

    pub fn delete(&self, entity: &IamEntity<'_>) {
        self.transaction.borrow_mut().deletes.extend(entity.0.key.clone());
    }

    /// Makes an entity the result of the call and of its retries.
    pub fn report(&self, entity: &IamEntity<'_>) {
        self.transaction.borrow_mut().result = Some(entity.0.clone().into_owned());
    }

    pub fn put_and_report(&self, entity: IamEntity<'_>) {
        self.report(&entity);
        self.put(entity);
    }

    /// Random bits for ids. They are not secret.
    pub fn random(&self) -> u64 {
        self.request.backend.env.random.next_u64()
    }

    pub fn new_id(&self, kind: EntityKind) -> String {
        let random = u128::from(self.random()) << 64 | u128::from(self.random());
        ids::unique_id(kind.id_prefix(), random)
    }
}

impl<'a> Deref for IdentityChange<'a> {
    type Target = AccountDirectory<'a>;

    fn deref(&self) -> &AccountDirectory<'a> {
        &self.directory
    }
}
