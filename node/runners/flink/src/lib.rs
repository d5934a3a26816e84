//! Installs Apache Flink, and runs applications on it. A runner is a client of the public API.
//! All that must survive it is in the cluster or in its storage.

use std::sync::Arc;

use anyhow::Context;
use clap::Subcommand;
use futures::future::{BoxFuture, LocalBoxFuture};
use node_client::stop_on_signal;
use node_runner::failover::FailoverClient;
use raft::env::Env;
use tokio_util::sync::CancellationToken;

mod config;
mod heartbeat;
mod install;
mod jvm;
mod kubernetes;
mod platform;
mod processes;
mod protocol;
mod steering;
mod storage;

pub use config::FlinkRunnerConfig;

/// The subcommands of `flink`.
#[derive(Subcommand, Debug)]
pub enum FlinkCommand {
    /// Download Apache Flink, and build Millrace's connector for it.
    Install(install::FlinkInstallFlags),
    /// Run one JVM of an application. This is the entry point of pods.
    #[command(hide = true)]
    Exec(jvm::ExecFlags),
    /// Run the cluster's analytics applications, each on a Flink of its own.
    ///
    /// Needs credentials of the operator's account. Applications are not sandboxed, so use a
    /// machine or container that has no node's data.
    Run(Box<config::FlinkRunFlags>),
}

impl FlinkCommand {
    /// Runs the subcommand. The future is boxed so that it is compiled in this crate.
    pub fn run(self, env: Env) -> LocalBoxFuture<'static, anyhow::Result<()>> {
        Box::pin(async move {
            match self {
                FlinkCommand::Install(flags) => install::run(&flags),
                FlinkCommand::Exec(flags) => jvm::exec(&env, &flags, stop_on_signal()?).await,
                FlinkCommand::Run(flags) => {
                    let config =
                        FlinkRunnerConfig { flags: *flags, key: None, has_private_storage: false };
                    run(config, env, stop_on_signal()?).await
                }
            }
        })
    }
}

/// Runs applications until `stop`.
///
/// # Errors
/// If the configuration is invalid, or the storage cannot be used at the start.
pub fn run(
    FlinkRunnerConfig { flags, key, has_private_storage: is_alone }: FlinkRunnerConfig,
    env: Env,
    stop: CancellationToken,
) -> BoxFuture<'static, anyhow::Result<()>> {
    Box::pin(async move {
        node_runner::protect_credentials()?;
        let mut endpoints = vec![flags.target.url().await?];
        endpoints.extend(flags.fallback_endpoints);
        endpoints.dedup();
        let urls = endpoints.iter().map(|url| url.to_string().trim_end_matches('/').to_owned());
        let urls: Vec<String> = urls.collect();
        let ca = flags.target.ca_bundle.as_ref().filter(|path| !path.is_empty());
        let ca = ca.map(std::fs::read_to_string).transpose().context("cannot read --ca-bundle")?;
        let storage = storage::open(&flags.state, &flags.bucket, &env)?;
        let mut options = flags.options.into_iter().collect();
        storage.configure(&mut options);
        let platform: Box<dyn platform::FlinkPlatform> = match flags.pod_template.clone() {
            Some(template) => {
                let api = Arc::new(node_core::http_client::KubernetesApi::of_this_pod(&env)?);
                Box::new(kubernetes::KubernetesPlatform {
                    namespace: api.namespace()?,
                    api,
                    template,
                    endpoints: urls,
                    ca,
                    memory_mib: flags.memory_mib,
                })
            }
            None => Box::new(processes::ProcessPlatform::new(&env, urls, ca, flags.memory_mib)?),
        };
        let site = Arc::new(steering::RunnerShared {
            platform,
            storage,
            http: node_core::http_client::HttpClient::new(env.net.clone(), true),
            options,
        });
        let fresh = format!("{:012x}{:016x}", env.clock.now().0, env.random.next_u64());
        let storage = steering::files::storage_id(&*site.storage, &fresh).await?;
        let identity = api_analytics::runner::FlinkHeartbeat {
            runner: if is_alone { storage.clone() } else { fresh },
            storage,
            sequence: env.clock.now().0,
            capacity: flags.max_applications,
            ..Default::default()
        };
        let cluster = FailoverClient::new(flags.target, endpoints, key, env);
        let mut runner = heartbeat::FlinkRunner::new(site, cluster, identity);
        runner.serve(&stop).await;
        if !is_alone {
            runner.leave().await;
        }
        Ok(())
    })
}
