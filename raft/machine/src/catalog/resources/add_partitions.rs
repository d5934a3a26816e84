//! AddPartitions: a resource grows.
//!
//! What was sent stays where it is; what is sent from now on has more places. Which place a call
//! has follows from how many there are, so the record says how many there were before: retries of
//! earlier calls look there.

use raft_types::Millis;

use super::Resources;
use super::create::MAX_PARTITIONS;
use crate::catalog::Answer;
use crate::catalog::cluster::Cluster;
use crate::command::catalog::{AddPartitions, CatalogAnswer, Growth};

/// For how long a growth is remembered: much longer than any retry takes to come, and than clocks
/// are apart.
pub const GROWTH_SPAN: Millis = Millis(60 * 60 * 1000);

impl Resources {
    pub(in crate::catalog) fn add_partitions(
        &mut self,
        cluster: &mut Cluster,
        now: Millis,
        command: AddPartitions,
    ) -> Answer {
        let key = command.key.unwrap_or_default();
        let may_grow = self.with_rules(&key).1.may_grow(&key);
        let resource = self.existing(&key)?;
        let had = resource.partitions.len() as u32;
        let wanted = command.wanted.min(MAX_PARTITIONS);
        // Another number than expected: somebody was faster.
        if had == command.seen && may_grow && wanted > had {
            resource
                .growths
                .retain(|growth| Millis(growth.at_ms).after(GROWTH_SPAN) > now);
            resource.growths.push(Growth {
                partitions: had,
                at_ms: now.0,
            });
            let new = (had..wanted)
                .map(|_| cluster.place_group(&key, command.replicas, &command.candidates));
            resource.partitions.extend(new);
            self.changed(cluster, key.clone());
        }
        Ok(CatalogAnswer::Resource(self.existing(&key)?.clone()))
    }
}
