//! The interface between a node and its services.
//!
//! All services need the same authentication, limits, audit trail and access to Raft groups. This
//! module provides them once, so that a service contains only its operations. A service is a crate
//! with a type that implements [`Service`]. The binary's [`ServiceRegistry`] lists all services.
//!
//! A request passes through these steps:
//!
//! ```text
//! edge             reads the body; the registry recognises the operation
//! authenticate.rs  verifies the signature, and finds the caller
//! admit.rs         applies the limits of the caller's account
//! dispatch.rs      decodes and validates the input
//! authorize.rs     checks the operation's row of `permissions!`
//! the handler      sends commands to Raft groups (client.rs, create.rs, update.rs, tags.rs)
//! management.rs    records the call in the audit trail, if it is a management call
//! ```
//!
//! A service maps its operations to handlers with [`handlers!`](crate::handlers). Each handler gets
//! a [`HandlerContext`]: the service's own state and the [`ServiceRequest`]. The request holds the
//! caller, the node's [`Backend`], and the *invocation*. That is an idempotency key which stays the
//! same when an SDK retries, so a state machine can apply the call only once.
//!
//! A service can reach another without depending on its crate. `destinations.rs` delivers messages,
//! for example from a bucket to a topic. `internal_call.rs` runs another service's operation.
//!
//! [`Service`] has no generics and returns boxed futures, so a service's code is compiled once, in
//! its own crate.

use std::sync::Arc;

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol::{self, Body, Framing, RejectedRequest};
use bytes::Bytes;
use futures::future::BoxFuture;
use http::Response;
use http::request::Parts;
use raft::command::catalog::{QuotaExceeded, ResourceKey};
use raft::machine::Machine;
use raft::peers::pb::{ServiceCall, ServiceMessage};
use raft::types::GroupId;

use crate::access::{AccessKeyCredentials, PolicyTarget};
use crate::meters::Gauges;
use crate::metrics::{MetricDeclaration, MetricsPage};
use crate::routing::catalog::{CatalogView, SettingsSource};
use crate::routing::kinds::KindHandlers;
use crate::routing::local::CallReceiver;
use crate::workers::Workers;

mod address;
mod admit;
mod authenticate;
mod authorize;
mod backend;
pub mod client;
pub mod create;
pub mod destinations;
mod dispatch;
pub mod functions;
mod internal_call;
mod management;
mod request;
mod streaming;
mod tags;
pub mod update;

pub use address::PublicAddresses;
pub(crate) use authenticate::SignatureProof;
pub use authenticate::VerifySignature;
pub(crate) use authorize::PermissionChecks;
pub use authorize::Permissions;
pub use backend::Backend;
use destinations::{MessageTransfer, TransferError, TransferFuture};
pub(crate) use dispatch::ResidentBytes;
pub use dispatch::{Dispatch, HandlerContext, HandlerOutput, StreamedResponse};
pub use internal_call::{CallInput, InternalCall, InternalCallError};
pub(crate) use management::ManagementCall;
pub(crate) use request::invocation;
pub use request::{
    DynOperation, ServiceApiCall, ServiceRequest, WaitTime, fresh_invocation, random_id,
};
pub use streaming::{BodyReader, StreamingRequest, StreamingService};
pub use tags::Taggable;

/// The response to a request, once it is ready.
pub type PendingResponse<'a> = BoxFuture<'a, Response<Body>>;

/// One AWS service on one node. A service that only has operations overrides no method.
pub trait Service: std::any::Any + Dispatch + Send + Sync {
    /// The names of the data-plane operations, busiest first. The journal records calls to all
    /// other operations, except reads such as `Get…` and `List…`.
    fn data_operations(&self) -> &'static [&'static str] {
        &[]
    }

    /// Whether an operation may wait for something to happen, as a long poll does. Such requests
    /// do not count against the limit of concurrent requests.
    fn may_wait(&self, _operation: &str) -> bool {
        false
    }

    /// Whether an unsigned call reaches the operation's permissions, as the anonymous principal.
    fn accepts_unsigned(&self, _operation: &str) -> bool {
        false
    }

    /// Whether this service changes the limits of accounts. No limit applies when the cluster's
    /// root user calls it, so that a limit can always be lifted.
    fn manages_accounts(&self) -> bool {
        false
    }

    /// What an access key stands for, if this service issued it and it is active. The answer may
    /// depend only on the local catalog, because it is cached until that changes.
    fn credentials(
        &self,
        _backend: &Backend,
        _access_key_id: &str,
        _token: Option<&str>,
    ) -> Option<AccessKeyCredentials> {
        None
    }

    /// The policy and tags of one of this service's resources, if the local catalog has it.
    fn target(&self, _backend: &Backend, _arn: Arn<'_>) -> Option<Arc<PolicyTarget>> {
        None
    }

    /// The error for an account that has reached one of this service's quotas.
    fn over_quota(&self, _key: &ResourceKey, exceeded: QuotaExceeded) -> ApiError {
        client::unexpected_reply(&exceeded)
    }

    /// Answers a request that is not an API operation, if it is for this service. The edge calls
    /// this before it reads the body.
    fn route<'a>(&'a self, _backend: &'a Backend, _head: &'a Parts) -> Option<PendingResponse<'a>> {
        None
    }

    /// Claims a request whose body the service reads itself, as a stream. The edge calls this for
    /// every request, so it must be cheap.
    fn streaming(&self, _head: &Parts) -> Option<&dyn StreamingService> {
        None
    }

    /// The command that gives `machine` the settings of its resource, if the resource belongs to
    /// this service and the machine has older settings. A leader calls this before each batch.
    fn newer_settings(
        &self,
        _catalog: &CatalogView,
        _key: &ResourceKey,
        _machine: &Machine,
    ) -> Option<Bytes> {
        None
    }

    /// Adds another service's messages to one of this service's resources, without duplicates. The
    /// implementation checks the sender's permissions, and encrypts under the resource's key.
    fn accept<'a>(
        &'a self,
        _backend: &'a Backend,
        _transfer: MessageTransfer<'a>,
    ) -> TransferFuture<'a> {
        Box::pin(async { Err(TransferError::Missing) })
    }

    /// Adds the service's background workers.
    fn add_workers(&self, _backend: &Backend, _workers: &mut Workers) {}

    /// This service, if it is the one that invokes functions.
    fn function_host(&self) -> Option<&dyn functions::FunctionHost> {
        None
    }

    /// Answers [`Router::call_service`](crate::routing::router::Router::call_service) for a group
    /// that this node leads. `None` means that nothing was done, and the caller retries. The
    /// service must bound the calls that wait. For `call_service_at`, the group is the catalog,
    /// which this node need not lead.
    fn answer_node(
        &self,
        _group: GroupId,
        _message: ServiceMessage,
    ) -> BoxFuture<'_, Option<ServiceMessage>> {
        Box::pin(async { None })
    }

    /// Reports the gauges of this service's resources, within a few seconds. This is called on
    /// every node every 10 seconds, and only one node should report each resource.
    fn sample<'a>(&'a self, _backend: &'a Backend, _gauges: &'a mut Gauges) -> BoxFuture<'a, ()> {
        Box::pin(async {})
    }

    /// Adds the values of the service's metrics to a page.
    fn collect<'a>(
        &'a self,
        _backend: &'a Backend,
        _page: &'a mut MetricsPage,
    ) -> BoxFuture<'a, ()> {
        Box::pin(async {})
    }
}

