//! IAM: calls on several nodes race for one user. It runs only if the scenario asks for it.
//!
//! The rule's source is `node/services/iam/README.md`: a change commits only if its reads still
//! hold, and a retry gets the first result.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use futures::future::join_all;
use serde_json::{Value, json};

use super::{
    CallStyle, ClientRequest, RuleAllowance, SimService, StoryLines, WireRequest, Workload,
    WorkloadContext, pause,
};
use crate::history::{CallHistory, CallOutcome, RecordedCall};
use crate::rules::Violation;

/// The service.
pub(super) const IAM: SimService = SimService {
    name: "iam",
    wire: WireRequest::Form { version: "2010-05-08", maps: &[] },
    workloads: &[&ACCESS_KEYS],
    judge,
    describe_history: |_, _, _| StoryLines::new(),
};

/// Creates a user, then races three new keys against its deletion.
const ACCESS_KEYS: Workload = Workload {
    name: "access_keys",
    weight: 0,
    end_phase: Duration::from_secs(120),
    run: |context| Box::pin(race(context)),
};

const CREATE_KEY: &str = "CreateAccessKey";
const KEYS_MAX: usize = 2;

async fn race(mut context: WorkloadContext) -> anyhow::Result<()> {
    let mut round = 0;
    while context.is_loading() {
        round += 1;
        let user = format!("{}-{round}", context.name);
        let style =
            CallStyle { lost_replies: usize::from(round % 8 == 2), ..CallStyle::SDK_DEFAULT };
        let call = |operation| {
            let input = json!({"UserName": user});
            let request = ClientRequest { service: &IAM, label: &user, operation, input };
            context.client.call_with(style, request)
        };
        if call("CreateUser").await.done().is_some() {
            join_all([CREATE_KEY, "DeleteUser", CREATE_KEY, CREATE_KEY].map(call)).await;
            call("ListAccessKeys").await;
        }
        pause(&mut context.rng, 200).await;
    }
    Ok(())
}

fn judge(history: &CallHistory, _: &RuleAllowance) -> Vec<Violation> {
    let mut users: BTreeMap<&str, Vec<&RecordedCall>> = BTreeMap::new();
    for call in history.of(IAM.name) {
        users.entry(&call.resource.label).or_default().push(call);
    }
    let violations = users.values().filter_map(|calls| {
        Some(Violation {
            rule: "keys".to_owned(),
            resource: Some(calls[0].resource.clone()),
            what: fault(calls)?.to_owned(),
            calls: calls.iter().map(|call| call.number).collect(),
            at: calls.last()?.ended,
        })
    });
    violations.collect()
}

/// What is wrong with the calls for one user.
fn fault(calls: &[&RecordedCall]) -> Option<&'static str> {
    let of = |operation: &'static str| {
        calls.iter().filter(move |call| call.operation == operation).map(|call| &call.outcome)
    };
    let id = |key: &Value| key["AccessKeyId"].to_string();
    let created = of(CREATE_KEY).filter_map(CallOutcome::done);
    let created = BTreeSet::from_iter(created.map(|reply| id(&reply["AccessKey"])));
    if of("CreateUser").any(|outcome| matches!(outcome, CallOutcome::Rejected(_))) {
        return Some("a new user was rejected");
    }
    if created.len() > KEYS_MAX {
        return Some("the user got more keys than its quota");
    }
    if !created.is_empty() && of("DeleteUser").any(|outcome| outcome.done().is_some()) {
        return Some("a user with a key was deleted");
    }
    let listed = of("ListAccessKeys").find_map(CallOutcome::done)?;
    let listed = listed["AccessKeyMetadata"].as_array().into_iter().flatten();
    let listed = BTreeSet::from_iter(listed.map(id));
    let unknown = of(CREATE_KEY).filter(|outcome| matches!(outcome, CallOutcome::Unknown(_)));
    let is_right = listed.is_superset(&created) && listed.len() <= created.len() + unknown.count();
    (!is_right).then_some("the user's keys are not those that were acknowledged")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wrong_histories_are_found() {
        let call = |operation, outcome| RecordedCall {
            number: 0,
            client: "c0".to_owned(),
            resource: IAM.resource("u"),
            operation,
            began: Duration::ZERO,
            ended: Duration::ZERO,
            attempts: 1,
            input: Value::Null,
            outcome,
        };
        let key =
            |id| call(CREATE_KEY, CallOutcome::Done(json!({"AccessKey": {"AccessKeyId": id}})));
        let [a, b, c] = ["a", "b", "c"].map(key);
        let only_a = json!({"AccessKeyMetadata": [{"AccessKeyId": "a"}]});
        let only_a = call("ListAccessKeys", CallOutcome::Done(only_a));
        let deleted = call("DeleteUser", CallOutcome::Done(Value::Null));
        let exists = call("CreateUser", CallOutcome::Rejected(Value::Null));
        assert_eq!(fault(&[&a, &only_a]), None);
        for errors in [&[&a, &b, &c][..], &[&a, &deleted], &[&b, &only_a], &[&only_a], &[&exists]] {
            assert!(fault(errors).is_some());
        }
    }
}
