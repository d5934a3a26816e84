//! A caller with its policies.

use std::sync::Arc;

use crate::context::ConditionKeys;
use crate::policy::CompiledPolicy;
use crate::principal::Principal;

/// Everything about a caller that a decision depends on.
#[derive(Clone, Debug)]
pub struct CallerIdentity {
    /// The caller.
    pub principal: Principal,
    /// Its inline and managed policies, and those of its groups.
    pub policies: Vec<Arc<CompiledPolicy>>,
    /// Its permissions boundary.
    pub boundary: Option<Arc<CompiledPolicy>>,
    /// If present, one of these must also allow a request. A federated user always needs one.
    pub session_policies: Option<Vec<Arc<CompiledPolicy>>>,
    /// Such as `aws:PrincipalTag/team`. They take precedence over all other condition keys.
    pub keys: ConditionKeys,
}

impl CallerIdentity {
    /// A caller without policies.
    pub fn new(principal: Principal) -> CallerIdentity {
        CallerIdentity {
            principal,
            policies: Vec::new(),
            boundary: None,
            session_policies: None,
            keys: ConditionKeys::default(),
        }
    }
}
