//! `millrace whoami`, `account` and `policy`, and the flags that all clients' commands share.
//! Users, roles and everything else in IAM are left to AWS's own tools.

use std::io::Write;

use clap::{Args, Subcommand};
use node_client::{ApiConnection, ApiTarget, text};
use raft::env::Env;
use serde_json::Value;

use crate::{OutputFormat, print};

mod account;
mod policy;

pub use account::AccountCommand;
pub use policy::PolicyCommand;

/// Flags of a command with subcommands.
#[derive(Args, Debug)]
pub struct AccessCommandFlags<C: Subcommand> {
    /// The endpoint and the output format.
    #[command(flatten)]
    pub shared: SharedAccessFlags,
    /// The subcommand.
    #[command(subcommand)]
    pub command: C,
}

/// Flags that all of these commands have.
#[derive(Args, Debug)]
pub struct SharedAccessFlags {
    /// The endpoint and the credentials.
    #[command(flatten)]
    pub target: ApiTarget,
    /// Output format.
    #[arg(long, value_enum, default_value_t, global = true, display_order = 100)]
    pub(crate) output: OutputFormat,
}

impl SharedAccessFlags {
    /// Ends a command that has changed a resource. As JSON, it prints the operation's output.
    pub(crate) fn print_result(
        &self,
        action: &str,
        name: &str,
        output: Value,
    ) -> anyhow::Result<()> {
        let output = if output.is_null() { serde_json::json!({}) } else { output };
        self.print(&output, [format!("{action} {name}")]);
        Ok(())
    }

    /// Prints an item of an endless list on one line. Returns whether the output is still open.
    pub(crate) fn print_item(&self, item: &Value, line: &str) -> bool {
        let line = match self.output {
            OutputFormat::Json => node_client::terminal::escape_json(&item.to_string()),
            OutputFormat::Table => node_client::terminal::escape(line),
        };
        writeln!(std::io::stdout(), "{line}").is_ok()
    }

    /// Prints a result as JSON, or as these lines.
    pub(crate) fn print(&self, result: &Value, lines: impl IntoIterator<Item = String>) {
        match self.output {
            OutputFormat::Json => print::json(&format!("{result:#}")),
            OutputFormat::Table => print::lines(lines),
        }
    }
}

pub(crate) async fn whoami(env: &Env, shared: &SharedAccessFlags) -> anyhow::Result<()> {
    let identity = shared.target.client(env).await?.identity().await?;
    shared.print(&identity, [text(&identity["Arn"]).to_owned()]);
    Ok(())
}

/// The ARN of a role in the caller's account, unless `role` is an ARN already.
pub(crate) async fn role_arn(client: &mut ApiConnection, role: String) -> anyhow::Result<String> {
    if role.starts_with("arn:") {
        return Ok(role);
    }
    let caller = client.identity().await?;
    let partition = api_wire::arn::partition_of(client.region());
    Ok(format!("arn:{partition}:iam::{}:role/{role}", text(&caller["Account"])))
}

/// The items of a list, which may be absent.
pub(crate) fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}
