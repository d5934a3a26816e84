//! Assuming a role, with credentials or with the token of an OpenID Connect provider.

use api_iam::token::{SessionSubject, TokenSession};
use api_sts::oidc::{UnverifiedToken, WebIdentity};
use api_sts::{
    AssumeRoleInput, AssumeRoleOutput, AssumeRoleWithWebIdentityInput,
    AssumeRoleWithWebIdentityOutput, AssumedRoleUser, specs,
};
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use node_core::access::{AccessMode, CallerIdentity, CredentialsKind, Principal};
use node_identity::{AccountDirectory, EntityKind, IamEntity};

use crate::permissions::{find_role, may_assume, required_actions, role_target};
use crate::session::{
    HOUR_SECONDS, MFA, SessionOptions, access_denied, catch_up, chained_attributes, check_arn,
    check_token_size, now_ms, start, unsupported,
};
use crate::{Context, Result};

pub(crate) async fn assume_role(
    context: &Context<'_>,
    input: AssumeRoleInput,
) -> Result<AssumeRoleOutput> {
    check_arn(&input.role_arn, &input.role_arn)?;
    unsupported(MFA, input.serial_number.as_ref().or(input.token_code.as_ref()))?;
    unsupported("ProvidedContexts", input.provided_contexts.as_ref())?;
    check_token_size(input.minimum_session_token_size)?;
    catch_up(context).await?;
    let role = find_role(context, &input.role_arn);
    if context.backend.access.mode() == AccessMode::Enforce {
        // The role may have been replaced since the first check.
        may_assume(context, &input, role.as_ref())?;
    }
    let role =
        role.ok_or_else(|| access_denied(format!("The role {} does not exist.", input.role_arn)))?;
    let seconds = duration(&role, input.duration_seconds)?;
    if context.requester.kind == CredentialsKind::AssumedRole && seconds > HOUR_SECONDS {
        return Err(too_long("1 hour session limit for roles assumed by role chaining"));
    }
    let options = SessionOptions {
        seconds,
        attributes: chained_attributes(context, &input)?,
        policy: input.policy,
        policy_arns: input.policy_arns,
    };
    let source_identity = options.attributes.source_identity.clone();
    let (session, user) = role_session(&role, input.role_session_name);
    let started = start(context, session, options).await?;
    Ok(AssumeRoleOutput {
        credentials: started.credentials,
        assumed_role_user: Some(user),
        packed_policy_size: started.packed_percent,
        source_identity,
        session_token_utilization: started.percent,
        session_token_size: started.token_bytes,
    })
}

pub(crate) async fn assume_role_with_web_identity(
    context: &Context<'_>,
    input: AssumeRoleWithWebIdentityInput,
) -> Result<AssumeRoleWithWebIdentityOutput> {
    check_arn(&input.role_arn, "Request ARN")?;
    unsupported("OAuth 2.0 access tokens (ProviderId)", input.provider_id.as_ref())?;
    check_token_size(input.minimum_session_token_size)?;
    catch_up(context).await?;
    let (provider, holder) = verify(context, &input).await.inspect_err(|error| {
        // This only records the denial. The caller gets the more specific error.
        let reason = format!("because its token was rejected ({})", error.spec().query_code);
        drop(context.deny(&context.action(), &input.role_arn, &reason));
    })?;
    let role = trusting_role(context, &input, &provider, &holder);
    let role = role
        .ok_or_else(|| access_denied(format!("Not authorized to perform {}", context.action())))?;
    let (mut session, user) = role_session(&role, input.role_session_name);
    session.keys = claim_keys(&provider, &holder);
    let options = SessionOptions {
        seconds: duration(&role, input.duration_seconds)?,
        policy: input.policy,
        policy_arns: input.policy_arns,
        attributes: holder.attributes.clone(),
    };
    let started = start(context, session, options).await?;
    Ok(AssumeRoleWithWebIdentityOutput {
        credentials: started.credentials,
        subject_from_web_identity_token: Some(holder.subject),
        assumed_role_user: Some(user),
        packed_policy_size: started.packed_percent,
        provider: Some(provider.arn().to_owned()),
        audience: Some(holder.audience),
        source_identity: holder.attributes.source_identity,
        session_token_utilization: started.percent,
        session_token_size: started.token_bytes,
    })
}

