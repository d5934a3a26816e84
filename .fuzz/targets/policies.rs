//! Policies. The input's first line is the resource and the value of all condition keys. The rest
//! is a document, and also a pattern.
//!
//! Nothing panics. An accepted policy decides the same once it is stored, an explanation agrees
//! with its decision, and wildcards match as a simple reference does.

#![no_main]

use std::sync::Arc;

use api_policy_engine::{
    AccessDecision, AccessRequest, CallerIdentity, CompiledPolicy, ConditionKeys, PolicyKind,
    Principal, evaluate, explain,
};
use libfuzzer_sys::fuzz_target;
use serde_json::json;

fuzz_target!(|bytes: &[u8]| {
    fuzz::memory::limit_to_request(bytes.len());
    let text = String::from_utf8_lossy(bytes);
    let (value, document) = text.split_once('\n').unwrap_or(("*", &text));
    for kind in [PolicyKind::Identity, PolicyKind::Resource, PolicyKind::Trust, PolicyKind::Key] {
        let stored = decide(CompiledPolicy::stored("p", document, kind), kind, value);
        if let Ok(policy) = CompiledPolicy::parse("p", document, kind) {
            assert_eq!(decide(policy, kind, value), stored);
        }
    }
    if text.len() <= 128 {
        let condition = json!({"StringLike": {"k": document}});
        let statement =
            json!({"Effect": "Deny", "Action": "*", "Principal": "*", "Condition": condition});
        let kind = PolicyKind::Resource;
        let policy = CompiledPolicy::parse("p", &json!({"Statement": statement}).to_string(), kind);
        let decision = decide(policy.expect("any pattern is valid"), kind, value);
        assert_eq!(
            decision.is_explicit_deny(),
            value == ConditionKeys::UNKNOWN || is_like(document, value)
        );
    }
});

fn decide(policy: CompiledPolicy, kind: PolicyKind, value: &str) -> AccessDecision {
    let mut identity = CallerIdentity::new(Principal::RoleSession {
        account: "111111111111".to_owned(),
        arn: "arn:aws:sts::111111111111:assumed-role/r/s".to_owned(),
        role_arn: "arn:aws:iam::111111111111:role/r".to_owned(),
        role_id: "AROA1".to_owned(),
        session_name: "s".to_owned(),
    });
    let (policy, is_own) = (Arc::new(policy), kind == PolicyKind::Identity);
    identity.policies.extend(is_own.then(|| policy.clone()));
    let request = AccessRequest {
        action: "sts:AssumeRole",
        resource: value,
        resource_policy: (!is_own).then_some(&*policy),
        // A key's length chooses whether it has no value, one or two.
        context: &|key| vec![value.to_owned(); key.len() % 3],
    };
    let found = explain(&identity, &request);
    assert_eq!(found.decision, evaluate(&identity, &request));
    let has_grounds =
        matches!(found.decision, AccessDecision::Allowed | AccessDecision::ExplicitDeny(_));
    assert_eq!(has_grounds, !found.statements.is_empty());
    found.decision
}

/// Tracks which prefixes of the text match the pattern so far.
fn is_like(pattern: &str, text: &str) -> bool {
    let text: Vec<char> = text.chars().collect();
    let mut matches = Vec::from_iter((0..=text.len()).map(|length| length == 0));
    for wanted in pattern.chars() {
        let extends = |length: usize| match wanted {
            '*' => matches[..=length].contains(&true),
            _ => length > 0 && matches[length - 1] && ['?', text[length - 1]].contains(&wanted),
        };
        matches = (0..=text.len()).map(extends).collect();
    }
    matches[text.len()]
}
