//! Flags for Auto Scaling.

use clap::Args;
use node_autoscaling::Templates;
use node_core::config::errors::ConfigErrors;
use serde::Deserialize;

/// Flags for Auto Scaling. In a configuration file they form the table `scaling`.
#[derive(Args, Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ScalingFlags {
    /// Comma-separated launch templates: `NAME=processes`, `NAME=webhook:URL`, or
    /// `NAME=kubernetes:NAMESPACE/KIND/WORKLOAD` for a deployment or statefulset. Use the same on
    /// all nodes [default: none; `dev` takes any name as processes].
    #[arg(
        long = "scaling-template",
        env = "MILLRACE_SCALING_TEMPLATE",
        hide_env_values = true,
        value_delimiter = ',',
        value_name = "NAME=KIND[:TARGET]",
        help_heading = "Auto Scaling"
    )]
    template: Option<Vec<String>>,
}

impl ScalingFlags {
    /// Fills unset settings from `file`.
    pub(crate) fn or(self, file: ScalingFlags) -> ScalingFlags {
        let template = self.template.or(file.template);
        ScalingFlags { template }
    }

    /// Validates the flags.
    pub(crate) fn checked(&self, wrong: &mut ConfigErrors) -> Templates {
        let mut templates = Templates::default();
        for text in self.template.iter().flatten().filter(|text| !text.is_empty()) {
            if let Err(reason) = templates.add(text) {
                wrong.add(format!("--scaling-template {reason}"));
            }
        }
        templates
    }
}
