//! Reads an account's entities from the local catalog.

use std::borrow::Cow;
use std::cell::RefCell;
use std::sync::LazyLock;

use api_iam::errors::{invalid_input, no_such_entity, not_attachable, not_found, validation};
use api_iam::{ids, managed};
use api_wire::arn::Arn;
use futures::future::BoxFuture;
use node_core::access::{AccessMode, CatalogReads};
use node_core::service::ServiceRequest;
use raft::command::catalog::{CatalogTransaction, RangeRead, RecordRead};
use raft::machine::catalog::Catalog;

use crate::Result;
use crate::entity::{ARN, DEFAULT_VERSION, EntityKind, GROUPS, ID, IamEntity, VERSIONS};

/// The creation time of all AWS managed policies: 6 February 2015, when AWS introduced them.
const AWS_POLICIES_CREATED_MS: u64 = 1_423_180_800_000;

/// The AWS managed policies, in the layout of customer managed ones.
pub static AWS_POLICIES: LazyLock<Vec<IamEntity<'static>>> = LazyLock::new(|| {
    let policies = managed::policies().map(|managed| {
        let mut policy = IamEntity::created_at(AWS_POLICIES_CREATED_MS);
        policy.set_path_and_name(EntityKind::Policy, "aws", Some(managed.path), managed.name);
        policy.set(ID, &ids::unique_id(EntityKind::Policy.id_prefix(), managed.id_bits));
        policy.set(DEFAULT_VERSION, "v1");
        policy.insert(VERSIONS, "v1", &managed.document);
        policy
    });
    policies.collect()
});

/// The AWS managed policy with this ARN, in any partition. It shows the ARN as it was given.
pub(crate) fn aws_policy(arn: &str) -> Option<IamEntity<'static>> {
    let standard = managed::standard_arn(arn);
    let mut policy = AWS_POLICIES.iter().find(|policy| policy.arn() == standard)?.clone();
    policy.set(ARN, arn);
    Some(policy)
}

/// The entities of one account, during one read of the catalog.
pub struct AccountDirectory<'a> {
    catalog: &'a Catalog,
    pub account: &'a str,
    /// Every read is noted here, so a change cannot forget to check one.
    pub transaction: RefCell<CatalogTransaction>,
}

/// Returns when the local catalog has all changes from before the call. In enforce mode the access
/// check has already waited for that.
pub fn catch_up<'a>(request: &'a ServiceRequest<'a>) -> BoxFuture<'a, Result> {
    match request.backend.access.mode() {
        AccessMode::Enforce => Box::pin(async { Ok(()) }),
        AccessMode::Off | AccessMode::Audit => Box::pin(request.catch_up()),
    }
}

/// Reads the entities of the caller's account.
pub fn read<T>(request: &ServiceRequest<'_>, query: impl Fn(&AccountDirectory<'_>) -> T) -> T {
    let account = request.call.caller.account.as_str();
    request.backend.catalog.read(|catalog| query(&AccountDirectory::new(catalog, account)))
}

