use std::sync::Arc;

use serde_json::{Value, json};

use super::*;
use AccessDecision::{Allowed, ExplicitDeny, ImplicitDeny};

const HOME: &str = "111111111111";
const QUEUE: &str = "arn:aws:sqs:us-east-1:111111111111:ann-jobs";
const FOREIGN: &str = "arn:aws:sqs:us-east-1:222222222222:jobs";
const ROOT: &str = "arn:aws:iam::111111111111:root";
const USER: &str = "arn:aws:iam::111111111111:user/ann";
const ROLE: &str = "arn:aws:iam::111111111111:role/apps/worker";
const SESSION: &str = "arn:aws:sts::111111111111:assumed-role/worker/s";
const PROVIDER: &str = "arn:aws:iam::111111111111:oidc-provider/example.com";

fn root() -> CallerIdentity {
    CallerIdentity::new(Principal::Root { account: HOME.into(), arn: ROOT.into() })
}

fn user() -> CallerIdentity {
    CallerIdentity::new(Principal::User {
        account: HOME.into(),
        arn: USER.into(),
        id: "AIDA1".into(),
        name: "ann".into(),
    })
}

fn session() -> CallerIdentity {
    CallerIdentity::new(Principal::RoleSession {
        account: HOME.into(),
        arn: SESSION.into(),
        role_arn: ROLE.into(),
        role_id: "AROA1".into(),
        session_name: "s".into(),
    })
}

/// A policy that allows everything, with some members replaced, or removed by `null`.
fn document(changes: Value) -> String {
    let mut statement = json!({"Effect": "Allow", "Action": "*", "Resource": "*"});
    let members = statement.as_object_mut().unwrap();
    members.extend(changes.as_object().unwrap().clone());
    members.retain(|_, value| !value.is_null());
    json!({"Version": "2012-10-17", "Statement": [statement]}).to_string()
}

fn policy(kind: PolicyKind, changes: Value) -> CompiledPolicy {
    CompiledPolicy::parse("p", &document(changes), kind).unwrap()
}

fn allowing(action: &str) -> Arc<CompiledPolicy> {
    Arc::new(policy(PolicyKind::Identity, json!({"Action": action})))
}

fn admin(mut identity: CallerIdentity) -> CallerIdentity {
    identity.policies.push(allowing("*"));
    identity
}

fn bounded(mut identity: CallerIdentity, action: &str) -> CallerIdentity {
    identity.boundary = Some(allowing(action));
    identity
}

fn limited(mut identity: CallerIdentity, action: &str) -> CallerIdentity {
    identity.session_policies = Some(vec![allowing(action)]);
    identity
}

fn request<'a>(resource: &'a str, policy: &'a CompiledPolicy) -> AccessRequest<'a> {
    AccessRequest {
        action: "sqs:SendMessage",
        resource,
        resource_policy: Some(policy),
        context: &|_| Vec::new(),
    }
}

fn send(identity: &CallerIdentity, resource: &str, changes: Value) -> AccessDecision {
    evaluate(identity, &request(resource, &policy(PolicyKind::Resource, changes)))
}

#[test]
fn only_a_pattern_with_the_prefix_grants_a_cluster_wide_action() {
    const POLL: &str = "millrace:PollInvocations";
    let decide = |identity: &CallerIdentity, action| {
        let context = |_: &str| Vec::new();
        let request =
            AccessRequest { action, resource: "*", resource_policy: None, context: &context };
        evaluate(identity, &request)
    };
    let with = |mut identity: CallerIdentity, changes| {
        identity.policies.push(Arc::new(policy(PolicyKind::Identity, changes)));
        identity
    };
    let runner = || with(user(), json!({"Action": "Millrace:Poll*"}));
    for (caller, expected) in [
        (root(), Allowed),
        (runner(), Allowed),
        (admin(user()), ImplicitDeny(PolicySource::Identity)),
        (with(user(), json!({"Action": "millrace:Get*"})), ImplicitDeny(PolicySource::Identity)),
        (
            with(user(), json!({"Action": null, "NotAction": "millrace:GetCluster"})),
            ImplicitDeny(PolicySource::Identity),
        ),
        (with(runner(), json!({"Effect": "Deny"})), ExplicitDeny(PolicySource::Identity)),
        (bounded(runner(), "*"), ImplicitDeny(PolicySource::Boundary)),
        (limited(runner(), "*"), ImplicitDeny(PolicySource::Session)),
    ] {
        assert_eq!(decide(&caller, POLL), expected);
    }
    assert_eq!(decide(&admin(user()), "millrace:GetOverview"), Allowed);
}

