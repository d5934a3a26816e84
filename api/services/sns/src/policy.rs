//! Topic access policies: validation and the default policy. This module does not evaluate them.

use std::collections::BTreeSet;

use api_policy::{ParsedPolicy, PermissionGrant, PolicyEditor, PolicyJson};
use api_policy_engine::PolicyKind;
use api_wire::error::ApiError;
use api_wire::parsing;
use serde_json::Value;

use super::attribute_error::AttributeError;
use super::errors::{self, invalid};
use super::json_text::compact;
use super::topic_arn::TopicRef;
use super::{TopicGrant, TopicRevocation};
use crate::wire::Map;

/// The attribute of a topic that holds it.
const ATTRIBUTE: &str = "Policy";

/// A policy is at most this long.
pub(crate) const POLICY_BYTES_MAX: usize = 30_720;

/// The actions that can be granted on a topic. `SNS:*` cannot, because it includes operations
/// without a topic.
const ACTIONS: [&str; 16] = [
    "AddPermission",
    "DeleteTopic",
    "GetDataProtectionPolicy",
    "GetTopicAttributes",
    "ListSubscriptionsByTopic",
    "ListTagsForResource",
    "Publish",
    "PutDataProtectionPolicy",
    "Receive",
    "RemovePermission",
    "SetTopicAttributes",
    "Subscribe",
    // Millrace's admin calls.
    "InspectTopic",
    "ListEvents",
    "PeekMessages",
    "TestFilters",
];
pub(super) const OUT_OF_SCOPE: &str = "Policy statement action out of service scope!";

/// Whether a permission can be for that action.
pub(super) fn is_action(name: &str) -> bool {
    ACTIONS.iter().any(|action| action.eq_ignore_ascii_case(name))
}

/// The policy that AWS gives to every topic: the owner may do everything.
pub fn default_policy(topic: &TopicRef) -> String {
    let account = &topic.account;
    format!(
        concat!(
            r#"{{"Version":"2008-10-17","Id":"__default_policy_ID","Statement":[{{"#,
            r#""Sid":"__default_statement_ID","Effect":"Allow","Principal":{{"AWS":"*"}},"#,
            r#""Action":["SNS:GetTopicAttributes","SNS:SetTopicAttributes","SNS:AddPermission","#,
            r#""SNS:RemovePermission","SNS:DeleteTopic","SNS:Subscribe","#,
            r#""SNS:ListSubscriptionsByTopic","SNS:Publish"],"Resource":"{topic}","#,
            r#""Condition":{{"StringEquals":{{"AWS:SourceOwner":"{account}"}}}}}}]}}"#
        ),
        topic = topic,
        account = account
    )
}

/// The canonical form of a policy: its members in the order in which they came, without spaces.
pub(super) fn canonical(text: &str) -> Result<String, AttributeError> {
    let no_policy = || AttributeError::Same(invalid("Policy Error: null"));
    let document = parsing::json(text).ok().and_then(PolicyJson::new);
    let policy = document.as_ref().and_then(ParsedPolicy::parse).ok_or_else(no_policy)?;
    if policy.statements.iter().any(|one| one.principals.is_none()) {
        return Err(no_policy());
    }
    let mut labels = BTreeSet::new();
    for statement in policy.statements {
        // Two statements without a `Sid` count as having the same one, as on AWS.
        let label = statement.sid.unwrap_or_default();
        let resources = statement.resources.filter(|resources| !resources.negated);
        let reason = if !statement.actions.values.iter().all(|action| is_granted(action)) {
            OUT_OF_SCOPE
        } else if resources.is_some_and(|resources| resources.values.len() > 1) {
            "Policy statement must apply to a single resource!"
        } else if !labels.insert(label) {
            "Every policy statement must have a unique ID"
        } else {
            continue;
        };
        return Err(AttributeError::Value(reason.to_owned()));
    }
    let canonical = compact(text);
    if canonical.len() > POLICY_BYTES_MAX {
        return Err(AttributeError::Value("Policy".to_owned()));
    }
    api_policy_engine::CompiledPolicy::parse(ATTRIBUTE, &canonical, PolicyKind::Resource)
        .map_err(|_| no_policy())?;
    Ok(canonical)
}

