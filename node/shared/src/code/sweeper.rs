//! Deletes code that was replaced, or whose upload never finished. The catalog's leader does it.

use std::collections::BTreeSet;
use std::time::Duration;

use node_core::service::Backend;
use node_core::workers::frame::{Guard, Sweep};
use raft::command::catalog::{ResourceKey, ResourceType};
use raft::machine::catalog::Catalog;

use super::{CODE_IDS, TYPES};

/// Code must be unused in two passes. Uploads and runners' downloads have that long to finish.
const INTERVAL: Duration = Duration::from_secs(60);
const PAGE_RECORDS: usize = 200;

pub struct CodeSweeper(pub Backend);

impl Sweep for CodeSweeper {
    const NAME: &'static str = "function_code";

    async fn sweep(&self, _: &Guard) {
        let mut before = BTreeSet::new();
        loop {
            tokio::time::sleep(INTERVAL).await;
            let mut unused = BTreeSet::new();
            for code_type in TYPES {
                unused.extend(self.unused(code_type).await);
            }
            for key in unused.intersection(&before) {
                super::discard(&self.0, key, &key.name).await;
            }
            before = unused;
        }
    }
}

impl CodeSweeper {
    async fn unused(&self, code_type: ResourceType) -> BTreeSet<ResourceKey> {
        let (catalog, mut unused) = (&self.0.catalog, BTreeSet::new());
        let mut next = Some(ResourceKey::default().with_type(code_type));
        while let Some(first) = next.filter(|_| catalog.group().leadership().leads) {
            next = catalog.read(|c| {
                let mut keys = c.all_from(first.clone()).filter_map(|code| code.key.as_ref());
                let page = keys.by_ref().take(PAGE_RECORDS);
                unused.extend(page.filter(|key| is_listed(c, key) != Some(true)).cloned());
                keys.next().cloned()
            });
            tokio::task::yield_now().await;
        }
        unused
    }
}

fn is_listed(catalog: &Catalog, code: &ResourceKey) -> Option<bool> {
    Some(catalog.resource(&code.code_owner()?)?.attributes.get(CODE_IDS)?.contains(&code.name))
}