#[test]
fn a_closer_name_grants_more() {
    let [identity, boundary, limit, resource] = [
        PolicySource::Identity,
        PolicySource::Boundary,
        PolicySource::Session,
        PolicySource::Resource,
    ]
    .map(ImplicitDeny);
    for (caller, queue, named, expected) in [
        (root(), QUEUE, USER, Allowed),
        (root(), FOREIGN, USER, resource),
        (root(), FOREIGN, HOME, Allowed),
        (user(), QUEUE, ROOT, identity),
        (user(), QUEUE, "AIDA1", Allowed),
        (user(), QUEUE, "AIDA2", identity),
        (user(), FOREIGN, USER, identity),
        (admin(user()), FOREIGN, HOME, Allowed),
        (bounded(user(), "sns:*"), QUEUE, USER, Allowed),
        (bounded(admin(user()), "sns:*"), FOREIGN, USER, boundary),
        (session(), QUEUE, ROLE, Allowed),
        (session(), QUEUE, "AROA1", Allowed),
        (session(), QUEUE, "AROA1:s", Allowed),
        (session(), QUEUE, "AROA1:t", identity),
        (bounded(session(), "sns:*"), QUEUE, ROLE, boundary),
        (limited(session(), "sns:*"), QUEUE, ROLE, limit),
        (limited(session(), "sns:*"), QUEUE, SESSION, Allowed),
        (limited(session(), "*"), QUEUE, USER, identity),
        (limited(admin(session()), "SQS:s*"), QUEUE, USER, Allowed),
    ] {
        let decision = send(&caller, queue, json!({"Principal": {"AWS": named}}));
        assert_eq!(decision, expected, "{named} {queue} {caller:?}");
    }
    for caller in [root(), admin(user()), admin(session())] {
        let deny = json!({"Effect": "Deny", "Principal": {"AWS": HOME}});
        assert_eq!(send(&caller, QUEUE, deny), ExplicitDeny(PolicySource::Resource));
    }
}

#[test]
fn a_federated_user_needs_a_session_policy_and_its_issuers_right() {
    let of = |issuer: &str| {
        CallerIdentity::new(Principal::FederatedUser {
            account: HOME.into(),
            arn: format!("arn:aws:sts::{HOME}:federated-user/f"),
            name: "f".into(),
            issuer_arn: issuer.into(),
            issuer_id: "AIDA1".into(),
        })
    };
    let decide = |caller| send(&caller, QUEUE, json!({"Principal": {"AWS": HOME}}));
    let deny = json!({"Effect": "Deny", "Principal": {"AWS": "AIDA1"}});
    assert!(send(&of(USER), QUEUE, deny).is_explicit_deny());
    assert_eq!(decide(of(ROOT)), ImplicitDeny(PolicySource::Session));
    assert_eq!(decide(limited(of(ROOT), "*")), Allowed);
    assert_eq!(decide(limited(of(USER), "*")), ImplicitDeny(PolicySource::Identity));
}

#[test]
fn keys_and_roles_must_allow_or_delegate() {
    for (kind, resource) in [(PolicyKind::Key, Some("*")), (PolicyKind::Trust, None)] {
        let allowed = |named| {
            let policy = policy(kind, json!({"Principal": {"AWS": named}, "Resource": resource}));
            [root(), admin(user()), user()].map(|caller_identity| {
                evaluate(&caller_identity, &request(QUEUE, &policy)).is_allowed()
            })
        };
        assert_eq!(allowed(ROLE), [false, false, false]);
        assert_eq!(allowed(ROOT), [true, true, false]);
        assert_eq!(allowed(USER), [false, true, true]);
    }
}

