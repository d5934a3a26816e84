//! Checks a request's permissions, after its input is validated and before its handler runs.
//!
//! Checks read this node's replica of the catalog, which may be behind. A data-plane call that the
//! replica allows proceeds without a network round trip. Every other call is checked after the
//! replica has caught up. So a stale policy never denies a call, and never allows a management
//! call.

use std::sync::Arc;

use api_wire::arn::Arn;
use api_wire::error::{self, ApiError};
use api_wire::protocol::OperationInput;
use api_wire::signature::AuthError;
use api_wire::types::AccountId;
use futures::future::BoxFuture;

use super::management::audit_event;
use super::{HandlerContext, ServiceRequest};
use crate::access::audit::DenialReason;
use crate::access::{AccessDenial, AccessMode, ConditionKeys, PolicyTarget, Principal};

/// The permissions that a service demands for the input `I`. See
/// [`permissions!`](crate::permissions).
#[diagnostic::on_unimplemented(
    message = "no action and resource are declared for `{I}`",
    note = "add a row to the service's `permissions!`"
)]
pub trait Permissions<I>: Sized {
    /// Checks the permissions. This may run twice for a request, and must change nothing.
    fn check(context: &HandlerContext<'_, Self>, input: &I) -> Result<(), ApiError>;
}

/// Declares the action and the resource of each operation, by its handler's input type.
/// [`handlers!`](crate::handlers) does not compile while one is missing.
///
/// ```text
/// node_core::permissions! { Kinesis, |context, input|
///     PutRecord, PutRecords =>
///         context.authorize_input(&context.action(), input, &ConditionKeys::default());
/// }
/// ```
#[macro_export]
macro_rules! permissions {
    ($service:ty, |$context:ident, $input:ident| $($($type:ty),+ => $check:expr;)*) => {
        $($(impl $crate::service::Permissions<$type> for $service {
            #[allow(unused_variables, reason = "a row need not use both")]
            fn check(
                $context: &$crate::service::HandlerContext<'_, Self>,
                $input: &$type,
            ) -> ::std::result::Result<(), ::api_wire::error::ApiError> {
                $check
            }
        })+)*
    };
}

/// How a request's checks behave.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum PermissionChecks {
    /// No denial is recorded or enforced. Enforce mode never uses this.
    Skipped,
    /// The catalog may be behind, so a denial is not recorded.
    Tentative,
    /// A denial is recorded.
    Final,
}

