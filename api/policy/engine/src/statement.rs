//! A compiled statement, and whether it applies to a request.

use api_policy::{Effect, Element};
use serde_json::{Value, json};

use crate::condition::Condition;
use crate::context::Context;
use crate::pattern::{Comparison, Pattern, Variables, has_prefix};
use crate::principal::{Caller, Named, Selector};
use crate::validation::{BAD_VALUE, Malformed, PolicyKind, check_elements};

/// The prefix of actions that see or change the cluster, or other accounts.
const CLUSTER_PREFIX: &str = "millrace:";
/// The one action with that prefix that stays within the caller's account.
const OVERVIEW: &str = "millrace:GetOverview";

/// An absent element matches everything.
#[derive(Debug)]
pub(crate) struct Statement {
    pub(crate) sid: Option<String>,
    pub(crate) effect: Effect,
    principals: Option<Element<Selector>>,
    actions: Option<Element<Pattern>>,
    resources: Option<Element<Pattern>>,
    conditions: Vec<Condition>,
}

impl Statement {
    pub(crate) fn compile(
        mut parsed: api_policy::Statement,
        kind: PolicyKind,
        variables: Variables,
    ) -> Result<Statement, Malformed> {
        // These incomplete statements are accepted, but grant nothing.
        match (kind, parsed.effect) {
            (PolicyKind::Key, Effect::Allow) => default_to_nothing(&mut parsed.resources),
            (PolicyKind::Resource, Effect::Allow) => default_to_nothing(&mut parsed.principals),
            _ => {}
        }
        let principals = parsed.principals.map(|Element { negated, values }| {
            let compile =
                |one| Selector::compile(one).ok_or_else(|| Malformed::principal(one, kind));
            let compiled: Result<_, _> = values.iter().map(compile).collect();
            compiled.map(|values| Element { negated, values })
        });
        let conditions = parsed.conditions.iter().map(|one| Condition::compile(one, variables));
        let conditions: Option<_> = conditions.collect();
        Ok(Statement {
            sid: parsed.sid,
            effect: parsed.effect,
            principals: principals.transpose()?,
            actions: Some(actions(parsed.actions)),
            resources: parsed.resources.map(|all| patterns(all, Comparison::Arn, variables)),
            conditions: conditions.ok_or_else(|| Malformed::new(BAD_VALUE))?,
        })
    }

    /// Compiles a statement that may be malformed. Returns `None` for a malformed `Allow`.
    pub(crate) fn stored(
        json: &Value,
        kind: PolicyKind,
        variables: Variables,
    ) -> Option<Statement> {
        let is_allow = |effect: &str| effect.eq_ignore_ascii_case("Allow");
        let may_deny = !json["Effect"].as_str().is_some_and(is_allow);
        api_policy::Statement::parse(json)
            .filter(|parsed| check_elements(parsed, kind).is_ok())
            .and_then(|parsed| Statement::compile(parsed, kind, variables).ok())
            .or_else(|| may_deny.then(|| Statement::denying_actions_of(json)))
    }

    /// Denies a malformed statement's actions to everyone, or all actions if they are unreadable.
    fn denying_actions_of(json: &Value) -> Statement {
        let reduced = json!({"Effect": "Deny", "Action": json["Action"]});
        Statement {
            sid: json["Sid"].as_str().map(str::to_owned),
            effect: Effect::Deny,
            principals: None,
            actions: api_policy::Statement::parse(&reduced).map(|parsed| actions(parsed.actions)),
            resources: None,
            conditions: Vec::new(),
        }
    }

    /// How the statement names the caller, if it applies to the request.
    pub(crate) fn applies(
        &self,
        caller: &Caller<'_>,
        action: &str,
        resource: &str,
        context: &Context<'_>,
    ) -> Option<Named> {
        let covers = |element: &Option<Element<Pattern>>, value| {
            element.as_ref().is_none_or(|Element { negated, values }| {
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
                context.spend(principals.values.len());
                caller.among(principals, self.effect)?
            }
            None => Named::Directly,
        };
        covers(&self.resources, resource).then_some(())?;
        // All conditions are tested, so that an explanation lists every missing key.
        let failed = self.conditions.iter().filter(|one| !one.holds(self.effect, context)).count();
        (failed == 0).then_some(named)
    }

    /// A policy that was written for AWS must not grant such an action with `*` or `NotAction`.
    fn names_cluster_action(&self, action: &str, context: &Context<'_>) -> bool {
        let names = |one: &Pattern| one.starts_with(CLUSTER_PREFIX) && one.matches(action, context);
        self.actions.as_ref().is_some_and(|all| !all.negated && all.values.iter().any(names))
    }
}

fn is_cluster_wide(action: &str) -> bool {
    has_prefix(action.as_bytes(), CLUSTER_PREFIX) && !action.eq_ignore_ascii_case(OVERVIEW)
}

fn default_to_nothing<T>(element: &mut Option<Element<T>>) {
    element.get_or_insert(Element { negated: false, values: Vec::new() });
}

fn actions(element: Element<String>) -> Element<Pattern> {
    patterns(element, Comparison::Action, Variables::Literal)
}

fn patterns(
    element: Element<String>,
    comparison: Comparison,
    variables: Variables,
) -> Element<Pattern> {
    let compile = |text: &String| Pattern::new(text, comparison, variables);
    Element { negated: element.negated, values: element.values.iter().map(compile).collect() }
}
