//! Apache Flink, installed as a user would, and Apache's connector for Kinesis.

use std::path::PathBuf;
use std::process::Command;

use super::installed::{once, run};

/// Installs a runtime, such as `FLINK-2_3`, unless it is installed.
pub(crate) fn install(runtime: &str) {
    // Like the tests' runners, this inherits MILLRACE_FLINK_HOME.
    let mut millrace = Command::new(harness::millrace_command().get_program());
    run(millrace.args(["flink", "install", "--runtime", runtime]));
}

/// The connector's jar.
pub(crate) fn apache_connector() -> PathBuf {
    let artifact = "-Dartifact=org.apache.flink:flink-sql-connector-kinesis:4.0.0-1.16";
    let jar = "flink-sql-connector-kinesis-4.0.0-1.16.jar";
    let directory = once("flink-connector", artifact, jar, |directory| {
        let mut maven = Command::new("mvn");
        maven.args(["--batch-mode", "--quiet", "dependency:copy", artifact]);
        run(maven.arg(format!("-DoutputDirectory={}", directory.display())));
    });
    directory.join(jar)
}
