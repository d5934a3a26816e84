//! Combines the policies of a caller and a resource, as in IAM's "Policy evaluation logic".

use std::borrow::Cow;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::sync::Arc;

use api_arn::Arn;
use api_policy::Effect;

use crate::context::{EvaluationContext, KeyName};
use crate::identity::CallerIdentity;
use crate::policy::{CompiledPolicy, StatementLocation};
use crate::principal::{Principal, PrincipalMatch, RequestPrincipal};
use crate::validation::PolicyKind;

/// What a caller wants to do.
#[derive(Clone, Copy)]
pub struct AccessRequest<'a> {
    /// Such as `sqs:SendMessage`. Case is ignored.
    pub action: &'a str,
    /// An ARN or `*`. It counts as the caller's if it has no account, or the account `aws`. The
    /// ARNs of S3 have none, so `context` names their owner as `aws:ResourceAccount`.
    pub resource: &'a str,
    /// The resource's policy.
    pub resource_policy: Option<&'a CompiledPolicy>,
    /// Returns the values of a condition key, which it gets in lower case. An absent key has none.
    pub context: &'a dyn Fn(&str) -> Vec<String>,
}

/// The answer to a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[must_use]
pub enum AccessDecision {
    /// The request may proceed.
    Allowed,
    /// A `Deny` in such a policy matches.
    ExplicitDeny(PolicySource),
    /// Such a policy would have to allow the request, and none does.
    ImplicitDeny(PolicySource),
    /// The evaluation reached its bound.
    TooComplex,
}

/// The part that a policy has in a decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PolicySource {
    /// A policy of the user, its groups or the role.
    Identity,
    /// The permissions boundary.
    Boundary,
    /// A session policy.
    Session,
    /// The policy of the resource, which may be a key.
    Resource,
    /// The trust policy of the role that is being assumed.
    Trust,
}

impl AccessDecision {
    /// Whether the request may proceed.
    pub fn is_allowed(&self) -> bool {
        *self == AccessDecision::Allowed
    }

    /// Whether nothing else, such as a KMS grant, may allow the request. That includes an
    /// unfinished evaluation, which may have missed a `Deny`.
    pub fn is_explicit_deny(&self) -> bool {
        matches!(self, AccessDecision::ExplicitDeny(_) | AccessDecision::TooComplex)
    }

    /// The end of AWS's error message, such as `with an explicit deny in a session policy`.
    pub fn reason(&self, action: &str) -> String {
        let name = |source| match source {
            PolicySource::Identity => "identity-based policy",
            PolicySource::Boundary => "permissions boundary",
            PolicySource::Session => "session policy",
            PolicySource::Resource => "resource-based policy",
            PolicySource::Trust => "role trust policy",
        };
        match *self {
            AccessDecision::Allowed => format!("because the {action} action is allowed"),
            AccessDecision::ExplicitDeny(source) => {
                let article = if source == PolicySource::Identity { "an" } else { "a" };
                format!("with an explicit deny in {article} {}", name(source))
            }
            AccessDecision::ImplicitDeny(source) => {
                format!("because no {} allows the {action} action", name(source))
            }
            AccessDecision::TooComplex => {
                "because the policies are too complex to evaluate".to_owned()
            }
        }
    }
}

/// A decision with its grounds.
#[derive(Debug)]
pub struct DecisionExplanation<'a> {
    /// What [`evaluate`] returns.
    pub decision: AccessDecision,
    /// The matching statements that have the decision's effect. An implicit deny has none.
    pub statements: Vec<MatchedStatement<'a>>,
    /// Condition keys that a relevant statement uses, and that have no value.
    pub missing_keys: BTreeSet<String>,
    /// Whether the permissions boundary allows the request, if there is one.
    pub boundary_allows: Option<bool>,
    /// The work that the decision took. A step is about one compared byte.
    pub steps: usize,
}

/// A statement that applies to a request.
#[derive(Clone, Copy, Debug)]
pub struct MatchedStatement<'a> {
    /// The name of its policy.
    pub policy: &'a str,
    /// The part that its policy has.
    pub source: PolicySource,
    /// Its label.
    pub sid: Option<&'a str>,
    /// Its place in the policy.
    pub location: StatementLocation,
    effect: Effect,
}

/// Decides a request.
pub fn evaluate(identity: &CallerIdentity, request: &AccessRequest<'_>) -> AccessDecision {
    let lookup = |key: &KeyName| values(identity, request, &key.lower_case);
    decide(identity, request, &EvaluationContext::new(&lookup), |_| {})
}

/// Decides a request, and reports why.
pub fn explain<'a>(
    identity: &'a CallerIdentity,
    request: &AccessRequest<'a>,
) -> DecisionExplanation<'a> {
    let missing_keys = RefCell::new(BTreeSet::new());
    let lookup = |key: &KeyName| {
        let values = values(identity, request, &key.lower_case);
        if values.is_empty() {
            missing_keys.borrow_mut().insert(key.written.clone());
        }
        values
    };
    let (context, mut statements) = (EvaluationContext::new(&lookup), Vec::new());
    let decision = decide(identity, request, &context, |one| statements.push(one));
    let in_boundary = |effect| {
        statements.iter().any(|one| one.source == PolicySource::Boundary && one.effect == effect)
    };
    let boundary_allows = in_boundary(Effect::Allow) && !in_boundary(Effect::Deny);
    statements.retain(|one| match decision {
        AccessDecision::Allowed => true,
        AccessDecision::ExplicitDeny(_) => one.effect == Effect::Deny,
        AccessDecision::ImplicitDeny(_) | AccessDecision::TooComplex => false,
    });
    DecisionExplanation {
        decision,
        statements,
        missing_keys: missing_keys.take(),
        boundary_allows: identity.boundary.is_some().then_some(boundary_allows),
        steps: context.steps(),
    }
}

