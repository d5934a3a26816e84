//! What operators read when the catalog refuses a change.

use raft::command::catalog::{CatalogRefusal, RefusalReason};
use tonic::Status;

pub(super) fn refused(refusal: &CatalogRefusal) -> Status {
    let subject = &refusal.subject;
    match refusal.reason() {
        RefusalReason::NoSuchNode => Status::not_found(format!("there is no node {subject}")),
        RefusalReason::NodeRemoved => {
            Status::failed_precondition(format!("node {subject} was removed from the cluster"))
        }
        RefusalReason::NodeHasReplicas => Status::failed_precondition(format!(
            "the node still has {subject} replicas; drain it first (millrace cluster drain NODE \
             --wait), or remove it as lost (remove NODE --lost)"
        )),
        RefusalReason::NodeBelowLevel => Status::failed_precondition(format!(
            "the cluster is at feature level {subject}, which that node does not support"
        )),
        RefusalReason::BadPlacement => {
            Status::failed_precondition(format!("that node has no replica of group {subject}"))
        }
        RefusalReason::NoSuchGroup => Status::not_found(format!("there is no group {subject}")),
        RefusalReason::GroupChanged => {
            Status::aborted(format!("group {subject} was moved concurrently; try again"))
        }
        other => Status::internal(format!("{other:?} {subject}")),
    }
}
