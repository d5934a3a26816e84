//! The state of an application.

use api_analytics::*;

#[derive(Clone, Default, serde::Serialize, serde::Deserialize)]
pub(crate) struct Lifecycle {}

impl Lifecycle {
    pub(crate) fn status(&self) -> ApplicationStatus {
        ApplicationStatus::Ready
    }
    pub(crate) fn versions(&self) -> Vec<u64> {
        Vec::new()
    }
    pub(crate) fn run_configuration(&self) -> Option<RunConfigurationDescription> {
        None
    }
    pub(crate) fn last_operation_id(&self) -> Option<String> {
        None
    }
}

pub(crate) fn updated(
    _: &mut crate::record::Application,
    _: &str,
    _: Option<&RunConfigurationUpdate>,
    _: u64,
) -> crate::Result<()> {
    Ok(())
}
