//! `millrace function`: Lambda functions from the command line.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context, ensure};
use api_wire::timestamp::utc;
use base64::prelude::{BASE64_STANDARD, Engine};
use bytes::Bytes;
use clap::Subcommand;
use http::Request;
use node_client::{ApiConnection, text};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use raft::env::Env;
use serde_json::{Value, json};

use crate::access::{SharedAccessFlags, items};
use crate::logs::{LogsFlags, printable};
use crate::manage::{CreateFlags, DeleteFlags};
use crate::payload::PayloadFlags;
use crate::print::fields;

const FUNCTIONS: &str = "/2015-03-31/functions";
/// Longer than the longest timeout of a function.
const INVOKE_TIMEOUT: Duration = Duration::from_secs(16 * 60);

/// The subcommands of `function` that are clients.
#[derive(Subcommand, Debug)]
pub enum FunctionClientCommand {
    /// List the functions, and their event source mappings with lag and last error.
    ///
    /// It also says if a runner has no sandbox.
    List,
    /// Show a function's configuration.
    Show {
        /// The function's name or ARN.
        function: String,
    },
    /// Create a function (CreateFunction).
    Create {
        /// The name and further settings.
        #[command(flatten)]
        create: CreateFlags,
        /// A ZIP archive with the code.
        #[arg(long, value_name = "FILE")]
        zip: PathBuf,
        /// The runtime, such as python3.12.
        #[arg(long)]
        runtime: String,
        /// The entry point, such as app.handler.
        #[arg(long)]
        handler: String,
        /// The ARN of the role that the function runs as.
        #[arg(long)]
        role: String,
    },
    /// Delete a function with its versions and aliases.
    Delete(DeleteFlags),
    /// Invoke a function and print its result. Exits with 1 if the function fails.
    Invoke {
        /// The function's name or ARN, optionally with `:VERSION` or `:ALIAS`.
        function: String,
        /// The event, as JSON, or - to read standard input.
        #[arg(default_value = "{}")]
        payload: String,
        /// Queue the event, and do not wait for a result.
        #[arg(long = "async")]
        is_async: bool,
    },
    /// Print a function's output.
    Logs {
        /// The function's name or ARN.
        function: String,
        /// Which part of it.
        #[command(flatten)]
        logs: LogsFlags,
    },
}

impl FunctionClientCommand {
    /// Runs the command.
    ///
    /// # Errors
    /// If a call or the invoked function fails.
    pub async fn run(self, env: &Env, shared: &SharedAccessFlags) -> anyhow::Result<()> {
        let connection = &mut shared.target.client(env).await?;
        match self {
            FunctionClientCommand::List => list(connection, shared).await,
            FunctionClientCommand::Show { function } => {
                let found = get(connection, &path(&function, "/configuration")).await?;
                shared.print(&found, fields(&found));
                Ok(())
            }
            FunctionClientCommand::Create { create, zip, runtime, handler, role } => {
                let zip = BASE64_STANDARD.encode(std::fs::read(zip).context("cannot read --zip")?);
                let mut input = json!({ "Runtime": runtime, "Handler": handler, "Role": role });
                input["Code"]["ZipFile"] = zip.into();
                let input = create.input("FunctionName", input).to_string();
                let output =
                    connection.send("lambda", Request::post(FUNCTIONS), input.into()).await?;
                shared.print_result(
                    "created the function",
                    &create.name,
                    serde_json::from_slice(&output)?,
                )
            }
            FunctionClientCommand::Delete(delete) => {
                delete.confirm("function")?;
                let request = Request::delete(path(&delete.name, ""));
                connection.send("lambda", request, Bytes::new()).await?;
                shared.print_result("deleted the function", &delete.name, json!({}))
            }
            FunctionClientCommand::Invoke { function, payload, is_async } => {
                let kind = if is_async { "Event" } else { "RequestResponse" };
                let invoked =
                    invoke(connection, &function, kind, PayloadFlags::from(payload).read()?.into());
                tokio::time::timeout(INVOKE_TIMEOUT, invoked).await.context("no response")?
            }
            FunctionClientCommand::Logs { function, logs } => {
                let found = get(connection, &path(&function, "/configuration")).await?;
                let group = text(&found["LoggingConfig"]["LogGroup"]);
                logs.print(env, connection, shared, json!({ "logGroupName": group })).await
            }
        }
    }
}

