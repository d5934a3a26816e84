//! Access control: the enforcement mode, cached credentials, policy checks and the audit trail.
//!
//! `service/authenticate.rs` and `service/authorize.rs` apply this module to requests. Workers that
//! act as a service principal call [`AccessControl::check`] themselves. The policy language is in
//! `api-policy-engine`.

use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

pub use api_policy_engine::{
    AccessDecision, CallerIdentity, CompiledPolicy, ConditionKeys, PolicyKind, Principal,
};
use http::request::Parts;
use ipnet::IpNet;
use node_journal::Journal;
use raft::env::Env;
use serde::Deserialize;

pub(crate) mod audit;
mod audit_log;
mod context;
pub(crate) mod credentials;
mod reads;

use audit::{AuditEvent, AuditTrail, DenialReason};
pub use audit_log::AuditLog;
pub(crate) use context::RequestOrigin;
pub use context::{PolicyTarget, Requester, request_tags, tag_keys};
use credentials::CredentialsCache;
pub use credentials::{AccessKeyCredentials, CredentialsKind, RootKeys};
pub use reads::CatalogReads;

/// How strictly a node checks signatures and policies.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum AccessMode {
    /// Checks nothing. Keys that IAM or STS issued still identify their caller.
    Off,
    /// Records the requests that `Enforce` would reject, but serves them.
    Audit,
    /// Rejects callers that are not authenticated or not authorized.
    #[default]
    Enforce,
}

impl FromStr for AccessMode {
    type Err = &'static str;

    fn from_str(name: &str) -> Result<AccessMode, &'static str> {
        match name {
            "off" => Ok(AccessMode::Off),
            "audit" => Ok(AccessMode::Audit),
            "enforce" => Ok(AccessMode::Enforce),
            _ => Err("expected off, audit or enforce"),
        }
    }
}

/// A node's settings for access control.
#[derive(Clone, Debug, Default)]
pub struct AccessConfig {
    pub mode: AccessMode,
    /// The keys of the root of account 000000000000.
    pub root: Arc<RootKeys>,
    /// The proxies whose headers decide `aws:SourceIp` and `aws:SecureTransport`.
    pub trusted_proxies: Vec<IpNet>,
    /// A file that receives denials and management calls, in addition to the journal.
    pub audit_log: Option<AuditLog>,
    /// The regions in which resources can be created. An empty list allows every region.
    pub regions: Vec<String>,
}

/// A node's access settings, with its credentials cache and its audit trail.
pub struct AccessControl {
    mode: AccessMode,
    env: Env,
    pub(crate) trusted_proxies: Vec<IpNet>,
    pub(crate) regions: Vec<String>,
    pub(crate) root: Arc<RootKeys>,
    pub(crate) credentials: CredentialsCache,
    pub(crate) trail: AuditTrail,
}

impl AccessControl {
    pub fn new(config: &AccessConfig, env: &Env, journal: Journal) -> AccessControl {
        AccessControl {
            mode: config.mode,
            env: env.clone(),
            trusted_proxies: config.trusted_proxies.clone(),
            regions: config.regions.clone(),
            root: config.root.clone(),
            credentials: CredentialsCache::default(),
            trail: AuditTrail::new(config, env.clone(), journal),
        }
    }

    #[inline]
    pub fn mode(&self) -> AccessMode {
        self.mode
    }

    /// Evaluates the policies, whatever the mode is. `keys` are the operation's own condition keys.
    ///
    /// A request can name a resource outside the region that it is signed for. The policies must
    /// then allow it in both regions, so that no service lets it evade `aws:RequestedRegion`.
    pub fn decide(
        &self,
        who: &Requester,
        action: &str,
        target: &PolicyTarget,
        keys: &ConditionKeys,
    ) -> AccessDecision {
        let decide_in = |region: &str| {
            let context = |key: &str| {
                let global = context::global_key(key, who, target, region, &*self.env.clock);
                global.map_or_else(|| keys.get(key), |value| vec![value])
            };
            let request = api_policy_engine::AccessRequest {
                action,
                resource: &target.arn,
                resource_policy: target.policy.as_deref(),
                context: &context,
            };
            api_policy_engine::evaluate(&who.identity, &request)
        };
        let decision = decide_in(&who.origin.region);
        let is_elsewhere = !target.region.is_empty() && target.region != who.origin.region;
        if is_elsewhere && decision.is_allowed() { decide_in(&target.region) } else { decision }
    }

    /// Checks a permission, and records a denial.
    ///
    /// # Errors
    /// If the policies deny the action and the mode is [`AccessMode::Enforce`].
    pub fn check(
        &self,
        who: &Requester,
        action: &str,
        target: &PolicyTarget,
        keys: &ConditionKeys,
    ) -> Result<(), AccessDenial> {
        let Some(denied) = self.denial(who, action, target, keys) else {
            return Ok(());
        };
        let (service, operation) = action.split_once(':').unwrap_or_default();
        let event = AuditEvent {
            service,
            operation,
            requester: who,
            access_key_id: None,
            request_id: None,
            resource: &target.arn,
        };
        self.trail.record_denial(&event, DenialReason::Policy, "AccessDenied", &denied.0);
        self.enforce(denied)
    }

    /// Returns the denial if the policies deny an action and the mode is not off. Records nothing.
    pub fn denial(
        &self,
        who: &Requester,
        action: &str,
        target: &PolicyTarget,
        keys: &ConditionKeys,
    ) -> Option<AccessDenial> {
        let decision =
            (self.mode != AccessMode::Off).then(|| self.decide(who, action, target, keys))?;
        (!decision.is_allowed())
            .then(|| AccessDenial::new(who, action, &target.arn, &decision.reason(action)))
    }

    /// Records the denial of a request that is not an API call and has no valid token in its URL.
    pub fn record_invalid_token(&self, service: &str, operation: &str, head: &Parts) {
        if self.mode != AccessMode::Enforce {
            return;
        }
        let requester = &Requester {
            identity: Arc::new(CallerIdentity::new(Principal::Anonymous)),
            kind: CredentialsKind::LongTerm,
            has_known_key: false,
            origin: RequestOrigin::of(head, "", &self.trusted_proxies),
        };
        let event = AuditEvent {
            service,
            operation,
            requester,
            access_key_id: None,
            request_id: None,
            resource: "",
        };
        let message = "The token in the URL is invalid or has expired.";
        self.trail.record_denial(&event, DenialReason::Signature, "AccessDenied", message);
    }

    /// Fails with `error` if the mode is [`AccessMode::Enforce`].
    pub(crate) fn enforce<E>(&self, error: E) -> Result<(), E> {
        match self.mode {
            AccessMode::Enforce => Err(error),
            AccessMode::Audit | AccessMode::Off => Ok(()),
        }
    }
}

/// A denied action. It displays as the error message that AWS would send.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AccessDenial(String);

impl AccessDenial {
    pub(crate) fn new(who: &Requester, action: &str, resource: &str, reason: &str) -> AccessDenial {
        let user = who.identity.principal.arn();
        AccessDenial(format!(
            "User: {user} is not authorized to perform: {action} on resource: {resource} {reason}"
        ))
    }
}

impl fmt::Display for AccessDenial {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}