/// The account that the resource belongs to.
fn owner<'a>(identity: &'a CallerIdentity, request: &AccessRequest<'a>) -> Option<Cow<'a, str>> {
    let named: Option<Cow<'a, str>> = match Arn::parse(request.resource) {
        Some(arn) if !matches!(arn.account, "" | "aws") => Some(arn.account.into()),
        Some(arn) if arn.service == "s3" => {
            (request.context)("aws:resourceaccount").pop().map(Cow::Owned)
        }
        _ => None,
    };
    named.or_else(|| identity.principal.account().map(Cow::Borrowed))
}

fn values(identity: &CallerIdentity, request: &AccessRequest<'_>, key: &str) -> Vec<String> {
    let own = identity.keys.get(key);
    if !own.is_empty() {
        return own;
    }
    let derived = match key {
        "aws:resourceaccount" => owner(identity, request).map(Cow::into_owned),
        _ => identity.principal.key(key),
    };
    // A simulated caller may lack a name or an id.
    derived
        .filter(|value| !value.is_empty())
        .map_or_else(|| (request.context)(key), |value| vec![value])
}

fn decide<'a>(
    identity: &'a CallerIdentity,
    request: &AccessRequest<'a>,
    context: &EvaluationContext<'_>,
    mut report: impl FnMut(MatchedStatement<'a>),
) -> AccessDecision {
    let principal = &identity.principal;
    let caller = RequestPrincipal {
        principal,
        has_boundary: identity.boundary.is_some(),
        is_local: principal.account() == owner(identity, request).as_deref(),
    };
    let mut denied_by = None;
    // Notes a policy's `Deny`, and returns how closely its `Allow` names the caller.
    let mut scan = |policy: &'a CompiledPolicy, source| {
        let mut closest = None;
        for (statement, location) in &policy.statements {
            let named = statement.applies(&caller, request.action, request.resource, context);
            match statement.effect {
                _ if named.is_none() => continue,
                Effect::Allow => closest = closest.max(named),
                Effect::Deny => denied_by = denied_by.or(Some(source)),
            }
            report(MatchedStatement {
                policy: &policy.name,
                source,
                sid: statement.sid.as_deref(),
                location: *location,
                effect: statement.effect,
            });
        }
        closest
    };
    // Every policy is scanned, because a later one may deny.
    let mut allow = |policies: &'a [Arc<CompiledPolicy>], source| {
        policies.iter().filter_map(|policy| scan(policy, source)).count() > 0
    };
    let kind = request.resource_policy.map(|policy| policy.kind);
    let grants = Grants {
        identity: allow(&identity.policies, PolicySource::Identity) || principal.has_root_rights(),
        boundary: allow(identity.boundary.as_slice(), PolicySource::Boundary)
            || !caller.has_boundary,
        session: match &identity.session_policies {
            Some(policies) => allow(policies, PolicySource::Session),
            None => !matches!(principal, Principal::FederatedUser { .. }),
        },
        resource: request.resource_policy.and_then(|policy| scan(policy, source_of(kind))),
    };
    match denied_by {
        _ if context.is_exhausted() => AccessDecision::TooComplex,
        Some(source) => AccessDecision::ExplicitDeny(source),
        None => grants
            .first_without_allow(&caller, kind)
            .map_or(AccessDecision::Allowed, AccessDecision::ImplicitDeny),
    }
}

fn source_of(resource_policy: Option<PolicyKind>) -> PolicySource {
    match resource_policy {
        Some(PolicyKind::Trust) => PolicySource::Trust,
        _ => PolicySource::Resource,
    }
}

/// Which policies allow a request. An absent boundary or session policy allows everything.
struct Grants {
    identity: bool,
    boundary: bool,
    session: bool,
    resource: Option<PrincipalMatch>,
}

impl Grants {
    /// The first policy that must allow the request and does not. `kind` is of the resource's.
    fn first_without_allow(
        &self,
        caller: &RequestPrincipal<'_>,
        kind: Option<PolicyKind>,
    ) -> Option<PolicySource> {
        let unless = |allows: bool, source| (!allows).then_some(source);
        let resource = unless(self.resource.is_some(), source_of(kind));
        let limits = unless(self.boundary, PolicySource::Boundary)
            .or(unless(self.session, PolicySource::Session));
        let own = unless(self.identity, PolicySource::Identity).or(limits);
        match self.resource {
            _ if caller.principal.account().is_none() => resource,
            None if matches!(kind, Some(PolicyKind::Trust | PolicyKind::Key)) => resource,
            _ if !caller.is_local => resource.or(own),
            Some(PrincipalMatch::Directly) => None,
            Some(PrincipalMatch::ByIssuer) => limits,
            Some(PrincipalMatch::ByAccount) | None => own,
        }
    }
}
