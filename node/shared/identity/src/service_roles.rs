//! Roles that a user hands to a service, such as the role of a delivery stream.

use std::time::Duration;

use api_iam::token::{SessionSubject, TokenSession};
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use node_core::access::{
    AccessControl, AccessMode, ConditionKeys, CredentialsKind, PolicyTarget, Requester,
};
use node_core::routing::catalog::CatalogView;
use node_core::service::{Backend, ServiceRequest};

use crate::credentials::{IssuedCredentials, seal, token_key};
use crate::directory::AccountDirectory;
use crate::entity::EntityKind;

/// Checks that the caller may hand a role to a service, such as `firehose.amazonaws.com`. For a
/// row of `permissions!`.
///
/// # Errors
/// In enforce mode, if the caller lacks `iam:PassRole` or the role is in another account.
pub fn pass_role(
    request: &ServiceRequest<'_>,
    role_arn: &str,
    service: &str,
) -> Result<(), ApiError> {
    const ACTION: &str = "iam:PassRole";
    let arn = Arn::parse(role_arn).filter(|arn| request.requester.account() == Some(arn.account));
    let Some(arn) = arn else {
        return request.deny(ACTION, role_arn, "because the role is in another account");
    };
    // The trust policy has no say in who passes its role.
    let tags = request.target(arn).map(|role| role.tags.clone());
    let target = PolicyTarget::new(role_arn, "", &tags.unwrap_or_default());
    let keys = ConditionKeys::default().with("iam:PassedToService", service);
    request.authorize(ACTION, &target, &keys)
}

/// The session in which `service` acts for the resource `source_arn`. It has the role's current
/// policies from the local catalog, so ask again for each piece of work.
///
/// Returns `None` in enforce mode if the role is missing or does not trust the service. In other
/// modes the service acts as itself if the role is missing.
pub fn service_session(
    access: &AccessControl,
    catalog: &CatalogView,
    service: &str,
    source_arn: &str,
    role_arn: &str,
) -> Option<Requester> {
    let principal = Requester::service(service, source_arn);
    let role = catalog.read(|catalog| {
        let directory = AccountDirectory::new(catalog, Arn::parse(role_arn)?.account);
        let role = directory.by_arn(EntityKind::Role, role_arn)?;
        Some((role.target(), directory.identity(&role, service)))
    });
    let Some((trust, identity)) = role else {
        return (access.mode() != AccessMode::Enforce).then_some(principal);
    };
    // The trust policies in Firehose's guide expect the resource's account as the external id.
    let account = Arn::parse(source_arn).map_or("", |arn| arn.account);
    let keys = ConditionKeys::default().with("sts:ExternalId", account);
    access.check(&principal, "sts:AssumeRole", &trust, &keys).ok()?;
    let mut session = principal.with_identity(identity);
    session.kind = CredentialsKind::AssumedRole;
    Some(session)
}

/// A role's session for code that a service runs. Check the role with [`service_session`] first.
pub struct ServiceSession<'a> {
    /// The account that owns the code.
    pub account: &'a str,
    /// The role.
    pub role_arn: &'a str,
    /// The session's name.
    pub name: &'a str,
    /// Further condition keys with their values.
    pub keys: Vec<(String, String)>,
    /// How long the credentials are valid.
    pub lifetime: Duration,
}

impl ServiceSession<'_> {
    /// Returns credentials and the role's id. Needs [`prepare_sessions`](crate::prepare_sessions).
    /// If access is not enforced, the role may be missing: the access key then names the account.
    pub fn issue(self, backend: &Backend) -> Option<(IssuedCredentials, String)> {
        let role = backend.catalog.read(|catalog| {
            let role = AccountDirectory::new(catalog, self.account)
                .by_arn(EntityKind::Role, self.role_arn)?;
            Some((role.name().to_owned(), role.id().to_owned()))
        });
        let Some((name, id)) = role else {
            let [access_key_id, secret, token] =
                [self.account, "unchecked", "unchecked"].map(str::to_owned);
            let issued = IssuedCredentials { access_key_id, secret, token };
            return (backend.access.mode() != AccessMode::Enforce)
                .then_some((issued, String::new()));
        };
        let now = backend.env.clock.stamp()?.0;
        let session = TokenSession {
            account: self.account.to_owned(),
            subject: SessionSubject::Role { name, id: id.clone() },
            name: Some(self.name.to_owned()),
            keys: self.keys,
            issued_ms: now,
            expires_ms: now + self.lifetime.as_millis() as u64,
            ..TokenSession::default()
        };
        Some((seal(backend, &token_key(backend)?, session, String::new()).ok()?, id))
    }
}
