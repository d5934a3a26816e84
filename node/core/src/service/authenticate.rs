//! Authentication: finds out who sent a request, before its input is decoded.
//!
//! The access key is looked up among the root keys and in this node's replica of the catalog, and
//! the signature is verified with its secret. The access mode decides whether a failure rejects the
//! request, is only recorded, or is ignored. `authorize.rs` then checks what the caller may do.

use std::sync::Arc;
use std::time::Duration;

use api_wire::arn::partition_of;
use api_wire::error::{self, ApiError};
use api_wire::signature::{AuthError, SignedHead, SignedRequest, payload_hash};
use api_wire::sigv4::{Caller, Signature};
use api_wire::types::AccountId;
use http::header::AUTHORIZATION;
use http::request::Parts;
use raft::machine::catalog::Catalog;

use super::management::audit_event;
use super::{PermissionChecks, RunningServices, Service, ServiceApiCall};
use crate::access::audit::DenialReason;
use crate::access::credentials::{CredentialsLookup, LookupVersions, PresentedKey};
use crate::access::{
    AccessMode, CallerIdentity, CredentialsKind, Principal, RequestOrigin, Requester,
};

/// How long a request with an unknown key waits for the catalog. Anyone can send such requests.
const UNKNOWN_KEY_TIMEOUT: Duration = Duration::from_secs(1);

/// The length of the access key ids that IAM and STS issue.
const KEY_ID_BYTES: usize = 20;

/// Verifies a request, given the caller's secret and the time in milliseconds since the epoch.
pub type VerifySignature<'a> = &'a (dyn Fn(&str, u64) -> Result<(), AuthError> + Sync);

