//! OpenID Connect providers. STS verifies their tokens.

use api_iam::errors::{IamQuota, invalid_input, reject_option, validation};
use api_iam::{
    CreateOpenIdConnectProviderInput, GetOpenIdConnectProviderOutput,
    OpenIdConnectProviderListEntry,
};
use node_identity::change::IdentityChange;
use node_identity::entity::{CLIENT_IDS, EntityKind, IamEntity, THUMBPRINTS};

use crate::{Result, replies, tags};

const CLIENT_IDS_PER_PROVIDER: IamQuota = IamQuota("ClientIdsPerOpenIdConnectProvider", 100);
const THUMBPRINTS_MAX: usize = 5;

/// The name of the provider at a URL, if the URL is valid: HTTPS, a host, and at most a path.
pub(crate) fn name_of(url: &str) -> Option<&str> {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-._~:/%[]".contains(c);
    let has_host = |name: &str| name.starts_with(|c: char| c.is_ascii_alphanumeric() || c == '[');
    url.strip_prefix("https://").filter(|name| has_host(name) && name.chars().all(is_plain))
}

pub(crate) fn create(
    change: &IdentityChange<'_>,
    input: &CreateOpenIdConnectProviderInput,
) -> Result {
    reject_option("ContextProvider", &input.context_provider)?;
    reject_option("IdentityCenterInstanceArn", &input.identity_center_instance_arn)?;
    let name =
        name_of(&input.url).ok_or_else(|| validation("Invalid Open ID Connect Provider URL"))?;
    let mut provider = change.create(EntityKind::Provider, None, name)?;
    for client_id in input.client_id_list.iter().flatten() {
        provider.add(CLIENT_IDS, client_id, CLIENT_IDS_PER_PROVIDER)?;
    }
    set_thumbprints(&mut provider, input.thumbprint_list.as_deref().unwrap_or_default())?;
    tags::add(&mut provider, input.tags.as_deref())?;
    change.put_and_report(provider);
    Ok(())
}

pub(crate) fn add_client_id(change: &IdentityChange<'_>, arn: &str, client_id: &str) -> Result {
    change.update(EntityKind::Provider, arn, |provider| {
        provider.add(CLIENT_IDS, client_id, CLIENT_IDS_PER_PROVIDER)
    })
}

pub(crate) fn remove_client_id(change: &IdentityChange<'_>, arn: &str, client_id: &str) -> Result {
    change.update(EntityKind::Provider, arn, |provider| {
        provider.remove(CLIENT_IDS, client_id);
        Ok(())
    })
}

pub(crate) fn set_thumbprints(provider: &mut IamEntity<'_>, thumbprints: &[String]) -> Result {
    if thumbprints.len() > THUMBPRINTS_MAX {
        let message = format!("Thumbprint list must contain at most {THUMBPRINTS_MAX} entries.");
        return Err(invalid_input(message));
    }
    if !thumbprints.concat().bytes().all(|byte| byte.is_ascii_hexdigit()) {
        return Err(invalid_input("A thumbprint must have 40 hexadecimal digits."));
    }
    provider.set(THUMBPRINTS, &thumbprints.join(" "));
    Ok(())
}

pub(crate) fn described(provider: &IamEntity<'_>) -> GetOpenIdConnectProviderOutput {
    GetOpenIdConnectProviderOutput {
        url: Some(provider.name().into()),
        client_id_list: Some(provider.client_ids().map(Into::into).collect()),
        thumbprint_list: Some(provider.thumbprints().map(Into::into).collect()),
        create_date: Some(provider.created()),
        tags: Some(replies::tags(provider).unwrap_or_default()),
        ..Default::default()
    }
}

pub(crate) fn listed(provider: IamEntity<'_>) -> OpenIdConnectProviderListEntry {
    OpenIdConnectProviderListEntry { arn: Some(provider.arn().into()), ..Default::default() }
}
