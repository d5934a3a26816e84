//! A compiled statement, and whether it applies to a request.

use api_policy::{Effect, PolicyElement};
use serde_json::{Value, json};

use crate::condition::CompiledCondition;
use crate::context::EvaluationContext;
use crate::pattern::{PatternComparison, PolicyPattern, PolicyVariables, has_prefix};
use crate::principal::{PrincipalMatch, PrincipalSelector, RequestPrincipal};
use crate::validation::{BAD_VALUE, MalformedPolicy, PolicyKind, check_elements};

/// The prefix of actions that see or change the cluster, or other accounts.
const CLUSTER_PREFIX: &str = "millrace:";
/// The one action with that prefix that stays within the caller's account.
const OVERVIEW: &str = "millrace:GetOverview";

/// An absent element matches everything.
#[derive(Debug)]
pub(crate) struct CompiledStatement {
    pub(crate) sid: Option<String>,
    pub(crate) effect: Effect,
    principals: Option<PolicyElement<PrincipalSelector>>,
    actions: Option<PolicyElement<PolicyPattern>>,
    resources: Option<PolicyElement<PolicyPattern>>,
    conditions: Vec<CompiledCondition>,
}

impl CompiledStatement {
    pub(crate) fn compile(
        mut parsed: api_policy::ParsedStatement,
        kind: PolicyKind,
        variables: PolicyVariables,
    ) -> Result<CompiledStatement, MalformedPolicy> {
        // These incomplete statements are accepted, but grant nothing.
        match (kind, parsed.effect) {
            (PolicyKind::Key, Effect::Allow) => default_to_empty(&mut parsed.resources),
            (PolicyKind::Resource, Effect::Allow) => default_to_empty(&mut parsed.principals),
            _ => {}
        }
        let principals = parsed.principals.map(|PolicyElement { negated, values }| {
            let compile = |one| {
                PrincipalSelector::compile(one).ok_or_else(|| MalformedPolicy::principal(one, kind))
            };
            let compiled: Result<_, _> = values.iter().map(compile).collect();
            compiled.map(|values| PolicyElement { negated, values })
        });
        let conditions =
            parsed.conditions.iter().map(|one| CompiledCondition::compile(one, variables));
        let conditions: Option<_> = conditions.collect();
        Ok(CompiledStatement {
            sid: parsed.sid,
            effect: parsed.effect,
            principals: principals.transpose()?,
            actions: Some(actions(parsed.actions)),
            resources: parsed.resources.map(|all| patterns(all, PatternComparison::Arn, variables)),
            conditions: conditions.ok_or_else(|| MalformedPolicy::new(BAD_VALUE))?,
        })
    }

    /// Compiles a statement that may be malformed. Returns `None` for a malformed `Allow`.
    pub(crate) fn stored(
        json: &Value,
        kind: PolicyKind,
        variables: PolicyVariables,
    ) -> Option<CompiledStatement> {
        let is_allow = |effect: &str| effect.eq_ignore_ascii_case("Allow");
        let may_deny = !json["Effect"].as_str().is_some_and(is_allow);
        api_policy::ParsedStatement::parse(json)
            .filter(|parsed| check_elements(parsed, kind).is_ok())
            .and_then(|parsed| CompiledStatement::compile(parsed, kind, variables).ok())
            .or_else(|| may_deny.then(|| CompiledStatement::denying_actions_of(json)))
    }

    /// Denies a malformed statement's actions to everyone, or all actions if they are unreadable.
    fn denying_actions_of(json: &Value) -> CompiledStatement {
        let reduced = json!({"Effect": "Deny", "Action": json["Action"]});
        CompiledStatement {
            sid: json["Sid"].as_str().map(str::to_owned),
            effect: Effect::Deny,
            principals: None,
            actions: api_policy::ParsedStatement::parse(&reduced)
                .map(|parsed| actions(parsed.actions)),
            resources: None,
            conditions: Vec::new(),
        }
    }

    /// How the statement names the caller, if it applies to the request.
    pub(crate) fn applies(
        &self,
        caller: &RequestPrincipal<'_>,
        action: &str,
        resource: &str,
        context: &EvaluationContext<'_>,
    ) -> Option<PrincipalMatch> {
        let covers = |element: &Option<PolicyElement<PolicyPattern>>, value| {
            element.as_ref().is_none_or(|PolicyElement { negated, values }| {
                *negated != values.iter().any(|pattern| pattern.matches(value, context))
            })
        };
        let covers_action = if self.effect == Effect::Allow && is_cluster_wide(action) {
            self.names_cluster_action(action, context)
        } else {
            covers(&self.actions, action)
        };
        covers_action.then_some(())?;
        let named = match &self.principals {
            Some(principals) => {
                context.charge_steps(principals.values.len());
                caller.among(principals, self.effect)?
            }
            None => PrincipalMatch::Directly,
        };
        covers(&self.resources, resource).then_some(())?;
        // All conditions are tested, so that an explanation lists every missing key.
        let failed =
            self.conditions.iter().filter(|one| !one.is_satisfied(self.effect, context)).count();
        (failed == 0).then_some(named)
    }

    /// A policy that was written for AWS must not grant such an action with `*` or `NotAction`.
    fn names_cluster_action(&self, action: &str, context: &EvaluationContext<'_>) -> bool {
        let names =
            |one: &PolicyPattern| one.starts_with(CLUSTER_PREFIX) && one.matches(action, context);
        self.actions.as_ref().is_some_and(|all| !all.negated && all.values.iter().any(names))
    }
}

fn is_cluster_wide(action: &str) -> bool {
    has_prefix(action.as_bytes(), CLUSTER_PREFIX) && !action.eq_ignore_ascii_case(OVERVIEW)
}

fn default_to_empty<T>(element: &mut Option<PolicyElement<T>>) {
    element.get_or_insert(PolicyElement { negated: false, values: Vec::new() });
}

fn actions(element: PolicyElement<String>) -> PolicyElement<PolicyPattern> {
    patterns(element, PatternComparison::Action, PolicyVariables::Literal)
}

fn patterns(
    element: PolicyElement<String>,
    comparison: PatternComparison,
    variables: PolicyVariables,
) -> PolicyElement<PolicyPattern> {
    let compile = |text: &String| PolicyPattern::new(text, comparison, variables);
    PolicyElement { negated: element.negated, values: element.values.iter().map(compile).collect() }
}
