//! What an operator is told in trouble: by `millrace status`, its exit code, and the nodes' logs.

use std::io::{BufRead, BufReader};
use std::process::{Output, Stdio};
use std::time::Duration;

use harness::{TestCluster, client, millrace_command, poll};

use super::create;

const LIMIT: Duration = Duration::from_secs(60);

fn millrace(arguments: &[&str]) -> Output {
    millrace_command().args(arguments).output().unwrap()
}

fn errors(out: &Output) -> String {
    String::from_utf8_lossy(&out.stderr).into_owned()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_lost_majority_is_said_by_status_and_the_log() {
    let mut cluster = TestCluster::start(3);
    create(&client(&cluster.endpoint(0)), "orders", 30).await;
    let server = cluster.peer(0).to_string();
    let well = millrace(&["status", "--server", &server, "--wait"]);
    assert!(well.status.success(), "{}", errors(&well));
    let text = String::from_utf8_lossy(&well.stdout).into_owned();
    assert!(text.contains("3 of 3 nodes are ready; every group has a leader"), "{text}");

    cluster.kill(2);
    let at_risk = poll::until(LIMIT, "the groups to go on without node 3", || {
        let out = millrace(&["status", "--server", &server]);
        assert!(!out.status.success(), "a dead voter is not fine");
        (out.status.code() == Some(4)).then_some(out.stdout)
    });
    let text = String::from_utf8(at_risk.unwrap()).unwrap();
    for words in [
        "2 groups cannot survive another failure",
        "(000000000000/us-east-1/orders) is missing nodes [3]",
        "millrace cluster remove 3 --lost",
    ] {
        assert!(text.contains(words), "{text}");
    }

    cluster.kill(1);
    for words in ["node 2 is unreachable", "node 3 is unreachable"] {
        poll::until(LIMIT, words, || cluster.log(0).contains(words).then_some(())).unwrap();
    }
    assert_eq!(cluster.log(0).matches("node 2 is unreachable").count(), 1);
    let lost = millrace(&["status", "--server", &server]);
    let text = String::from_utf8_lossy(&lost.stdout).into_owned();
    assert_eq!(lost.status.code(), Some(3), "{text}{}", errors(&lost));
    assert!(text.contains("no majority: nodes [2, 3] are unreachable"), "{text}");

    cluster.restart(&[1, 2]);
    poll::until(LIMIT, "the end of the silence", || {
        cluster.log(0).contains("node 2 is reachable again").then_some(())
    })
    .unwrap();
    let well = millrace(&["status", "--server", &server, "--wait"]);
    assert!(well.status.success(), "{}", errors(&well));
}

/// As in a script that starts a cluster and goes on when it is there.
#[test]
fn status_waits_for_a_cluster_that_only_starts() {
    let mut cluster = TestCluster::describe_only(3);
    let server = cluster.peer(0).to_string();
    let mut waiting = millrace_command()
        .args(["status", "--server", &server, "--wait"])
        .stdout(Stdio::null())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    // The nodes start only after the first attempt, or they could be listening before it.
    let mut output = BufReader::new(waiting.stderr.take().unwrap()).lines().map(Result::unwrap);
    let first = output.next().unwrap();
    assert!(first.contains("cannot reach a node at"), "{first}");
    cluster.restart(&[0, 1, 2]);
    let rest: Vec<String> = output.collect();
    assert!(waiting.wait().unwrap().success(), "{rest:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn groups_have_names_and_rejections_say_what_to_do() {
    let mut cluster = TestCluster::start(3);
    create(&client(&cluster.endpoint(0)), "orders", 30).await;
    let server = cluster.peer(0).to_string();
    let leader = cluster.leader_of("orders") + 1;
    let others: Vec<String> = (1..=3).filter(|n| *n != leader).map(|n| n.to_string()).collect();
    for (description, to) in [("orders", &others[0]), ("g1", &others[1]), ("1", &others[0])] {
        let out =
            millrace(&["cluster", "--server", &server, "transfer", description, to, "--wait"]);
        assert!(out.status.success(), "{description}: {}", errors(&out));
        assert_eq!((cluster.leader_of("orders") + 1).to_string(), *to, "{description}");
        let output = format!("node {to} is now the leader");
        let log = poll::until(LIMIT, &output, || cluster.log(0).contains(&output).then_some(()));
        log.unwrap();
    }

    // With three nodes and three replicas nobody can take what the fourth place would.
    let stuck = millrace(&["cluster", "--server", &server, "drain", "3", "--wait"]);
    assert_eq!(stuck.status.code(), Some(1));
    assert!(errors(&stuck).contains("millrace cluster drain 3 --undo"), "{}", errors(&stuck));
    let transfer = ["transfer", "orders", "3", "--wait", "--timeout-seconds", "50"];
    let rejected = cluster.operate(0, &transfer).unwrap_err();
    assert!(rejected.contains("node 3 is being drained"), "{rejected}");
    let undone = millrace(&["cluster", "--server", &server, "drain", "3", "--undo"]);
    assert!(undone.status.success(), "{}", errors(&undone));

    let (api, admin) = (cluster.addresses()[0].to_string(), cluster.admin(0).to_string());
    let url = format!("http://{server}");
    let nobody = cluster.spare_address().to_string();
    for (server, says) in [
        (&api, "Millrace peer listener"),
        (&admin, "Millrace peer listener"),
        (&url, "is a URL; expected host:port"),
        (&nobody, "connection refused"),
    ] {
        let out = millrace(&["status", "--server", server]);
        assert_eq!(out.status.code(), Some(1), "{server}");
        assert!(errors(&out).contains(says), "{server}: {}", errors(&out));
    }
    let out = millrace(&["status", "--admin", &api]);
    assert!(errors(&out).contains("not a Millrace admin listener"), "{}", errors(&out));
}
