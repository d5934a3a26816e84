//! Builds our jars from the embedded copy of `node/runners/flink/java`.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use anyhow::ensure;
use node_runner::download::{execute, version_of};

use super::{FlinkRelease, INSTALL_JDK, jdk_tool};

/// Each file's path and text.
const FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/java.rs"));
/// The files that runtimes without our connector need too.
const LAUNCHER: [&str; 2] = ["src/millrace/flink/launch/", "resources/config.properties"];
const MANIFEST: &str = "Premain-Class: millrace.flink.launch.Agent\n\
                        Can-Retransform-Classes: true\n";

/// Identifies the sources.
pub(super) static VERSION: LazyLock<String> = LazyLock::new(|| version_of(FILES));

pub(super) fn check_compiler() -> anyhow::Result<()> {
    let output = Command::new(jdk_tool("javac")?).arg("-version").output()?;
    let version = String::from_utf8_lossy(&output.stdout);
    let major = version.trim().split([' ', '.', '-']).nth(1);
    ensure!(
        matches!(major, Some("17" | "21")),
        "Flink needs Java 17 or 21, not {}: {INSTALL_JDK}",
        major.unwrap_or("this version")
    );
    Ok(())
}

/// Returns a directory with `millrace.jar` and `boot.jar`.
pub(super) fn build(runtime: &FlinkRelease, lib: &Path, scratch: &Path) -> anyhow::Result<PathBuf> {
    eprintln!("compiling Millrace's classes for Flink {}", runtime.version);
    let tool = |name, arguments: &str| {
        let mut command = Command::new(jdk_tool(name)?);
        command.current_dir(scratch).arg("-J-XX:TieredStopAtLevel=1");
        command.args(arguments.split(' '));
        anyhow::Ok(command)
    };
    let mut javac = tool("javac", "--release 17 -encoding UTF-8 -proc:none -d classes -cp")?;
    javac.arg(lib.join("*"));
    for (name, text) in FILES {
        if runtime.has_sql || LAUNCHER.iter().any(|prefix| name.starts_with(prefix)) {
            let path = scratch.join(name);
            fs::create_dir_all(path.parent().unwrap_or(scratch))?;
            fs::write(path, text)?;
            javac.args(name.ends_with(".java").then_some(name));
        }
    }
    execute(&mut javac)?;
    fs::write(scratch.join("manifest"), MANIFEST)?;
    fs::create_dir(scratch.join("jars"))?;
    for arguments in [
        "cfm jars/millrace.jar manifest -C classes . -C resources .",
        // The JDK's own classes call this one.
        "cf jars/boot.jar -C classes millrace/flink/launch/Addresses.class",
    ] {
        execute(&mut tool("jar", arguments)?)?;
    }
    Ok(scratch.join("jars"))
}