async fn list(connection: &mut ApiConnection, shared: &SharedAccessFlags) -> anyhow::Result<()> {
    let functions = all(connection, FUNCTIONS, "Functions").await?;
    let mappings = all(connection, "/2015-03-31/event-source-mappings", "EventSourceMappings");
    let mut mappings = mappings.await?;
    let mut lines = BTreeMap::new();
    for function in &functions {
        let [name, runtime, handler] =
            ["FunctionName", "Runtime", "Handler"].map(|key| text(&function[key]));
        lines.insert(name.to_owned(), vec![format!("{name}  {runtime}  {handler}")]);
    }
    for mapping in &mut mappings {
        let path = format!("/millrace/event-source-mappings/{}/status", text(&mapping["UUID"]));
        let status = get(connection, &path).await?;
        let [function, source, state] =
            ["FunctionArn", "EventSourceArn", "State"].map(|key| text(&mapping[key]));
        let name = function.split(':').nth(6).unwrap_or(function);
        let lines = lines.entry(name.to_owned()).or_insert(vec![format!("{name}  (deleted)")]);
        let lag = status["LagMillis"].as_f64().unwrap_or_default() / 1e3;
        let qualifier = function.split(':').nth(7);
        let to = qualifier.map_or(String::new(), |it| format!(" -> {name}:{it}"));
        lines.push(match state {
            // Nothing measures its lag.
            "Disabled" => format!("  {source}{to}  {state}"),
            _ => format!("  {source}{to}  {state}  lag {lag:.1} s"),
        });
        if let Some(error) = status["LastError"].as_str() {
            let time = utc(status["LastErrorTime"].as_f64().unwrap_or_default() as u64 * 1000);
            lines.push(format!("    last error at {time}: {error}"));
        }
        mapping["Status"] = status;
    }
    let runners = get(connection, "/millrace/runners/status").await?;
    let reasons = BTreeSet::from_iter(items(&runners["Unsandboxed"]).map(text));
    let warnings = reasons.iter().map(|reason| format!("A runner has no sandbox: {reason}"));
    let lines = lines.into_values().flatten().chain(warnings);
    let result =
        json!({ "Functions": functions, "EventSourceMappings": mappings, "Runners": runners });
    shared.print(&result, lines.map(|line| printable(&line)));
    Ok(())
}

async fn invoke(
    connection: &mut ApiConnection,
    function: &str,
    kind: &str,
    payload: Bytes,
) -> anyhow::Result<()> {
    let request =
        Request::post(path(function, "/invocations")).header("x-amz-invocation-type", kind);
    // A retry could run the function twice.
    let (head, body) = connection.send_once("lambda", request.body(payload)?).await?.into_parts();
    let body = printable(&String::from_utf8_lossy(&body));
    body.lines().for_each(|line| println!("{line}"));
    ensure!(!head.headers.contains_key("x-amz-function-error"), "the function failed");
    Ok(())
}

/// The items of all pages of a list.
async fn all(
    connection: &mut ApiConnection,
    path: &str,
    member: &str,
) -> anyhow::Result<Vec<Value>> {
    let (mut all, mut next) = (Vec::new(), Some(path.to_owned()));
    while let Some(uri) = next {
        let page = get(connection, &uri).await?;
        all.extend(items(&page[member]).cloned());
        next = page["NextMarker"].as_str().map(|marker| format!("{path}?Marker={marker}"));
    }
    Ok(all)
}

async fn get(connection: &mut ApiConnection, uri: &str) -> anyhow::Result<Value> {
    let body = connection.send("lambda", Request::get(uri), Bytes::new()).await?;
    serde_json::from_slice(&body).context("the response is not JSON")
}

pub(crate) fn path(function: &str, part: &str) -> String {
    format!("{FUNCTIONS}/{}{part}", utf8_percent_encode(function, NON_ALPHANUMERIC))
}
