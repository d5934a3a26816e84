//! `millrace scaling`: Auto Scaling groups from the command line.

use anyhow::ensure;
use clap::Subcommand;
use raft::env::Env;
use serde_json::{Value, json};

use crate::access::{Shared, items};
use crate::client::{Connection, text};

/// The subcommands of `scaling`.
#[derive(Subcommand, Debug)]
pub enum Scaling {
    /// Show a group's capacity, workers and policies, and the reason for each change.
    Show {
        /// The group's name [default: all groups in the region].
        group: Option<String>,
    },
}

impl Scaling {
    pub(crate) async fn run(&self, env: &Env, shared: &Shared) -> anyhow::Result<()> {
        let Scaling::Show { group: wanted } = self;
        let connection = &mut shared.target.client(env).await?;
        let only = wanted
            .as_deref()
            .map(|name| ("AutoScalingGroupNames.member.1", name));
        let found = describe(connection, "DescribeAutoScalingGroups", only).await?;
        let mut groups = Vec::from_iter(items(&found["AutoScalingGroups"]).cloned());
        if let Some(name) = wanted {
            ensure!(!groups.is_empty(), "the group {name} does not exist");
        }
        for group in &mut groups {
            for (operation, list) in [
                ("DescribePolicies", "ScalingPolicies"),
                ("DescribeScalingActivities", "Activities"),
            ] {
                let only = Some(("AutoScalingGroupName", text(&group["AutoScalingGroupName"])));
                group[list] = describe(connection, operation, only).await?[list].take();
            }
        }
        // Names and errors come from others, who must not control the terminal.
        let lines = groups.iter().flat_map(summary);
        shared.print(
            &json!(groups),
            lines.map(|line| line.replace(char::is_control, " ")),
        );
        Ok(())
    }
}

/// The service's limits make each of these lists fit on one page.
async fn describe(
    connection: &mut Connection,
    operation: &str,
    only: Option<(&str, &str)>,
) -> anyhow::Result<Value> {
    let members = Vec::from_iter(only.into_iter().chain([("MaxRecords", "100")]));
    connection
        .query("autoscaling", "2011-01-01", operation, &members)
        .await
}

fn summary(group: &Value) -> Vec<String> {
    let (desired, min, max) = (&group["DesiredCapacity"], &group["MinSize"], &group["MaxSize"]);
    let mut lines = vec![
        format!(
            "Group:      {}  {}",
            text(&group["AutoScalingGroupName"]),
            text(&group["Status"])
        ),
        format!(
            "Template:   {}",
            text(&group["LaunchTemplate"]["LaunchTemplateName"])
        ),
        format!("Desired:    {desired} (from {min} to {max})"),
    ];
    for (label, list, members) in [
        (
            "Suspended:",
            "SuspendedProcesses",
            ["ProcessName", "SuspensionReason"],
        ),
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
