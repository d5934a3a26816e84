//! A JVM's command line and environment.

use std::path::Path;

use anyhow::ensure;
use http::Uri;
use tokio::process::Command;

use super::gateway::JvmGateway;
use super::{JvmRole, JvmSpec, files};
use crate::install::FlinkInstallation;

const MEMORY_MIB_MIN: u32 = 768;
/// Classes, compiled code, stacks and direct buffers take about this much.
const OVERHEAD_MIB: u32 = 320;
/// Flink's default for its own share of the heap.
pub(super) const FRAMEWORK_MIB: u32 = 128;
/// The only variables that a JVM inherits.
const INHERITED: [&str; 4] =
    ["PATH", "JAVA_TOOL_OPTIONS", "KUBERNETES_SERVICE_HOST", "KUBERNETES_SERVICE_PORT"];
/// The packages of `java.base` that Flink's default configuration opens.
const OPENED_PACKAGES: &str = "java.io java.lang java.lang.reflect java.net java.nio java.text java.time \
                      java.util java.util.concurrent java.util.concurrent.atomic \
                      java.util.concurrent.locks sun.net.util sun.nio.ch";
const APPLICATION: &str = "millrace.flink.launch.Application";
const TASK_MANAGER: &str = "org.apache.flink.runtime.taskexecutor.TaskManagerRunner";

/// The division of a process's memory.
pub(super) struct JvmMemory {
    pub(super) heap_mib: u32,
    pub(super) network_mib: u32,
    /// RocksDB and SQL's windows use it.
    pub(super) managed_mib: u32,
}

impl JvmMemory {
    pub(super) fn of(launch: &JvmSpec) -> anyhow::Result<JvmMemory> {
        let total = launch.memory_mib;
        ensure!(total >= MEMORY_MIB_MIN, "Flink needs at least {MEMORY_MIB_MIN} MiB");
        let (network_mib, managed_mib) = (total / 16, total / 8);
        Ok(JvmMemory {
            // The garbage collector's tables grow with the heap.
            heap_mib: (total - OVERHEAD_MIB - network_mib - managed_mib) / 10 * 9,
            network_mib,
            managed_mib,
        })
    }
}

pub(super) fn build(
    launch: &JvmSpec,
    installation: &FlinkInstallation,
    directory: &Path,
    gateway: &JvmGateway,
    endpoints: &[Uri],
) -> anyhow::Result<Command> {
    let option = |key| launch.configuration.get(key).map_or("", String::as_str);
    // The cluster may be behind a load balancer of AWS.
    let mut reachable = Vec::from_iter(endpoints.iter().filter_map(Uri::host));
    reachable.push(option("millrace.reachable-domains"));
    let mut command = Command::new(&installation.java);
    command.args(installation.options(files::CERTIFICATES));
    command.args(
        OPENED_PACKAGES.split(' ').map(|name| format!("--add-opens=java.base/{name}=ALL-UNNAMED")),
    );
    command.args([
        "-XX:+ExitOnOutOfMemoryError",
        "-XX:-UsePerfData",
        "-Dfile.encoding=UTF-8",
        "-Dlog4j.configurationFile=log4j.properties",
        &format!("-Xmx{}m", JvmMemory::of(launch)?.heap_mib),
        // Java takes the home directory, and so ~/.aws, from the user database.
        &format!("-Duser.home={}", directory.display()),
        &format!("-Djava.io.tmpdir={}/tmp", directory.display()),
        &format!("-Dmillrace.http={}", gateway.http.port()),
        &format!("-Dmillrace.https={}", gateway.https.port()),
        &format!("-Dmillrace.reachable={}", reachable.join(",")),
        &format!("-Dmillrace.native={}", option("millrace.allow-native-clients")),
    ]);
    command.args(option("env.java.opts.all").split_whitespace());
    command.args(match launch.role {
        JvmRole::Single => [APPLICATION, "single", files::code_name(launch)],
        JvmRole::JobManager => [APPLICATION, "job-manager", files::code_name(launch)],
        JvmRole::TaskManager => [TASK_MANAGER, "--configDir", "."],
    });

    command.current_dir(directory).env_clear();
    command.envs(INHERITED.iter().filter_map(|name| Some((name, std::env::var_os(name)?))));
    command.envs([("HOME", directory), ("FLINK_CONF_DIR", directory)]);
    command.env("FLINK_PLUGINS_DIR", installation.root.join("plugins"));
    let urls = Vec::from_iter(launch.endpoints.iter().map(|url| url.trim_end_matches('/')));
    command.envs([
        ("TZ", "UTC"),
        ("LANG", "C.UTF-8"),
        ("AWS_REGION", &launch.application.region),
        ("AWS_DEFAULT_REGION", &launch.application.region),
        ("AWS_EC2_METADATA_DISABLED", "true"),
        ("AWS_ENDPOINT_URL", &format!("http://{}", gateway.http)),
        ("AWS_CONTAINER_CREDENTIALS_FULL_URI", &format!("http://{}/", gateway.credentials)),
        ("AWS_CONTAINER_AUTHORIZATION_TOKEN", &gateway.token),
        ("MILLRACE_ENDPOINTS", &urls.join(",")),
        ("MILLRACE_RUN_STARTED_MS", &launch.run.started_ms.to_string()),
    ]);
    Ok(command)
}
