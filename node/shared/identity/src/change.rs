//! Commits a change of IAM's records: atomically, and once for each call.
//!
//! An edit is a synchronous function that reads the local catalog and notes its writes. The catalog
//! applies them only if the reads still hold. Otherwise the edit runs again on newer records.

use std::borrow::Cow;
use std::ops::Deref;
use std::time::Duration;

use api_iam::errors::already_exists;
use api_iam::ids;
use api_wire::error::{self, ApiError};
use bytes::Bytes;
use futures::future::BoxFuture;
use node_core::service::Request;
use node_core::service::client::unexpected_reply;
use raft::command::catalog::{CatalogAnswer, CatalogOp, RejectionReason, Transaction};
use raft::env::Backoff;
use ring::digest::{SHA256, digest};
use tokio::time::Instant;

use crate::Result;
use crate::directory::{AWS_POLICIES, Directory, catch_up};
use crate::entity::{Entity, ID, Kind};

/// The longest pauses after conflicts. The actual pause is a random part of that.
const CONFLICT_PAUSE: Backoff = Backoff::new(Duration::from_millis(4), Duration::from_millis(200));

/// A function that computes a change. It may run several times.
pub type Edit<'a> = &'a (dyn Fn(&Change<'_>) -> Result + Sync);

/// A [`Directory`] that also takes writes. Its reads do not see them.
pub struct Change<'a> {
    directory: Directory<'a>,
    pub request: &'a Request<'a>,
    pub now_ms: u64,
}

/// Commits an edit, and returns what it has [reported](Change::report).
pub fn commit<'a>(
    request: &'a Request<'a>,
    edit: Edit<'a>,
) -> BoxFuture<'a, Result<Entity<'static>>> {
    Box::pin(async move {
        let backend = request.backend;
        let (until, mut pause) = (Instant::now() + backend.limits.timeout, Duration::ZERO);
        catch_up(request).await?;
        loop {
            let op = CatalogOp::Transaction(Box::new(plan(request, edit)?));
            match request.catalog_answer_to(invocation(request), op).await? {
                CatalogAnswer::Resource(result) => {
                    // The caller's next request should see the change. It is committed either way.
                    let _ = request.catch_up().await;
                    return Ok(Entity(Cow::Owned(result)));
                }
                CatalogAnswer::Rejected(why)
                    if why.reason() == RejectionReason::ResourceChanged => {}
                other => return Err(unexpected_reply(&other)),
            }
            if Instant::now() >= until {
                return Err(error::throttling());
            }
            pause = CONFLICT_PAUSE.next(pause);
            tokio::time::sleep(pause * (backend.env.random.next_u64() % 100) as u32 / 100).await;
            request.catch_up().await?;
        }
    })
}

/// Runs an edit without committing it. A retry of a committed call gets a transaction with the
/// first result and no writes, because the edit would trip over its own effect.
pub fn plan(request: &Request<'_>, edit: Edit<'_>) -> Result<Transaction> {
    // IAM's times have whole seconds.
    let now_ms = request.backend.catalog.time().0 / 1_000 * 1_000;
    request.backend.catalog.read(|catalog| {
        let change = Change {
            directory: Directory::new(catalog, request.call.caller.account.as_str()),
            request,
            now_ms,
        };
        match catalog.transaction_result(&invocation(request)) {
            Some(first) => change.report(&Entity(Cow::Borrowed(first))),
            None => edit(&change)?,
        }
        Ok(change.transaction.take())
    })
}

/// The call's idempotency key, bound to its caller. Clients choose their keys, and a remembered
/// result can hold a secret.
fn invocation(request: &Request<'_>) -> Bytes {
    let (call, user_id) = (&request.call, request.requester.identity.principal.user_id());
    let caller = [call.caller.account.as_str(), call.operation.0.name, &user_id].join(" ");
    let bound = digest(&SHA256, &[&request.invocation[..], caller.as_bytes()].concat());
    Bytes::copy_from_slice(&bound.as_ref()[..16])
}

impl<'a> Change<'a> {
    /// A new entity, if its name is free and its quota has room. It is not stored yet.
    pub fn create(&self, kind: Kind, path: Option<&str>, name: &str) -> Result<Entity<'a>> {
        self.check_free(kind, name)?;
        self.check_room(kind)?;
        let mut entity = Entity::created_at(self.now_ms);
        entity.place(kind, self.account, path, name);
        entity.set(ID, &self.new_id(kind));
        Ok(entity)
    }

    pub fn check_free(&self, kind: Kind, name: &str) -> Result {
        if self.find(kind, name).is_none() {
            return Ok(());
        }
        Err(already_exists(match kind {
            Kind::Policy => {
                format!("A policy called {name} already exists. Duplicate names are not allowed.")
            }
            Kind::Profile => format!("Instance Profile {name} already exists."),
            Kind::Provider => format!("Provider with url https://{name} already exists."),
            _ => format!("{kind:?} with name {name} already exists."),
        }))
    }

    /// Like [`Directory::get`], but rejects AWS managed policies.
    pub fn get_own(&self, kind: Kind, reference: &str) -> Result<Entity<'a>> {
        if AWS_POLICIES.iter().any(|policy| policy.arn() == reference) {
            let message = "Cannot modify policies outside your own account.";
            return Err(ApiError::new(&error::ACCESS_DENIED, message));
        }
        self.get(kind, reference)
    }

    /// Changes one entity.
    pub fn update(
        &self,
        kind: Kind,
        reference: &str,
        update: impl FnOnce(&mut Entity<'a>) -> Result,
    ) -> Result {
        let mut entity = self.get_own(kind, reference)?;
        update(&mut entity)?;
        self.put(entity);
        Ok(())
    }

    pub fn put(&self, entity: Entity<'_>) {
        self.transaction.borrow_mut().puts.push(entity.0.into_owned());
    }

    /// Stores a user or an account. An account's first record counts towards the quota.
    pub fn put_owner(&self, mut owner: Entity<'_>) -> Result {
        if owner.is(Kind::Account) && self.find(Kind::Account, owner.name()).is_none() {
            self.check_room(Kind::Account)?;
            owner.0.to_mut().created_ms = self.now_ms;
        }
        self.put(owner);
        Ok(())
    }

    pub fn delete(&self, entity: &Entity<'_>) {
        self.transaction.borrow_mut().deletes.extend(entity.0.key.clone());
    }

    /// Makes an entity the result of the call and of its retries.
    pub fn report(&self, entity: &Entity<'_>) {
        self.transaction.borrow_mut().result = Some(entity.0.clone().into_owned());
    }

    pub fn put_and_report(&self, entity: Entity<'_>) {
        self.report(&entity);
        self.put(entity);
    }

    /// Random bits for ids. They are not secret.
    pub fn random(&self) -> u64 {
        self.request.backend.env.random.next_u64()
    }

    pub fn new_id(&self, kind: Kind) -> String {
        let random = u128::from(self.random()) << 64 | u128::from(self.random());
        ids::unique_id(kind.id_prefix(), random)
    }
}

impl<'a> Deref for Change<'a> {
    type Target = Directory<'a>;

    fn deref(&self) -> &Directory<'a> {
        &self.directory
    }
}
