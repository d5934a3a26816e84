//! Turns flags into an application's configuration.

use std::collections::BTreeMap;

use anyhow::{Context, ensure};
use base64::prelude::{BASE64_STANDARD, Engine};
use clap::Args;
use node_client::text;
use serde_json::{Value, json};

use crate::access::items;
use crate::parse;

/// AWS's limit of `ZipFileContent`.
const UPLOAD_BYTES_MAX: usize = 50 << 20;
/// AWS's default.
const CHECKPOINT_PAUSE_MS: u64 = 5_000;

/// Flags of `create` and `update`.
#[derive(Args, Debug)]
#[group(skip)]
pub struct ApplicationFlags {
    /// A Flink SQL script, a jar, or the s3:// URL of a jar.
    code: Option<String>,
    /// How many copies of each operator run. A new application has 1.
    #[arg(long)]
    parallelism: Option<u32>,
    /// The time between checkpoints, which commit the output. A new application has 60.
    #[arg(long, value_name = "SECONDS")]
    checkpoint_seconds: Option<u32>,
    /// Set a runtime property of a jar. Repeat for more.
    #[arg(long, value_name = "GROUP:NAME=VALUE", value_parser = property)]
    property: Vec<(String, String, String)>,
}

impl ApplicationFlags {
    /// An `ApplicationConfiguration`.
    pub(super) fn create(&self) -> anyhow::Result<Value> {
        let mut all = self.code_and_flink()?;
        all["EnvironmentProperties"] = self.properties(&Value::Null);
        all["ApplicationSnapshotConfiguration"] = json!({ "SnapshotsEnabled": true });
        Ok(all)
    }

    /// An `ApplicationConfigurationUpdate` for this `ApplicationConfigurationDescription`.
    pub(super) fn update(&self, current: &Value) -> anyhow::Result<Value> {
        let mut all = as_update(self.code_and_flink()?);
        let groups = &current["EnvironmentPropertyDescriptions"]["PropertyGroupDescriptions"];
        all["EnvironmentPropertyUpdates"] = self.properties(groups);
        Ok(all)
    }

    fn code_and_flink(&self) -> anyhow::Result<Value> {
        let mut all = json!({});
        if let Some(path) = &self.code {
            all["ApplicationCodeConfiguration"] = code(path)?;
        }
        let flink = &mut all["FlinkApplicationConfiguration"];
        if let Some(parallelism) = self.parallelism {
            flink["ParallelismConfiguration"] =
                json!({ "ConfigurationType": "CUSTOM", "Parallelism": parallelism });
        }
        if let Some(seconds) = self.checkpoint_seconds {
            let interval_ms = u64::from(seconds) * 1000;
            flink["CheckpointConfiguration"] = json!({
                "ConfigurationType": "CUSTOM",
                "CheckpointInterval": interval_ms,
                "MinPauseBetweenCheckpoints": CHECKPOINT_PAUSE_MS.min(interval_ms / 2),
            });
        }
        Ok(all)
    }

    /// An update replaces all groups, so the flags are merged into the current ones.
    fn properties(&self, current: &Value) -> Value {
        if self.property.is_empty() {
            return Value::Null;
        }
        let mut groups: BTreeMap<_, _> =
            items(current).map(|group| (text(&group["PropertyGroupId"]), group.clone())).collect();
        for (id, name, value) in &self.property {
            let group = groups.entry(id).or_insert(json!({ "PropertyGroupId": id }));
            group["PropertyMap"][name] = json!(value);
        }
        json!({ "PropertyGroups": Vec::from_iter(groups.into_values()) })
    }
}

fn code(path: &str) -> anyhow::Result<Value> {
    let (kind, content) = if let Some(object) = path.strip_prefix("s3://") {
        let (bucket, key) = object.split_once('/').context("expected s3://BUCKET/KEY")?;
        let location = json!({ "BucketARN": format!("arn:aws:s3:::{bucket}"), "FileKey": key });
        ("ZIPFILE", json!({ "S3ContentLocation": location }))
    } else {
        let bytes = std::fs::read(path).with_context(|| format!("cannot read {path}"))?;
        ensure!(
            bytes.len() <= UPLOAD_BYTES_MAX,
            "{path} is larger than 50 MiB; copy it to a bucket, and pass its s3:// URL"
        );
        if bytes.starts_with(b"PK") {
            ("ZIPFILE", json!({ "ZipFileContent": BASE64_STANDARD.encode(bytes) }))
        } else {
            let script = String::from_utf8(bytes).context("the code is neither a jar nor text")?;
            ("PLAINTEXT", json!({ "TextContent": script }))
        }
    };
    Ok(json!({ "CodeContentType": kind, "CodeContent": content }))
}

/// Each member of an update has the suffix `Update`.
pub(crate) fn as_update(value: Value) -> Value {
    let Value::Object(members) = value else {
        return value;
    };
    members.into_iter().map(|(name, value)| (name + "Update", as_update(value))).collect()
}

fn property(text: &str) -> Result<(String, String, String), &'static str> {
    const EXPECTED: &str = "expected GROUP:NAME=VALUE";
    let (key, value) = parse::pair(text).or(Err(EXPECTED))?;
    let (group, name) = key.split_once(':').ok_or(EXPECTED)?;
    Ok((group.to_owned(), name.to_owned(), value))
}
