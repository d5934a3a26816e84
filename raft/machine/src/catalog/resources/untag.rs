//! UntagResource: takes tags from a resource. Those that it does not have are no error.

use super::Resources;
use crate::catalog::Answer;
use crate::catalog::cluster::Cluster;
use crate::command::catalog::{CatalogAnswer, Done, UntagResource};

impl Resources {
    pub(in crate::catalog) fn untag(
        &mut self,
        cluster: &mut Cluster,
        command: UntagResource,
    ) -> Answer {
        let key = command.key.unwrap_or_default();
        let resource = self.existing(&key)?;
        let before = resource.tags.len();
        for tag in &command.tag_keys {
            resource.tags.remove(tag);
        }
        if resource.tags.len() != before {
            self.changed(cluster, key);
        }
        Ok(CatalogAnswer::Done(Done {}))
    }
}
