//! The files in a JVM's working directory: its configuration and its code.

use std::fs::{self, File, Permissions};
use std::io::Write;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;

use anyhow::ensure;
use api_analytics::runner::{CodePart, ReadCode};
use base64::prelude::{BASE64_STANDARD, Engine};
use node_runner::failover::FailoverClient;
use ring::digest::{self, SHA256};
use serde_json::{Value, json};

use super::command::{FRAMEWORK_MIB, JvmMemory};
use super::{JvmRole, JvmSpec};
use crate::protocol;

/// The CAs of the gateway and of the cluster.
pub(super) const CERTIFICATES: &str = "ca.pem";
/// The pattern indents an event's further lines, so that `output` keeps them together.
const LOGGING: &str = r"
rootLogger.appenderRef.out.ref = out
appender.out.name = out
appender.out.type = Console
appender.out.layout.type = PatternLayout
appender.out.layout.alwaysWriteExceptions = false
appender.out.layout.pattern = %p %c{1} %replace{%m%n%ex}{\\n(?=\\S)(?!Caused by: )}{$0 }
logger.fatal.name = org.apache.flink.runtime.minicluster.MiniCluster
logger.fatal.level = WARN
logger.tokens.name = org.apache.flink.runtime.security.token
logger.tokens.level = ERROR
logger.files.name = org.apache.flink.runtime.webmonitor.WebMonitorUtils
logger.files.level = ERROR
# The runner asks for the job before it exists.
logger.polls.name = org.apache.flink.runtime.rest.handler.job.JobDetailsHandler
logger.polls.level = OFF
";

pub(super) fn write(launch: &JvmSpec, directory: &Path, gateway_ca: &str) -> anyhow::Result<()> {
    // A restarted container finds the files of its killed predecessor.
    let _ = fs::remove_dir_all(directory.join("tmp"));
    fs::create_dir_all(directory.join("tmp"))?;
    let groups = launch.run.properties.iter();
    let groups = groups.map(|(id, map)| json!({ "PropertyGroupId": id, "PropertyMap": map }));
    let level = &launch.run.log_level;
    for (name, text) in [
        // JSON is valid YAML.
        ("config.yaml", format!("{:#}", configuration(launch)?)),
        ("application_properties.json", Value::from_iter(groups).to_string()),
        ("log4j.properties", format!("rootLogger.level = {level}{LOGGING}")),
        (CERTIFICATES, [gateway_ca, launch.ca.as_deref().unwrap_or_default().trim()].concat()),
    ] {
        let mut file = File::create(directory.join(name))?;
        file.set_permissions(Permissions::from_mode(0o600))?;
        file.write_all(text.as_bytes())?;
    }
    Ok(())
}

fn configuration(launch: &JvmSpec) -> anyhow::Result<Value> {
    let (run, memory) = (&launch.run, JvmMemory::of(launch)?);
    let mut options = json!({
        "parallelism.default": run.parallelism,
        "taskmanager.numberOfTaskSlots": run.slots,
        "taskmanager.cpu.cores": 1,
        "execution.checkpointing.min-pause": format!("{} ms", run.checkpoint_pause_ms),
        "execution.state-recovery.ignore-unclaimed-state": run.allow_non_restored_state,
        // The runner asks for the job's outcome, and then ends the JVM.
        "execution.shutdown-on-application-finish": false,
        "web.submit.enable": false,
        "web.cancel.enable": false,
        // By default any web page can read the job's id, and then stop the job.
        "web.access-control-allow-origin": "https://none.invalid",
        // A jar's own copy of AWS's library would look for the properties in /etc.
        "classloader.parent-first-patterns.additional":
            ["com.amazonaws.services.kinesisanalytics.runtime."],
    });
    for (part, mib) in [
        ("framework.heap.size", FRAMEWORK_MIB),
        ("framework.off-heap.size", FRAMEWORK_MIB),
        ("task.heap.size", memory.heap_mib - FRAMEWORK_MIB),
        ("task.off-heap.size", 0),
        ("network.min", memory.network_mib),
        ("network.max", memory.network_mib),
        ("managed.size", memory.managed_mib),
        // Flink demands these, but only its start scripts would apply them.
        ("jvm-metaspace.size", FRAMEWORK_MIB),
        ("jvm-overhead.min", FRAMEWORK_MIB),
        ("jvm-overhead.max", FRAMEWORK_MIB),
    ] {
        options[format!("taskmanager.memory.{part}")] = format!("{mib}m").into();
    }
    if let Some(interval_ms) = run.checkpoint_interval_ms {
        options["execution.checkpointing.interval"] = format!("{interval_ms} ms").into();
    }
    if let Some(url) = &launch.restore {
        options["execution.state-recovery.path"] = url.as_str().into();
    }
    if launch.role == JvmRole::Single {
        options["taskmanager.numberOfTaskSlots"] = run.parallelism.into();
        for key in ["rest.address", "rest.bind-address", "jobmanager.bind-host"] {
            options[key] = "127.0.0.1".into();
        }
    }
    for (key, value) in &launch.configuration {
        options[key] = value.as_str().into();
    }
    Ok(options)
}

pub(super) fn code_name(launch: &JvmSpec) -> &'static str {
    if launch.run.code.is_sql { "job.sql" } else { "job.jar" }
}

pub(super) async fn fetch_code(
    cluster: &FailoverClient,
    launch: &JvmSpec,
    directory: &Path,
) -> anyhow::Result<()> {
    let code = &launch.run.code;
    let mut file = File::create(directory.join(code_name(launch)))?;
    let mut digest = digest::Context::new(&SHA256);
    let mut read =
        ReadCode { application: launch.application.clone(), id: code.id.clone(), offset: 0 };
    while read.offset < code.bytes {
        let request = protocol::request("ReadApplicationCode", &read)?;
        let body = cluster.call(protocol::SERVICE, &request).await?;
        let append = move || {
            let part = BASE64_STANDARD.decode(serde_json::from_slice::<CodePart>(&body)?.data)?;
            ensure!(!part.is_empty(), "it is incomplete");
            digest.update(&part);
            file.write_all(&part)?;
            Ok((file.metadata()?.len(), file, digest))
        };
        (read.offset, file, digest) = tokio::task::spawn_blocking(append).await??;
    }
    let found = BASE64_STANDARD.encode(digest.finish());
    ensure!(found == code.sha256, "it has the SHA-256 {found}, not {}", code.sha256);
    Ok(())
}
