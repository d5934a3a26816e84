//! Flags for Auto Scaling.

use clap::Args;
use node_autoscaling::LaunchTemplates;
use node_core::config::errors::ConfigErrors;

#[derive(Args, Clone, Debug)]
#[group(id = "scaling")]
#[command(next_help_heading = "Auto Scaling")]
pub(super) struct ScalingFlags {
    /// Comma-separated launch templates: `NAME=processes`, `NAME=webhook:URL`, or
    /// `NAME=kubernetes:NAMESPACE/KIND/WORKLOAD` for a deployment or statefulset. Use the same on
    /// all nodes [default: none; `dev` takes any name as processes].
    #[arg(
        long = "scaling-template",
        env = "MILLRACE_SCALING_TEMPLATE",
        value_name = "NAME=KIND[:TARGET]"
    )]
    #[arg(value_delimiter = ',')]
    template: Vec<String>,
}

impl ScalingFlags {
    /// Validates the flags.
    pub(super) fn checked(&self, errors: &mut ConfigErrors) -> LaunchTemplates {
        let mut templates = LaunchTemplates::default();
        for text in self.template.iter().filter(|text| !text.is_empty()) {
            if let Err(reason) = templates.add(text) {
                errors.add(format!("--scaling-template {reason}"));
            }
        }
        templates
    }
}
