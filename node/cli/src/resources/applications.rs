//! Applications in the file. Its keys are the inner members of AWS's deeply nested configuration.

use std::path::Path;

use anyhow::{Context, ensure};
use base64::prelude::{BASE64_STANDARD, Engine};
use md5::{Digest, Md5};
use node_client::ApiConnection;
use node_client::api::ANALYTICS;
use serde_json::{Value, json};

use super::call::ResourceCall::{self, Invoke};
use super::plan::{merge, take};
use super::read::object;
use crate::analytics::settings::as_update;

const FLINK_KEYS: [&str; 3] =
    ["CheckpointConfiguration", "MonitoringConfiguration", "ParallelismConfiguration"];

pub(super) async fn describe(client: &mut ApiConnection, name: &str) -> anyhow::Result<Value> {
    let input = json!({"ApplicationName": name});
    let mut found =
        client.invoke(ANALYTICS, "DescribeApplication", &input).await?["ApplicationDetail"].take();
    let all = found["ApplicationConfigurationDescription"].take();
    for key in FLINK_KEYS {
        let flink = &all["FlinkApplicationConfigurationDescription"];
        found[key] = flink[format!("{key}Description")].clone();
    }
    let code = &all["ApplicationCodeConfigurationDescription"];
    let content = &code["CodeContentDescription"];
    for (key, section) in [
        ("SnapshotsEnabled", &all["ApplicationSnapshotConfigurationDescription"]),
        ("RollbackEnabled", &all["ApplicationSystemRollbackConfigurationDescription"]),
        ("LogStreamARN", &found["CloudWatchLoggingOptionDescriptions"].take()[0]),
        ("TextContent", content),
    ] {
        found[key] = section[key].clone();
    }
    found["PropertyGroups"] =
        all["EnvironmentPropertyDescriptions"]["PropertyGroupDescriptions"].clone();
    match content.get("S3ApplicationCodeLocationDescription") {
        Some(location) => {
            found["S3ContentLocation"] = location.clone();
            found["CodeContentType"] = code["CodeContentType"].clone();
        }
        None => found["CodeMD5"] = content["CodeMD5"].clone(),
    }
    let input = json!({"ResourceARN": found["ApplicationARN"]});
    found["Tags"] = object(&client.invoke(ANALYTICS, "ListTagsForResource", &input).await?["Tags"]);
    Ok(found)
}

/// Replaces the path in `Code` with the script, or with the jar if that has changed.
pub(super) fn load_code(
    directory: &Path,
    wanted: &mut Value,
    current: &Value,
) -> anyhow::Result<()> {
    let sources = ["Code", "TextContent", "S3ContentLocation"];
    let count = sources.iter().filter(|key| wanted.get(key).is_some()).count();
    ensure!(count <= 1, "give only one of {}", sources.join(", "));
    let fits = wanted.get("CodeContentType").is_none() || wanted.get(sources[2]).is_some();
    ensure!(fits, "CodeContentType is only for an S3ContentLocation");
    let given = take(wanted, &["Code"]);
    let Some(path) = given["Code"].as_str().map(|path| directory.join(path)) else { return Ok(()) };
    let bytes = std::fs::read(&path).with_context(|| format!("cannot read {}", path.display()))?;
    if !bytes.starts_with(b"PK") {
        let script = String::from_utf8(bytes).context("the code is neither a jar nor text")?;
        wanted["TextContent"] = script.into();
    } else if current["CodeMD5"] != hex::encode(Md5::digest(&bytes)) {
        wanted["ZipFileContent"] = BASE64_STANDARD.encode(bytes).into();
    }
    Ok(())
}

pub(super) fn create(name: &str, mut wanted: Value) -> ResourceCall {
    let own = ["ApplicationDescription", "RuntimeEnvironment", "ServiceExecutionRole"];
    let mut input = take(&mut wanted, &own);
    input["ApplicationName"] = name.into();
    if wanted.get("LogStreamARN").is_some() {
        input["CloudWatchLoggingOptions"] = json!([take(&mut wanted, &["LogStreamARN"])]);
    }
    input["ApplicationConfiguration"] = configuration(wanted);
    Invoke(ANALYTICS, "CreateApplication", input)
}

/// All changes go into one call, so that a running application restarts once.
pub(super) fn update(name: &str, current: &Value, mut changed: Value) -> ResourceCall {
    let mut input = as_update(take(&mut changed, &["RuntimeEnvironment", "ServiceExecutionRole"]));
    input["ApplicationName"] = name.into();
    input["CurrentApplicationVersionId"] = current["ApplicationVersionId"].clone();
    let pair = ["S3ContentLocation", "CodeContentType"];
    if pair.iter().any(|key| changed.get(key).is_some()) {
        changed = merge(&take(&mut current.clone(), &pair), &changed);
    }
    let mut all = configuration(changed);
    // The members of this one keep their names.
    let properties = take(&mut all, &["EnvironmentProperties"])["EnvironmentProperties"].take();
    input["ApplicationConfigurationUpdate"] = as_update(all);
    input["ApplicationConfigurationUpdate"]["EnvironmentPropertyUpdates"] = properties;
    Invoke(ANALYTICS, "UpdateApplication", input)
}

/// An `ApplicationConfiguration` with these settings.
fn configuration(mut settings: Value) -> Value {
    let mut all = json!({});
    for (key, section) in [
        ("SnapshotsEnabled", "ApplicationSnapshotConfiguration"),
        ("RollbackEnabled", "ApplicationSystemRollbackConfiguration"),
        ("PropertyGroups", "EnvironmentProperties"),
    ] {
        if let Some(value) = settings.get(key) {
            all[section][key] = value.clone();
        }
    }
    for key in FLINK_KEYS {
        if let Some(own) = settings.get(key) {
            all["FlinkApplicationConfiguration"][key] =
                merge(own, &json!({"ConfigurationType": "CUSTOM"}));
        }
    }
    let content = take(&mut settings, &["TextContent", "ZipFileContent", "S3ContentLocation"]);
    if content != json!({}) {
        let default_type =
            if content.get("TextContent").is_some() { "PLAINTEXT" } else { "ZIPFILE" };
        let kind = settings["CodeContentType"].as_str().unwrap_or(default_type);
        all["ApplicationCodeConfiguration"] =
            json!({"CodeContentType": kind, "CodeContent": content});
    }
    all
}
