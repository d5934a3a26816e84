//! What is decided, and what still holds later.

use super::*;
use crate::cluster::recover::ConsentFlags;
use crate::cluster::recover::samples::{closed, group, quarantine, replica, with};

fn flags(selector: &str, survivor: Option<u64>) -> RecoverFlags {
    RecoverFlags {
        what: selector.to_owned(),
        survivor,
        empty: false,
        data_dir: None,
        master_key_file: None,
        consent: ConsentFlags { dry_run: false, yes: true },
    }
}

fn planned(
    selector: &str,
    survivor: Option<u64>,
    status: &pb::ClusterStatus,
) -> Result<RecoveryPlan, String> {
    plan(&flags(selector, survivor), status).map_err(|e| e.to_string())
}

fn ids(selector: &str, status: &pb::ClusterStatus) -> Result<Vec<u64>, String> {
    let plan = planned(selector, None, status)?;
    Ok(plan.requests.iter().map(|request| request.group).collect())
}

#[test]
fn only_groups_without_a_majority_are_chosen() {
    let groups = vec![
        group(1, "0/r/a", &[1, 2, 3], vec![replica(1, 1, 9)]),
        group(2, "0/r/a", &[1, 2, 3], vec![replica(1, 1, 9), replica(2, 1, 9)]),
        group(3, "0/r/b", &[1, 2, 3], vec![replica(3, 1, 9)]),
        group(4, "1/r/b", &[1, 2, 3], vec![replica(3, 1, 9)]),
        group(5, "0/r/c", &[1, 2, 3], vec![replica(1, 1, 9), replica(3, 1, 9)]),
    ];
    let status = with(&[1, 2, 3], groups);
    assert_eq!(ids("a", &status), Ok(vec![1]));
    assert_eq!(ids("4", &status), Ok(vec![4]));
    assert_eq!(ids("all", &status), Ok(vec![1, 3, 4]));
    assert_eq!(ids("1/r/b", &status), Ok(vec![4]));
    assert!(ids("b", &status).unwrap_err().contains("several accounts"));
    assert!(ids("c", &status).unwrap_err().contains("has a majority"));
    assert!(ids("d", &status).unwrap_err().contains("no group, queue"));
}

#[test]
fn all_kinds_of_groups_are_recovered_but_the_catalog() {
    let kinds = ["catalog", "queue", "topic", "items", "shard"];
    let groups = kinds.iter().zip(GroupId::CATALOG.0..).map(|(kind, id)| {
        let mut group = group(id, &format!("0/r/{kind}"), &[1, 2, 3], vec![replica(1, 1, 9)]);
        group.kind = (*kind).to_owned();
        group
    });
    let status = with(&[1], groups.collect());
    assert_eq!(ids("all", &status), Ok(vec![1, 2, 3, 4]));
    assert_eq!(ids("shard", &status), Ok(vec![4]));
    assert!(ids("0", &status).unwrap_err().contains("no group, queue"));
}

#[test]
fn what_is_gone_begins_empty_if_the_operator_says_so() {
    let status = with(&[2, 3], vec![group(4, "0/r/unused", &[1, 3, 2], vec![])]);
    let message = planned("unused", None, &status).unwrap_err();
    assert!(
        message.contains("nothing to recover from; restart it empty with --empty"),
        "{message}"
    );
    let flags = RecoverFlags { empty: true, ..flags("unused", None) };
    let plan = plan(&flags, &status).unwrap();
    let [request] = plan.requests[..] else { panic!("{plan:?}") };
    assert_eq!((request.survivor, request.empty), (3, true));
    assert!(confirm(&flags, &request, &status).is_ok());
    // A replica has come back since.
    let status = with(&[2, 3], vec![group(4, "0/r/unused", &[1, 3, 2], vec![replica(3, 1, 9)])]);
    let changed = confirm(&flags, &request, &status);
    assert!(changed.unwrap_err().to_string().contains("another replica"));
}

