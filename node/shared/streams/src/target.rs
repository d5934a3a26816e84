//! A stream as policies see it.

use std::sync::Arc;

use api_wire::arn::Arn;
use node_core::access::PolicyTarget;
use node_core::routing::catalog::CatalogView;

use crate::view::{ParsedStream, StreamViewExt};

/// A stream or a consumer. A request that gives a consumer's name has `*` for its creation time.
pub fn target(catalog: &CatalogView, arn: Arn<'_>) -> Option<Arc<PolicyTarget>> {
    let name = arn.resource.strip_prefix("stream/")?;
    let Some((stream, consumer)) = name.split_once("/consumer/") else {
        return Some(catalog.resource_at::<ParsedStream>(arn, name)?.target(arn));
    };
    let (name, time) = consumer.split_once(':')?;
    let view = catalog.resource_at::<ParsedStream>(arn, stream)?;
    let consumer = view.content().consumers.iter().find(|consumer| consumer.name == name)?;
    let created = (consumer.created_ms / 1000).to_string();
    let resource = &format!("stream/{stream}/consumer/{name}:{created}");
    (time == "*" || time == created).then(|| {
        Arc::new(PolicyTarget::new(Arn { resource, ..arn }, &consumer.policy, &consumer.tags))
    })
}
