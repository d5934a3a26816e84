//! Key policies, and the check that a new one does not lock its author out.

use std::sync::Arc;

use api_kms::*;
use node_core::access::{
    AccessMode, CallerIdentity, CompiledPolicy, PolicyKind, PolicyTarget, Principal, Requester,
};

use super::{Context, Page, Result, current, update};
use crate::key::{KmsKey, POLICY, attributes};
use crate::permission::{GrantContext, KeyPermission};

const POLICY_BYTES_MAX: usize = 32 << 10;

pub(super) async fn get_key_policy(
    context: &Context<'_>,
    input: GetKeyPolicyInput,
) -> Result<GetKeyPolicyOutput> {
    checks::policy_name(input.policy_name.as_deref())?;
    let key = current(context, &input.key_id).await?;
    Ok(GetKeyPolicyOutput {
        policy: key.record.attributes.get(POLICY).cloned(),
        policy_name: Some(policy::NAME.to_owned()),
    })
}

pub(super) async fn put_key_policy(
    context: &Context<'_>,
    input: PutKeyPolicyInput,
) -> Result<EmptyOutput> {
    checks::policy_name(input.policy_name.as_deref())?;
    let put = |key: &KmsKey| {
        check(context, key, &input.policy, input.bypass_policy_lockout_safety_check)?;
        Ok(attributes([(POLICY, &input.policy)]))
    };
    update(context, &input.key_id, &put).await.map(|_| EmptyOutput {})
}

pub(super) async fn list_key_policies(
    context: &Context<'_>,
    input: ListKeyPoliciesInput,
) -> Result<ListKeyPoliciesOutput> {
    current(context, &input.key_id).await?;
    let page = Page::of(context, input.marker, input.limit)?;
    let (names, next_marker) = page.take([(policy::NAME, policy::NAME.to_owned())]);
    Ok(ListKeyPoliciesOutput {
        policy_names: Some(names),
        truncated: Some(next_marker.is_some()),
        next_marker,
    })
}

/// Checks a new policy for `key`.
pub(super) fn check(
    context: &Context<'_>,
    key: &KmsKey,
    json: &str,
    bypass: Option<bool>,
) -> Result<()> {
    if json.len() > POLICY_BYTES_MAX {
        return Err(errors::limit_exceeded(format!(
            "The key policy exceeds {POLICY_BYTES_MAX} bytes."
        )));
    }
    let new = CompiledPolicy::parse(&key.target.arn, json, PolicyKind::Key)
        .map_err(errors::malformed_policy)?;
    let target = PolicyTarget { policy: Some(Arc::new(new)), ..PolicyTarget::clone(&key.target) };
    let (store, permission) =
        (&context.service.store, KeyPermission::new("PutKeyPolicy", GrantContext::None));
    let may_update = |requester: &Requester| {
        let (_, keys) = permission.on(store, requester, key);
        store.access.decide(requester, &permission.action(), &target, &keys).is_allowed()
    };
    // Outside enforce mode the caller needs no rights, so it is enough that the root keeps them.
    let (account, arn) = (key.location.account.clone(), policy::root(&key.location.account));
    let root =
        context.requester.with_identity(CallerIdentity::new(Principal::Root { account, arn }));
    if bypass == Some(true)
        || may_update(&context.requester)
        || (store.access.mode() != AccessMode::Enforce && may_update(&root))
    {
        return Ok(());
    }
    Err(errors::malformed_policy(
        "The new key policy will not allow you to update the key policy in the future.",
    ))
}
