//! Applications, for the map of an account.

use api_analytics::runner::{RunPhase, RunReport};
use api_wire::validation::Enumeration;
use node_core::service::Backend;
use raft::command::catalog::{ResourceKey, ResourceType};

use crate::metrics::{BAD_NAME, LAG_NAME, RESTARTS_NAME, value};
use crate::record::ApplicationRecord;
use crate::record::lifecycle::shorten;
use crate::{runners, store};

/// An application, and what its runner last reported.
pub struct ApplicationOutline {
    /// Its name.
    pub name: String,
    /// Such as `RUNNING`.
    pub status: &'static str,
    /// Its current version.
    pub version: u64,
    /// Whether its job keeps restarting, or has been down for minutes.
    pub is_failing: bool,
    /// Why it does not run now, or why its last operation failed.
    pub error: Option<String>,
    /// The URL of Flink's dashboard.
    pub dashboard: Option<String>,
    /// How far its slowest source is behind.
    pub lag_ms: Option<u64>,
    /// How often its job has restarted.
    pub restarts: Option<u64>,
    /// How many records its sources have skipped since the last restart.
    pub bad_records: Option<u64>,
    /// The names or ARNs of the streams that it reads.
    pub sources: Vec<String>,
    /// The names or ARNs of the streams that it writes.
    pub sinks: Vec<String>,
}

impl ApplicationOutline {
    /// Reads the local catalog. If any application should run, it also asks the catalog's leader.
    pub async fn all(backend: &Backend, account: &str, region: &str) -> Vec<ApplicationOutline> {
        let mut first = ResourceKey::default().with_type(ResourceType::Application);
        (first.account, first.region) = (account.to_owned(), region.to_owned());
        let all =
            store::scan(backend, &first, &|key| key.account == account && key.region == region);
        let mut reports = if all.iter().any(|one| one.lifecycle.needs_flink()) {
            runners::reports(backend, first).await.unwrap_or_default()
        } else {
            Default::default()
        };
        all.iter().map(|one| outline(one, reports.remove(&one.id))).collect()
    }
}

fn outline(application: &ApplicationRecord, report: Option<RunReport>) -> ApplicationOutline {
    let lifecycle = &application.lifecycle;
    let problem = match &report {
        None if lifecycle.needs_flink() => Some("It waits for a runner."),
        Some(report) if report.is_failing => report.error.as_deref().or(Some("The job is down.")),
        Some(report) if report.phase != RunPhase::Running => report.error.as_deref(),
        _ => None,
    };
    let error = problem.map(shorten).or_else(|| lifecycle.last_error());
    let report = report.unwrap_or_default();
    ApplicationOutline {
        name: application.key.name.clone(),
        status: lifecycle.status().name(),
        version: application.current().id,
        is_failing: report.is_failing,
        error,
        lag_ms: value(&report, LAG_NAME),
        restarts: value(&report, RESTARTS_NAME),
        bad_records: value(&report, BAD_NAME),
        dashboard: report.dashboard,
        sources: report.sources,
        sinks: report.sinks,
    }
}