#[test]
fn callers_without_an_account_need_the_resources_policy() {
    let (name, provider) = ("sns.amazonaws.com".into(), PROVIDER.into());
    let callers =
        [Principal::Anonymous, Principal::Service { name }, Principal::Federated { provider }]
            .map(CallerIdentity::new);
    let allowed = |name: &str, caller_identity: Value| {
        callers.each_ref().map(|one| send(one, QUEUE, json!({name: caller_identity})).is_allowed())
    };
    for (caller_identity, expected) in [
        (json!("*"), [true, true, false]),
        (json!({"AWS": HOME}), [false; 3]),
        (json!({"Service": "sns.amazonaws.com"}), [false, true, false]),
        (json!({"Service": "s3.amazonaws.com"}), [false; 3]),
        (json!({"Federated": PROVIDER}), [false, false, true]),
    ] {
        assert_eq!(allowed("Principal", caller_identity), expected);
    }
    assert_eq!(allowed("NotPrincipal", json!({"AWS": USER})), [false, true, false]);
}

#[test]
fn not_principal_exempts_only_fully_named_callers() {
    for (caller, queue, named, is_denied) in [
        (user(), QUEUE, vec![USER], false),
        (user(), QUEUE, vec![ROOT], true),
        (root(), QUEUE, vec![ROOT], false),
        (user(), FOREIGN, vec![USER], true),
        (user(), FOREIGN, vec![USER, ROOT], false),
        (bounded(user(), "*"), QUEUE, vec![USER, ROOT], true),
        (session(), QUEUE, vec![ROLE], true),
        (session(), QUEUE, vec![SESSION], true),
        (session(), QUEUE, vec![ROLE, SESSION], false),
        (CallerIdentity::new(Principal::Anonymous), QUEUE, vec![ROOT], true),
    ] {
        let deny = json!({"Effect": "Deny", "NotPrincipal": {"AWS": named}});
        assert_eq!(send(&caller, queue, deny).is_explicit_deny(), is_denied, "{named:?}");
    }
}

/// Each line has the result, the operator, the policy's value and the request's values.
const CONDITIONS: &str = "\
    false StringEquals a* ab
    true StringEquals a${*} a*
    true StringEqualsIgnoreCase Ärger äRGER
    true StringLike *?b?*c ääbäbxc
    false StringLike *?? ä
    false StringLike ${star} a
    false StringLike ${absent}* a
    true StringEquals ${absent,'x'}-${AWS:UserName} x-ann
    true StringNotEquals a
    false StringNotEquals a a b
    true ForAnyValue:StringNotEquals a a b
    false ForAnyValue:StringNotEquals a
    true ForAllValues:StringEquals a
    false ForAllValues:StringEquals a a b
    true BoolIfExists true
    false Bool true false
    true Null true
    false Null true a
    true BinaryEquals YQ== YQ==
    true NumericLessThan 10 9.5
    false NumericLessThan 10 -inf
    true DateEquals 1970-01-02 86400
    true DateEquals 2026-01-01T01:00+01:00 2026-01-01T00:00:00Z
    true IpAddress 10.0.0.0/8 ::ffff:10.1.2.3
    true NotIpAddress 0.0.0.0/0 2001:db8::1
    true ArnEquals arn:aws:sns:*:1:${aws:username}* arn:aws-cn:sns:r:1:ann:x
    true ArnLike arn:aws:sns:* arn:aws:sns:r:1:t
    false ArnLike arn:aws:sns:*:1:t arn:aws:sns:r:2:x:1:t";

#[test]
fn operators() {
    for line in CONDITIONS.lines() {
        let words: Vec<&str> = line.split_whitespace().collect();
        let mut caller = user();
        caller.keys.add("star", "*");
        words[3..].iter().for_each(|value| caller.keys.add("tag/Ä", *value));
        let changes = json!({"Principal": "*", "Condition": {words[1]: {"TAG/ä": words[2]}}});
        assert_eq!(send(&caller, QUEUE, changes).is_allowed().to_string(), words[0], "{line}");
    }
}

