//! Scripts that are clients, in whatever language.

use std::process::Command;
use std::time::Instant;

use harness::Cluster;

/// Starts a cluster of three; the script gets its nodes' URLs as arguments and must end with
/// success. What it printed is shown.
pub(crate) fn passes(script: Command) {
    passes_with(script, &[]);
}

/// As [`passes`], each node with further flags.
pub(crate) fn passes_with(script: Command, flags: &[&str]) {
    all_pass([script], flags);
}

/// As [`passes_with`], one after another on the same cluster. All are run, also if one fails.
pub(crate) fn all_pass(scripts: impl IntoIterator<Item = Command>, flags: &[&str]) {
    let cluster = Cluster::start_with(3, flags);
    // Below it queues behave as those of an older release.
    cluster.await_level(0);
    let failures = scripts
        .into_iter()
        .filter_map(|script| run_script(script, &cluster).err());
    let failures: Vec<String> = failures.collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// Runs a script with the URLs of a cluster's nodes as arguments, and shows what it printed.
pub(crate) fn run_script(mut script: Command, cluster: &Cluster) -> Result<(), String> {
    let began = Instant::now();
    let out = script.args(cluster.endpoints()).output();
    let out = out.map_err(|e| format!("{script:?}: {e}"))?;
    let (stdout, stderr) = (
        String::from_utf8_lossy(&out.stdout),
        String::from_utf8_lossy(&out.stderr),
    );
    println!("{stdout}({:.1} s)", began.elapsed().as_secs_f32());
    if out.status.success() {
        return Ok(());
    }
    Err(format!("{script:?} ended with {}:\n{stdout}{stderr}", out.status))
}
