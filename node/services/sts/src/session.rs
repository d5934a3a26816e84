//! What all operations that issue credentials share.

use api_iam::token::TokenSession;
use api_sts::session::SessionAttributes;
use api_sts::{AssumeRoleInput, Credentials, PolicyDescriptorType, specs};
use api_wire::arn::Arn;
use api_wire::error::{ApiError, internal_failure, service_unavailable};
use api_wire::timestamp::Timestamp;
use node_core::access::{AccessMode, CompiledPolicy, PolicyKind};
use node_identity::{AccountDirectory, EntityKind};

use crate::{Context, Result};

pub(crate) const HOUR_SECONDS: u32 = 3600;
pub(crate) const MFA: &str = "MFA (SerialNumber and TokenCode)";
const SOURCE_IDENTITY: &str = "aws:SourceIdentity";
/// The condition key in which a session carries the keys of its transitive tags.
const TRANSITIVE_KEYS: &str = "millrace:TransitiveTagKeys";

/// What a request asks of a new session.
#[derive(Default)]
pub(crate) struct SessionOptions {
    pub(crate) seconds: u32,
    pub(crate) policy: Option<String>,
    pub(crate) policy_arns: Option<Vec<PolicyDescriptorType>>,
    pub(crate) attributes: SessionAttributes,
}

/// The members that all replies with credentials have.
pub(crate) struct StartedSession {
    pub(crate) credentials: Option<Credentials>,
    /// How much of a token's room the session takes.
    pub(crate) percent: Option<u32>,
    /// The same, if the session has policies or tags.
    pub(crate) packed_percent: Option<u32>,
    pub(crate) token_bytes: Option<u32>,
}

/// Completes an authorized session with the options, and issues its credentials.
pub(crate) async fn start(
    context: &Context<'_>,
    mut session: TokenSession,
    options: SessionOptions,
) -> Result<StartedSession> {
    let SessionAttributes { tags, transitive_keys, source_identity } = options.attributes;
    session.tags = tags;
    session.keys.extend(transitive_keys.into_iter().map(|key| (TRANSITIVE_KEYS.to_owned(), key)));
    session.keys.extend(source_identity.map(|name| (SOURCE_IDENTITY.to_owned(), name)));
    session.policy = options.policy;
    session.policy_arns =
        options.policy_arns.into_iter().flatten().map(|policy| policy.arn).collect();
    session.issued_ms = now_ms(context)? / 1000 * 1000;
    session.expires_ms = session.issued_ms + u64::from(options.seconds) * 1000;
    let percent = session.packed_percent();
    if percent > 100 {
        let message = format!(
            "Packed policy consumes {percent}% of allotted space, please use smaller policy."
        );
        return Err(ApiError::new(&specs::PACKED_POLICY_TOO_LARGE, message));
    }
    check_policies(context, &session)?;
    let expiration = Timestamp::from_millis(session.expires_ms).ok_or_else(internal_failure)?;
    let is_plain =
        session.policy.is_none() && session.policy_arns.is_empty() && session.tags.is_empty();
    let issued = node_identity::issue(context, session).await?;
    Ok(StartedSession {
        percent: Some(percent),
        packed_percent: (!is_plain).then_some(percent),
        token_bytes: issued.token.len().try_into().ok(),
        credentials: Some(Credentials {
            access_key_id: issued.access_key_id,
            secret_access_key: issued.secret,
            session_token: issued.token,
            expiration,
        }),
    })
}

fn check_policies(context: &Context<'_>, session: &TokenSession) -> Result {
    let malformed = |message: String| ApiError::new(&specs::MALFORMED_POLICY_DOCUMENT, message);
    if let Some(json) = &session.policy {
        CompiledPolicy::parse("", json, PolicyKind::Identity)
            .map_err(|reason| malformed(reason.to_string()))?;
    }
    let missing = context.backend.catalog.read(|catalog| {
        let directory = AccountDirectory::new(catalog, &session.account);
        session.policy_arns.iter().find(|arn| directory.by_arn(EntityKind::Policy, arn).is_none())
    });
    match missing {
        Some(arn) => Err(malformed(format!("Policy {arn} does not exist or is not attachable."))),
        None => Ok(()),
    }
}

/// The request's attributes, with those that the caller's own session passes on.
pub(crate) fn chained_attributes(
    context: &Context<'_>,
    input: &AssumeRoleInput,
) -> Result<SessionAttributes> {
    let keys = &context.requester.identity.keys;
    let transitive_keys = keys.get(TRANSITIVE_KEYS);
    let tag =
        |key: &String| Some((key.clone(), keys.get(&format!("aws:PrincipalTag/{key}")).pop()?));
    let given = SessionAttributes::new(
        input.tags.as_deref().unwrap_or_default(),
        input.transitive_tag_keys.as_deref().unwrap_or_default(),
        input.source_identity.clone(),
    );
    given?.inherit(SessionAttributes {
        tags: transitive_keys.iter().filter_map(tag).collect(),
        transitive_keys: transitive_keys.into_iter().collect(),
        source_identity: keys.get(SOURCE_IDENTITY).pop(),
    })
}

/// Catches up with the catalog. In enforce mode, the permission check has already done so.
pub(crate) async fn catch_up(context: &Context<'_>) -> Result {
    match context.backend.access.mode() {
        AccessMode::Enforce => Ok(()),
        AccessMode::Audit | AccessMode::Off => context.catch_up().await,
    }
}

/// Fails while the node does not know the time.
pub(crate) fn now_ms(context: &Context<'_>) -> Result<u64> {
    Ok(context.backend.env.clock.stamp().ok_or_else(service_unavailable)?.0)
}

/// Rejects a role's ARN without a partition, a service or a resource. The message calls it `name`.
pub(crate) fn check_arn(arn: &str, name: &str) -> Result {
    match Arn::parse(arn) {
        Some(arn) if ![arn.partition, arn.service, arn.resource].contains(&"") => Ok(()),
        _ => Err(ApiError::new(&specs::VALIDATION, format!("{name} is invalid"))),
    }
}

/// Rejects a `MinimumSessionTokenSize` other than the default, because tokens are not padded.
pub(crate) fn check_token_size(bytes_min: Option<u32>) -> Result {
    unsupported("MinimumSessionTokenSize", bytes_min.filter(|bytes| *bytes > 0))
}

/// Rejects an option if the request has it.
pub(crate) fn unsupported<T>(name: &str, value: Option<T>) -> Result {
    match value {
        Some(_) => {
            Err(ApiError::new(&specs::VALIDATION, format!("Millrace does not support {name}.")))
        }
        None => Ok(()),
    }
}

/// `AccessDenied`, for a call that cannot be served in any mode.
pub(crate) fn access_denied(message: impl Into<String>) -> ApiError {
    api_sts::SERVICE.unauthorized(message.into())
}
