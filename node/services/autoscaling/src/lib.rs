//! Amazon EC2 Auto Scaling on a node. The README has the map and the invariants.

use futures::future::BoxFuture;
use node_core::meters::Gauges;
use node_core::metrics::MetricsPage;
use node_core::service::{Backend, Service};
use node_core::workers::Workers;

mod actions;
mod ec2;
mod launch_templates;
mod metrics;
mod ops;
mod outline;
mod permissions;
mod reconciler;
mod stored;
mod templates;

pub use actions::AlarmActions;
pub use ec2::Ec2Service;
pub use metrics::METRICS;
pub use outline::{GroupOutline, outline_groups};
pub use templates::{BackendTemplate, LaunchTemplates};

type Context<'a> = node_core::service::HandlerContext<'a, AutoScaling>;
type Result<T, E = api_wire::error::ApiError> = std::result::Result<T, E>;

/// The service.
pub struct AutoScaling {
    templates: LaunchTemplates,
}

impl AutoScaling {
    /// Creates the service.
    pub fn new(templates: &LaunchTemplates) -> AutoScaling {
        AutoScaling { templates: templates.clone() }
    }
}

impl Service for AutoScaling {
    fn data_operations(&self) -> &'static [&'static str] {
        &["RecordWorkerHeartbeat"]
    }

    fn add_workers(&self, backend: &Backend, workers: &mut Workers) {
        workers.add(reconciler::Reconciler::new(backend, &self.templates));
    }

    fn sample<'a>(&'a self, backend: &'a Backend, gauges: &'a mut Gauges) -> BoxFuture<'a, ()> {
        Box::pin(metrics::sample(backend, gauges))
    }

    fn collect<'a>(&'a self, backend: &'a Backend, page: &'a mut MetricsPage) -> BoxFuture<'a, ()> {
        Box::pin(metrics::collect(backend, page))
    }
}
