//! A node's flags for Lambda.

use clap::Args;
use node_lambda::{LambdaConfig, RETRY_SECONDS};
use node_sns::config::SnsConfig;

#[derive(Args, Clone, Debug)]
#[group(id = "lambda")]
#[command(next_help_heading = "Lambda")]
pub(super) struct LambdaFlags {
    /// Delay before the first retry of an asynchronous invocation. The second retry waits twice as
    /// long.
    #[arg(
        long = "function-retry-seconds",
        env = "MILLRACE_FUNCTION_RETRY_SECONDS",
        value_name = "SECONDS"
    )]
    #[arg(default_value_t = RETRY_SECONDS)]
    retry_seconds: u32,
}

impl LambdaFlags {
    /// The settings, with the same function URLs as SNS.
    pub(super) fn resolve(&self, sns: &SnsConfig) -> LambdaConfig {
        LambdaConfig {
            functions: sns.gateways.functions.clone(),
            retry_seconds: Some(self.retry_seconds),
            ..LambdaConfig::default()
        }
    }
}
