//! A request as a service sees it: its input, its caller and its idempotency key.
//!
//! The key is called the *invocation*. SDKs send the same invocation id with each retry of a call,
//! and the key is derived from that id. Commands carry the key, so a state machine can recognise a
//! retry and repeat its first answer.

use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use api_wire::endpoint::EndpointUrl;
use api_wire::error::ApiError;
use api_wire::protocol::{self, OperationInput, OperationSpec};
use api_wire::types::MessageId;
use bytes::Bytes;
use http::header::AUTHORIZATION;
use http::request::Parts;
use raft::command::catalog::{ResourceKey, ResourceType};
use raft::env::{Env, MemoryShare};

use super::{Backend, ManagementCall, PermissionChecks, RunningServices, Service};
use crate::access::{AccessMode, Principal, Requester};

/// A long poll with a larger body keeps its share of the memory budget while it waits.
const POLL_BYTES: usize = 4 << 10;

/// An operation of any service.
#[derive(Clone, Copy, Debug)]
pub struct DynOperation(pub &'static OperationSpec);

impl protocol::ServiceOperation for DynOperation {
    #[inline]
    fn spec(self) -> &'static OperationSpec {
        self.0
    }
}

/// A request whose operation and caller are known.
pub type ServiceApiCall = protocol::ApiCall<DynOperation>;

/// A request that a service is processing, with access to the cluster.
pub struct ServiceRequest<'a> {
    /// Access to the cluster.
    pub backend: &'a Backend,
    /// The operation and the caller.
    pub call: ServiceApiCall,
    /// The caller's identity.
    pub requester: Requester,
    /// The HTTP method, URI and headers.
    pub head: &'a Parts,
    /// The id that the response and the audit trail carry.
    pub request_id: &'a str,
    /// The idempotency key.
    pub invocation: Bytes,
    /// The time spent waiting for an event.
    pub waited: WaitTime,
    /// The body's share of the port's memory budget.
    pub(crate) body: MemoryShare,
    /// The service that the request is for.
    pub(crate) target_service: &'a dyn Service,
    pub(crate) services: &'a RunningServices,
    pub(crate) checks: PermissionChecks,
    /// Set if the audit trail records this request.
    pub(crate) management: Option<Box<ManagementCall>>,
}

