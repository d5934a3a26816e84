//! Accounts and their aliases.
//!
//! An account can own resources without having a record: the cluster's own does, and so does any
//! account while authentication is off. Its first alias or root key then makes a record without an
//! id, which `CreateAccount` can still adopt.

use api_iam::errors::{already_exists, no_such_entity};
use api_iam::{ClusterAccount, CreateAccountInput, RootCredentials};
use node_identity::change::Change;
use node_identity::directory::Directory;
use node_identity::entity::{ACCOUNT, ALIAS, CLUSTER_ACCOUNT, Entity, ID, KEYS, Kind, SECRET};

use crate::Result;
use crate::access_keys;

/// The lowest generated account id. Leading zeros get lost in YAML and spreadsheets.
const FIRST_ID: u64 = 100_000_000_000;

pub(crate) fn create(change: &Change<'_>, input: &CreateAccountInput) -> Result {
    let random = || (FIRST_ID + change.random() % (9 * FIRST_ID)).to_string();
    let id = input.account_id.clone().unwrap_or_else(random);
    let mut account = change.account_record(&id);
    if account.get(ID).is_some() || id == CLUSTER_ACCOUNT {
        return Err(already_exists(format!("Account {id} already exists.")));
    }
    if let Some(alias) = input.account_alias.as_deref().filter(|new| *new != account.text(ALIAS)) {
        set_alias(change, &mut account, alias)?;
    }
    replace_root_keys(change, account)
}

pub(crate) fn reset_root_keys(change: &Change<'_>, id: &str) -> Result {
    if id != CLUSTER_ACCOUNT && change.find(Kind::Account, id).is_none() {
        return Err(no_such_entity(format!("Account {id} cannot be found.")));
    }
    replace_root_keys(change, change.account_record(id))
}

/// The new id also ends the root user's sessions.
fn replace_root_keys(change: &Change<'_>, mut account: Entity<'_>) -> Result {
    for key in access_keys::of(change, &account) {
        account.remove(KEYS, key.name());
        change.delete(&key);
    }
    account.set(ID, &change.new_id(Kind::Account));
    access_keys::create(change, account)
}

/// An account has one alias, so a new one replaces the old one.
pub(crate) fn create_alias(change: &Change<'_>, alias: &str) -> Result {
    let mut account = change.account_record(change.account);
    set_alias(change, &mut account, alias)?;
    change.put_owner(account)
}

fn set_alias(change: &Change<'_>, account: &mut Entity<'_>, alias: &str) -> Result {
    if change.all(Kind::Account).any(|other| other.text(ALIAS) == alias) {
        return Err(already_exists(format!("The account alias {alias} already exists.")));
    }
    account.set(ALIAS, alias);
    Ok(())
}

pub(crate) fn delete_alias(change: &Change<'_>, alias: &str) -> Result {
    let mut account = change.account_record(change.account);
    if account.text(ALIAS) != alias {
        return Err(no_such_entity(format!("The account alias {alias} cannot be found.")));
    }
    account.set(ALIAS, "");
    change.put(account);
    Ok(())
}

pub(crate) fn all<'a>(directory: &Directory<'a>) -> Vec<Entity<'a>> {
    let others = directory.all(Kind::Account).filter(|account| account.name() != CLUSTER_ACCOUNT);
    others.chain([directory.account_record(CLUSTER_ACCOUNT)]).collect()
}

pub(crate) fn listed(account: &Entity<'_>) -> ClusterAccount {
    ClusterAccount {
        account_id: account.name().into(),
        account_alias: account.get(ALIAS).map(Into::into),
        create_date: account.get(ID).map(|_| account.created()),
    }
}

pub(crate) fn root_credentials(key: &Entity<'_>) -> RootCredentials {
    RootCredentials {
        account_id: key.text(ACCOUNT).into(),
        access_key_id: key.name().into(),
        secret_access_key: key.text(SECRET).into(),
    }
}
