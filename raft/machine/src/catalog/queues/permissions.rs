//! SQS's `AddPermission` and `RemovePermission`, which edit a statement of a queue's access policy.
//!
//! The catalog edits the document itself, so concurrent calls do not overwrite each other. Removing
//! the last statement removes the policy.

use std::collections::BTreeMap;

use api_policy::{PermissionGrant, PolicyEditor};
use raft_types::Millis;

use super::arn;
use crate::catalog::cluster::CatalogCluster;
use crate::catalog::resources::CatalogResources;
use crate::catalog::{CatalogResult, rejection};
use crate::command::catalog::{
    AddPermission, CatalogAnswer, CatalogDone, RejectionReason, RemovePermission,
};

/// The attribute that holds the policy.
pub(super) const POLICY: &str = "Policy";

impl CatalogResources {
    pub(in crate::catalog) fn add_permission(
        &mut self,
        cluster: &mut CatalogCluster,
        now: Millis,
        command: AddPermission,
    ) -> CatalogResult {
        let key = command.key.unwrap_or_default();
        let resource = arn::of_queue(&key);
        let queue = self.existing(&key)?;
        let present = queue.attributes.get(POLICY);
        let present = present.and_then(|json| PolicyEditor::parse(json));
        let empty =
            || PolicyEditor::default().with_defaults(&format!("{resource}/SQSDefaultPolicy"));
        let mut policy = present.unwrap_or_else(empty);
        if policy.has(&command.label) {
            return Err(rejection(RejectionReason::LabelExists, command.label));
        }
        let statements = policy.statement_count() + 1;
        if statements > command.statements_max as usize {
            return Err(rejection(RejectionReason::TooManyStatements, statements.to_string()));
        }
        policy.add(&PermissionGrant {
            label: &command.label,
            partition: api_arn::partition_of(&key.region),
            accounts: command.accounts.iter().map(String::as_str).collect(),
            service: "SQS",
            actions: &command.actions,
            resource: &resource,
        });
        let text = policy.into_json();
        if text.len() > command.policy_bytes_max as usize {
            return Err(rejection(RejectionReason::PolicyTooLong, text.len().to_string()));
        }
        self.change_attributes(cluster, now, &key, BTreeMap::from([(POLICY.to_owned(), text)]));
        Ok(CatalogAnswer::Done(CatalogDone {}))
    }

    pub(in crate::catalog) fn remove_permission(
        &mut self,
        cluster: &mut CatalogCluster,
        now: Millis,
        command: RemovePermission,
    ) -> CatalogResult {
        let key = command.key.unwrap_or_default();
        let present = self.existing(&key)?.attributes.get(POLICY);
        let Some(present) = present else {
            return Err(rejection(RejectionReason::NoPolicy, command.label));
        };
        let policy = PolicyEditor::parse(present);
        let Some(mut policy) = policy.filter(|policy| policy.has(&command.label)) else {
            return Err(rejection(RejectionReason::NoSuchLabel, command.label));
        };
        policy.remove(&command.label);
        // An empty value removes the attribute.
        let json = match policy.statement_count() {
            0 => String::new(),
            _ => policy.into_json(),
        };
        self.change_attributes(cluster, now, &key, BTreeMap::from([(POLICY.to_owned(), json)]));
        Ok(CatalogAnswer::Done(CatalogDone {}))
    }
}
