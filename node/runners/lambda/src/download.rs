//! Tools for the installers of function runtimes and of Flink.

use std::fs::File;
use std::io::Read;
use std::path::Path;
use std::process::{Command, Stdio};

use anyhow::{Context, ensure};
use ring::digest::{self, SHA256};

/// The default of `--maven-repository`.
pub const MAVEN_CENTRAL: &str = "https://repo.maven.apache.org/maven2";

/// Downloads a file with curl, which knows the machine's proxies.
///
/// # Errors
/// If curl is missing or fails.
pub fn curl(url: &str, path: &Path) -> anyhow::Result<()> {
    let mut curl = Command::new("curl");
    curl.args(["--fail", "--location", "--progress-bar", "--retry", "3"]);
    execute(curl.args(["--speed-time", "60", "--output"]).arg(path).arg(url))
}

/// Compares a file's SHA-256 with a pinned one.
///
/// # Errors
/// If they differ, or the file cannot be read.
pub fn check_digest(path: &Path, sha256: &str) -> anyhow::Result<()> {
    let (mut content, mut digest) = (File::open(path)?, digest::Context::new(&SHA256));
    let mut buffer = vec![0; 1 << 20];
    while let count @ 1.. = content.read(&mut buffer)? {
        digest.update(&buffer[..count]);
    }
    let (file, found) = (path.file_name().unwrap_or_default(), hex(digest.finish().as_ref()));
    ensure!(found == sha256, "{} has the SHA-256 {found}, not {sha256}", file.display());
    Ok(())
}

/// A short name for a set of embedded files, which changes with their paths and texts.
pub fn version_of(files: &[(&str, &str)]) -> String {
    let mut digest = digest::Context::new(&SHA256);
    for (path, text) in files {
        digest.update(path.as_bytes());
        digest.update(text.as_bytes());
    }
    hex(&digest.finish().as_ref()[..8])
}

/// Runs a tool, and shows its output.
///
/// # Errors
/// If it is missing or fails.
pub fn execute(command: &mut Command) -> anyhow::Result<()> {
    let status = command.stdin(Stdio::null()).stdout(std::io::stderr()).status();
    let program = command.get_program().display();
    let status = status.with_context(|| format!("cannot run {program}"))?;
    ensure!(status.success(), "{program} failed ({status})");
    Ok(())
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}
