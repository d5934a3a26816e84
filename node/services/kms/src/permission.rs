//! Prepares an action on a key for the policy engine: its condition keys, and its grants.
//!
//! A grant counts as a statement of the key policy. So an explicit deny beats it, and the rules for
//! boundaries, sessions and other accounts are the engine's.

use std::borrow::Cow;
use std::sync::Arc;

use api_kms::{EncryptionContext, GrantOperation, policy};
use api_wire::validation::Enumeration;
use node_core::access::{Decision, Keys, Policy, PolicyKind, Requester, Target};

use crate::grant::{Bound, Constraint, Grant};
use crate::key::Key;
use crate::store::Store;

/// What a caller wants to do with a key.
#[derive(Clone)]
pub(crate) struct Permission<'a> {
    /// The action without `kms:`.
    pub(crate) operation: &'a str,
    pub(crate) detail: Detail<'a>,
    /// The request's own condition keys.
    pub(crate) keys: Keys,
}

/// The part of a request that grants are compared with.
#[derive(Clone)]
pub(crate) enum Detail<'a> {
    None,
    /// A cryptographic operation.
    Context(&'a EncryptionContext),
    /// A grantee may only pass on what its own grant allows.
    NewGrant(&'a [GrantOperation], Constraint),
    /// The id of the grant to retire.
    Retirement(&'a str),
}

impl<'a> Permission<'a> {
    pub(crate) fn new(operation: &'a str, detail: Detail<'a>) -> Permission<'a> {
        Permission { operation, detail, keys: Keys::default() }
    }

    /// Adds a condition key.
    pub(crate) fn with(mut self, name: impl Into<Cow<'static, str>>, value: impl ToString) -> Self {
        self.keys.add(name, value.to_string());
        self
    }

    pub(crate) fn action(&self) -> String {
        format!("kms:{}", self.operation)
    }

    /// The target and the condition keys to check. If the policies neither allow nor deny the
    /// action, the caller's matching grants replace the key policy.
    pub(crate) fn on(&self, store: &Store, who: &Requester, key: &Key) -> (Arc<Target>, Keys) {
        let (action, keys) = (self.action(), self.condition_keys(store, who, key));
        let (ids, granted) = (Bound::ids_of(&who.identity.principal), self.granted(key));
        let ids: Vec<&str> =
            ids.iter().map(String::as_str).filter(|id| granted.contains(id)).collect();
        let decide = || store.access.decide(who, &action, &key.target, &keys);
        if ids.is_empty() || !matches!(decide(), Decision::ImplicitDeny(_)) {
            return (key.target.clone(), keys);
        }
        let grants = Policy::stored("grants", &policy::granting(&action, &ids), PolicyKind::Key);
        let target = Target { policy: Some(Arc::new(grants)), ..Target::clone(&key.target) };
        (Arc::new(target), keys)
    }

    /// The ids of all principals that a grant allows this.
    fn granted<'k>(&self, key: &'k Key) -> Vec<&'k str> {
        if let Detail::Retirement(id) = self.detail {
            return key.grants.get(id).into_iter().flat_map(Grant::retirers).collect();
        }
        let is_within = |grant: &&Grant| match &self.detail {
            Detail::None | Detail::Retirement(_) => true,
            Detail::Context(context) => grant.constraint.admits(context),
            Detail::NewGrant(operations, constraint) => {
                operations.iter().all(|operation| grant.operations.contains(operation.name()))
                    && grant.constraint.covers(constraint)
            }
        };
        let grants = key.grants.values().filter(|grant| grant.operations.contains(self.operation));
        grants.filter(is_within).map(|grant| grant.grantee.id.as_str()).collect()
    }

    fn condition_keys(&self, store: &Store, who: &Requester, key: &Key) -> Keys {
        let mut keys = with_common_keys(self.keys.clone(), who);
        for alias in store.aliases(key) {
            keys.add("kms:ResourceAliases", alias);
        }
        let context = match &self.detail {
            Detail::Context(context) => {
                keys.add("kms:EncryptionAlgorithm", "SYMMETRIC_DEFAULT");
                *context
            }
            Detail::NewGrant(_, Constraint::Subset(pairs)) => {
                keys.add("kms:GrantConstraintType", "EncryptionContextSubset");
                pairs
            }
            Detail::NewGrant(_, Constraint::Equals(pairs)) => {
                keys.add("kms:GrantConstraintType", "EncryptionContextEquals");
                pairs
            }
            _ => return keys,
        };
        for (name, value) in context {
            keys.add(format!("kms:EncryptionContext:{name}"), value);
            keys.add("kms:EncryptionContextKeys", name);
        }
        keys
    }
}

/// Adds the condition keys that do not depend on the key, because all keys have the same type.
pub(crate) fn with_common_keys(mut keys: Keys, who: &Requester) -> Keys {
    if let Some(account) = who.account() {
        keys.add("kms:CallerAccount", account);
    }
    keys.with("kms:KeySpec", "SYMMETRIC_DEFAULT")
        .with("kms:KeyUsage", "ENCRYPT_DECRYPT")
        .with("kms:KeyOrigin", "AWS_KMS")
        .with("kms:MultiRegion", "false")
}
