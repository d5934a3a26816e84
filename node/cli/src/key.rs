//! `millrace key`: enough of KMS to encrypt a first queue.

use anyhow::Context;
use clap::Subcommand;
use node_client::api::KMS;
use node_client::{ApiConnection, text};
use raft::env::Env;
use serde_json::{Value, json};

use crate::access::SharedAccessFlags;
use crate::manage::DeleteFlags;
use crate::print::fields;

/// The subcommands of `key`.
#[derive(Subcommand, Debug)]
pub enum KeyCommand {
    /// Create a key with the default key policy, and print its ARN.
    Create {
        /// An alias for the key, such as alias/orders.
        alias: Option<String>,
    },
    /// List the keys in the region, with their aliases.
    List,
    /// Show a key's state and settings.
    Show {
        /// The key's id, ARN or alias.
        key: String,
    },
    /// Disable a key now and delete it in 30 days. What it encrypts becomes unreadable.
    Delete(DeleteFlags),
}

impl KeyCommand {
    pub(crate) async fn run(&self, env: &Env, shared: &SharedAccessFlags) -> anyhow::Result<()> {
        let mut connection = shared.target.client(env).await?;
        match self {
            KeyCommand::Create { alias } => create(&mut connection, alias.as_deref(), shared).await,
            KeyCommand::Show { key } => {
                let key = describe(&mut connection, key).await?;
                shared.print(&key, fields(&key));
                Ok(())
            }
            KeyCommand::Delete(delete) => {
                let key = describe(&mut connection, &delete.name).await?;
                delete.confirm("key")?;
                let input = json!({ "KeyId": key["Arn"] });
                let output = connection.invoke(KMS, "ScheduleKeyDeletion", &input).await?;
                shared.print_result("scheduled the deletion of the key", &delete.name, output)
            }
            KeyCommand::List => list(&mut connection, shared).await,
        }
    }
}

async fn create(
    connection: &mut ApiConnection,
    alias: Option<&str>,
    shared: &SharedAccessFlags,
) -> anyhow::Result<()> {
    let key = &connection.invoke(KMS, "CreateKey", &json!({})).await?["KeyMetadata"];
    let arn = text(&key["Arn"]);
    if let Some(alias) = alias {
        let alias = format!("alias/{}", alias.strip_prefix("alias/").unwrap_or(alias));
        let input = json!({ "AliasName": alias, "TargetKeyId": arn });
        let named = connection.invoke(KMS, "CreateAlias", &input).await;
        named.with_context(|| format!("created the key {arn}, but not its alias"))?;
    }
    shared.print(key, [arn.to_owned()]);
    Ok(())
}

async fn list(connection: &mut ApiConnection, shared: &SharedAccessFlags) -> anyhow::Result<()> {
    let token = ["NextMarker", "Marker"];
    let aliases = connection.list(KMS, "ListAliases", "Aliases", token).await?;
    let mut keys = connection.list(KMS, "ListKeys", "Keys", token).await?;
    let mut lines = Vec::new();
    for key in &mut keys {
        let own = aliases.iter().filter(|alias| alias["TargetKeyId"] == key["KeyId"]);
        let names: Vec<&str> = own.map(|alias| text(&alias["AliasName"])).collect();
        lines.push(format!("{}  {}", text(&key["KeyArn"]), names.join(" ")));
        key["Aliases"] = names.into();
    }
    shared.print(&keys.into(), lines);
    Ok(())
}

/// As with `create`, an alias needs no prefix.
async fn describe(connection: &mut ApiConnection, key: &str) -> anyhow::Result<Value> {
    let is_id = key.len() == 36 && key.chars().all(|c| c.is_ascii_hexdigit() || c == '-');
    let is_whole = is_id || key.starts_with("arn:") || key.starts_with("alias/");
    let prefix = if is_whole { "" } else { "alias/" };
    let input = json!({ "KeyId": format!("{prefix}{key}") });
    Ok(connection.invoke(KMS, "DescribeKey", &input).await?["KeyMetadata"].clone())
}
