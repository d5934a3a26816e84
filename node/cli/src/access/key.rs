//! `millrace key`: enough of KMS to encrypt a first queue.

use anyhow::Context;
use clap::Subcommand;
use raft::env::Env;
use serde_json::{Value, json};

use super::{Shared, items};
use crate::client::{Connection, KMS, text};

/// The subcommands of `key`.
#[derive(Subcommand, Debug)]
pub enum Key {
    /// Create a key with the default key policy, and print its ARN.
    Create {
        /// An alias for the key, such as alias/orders.
        alias: Option<String>,
    },
    /// List the keys in the region, with their aliases.
    List,
}

impl Key {
    pub(crate) async fn run(&self, env: &Env, shared: &Shared) -> anyhow::Result<()> {
        let mut connection = shared.target.client(env).await?;
        match self {
            Key::Create { alias } => create(&mut connection, alias.as_deref(), shared).await,
            Key::List => list(&mut connection, shared).await,
        }
    }
}

async fn create(
    connection: &mut Connection,
    alias: Option<&str>,
    shared: &Shared,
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

async fn list(connection: &mut Connection, shared: &Shared) -> anyhow::Result<()> {
    let aliases = pages(connection, "Aliases").await?;
    let mut keys = pages(connection, "Keys").await?;
    let mut lines = Vec::new();
    for key in &mut keys {
        let own = aliases
            .iter()
            .filter(|alias| alias["TargetKeyId"] == key["KeyId"]);
        let names: Vec<&str> = own.map(|alias| text(&alias["AliasName"])).collect();
        lines.push(format!("{}  {}", text(&key["KeyArn"]), names.join(" ")));
        key["Aliases"] = names.into();
    }
    shared.print(&keys.into(), lines);
    Ok(())
}

/// All pages of the list `Keys` or `Aliases`.
async fn pages(connection: &mut Connection, list: &str) -> anyhow::Result<Vec<Value>> {
    let (mut all, mut input) = (Vec::new(), json!({}));
    loop {
        let page = connection.invoke(KMS, &format!("List{list}"), &input).await?;
        all.extend(items(&page[list]).cloned());
        match page["NextMarker"].as_str() {
            Some(marker) => input["Marker"] = marker.into(),
            None => return Ok(all),
        }
    }
}
