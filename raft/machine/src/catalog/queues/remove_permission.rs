//! RemovePermission: a statement less in a queue's policy. With the last one the policy goes.

use std::collections::BTreeMap;

use api_policy::Editor;
use raft_types::Millis;

use super::add_permission::POLICY;
use crate::catalog::cluster::Cluster;
use crate::catalog::resources::Resources;
use crate::catalog::{Answer, refusal};
use crate::command::catalog::{CatalogAnswer, Done, RefusalReason, RemovePermission};

impl Resources {
    pub(in crate::catalog) fn remove_permission(
        &mut self,
        cluster: &mut Cluster,
        now: Millis,
        command: RemovePermission,
    ) -> Answer {
        let key = command.key.unwrap_or_default();
        let present = self.existing(&key)?.attributes.get(POLICY);
        let Some(present) = present else {
            return Err(refusal(RefusalReason::NoPolicy, command.label));
        };
        let policy = Editor::parse(present);
        let Some(mut policy) = policy.filter(|policy| policy.has(&command.label)) else {
            return Err(refusal(RefusalReason::NoSuchLabel, command.label));
        };
        policy.remove(&command.label);
        // An empty value removes the attribute.
        let json = match policy.statement_count() {
            0 => String::new(),
            _ => policy.into_json(),
        };
        self.change_attributes(cluster, now, &key, BTreeMap::from([(POLICY.to_owned(), json)]));
        Ok(CatalogAnswer::Done(Done {}))
    }
}
