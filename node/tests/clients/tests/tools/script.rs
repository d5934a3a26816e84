//! Scripts that are clients, in whatever language.

use std::io::{BufRead, BufReader, Write};
use std::process::{Command, Stdio};
use std::time::Instant;

use harness::{SharedCluster, TestCluster, TestLoad, root};

/// Runs scripts one after another on the shared cluster. Each gets the nodes' URLs as arguments and
/// must succeed. All are run, even if one fails.
pub(crate) fn pass(scripts: impl IntoIterator<Item = Command>) {
    TestLoad::Busy.reserve();
    pass_on(&SharedCluster::join(), scripts);
}

/// Like [`pass`], on a cluster of their own whose nodes have further flags.
pub(crate) fn pass_with(flags: &[&str], scripts: impl IntoIterator<Item = Command>) {
    TestLoad::Busy.reserve();
    let cluster = TestCluster::start_with(3, flags);
    pass_on(&cluster, scripts);
}

/// Like [`pass_with`], in `enforce` mode. The scripts get the root credentials.
pub(crate) fn pass_enforcing(flags: &[&str], scripts: impl IntoIterator<Item = Command>) {
    TestLoad::Busy.reserve();
    let scripts = scripts.into_iter().map(|mut script| {
        root::sign_in(&mut script);
        script
    });
    pass_on(&TestCluster::start_enforcing(3, flags), scripts);
}

fn pass_on(cluster: &TestCluster, scripts: impl IntoIterator<Item = Command>) {
    let results = scripts.into_iter().map(|script| run_script(script, cluster));
    let failures: Vec<String> = results.filter_map(Result::err).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// Runs a script with the URLs of a cluster's nodes as arguments, and shows what it printed.
pub(crate) fn run_script(mut script: Command, cluster: &TestCluster) -> Result<(), String> {
    let began = Instant::now();
    let out = script.args(cluster.endpoints()).output();
    let out = out.map_err(|e| format!("{script:?}: {e}"))?;
    let (stdout, stderr) =
        (String::from_utf8_lossy(&out.stdout), String::from_utf8_lossy(&out.stderr));
    println!("{stdout}({:.1} s)", began.elapsed().as_secs_f32());
    if out.status.success() {
        return Ok(());
    }
    Err(format!("{script:?} ended with {}:\n{stdout}{stderr}", out.status))
}

/// Runs a script that must succeed. At each line `kill`, this kills and restarts the next of three
/// nodes, and answers with a line.
pub(crate) fn pass_with_kills(mut script: Command, cluster: &mut TestCluster) {
    script.stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut child = script.spawn().unwrap();
    let mut node = 0;
    for line in BufReader::new(child.stdout.take().unwrap()).lines() {
        let line = line.unwrap();
        println!("{line}");
        if line == "kill" {
            cluster.kill(node);
            cluster.restart(&[node]);
            node = (node + 1) % 3;
            writeln!(child.stdin.as_ref().unwrap()).unwrap();
        }
    }
    assert!(child.wait().unwrap().success());
}
