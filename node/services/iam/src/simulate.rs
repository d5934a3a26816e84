//! `SimulateCustomPolicy` and `SimulatePrincipalPolicy`, with the engine that enforces policies.

use std::sync::Arc;

use api_iam::errors::{invalid_input, reject_option, validation};
use api_iam::simulation::{STORED, SimulatedDecision};
use api_iam::{
    ContextEntry, SimulateCustomPolicyInput, SimulatePolicyResponse, SimulatePrincipalPolicyInput,
};
use api_policy_engine::{
    AccessRequest, CallerIdentity, CompiledPolicy, ConditionKeys, PolicyKind, Principal, explain,
};
use api_wire::arn::Arn;
use api_wire::timestamp::utc;
use node_core::access::PolicyTarget;
use node_identity::directory::{catch_up, read};
use node_identity::entity::{CLUSTER_ACCOUNT, EntityKind};

use crate::{Context, Result};

/// The size of all policies in one list of a request.
const POLICIES_BYTES_MAX: usize = 128 << 10;
const CONTEXT_VALUES_MAX: usize = 256;
const PAGE_ITEMS_DEFAULT: u32 = 100;
/// A page ends early once the engine's steps and the reply's bytes add up to this.
const PAGE_COST_MAX: usize = 1_000_000;

pub(crate) async fn simulate_custom_policy(
    context: &Context<'_>,
    input: SimulateCustomPolicyInput,
) -> Result<SimulatePolicyResponse> {
    let has_resource_policy =
        input.resource_policy.is_some() || input.resource_handling_option.is_some();
    if has_resource_policy && input.caller_arn.is_none() {
        return Err(invalid_input("CallerArn is required to simulate a resource's policy."));
    }
    if input.resource_handling_option.is_some() {
        catch_up(context).await?;
    }
    simulate(context, CallerIdentity::new(Principal::Anonymous), &input)
}

pub(crate) async fn simulate_principal_policy(
    context: &Context<'_>,
    input: SimulatePrincipalPolicyInput,
) -> Result<SimulatePolicyResponse> {
    reject_option("PolicyExclusionList", &input.policy_exclusion_list)?;
    catch_up(context).await?;
    let source = &input.policy_source_arn;
    let arn = Arn::parse(source).filter(|arn| arn.account == context.call.caller.account.as_str());
    let identity = read(context, |directory| match (arn, entity_in(source)) {
        (Some(Arn { resource: "root", .. }), _) => Ok(directory.root()),
        (Some(_), Some((kind, name))) => {
            Ok(directory.identity(&directory.get(kind, name)?, "simulation"))
        }
        _ => Err(invalid_input(
            "PolicySourceArn must be a user, group, role or root of your account.",
        )),
    })?;
    let input = SimulateCustomPolicyInput {
        policy_input_list: input.policy_input_list.unwrap_or_default(),
        permissions_boundary_policy_input_list: input.permissions_boundary_policy_input_list,
        ordered_organization_policy_input_list: None,
        action_names: input.action_names,
        resource_arns: input.resource_arns,
        resource_policy: input.resource_policy,
        resource_owner: input.resource_owner,
        caller_arn: input.caller_arn.filter(|arn| arn != identity.principal.arn()),
        context_entries: input.context_entries,
        resource_handling_option: input.resource_handling_option,
        max_items: input.max_items,
        marker: input.marker,
    };
    simulate(context, identity, &input)
}

/// The kind and name of the user, group or role in an ARN. The path does not matter.
pub(crate) fn entity_in(arn: &str) -> Option<(EntityKind, &str)> {
    let resource = Arn::parse(arn).filter(|arn| arn.service == "iam")?.resource;
    let kind = EntityKind::of_resource(resource)?;
    matches!(kind, EntityKind::User | EntityKind::Group | EntityKind::Role)
        .then_some((kind, resource.rsplit_once('/')?.1))
}

/// Decides one page of all pairs of an action and a resource. The marker is the next pair's index.
fn simulate(
    context: &Context<'_>,
    mut identity: CallerIdentity,
    input: &SimulateCustomPolicyInput,
) -> Result<SimulatePolicyResponse> {
    add_inputs(&mut identity, input)?;
    let has_caller = identity.principal != Principal::Anonymous;
    let uses_stored = input.resource_handling_option.is_some();
    let given = input
        .resource_policy
        .as_ref()
        .map(|json| compile("ResourcePolicy", json, PolicyKind::Resource));
    let given = given.transpose()?;
    let any = ["*".to_owned()];
    let resources = input.resource_arns.as_deref().filter(|all| !all.is_empty()).unwrap_or(&any);
    let next = input.marker.as_deref().map_or(Ok(0), str::parse::<usize>);
    let mut next = next.map_err(|_| validation("Invalid Marker."))?;
    let count = input.action_names.len() * resources.len();
    let items_max = input.max_items.unwrap_or(PAGE_ITEMS_DEFAULT) as usize;
    let (mut results, mut cost) = (Vec::new(), 0);
    while next < count && results.len() < items_max && cost < PAGE_COST_MAX {
        let action = &input.action_names[next / resources.len()];
        let resource = &resources[next % resources.len()];
        let owner = owner(context, input, resource);
        if !has_caller {
            // Only identity-based policies count then, whoever owns the resource.
            identity.principal = user(owner, "", "");
        } else if input.resource_owner.is_some()
            && account_in(resource).is_none()
            && identity.principal.account() != Some(owner)
        {
            return Err(invalid_input(
                "A resource of another account needs an ARN with that account.",
            ));
        }
        let target = if uses_stored {
            stored_target(context, action, resource)?
        } else {
            PolicyTarget::named(resource)
        };
        let request = AccessRequest {
            action,
            resource,
            resource_policy: given.as_deref().or(target.policy.as_deref()),
            context: &|key| Vec::from_iter(default_value(context, &target, key)),
        };
        let found = explain(&identity, &request);
        cost += found.steps;
        let result = SimulatedDecision::new(&request, found);
        cost += result.bytes();
        results.push(result);
        next += 1;
    }
    if !uses_stored {
        results.iter_mut().for_each(SimulatedDecision::remove_extensions);
    }
    Ok(SimulatePolicyResponse {
        evaluation_results: Some(results),
        is_truncated: Some(next < count),
        marker: (next < count).then(|| next.to_string()),
    })
}

