//! DeleteResource: removes a resource with its groups. Its name stays taken until these can do
//! nothing any more (`cluster/closings.rs`), and for some types a while longer.

use raft_types::Millis;

use super::Resources;
use crate::catalog::cluster::Cluster;
use crate::catalog::{Answer, refusal};
use crate::command::catalog::{CatalogAnswer, Done, RefusalReason, ResourceKey};
use crate::level::Level;
use crate::scan::RowName;

impl Resources {
    pub(in crate::catalog) fn delete(
        &mut self,
        cluster: &mut Cluster,
        now: Millis,
        key: ResourceKey,
    ) -> Answer {
        let (_, rules) = self.with_rules(&key);
        let companion = rules.goes_with(&key);
        let answer = self.delete_one(cluster, now, key)?;
        if let Some(companion) = companion.filter(|key| self.records.contains_key(key)) {
            self.delete_one(cluster, now, companion)?;
        }
        Ok(answer)
    }

    fn delete_one(&mut self, cluster: &mut Cluster, now: Millis, key: ResourceKey) -> Answer {
        let (records, rules) = self.with_rules(&key);
        let Some(resource) = records.remove(&key) else {
            return Err(refusal(RefusalReason::NoSuchResource, &key.name));
        };
        rules.changed(&key, &resource.attributes, &Default::default());
        for row in rules.deleted(&key) {
            cluster.changes.touch(row);
        }
        let name_rests = rules.name_rests();
        for group in resource.partitions {
            cluster.delete_group(group);
        }
        cluster.changes.touch(RowName::Resource(key.clone()));
        let born = resource.stream.iter().flat_map(|stream| &stream.shards);
        let born = born.map(|shard| Millis(shard.born_seconds.saturating_mul(1_000)));
        let youngest = born.max().filter(|_| cluster.level >= Level::NINE);
        if name_rests || youngest.is_some() {
            cluster.changes.touch(RowName::DeletedName(key.clone()));
            self.deleted_names.insert(key, youngest.unwrap_or(now));
        }
        cluster.next_version();
        Ok(CatalogAnswer::Done(Done {}))
    }
}
