//! Finds the resources of the cluster's own account that a nearly full node throttles first.
//!
//! Other accounts are throttled as a whole (`usage.rs`). Many clusters use only their own account,
//! and there one queue's backlog must not stop all other queues. So only its largest resources are
//! throttled.

use std::collections::{BTreeMap, BTreeSet};

use raft::command::catalog::CLUSTER_ACCOUNT;
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::Machine;
use raft::types::GroupId;

use super::FullParts;

/// A smaller resource is never among the largest: throttling it would save nothing.
pub(super) const BYTES_MIN: u64 = 1 << 20;
/// The maximum number of groups listed. The list is sent to every node twice a second.
const GROUPS_MAX: usize = 16_384;
/// Replicas to read before yielding to other tasks.
const GROUPS_PER_YIELD: usize = 256;

/// The groups of this node's largest resources, by disk or memory use, whichever is full.
pub(super) async fn groups(groups: &Groups, full: FullParts) -> BTreeSet<GroupId> {
    let mut largest = BTreeSet::new();
    if full.disk {
        let mut sizes =
            open_sizes(groups, |group| group.replica().read(Machine::stored_bytes)).await;
        sizes.extend(parked_sizes(groups).await);
        largest.extend(largest_of(by_resource(groups, &sizes).await));
    }
    if full.memory {
        let sizes = open_sizes(groups, Group::memory_bytes).await;
        largest.extend(largest_of(by_resource(groups, &sizes).await));
    }
    largest
}

async fn open_sizes(groups: &Groups, bytes: fn(&Group) -> u64) -> Vec<(GroupId, u64)> {
    let mut sizes = Vec::new();
    for chunk in groups.list().chunks(GROUPS_PER_YIELD) {
        sizes.extend(chunk.iter().map(|group| (group.id(), bytes(group))));
        tokio::task::yield_now().await;
    }
    sizes
}

async fn parked_sizes(groups: &Groups) -> Vec<(GroupId, u64)> {
    let (mut sizes, mut after) = (Vec::new(), GroupId::CATALOG);
    loop {
        let page = groups.parked_after(after, GROUPS_PER_YIELD);
        let Some((last, _)) = page.last() else {
            return sizes;
        };
        after = *last;
        let page = page.iter().map(|(id, messages)| (*id, messages.bytes));
        sizes.extend(page.filter(|(_, bytes)| *bytes > 0));
        tokio::task::yield_now().await;
    }
}

/// The groups of one resource on this node.
#[derive(Default)]
struct ResourceSize {
    bytes: u64,
    groups: Vec<GroupId>,
}

/// Adds up partitions and shards, so that a resource does not look small by having many.
async fn by_resource(groups: &Groups, sizes: &[(GroupId, u64)]) -> Vec<ResourceSize> {
    let Some(catalog) = groups.get(GroupId::CATALOG) else {
        return Vec::new();
    };
    let mut resources = BTreeMap::<_, ResourceSize>::new();
    for chunk in sizes.chunks(GROUPS_PER_YIELD) {
        for (id, bytes) in chunk {
            let key = |machine: &Machine| machine.as_catalog()?.group(*id)?.resource.clone();
            if let Some(key) =
                catalog.replica().read(key).filter(|key| key.account == CLUSTER_ACCOUNT)
            {
                let resource = resources.entry(key).or_default();
                resource.bytes += bytes;
                resource.groups.push(*id);
            }
        }
        tokio::task::yield_now().await;
    }
    resources.into_values().collect()
}

/// The groups of the resources that are at least half as large as the largest one.
fn largest_of(mut resources: Vec<ResourceSize>) -> impl Iterator<Item = GroupId> {
    resources.sort_by_key(|resource| std::cmp::Reverse(resource.bytes));
    let threshold = resources.first().map_or(0, |largest| largest.bytes / 2);
    resources.retain(|resource| resource.bytes >= threshold.max(BYTES_MIN));
    let groups = resources.into_iter().flat_map(|resource| resource.groups);
    groups.take(GROUPS_MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each resource has one group, whose id is its size in KiB.
    fn largest(sizes_kib: &[u64]) -> Vec<u64> {
        let resources = sizes_kib
            .iter()
            .map(|kib| ResourceSize { bytes: kib << 10, groups: vec![GroupId(*kib)] });
        largest_of(resources.collect()).map(|id| id.0).collect()
    }

    #[test]
    fn the_largest_are_those_with_half_the_size_of_the_first_unless_they_are_tiny() {
        assert_eq!(largest(&[4_999, 10_000, 3, 5_000]), [10_000, 5_000]);
        assert_eq!(largest(&[1_023, 1_024]), [1_024]);
        assert_eq!(largest(&[]), [0; 0]);
    }
}
