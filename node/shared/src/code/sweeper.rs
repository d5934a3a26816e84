//! Deletes code that was replaced, or whose upload never finished. The catalog's leader does it.

use std::collections::BTreeSet;
use std::time::Duration;

use node_core::service::Backend;
use node_core::workers::frame::{PanicGuard, Sweep};
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType};
use raft::machine::catalog::Catalog;

use super::CODE_IDS;

/// Code must be unused in two passes. Uploads and runners' downloads have that long to finish.
const INTERVAL: Duration = Duration::from_secs(60);
const PAGE_RECORDS: usize = 200;

pub struct CodeSweeper(pub Backend);

impl Sweep for CodeSweeper {
    const NAME: &'static str = "function_code";

    async fn sweep(&self, _: &PanicGuard) {
        let mut before = BTreeSet::new();
        loop {
            tokio::time::sleep(INTERVAL).await;
            let mut unused = BTreeSet::new();
            for owner_type in [ResourceType::Function, ResourceType::Application] {
                unused.extend(self.unused(owner_type).await.unwrap_or_default());
            }
            for key in unused.intersection(&before) {
                super::discard(&self.0, key, &key.name).await;
            }
            before = unused;
        }
    }
}

impl CodeSweeper {
    /// `None` if this node did not lead throughout.
    async fn unused(&self, owner_type: ResourceType) -> Option<BTreeSet<ResourceKey>> {
        let mut unused = BTreeSet::new();
        self.scan(owner_type.code(), |catalog, code| {
            let key = code.key.as_ref().filter(|key| is_listed(catalog, key) != Some(true));
            unused.extend(key.cloned());
        })
        .await?;
        if !unused.is_empty() {
            // A function still lists the code of a layer's version that was deleted.
            self.scan(owner_type, |_, user| {
                if let (Some(key), Some(ids)) = (&user.key, user.attributes.get(CODE_IDS)) {
                    for id in ids.split(' ') {
                        unused.remove(&super::key(key, id));
                    }
                }
            })
            .await?;
        }
        Some(unused)
    }

    async fn scan(
        &self,
        resource_type: ResourceType,
        mut visit: impl FnMut(&Catalog, &ResourceRecord),
    ) -> Option<()> {
        let catalog = &self.0.catalog;
        let mut next = Some(ResourceKey::default().with_type(resource_type));
        while let Some(first) = next {
            catalog.group().leadership().leads.then_some(())?;
            next = catalog.read(|c| {
                let mut records = c.all_from(first.clone());
                records.by_ref().take(PAGE_RECORDS).for_each(|record| visit(c, record));
                records.next()?.key.clone()
            });
            tokio::task::yield_now().await;
        }
        Some(())
    }
}

fn is_listed(catalog: &Catalog, code: &ResourceKey) -> Option<bool> {
    Some(catalog.resource(&code.code_owner()?)?.attributes.get(CODE_IDS)?.contains(&code.name))
}