/// Verifies the token. Its issuer must be a provider in the role's account.
async fn verify(
    context: &Context<'_>,
    input: &AssumeRoleWithWebIdentityInput,
) -> Result<(IamEntity<'static>, WebIdentity)> {
    let token = UnverifiedToken::parse(&input.web_identity_token)?;
    let issuer = token.issuer();
    let provider = context.backend.catalog.read(|catalog| {
        let directory = AccountDirectory::new(catalog, account_of(&input.role_arn));
        directory
            .find(EntityKind::Provider, issuer.strip_prefix("https://")?)
            .map(IamEntity::into_owned)
    });
    let provider = provider.ok_or_else(|| {
        let message = format!("No OpenIDConnect provider found in your account for {issuer}");
        ApiError::new(&specs::INVALID_IDENTITY_TOKEN, message)
    })?;
    let keys = context.service.providers.keys(issuer, token.key_id()).await?;
    let client_ids = Vec::from_iter(provider.client_ids().map(str::to_owned));
    Ok((provider, token.verify(&keys, &client_ids, now_ms(context)?)?))
}

/// The role, if it exists and trusts the token's holder. A signature on the request does not count.
fn trusting_role(
    context: &Context<'_>,
    input: &AssumeRoleWithWebIdentityInput,
    provider: &IamEntity<'_>,
    holder: &WebIdentity,
) -> Option<IamEntity<'static>> {
    let (actions, mut keys) = required_actions(context, &holder.attributes);
    keys.add("sts:RoleSessionName", &input.role_session_name);
    for (name, value) in claim_keys(provider, holder) {
        keys.add(name, value);
    }
    let provider = provider.arn().to_owned();
    let requester =
        context.requester.with_identity(CallerIdentity::new(Principal::Federated { provider }));
    let role = find_role(context, &input.role_arn);
    let target = role_target(&input.role_arn, role.as_ref());
    context.name_resource(&target.arn);
    for action in &actions {
        context.backend.access.check(&requester, action, &target, &keys).ok()?;
    }
    role
}

/// Condition keys such as `example.com:sub`, for the trust policy and for the session.
fn claim_keys(provider: &IamEntity<'_>, holder: &WebIdentity) -> Vec<(String, String)> {
    let claims = [("sub", &holder.subject), ("aud", &holder.audience)].into_iter();
    claims
        .chain(holder.methods.iter().map(|method| ("amr", method)))
        .map(|(claim, value)| (format!("{}:{claim}", provider.name()), value.clone()))
        .chain([("aws:FederatedProvider".to_owned(), provider.arn().to_owned())])
        .collect()
}

fn role_session(role: &IamEntity<'_>, session_name: String) -> (TokenSession, AssumedRoleUser) {
    let [account, name, id] = [account_of(role.arn()), role.name(), role.id()].map(str::to_owned);
    let user = AssumedRoleUser {
        assumed_role_id: format!("{id}:{session_name}"),
        arn: format!("arn:aws:sts::{account}:assumed-role/{name}/{session_name}"),
    };
    let session = TokenSession {
        account,
        subject: SessionSubject::Role { name, id },
        name: Some(session_name),
        ..TokenSession::default()
    };
    (session, user)
}

fn account_of(arn: &str) -> &str {
    Arn::parse(arn).map_or("", |arn| arn.account)
}

fn duration(role: &IamEntity<'_>, seconds: Option<u32>) -> Result<u32> {
    let seconds = seconds.unwrap_or(HOUR_SECONDS);
    if seconds <= role.max_session_seconds() {
        Ok(seconds)
    } else {
        Err(too_long("MaxSessionDuration set for this role"))
    }
}

fn too_long(limit: &str) -> ApiError {
    ApiError::new(&specs::VALIDATION, format!("The requested DurationSeconds exceeds the {limit}."))
}
