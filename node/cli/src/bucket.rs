//! `millrace bucket`: S3 buckets from the command line. Objects are left to AWS's own tools.

use api_admin::{BucketAssignment, Empty};
use clap::Subcommand;
use http::Request;
use node_client::elements;
use node_client::exit::ExitKind;
use raft::env::Env;
use serde_json::json;

use crate::access::SharedAccessFlags;
use crate::manage::DeleteFlags;
use crate::print::fields;

/// The region that S3 leaves unnamed.
const FIRST_REGION: &str = "us-east-1";

/// The subcommands of `bucket`.
#[derive(Subcommand, Debug)]
pub enum BucketCommand {
    /// List the account's buckets.
    List,
    /// Show a bucket's region, and where its notifications go.
    Show {
        /// The bucket's name.
        bucket: String,
    },
    /// Create a bucket in the region.
    Create {
        /// The bucket's name.
        bucket: String,
    },
    /// Give a bucket that exists in the object store to an account.
    ///
    /// A former owner loses the bucket, with its notifications. The caller needs the
    /// action millrace:AssignBucket.
    Assign {
        /// The bucket's name.
        bucket: String,
        /// The account's id of 12 digits.
        account: String,
    },
    /// Delete an empty bucket.
    Delete(DeleteFlags),
}

impl BucketCommand {
    pub(crate) async fn run(&self, env: &Env, shared: &SharedAccessFlags) -> anyhow::Result<()> {
        let mut client = shared.target.client(env).await?;
        let region = client.region().to_owned();
        let mut call = async |method: &str, path: String, body: &str| {
            let request = Request::builder().method(method).uri(path);
            let xml = client.send("s3", request, body.to_owned().into()).await?;
            anyhow::Ok(String::from_utf8_lossy(&xml).into_owned())
        };
        match self {
            BucketCommand::List => {
                let names = Vec::from_iter(elements(&call("GET", "/".into(), "").await?, "Name"));
                shared.print(&json!(names), names);
                Ok(())
            }
            BucketCommand::Show { bucket } => {
                let xml = call("GET", path(bucket)? + "?location", "").await?;
                let region = elements(&xml, "LocationConstraint").find(|it| !it.is_empty());
                let xml = call("GET", path(bucket)? + "?notification", "").await?;
                let targets = ["Queue", "Topic", "CloudFunction"].map(|kind| elements(&xml, kind));
                let shown = json!({
                    "Name": bucket,
                    "Region": region.as_deref().unwrap_or(FIRST_REGION),
                    "Notifications": Vec::from_iter(targets.into_iter().flatten()),
                });
                shared.print(&shown, fields(&shown));
                Ok(())
            }
            BucketCommand::Create { bucket } => {
                let location = format!(
                    "<CreateBucketConfiguration><LocationConstraint>{region}\
                     </LocationConstraint></CreateBucketConfiguration>"
                );
                call("PUT", path(bucket)?, if region == FIRST_REGION { "" } else { &location })
                    .await?;
                shared.print_result("created the bucket", bucket, json!({}))
            }
            BucketCommand::Assign { bucket, account } => {
                let input = BucketAssignment { bucket: bucket.clone(), account: account.clone() };
                client.admin::<Empty>("AssignBucket", &input).await?;
                shared.print_result("assigned the bucket", bucket, json!({}))
            }
            BucketCommand::Delete(delete) => {
                delete.confirm("bucket")?;
                call("DELETE", path(&delete.name)?, "").await?;
                shared.print_result("deleted the bucket", &delete.name, json!({}))
            }
        }
    }
}

/// A slash or a question mark in the name would select another operation.
fn path(bucket: &str) -> anyhow::Result<String> {
    let is_valid = bucket.chars().all(|c| c.is_ascii_alphanumeric() || ".-".contains(c));
    let rule = "a bucket's name consists of letters, digits, dots and hyphens";
    anyhow::ensure!(is_valid && !bucket.is_empty(), ExitKind::Usage.with_message(rule));
    Ok(format!("/{bucket}"))
}
