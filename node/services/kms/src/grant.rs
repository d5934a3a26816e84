//! A grant lets one principal use a key for some operations, without a change of the key policy.

use std::collections::BTreeSet;

use api_kms::{EncryptionContext, GrantConstraints};
use api_wire::arn::Arn;
use api_wire::types::AccountId;
use node_core::access::Principal;
use node_identity::{AccountDirectory, EntityKind};
use raft::machine::catalog::Catalog;
use serde::{Deserialize, Serialize};

/// A grant. It is stored as JSON, so the names of the fields are on disk.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct KeyGrant {
    pub(crate) name: Option<String>,
    pub(crate) grantee: BoundPrincipal,
    pub(crate) retiring: Option<BoundPrincipal>,
    pub(crate) issuing_account: String,
    pub(crate) operations: BTreeSet<String>,
    pub(crate) constraint: ContextConstraint,
    pub(crate) created_ms: u64,
}

impl KeyGrant {
    /// The ids of the principals that may retire it.
    pub(crate) fn retirers(&self) -> impl Iterator<Item = &str> {
        let grantee = self.operations.contains("RetireGrant").then_some(&self.grantee);
        let named = self.retiring.iter().chain(grantee).map(|bound| bound.id.as_str());
        named.chain([self.issuing_account.as_str()])
    }
}

/// A principal, bound to the user or role that had its name when the grant was created.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct BoundPrincipal {
    pub(crate) arn: String,
    /// An account id or a unique id, as a policy's `Principal` may have it.
    pub(crate) id: String,
}

impl BoundPrincipal {
    /// The account, user, role or role session with this ARN, if it exists.
    pub(crate) fn find(catalog: &Catalog, text: &str) -> Option<BoundPrincipal> {
        let arn = Arn::parse(text).filter(|arn| AccountId::parse(arn.account).is_some())?;
        let directory = AccountDirectory::new(catalog, arn.account);
        let id = match (arn.service, arn.resource.split_once('/')) {
            ("iam", None) if arn.resource == "root" => arn.account.to_owned(),
            ("iam", Some(("user", _))) => directory.by_arn(EntityKind::User, text)?.id().to_owned(),
            ("iam", Some(("role", _))) => directory.by_arn(EntityKind::Role, text)?.id().to_owned(),
            ("sts", Some(("assumed-role", names))) => {
                let (role, session) = names.split_once('/')?;
                format!("{}:{session}", directory.find(EntityKind::Role, role)?.id())
            }
            _ => return None,
        };
        Some(BoundPrincipal { arn: text.to_owned(), id })
    }

    /// The ARN, or the id once the principal is deleted.
    pub(crate) fn shown(&self, catalog: &Catalog) -> String {
        let current = BoundPrincipal::find(catalog, &self.arn).filter(|current| current == self);
        current.map_or_else(|| self.id.clone(), |current| current.arn)
    }

    /// The ids under which grants can name a caller.
    pub(crate) fn ids_of(principal: &Principal) -> Vec<String> {
        let mut ids = vec![principal.user_id()];
        ids.extend(principal.account().map(str::to_owned));
        if let Principal::RoleSession { role_id, .. } = principal {
            ids.push(role_id.clone());
        }
        ids
    }
}

/// What a grant demands of the encryption context. Names ignore case, and values do not.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) enum ContextConstraint {
    None,
    Subset(EncryptionContext),
    Equals(EncryptionContext),
}

impl ContextConstraint {
    pub(crate) fn of(given: Option<&GrantConstraints>) -> ContextConstraint {
        match given.map(|c| (&c.encryption_context_equals, &c.encryption_context_subset)) {
            Some((Some(pairs), _)) => ContextConstraint::Equals(pairs.clone()),
            Some((_, Some(pairs))) => ContextConstraint::Subset(pairs.clone()),
            _ => ContextConstraint::None,
        }
    }

    pub(crate) fn shown(&self) -> Option<GrantConstraints> {
        let mut shown = GrantConstraints::default();
        match self.clone() {
            ContextConstraint::None => return None,
            ContextConstraint::Subset(pairs) => shown.encryption_context_subset = Some(pairs),
            ContextConstraint::Equals(pairs) => shown.encryption_context_equals = Some(pairs),
        }
        Some(shown)
    }

    pub(crate) fn admits(&self, context: &EncryptionContext) -> bool {
        match self {
            ContextConstraint::None => true,
            ContextConstraint::Subset(pairs) => contains(context, pairs),
            ContextConstraint::Equals(pairs) => {
                contains(context, pairs) && contains(pairs, context)
            }
        }
    }

    /// Whether it admits every context that `narrower` admits.
    pub(crate) fn covers(&self, narrower: &ContextConstraint) -> bool {
        match (self, narrower) {
            (_, ContextConstraint::Equals(pairs)) => self.admits(pairs),
            (ContextConstraint::Equals(_), _) => false,
            (_, ContextConstraint::Subset(pairs)) => self.admits(pairs),
            (_, ContextConstraint::None) => self.admits(&EncryptionContext::new()),
        }
    }
}

fn contains(all: &EncryptionContext, some: &EncryptionContext) -> bool {
    some.iter().all(|(name, value)| {
        all.iter().any(|own| own.1 == value && own.0.eq_ignore_ascii_case(name))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_constraint_covers_exactly_those_that_admit_no_more() {
        let context = |names: &str| -> EncryptionContext {
            names.chars().map(|c| (c.into(), "v".into())).collect()
        };
        let contexts = ["", "a", "b", "ab", "c", "ac", "bc", "abc"].map(context);
        let mut all = vec![ContextConstraint::None];
        for pairs in &contexts[..4] {
            all.extend([
                ContextConstraint::Subset(pairs.clone()),
                ContextConstraint::Equals(pairs.clone()),
            ]);
        }
        for wide in &all {
            for narrow in &all {
                let expected = contexts.iter().all(|c| wide.admits(c) || !narrow.admits(c));
                assert_eq!(wide.covers(narrow), expected);
            }
        }
    }
}
