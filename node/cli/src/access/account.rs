//! `millrace account`. It calls operations that Millrace adds to IAM, so AWS's tools lack them.

use clap::Subcommand;
use node_client::terminal::TerminalTable;
use node_client::{ApiConnection, text};
use raft::command::catalog::AccountLimit;
use raft::env::Env;
use serde_json::Value;

use super::{SharedAccessFlags, items};

/// The subcommands of `account`.
#[derive(Subcommand, Debug)]
pub enum AccountCommand {
    /// Create an account, and print its root user's credentials. They are shown only once.
    Create {
        /// A name for the account.
        alias: Option<String>,
        /// The account's id of 12 digits [default: a random one].
        #[arg(long)]
        id: Option<String>,
    },
    /// List the accounts.
    List,
    /// Show an account's limits, and its use of them.
    Show {
        /// The account's id.
        id: String,
    },
    /// Set one limit of an account.
    Limit {
        /// The account's id.
        id: String,
        /// The limit.
        #[arg(value_parser = AccountLimit::ALL.map(AccountLimit::name))]
        name: String,
        /// Its new value [default: the default for all accounts].
        value: Option<u64>,
    },
    /// Delete all access keys of an account's root user, and print a new one.
    ResetKeys {
        /// The account's id.
        id: String,
    },
}

impl AccountCommand {
    pub(crate) async fn run(&self, env: &Env, shared: &SharedAccessFlags) -> anyhow::Result<()> {
        let mut connection = shared.target.client(env).await?;
        let issued = match self {
            AccountCommand::List => return list(&mut connection, shared).await,
            AccountCommand::Show { id } => return show(&mut connection, shared, id).await,
            AccountCommand::Limit { id, name, value } => {
                let value = value.map(|value| value.to_string());
                let mut members = vec![("AccountId", id.as_str()), ("Name", name)];
                members.extend(value.as_deref().map(|value| ("Limit", value)));
                connection.iam("SetAccountLimit", &members).await?;
                return show(&mut connection, shared, id).await;
            }
            AccountCommand::Create { alias, id } => {
                let members = [("AccountAlias", alias), ("AccountId", id)].into_iter();
                let given = members.filter_map(|(name, value)| Some((name, value.as_deref()?)));
                connection.iam("CreateAccount", &given.collect::<Vec<_>>()).await?
            }
            AccountCommand::ResetKeys { id } => {
                connection.iam("ResetAccountRootKeys", &[("AccountId", id)]).await?
            }
        };
        let variables = [
            ("AWS_ACCOUNT_ID", "AccountId"),
            ("AWS_ACCESS_KEY_ID", "AccessKeyId"),
            ("AWS_SECRET_ACCESS_KEY", "SecretAccessKey"),
        ];
        let lines =
            variables.map(|(name, member)| format!("export {name}={}", text(&issued[member])));
        shared.print(&issued, lines);
        Ok(())
    }
}

async fn show(
    connection: &mut ApiConnection,
    shared: &SharedAccessFlags,
    id: &str,
) -> anyhow::Result<()> {
    let limits = &connection.iam("GetAccountLimits", &[("AccountId", id)]).await?["Limits"];
    let number = |value: &Value| value.as_u64().map_or("none".to_owned(), |n| n.to_string());
    let row =
        |it: &Value| [text(&it["Name"]).to_owned(), number(&it["Used"]), number(&it["Limit"])];
    shared.print(
        limits,
        TerminalTable::new(&["NAME", "USED", "LIMIT"]).lines(items(limits).map(row)),
    );
    Ok(())
}

async fn list(connection: &mut ApiConnection, shared: &SharedAccessFlags) -> anyhow::Result<()> {
    let (mut accounts, mut page) = (Vec::new(), Value::Null);
    loop {
        let marker = page["Marker"].as_str().map(|marker| ("Marker", marker));
        page = connection.iam("ListAccounts", marker.as_slice()).await?;
        accounts.extend(items(&page["Accounts"]).cloned());
        if page["Marker"].is_null() {
            break;
        }
    }
    let accounts = Value::Array(accounts);
    let line =
        |account: &Value| ["AccountId", "AccountAlias"].map(|name| text(&account[name])).join("  ");
    shared.print(&accounts, items(&accounts).map(line));
    Ok(())
}
