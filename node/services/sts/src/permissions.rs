//! Who may call each operation, and the condition keys that policies see.

use std::sync::Arc;

use api_sts::session::SessionAttributes;
use api_sts::{
    AssumeRoleInput, AssumeRoleWithWebIdentityInput, GetAccessKeyInfoInput, GetCallerIdentityInput,
    GetFederationTokenInput, GetSessionTokenInput,
};
use api_wire::arn::Arn;
use node_core::access::CredentialsKind::{self, AssumedRole, LongTerm, SessionToken};
use node_core::access::{CompiledPolicy, ConditionKeys, PolicyKind, PolicyTarget, request_tags};
use node_identity::{AccountDirectory, EntityKind, IamEntity};

use crate::session::{chained_attributes, check_arn};
use crate::{Context, Result, StsService};

node_core::permissions! { StsService, |context, input|
    AssumeRoleInput => may_assume(context, input, find_role(context, &input.role_arn).as_ref());
    // The handler checks the trust policy, once it has verified the token.
    AssumeRoleWithWebIdentityInput => Ok(());
    GetAccessKeyInfoInput => only_with(context, &[LongTerm, AssumedRole], "*")
        .and_then(|()| context.authorize(&context.action(), &PolicyTarget::any(), &ConditionKeys::default()));
    GetFederationTokenInput => may_federate(context, input);
    // As on AWS, no policy can deny these two.
    GetSessionTokenInput => only_with(context, &[LongTerm], "*");
    GetCallerIdentityInput => Ok(());
}

pub(crate) fn may_assume(
    context: &Context<'_>,
    input: &AssumeRoleInput,
    role: Option<&IamEntity<'_>>,
) -> Result {
    check_arn(&input.role_arn, &input.role_arn)?;
    only_with(context, &[LongTerm, SessionToken, AssumedRole], &input.role_arn)?;
    let (actions, mut keys) = required_actions(context, &chained_attributes(context, input)?);
    keys.add("sts:RoleSessionName", &input.role_session_name);
    if let Some(id) = &input.external_id {
        keys.add("sts:ExternalId", id);
    }
    let target = role_target(&input.role_arn, role);
    actions.iter().try_for_each(|action| context.authorize(action, &target, &keys))
}

fn may_federate(context: &Context<'_>, input: &GetFederationTokenInput) -> Result {
    let target = PolicyTarget::named(federated_user_arn(context, &input.name));
    only_with(context, &[LongTerm], &target.arn)?;
    let attributes = SessionAttributes::new(input.tags.as_deref().unwrap_or_default(), &[], None)?;
    let (actions, keys) = required_actions(context, &attributes);
    actions.iter().try_for_each(|action| context.authorize(action, &target, &keys))
}

fn only_with(context: &Context<'_>, kinds: &[CredentialsKind], resource: &str) -> Result {
    if kinds.contains(&context.requester.kind) {
        return Ok(());
    }
    context.deny(&context.action(), resource, "because these session credentials cannot call it")
}

/// The actions that a session with these attributes needs, and their condition keys.
pub(crate) fn required_actions(
    context: &Context<'_>,
    attributes: &SessionAttributes,
) -> (Vec<String>, ConditionKeys) {
    let (mut actions, mut keys) = (vec![context.action()], request_tags(&attributes.tags));
    if !attributes.tags.is_empty() {
        actions.push("sts:TagSession".to_owned());
    }
    for key in &attributes.transitive_keys {
        keys.add("sts:TransitiveTagKeys", key);
    }
    if let Some(name) = &attributes.source_identity {
        actions.push("sts:SetSourceIdentity".to_owned());
        keys.add("sts:SourceIdentity", name);
    }
    (actions, keys)
}

pub(crate) fn find_role(context: &Context<'_>, arn: &str) -> Option<IamEntity<'static>> {
    let account = Arn::parse(arn)?.account;
    context.backend.catalog.read(|catalog| {
        AccountDirectory::new(catalog, account)
            .by_arn(EntityKind::Role, arn)
            .map(IamEntity::into_owned)
    })
}

/// A missing role trusts nobody, so its denial does not reveal that it is missing.
pub(crate) fn role_target(arn: &str, role: Option<&IamEntity<'_>>) -> PolicyTarget {
    let mut target = role.map_or_else(|| PolicyTarget::named(arn), IamEntity::target);
    target
        .policy
        .get_or_insert_with(|| Arc::new(CompiledPolicy::stored(arn, "", PolicyKind::Trust)));
    target
}

pub(crate) fn federated_user_arn(context: &Context<'_>, name: &str) -> String {
    format!("arn:aws:sts::{}:federated-user/{name}", context.call.caller.account)
}