#[test]
fn only_the_newer_version_has_variables() {
    let new = document(json!({"Principal": "*", "Resource": "arn:aws:sqs:*:*:${aws:username}-*"}));
    for (text, expected) in [(new.replace("2012", "2008"), false), (new, true)] {
        let policy = CompiledPolicy::stored("p", &text, PolicyKind::Resource);
        assert_eq!(evaluate(&user(), &request(QUEUE, &policy)).is_allowed(), expected);
    }
}

#[test]
fn hostile_patterns_are_bounded_and_fail_closed() {
    let mut caller = root();
    caller.keys.add("k", "a".repeat(4000));
    let deny = |pattern: String| {
        let condition = json!({"StringLike": {"k": pattern + "b"}});
        send(&caller, QUEUE, json!({"Effect": "Deny", "Principal": "*", "Condition": condition}))
    };
    assert_eq!(deny("*a".repeat(1000)), Allowed);
    assert_eq!(deny(format!("*{}", "a".repeat(2000))), AccessDecision::TooComplex);
    assert_eq!(deny("${k}".repeat(1000)), AccessDecision::TooComplex);
}

#[test]
fn malformed_policies_are_rejected() {
    let message =
        |text: &str, kind| CompiledPolicy::parse("p", text, kind).unwrap_err().to_string();
    for (changes, expected) in [
        (json!({"Effect": "allow"}), "Syntax errors"),
        (json!({"Action": null}), "must contain actions"),
        (json!({"Action": "send"}), "prefaced by a vendor"),
        (json!({"Resource": null}), "must contain resources"),
        (json!({"Resource": "q"}), "ARN format"),
        (json!({"Principal": "*"}), "should not specify"),
        (json!({"Sid": "a b"}), "alpha-numeric"),
        (json!({"Condition": {"IpAddress": {"k": "x"}}}), "legacy"),
    ] {
        assert!(message(&document(changes), PolicyKind::Identity).contains(expected), "{expected}");
    }
    let repeated = document(json!({"Sid": "Allow"})).replace("Sid", "Effect");
    assert!(message(&repeated, PolicyKind::Identity).contains("Syntax"));
    let wildcard = document(json!({"Principal": {"AWS": format!("{USER}*")}}));
    assert!(message(&wildcard, PolicyKind::Resource).contains("Invalid principal"));
    assert!(message(&wildcard, PolicyKind::Trust).contains("prohibited field Resource"));
}

#[test]
fn malformed_stored_policies_fail_closed() {
    let (nothing, denied) =
        (ImplicitDeny(PolicySource::Identity), ExplicitDeny(PolicySource::Resource));
    for (text, expected) in [
        (document(json!({})), nothing),
        (document(json!({"Principal": "*", "Condition": 1})), nothing),
        (document(json!({"Effect": "deny"})), denied),
        (document(json!({"Effect": "Deny", "Action": "a:b"})), nothing),
        (r#"{"Statement":[]}"#.to_owned(), nothing),
        ("{".to_owned(), denied),
    ] {
        let policy = CompiledPolicy::stored("p", &text, PolicyKind::Resource);
        assert_eq!(evaluate(&user(), &request(QUEUE, &policy)), expected, "{text}");
    }
}

#[test]
fn an_explanation_locates_the_deciding_statement() {
    let text = r#"{"Statement": [{"Effect": "Allow", "Principal": "*", "Action": "*"},
  {"Sid": "no", "Effect": "Deny", "Principal": "*", "Action": "*",
   "Condition": {"Null": {"aws:SourceIp": true}}
  }]}"#;
    let (caller, policy) =
        (user(), CompiledPolicy::parse("p", text, PolicyKind::Resource).unwrap());
    let found = explain(&caller, &request(QUEUE, &policy));
    let [MatchedStatement { sid, location, .. }] = found.statements[..] else {
        panic!("{found:?}")
    };
    assert_eq!((sid, location.number), (Some("no"), 2));
    assert_eq!([location.start, location.end].map(|at| (at.line, at.column)), [(2, 4), (4, 4)]);
    assert_eq!(Vec::from_iter(found.missing_keys), ["aws:SourceIp"]);
}
