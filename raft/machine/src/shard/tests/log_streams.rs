//! Tests which streams a log group's shard forgets when its table of streams is full.
//!
//! It may forget an idle stream. It must keep a stream that has no record yet, and the marker that
//! hides a deleted stream's records. The test fills the table until only those remain.

use super::*;
use crate::command::log_streams::{LOG_STREAMS_MAX, ListStreams, PutEvents, StreamName};

const DONE: ShardAnswer = ShardAnswer::Done(ShardDone {});

fn create(shard: &mut Machine, now_ms: u64, name: &str) -> ShardAnswer {
    apply(shard, now_ms, b"", ShardOp::CreateStream(StreamName { name: name.to_owned() }))
}

fn write(shard: &mut Machine, name: &str) {
    let (stream, records) = (name.to_owned(), vec![Bytes::from_static(b"events")]);
    let put = ShardOp::PutEvents(PutEvents { stream, records, ..PutEvents::default() });
    assert!(matches!(apply(shard, 1, b"", put), ShardAnswer::Placed(_)));
}

fn names(shard: &mut Machine, prefix: &str, wants_deleted: bool) -> Vec<String> {
    let list = ListStreams { prefix: prefix.to_owned(), max: u32::MAX, wants_deleted };
    let ShardAnswer::LogStreams(found) = apply(shard, 1, b"", ShardOp::ListStreams(list)) else {
        panic!("the answer is not a list");
    };
    found.streams.into_iter().map(|stream| stream.name).collect()
}

#[test]
fn a_full_table_forgets_idle_streams_but_no_empty_one_and_no_deletion() {
    let mut shard = shard(100);
    for name in ["a-deleted", "a-idle", "a-busy"] {
        assert_eq!(create(&mut shard, 1, name), DONE);
        write(&mut shard, name);
    }
    let delete = ShardOp::DeleteStream(StreamName { name: "a-deleted".to_owned() });
    assert_eq!(apply(&mut shard, 1, b"", delete), DONE);
    for number in 2..LOG_STREAMS_MAX {
        assert_eq!(create(&mut shard, 1, &format!("empty-{number}")), DONE);
    }
    let mut shard = reloaded(&shard);
    assert_eq!(names(&mut shard, "a-", false), ["a-busy"]);
    assert_eq!(create(&mut shard, 1, "last"), DONE);
    let full = ShardAnswer::Rejected(ShardRejection::TooManyStreams.into());
    assert_eq!(create(&mut shard, 1, "more"), full);
    assert_eq!(names(&mut shard, "", true), ["a-deleted"]);
    assert_eq!(indexes(&shard, 1, 0), [0, 1, 2]);
    assert_eq!(create(&mut shard, 101, "more"), DONE, "the deleted records have expired");
}
