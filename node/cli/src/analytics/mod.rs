//! `millrace analytics`: Flink applications from the command line.

use std::time::Duration;

use anyhow::bail;
use api_admin::{Kind, Overview, OverviewInput, Resource};
use clap::{Arg, Args, Subcommand};
use node_client::api::ANALYTICS;
use node_client::progress::ProgressDisplay;
use node_client::{ApiConnection, is_not_found, text};
use raft::env::Env;
use serde_json::{Value, json};

use crate::access::{SharedAccessFlags, items, role_arn};
use crate::logs::{LogsFlags, printable};
use crate::manage::{CreateFlags, DeleteFlags};
use crate::map::explain;
use crate::print::{self, section, table};

pub(crate) mod settings;

use settings::ApplicationFlags;

const POLL_PAUSE: Duration = Duration::from_millis(500);
/// How many operations and snapshots `show` lists.
const RECENT: u32 = 5;
const CONFIGURATION: &str = "ApplicationConfigurationDescription";
/// What Flink says if a snapshot does not fit the code.
const MISMATCHES: [&str; 2] = ["Cannot map checkpoint", "StateMigrationException"];
const MISMATCH_ADVICE: &str = "the snapshot does not fit this code; to run it without the old \
    state, use `stop`, `update` and `start --no-snapshot`";

/// The subcommands of `analytics`.
#[derive(Subcommand, Debug)]
pub enum AnalyticsCommand {
    /// List the applications, with the errors of those that fail.
    List,
    /// Show an application's status, dashboard, and recent operations and snapshots.
    Show {
        /// The application's name.
        name: String,
    },
    /// Create an application (CreateApplication). It runs once you start it.
    #[command(mut_args(require_code))]
    Create {
        /// The name and further settings.
        #[command(flatten)]
        create: CreateFlags,
        /// The code and its settings.
        #[command(flatten)]
        settings: ApplicationFlags,
        /// The name or ARN of the role that it runs as.
        #[arg(long)]
        role: String,
        /// FLINK-2_3 or FLINK-1_20.
        #[arg(long, default_value = "FLINK-2_3")]
        runtime: String,
    },
    /// Start an application from its latest snapshot, and wait until it runs.
    Start {
        /// The application.
        #[command(flatten)]
        operation: OperationFlags,
        /// Start from this snapshot instead.
        #[arg(long)]
        snapshot: Option<String>,
        /// Start without any state. Input that is read again is also written again.
        #[arg(long, conflicts_with = "snapshot")]
        no_snapshot: bool,
    },
    /// Change an application. A running one keeps its state, and rolls back if the change fails.
    Update {
        /// The application.
        #[command(flatten)]
        operation: OperationFlags,
        /// What to change.
        #[command(flatten)]
        settings: ApplicationFlags,
        /// The name or ARN of another role.
        #[arg(long)]
        role: Option<String>,
    },
    /// Take a snapshot, and stop an application. A failing one keeps its last checkpoint instead.
    Stop {
        /// The application.
        #[command(flatten)]
        operation: OperationFlags,
        /// Stop at once. The next start continues from the last checkpoint.
        #[arg(long)]
        force: bool,
    },
    /// Print Flink's log, and what the application prints.
    Logs {
        /// The application's name.
        name: String,
        /// Which part of it.
        #[command(flatten)]
        logs: LogsFlags,
    },
    /// Stop an application, and delete it with its snapshots.
    Delete(DeleteFlags),
}

fn require_code(flag: Arg) -> Arg {
    if flag.get_id() == "code" { flag.required_unless_present("input") } else { flag }
}

impl AnalyticsCommand {
    pub(crate) async fn run(self, env: &Env, shared: &SharedAccessFlags) -> anyhow::Result<()> {
        let client = &mut shared.target.client(env).await?;
        match self {
            AnalyticsCommand::List => list(client, shared).await,
            AnalyticsCommand::Show { name } => show(client, shared, &name).await,
            AnalyticsCommand::Create { create, settings, role, runtime } => {
                let input = json!({
                    "RuntimeEnvironment": runtime,
                    "ServiceExecutionRole": role_arn(client, role).await?,
                    "ApplicationConfiguration": settings.create()?,
                });
                let input = create.input("ApplicationName", input);
                let output = client.invoke(ANALYTICS, "CreateApplication", &input).await?;
                shared.print_result("created the application", &create.name, output)
            }
            AnalyticsCommand::Start { operation, snapshot, no_snapshot } => {
                let kind = match snapshot {
                    Some(_) => "RESTORE_FROM_CUSTOM_SNAPSHOT",
                    None if no_snapshot => "SKIP_RESTORE_FROM_SNAPSHOT",
                    None => "RESTORE_FROM_LATEST_SNAPSHOT",
                };
                let mut input = json!({});
                input["RunConfiguration"]["ApplicationRestoreConfiguration"] =
                    json!({ "ApplicationRestoreType": kind, "SnapshotName": snapshot });
                operation.run(client, shared, ["StartApplication", "started"], input).await
            }
            AnalyticsCommand::Update { operation, settings, role } => {
                let current = describe(client, &operation.name).await?;
                let mut input = json!({
                    "CurrentApplicationVersionId": current["ApplicationVersionId"],
                    "ApplicationConfigurationUpdate": settings.update(&current[CONFIGURATION])?,
                });
                if let Some(role) = role {
                    input["ServiceExecutionRoleUpdate"] = role_arn(client, role).await?.into();
                }
                operation.run(client, shared, ["UpdateApplication", "updated"], input).await
            }
            AnalyticsCommand::Stop { operation, force } => {
                let input = json!({ "Force": force });
                operation.run(client, shared, ["StopApplication", "stopped"], input).await
            }
            AnalyticsCommand::Logs { name, logs } => {
                let source = log_source(&describe(client, &name).await?);
                logs.print(env, client, shared, source).await
            }
            AnalyticsCommand::Delete(flags) => delete(client, shared, &flags).await,
        }
    }
}

