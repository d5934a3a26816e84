//! Hands messages from one service's worker to a resource of another service.
//!
//! For example, buckets send events to topics, topics send to delivery streams, and those write to
//! buckets. Crates cannot depend on each other in a cycle, so a sender names only an ARN, and this
//! module finds the service. Messages are numbered, so a retried transfer adds no duplicates.

use std::sync::{Arc, OnceLock, Weak};

use api_wire::arn::Arn;
use bytes::Bytes;
use futures::future::BoxFuture;

use super::RunningServices;
use crate::access::Requester;
use crate::keys::KeyError;
use crate::routing::router::RouteError;

/// Messages for one partition of a resource. The partition ignores those that it already has.
/// Without messages, only the resource, its policy and its key are checked.
#[derive(Clone, Copy)]
pub struct MessageTransfer<'a> {
    /// The principal that needs the permissions.
    pub sender: &'a Requester,
    /// The destination resource.
    pub to: Arn<'a>,
    /// The partition's index. A retry must use the same one.
    pub partition: u64,
    /// See [`AcceptMessages::origin`](raft::command::queue::AcceptMessages::origin).
    pub origin: u64,
    /// See [`AcceptMessages::ended_before`](raft::command::queue::AcceptMessages::ended_before).
    pub ended_before: u64,
    /// The subject of messages for a topic.
    pub subject: &'a str,
    /// The messages, in ascending order of number. They must fit in one command.
    pub messages: &'a [NumberedMessage],
}

/// A message of a [`MessageTransfer`].
#[derive(Clone)]
pub struct NumberedMessage {
    /// The sequence number, which increases with each message of the origin.
    pub number: u64,
    /// The unencrypted body.
    pub body: Bytes,
    /// The X-Ray header, or empty.
    pub trace: String,
}

/// The future result of a transfer: how many messages were rejected for their size or content.
pub type TransferFuture<'a> = BoxFuture<'a, Result<usize, TransferError>>;

/// Why a whole transfer failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TransferError {
    /// The resource does not exist, or takes no such messages.
    #[error("the destination does not exist")]
    Missing,
    /// The policy of the resource or of its KMS key denies the sender.
    #[error("a policy denies the sender")]
    Denied,
    /// The resource's KMS key is disabled or missing. A retry may succeed.
    #[error("{0}")]
    Key(KeyError),
    /// The outcome is unknown. It is safe to retry.
    #[error("the destination is not available")]
    Unavailable,
}

impl From<RouteError> for TransferError {
    fn from(_: RouteError) -> TransferError {
        TransferError::Unavailable
    }
}

impl From<KeyError> for TransferError {
    fn from(error: KeyError) -> TransferError {
        match error {
            KeyError::Denied(_) => TransferError::Denied,
            KeyError::Unavailable(_) => TransferError::Unavailable,
            error => TransferError::Key(error),
        }
    }
}

/// The services of a node, as receivers of transfers. Workers may keep a clone.
#[derive(Clone, Default)]
pub struct Destinations(Arc<OnceLock<Weak<RunningServices>>>);

impl Destinations {
    pub(super) fn provide(&self, services: Weak<RunningServices>) {
        let _ = self.0.set(services);
    }

    pub(super) fn services(&self) -> Option<Arc<RunningServices>> {
        self.0.get()?.upgrade()
    }

    /// Calls [`Service::accept`](super::Service::accept) of the service that the ARN names.
    ///
    /// # Errors
    /// See [`TransferError`]. A denial counts only after the local catalog has caught up.
    pub fn transfer<'a>(
        &'a self,
        transfer: MessageTransfer<'a>,
    ) -> BoxFuture<'a, Result<usize, TransferError>> {
        Box::pin(async move {
            let services = self.services().ok_or(TransferError::Unavailable)?;
            let (backend, mut all) = (&services.backend, services.all.iter());
            let service = all.find(|service| service.signing_name() == transfer.to.service);
            let service = service.ok_or(TransferError::Missing)?;
            match service.accept(backend, transfer).await {
                Err(TransferError::Denied) => {
                    let caught_up = backend.catalog.catch_up(backend.limits.timeout).await;
                    caught_up.map_err(|_| TransferError::Unavailable)?;
                    service.accept(backend, transfer).await
                }
                outcome => outcome,
            }
        })
    }
}
