//! Accounts, their aliases and their limits.
//!
//! An account can own resources without having a record: the cluster's own does, and so does any
//! account while authentication is off. Its first alias or root key then makes a record without an
//! id, which `CreateAccount` can still adopt.

use api_iam::errors::{already_exists, invalid_input, no_such_entity};
use api_iam::{
    ClusterAccount, ClusterAccountLimit, CreateAccountInput, GetAccountLimitsInput,
    GetAccountLimitsOutput, RootCredentials, SetAccountLimitInput,
};
use node_identity::change::IdentityChange;
use node_identity::directory::{AccountDirectory, catch_up, read};
use node_identity::entity::{
    ACCOUNT, ALIAS, CLUSTER_ACCOUNT, EntityField, EntityKind, ID, IamEntity, KEYS, SECRET,
};
use raft::command::catalog::AccountLimit;

use crate::{Context, Result, access_keys};

/// The lowest generated account id. Leading zeros get lost in YAML and spreadsheets.
const FIRST_ID: u64 = 100_000_000_000;

pub(crate) fn create(change: &IdentityChange<'_>, input: &CreateAccountInput) -> Result {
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

pub(crate) fn reset_root_keys(change: &IdentityChange<'_>, id: &str) -> Result {
    replace_root_keys(change, existing(change, id)?)
}

fn existing<'a>(directory: &AccountDirectory<'a>, id: &str) -> Result<IamEntity<'a>> {
    if id != CLUSTER_ACCOUNT && directory.find(EntityKind::Account, id).is_none() {
        return Err(no_such_entity(format!("Account {id} cannot be found.")));
    }
    Ok(directory.account_record(id))
}

/// Without a value, the account gets the default again.
pub(crate) fn set_limit(change: &IdentityChange<'_>, input: &SetAccountLimitInput) -> Result {
    let names = AccountLimit::ALL.map(AccountLimit::name);
    let Some(name) = names.into_iter().find(|name| *name == input.name) else {
        return Err(invalid_input(format!("The limit must be one of {}.", names.join(", "))));
    };
    let mut account = existing(change, &input.account_id)?;
    account.set(EntityField(name), &input.limit.map(|limit| limit.to_string()).unwrap_or_default());
    change.put_owner(account)
}

pub(crate) async fn get_account_limits(
    context: &Context<'_>,
    input: GetAccountLimitsInput,
) -> Result<GetAccountLimitsOutput> {
    catch_up(context).await?;
    let (accounts, id) = (context.backend.router.accounts(), &input.account_id);
    // Outside enforce mode, an account without a record can own resources.
    if !accounts.active().contains(id) {
        read(context, |directory| existing(directory, id).map(drop))?;
    }
    let limits = accounts.usage(id).map(|it| ClusterAccountLimit {
        name: it.name.name().into(),
        used: it.used,
        limit: it.limit,
    });
    Ok(GetAccountLimitsOutput { limits: limits.into() })
}

/// The new id also ends the root user's sessions.
fn replace_root_keys(change: &IdentityChange<'_>, mut account: IamEntity<'_>) -> Result {
    for key in access_keys::of(change, &account) {
        account.remove(KEYS, key.name());
        change.delete(&key);
    }
    account.set(ID, &change.new_id(EntityKind::Account));
    access_keys::create(change, account)
}

/// An account has one alias, so a new one replaces the old one.
pub(crate) fn create_alias(change: &IdentityChange<'_>, alias: &str) -> Result {
    let mut account = change.account_record(change.account);
    set_alias(change, &mut account, alias)?;
    change.put_owner(account)
}

fn set_alias(change: &IdentityChange<'_>, account: &mut IamEntity<'_>, alias: &str) -> Result {
    if change.all(EntityKind::Account).any(|other| other.text(ALIAS) == alias) {
        return Err(already_exists(format!("The account alias {alias} already exists.")));
    }
    account.set(ALIAS, alias);
    Ok(())
}

pub(crate) fn delete_alias(change: &IdentityChange<'_>, alias: &str) -> Result {
    let mut account = change.account_record(change.account);
    if account.text(ALIAS) != alias {
        return Err(no_such_entity(format!("The account alias {alias} cannot be found.")));
    }
    account.set(ALIAS, "");
    change.put(account);
    Ok(())
}

pub(crate) fn all<'a>(directory: &AccountDirectory<'a>) -> Vec<IamEntity<'a>> {
    let others =
        directory.all(EntityKind::Account).filter(|account| account.name() != CLUSTER_ACCOUNT);
    others.chain([directory.account_record(CLUSTER_ACCOUNT)]).collect()
}

pub(crate) fn listed(account: &IamEntity<'_>) -> ClusterAccount {
    ClusterAccount {
        account_id: account.name().into(),
        account_alias: account.get(ALIAS).map(Into::into),
        create_date: account.get(ID).map(|_| account.created()),
    }
}

pub(crate) fn root_credentials(key: &IamEntity<'_>) -> RootCredentials {
    RootCredentials {
        account_id: key.text(ACCOUNT).into(),
        access_key_id: key.name().into(),
        secret_access_key: key.text(SECRET).into(),
    }
}
