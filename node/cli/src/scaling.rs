//! `millrace scaling`: Auto Scaling groups from the command line.

use clap::Subcommand;
use node_client::{ApiConnection, text};
use raft::env::Env;
use serde_json::{Value, json};

use crate::access::{SharedAccessFlags, items};
use crate::manage::{CreateFlags, DeleteFlags, SCALING_GROUP};
use crate::print::table;

/// The subcommands of `scaling`.
#[derive(Subcommand, Debug)]
pub enum ScalingCommand {
    /// List the groups in the region, with their capacities.
    List,
    /// Show a group's capacity, workers and policies, and the reason for each change.
    Show {
        /// The group's name [default: all groups in the region].
        group: Option<String>,
    },
    /// Create a group (CreateAutoScalingGroup).
    Create {
        /// The name and further settings.
        #[command(flatten)]
        create: CreateFlags,
        /// A back end that the nodes have as a --scaling-template.
        #[arg(long)]
        template: String,
        /// The minimum number of workers.
        #[arg(long, default_value_t = 0)]
        min: u32,
        /// The maximum number of workers.
        #[arg(long)]
        max: u32,
    },
    /// Stop a group's workers, and delete the group.
    Delete(DeleteFlags),
}

impl ScalingCommand {
    pub(crate) async fn run(&self, env: &Env, shared: &SharedAccessFlags) -> anyhow::Result<()> {
        let connection = &mut shared.target.client(env).await?;
        let mut groups = match self {
            ScalingCommand::Show { group: Some(name) } => {
                vec![SCALING_GROUP.describe(connection, name).await?]
            }
            ScalingCommand::Show { group: None } => all(connection).await?,
            ScalingCommand::List => return list(connection, shared).await,
            ScalingCommand::Create { create, template, min, max } => {
                let template = json!({ "LaunchTemplateName": template });
                let input = json!({ "LaunchTemplate": template, "MinSize": min, "MaxSize": max });
                return SCALING_GROUP.create(connection, shared, create, input).await;
            }
            ScalingCommand::Delete(flags) => {
                return SCALING_GROUP.delete(connection, shared, flags).await;
            }
        };
        for group in &mut groups {
            for (operation, list) in [
                ("DescribePolicies", "ScalingPolicies"),
                ("DescribeScalingActivities", "Activities"),
            ] {
                let only = Some(("AutoScalingGroupName", text(&group["AutoScalingGroupName"])));
                group[list] = describe(connection, operation, only).await?[list].take();
            }
        }
        shared.print(&json!(groups), groups.iter().flat_map(summary));
        Ok(())
    }
}

async fn all(connection: &mut ApiConnection) -> anyhow::Result<Vec<Value>> {
    let found = describe(connection, "DescribeAutoScalingGroups", None).await?;
    Ok(items(&found["AutoScalingGroups"]).cloned().collect())
}

async fn list(connection: &mut ApiConnection, shared: &SharedAccessFlags) -> anyhow::Result<()> {
    let groups = all(connection).await?;
    let rows = groups.iter().map(|group| {
        [
            text(&group["AutoScalingGroupName"]).to_owned(),
            items(&group["Instances"]).count().to_string(),
            group["DesiredCapacity"].to_string(),
            format!("{} to {}", group["MinSize"], group["MaxSize"]),
        ]
    });
    shared.print(&json!(groups), table(["NAME", "WORKERS", "DESIRED", "RANGE"], rows));
    Ok(())
}

/// The service's limits make each of these lists fit on one page.
async fn describe(
    connection: &mut ApiConnection,
    operation: &str,
    only: Option<(&str, &str)>,
) -> anyhow::Result<Value> {
    let members = Vec::from_iter(only.into_iter().chain([("MaxRecords", "100")]));
    connection.query("autoscaling", "2011-01-01", operation, &members).await
}

fn summary(group: &Value) -> Vec<String> {
    let (desired, min, max) = (&group["DesiredCapacity"], &group["MinSize"], &group["MaxSize"]);
    let mut lines = vec![
        format!("Group:      {}  {}", text(&group["AutoScalingGroupName"]), text(&group["Status"])),
        format!("Template:   {}", text(&group["LaunchTemplate"]["LaunchTemplateName"])),
        format!("Desired:    {desired} (from {min} to {max})"),
    ];
    for (label, list, members) in [
        ("Suspended:", "SuspendedProcesses", ["ProcessName", "SuspensionReason"]),
        ("Policy:", "ScalingPolicies", ["PolicyName", "PolicyType"]),
        ("Worker:", "Instances", ["InstanceId", "LifecycleState"]),
    ] {
        for item in items(&group[list]) {
            let [name, detail] = members.map(|member| text(&item[member]));
            let is_protected = item["ProtectedFromScaleIn"] == true;
            let note = if is_protected { ", protected" } else { "" };
            lines.push(format!("{label:12}{name} ({detail}{note})"));
        }
    }
    lines.push("Activities, newest first:".into());
    for activity in items(&group["Activities"]) {
        lines.push(format!("  {}", text(&activity["Description"])));
        lines.push(format!("    {}", text(&activity["Cause"])));
    }
    lines.push(String::new());
    lines
}