/// Flags of the commands that begin an operation.
#[derive(Args, Debug)]
pub struct OperationFlags {
    /// The application's name.
    name: String,
    /// Return once the operation has begun.
    #[arg(long)]
    no_wait: bool,
}

impl OperationFlags {
    async fn run(
        &self,
        client: &mut ApiConnection,
        shared: &SharedAccessFlags,
        [operation, done]: [&str; 2],
        input: Value,
    ) -> anyhow::Result<()> {
        let name = &self.name;
        let output = call(client, operation, name, input).await?;
        if self.no_wait {
            return shared.print_result(&format!("began {operation} for"), name, output);
        }
        let mut progress = ProgressDisplay::delayed();
        let details = loop {
            let details = details(client, name, &output).await?;
            let application = describe(client, name).await?;
            let status = text(&application["ApplicationStatus"]);
            if details["OperationStatus"] != "IN_PROGRESS" && status != "ROLLING_BACK" {
                if details["OperationStatus"] == "SUCCESSFUL" {
                    break details;
                }
                let cause = printable(cause(&details).unwrap_or("it was cancelled"));
                let advice = if MISMATCHES.iter().any(|text| cause.contains(text)) {
                    MISMATCH_ADVICE.to_owned()
                } else {
                    format!("`millrace analytics logs {name}` has the details")
                };
                bail!("{operation} failed, and {name} is {status}: {cause}\nnext: {advice}");
            }
            progress.print_line(format!("{name} is {status}"));
            tokio::time::sleep(POLL_PAUSE).await;
        };
        shared.print_result(&format!("{done} the application"), name, details)
    }
}

async fn list(client: &mut ApiConnection, shared: &SharedAccessFlags) -> anyhow::Result<()> {
    let mut all = client
        .list(ANALYTICS, "ListApplications", "ApplicationSummaries", ["NextToken"; 2])
        .await?;
    let resources = on_map(client).await;
    let problems = Vec::from_iter(all.iter_mut().flat_map(|one| add_health(one, &resources)));
    let members = [
        "ApplicationName",
        "ApplicationStatus",
        "ApplicationVersionId",
        "RuntimeEnvironment",
        "Health",
    ];
    let rows = all.iter().map(|one| cells(one, members));
    let lines = table(["NAME", "STATUS", "VERSION", "RUNTIME", "HEALTH"], rows);
    shared.print(&json!({ "ApplicationSummaries": all }), lines.into_iter().chain(problems));
    Ok(())
}

/// AWS's API calls a failing job `RUNNING`. The map knows better, if the caller may see it.
async fn on_map(client: &mut ApiConnection) -> Vec<Resource> {
    let input = OverviewInput { kinds: Some(vec![Kind::Application]) };
    let overview = client.admin::<Overview>("GetOverview", &input).await;
    overview.map(|all| all.resources).unwrap_or_default()
}

/// Adds `Health` and `Trouble` to an application. Returns the lines that explain its trouble.
fn add_health(application: &mut Value, resources: &[Resource]) -> Vec<String> {
    let name = text(&application["ApplicationName"]);
    let Some(resource) = resources.iter().find(|one| one.name == name) else {
        return Vec::new();
    };
    application["Health"] = json!(resource.detail);
    let Some(problems) = &resource.trouble else {
        return Vec::new();
    };
    application["Trouble"] = json!(problems);
    let explained = explain(&resource.name, problems).join("\n");
    format!("\n{explained}").lines().map(str::to_owned).collect()
}

async fn show(
    client: &mut ApiConnection,
    shared: &SharedAccessFlags,
    name: &str,
) -> anyhow::Result<()> {
    let mut found = describe(client, name).await?;
    // The rest is left out if the caller may not see it, or the application does not run.
    let (url, recent) = (json!({ "UrlType": "FLINK_DASHBOARD_URL" }), json!({ "Limit": RECENT }));
    for (operation, input, member) in [
        ("CreateApplicationPresignedUrl", &url, "AuthorizedUrl"),
        ("ListApplicationOperations", &recent, "ApplicationOperationInfoList"),
        ("ListApplicationSnapshots", &recent, "SnapshotSummaries"),
    ] {
        if let Ok(mut output) = call(client, operation, name, input.clone()).await {
            found[member] = output[member].take();
        }
    }
    let failed = items(&found["ApplicationOperationInfoList"])
        .find(|one| one["OperationStatus"] == "FAILED");
    if let Some(failed) = failed {
        found["LastFailure"] = details(client, name, failed).await.unwrap_or_default();
    }
    let mut problems = add_health(&mut found, &on_map(client).await);
    // The summary already ends with the error of a failed operation.
    if found["Trouble"]["Summary"].as_str() == cause(&found["LastFailure"]) {
        problems.clear();
    }
    shared.print(&found, summary(&found).into_iter().chain(problems));
    Ok(())
}