fn is_granted(action: &str) -> bool {
    let parts = action.split_once(':');
    parts.is_some_and(|(service, name)| service.eq_ignore_ascii_case("sns") && is_action(name))
}

/// The topic's attributes after a statement is added to its policy.
///
/// # Errors
/// `InvalidParameter` if it has one with that label, or would become too long.
pub fn with_permission(attributes: &Map, permission: &TopicGrant) -> Result<Map, ApiError> {
    let topic = &permission.topic;
    let mut policy = edit(attributes, topic);
    if policy.has(&permission.label) {
        return Err(errors::statement_exists());
    }
    policy.add(&PermissionGrant {
        label: &permission.label,
        partition: topic.arn().partition,
        accounts: permission.accounts.iter().map(|id| id.as_str()).collect(),
        service: "SNS",
        actions: &permission.actions,
        resource: &topic.to_string(),
    });
    let attributes = with_policy(attributes, policy);
    if attributes[ATTRIBUTE].len() > POLICY_BYTES_MAX {
        Err(invalid(ATTRIBUTE))
    } else {
        Ok(attributes)
    }
}

/// The topic's attributes after the statement with that label, if any, is removed from its policy.
pub fn without_permission(attributes: &Map, permission: &TopicRevocation) -> Map {
    let mut policy = edit(attributes, &permission.topic);
    policy.remove(&permission.label);
    with_policy(attributes, policy)
}

/// Opens the topic's policy. An edit sorts the members at every depth.
fn edit(attributes: &Map, topic: &TopicRef) -> PolicyEditor {
    let default = || default_policy(topic);
    let policy = attributes.get(ATTRIBUTE).cloned().unwrap_or_else(default);
    let sorted = parsing::json::<Value>(&policy).unwrap_or_default().to_string();
    let editor = PolicyEditor::parse(&sorted).unwrap_or_default();
    editor.with_defaults("__default_policy_ID")
}

fn with_policy(attributes: &Map, policy: PolicyEditor) -> Map {
    let mut attributes = attributes.clone();
    attributes.insert(ATTRIBUTE.to_owned(), policy.into_json());
    attributes
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_default_policy_is_a_policy() {
        let topic = TopicRef::read("arn:aws:sns:us-east-1:000000000000:news").unwrap();
        let policy = default_policy(&topic);
        assert_eq!(canonical(&policy).unwrap(), policy);
    }

    #[test]
    fn a_policy_grants_actions_on_topics() {
        let of = |action: &str| {
            let text = format!(
                r#"{{"Statement": [{{"Effect": "Allow", "Principal": "*", "Action": {action}}}]}}"#
            );
            canonical(&text).map_err(|error| error.of_change().message().to_owned())
        };
        let good = of(r#"["sns:publish", "SNS:Subscribe"]"#);
        let short = r#"{"Statement":[{"Effect":"Allow","Principal":"*","Action":["sns:publish","SNS:Subscribe"]}]}"#;
        assert_eq!(good.as_deref(), Ok(short));
        for action in [r#""SNS:*""#, r#""SNS:Publishx""#, r#""sqs:SendMessage""#] {
            assert_eq!(of(action), Err(format!("Invalid parameter: {OUT_OF_SCOPE}")));
        }
        for text in [
            "{not json",
            "null",
            "{}",
            r#"{"Statement":[]}"#,
            r#"{"Statement":[1]}"#,
            r#"{"Statement":[{"Effect":"Allow","Action":"sns:Publish"}]}"#,
            r#"{"Statement":[{"Effect":"Allow","Principal":"*","Action":1}]}"#,
        ] {
            let error = canonical(text).unwrap_err().of_new();
            assert_eq!(error, invalid("Policy Error: null"), "{text}");
        }
    }
}
