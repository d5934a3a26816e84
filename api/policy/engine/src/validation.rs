//! The rules for new policies beyond the grammar, with the messages of IAM and KMS.

use std::collections::BTreeSet;
use std::fmt;

use api_policy::{Effect, ParsedPrincipal, ParsedStatement, PolicyJson, one_or_more};
use serde_json::Value;

/// The longest document that IAM's model accepts. Each service has a lower limit of its own.
const BYTES_MAX: usize = 131_072;
const SYNTAX: &str = "Syntax errors in policy.";
pub(crate) const BAD_VALUE: &str = "The policy failed legacy parsing";

/// What a policy is attached to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PolicyKind {
    /// A user, group, role or session. Boundaries are of this kind too.
    Identity,
    /// A queue, topic or stream.
    Resource,
    /// A role, to say who may assume it. Nothing is allowed without this policy.
    Trust,
    /// A KMS key. Nothing is allowed without this policy.
    Key,
}

/// Why a policy is rejected. It displays AWS's message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MalformedPolicy(String);

impl fmt::Display for MalformedPolicy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for MalformedPolicy {}

impl MalformedPolicy {
    pub(crate) fn new(message: impl fmt::Display) -> MalformedPolicy {
        MalformedPolicy(message.to_string())
    }

    pub(crate) fn principal(principal: &ParsedPrincipal, kind: PolicyKind) -> MalformedPolicy {
        if kind == PolicyKind::Key {
            return Self::new("Policy contains a statement with one or more invalid principals.");
        }
        let (label, name) = match principal {
            ParsedPrincipal::Anyone => ("STAR", "*"),
            ParsedPrincipal::Aws(name) => ("AWS", name.as_str()),
            ParsedPrincipal::CanonicalUser(name) => ("CANONICAL_USER", name.as_str()),
            ParsedPrincipal::Federated(name) => ("FEDERATED", name.as_str()),
            ParsedPrincipal::Service(name) => ("SERVICE", name.as_str()),
        };
        MalformedPolicy(format!(r#"Invalid principal in policy: "{label}":"{name}""#))
    }
}

fn require(holds: bool, message: impl fmt::Display) -> Result<(), MalformedPolicy> {
    holds.then_some(()).ok_or_else(|| MalformedPolicy::new(message))
}

/// Parses a new policy.
pub(crate) fn parse(
    json: &str,
    kind: PolicyKind,
) -> Result<api_policy::ParsedPolicy, MalformedPolicy> {
    let syntax = || MalformedPolicy::new(SYNTAX);
    require(json.len() <= BYTES_MAX, "The policy is too long.")?;
    let tree: Value = serde_json::from_str(json).map_err(|_| syntax())?;
    // A repeated member would silently replace the first, which may be a condition.
    require(members_written(json) == members_parsed(&tree), SYNTAX)?;
    let document = PolicyJson::new(tree).ok_or_else(syntax)?;
    for statement in document.statements().iter().filter(|one| one.get("Effect").is_some()) {
        let has = |name: &str| !one_or_more(statement.get(name)).is_empty();
        let message = match kind {
            PolicyKind::Identity => "Policy statement must contain actions.",
            _ => "Missing required field Action",
        };
        require(has("Action") || has("NotAction"), message)?;
    }
    let policy = api_policy::ParsedPolicy::parse(&document).ok_or_else(syntax)?;
    let mut labels = BTreeSet::new();
    for statement in &policy.statements {
        check_elements(statement, kind)?;
        check_patterns(statement, kind)?;
        let label = statement.sid.as_deref().unwrap_or_default();
        if matches!(kind, PolicyKind::Identity | PolicyKind::Trust) && !label.is_empty() {
            require(
                label.bytes().all(|byte| byte.is_ascii_alphanumeric()),
                "Statement IDs (SID) must be alpha-numeric. Check that your input satisfies the \
                 regular expression [0-9A-Za-z]*",
            )?;
            require(
                labels.insert(label),
                "Statement IDs (SID) in a single policy must be unique.",
            )?;
        }
    }
    Ok(policy)
}

/// Checks that a statement has the elements of its kind of policy.
pub(crate) fn check_elements(
    statement: &ParsedStatement,
    kind: PolicyKind,
) -> Result<(), MalformedPolicy> {
    let message = match (kind, &statement.principals, &statement.resources) {
        (PolicyKind::Identity, Some(_), _) => "Policy document should not specify a principal.",
        (PolicyKind::Identity, _, None) => "Policy statement must contain resources.",
        (PolicyKind::Key, None, _) => "Policy contains a statement with no principal.",
        (PolicyKind::Resource, ..) if statement.effect == Effect::Allow => return Ok(()),
        (PolicyKind::Resource | PolicyKind::Trust, None, _) => "Missing required field Principal",
        (PolicyKind::Trust, _, Some(_)) => "Has prohibited field Resource",
        (PolicyKind::Trust, Some(who), _) if who.negated => "Has prohibited field NotPrincipal",
        _ => return Ok(()),
    };
    Err(MalformedPolicy::new(message))
}

fn check_patterns(statement: &ParsedStatement, kind: PolicyKind) -> Result<(), MalformedPolicy> {
    const NO_VENDOR: &str =
        "Actions/Conditions must be prefaced by a vendor, e.g., iam, sdb, ec2, etc.";
    for action in statement.actions.values.iter().filter(|action| *action != "*") {
        let (vendor, name) =
            action.split_once(':').ok_or_else(|| MalformedPolicy::new(NO_VENDOR))?;
        require(!name.contains(':'), "Actions/Condition can contain only one colon.")?;
        let is_plain = vendor.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-');
        require(is_plain && !vendor.is_empty(), format_args!("Vendor {vendor} is not valid"))?;
        require(
            kind != PolicyKind::Trust || vendor.eq_ignore_ascii_case("sts"),
            "AssumeRole policy may only specify STS AssumeRole actions.",
        )?;
    }
    if kind == PolicyKind::Identity {
        for resource in statement.resources.iter().flat_map(|element| &element.values) {
            require(
                resource == "*" || resource.starts_with("arn:"),
                format_args!(r#"Resource {resource} must be in ARN format or "*"."#),
            )?;
        }
    }
    Ok(())
}

/// Counts the colons outside the strings of valid JSON.
fn members_written(json: &str) -> usize {
    let (mut bytes, mut in_string, mut count) = (json.bytes(), false, 0);
    while let Some(byte) = bytes.next() {
        match byte {
            b'\\' => _ = bytes.next(),
            b'"' => in_string = !in_string,
            b':' if !in_string => count += 1,
            _ => {}
        }
    }
    count
}

fn members_parsed(json: &Value) -> usize {
    match json {
        Value::Array(items) => items.iter().map(members_parsed).sum(),
        Value::Object(members) => members.values().map(|one| 1 + members_parsed(one)).sum(),
        _ => 0,
    }
}
