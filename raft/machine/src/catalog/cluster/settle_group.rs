//! SettleGroup: what MoveGroup wanted is done. Nodes that are no members any more may forget their
//! replicas: a majority without them has agreed on that.

use super::{Cluster, placement};
use crate::catalog::{Answer, refusal};
use crate::command::catalog::{CatalogAnswer, Done, RefusalReason};
use crate::command::cluster::SettleGroup;

impl Cluster {
    pub(in crate::catalog) fn settle_group(&mut self, command: SettleGroup) -> Answer {
        let id = command.group_id;
        let Some(group) = self.groups.get_mut(&id) else {
            return Err(refusal(RefusalReason::NoSuchGroup, id.to_string()));
        };
        // Of an earlier version, it would let go of somebody who is wanted back.
        if group.version != command.version {
            return Err(refusal(RefusalReason::GroupChanged, id.to_string()));
        }
        if !group.is_settled() {
            group.settled = group.version;
            group.members_min = 0;
            group.members = placement::in_order(&group.replicas);
            if group.epoch > 0 {
                // The survivor has a replica now. If it loses that one, it joins: it must not begin
                // the group empty a second time (`recover_group.rs`).
                group.joined.push(group.survivor);
                group.joined = placement::in_order(&group.joined);
            }
            self.group_changed(id);
            self.next_version();
        }
        Ok(CatalogAnswer::Done(Done {}))
    }
}
