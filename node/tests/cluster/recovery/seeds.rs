//! Seeds that are silent, late, wrong, or another cluster's. A node never founds a second cluster
//! because of them, and says what it waits for.

use std::time::Duration;

use harness::{TestCluster, millrace_command, poll};

const LIMIT: Duration = Duration::from_secs(60);

/// Waits until node `i` says why it is not ready, with all these words.
fn await_reason(cluster: &TestCluster, i: usize, words: &[&str]) {
    let mut last = String::new();
    let output = poll::until(LIMIT, "a reason", || {
        let (status, text) = cluster.admin_get(i, "/health/ready");
        assert_eq!(status, 503, "{text}");
        last = text;
        words.iter().all(|word| last.contains(word)).then_some(())
    });
    output.unwrap_or_else(|reason| panic!("{reason}: {last}"));
}

#[test]
fn a_node_whose_seeds_are_silent_waits_for_them_and_joins_when_they_answer() {
    let mut cluster = TestCluster::describe_only(3);
    let new = cluster.add(&[]);
    cluster.set_flag(new, "--bootstrap-expect", None);
    cluster.launch(new);
    cluster.await_listening(new);
    let seeds = [0, 1, 2].map(|i| cluster.peer(i).to_string());
    let words = ["waiting for a cluster to join", &seeds[0], &seeds[1], &seeds[2]];
    await_reason(&cluster, new, &words);
    poll::until(LIMIT, "the log to say it, too", || {
        cluster.log(new).contains("no seed belongs to one").then_some(())
    })
    .unwrap();

    cluster.restart(&[0, 1, 2]);
    cluster.await_launched(new);
    let ids: Vec<String> =
        (0..4).map(|i| cluster.status(i)["cluster"].as_str().unwrap().to_owned()).collect();
    assert!(ids.iter().all(|id| *id == ids[0]), "{ids:?}");
    assert_eq!(cluster.status(0)["nodes"].as_array().map(Vec::len), Some(4));
}

#[test]
fn a_node_with_wrong_seeds_says_what_is_wrong_with_each() {
    let mut cluster = TestCluster::start(1);
    let new = cluster.add(&[]);
    let api = cluster.addresses()[0];
    let seeds = format!("nosuchhost.invalid:4567,{api},{}", cluster.admin(0));
    cluster.set_flag(new, "--seeds", Some(&seeds));
    // Expecting one node, itself, is what the chart says of a cluster that began with one.
    cluster.set_flag(new, "--bootstrap-expect", Some("1"));
    cluster.launch(new);
    cluster.await_listening(new);
    let words = ["nosuchhost.invalid:4567 (", "Millrace peer listener", &api.to_string()];
    await_reason(&cluster, new, &words);
}

#[test]
fn a_node_that_finds_another_cluster_among_its_seeds_says_so() {
    let mut cluster = TestCluster::describe_only(2);
    for i in [0, 1] {
        cluster.set_flag(i, "--seeds", None);
        cluster.set_flag(i, "--bootstrap-expect", None);
    }
    cluster.restart(&[0, 1]);
    let ids = [0, 1].map(|i| cluster.status(i)["cluster"].clone());
    assert_ne!(ids[0], ids[1], "a node without seeds founds a cluster");

    cluster.terminate(1);
    let seed = cluster.peer(0).to_string();
    cluster.set_flag(1, "--seeds", Some(&seed));
    cluster.restart(&[1]);
    poll::until(LIMIT, "the status to say it", || {
        let text = cluster.status_text(1, &[]);
        let output = format!("its seed {seed} belongs to another cluster");
        text.contains(&output).then_some(())
    })
    .unwrap();
    assert!(cluster.log(1).contains("this seed belongs to another cluster"));
    let (_, metrics) = cluster.admin_get(1, "/metrics");
    assert!(metrics.contains("\nmillrace_seeds_of_other_clusters 1\n"), "{metrics}");
}

#[test]
fn what_cluster_add_prints_joins_the_cluster() {
    let mut cluster = TestCluster::start(1);
    let new = cluster.add(&[]);
    let server = cluster.peer(0).to_string();
    let out = millrace_command().args(["cluster", "add", "--server", &server]).output().unwrap();
    let text = String::from_utf8(out.stdout).unwrap();
    let suggested = text.lines().find_map(|line| line.trim().strip_prefix("millrace "));
    let suggested = suggested.unwrap_or_else(|| panic!("no command in {text}"));
    assert!(suggested.contains(" --join "), "{suggested}");
    cluster.use_command_line(new, suggested);
    cluster.restart(&[new]);
    assert_eq!(cluster.status(0)["nodes"].as_array().map(Vec::len), Some(2));
}
