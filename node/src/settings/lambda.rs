//! A node's flags for Lambda.

use clap::Args;
use node_lambda::LambdaConfig;
use node_sns::config::SnsConfig;
use serde::Deserialize;

/// Flags for Lambda. In a configuration file they form the table `lambda`.
#[derive(Args, Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LambdaFlags {
    /// Delay before the first retry of an asynchronous invocation. The second retry waits twice as
    /// long [default: 60].
    #[arg(
        long = "function-retry-seconds",
        env = "MILLRACE_FUNCTION_RETRY_SECONDS",
        help_heading = "Lambda"
    )]
    retry_seconds: Option<u32>,
}

impl LambdaFlags {
    /// Fills unset settings from `file`.
    pub(crate) fn or(self, file: LambdaFlags) -> LambdaFlags {
        LambdaFlags { retry_seconds: self.retry_seconds.or(file.retry_seconds) }
    }

    /// The settings, with the same function URLs as SNS.
    pub(crate) fn resolve(&self, sns: &SnsConfig) -> LambdaConfig {
        LambdaConfig {
            functions: sns.gateways.functions.clone(),
            retry_seconds: self.retry_seconds,
            ..LambdaConfig::default()
        }
    }
}
