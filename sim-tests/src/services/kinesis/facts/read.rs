//! Derives facts from calls.

use std::collections::BTreeMap;

use serde_json::Value;

use super::{ObservedPosition, ObservedRecord, PutFact, ReadFact, RejectedCall, StreamFacts};
use crate::history::{CallHistory, CallOutcome, RecordedCall};
use crate::services::kinesis::KINESIS;
use crate::services::kinesis::workloads::text_of;
use crate::services::sqs::facts::CallResult;

/// Where an iterator stands: the shard, and the sequence number that it goes on from.
type Position = (String, Option<String>);

/// What happened, by stream.
pub(in crate::services::kinesis) fn of(history: &CallHistory) -> BTreeMap<String, StreamFacts> {
    let mut all: BTreeMap<String, StreamFacts> = BTreeMap::new();
    let mut iterators: BTreeMap<String, Position> = BTreeMap::new();
    for call in history.of(KINESIS.name).filter(|call| call.input["DryRun"] != true) {
        let facts = all.entry(call.resource.label.clone()).or_default();
        if let Some(error) = error(call) {
            facts.rejections.push(RejectedCall {
                call: call.number,
                operation: call.operation,
                code: text(&error["__type"]),
            });
        }
        match call.operation {
            "PutRecord" | "PutRecords" => facts.puts.extend(puts(call)),
            "GetShardIterator" => {
                if let Some(reply) = call.outcome.done() {
                    let after = call.input["StartingSequenceNumber"].as_str();
                    let position = (text(&call.input["ShardId"]), after.map(str::to_owned));
                    iterators.insert(text(&reply["ShardIterator"]), position);
                }
            }
            "GetRecords" => facts.reads.extend(read(call, &mut iterators)),
            "SubscribeToShard" => facts.reads.extend(events(call)),
            _ => {}
        }
    }
    all
}

/// The error that rejected a call, or that ended its events.
fn error(call: &RecordedCall) -> Option<&Value> {
    match &call.outcome {
        CallOutcome::Rejected(error) => Some(error),
        CallOutcome::Done(reply) => reply.get("Error"),
        CallOutcome::Unknown(_) => None,
    }
}

fn puts(call: &RecordedCall) -> impl Iterator<Item = PutFact> + '_ {
    let batch = call.input["Records"].as_array();
    let is_batch = batch.is_some();
    let records = batch.map_or(std::slice::from_ref(&call.input), Vec::as_slice);
    records.iter().enumerate().map(move |(number, record)| {
        let reply = call.outcome.done();
        let result = reply.map(|reply| if is_batch { &reply["Records"][number] } else { reply });
        let place = result.and_then(|result| {
            Some(ObservedPosition {
                shard: result["ShardId"].as_str()?.to_owned(),
                number: result["SequenceNumber"].as_str()?.to_owned(),
            })
        });
        let fate = match (&place, &call.outcome) {
            (Some(_), _) => CallResult::Done,
            (None, CallOutcome::Rejected(_)) => CallResult::Rejected,
            // A record that has failed by itself may have been put all the same.
            (None, _) => CallResult::Unknown,
        };
        PutFact {
            call: call.number,
            key: text(&record["PartitionKey"]),
            text: text_of(&record["Data"]),
            began: call.began,
            ended: call.ended,
            result: fate,
            position: place,
        }
    })
}

/// None if the call brought nothing, or its iterator came from nowhere.
fn read(call: &RecordedCall, iterators: &mut BTreeMap<String, Position>) -> Option<ReadFact> {
    let reply = call.outcome.done()?;
    let (shard, after) = iterators.get(call.input["ShardIterator"].as_str()?)?.clone();
    let mut read = ReadFact {
        call: call.number,
        shard,
        after,
        limit: call.input["Limit"].as_u64().map_or(usize::MAX, |limit| limit as usize),
        began: call.began,
        records: records(reply),
        children: None,
    };
    match reply["NextShardIterator"].as_str() {
        Some(next) => {
            let position = (read.shard.clone(), read.end().map(str::to_owned));
            iterators.insert(next.to_owned(), position);
        }
        None => read.children = Some(children(reply)),
    }
    Some(read)
}

/// The records of a subscription, a read for each event. An event continues after the last record
/// of the previous one.
fn events(call: &RecordedCall) -> Vec<ReadFact> {
    let reply = call.outcome.done();
    let events = reply.and_then(|reply| reply["Events"].as_array());
    let position = &call.input["StartingPosition"]["SequenceNumber"];
    let mut after = position.as_str().map(str::to_owned);
    let event = |event: &Value| {
        let records = records(event);
        let is_end = event["ContinuationSequenceNumber"].is_null();
        let read = ReadFact {
            call: call.number,
            shard: text(&call.input["ShardId"]),
            after: after.clone(),
            // It has what has come, not all that there is.
            limit: records.len(),
            began: call.began,
            records,
            children: is_end.then(|| children(event)),
        };
        after = read.end().map(str::to_owned);
        read
    };
    events.into_iter().flatten().map(event).collect()
}