type Check<'a> = &'a (dyn Fn(&ServiceRequest<'_>) -> Result<(), ApiError> + Sync);

impl ServiceRequest<'_> {
    /// Runs the operation's row of [`permissions!`](crate::permissions).
    ///
    /// # Errors
    /// If the mode is enforce and the row fails.
    pub async fn check_permissions(&mut self, check: Check<'_>) -> Result<(), ApiError> {
        if self.passes_at_once(check) {
            return Ok(());
        }
        self.refresh().await?;
        check(self)
    }

    /// Whether the call may proceed without catching up with the catalog.
    fn passes_at_once(&mut self, check: Check<'_>) -> bool {
        if self.backend.access.mode() != AccessMode::Enforce {
            // The row runs only to record denials and to name the resource in the audit trail. The
            // handler reports any other error.
            if self.checks == PermissionChecks::Final || self.management.is_some() {
                drop(check(self));
            }
            return true;
        }
        if self.target_service.data_operations().contains(&self.call.operation.0.name) {
            self.checks = PermissionChecks::Tentative;
            let is_allowed = check(self).is_ok();
            self.checks = PermissionChecks::Final;
            return is_allowed;
        }
        false
    }

    /// Catches up with the catalog, and reads the caller's policies again.
    fn refresh(&mut self) -> BoxFuture<'_, Result<(), ApiError>> {
        Box::pin(async move {
            self.catch_up().await?;
            if self.requester.has_known_key {
                let lookup = self.services.look_up(&self.call.caller, self.head).await?;
                if lookup.credentials.is_none() {
                    return Err(self.services.reject(
                        AuthError::UnknownKey,
                        &self.call,
                        &self.requester,
                        self.request_id,
                    ));
                }
                self.requester.identity = lookup.identity.clone();
            }
            Ok(())
        })
    }

    /// The IAM action that has the operation's name, such as `iam:GetUser`.
    pub fn action(&self) -> String {
        [self.call.framing.service.signing_name, self.call.operation.0.name].join(":")
    }

    /// The policy and tags of any service's resource, if this node knows it.
    pub fn target(&self, arn: Arn<'_>) -> Option<Arc<PolicyTarget>> {
        let mut services = self.services.all.iter();
        services.find(|service| service.signing_name() == arn.service)?.target(self.backend, arn)
    }

    /// [`ServiceRequest::authorize_arn`] for the input's resource, or for `*` if it has none.
    pub fn authorize_input(
        &self,
        action: &str,
        input: &impl OperationInput,
        keys: &ConditionKeys,
    ) -> Result<(), ApiError> {
        match input.resource(&self.call.caller) {
            Some(arn) => self.authorize_arn(action, arn, keys),
            None => self.authorize(action, &PolicyTarget::any(), keys),
        }
    }

    /// Whether the caller is the root of the account that owns the input's resource. That root may
    /// always replace the resource's policy, or a careless `Deny` would lock everyone out
    /// permanently.
    pub fn is_root_of(&self, input: &impl OperationInput) -> bool {
        let owner = input.resource(&self.call.caller).map(|arn| arn.account);
        matches!(self.requester.identity.principal, Principal::Root { .. })
            && self.requester.account() == owner
    }

    /// [`ServiceRequest::authorize`] for the resource with this ARN, which need not exist.
    pub fn authorize_arn(
        &self,
        action: &str,
        arn: Arn<'_>,
        keys: &ConditionKeys,
    ) -> Result<(), ApiError> {
        match self.target(arn) {
            Some(target) => self.authorize(action, &target, keys),
            // The resource may just have been created, with a policy that denies the action.
            None if self.checks == PermissionChecks::Tentative => Err(error::service_unavailable()),
            None => self.authorize(action, &PolicyTarget::named(arn), keys),
        }
    }

    /// Checks that the caller may perform an action. `keys` are the operation's condition keys.
    ///
    /// # Errors
    /// The service's error for a denial, if the mode is enforce.
    pub fn authorize(
        &self,
        action: &str,
        target: &PolicyTarget,
        keys: &ConditionKeys,
    ) -> Result<(), ApiError> {
        self.name_resource(&target.arn);
        let denied = self.backend.access.denial(&self.requester, action, target, keys);
        denied.map_or(Ok(()), |denied| self.reject(&denied, &target.arn))
    }

    /// Checks an operation that sees or changes the cluster, or other accounts. Its action is
    /// `millrace:OPERATION`, which no wildcard for AWS's actions grants.
    ///
    /// # Errors
    /// As for [`ServiceRequest::authorize`]. Callers outside the operator's account are always
    /// denied.
    pub fn authorize_cluster(&self, target: &PolicyTarget) -> Result<(), ApiError> {
        let action = format!("millrace:{}", self.call.operation.0.name);
        if self.requester.account() == Some(AccountId::default_account().as_str()) {
            return self.authorize(&action, target, &ConditionKeys::default());
        }
        self.name_resource(&target.arn);
        self.deny(&action, &target.arn, "because only account 000000000000 may do so")
    }

    /// Names the call's resource in the audit trail. Only the first name counts.
    pub fn name_resource(&self, arn: &str) {
        if let Some(call) = &self.management {
            call.name_resource(&arn);
        }
    }

    /// Denies an action by a rule that no policy can lift. `reason` starts with "because".
    ///
    /// # Errors
    /// As for [`ServiceRequest::authorize`].
    pub fn deny(&self, action: &str, resource: &str, reason: &str) -> Result<(), ApiError> {
        self.reject(&AccessDenial::new(&self.requester, action, resource, reason), resource)
    }

    fn reject(&self, denied: &AccessDenial, resource: &str) -> Result<(), ApiError> {
        let access = &self.backend.access;
        let error = self.call.framing.service.unauthorized(denied.to_string());
        if self.checks == PermissionChecks::Final {
            let event = audit_event(&self.call, &self.requester, self.request_id, resource);
            access.trail.record_denial(
                &event,
                DenialReason::Policy,
                "AccessDenied",
                error.message(),
            );
            if let (Some(call), AccessMode::Enforce) = (&self.management, access.mode()) {
                call.note_denial();
            }
        }
        access.enforce(error)
    }
}
