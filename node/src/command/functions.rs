//! `millrace function`, which joins the runner and the client's commands.

use clap::Subcommand;
use node_cli::access::AccessCommandFlags;
use node_client::stop_on_signal;
use raft::env::Env;

/// The subcommands of `function`.
#[derive(Subcommand, Debug)]
pub enum FunctionCommand {
    /// The commands that call the API.
    #[command(flatten)]
    Client(node_cli::function::FunctionClientCommand),
    /// Install what Python, Node.js and Java need to run functions on this machine.
    ///
    /// Downloads pinned runtime clients and SDKs for each interpreter on the PATH, with pip, npm
    /// and curl. They go to MILLRACE_RUNTIMES_HOME, by default ~/.cache/millrace/runtimes.
    Install(node_runner::InstallFlags),
    /// Run the cluster's functions as processes on this machine.
    ///
    /// Needs credentials of the operator's account. Use a machine or container that has no node's
    /// data, and install bubblewrap there for the sandbox.
    Run(node_runner::FunctionRunFlags),
}

/// Runs a subcommand.
///
/// # Errors
/// If it fails.
pub async fn run(
    AccessCommandFlags { shared, command }: AccessCommandFlags<FunctionCommand>,
    env: Env,
) -> anyhow::Result<()> {
    match command {
        FunctionCommand::Client(command) => command.run(&env, &shared).await,
        FunctionCommand::Install(flags) => node_runner::install(&flags).await,
        FunctionCommand::Run(flags) => {
            let config =
                node_runner::FunctionRunnerConfig { flags, target: shared.target, key: None };
            let stop = stop_on_signal()?;
            let second_signal = async {
                stop.cancelled().await;
                tracing::info!("waiting for running invocations; a second signal ends them");
                stop_on_signal()?.cancelled().await;
                anyhow::Ok(())
            };
            tokio::select! {
                // The order does not matter: both end the runner.
                biased;
                ended = node_runner::run(config, env, stop.clone()) => ended,
                ended = second_signal => ended,
            }
        }
    }
}
