//! Records the admin calls that change the cluster in the journal, whether they succeed or not.

use node_core::journal::JournalKind;
use raft::env::ConnectionCaller;
use raft::env::tls::CertificateRole;
use raft::peers::server::caller_of;
use raft::types::GroupId;
use tonic::{Request, Response, Status};

use super::pb;
use super::pb::admin_server::Admin;
use super::service::AdminRpcService;

type Reply<T> = Result<Response<T>, Status>;

/// The admin service, with its calls recorded.
pub(super) struct AuditedAdmin(pub(super) AdminRpcService);

impl AuditedAdmin {
    async fn record<I: serde::Serialize, O, F: Future<Output = Reply<O>>>(
        &self,
        action: &str,
        subject: String,
        request: Request<I>,
        call: impl FnOnce(Request<I>) -> F,
    ) -> Reply<O> {
        let caller = match caller_of(&request) {
            ConnectionCaller::Unrestricted | ConnectionCaller::Unauthenticated => "anonymous",
            caller if caller.has(CertificateRole::Operate) => "operator",
            _ => "node",
        };
        let input = serde_json::to_string(request.get_ref()).unwrap_or_default();
        let reply = call(request).await;
        self.0.journal.record(JournalKind::Admin, |event| {
            let event = event.of(action, subject).with("caller", caller).with("request", input);
            event.with("outcome", reply.as_ref().map_or_else(Status::message, |_| "ok"))
        });
        reply
    }

    fn group(&self, id: u64) -> String {
        match self.0.internal() {
            Ok(internal) => internal.catalog.group_name(GroupId(id)),
            Err(_) => GroupId(id).to_string(),
        }
    }
}

#[tonic::async_trait]
impl Admin for AuditedAdmin {
    async fn status(&self, request: Request<pb::StatusRequest>) -> Reply<pb::ClusterStatus> {
        self.0.status(request).await
    }

    async fn events(&self, request: Request<pb::EventsRequest>) -> Reply<pb::EventsReply> {
        self.0.events(request).await
    }

    async fn verify(&self, request: Request<pb::VerifyRequest>) -> Reply<pb::Verified> {
        self.0.verify(request).await
    }

    async fn check_object(
        &self,
        request: Request<pb::CheckObjectRequest>,
    ) -> Reply<pb::CheckObjectReply> {
        if !request.get_ref().accept_loss {
            return self.0.check_object(request).await;
        }
        let subject = self.group(request.get_ref().group);
        self.record("LoseObject", subject, request, |request| self.0.check_object(request)).await
    }

    async fn drain(&self, request: Request<pb::DrainRequest>) -> Reply<pb::Done> {
        let subject = format!("node {}", request.get_ref().node);
        self.record("Drain", subject, request, |request| self.0.drain(request)).await
    }

    async fn remove(&self, request: Request<pb::RemoveRequest>) -> Reply<pb::Done> {
        let subject = format!("node {}", request.get_ref().node);
        self.record("Remove", subject, request, |request| self.0.remove(request)).await
    }

    async fn transfer(&self, request: Request<pb::TransferRequest>) -> Reply<pb::Done> {
        let subject = self.group(request.get_ref().group);
        self.record("Transfer", subject, request, |request| self.0.transfer(request)).await
    }

    async fn retry(&self, request: Request<pb::RetryRequest>) -> Reply<pb::RetryReply> {
        let subject = match request.get_ref().group {
            Some(group) => self.group(group),
            None => request.get_ref().queue.clone().unwrap_or_default(),
        };
        self.record("Retry", subject, request, |request| self.0.retry(request)).await
    }

    async fn upgrade(&self, request: Request<pb::UpgradeRequest>) -> Reply<pb::Done> {
        let subject = "cluster".to_owned();
        self.record("Upgrade", subject, request, |request| self.0.upgrade(request)).await
    }

    async fn accept_loss(
        &self,
        request: Request<pb::AcceptLossRequest>,
    ) -> Reply<pb::LostPayloads> {
        if request.get_ref().accepted.is_empty() && !request.get_ref().closes {
            return self.0.accept_loss(request).await;
        }
        let subject = self.group(request.get_ref().group);
        self.record("AcceptLoss", subject, request, |request| self.0.accept_loss(request)).await
    }

    async fn unsafe_recover(&self, request: Request<pb::UnsafeRecoverRequest>) -> Reply<pb::Done> {
        let subject = self.group(request.get_ref().group);
        self.record("UnsafeRecover", subject, request, |request| self.0.unsafe_recover(request))
            .await
    }
}