impl ServiceRequest<'_> {
    /// The endpoint that the caller used, which is the base of URLs in the response. It is parsed
    /// on demand, because few operations need it. An operation must call this before it changes
    /// anything.
    pub fn endpoint(&self) -> Result<EndpointUrl, ApiError> {
        self.backend.addresses.endpoint(self.head)
    }

    /// Hashes the idempotency key with its caller. Otherwise a client could choose the key of
    /// another call or of a worker's command, and so suppress that call or get its answer.
    ///
    /// With a known access key, the hash covers the principal, the operation, the URL and the body.
    /// For other callers it covers only the account. Unless access is enforced, their key stays
    /// unchanged, because they can claim any account.
    pub(crate) fn bind_invocation(&mut self) {
        if !self.requester.has_known_key && self.backend.access.mode() != AccessMode::Enforce {
            return;
        }
        let body_hash = std::mem::take(&mut self.requester.origin.body_hash);
        let mut digest = ring::digest::Context::new(&ring::digest::SHA256);
        digest.update(&self.invocation);
        if self.requester.has_known_key {
            let principal = match &self.requester.identity.principal {
                // An SDK may retry with refreshed credentials, whose session has another name.
                Principal::RoleSession { role_id: id, .. } | Principal::User { id, .. } => {
                    id.as_str()
                }
                other => other.arn(),
            };
            let Parts { uri, headers, .. } = self.head;
            // The query of a presigned URL changes with each signature.
            let query = uri.query().filter(|_| headers.contains_key(AUTHORIZATION));
            let operation = self.call.operation.0.name;
            for part in [principal, operation, uri.path(), query.unwrap_or_default(), &body_hash] {
                digest.update(part.as_bytes());
                digest.update(b" ");
            }
        } else {
            digest.update(self.requester.account().unwrap_or_default().as_bytes());
        }
        self.invocation = Bytes::copy_from_slice(&digest.finish().as_ref()[..16]);
    }

    /// The idempotency key for one of the call's commands to the catalog, bound to the operation
    /// and the caller. Clients choose their keys, and a remembered answer can hold a secret.
    pub(super) fn invocation_for(&self, command: &str) -> Bytes {
        let (call, user_id) = (&self.call, self.requester.identity.principal.user_id());
        let (service, operation) = (call.framing.service.signing_name, call.operation.0.name);
        let scope = [service, operation, command, call.caller.account.as_str(), &user_id].join(" ");
        let bound = [&self.invocation[..], scope.as_bytes()].concat();
        Bytes::copy_from_slice(&ring::digest::digest(&ring::digest::SHA256, &bound).as_ref()[..16])
    }

    /// The key of a resource in the caller's account and region.
    pub fn own_key(&self, resource_type: ResourceType, name: &str) -> ResourceKey {
        let caller = &self.call.caller;
        ResourceKey::new(resource_type, caller.account.as_str(), caller.region.as_str(), name)
    }

    /// The id of the caller's user or session. For an unknown access key it is the account.
    pub fn sender_id(&self) -> String {
        if self.requester.has_known_key {
            self.requester.identity.principal.user_id()
        } else {
            self.call.caller.account.to_string()
        }
    }

    /// Reads the call's input, and drops its body. Only the protocols of the operations `O` are
    /// compiled.
    ///
    /// # Errors
    /// If the input is invalid.
    pub fn input<O: protocol::ServiceOperation, I: OperationInput>(
        &mut self,
    ) -> Result<I, ApiError> {
        let input = self.call.decode_as::<O, I>();
        if let (Some(call), Ok(input)) = (&self.management, &input)
            && let Some(arn) = input.resource(&self.call.caller)
        {
            call.name_resource(&arn);
        }
        self.call.forget_body();
        // A small long poll releases its share, because the limit on polls bounds its memory. Other
        // inputs keep theirs: they are as large as their body, but are answered soon.
        if self.target_service.may_wait(self.call.operation.0.name)
            && self.body.bytes() <= POLL_BYTES
        {
            self.body.release();
        }
        input
    }
}

/// The time that a request spent waiting, in nanoseconds.
#[derive(Default)]
pub struct WaitTime(AtomicU64);

impl WaitTime {
    /// Adds waiting time.
    pub fn add(&self, time: Duration) {
        let nanos = u64::try_from(time.as_nanos()).unwrap_or(u64::MAX);
        self.0.fetch_add(nanos, Ordering::Relaxed);
    }

    /// The total waiting time.
    pub fn total(&self) -> Duration {
        Duration::from_nanos(self.0.load(Ordering::Relaxed))
    }
}

/// The idempotency key of an SDK call. It is stable across retries and differs between calls, even
/// if a client reuses one invocation id. SDKs send random UUIDs, whose 128 bits are mixed with the
/// operation and the body.
pub(crate) fn invocation(id: [u8; 16], operation: &str, body: &[u8]) -> Bytes {
    let content = crc32c::crc32c_append(crc32c::crc32c(operation.as_bytes()), body);
    let key = u128::from_le_bytes(id) ^ (u128::from(content) << 64 | body.len() as u128);
    Bytes::copy_from_slice(&key.to_le_bytes())
}

/// A random idempotency key, for a call that has none.
pub fn fresh_invocation(env: &Env) -> Bytes {
    let mut key = [0; 16];
    key[..8].copy_from_slice(&env.random.next_u64().to_le_bytes());
    key[8..].copy_from_slice(&env.random.next_u64().to_le_bytes());
    Bytes::copy_from_slice(&key)
}

/// A random UUID (RFC 9562, version 4), such as a request's id.
pub fn random_id(env: &Env) -> MessageId {
    let random = u128::from(env.random.next_u64()) << 64 | u128::from(env.random.next_u64());
    let id = uuid::Builder::from_random_bytes(random.to_be_bytes());
    MessageId(id.into_uuid().into_bytes())
}
