//! Buckets and their notifications, for the map of an account.

use api_s3::notification::NotificationRule;
use raft::machine::catalog::Catalog;

use crate::bucket::{self, GatewayBucket};
use crate::events::rules_of;

/// The name, the region and the rules of each bucket of an account.
pub fn buckets_of(
    catalog: &Catalog,
    account: &str,
) -> Vec<(String, String, Vec<NotificationRule>)> {
    let buckets = catalog.all_from(bucket::key("")).filter_map(|record| {
        let mut bucket = GatewayBucket::summary(&record.key.as_ref()?.name, record);
        (bucket.owner == account).then(|| {
            bucket.record = Some(record.clone());
            let rules = rules_of(&bucket);
            (bucket.name, bucket.region, rules)
        })
    });
    buckets.collect()
}