impl<'a> AccountDirectory<'a> {
    /// The entities of `account`.
    pub fn new(catalog: &'a Catalog, account: &'a str) -> AccountDirectory<'a> {
        AccountDirectory { catalog, account, transaction: RefCell::default() }
    }

    /// Goes on with the entities of another account.
    pub(crate) fn of_account(self, account: &'a str) -> AccountDirectory<'a> {
        AccountDirectory { account, ..self }
    }

    /// Takes the reads so far.
    pub(crate) fn take_reads(&self) -> CatalogReads {
        CatalogReads::of(self.catalog, self.transaction.take())
    }

    /// The entity of a name. Case is ignored, except for providers and access keys.
    pub fn find(&self, kind: EntityKind, name: &str) -> Option<IamEntity<'a>> {
        let key = kind.key(self.account, name);
        let record = self.catalog.resource(&key);
        self.transaction.borrow_mut().reads.push(RecordRead {
            key: Some(key),
            version: record.map_or(0, |record| record.version),
        });
        record.map(|record| IamEntity(Cow::Borrowed(record)))
    }

    /// An AWS managed policy, or the account's entity with exactly this ARN. Other spellings find
    /// nothing, because they would evade conditions such as `iam:PolicyARN`.
    pub fn by_arn(&self, kind: EntityKind, arn: &str) -> Option<IamEntity<'a>> {
        let (_, name) = match kind {
            EntityKind::Provider => arn.split_once('/')?,
            _ => arn.rsplit_once('/')?,
        };
        let is_named = |entity: &IamEntity<'_>| entity.is(kind) && entity.arn() == arn;
        let of_aws = if kind == EntityKind::Policy { aws_policy(arn) } else { None };
        of_aws.or_else(|| self.find(kind, name).filter(is_named))
    }

    /// The entity that a request names: a policy or a provider by its ARN, others by name.
    pub fn get(&self, kind: EntityKind, reference: &str) -> Result<IamEntity<'a>> {
        let missing = match kind {
            EntityKind::Policy => format!("Policy {reference} was not found."),
            EntityKind::Provider => format!("OpenIDConnect Provider not found for arn {reference}"),
            _ => {
                return self.find(kind, reference).ok_or_else(|| not_found(kind.noun(), reference));
            }
        };
        let invalid = || format!("ARN {reference} is not valid.");
        let arn = Arn::parse(reference).ok_or_else(|| validation(invalid()))?;
        if EntityKind::of_resource(arn.resource) != Some(kind) {
            return Err(invalid_input(invalid()));
        }
        self.by_arn(kind, reference).ok_or_else(|| no_such_entity(missing))
    }

    /// Like [`AccountDirectory::get`] for a policy, with the message that AWS has when one is
    /// attached.
    pub fn attachable(&self, arn: &str) -> Result<IamEntity<'a>> {
        self.get(EntityKind::Policy, arn)
            .map_err(|error| not_attachable(error, &format!("Policy {arn}")))
    }

    /// An account's record, or an empty one that is not stored yet.
    pub fn account_record(&self, id: &str) -> IamEntity<'a> {
        self.find(EntityKind::Account, id).unwrap_or_else(|| {
            let mut account = IamEntity::created_at(0);
            account.set_path_and_name(EntityKind::Account, id, None, id);
            account
        })
    }

    /// All entities of a kind. A change that uses this conflicts with any write to one of them.
    pub fn all(&self, kind: EntityKind) -> std::vec::IntoIter<IamEntity<'a>> {
        let first = kind.key(self.account, "");
        let records = self.catalog.all_from(first.clone()).take_while(|record| {
            record.key.as_ref().is_some_and(|key| key.account == first.account)
        });
        let all = Vec::from_iter(records.map(|record| IamEntity(Cow::Borrowed(record))));
        self.transaction.borrow_mut().ranges.push(RangeRead {
            first: Some(first),
            count_max: None,
            version_max: Some(self.catalog.version()),
        });
        all.into_iter()
    }

    /// Fails unless there is room for another entity, now and when the change commits.
    pub(crate) fn check_room(&self, kind: EntityKind) -> Result {
        let Some(quota) = kind.quota() else {
            return Ok(());
        };
        let first = kind.key(self.account, "");
        quota.check(self.catalog.resources(&first, None).count() + 1)?;
        self.transaction.borrow_mut().ranges.push(RangeRead {
            first: Some(first),
            count_max: Some(quota.1 as u64 - 1),
            version_max: None,
        });
        Ok(())
    }

    pub fn groups_of(&self, user: &IamEntity<'_>) -> Vec<IamEntity<'a>> {
        let ids = Vec::from_iter(user.keys(GROUPS));
        if ids.is_empty() {
            return Vec::new();
        }
        self.all(EntityKind::Group).filter(|group| ids.contains(&group.id())).collect()
    }
}