/// The list of a binary's services. It can recognise requests before any service has started.
pub trait ServiceRegistry: Send + Sync {
    /// Creates the services, once the node belongs to a cluster.
    fn start(&self, backend: &Backend) -> Vec<Box<dyn Service>>;

    /// Creates the handlers for the kinds of state machines, before the node opens its ports.
    fn kind_handlers(&self) -> KindHandlers;

    /// The declarations of all metrics on `/metrics`.
    fn metrics(&self) -> &'static [&'static MetricDeclaration];

    /// Finds a request's operation and caller.
    ///
    /// # Errors
    /// If the request names no operation that is served, or its credentials are malformed.
    fn recognise(&self, head: &Parts, body: &Bytes) -> Result<ServiceApiCall, RejectedRequest>;

    /// See [`protocol::framing_of`].
    fn framing_of(&self, head: &Parts) -> Framing;

    /// See [`protocol::decompress`].
    ///
    /// # Errors
    /// If the body cannot be decompressed, or the result is longer than `bytes_max`.
    fn decompress(
        &self,
        head: &Parts,
        body: Bytes,
        bytes_max: usize,
    ) -> Result<Bytes, RejectedRequest>;

    /// See [`protocol::body_bytes_max`].
    fn body_bytes_max(&self, head: &Parts) -> Option<usize>;

    /// Whether a request puts records, and so may have a larger body than others.
    fn puts_records(&self, head: &Parts) -> bool;
}

/// The running services of a node. They are always called in the registry's order.
pub struct RunningServices {
    backend: Backend,
    registry: Arc<dyn ServiceRegistry>,
    all: Vec<Box<dyn Service>>,
}

impl RunningServices {
    /// Starts the registry's services, and connects the router and the catalog view to them.
    pub fn start(registry: Arc<dyn ServiceRegistry>, backend: Backend) -> Arc<RunningServices> {
        let all = registry.start(&backend);
        let services = Arc::new(RunningServices { backend, registry, all });
        let settings = Arc::downgrade(&services);
        services.backend.destinations.provide(Arc::downgrade(&services));
        services.backend.router.set_services(settings.clone());
        services.backend.catalog.set_settings(settings);
        services
    }

    /// Adds the workers of all services.
    pub fn add_workers(&self, workers: &mut Workers) {
        for service in &self.all {
            service.add_workers(&self.backend, workers);
        }
    }

    /// Adds the metrics of all services to a page.
    pub async fn collect(&self, page: &mut MetricsPage) {
        let names = self.all.iter().map(|service| service.signing_name());
        self.backend.access.trail.collect(names, page);
        for service in &self.all {
            service.collect(&self.backend, page).await;
        }
    }

    pub(crate) fn backend(&self) -> &Backend {
        &self.backend
    }

    /// The service that implements an API.
    pub(crate) fn of(&self, api: &protocol::ServiceSpec) -> Option<&dyn Service> {
        let mut all = self.all.iter().map(Box::as_ref);
        all.find(|service| service.signing_name() == api.signing_name)
    }

    pub(crate) fn streaming(&self, head: &Parts) -> Option<&dyn StreamingService> {
        self.all.iter().find_map(|service| service.streaming(head))
    }

    pub(crate) fn route<'a>(&'a self, head: &'a Parts) -> Option<PendingResponse<'a>> {
        self.all.iter().find_map(|service| service.route(&self.backend, head))
    }
}

impl CallReceiver for RunningServices {
    fn answer(&self, group: GroupId, call: ServiceCall) -> BoxFuture<'_, Option<ServiceMessage>> {
        Box::pin(async move {
            let service = self.all.iter().find(|one| one.signing_name() == call.service)?;
            service.answer_node(group, call.message?).await
        })
    }
}

impl SettingsSource for RunningServices {
    fn newer_settings(&self, key: &ResourceKey, machine: &Machine) -> Option<Bytes> {
        let mut all = self.all.iter();
        all.find_map(|service| service.newer_settings(&self.backend.catalog, key, machine))
    }
}
