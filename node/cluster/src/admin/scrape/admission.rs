//! Admission metrics: whether this node has space for more messages.

use node_core::admission::{AccountLimiter, Admission, LatestMeasurements, LimitUse};
use node_core::metrics::MetricsPage;

use crate::metrics::{
    ACCOUNT_LIMIT, ACCOUNT_USED, ADMISSION_FULL, ADMISSION_REJECTED, MEMORY_LIMIT, MEMORY_STORED,
    REPLY_CACHE_LIMIT, VIDEO_DISK, VIDEO_DISK_FULL, VIDEO_DISK_LIMIT,
};

pub(super) fn collect(admission: &Admission, watched: &LatestMeasurements, page: &mut MetricsPage) {
    let full = admission.full_parts();
    page.gauge(&ADMISSION_FULL, ["disk".into()], full.disk);
    page.gauge(&ADMISSION_FULL, ["memory".into()], full.memory);
    page.counter(&ADMISSION_REJECTED, [], admission.rejected());
    page.gauge(&REPLY_CACHE_LIMIT, [], watched.reply_budget_bytes());
    let video = watched.bulk();
    page.gauge(&VIDEO_DISK, [], video.bytes);
    page.gauge(&VIDEO_DISK_FULL, [], video.is_throttled);
    if let Some(limit) = video.limit_bytes {
        page.gauge(&VIDEO_DISK_LIMIT, [], limit);
    }
    let (stored, limit) = watched.memory();
    page.gauge(&MEMORY_STORED, [], stored);
    if let Some(limit) = limit {
        page.gauge(&MEMORY_LIMIT, [], limit);
    }
}

/// Accounts with metrics, eight series each. Those nearest to a limit are chosen.
const ACCOUNTS_MAX: usize = 1_000;

/// The active accounts with their use. Those nearest to a limit come first.
pub fn accounts_by_use(accounts: &AccountLimiter) -> Vec<([LimitUse; 4], String)> {
    let ids = accounts.active().into_iter();
    let mut all = Vec::from_iter(ids.map(|id| (accounts.usage(&id), id)));
    all.sort_by_key(|(uses, _)| {
        let percents = uses.iter().filter_map(|it| Some(it.used * 100 / it.limit?.max(1)));
        std::cmp::Reverse(percents.max())
    });
    all
}

pub(super) fn collect_accounts(accounts: &AccountLimiter, page: &mut MetricsPage) {
    for (uses, id) in accounts_by_use(accounts).iter().take(ACCOUNTS_MAX) {
        for it in uses {
            let labels = || [id.clone().into(), it.name.name().into()];
            page.gauge(&ACCOUNT_USED, labels(), it.used);
            if let Some(limit) = it.limit {
                page.gauge(&ACCOUNT_LIMIT, labels(), limit);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::metrics::METRICS;
    use node_core::admission::FullParts;

    #[test]
    fn what_is_full_is_reported_by_resource() {
        let admission = Admission::new();
        let lines = || {
            let mut page = MetricsPage::new(METRICS);
            collect(&admission, &LatestMeasurements::default(), &mut page);
            page.lines(&ADMISSION_FULL)
        };
        let full = FullParts { disk: true, memory: false };
        assert_eq!(lines(), ["{resource=\"disk\"} 0", "{resource=\"memory\"} 0"]);
        admission.set_full_parts(full);
        assert_eq!(lines(), ["{resource=\"disk\"} 1", "{resource=\"memory\"} 0"]);
    }
}
