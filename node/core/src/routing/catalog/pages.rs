//! Visits all groups of the catalog, one page at a time.
//!
//! A cluster may have a million groups. One scan under the catalog's lock would hold up requests,
//! so the scan releases the lock and yields after each page.

use raft::command::catalog::GroupRecord;
use raft::types::GroupId;

use crate::routing::catalog::CatalogView;

/// Groups to visit before yielding to other tasks: about a millisecond of work.
pub const PAGE_GROUPS: usize = 1_000;

/// Calls `visit` with each group, in order and under the catalog's lock. The catalog may change
/// between two pages.
pub async fn each_group(catalog: &CatalogView, mut visit: impl FnMut(&GroupRecord)) {
    let mut first = GroupId::CATALOG;
    loop {
        let next = catalog.read(|c| {
            let mut records = c.groups_from(first);
            records.by_ref().take(PAGE_GROUPS).for_each(&mut visit);
            records.next().map(|record| GroupId(record.group_id))
        });
        let Some(next) = next else { return };
        first = next;
        tokio::task::yield_now().await;
    }
}
