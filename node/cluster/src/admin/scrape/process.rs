//! Process metrics: resource usage and build information.

use node_core::metrics::MetricsPage;
use raft::command::catalog::NodeRecord;
use raft::env::{Env, ProcessUsage};

use crate::metrics::{
    BUILD, CPU, DESCRIPTORS, DESCRIPTORS_MAX, DISK_READ, DISK_READS_WAITING, READY, RESIDENT,
    STALL, STALL_LONGEST, STALL_NOW, STARTED, THREADS, VIRTUAL,
};

/// Collects metrics for runtime threads and disk reader threads.
pub(super) fn collect_threads(env: &Env, page: &mut MetricsPage) {
    let reads = env.io.stats();
    page.histogram(&DISK_READ, [], &reads.read_ns);
    page.gauge(&DISK_READS_WAITING, [], reads.waiting);
    if let Some(stalls) = env.host.stalls() {
        page.histogram(&STALL, [], &stalls.lasted_ns);
        page.gauge(&STALL_LONGEST, [], stalls.longest);
        page.gauge(&STALL_NOW, [], stalls.now);
    }
}

pub(super) fn collect(
    this_node: &NodeRecord,
    ready: bool,
    usage: Option<&ProcessUsage>,
    page: &mut MetricsPage,
) {
    page.gauge(&READY, [], ready);
    let build = [this_node.node_version().release.into(), this_node.node_id.to_string().into()];
    page.gauge(&BUILD, build, 1_u64);
    let Some(usage) = usage else {
        return;
    };
    page.counter(&CPU, [], usage.cpu);
    page.gauge(&RESIDENT, [], usage.resident_bytes);
    page.gauge(&VIRTUAL, [], usage.virtual_bytes);
    page.gauge(&DESCRIPTORS, [], usage.descriptors);
    if let Some(max) = usage.descriptors_max {
        page.gauge(&DESCRIPTORS_MAX, [], max);
    }
    page.gauge(&THREADS, [], usage.threads);
    page.gauge(&STARTED, [], usage.started);
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::metrics::METRICS;

    #[test]
    fn a_process_is_told_as_other_programs_tell_it() {
        let this_node =
            NodeRecord { node_id: 3, version: "1.2.3+level.1".to_owned(), ..Default::default() };
        let usage = ProcessUsage {
            cpu: Duration::from_millis(1_500),
            resident_bytes: 10,
            started: Duration::from_secs(1_700_000_000),
            ..Default::default()
        };
        let mut page = MetricsPage::new(METRICS);
        collect(&this_node, true, Some(&usage), &mut page);
        let text = page.render();
        for line in [
            "millrace_ready 1",
            "millrace_build_info{version=\"1.2.3\",node=\"3\"} 1",
            "process_cpu_seconds_total 1.5",
            "process_resident_memory_bytes 10",
            "process_start_time_seconds 1700000000.0",
        ] {
            assert!(text.lines().any(|l| l == line), "no {line} in {text}");
        }
        assert!(!text.contains("\nprocess_max_fds "), "there is no limit");
    }
}
