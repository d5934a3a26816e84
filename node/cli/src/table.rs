//! `millrace table`: DynamoDB tables from the command line.

use clap::Subcommand;
use node_client::api::DYNAMODB;
use node_client::text;
use raft::env::Env;
use serde_json::json;

use crate::access::SharedAccessFlags;
use crate::manage::{CreateFlags, DeleteFlags, TABLE};

/// The subcommands of `table`.
#[derive(Subcommand, Debug)]
pub enum TableSubcommand {
    /// List the tables in the region.
    List,
    /// Show a table's keys, indexes and size.
    Show {
        /// The table's name.
        table: String,
    },
    /// Create a table (CreateTable).
    Create {
        /// The name and further settings.
        #[command(flatten)]
        create: CreateFlags,
        /// The name of the partition key, which is a string.
        #[arg(long, default_value = "id")]
        key: String,
    },
    /// Delete a table and its items.
    Delete(DeleteFlags),
}

impl TableSubcommand {
    pub(crate) async fn run(&self, env: &Env, shared: &SharedAccessFlags) -> anyhow::Result<()> {
        let client = &mut shared.target.client(env).await?;
        match self {
            TableSubcommand::List => {
                let token = ["LastEvaluatedTableName", "ExclusiveStartTableName"];
                let names = client.list(DYNAMODB, "ListTables", "TableNames", token).await?;
                shared.print(&json!(names), names.iter().map(|name| text(name).to_owned()));
                Ok(())
            }
            TableSubcommand::Show { table } => TABLE.show(client, shared, table).await,
            TableSubcommand::Create { create, key } => {
                let defaults = json!({
                    "BillingMode": "PAY_PER_REQUEST",
                    "KeySchema": [{ "AttributeName": key, "KeyType": "HASH" }],
                    "AttributeDefinitions": [{ "AttributeName": key, "AttributeType": "S" }],
                });
                TABLE.create(client, shared, create, defaults).await
            }
            TableSubcommand::Delete(delete) => TABLE.delete(client, shared, delete).await,
        }
    }
}