fn summary(found: &Value) -> Vec<String> {
    let flink = &found[CONFIGURATION]["FlinkApplicationConfigurationDescription"];
    let checkpoints = &flink["CheckpointConfigurationDescription"];
    let interval = checkpoints["CheckpointInterval"]
        .as_f64()
        .filter(|_| checkpoints["CheckpointingEnabled"] == true);
    let interval = json!(interval.map(|ms| format!("every {} s", ms / 1e3)));
    let facts = [
        ("status", &found["ApplicationStatus"]),
        ("health", &found["Health"]),
        ("version", &found["ApplicationVersionId"]),
        ("runtime", &found["RuntimeEnvironment"]),
        ("role", &found["ServiceExecutionRole"]),
        ("parallelism", &flink["ParallelismConfigurationDescription"]["Parallelism"]),
        ("checkpoints", &interval),
        ("dashboard", &found["AuthorizedUrl"]),
    ];
    let mut lines = Vec::from(facts.map(|(name, value)| format!("{name:13}{}", cell(value))));
    let operations = items(&found["ApplicationOperationInfoList"])
        .map(|one| cells(one, ["Operation", "OperationStatus", "StartTime"]));
    lines.extend(section(["OPERATION", "STATUS", "STARTED"], operations));
    let snapshots = items(&found["SnapshotSummaries"])
        .map(|one| cells(one, ["SnapshotName", "SnapshotStatus", "SnapshotCreationTimestamp"]));
    lines.extend(section(["SNAPSHOT", "STATUS", "CREATED"], snapshots));
    if let Some(cause) = cause(&found["LastFailure"]) {
        lines.extend(format!("\nlast failure: {cause}").lines().map(str::to_owned));
    }
    lines
}

async fn delete(
    client: &mut ApiConnection,
    shared: &SharedAccessFlags,
    flags: &DeleteFlags,
) -> anyhow::Result<()> {
    let name = &flags.name;
    let created = describe(client, name).await?["CreateTimestamp"].take();
    flags.confirm("application")?;
    let output =
        call(client, "DeleteApplication", name, json!({ "CreateTimestamp": created })).await?;
    let mut progress = ProgressDisplay::delayed();
    loop {
        match describe(client, name).await {
            Ok(found) if found["CreateTimestamp"] == created => {
                progress.print_line(format!("{name} is DELETING"))
            }
            Err(error) if !is_not_found(&error) => return Err(error),
            _ => return shared.print_result("deleted the application", name, output),
        }
        tokio::time::sleep(POLL_PAUSE).await;
    }
}

async fn call(
    client: &mut ApiConnection,
    operation: &str,
    name: &str,
    mut input: Value,
) -> anyhow::Result<Value> {
    input["ApplicationName"] = name.into();
    client.invoke(ANALYTICS, operation, &input).await
}

async fn describe(client: &mut ApiConnection, name: &str) -> anyhow::Result<Value> {
    Ok(call(client, "DescribeApplication", name, json!({})).await?["ApplicationDetail"].take())
}

/// Describes the operation that `named` has the id of.
async fn details(client: &mut ApiConnection, name: &str, named: &Value) -> anyhow::Result<Value> {
    let input = json!({ "OperationId": named["OperationId"] });
    let mut output = call(client, "DescribeApplicationOperation", name, input).await?;
    Ok(output["ApplicationOperationInfoDetails"].take())
}

fn cause(details: &Value) -> Option<&str> {
    details["OperationFailureDetails"]["ErrorInfo"]["ErrorString"].as_str()
}

fn log_source(application: &Value) -> Value {
    let arn = text(&application["CloudWatchLoggingOptionDescriptions"][0]["LogStreamARN"]);
    let names = arn.split_once(":log-group:").and_then(|(_, rest)| rest.split_once(":log-stream:"));
    match names {
        Some((group, stream)) => json!({ "logGroupName": group, "logStreamNames": [stream] }),
        None => {
            let name = text(&application["ApplicationName"]);
            json!({ "logGroupName": format!("/aws/kinesis-analytics/{name}") })
        }
    }
}

fn cells<const N: usize>(item: &Value, members: [&str; N]) -> [String; N] {
    members.map(|member| match item[member].as_f64() {
        Some(seconds) if member.contains("Time") => print::time((seconds * 1e3) as u64),
        _ => cell(&item[member]),
    })
}

fn cell(value: &Value) -> String {
    value.as_str().map_or_else(|| print::cell(value.as_number()), str::to_owned)
}