/// Checks the options, and gives the identity the request's caller, policies and condition keys.
fn add_inputs(identity: &mut CallerIdentity, input: &SimulateCustomPolicyInput) -> Result {
    reject_option(
        "OrderedOrganizationPolicyInputList",
        &input.ordered_organization_policy_input_list,
    )?;
    let scenario = input.resource_handling_option.as_ref().filter(|option| *option != STORED);
    reject_option("this ResourceHandlingOption", &scenario)?;
    if let Some(arn) = &input.caller_arn {
        let (Some(account), Some((EntityKind::User, name))) = (account_in(arn), entity_in(arn))
        else {
            return Err(invalid_input("CallerArn must be the ARN of an IAM user."));
        };
        identity.principal = user(account, arn, name);
    }
    identity.policies.extend(compile_all("PolicyInputList", &input.policy_input_list)?);
    let boundaries = input.permissions_boundary_policy_input_list.as_deref().unwrap_or_default();
    match compile_all("PermissionsBoundaryPolicyInputList", boundaries)?.as_slice() {
        [] => {}
        [boundary] => identity.boundary = Some(boundary.clone()),
        _ => return Err(invalid_input("Only one permissions boundary is allowed.")),
    }
    identity.keys.override_with(keys(input.context_entries.as_deref().unwrap_or_default())?);
    Ok(())
}

fn compile_all(list: &str, documents: &[String]) -> Result<Vec<Arc<CompiledPolicy>>> {
    if documents.iter().map(String::len).sum::<usize>() > POLICIES_BYTES_MAX {
        return Err(invalid_input(format!("{list} has more than {POLICIES_BYTES_MAX} bytes.")));
    }
    let numbered = documents.iter().zip(1..);
    numbered
        .map(|(json, number)| compile(&format!("{list}.{number}"), json, PolicyKind::Identity))
        .collect()
}

fn compile(name: &str, json: &str, kind: PolicyKind) -> Result<Arc<CompiledPolicy>> {
    let policy = CompiledPolicy::parse(name, json, kind).map(Arc::new);
    policy.map_err(|reason| invalid_input(format!("{name} has invalid content: {reason}")))
}

/// An entry's type is not needed: each operator parses the values that it compares.
fn keys(entries: &[ContextEntry]) -> Result<ConditionKeys> {
    let (mut keys, mut count) = (ConditionKeys::default(), 0);
    for entry in entries {
        let (Some(name), Some(values)) = (&entry.context_key_name, &entry.context_key_values)
        else {
            return Err(invalid_input("A context entry needs a name and values."));
        };
        count += values.len();
        if count > CONTEXT_VALUES_MAX {
            return Err(invalid_input(format!(
                "ContextEntries has more than {CONTEXT_VALUES_MAX} values."
            )));
        }
        values.iter().for_each(|value| keys.add(name.clone(), value));
    }
    Ok(keys)
}

fn user(account: &str, arn: &str, name: &str) -> Principal {
    let [account, arn, id, name] = [account, arn, "", name].map(str::to_owned);
    Principal::User { account, arn, id, name }
}

fn account_in(arn: &str) -> Option<&str> {
    Some(Arn::parse(arn)?.account).filter(|account| !matches!(*account, "" | "aws"))
}

fn owner<'a>(
    context: &'a Context<'_>,
    input: &'a SimulateCustomPolicyInput,
    resource: &'a str,
) -> &'a str {
    let named = input.resource_owner.as_deref().map(|owner| account_in(owner).unwrap_or(owner));
    account_in(resource).or(named).unwrap_or(context.call.caller.account.as_str())
}

/// A resource's policy and tags. Results reveal them, so other accounts' resources are denied.
fn stored_target(context: &Context<'_>, action: &str, resource: &str) -> Result<PolicyTarget> {
    let account = context.call.caller.account.as_str();
    let is_root = matches!(context.requester.identity.principal, Principal::Root { .. });
    let sees_all = is_root && account == CLUSTER_ACCOUNT;
    if !sees_all && account_in(resource).is_some_and(|owner| owner != account) {
        context.deny(
            &context.action(),
            resource,
            "because the resource belongs to another account",
        )?;
    }
    let stored = Arn::parse(resource).and_then(|arn| context.target(arn));
    let mut target = stored.map_or_else(|| PolicyTarget::named(resource), Arc::unwrap_or_clone);
    // A trust policy has no say in who manages its role.
    target.policy.take_if(|_| action.to_ascii_lowercase().starts_with("iam:"));
    Ok(target)
}

/// The value of a condition key that neither the request nor the principal sets.
fn default_value(context: &Context<'_>, target: &PolicyTarget, key: &str) -> Option<String> {
    let now = || utc(context.backend.env.clock.now().0);
    match key {
        "aws:currenttime" => Some(now().to_rfc3339()),
        "aws:epochtime" => Some(now().timestamp().to_string()),
        _ => {
            let (_, name) = key.split_once(":resourcetag/")?;
            let tag = target.tags.iter().find(|(tag, _)| tag.to_lowercase() == name);
            tag.map(|(_, value)| value.clone())
        }
    }
}
