//! Prepares an action on a key for the policy engine: its condition keys, and its grants.
//!
//! A grant counts as a statement of the key policy. So an explicit deny beats it, and the rules for
//! boundaries, sessions and other accounts are the engine's.

use std::borrow::Cow;
use std::sync::Arc;

use api_kms::{EncryptionContext, GrantOperation, policy};
use api_wire::validation::Enumeration;
use node_core::access::{
    AccessDecision, CompiledPolicy, ConditionKeys, PolicyKind, PolicyTarget, Requester,
};

use crate::grant::{BoundPrincipal, ContextConstraint, KeyGrant};
use crate::key::KmsKey;
use crate::store::KeyStore;

/// What a caller wants to do with a key.
#[derive(Clone)]
pub(crate) struct KeyPermission<'a> {
    /// The action without `kms:`.
    pub(crate) operation: &'a str,
    pub(crate) detail: GrantContext<'a>,
    /// The request's own condition keys.
    pub(crate) keys: ConditionKeys,
}

/// The part of a request that grants are compared with.
#[derive(Clone)]
pub(crate) enum GrantContext<'a> {
    None,
    /// A cryptographic operation.
    Context(&'a EncryptionContext),
    /// A grantee may only pass on what its own grant allows.
    NewGrant(&'a [GrantOperation], ContextConstraint),
    /// The id of the grant to retire.
    Retirement(&'a str),
}

impl<'a> KeyPermission<'a> {
    pub(crate) fn new(operation: &'a str, detail: GrantContext<'a>) -> KeyPermission<'a> {
        KeyPermission { operation, detail, keys: ConditionKeys::default() }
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
    pub(crate) fn on(
        &self,
        store: &KeyStore,
        requester: &Requester,
        key: &KmsKey,
    ) -> (Arc<PolicyTarget>, ConditionKeys) {
        let (action, keys) = (self.action(), self.condition_keys(store, requester, key));
        let (ids, granted) =
            (BoundPrincipal::ids_of(&requester.identity.principal), self.granted(key));
        let ids: Vec<&str> =
            ids.iter().map(String::as_str).filter(|id| granted.contains(id)).collect();
        let decide = || store.access.decide(requester, &action, &key.target, &keys);
        if ids.is_empty() || !matches!(decide(), AccessDecision::ImplicitDeny(_)) {
            return (key.target.clone(), keys);
        }
        let grants = CompiledPolicy::stored(
            "grants",
            &policy::policy_for_grants(&action, &ids),
            PolicyKind::Key,
        );
        let target =
            PolicyTarget { policy: Some(Arc::new(grants)), ..PolicyTarget::clone(&key.target) };
        (Arc::new(target), keys)
    }

    /// The ids of all principals that a grant allows this.
    fn granted<'k>(&self, key: &'k KmsKey) -> Vec<&'k str> {
        if let GrantContext::Retirement(id) = self.detail {
            return key.grants.get(id).into_iter().flat_map(KeyGrant::retirers).collect();
        }
        let is_within = |grant: &&KeyGrant| match &self.detail {
            GrantContext::None | GrantContext::Retirement(_) => true,
            GrantContext::Context(context) => grant.constraint.admits(context),
            GrantContext::NewGrant(operations, constraint) => {
                operations.iter().all(|operation| grant.operations.contains(operation.name()))
                    && grant.constraint.covers(constraint)
            }
        };
        let grants = key.grants.values().filter(|grant| grant.operations.contains(self.operation));
        grants.filter(is_within).map(|grant| grant.grantee.id.as_str()).collect()
    }

    fn condition_keys(
        &self,
        store: &KeyStore,
        requester: &Requester,
        key: &KmsKey,
    ) -> ConditionKeys {
        let mut keys = with_common_keys(self.keys.clone(), requester);
        for alias in store.aliases(key) {
            keys.add("kms:ResourceAliases", alias);
        }
        let context = match &self.detail {
            GrantContext::Context(context) => {
                keys.add("kms:EncryptionAlgorithm", "SYMMETRIC_DEFAULT");
                *context
            }
            GrantContext::NewGrant(_, ContextConstraint::Subset(pairs)) => {
                keys.add("kms:GrantConstraintType", "EncryptionContextSubset");
                pairs
            }
            GrantContext::NewGrant(_, ContextConstraint::Equals(pairs)) => {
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
pub(crate) fn with_common_keys(mut keys: ConditionKeys, requester: &Requester) -> ConditionKeys {
    if let Some(account) = requester.account() {
        keys.add("kms:CallerAccount", account);
    }
    keys.with("kms:KeySpec", "SYMMETRIC_DEFAULT")
        .with("kms:KeyUsage", "ENCRYPT_DECRYPT")
        .with("kms:KeyOrigin", "AWS_KMS")
        .with("kms:MultiRegion", "false")
}
