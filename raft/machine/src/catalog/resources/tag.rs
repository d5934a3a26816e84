//! TagResource: gives a resource tags. All of them or none: beyond the limit nothing changes.
//!
//! `modified_ms` stays: it tells of attributes.

use super::Resources;
use crate::catalog::cluster::Cluster;
use crate::catalog::{Answer, refusal};
use crate::command::catalog::{CatalogAnswer, Done, RefusalReason, TagResource};

impl Resources {
    pub(in crate::catalog) fn tag(
        &mut self,
        cluster: &mut Cluster,
        command: TagResource,
    ) -> Answer {
        let key = command.key.unwrap_or_default();
        let resource = self.existing(&key)?;
        let mut tags = resource.tags.clone();
        tags.extend(command.tags);
        if tags.len() > command.tags_max as usize {
            return Err(refusal(RefusalReason::TooManyTags, &key.name));
        }
        if tags != resource.tags {
            resource.tags = tags;
            self.changed(cluster, key);
        }
        Ok(CatalogAnswer::Done(Done {}))
    }
}
