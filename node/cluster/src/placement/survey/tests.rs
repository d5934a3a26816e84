use node_core::testing;
use raft::peers::pb;
use raft::types::GroupId;

use super::*;
use super::{GROUPS_MAX, all, reports_of};
use crate::placement::stalls::StallReport;

fn reply(groups: &[u64], more: bool) -> pb::SizesReply {
    pb::SizesReply {
        groups: groups.to_vec(),
        bytes: groups.iter().map(|group| group * 100).collect(),
        more,
        ..pb::SizesReply::default()
    }
}

fn report(group: u64, bytes: u64) -> Report {
    Report { group, bytes, moving: None, is_parked: false, last: 0 }
}

#[tokio::test]
async fn long_answers_are_asked_for_in_parts() {
    let pages = [(0, vec![3, 5], true), (5, vec![6], true), (6, vec![9], false)];
    let answer = all(|request| {
        let page = pages.iter().find(|(after, ..)| *after == request);
        let (_, groups, more) = page.unwrap();
        std::future::ready(Ok(reply(groups, *more)))
    });
    let expected = [report(3, 300), report(5, 500), report(6, 600), report(9, 900)];
    assert_eq!(answer.await.unwrap(), expected);
    let stuck = all(|_| std::future::ready(Ok(reply(&[1], true))));
    assert_eq!(stuck.await.unwrap(), [report(1, 100)]);
}

#[tokio::test]
async fn pages_name_each_led_and_each_parked_group_once() {
    let dir = tempfile::tempdir().unwrap();
    let (_, groups) = testing::start(dir.path());
    let page = GROUPS_MAX as u64;
    let (ids, led) = (1..=3 * page + 1, [1, page, page + 1]);
    for id in ids.clone() {
        if led.contains(&id) {
            testing::open(&groups, id).await;
        } else {
            groups.park_unused(GroupId(id))
        }
    }
    let stalls = StallTracker::default();
    let reported = async |only_led| {
        let page = |after| local_report(&groups, &stalls, &pb::Sizes { after, only_led });
        let reports = all(|after| std::future::ready(Ok(page(after)))).await.unwrap();
        reports.into_iter().map(|report| (report.group, report.is_parked))
    };
    assert!(reported(false).await.eq(ids.map(|id| (id, !led.contains(&id)))));
    assert!(reported(true).await.eq(led.map(|id| (id, false))));
}

#[test]
fn each_group_gets_what_was_told_of_its_own_move() {
    let reason = "node 4 is not up to date yet".to_owned();
    let mut reply = reply(&[3, 5], false);
    reply.moving = vec![pb::Moving { group: 5, still_ms: 2_000, reason: reason.clone() }];
    let stalled_for = Duration::from_secs(2);
    let moving = Some(StallReport { stalled_for, reason });
    let five = Report { moving, ..report(5, 500) };
    assert_eq!(reports_of(reply).collect::<Vec<_>>(), [report(3, 300), five]);
}

/// Asks this node, and takes its answer.
async fn round(survey: &mut PlacementSurvey) {
    tokio::time::advance(INTERVAL).await;
    survey.start_round([survey.groups.node_id()].into_iter());
    while !survey.requests.is_empty() {
        tokio::task::yield_now().await;
        survey.take_answers().await;
    }
}

/// A survey of one node without groups. Time stands still from now on.
fn survey_in(dir: &std::path::Path) -> (Arc<Groups>, PlacementSurvey) {
    let (_, groups) = testing::start(dir);
    let peers = Peers::new(raft::env::Env::real().unwrap(), groups.node_id());
    tokio::time::pause();
    (groups.clone(), PlacementSurvey::new(groups, peers, Arc::default()))
}

#[tokio::test]
async fn a_move_after_a_rest_has_time_to_find_a_leader() {
    let dir = tempfile::tempdir().unwrap();
    let (_, mut survey) = survey_in(dir.path());
    survey.include_parked(false);
    for _ in 0..10 {
        round(&mut survey).await;
        assert_eq!(survey.stuck(1), None, "it may be parked");
    }
    survey.include_parked(true);
    for _ in 0..LEADERLESS_AFTER.as_secs() / INTERVAL.as_secs() {
        round(&mut survey).await;
        assert_eq!(survey.stuck(1), None, "it may be electing");
    }
    round(&mut survey).await;
    assert!(survey.stuck(1).is_some());
}

#[tokio::test]
async fn parked_groups_are_asked_for_only_when_they_are_needed() {
    let dir = tempfile::tempdir().unwrap();
    let (groups, mut survey) = survey_in(dir.path());
    let reachable = BTreeSet::from([NodeId(9)]);
    groups.park_unused(GroupId(1));
    round(&mut survey).await;
    assert_eq!((survey.bytes(1, &reachable), survey.resized()), (Some(0), 1));

    survey.include_parked(false);
    groups.park_unused(GroupId(2));
    for _ in 0..10 {
        round(&mut survey).await;
    }
    assert_eq!(survey.bytes(2, &reachable), None);
    assert!(survey.is_led(1), "these rounds left parked groups out");

    survey.include_parked(true);
    round(&mut survey).await;
    assert_eq!((survey.bytes(2, &reachable), survey.resized()), (Some(0), 2));

    survey.include_parked(false);
    groups.unpark(GroupId(1));
    tokio::time::advance(PARKED_INTERVAL).await;
    round(&mut survey).await;
    assert!(!survey.is_led(1) && survey.is_led(2));
}
