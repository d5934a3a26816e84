//! Long-term access keys. A key's owner is a user, or an account for its root user.

use api_iam::errors::{IamQuota, invalid_input, no_such_entity, validation};
use api_iam::{AccessKey, AccessKeyMetadata, StatusType, UpdateAccessKeyInput, ids};
use api_policy_engine::Principal;
use api_wire::validation::Enumeration;
use node_core::service::ServiceRequest;
use node_identity::change::IdentityChange;
use node_identity::credentials::new_secret;
use node_identity::directory::AccountDirectory;
use node_identity::entity::{
    ACCOUNT, CLUSTER_ACCOUNT, EntityKind, IamEntity, KEYS, SECRET, STATUS, USER,
};

use crate::Result;

const KEYS_PER_USER: IamQuota = IamQuota("AccessKeysPerUser", 2);

/// The named user. Without a name it is the calling user, or the account if its root user calls.
pub(crate) fn owner<'a>(
    request: &ServiceRequest<'_>,
    directory: &AccountDirectory<'a>,
    name: &Option<String>,
) -> Result<IamEntity<'a>> {
    match (name, &request.requester.identity.principal) {
        (Some(name), _) | (None, Principal::User { name, .. }) => {
            directory.get(EntityKind::User, name)
        }
        (None, Principal::Root { .. }) => Ok(directory.account_record(directory.account)),
        _ => Err(validation("Must specify userName when calling with non-User credentials")),
    }
}

pub(crate) fn of<'a>(
    directory: &AccountDirectory<'a>,
    owner: &IamEntity<'_>,
) -> Vec<IamEntity<'a>> {
    owner.keys(KEYS).filter_map(|id| directory.find(EntityKind::AccessKey, id)).collect()
}

/// Gives an owner a new key, stores both, and reports the key.
pub(crate) fn create(change: &IdentityChange<'_>, mut owner: IamEntity<'_>) -> Result {
    let (account, user) = if owner.is(EntityKind::User) {
        (change.account, owner.name())
    } else if owner.name() == CLUSTER_ACCOUNT {
        // Such a key would survive a rotation of the configured credentials.

        return Err(invalid_input(format!(
            "The root credentials of account {CLUSTER_ACCOUNT} are set in the configuration of \
                 the nodes."
        )));
    } else {
        (owner.name(), "")
    };
    let id = ids::access_key_id(ids::LONG_TERM, account, change.random());
    let mut key = change.create(EntityKind::AccessKey, None, &id)?;
    key.set(ACCOUNT, account);
    key.set(USER, user);
    key.set(STATUS, StatusType::Active.name());
    key.set(SECRET, &new_secret()?);
    owner.add(KEYS, &id, KEYS_PER_USER)?;
    change.put_and_report(key);
    change.put_owner(owner)
}

pub(crate) fn update(change: &IdentityChange<'_>, input: &UpdateAccessKeyInput) -> Result {
    let owner = owner(change.request, change, &input.user_name)?;
    let mut key = owned(change, &owner, &input.access_key_id)?;
    key.set(STATUS, input.status.name());
    change.put(key);
    Ok(())
}

pub(crate) fn delete(change: &IdentityChange<'_>, user: &Option<String>, id: &str) -> Result {
    let mut owner = owner(change.request, change, user)?;
    change.delete(&owned(change, &owner, id)?);
    owner.remove(KEYS, id);
    change.put(owner);
    Ok(())
}

fn owned<'a>(
    directory: &AccountDirectory<'a>,
    owner: &IamEntity<'_>,
    id: &str,
) -> Result<IamEntity<'a>> {
    let key = owner.entry(KEYS, id).and_then(|_| directory.find(EntityKind::AccessKey, id));
    key.ok_or_else(|| no_such_entity(format!("The Access Key with id {id} cannot be found.")))
}

pub(crate) fn created(key: &IamEntity<'_>) -> AccessKey {
    AccessKey {
        user_name: key.get(USER).unwrap_or("root").into(),
        access_key_id: key.name().into(),
        status: StatusType::Active,
        secret_access_key: key.text(SECRET).into(),
        create_date: Some(key.created()),
    }
}

pub(crate) fn listed(key: &IamEntity<'_>) -> AccessKeyMetadata {
    AccessKeyMetadata {
        user_name: key.get(USER).map(Into::into),
        access_key_id: Some(key.name().into()),
        status: StatusType::parse(key.text(STATUS)),
        create_date: Some(key.created()),
    }
}