fn records(reply: &Value) -> Vec<ObservedRecord> {
    let records = reply["Records"].as_array().into_iter().flatten();
    let record = |record: &Value| ObservedRecord {
        number: text(&record["SequenceNumber"]),
        key: text(&record["PartitionKey"]),
        text: text_of(&record["Data"]),
    };
    records.map(record).collect()
}

fn children(reply: &Value) -> Vec<String> {
    let children = reply["ChildShards"].as_array().into_iter().flatten();
    children.map(|child| text(&child["ShardId"])).collect()
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use serde_json::json;

    use super::*;

    fn call(
        number: usize,
        operation: &'static str,
        input: Value,
        outcome: CallOutcome,
    ) -> RecordedCall {
        RecordedCall {
            number,
            client: "c0".to_owned(),
            resource: KINESIS.resource("s"),
            operation,
            began: Duration::ZERO,
            ended: Duration::ZERO,
            attempts: 1,
            input,
            outcome,
        }
    }

    #[test]
    fn each_record_of_a_call_has_a_fate() {
        let records = json!([
            {"Data": "p0/00000001/", "PartitionKey": "k0"},
            {"Data": "p0/00000002/AAAA", "PartitionKey": "k1"},
        ]);
        let reply = json!({"Records": [
            {"SequenceNumber": "1", "ShardId": "a"},
            {"ErrorCode": "InternalFailure"},
        ]});
        let input = json!({"Records": records});
        let put = |outcome| {
            let history = CallHistory(vec![call(0, "PutRecords", input.clone(), outcome)]);
            let puts = of(&history).remove("s").unwrap().puts;
            assert_eq!((&*puts[1].text, &*puts[1].key), ("p0/00000002/", "k1"));
            [puts[0].result, puts[1].result]
        };
        assert_eq!(put(CallOutcome::Done(reply)), [CallResult::Done, CallResult::Unknown]);
        assert_eq!(put(CallOutcome::Rejected(Value::Null)), [CallResult::Rejected; 2]);
        assert_eq!(put(CallOutcome::Unknown(String::new())), [CallResult::Unknown; 2]);
    }

    #[test]
    fn each_event_goes_on_after_the_one_before() {
        let record = json!({"SequenceNumber": "7", "PartitionKey": "k", "Data": "p0/00000001/"});
        let input = json!({
            "ShardId": "a",
            "StartingPosition": {"Type": "AFTER_SEQUENCE_NUMBER", "SequenceNumber": "3"},
        });
        let reply = json!({"Events": [
            {"Records": [record], "ContinuationSequenceNumber": "7"},
            {"Records": [], "ChildShards": [{"ShardId": "b"}]},
        ]});
        let history =
            CallHistory(vec![call(0, "SubscribeToShard", input, CallOutcome::Done(reply))]);
        let reads = of(&history).remove("s").unwrap().reads;
        let after: Vec<_> = reads.iter().map(|read| read.after.as_deref()).collect();
        assert_eq!(after, [Some("3"), Some("7")]);
        assert_eq!((reads[0].records.len(), &reads[0].children), (1, &None));
        assert_eq!(reads[1].children, Some(vec!["b".to_owned()]));
    }

    #[test]
    fn an_error_that_ends_a_subscription_is_a_rejection() {
        let reply = json!({"Events": [], "Error": {"__type": "ResourceNotFoundException"}});
        let ended = call(0, "SubscribeToShard", json!({}), CallOutcome::Done(reply));
        let rejections = of(&CallHistory(vec![ended])).remove("s").unwrap().rejections;
        assert_eq!(rejections[0].code, "ResourceNotFoundException");
    }

    #[test]
    fn iterators_tell_where_reading_goes_on() {
        let record = json!({"SequenceNumber": "7", "PartitionKey": "k", "Data": "p0/00000001/"});
        let read = |iterator: &str| json!({"ShardIterator": iterator, "Limit": 5});
        let history = CallHistory(vec![
            call(
                0,
                "GetShardIterator",
                json!({"ShardId": "a", "StartingSequenceNumber": "3"}),
                CallOutcome::Done(json!({"ShardIterator": "i"})),
            ),
            call(
                1,
                "GetRecords",
                read("i"),
                CallOutcome::Done(json!({"Records": [record], "NextShardIterator": "j"})),
            ),
            call(
                2,
                "GetRecords",
                read("j"),
                CallOutcome::Done(json!({"Records": [], "ChildShards": [{"ShardId": "b"}]})),
            ),
        ]);
        let reads = of(&history).remove("s").unwrap().reads;
        assert_eq!((&*reads[0].shard, reads[0].after.as_deref()), ("a", Some("3")));
        assert_eq!((reads[0].limit, &reads[0].children), (5, &None));
        assert_eq!((&*reads[1].shard, reads[1].after.as_deref()), ("a", Some("7")));
        assert_eq!(reads[1].children, Some(vec!["b".to_owned()]));
    }
}