/// How a request proves that its sender has the secret.
#[derive(Clone, Copy)]
pub(crate) enum SignatureProof<'a> {
    /// The request has a Signature Version 4 over this body, as it was sent.
    Body(&'a [u8]),
    /// The service supplies its own verification.
    Custom(VerifySignature<'a>),
}

impl RunningServices {
    /// Identifies the caller, and sets the call's account.
    ///
    /// # Errors
    /// If the mode is enforce and the caller is not authenticated.
    pub(crate) async fn authenticate(
        &self,
        service: &dyn Service,
        call: &mut ServiceApiCall,
        head: &Parts,
        proof: SignatureProof<'_>,
        request_id: &str,
    ) -> Result<(Requester, PermissionChecks), ApiError> {
        let access = &self.backend.access;
        let lookup = self.look_up(&call.caller, head).await?;
        let mut requester = Requester {
            identity: lookup.identity.clone(),
            kind: CredentialsKind::LongTerm,
            has_known_key: lookup.credentials.is_some(),
            origin: RequestOrigin::of(head, call.caller.region.as_str(), &access.trusted_proxies),
        };
        if let Some(credentials) = &lookup.credentials {
            let account = requester.account().and_then(AccountId::parse);
            call.caller.account = account.ok_or_else(error::internal_failure)?;
            requester.kind = credentials.kind;
            if let SignatureProof::Body(body) = proof {
                requester.origin.body_hash = payload_hash(body);
            }
        }
        if access.mode() == AccessMode::Off {
            return Ok((requester, PermissionChecks::Skipped));
        }
        let body_hash = &requester.origin.body_hash;
        let Err(failure) = self.verify(&lookup, call, head, proof, body_hash) else {
            return Ok((requester, PermissionChecks::Final));
        };
        let anonymous = requester.with_identity(CallerIdentity::new(Principal::Anonymous));
        // A request that names a key is never anonymous: its account is set by now.
        let is_unsigned = failure == AuthError::Unsigned && call.caller.access_key.is_none();
        if is_unsigned && service.accepts_unsigned(call.operation.0.name) {
            return Ok((anonymous, PermissionChecks::Final));
        }
        access.enforce(self.reject(failure, call, &anonymous, request_id))?;
        // Audit mode has recorded this request as denied, so later checks need not record it again.
        Ok((requester, PermissionChecks::Skipped))
    }

    /// Records a failed authentication, and returns its error.
    pub(super) fn reject(
        &self,
        failure: AuthError,
        call: &ServiceApiCall,
        requester: &Requester,
        request_id: &str,
    ) -> ApiError {
        if self.backend.env.clock.now().0 == 0 {
            // The node does not know the time yet, which is not the caller's fault.
            return error::service_unavailable();
        }
        let reason = DenialReason::of(&failure);
        let error = call.framing.service.unauthenticated(failure);
        let mut event = audit_event(call, requester, request_id, "");
        if !requester.has_known_key && event.access_key_id.is_some_and(|id| id.len() > KEY_ID_BYTES)
        {
            // The client may have swapped its key id and its secret.
            event.access_key_id = Some("(hidden: too long for an access key id)");
        }
        self.backend.access.trail.record_denial(
            &event,
            reason,
            error.spec().query_code,
            error.message(),
        );
        error
    }

    fn verify(
        &self,
        lookup: &CredentialsLookup,
        call: &ServiceApiCall,
        head: &Parts,
        proof: SignatureProof<'_>,
        body_hash: &str,
    ) -> Result<(), AuthError> {
        let now = self.backend.env.clock.now();
        let secret = || {
            let credentials = lookup.credentials.as_ref().ok_or(AuthError::UnknownKey)?;
            if now.0 == 0 || credentials.expires.is_some_and(|end| end <= now) {
                return Err(AuthError::ExpiredToken);
            }
            Ok(credentials.secret.as_str())
        };
        match proof {
            SignatureProof::Body(_) => {}
            SignatureProof::Custom(_) if call.caller.access_key.is_none() => {
                return Err(AuthError::Unsigned);
            }
            SignatureProof::Custom(verify) => return verify(secret()?, now.0),
        }
        let signed = SignedRequest::parse(head.into())?;
        lookup.with_signing_key(secret()?, signed.scope(), |key| {
            signed.verify(call.framing.service, key, body_hash, now.0)
        })
    }

    /// The account whose access key a request names, if this node knows the key.
    pub(crate) fn claimed_account(&self, head: &Parts) -> Option<String> {
        let (lookup, _) = self.look_up_locally(&caller(head)?, head, false);
        lookup.credentials.as_ref()?.identity.principal.account().map(str::to_owned)
    }

    /// Whether a request has a valid signature. Nothing is recorded.
    pub(crate) async fn is_signed(&self, head: &Parts, body: &[u8]) -> bool {
        let verified = async {
            let lookup = self.look_up(&caller(head)?, head).await.ok()?;
            let signed = SignedRequest::parse(head.into()).ok()?;
            let (service, now) =
                (self.registry.framing_of(head).service, self.backend.env.clock.now());
            let verify = |key: &_| signed.verify(service, key, &payload_hash(body), now.0);
            lookup
                .with_signing_key(&lookup.credentials.as_ref()?.secret, signed.scope(), verify)
                .ok()
        };
        verified.await.is_some()
    }

    /// Looks up the caller's access key. A key in IAM's format may just have been created through
    /// another node. So it counts as unknown only after this node's catalog has caught up.
    pub(super) async fn look_up(
        &self,
        caller: &Caller,
        head: &Parts,
    ) -> Result<Arc<CredentialsLookup>, ApiError> {
        let (lookup, is_final) = self.look_up_locally(caller, head, false);
        if is_final {
            return Ok(lookup);
        }
        if Box::pin(self.backend.catalog.catch_up(UNKNOWN_KEY_TIMEOUT)).await.is_err() {
            self.backend.access.enforce(error::service_unavailable())?;
        }
        Ok(self.look_up_locally(caller, head, true).0)
    }

    /// Looks up an access key in the local catalog. Also returns whether the result is final.
    fn look_up_locally(
        &self,
        caller: &Caller,
        head: &Parts,
        is_current: bool,
    ) -> (Arc<CredentialsLookup>, bool) {
        let access = &self.backend.access;
        let (id, region) =
            (caller.access_key.as_deref().unwrap_or_default(), caller.region.as_str());
        let token = SignedHead::from(head).session_token();
        // The versions are read first, so that a change during the lookup invalidates its result.
        let versions = LookupVersions {
            catalog_version: self.backend.catalog.read(Catalog::version),
            root_version: access.root.version(),
        };
        let presented = PresentedKey {
            access_key_id: id.to_owned(),
            partition: partition_of(region),
            token_hash: token.as_deref().map(|token| payload_hash(token.as_bytes())),
        };
        let is_still_valid =
            |lookup: &CredentialsLookup| self.backend.catalog.read(|c| lookup.is_valid_in(c));
        if let Some(lookup) = access.credentials.get(&presented, &versions, is_still_valid) {
            return (lookup, true);
        }
        let root = access.root.credentials(id, region).filter(|_| token.is_none());
        let mut services = self.all.iter();
        let issued = || {
            services.find_map(|service| service.credentials(&self.backend, id, token.as_deref()))
        };
        let lookup = Arc::new(CredentialsLookup::new(versions, root.or_else(issued), caller));
        let may_be_new = id.len() == KEY_ID_BYTES && matches!(id.get(..4), Some("AKIA" | "ASIA"));
        let is_final = is_current || !may_be_new || lookup.credentials.is_some();
        if is_final {
            access.credentials.insert(presented, lookup.clone());
        }
        (lookup, is_final)
    }
}

/// The caller that a request's head claims.
fn caller(head: &Parts) -> Option<Caller> {
    let authorization = head.headers.get(AUTHORIZATION).and_then(|value| value.to_str().ok());
    Caller::of(&Signature::of(authorization, head.uri.query())).ok()
}
