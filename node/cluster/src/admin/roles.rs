//! The role that each operator's call needs, on the peer port and on the admin port.
//!
//! Only [`CertificateRole::Backup`] may obtain a message or a secret. The other replies have names,
//! numbers and error texts. No call takes an address, so an operator cannot direct data to another
//! machine. Calls between nodes all need [`CertificateRole::Node`]
//! (`raft/src/peers/server/mod.rs`).
//!
//! A rejected call is not recorded in the journal. Otherwise a viewer could displace its events.

use axum::routing::{MethodRouter, get};
use raft::env::tls::CertificateRole;
use raft::peers::server::{RequiredRole, caller_of};
use raft::types::GroupId;
use tonic::service::Routes;
use tonic::service::interceptor::InterceptedService;
use tonic::{Request, Response, Status};

use super::audit::AuditedAdmin;
use super::backup::BackupService;
use super::pb::admin_server::{Admin, AdminServer};
use super::service::AdminRpcService;
use super::{all_metrics, cluster_status, live, metrics_of_groups, node_status, pb, ready};

/// Adds the operators' services to the peer port. Restored groups get `replicas` members.
pub(crate) fn add_services(routes: Routes, node: AdminRpcService, replicas: u32) -> Routes {
    let backups = BackupService::server(node.clone(), replicas);
    routes
        .add_service(InterceptedService::new(backups, RequiredRole(CertificateRole::Backup)))
        .add_service(AdminServer::new(Guarded { service: AuditedAdmin(node) }))
}

/// The admin service behind its role checks.
struct Guarded {
    service: AuditedAdmin,
}

/// Implements the service's trait, so a call without a row does not compile.
macro_rules! roles {
    ($($call:ident($input:ident) -> $output:ident: $role:ident $(or Node if $test:ident)?;)*) => {
        #[tonic::async_trait]
        impl Admin for Guarded {
            $(async fn $call(
                &self,
                request: Request<pb::$input>,
            ) -> Result<Response<pb::$output>, Status> {
                let caller = caller_of(&request);
                $(if caller.has(CertificateRole::Node) && $test(request.get_ref()) {
                    return self.service.$call(request).await;
                })?
                RequiredRole(CertificateRole::$role).check(&caller)?;
                self.service.$call(request).await
            })*
        }
    };
}

roles! {
    status(StatusRequest) -> ClusterStatus: View;
    events(EventsRequest) -> EventsReply: View;
    drain(DrainRequest) -> Done: Operate;
    remove(RemoveRequest) -> Done: Operate;
    transfer(TransferRequest) -> Done: Operate or Node if is_forwarded_transfer;
    retry(RetryRequest) -> RetryReply: Operate or Node if is_forwarded_retry;
    verify(VerifyRequest) -> Verified: Operate;
    check_object(CheckObjectRequest) -> CheckObjectReply: Operate;
    upgrade(UpgradeRequest) -> Done: Operate;
    unsafe_recover(UnsafeRecoverRequest) -> Done: Operate;
    accept_loss(AcceptLossRequest) -> LostPayloads: Operate;
}

/// A node forwards only the catalog's transfer, to the catalog's leader.
fn is_forwarded_transfer(request: &pb::TransferRequest) -> bool {
    GroupId(request.group) == GroupId::CATALOG
}

fn is_forwarded_retry(request: &pb::RetryRequest) -> bool {
    request.here
}

/// A path of the admin port, its role, and its handler. A page without a role is open to anyone.
type AdminPage = (&'static str, Option<CertificateRole>, MethodRouter<super::AdminState>);

pub(super) fn pages(open_metrics: bool) -> [AdminPage; 6] {
    let metrics = (!open_metrics).then_some(CertificateRole::View);
    [
        ("/health/live", None, get(live)),
        ("/health/ready", None, get(ready)),
        ("/metrics", metrics, get(all_metrics)),
        ("/metrics/groups", metrics, get(metrics_of_groups)),
        ("/status", Some(CertificateRole::View), get(node_status)),
        ("/status/cluster", Some(CertificateRole::View), get(cluster_status)),
    ]
}
