//! Resolves a function's name to a version. A record is parsed once after each change.

use std::sync::Arc;

use api_wire::error::{ApiError, service_unavailable};
use node_core::access::PolicyTarget;
use node_core::routing::catalog::ResourceView;
use node_core::service::Backend;

pub(crate) mod layer;
mod name;
mod record;

pub(crate) use name::FunctionName;
pub(crate) use record::*;

/// The version that serves an invocation.
#[derive(Clone)]
pub(crate) struct ResolvedFunction {
    pub(crate) name: FunctionName,
    pub(crate) function: Arc<ResourceView<FunctionRecord>>,
    pub(crate) version: Arc<StoredVersion>,
}

/// Looks in the local catalog. An alias with two versions draws one of them.
pub(crate) fn resolve(backend: &Backend, name: &FunctionName) -> Option<ResolvedFunction> {
    let function = backend.catalog.local_resource::<FunctionRecord>(&name.key)?;
    let mut qualifier = name.qualifier_or_latest();
    if let Some(alias) = function.aliases.get(qualifier)
        && let Some((second, weight)) = &alias.weighted
        && ((backend.env.random.next_u64() % 1_000_000) as f64) < weight * 1e6
    {
        qualifier = second;
    }
    let version = function.version(qualifier)?.clone();
    Some(ResolvedFunction { name: name.clone(), function, version })
}

/// Like [`resolve`], but catches up with the catalog before it reports a function as missing.
pub(crate) async fn find(
    backend: &Backend,
    name: &FunctionName,
) -> Result<ResolvedFunction, ApiError> {
    if let Some(resolved) = resolve(backend, name) {
        return Ok(resolved);
    }
    let caught_up = backend.catalog.catch_up(backend.limits.timeout).await;
    caught_up.map_err(|_| service_unavailable())?;
    resolve(backend, name).ok_or_else(|| name.not_found())
}

/// The function's tags, and the policy of exactly this qualifier.
pub(crate) fn target(backend: &Backend, name: &FunctionName) -> Option<Arc<PolicyTarget>> {
    let function = backend.catalog.local_resource::<FunctionRecord>(&name.key)?;
    let compile =
        |policy: &str| Arc::new(PolicyTarget::new(name.arn(), policy, &function.record.tags));
    let policy = function.policies.get(name.qualifier_or_latest());
    // The function's own statements name the unqualified ARN.
    Some(match policy.filter(|_| name.qualifier.as_deref() != Some(LATEST)) {
        Some(policy) => policy.compiled.get_or_init(|| compile(&policy.document())).clone(),
        None => compile(""),
    })
}

impl FunctionName {
    pub(crate) fn qualifier_or_latest(&self) -> &str {
        self.qualifier.as_deref().unwrap_or(LATEST)
    }
}

impl ResolvedFunction {
    pub(crate) fn version_arn(&self) -> String {
        self.name.at(&self.version.name).arn()
    }

    pub(crate) fn log_group(&self) -> String {
        self.version.config.log_group_of(&self.name.key.name)
    }

    /// The settings of the invoked qualifier, or else those of its version.
    pub(crate) fn event_config(&self) -> EventConfig {
        let qualifiers = [self.name.qualifier_or_latest(), &self.version.name];
        let found = qualifiers.iter().find_map(|name| self.function.event_configs.get(*name));
        found.cloned().unwrap_or_default()
    }
}
