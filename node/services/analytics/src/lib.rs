//! Flink applications on a node. The README has the map and the invariants.

use std::sync::Arc;

use api_analytics::specs;
use api_wire::arn::Arn;
use api_wire::error::{ApiError, quota_reached};
use node_core::access::Target;
use node_core::service::{Backend, Service};
use node_s3::{Objects, S3Config};
use raft::command::catalog::{Quota, QuotaExceeded, ResourceKey};
use tokio::sync::Semaphore;

mod code;
mod control;
mod describe;
mod lifecycle;
mod permissions;
mod record;
mod store;

/// The service principal that assumes an application's role.
const PRINCIPAL: &str = "kinesisanalytics.amazonaws.com";

type Context<'a> = node_core::service::Context<'a, Analytics>;
type Result<T> = std::result::Result<T, ApiError>;

/// The service.
pub struct Analytics {
    backend: Backend,
    objects: Objects,
    uploads: Semaphore,
}

impl Analytics {
    /// Creates the service.
    pub fn new(backend: &Backend, s3: &S3Config) -> Analytics {
        Analytics {
            backend: backend.clone(),
            objects: Objects::new(backend, s3),
            uploads: Semaphore::new(code::UPLOADS_MAX),
        }
    }
}

mod handlers {
    use crate::Analytics;
    use crate::control::{applications::*, tags::*};
    use crate::describe::*;

    macro_rules! pending {
        ($($name:ident)*) => {$(
            async fn $name(_: &crate::Context<'_>, _: api_analytics::ListApplicationsInput) -> crate::Result<()> {
                Err(api_analytics::errors::unsupported("This operation is not served yet."))
            }
        )*};
    }
    pending!(discover_input_schema);

    pending!(start_application stop_application rollback_application delete_application
        create_application_snapshot delete_application_snapshot describe_application_snapshot
        list_application_snapshots describe_application_operation list_application_operations
        create_application_presigned_url runner_heartbeat read_application_code
        put_application_logs);

    api_analytics::with_handlers!(node_core::handlers! { Analytics serves api_analytics; });
}

impl Service for Analytics {
    fn target(&self, backend: &Backend, arn: Arn<'_>) -> Option<Arc<Target>> {
        let name = arn.resource.strip_prefix("application/")?;
        let application = backend.catalog.resource_at::<record::Application>(arn, name)?;
        Some(application.target(arn))
    }

    fn over_quota(&self, _: &ResourceKey, exceeded: QuotaExceeded) -> ApiError {
        let what = match exceeded.quota() {
            Quota::FunctionCodeBytes => "bytes of code",
            _ => "applications",
        };
        ApiError::new(&specs::LIMIT_EXCEEDED, quota_reached(exceeded.limit, what))
    }
}