#[test]
fn what_may_come_back_and_what_is_gone_is_left_out_and_named() {
    let mut status = with(
        &[1, 2, 3],
        vec![
            group(1, "0/r/lost", &[1, 4, 5], vec![replica(1, 1, 9)]),
            group(2, "0/r/closed", &[1, 2, 5], vec![replica(1, 1, 9)]),
            group(3, "0/r/quarantined", &[1, 3, 5], vec![replica(1, 1, 9)]),
            group(4, "0/r/gone", &[4, 5, 6], vec![]),
        ],
    );
    closed(&mut status, 2, &[2]);
    quarantine(&mut status, 3, 3);
    let plan = planned("all", None, &status).unwrap();
    assert_eq!(plan.requests.iter().map(|r| r.group).collect::<Vec<_>>(), [1]);
    let message = plan.left_out.join("\n");
    for (selector, reason) in [
        ("closed", "node 2 is reachable, but its replica of group 2 is not open yet; wait until"),
        ("quarantined", "`millrace cluster retry 3`"),
        ("gone", "nothing to recover from; restart it empty with --empty, or delete the queue"),
    ] {
        assert!(message.contains(reason), "{message}");
        let rejected = planned(selector, None, &status).unwrap_err();
        assert!(rejected.contains(reason), "{rejected}");
    }
    status.groups.remove(0);
    assert!(planned("all", None, &status).unwrap_err().contains("not open yet"));
}

#[test]
fn the_most_complete_log_goes_on_unless_another_is_wished() {
    let states = vec![replica(1, 3, 50), replica(2, 4, 40), replica(3, 4, 41), replica(9, 5, 60)];
    let group = group(7, "0/r/q", &[1, 2, 3, 4, 5, 6, 7], states);
    assert_eq!(survivor(&group, None).unwrap().node, 3);
    assert_eq!(survivor(&group, Some(1)).unwrap().node, 1);
    let error = survivor(&group, Some(5)).unwrap_err().to_string();
    assert!(error.contains("node 5 has no reachable replica"), "{error}");
    let error = survivor(&group, Some(9)).unwrap_err().to_string();
    assert!(error.contains("node 9 is not a member"), "{error}");
}

#[test]
fn all_skips_groups_of_which_the_wished_node_has_nothing() {
    let groups = vec![
        group(1, "0/r/a", &[1, 4, 5], vec![replica(1, 1, 9)]),
        group(2, "0/r/b", &[2, 4, 5], vec![replica(2, 1, 9)]),
    ];
    let status = with(&[1, 2], groups);
    let plan = planned("all", Some(2), &status).unwrap();
    assert_eq!(plan.requests.iter().map(|r| r.group).collect::<Vec<_>>(), [2]);
    let message = &plan.left_out[0];
    assert!(message.contains("node 2 has no reachable replica of group 1"), "{message}");
    assert!(
        planned("a", Some(2), &status).unwrap_err().contains("node 2 has no reachable replica")
    );
}

#[test]
fn the_new_epoch_is_above_all_that_answer() {
    let states = vec![replica(1, (3 << 32) + 7, 9), replica(9, (4 << 32) + 1, 1)];
    let mut group = group(7, "0/r/q", &[1, 2, 3], states);
    let status = with(&[1], vec![]);
    assert_eq!(request(&group, &flags("7", None), &status).unwrap().epoch, 5);
    group.epoch = 6;
    assert_eq!(request(&group, &flags("7", None), &status).unwrap().epoch, 7);
}

#[test]
fn what_changed_since_the_operator_looked_is_not_done() {
    let lost = group(1, "0/r/a", &[1, 2, 3, 4, 5], vec![replica(1, 1, 9)]);
    let before = with(&[1], vec![lost.clone()]);
    let plan = planned("all", None, &before).unwrap();
    let later = |change: fn(&mut pb::Group)| {
        let mut group = lost.clone();
        change(&mut group);
        let status = with(&[1, 2], vec![group]);
        confirm(&flags("all", None), &plan.requests[0], &status).map_err(|e| e.to_string())
    };
    assert_eq!(later(|group| group.replica_states[0].last_index = Some(10)), Ok(()));
    let back = later(|group| group.replica_states.extend([replica(2, 1, 9), replica(3, 1, 9)]));
    assert!(back.unwrap_err().contains("majority again"));
    let moved = later(|group| group.version += 1);
    assert!(moved.unwrap_err().contains("moved or recovered in the meantime"));
    let recovered = later(|group| {
        group.epoch += 1;
        group.replica_states[0].last_term = Some(1 << 32);
    });
    assert!(recovered.unwrap_err().contains("moved or recovered in the meantime"));
    let other = later(|group| group.replica_states.push(replica(2, 1, 10)));
    assert!(other.unwrap_err().contains("on node 2"));
    let gone = confirm(&flags("all", None), &plan.requests[0], &with(&[1], vec![]));
    assert!(gone.unwrap_err().to_string().contains("deleted"));
}
