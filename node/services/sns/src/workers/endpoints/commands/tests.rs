use futures::future::join_all;
use node_core::testing::{open, send, start};

use super::*;

/// SQS's limit of messages in flight.
const IN_FLIGHT_MAX: usize = 120_000;

fn later(message: &DeliveredMessage) -> AttemptDisposition {
    AttemptDisposition::Later(VisibilityEntry { receipt: message.receipt, visibility_ms: 20_000 })
}

fn visible(group: &Group) -> u64 {
    read(group, Queue::visible_count).unwrap()
}

#[tokio::test]
async fn a_new_leader_frees_what_the_last_one_was_sending() {
    let dir = tempfile::tempdir().unwrap();
    let (clock, groups) = start(dir.path());
    let group = open(&groups, 1).await;
    send(&group, 5, "a").await;
    let taken = receive(&group, RECEIVE_MAX, Vec::new()).await;
    assert_eq!((taken.len(), visible(&group)), (5, 0));
    let done = taken[1].receipt.unwrap();
    settle(&group, vec![later(&taken[0]), AttemptDisposition::Done(done)]).await;

    assert!(release_unanswered(&group).await);
    let again = receive(&group, RECEIVE_MAX, Vec::new()).await;
    let again: Vec<_> = again.into_iter().map(|message| message.message_id).collect();
    assert_eq!(again.len(), 3);
    assert!(taken[2..].iter().all(|message| again.contains(&message.message_id)));
    // The one that failed has had its pause.
    clock.set(21_000);
    assert_eq!(visible(&group), 1);
    groups.shutdown().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn messages_that_wait_for_another_attempt_keep_nobody_waiting() {
    let dir = tempfile::tempdir().unwrap();
    let (_, groups) = start(dir.path());
    let group = open(&groups, 1).await;
    send(&group, IN_FLIGHT_MAX, "dead").await;
    while visible(&group) > 0 {
        let taken = join_all((0..1_000).map(|_| receive(&group, RECEIVE_MAX, Vec::new()))).await;
        settle(&group, taken.iter().flatten().map(later).collect()).await;
    }
    assert_eq!(read(&group, Queue::is_full), Some(true));

    send(&group, 15, "alive").await;
    for expected in [10, 5, 0] {
        let taken = receive(&group, RECEIVE_MAX, Vec::new()).await;
        assert_eq!(taken.len(), expected);
        assert!(taken.iter().all(|message| message.group == "alive"));
    }
    groups.shutdown().await;
}
