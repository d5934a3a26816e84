//! Operations on the caller's own identity, and on access keys.

use api_iam::token::{SessionSubject, TokenSession};
use api_sts::session::SessionAttributes;
use api_sts::{
    FederatedUser, GetAccessKeyInfoInput, GetAccessKeyInfoOutput, GetCallerIdentityInput,
    GetCallerIdentityOutput, GetFederationTokenInput, GetFederationTokenOutput,
    GetSessionTokenInput, GetSessionTokenOutput, specs,
};
use api_wire::error::ApiError;
use node_core::access::Principal;

use crate::permissions::federated_user_arn;
use crate::session::{
    HOUR_SECONDS, MFA, SessionOptions, access_denied, catch_up, check_token_size, start,
    unsupported,
};
use crate::{Context, Result};

const USER_SECONDS_DEFAULT: u32 = 12 * HOUR_SECONDS;

pub(crate) async fn get_caller_identity(
    context: &Context<'_>,
    _: GetCallerIdentityInput,
) -> Result<GetCallerIdentityOutput> {
    let principal = &context.requester.identity.principal;
    Ok(GetCallerIdentityOutput {
        arn: Some(principal.arn().to_owned()),
        user_id: Some(principal.user_id()),
        account: principal.account().map(str::to_owned),
    })
}

/// The account is encoded in the id. So the reply does not tell whether the key exists.
pub(crate) async fn get_access_key_info(
    _: &Context<'_>,
    input: GetAccessKeyInfoInput,
) -> Result<GetAccessKeyInfoOutput> {
    match api_iam::ids::account_of(&input.access_key_id) {
        None => Err(ApiError::new(&specs::VALIDATION, "Access key ID is not valid.")),
        account => Ok(GetAccessKeyInfoOutput { account }),
    }
}

pub(crate) async fn get_session_token(
    context: &Context<'_>,
    input: GetSessionTokenInput,
) -> Result<GetSessionTokenOutput> {
    unsupported(MFA, input.serial_number.or(input.token_code))?;
    check_token_size(input.minimum_session_token_size)?;
    let (session, seconds) = own_session(context, input.duration_seconds)?;
    let options = SessionOptions { seconds, ..SessionOptions::default() };
    let started = start(context, session, options).await?;
    Ok(GetSessionTokenOutput {
        credentials: started.credentials,
        session_token_utilization: started.percent,
        session_token_size: started.token_bytes,
    })
}

pub(crate) async fn get_federation_token(
    context: &Context<'_>,
    input: GetFederationTokenInput,
) -> Result<GetFederationTokenOutput> {
    check_token_size(input.minimum_session_token_size)?;
    catch_up(context).await?;
    let (mut session, seconds) = own_session(context, input.duration_seconds)?;
    let user = FederatedUser {
        federated_user_id: format!("{}:{}", session.account, input.name),
        arn: federated_user_arn(context, &input.name),
    };
    session.name = Some(input.name);
    let options = SessionOptions {
        seconds,
        policy: input.policy,
        policy_arns: input.policy_arns,
        attributes: SessionAttributes::new(&input.tags.unwrap_or_default(), &[], None)?,
    };
    let started = start(context, session, options).await?;
    Ok(GetFederationTokenOutput {
        credentials: started.credentials,
        federated_user: Some(user),
        packed_policy_size: started.packed_percent.or(Some(0)),
        session_token_utilization: started.percent,
        session_token_size: started.token_bytes,
    })
}

/// A session with the caller's rights, and its duration. A root's is cut to an hour, as on AWS.
fn own_session(context: &Context<'_>, seconds: Option<u32>) -> Result<(TokenSession, u32)> {
    let seconds = seconds.unwrap_or(USER_SECONDS_DEFAULT);
    let (account, subject, seconds) = match context.requester.identity.principal.clone() {
        Principal::Root { account, .. } => {
            (account, SessionSubject::Root, seconds.min(HOUR_SECONDS))
        }
        Principal::User { account, name, id, .. } => {
            (account, SessionSubject::User { name, id }, seconds)
        }
        _ => {
            let operation = context.call.operation.0.name;
            return Err(access_denied(format!("Cannot call {operation} with session credentials")));
        }
    };
    let session = TokenSession { account, subject, ..TokenSession::default() };
    Ok((session, seconds))
}
