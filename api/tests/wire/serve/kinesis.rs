//! The same for Kinesis. What a stream is like, its name says.

use std::fmt::Debug;

use api::error::ApiError;
use api::kinesis::put_records::Outcome;
use api::kinesis::shape::{
    ChildShard, Consumer, ConsumerStatus, Record, SequenceNumberRange, Shard, StreamState,
    StreamStatus, StreamSummary,
};
use api::kinesis::subscribe_to_shard::SubscribeToShardEvent;
use api::kinesis::tags::Tags;
use api::kinesis::*;
use api::protocol::{Event, Input};
use api::timestamp::Timestamp;
use api::types::Blob;
use bytes::Bytes;
use futures::stream;

use super::{Answer, REQUEST_ID, Server};

const CREATED_MS: u64 = 1_700_000_000_250;
/// When all requests of the transcripts are served.
const NOW_MS: u64 = 1_700_000_060_000;

impl Server {
    pub(super) fn kinesis(&mut self, operation: Operation) -> Answer {
        use Operation::*;
        match operation {
            AddTagsToStream => self.done(|i: &add_tags_to_stream::Input| exists(&i.stream)),
            CreateStream => self.done(|i: &create_stream::Input| exists(&i.stream)),
            DecreaseStreamRetentionPeriod => {
                self.done(|i: &decrease_stream_retention_period::Input| i.check_existing(168))
            }
            DeleteResourcePolicy => self.done(|_: &delete_resource_policy::Input| Ok(())),
            DeleteStream => self.done(|i: &delete_stream::Input| exists(&i.stream)),
            DeregisterStreamConsumer => {
                self.done(|i: &deregister_stream_consumer::Input| known(&i.consumer.id).map(drop))
            }
            IncreaseStreamRetentionPeriod => {
                self.done(|i: &increase_stream_retention_period::Input| i.check_existing(24))
            }
            MergeShards => self.done(|i: &merge_shards::Input| {
                let range = |shard: ShardId| HashRange::evenly(3)[shard.0 as usize];
                i.merge(&range(i.shard), &range(i.adjacent)).map(drop)
            }),
            PutResourcePolicy => self.done(|_: &put_resource_policy::Input| Ok(())),
            RemoveTagsFromStream => {
                self.done(|i: &remove_tags_from_stream::Input| exists(&i.stream))
            }
            SplitShard => {
                self.done(|i: &split_shard::Input| i.split(&HashRange::evenly(1)[0]).map(drop))
            }
            StartStreamEncryption => {
                self.done(|i: &start_stream_encryption::Input| exists(&i.stream))
            }
            StopStreamEncryption => {
                self.done(|i: &stop_stream_encryption::Input| exists(&i.stream))
            }
            TagResource => self.done(|_: &tag_resource::Input| Ok(())),
            UntagResource => self.done(|_: &untag_resource::Input| Ok(())),
            UpdateMaxRecordSize => self.done(|i: &update_max_record_size::Input| exists(&i.stream)),
            UpdateStreamMode => self.done(|i: &update_stream_mode::Input| exists(&i.stream)),
            UpdateStreamRecordDistributionStrategy => {
                self.done(|i: &update_stream_record_distribution_strategy::Input| exists(&i.stream))
            }
            GetRecords => self.get_records(),
            GetShardIterator => self.get_shard_iterator(),
            PutRecord => self.put_record(),
            PutRecords => self.put_records(),
            SubscribeToShard => self.subscribe_to_shard(),
            _ => self.described(operation),
        }
    }

    /// Operations that answer nothing but success.
    fn done<I: Input + Debug>(&mut self, check: impl Fn(&I) -> Result<(), ApiError>) -> Answer {
        let input: I = self.decode()?;
        check(&input)?;
        self.reply(&Done {})
    }

    /// Operations that describe streams, consumers and accounts.
    fn described(&mut self, operation: Operation) -> Answer {
        use Operation::*;
        match operation {
            DescribeAccountSettings => {
                self.decode::<describe_account_settings::Input>()?;
                self.reply(&settings_of_account(CommitmentStatus::Disabled))
            }
            UpdateAccountSettings => {
                let input: update_account_settings::Input = self.decode()?;
                self.reply(&settings_of_account(input.commitment))
            }
            DescribeLimits => {
                self.decode::<describe_limits::Input>()?;
                self.reply(&describe_limits::Output {
                    shard_limit: 500,
                    open_shard_count: 7,
                    on_demand_stream_count: 1,
                    on_demand_stream_count_limit: 50,
                })
            }
            DescribeStreamConsumer => {
                let input: describe_stream_consumer::Input = self.decode()?;
                let consumer = known(&input.consumer.id)?;
                let status = ConsumerStatus::Active;
                self.reply(&describe_stream_consumer::Output::new(consumer, status))
            }
            RegisterStreamConsumer => {
                let input: register_stream_consumer::Input = self.decode()?;
                exists(&input.stream)?;
                let consumer = consumer(&input.stream, &input.name);
                let consumer = Consumer::new(consumer, ConsumerStatus::Creating);
                self.reply(&register_stream_consumer::Output { consumer })
            }
            GetResourcePolicy => {
                self.decode::<get_resource_policy::Input>()?;
                self.reply(&get_resource_policy::Output::from(None))
            }
            ListTagsForResource => {
                self.decode::<list_tags_for_resource::Input>()?;
                self.reply(&list_tags_for_resource::Output::from(tags_of_all()))
            }
            _ => self.described_stream(operation),
        }
    }

    fn described_stream(&mut self, operation: Operation) -> Answer {
        use Operation::*;
        match operation {
            DescribeStream => {
                let input: describe_stream::Input = self.decode()?;
                let state = state(&input.stream)?;
                let shards = shards(input.after);
                self.reply(&describe_stream::Output::new(&input, state, shards))
            }
            DescribeStreamSummary => {
                let input: describe_stream_summary::Input = self.decode()?;
                let state = state(&input.stream)?;
                self.reply(&describe_stream_summary::Output::new(state, 2, 1))
            }
            DisableEnhancedMonitoring => {
                let input: disable_enhanced_monitoring::Input = self.decode()?;
                let now = state(&input.stream)?.settings.shard_level_metrics;
                let then = input.desired(&now);
                self.reply(&disable_enhanced_monitoring::Output::new(input.stream, now, then))
            }
            EnableEnhancedMonitoring => {
                let input: enable_enhanced_monitoring::Input = self.decode()?;
                let now = state(&input.stream)?.settings.shard_level_metrics;
                let then = input.desired(&now);
                self.reply(&enable_enhanced_monitoring::Output::new(input.stream, now, then))
            }
            ListShards => self.list_shards(),
            ListStreamConsumers => {
                let input: list_stream_consumers::Input = self.decode()?;
                exists(&input.stream)?;
                let names = ["one", "two"].into_iter();
                let names =
                    names.filter(|name| input.page.after().is_none_or(|after| **name > **after));
                let consumers = names.map(|name| consumer(&input.stream, name));
                let consumers = consumers.map(|one| Consumer::new(one, ConsumerStatus::Active));
                self.reply(&list_stream_consumers::Output::new(
                    &input.page,
                    consumers,
                    NOW_MS,
                )?)
            }
            ListStreams => self.list_streams(),
            ListTagsForStream => {
                let input: list_tags_for_stream::Input = self.decode()?;
                exists(&input.stream)?;
                self.reply(&list_tags_for_stream::Output::new(&input, &tags_of_all()))
            }
            UpdateShardCount => {
                let input: update_shard_count::Input = self.decode()?;
                exists(&input.stream)?;
                input.check_target(2)?;
                self.reply(&update_shard_count::Output::new(input, 2))
            }
            UpdateStreamWarmThroughput => {
                let input: update_stream_warm_throughput::Input = self.decode()?;
                exists(&input.stream)?;
                self.reply(&update_stream_warm_throughput::Output::from(input))
            }
            other => panic!("{other:?} is served elsewhere"),
        }
    }

    fn list_streams(&mut self) -> Answer {
        let input: list_streams::Input = self.decode()?;
        let names = ["clicks", "orders"].map(|name| StreamName::parse(name).unwrap());
        let names = names.into_iter().filter(|name| Some(name) > input.page.after());
        let caller = self.call.caller.clone();
        let streams = names.map(|name| {
            let state = state(&StreamRef::own(&caller, name)).unwrap();
            let mode = state.settings.mode;
            StreamSummary::new(state.stream, state.status, mode, state.created)
        });
        self.reply(&list_streams::Output::new(&input.page, streams, NOW_MS)?)
    }

    fn list_shards(&mut self) -> Answer {
        let input: list_shards::Input = self.decode()?;
        exists(&input.stream)?;
        input.check_created(CREATED_MS)?;
        let listed = shards(input.after).filter(|shard| {
            let opening = Opening {
                opened_ms: CREATED_MS,
                closed_ms: shard.sequence_number_range.ending_sequence_number.map(|_| NOW_MS),
            };
            let has = |filter: ShardFilter| filter.has(shard.shard_id, opening, CREATED_MS);
            input.filter.is_none_or(has)
        });
        self.reply(&list_shards::Output::new(&input, listed, NOW_MS)?)
    }

    fn get_shard_iterator(&mut self) -> Answer {
        let input: get_shard_iterator::Input = self.decode()?;
        exists(&input.stream)?;
        input.position.check_time(NOW_MS)?;
        if input.shard.0 > 2 {
            return Err(errors::shard_not_found(input.shard, &input.stream));
        }
        let iterator = ShardIterator {
            stream: input.stream,
            stream_created_ms: CREATED_MS,
            shard: input.shard.0,
            from: 0,
            since_ms: 0,
            issued_ms: NOW_MS,
        };
        self.reply(&get_shard_iterator::Output::from(&iterator))
    }

    fn get_records(&mut self) -> Answer {
        let input: get_records::Input = self.decode()?;
        input.iterator.check_age(NOW_MS)?;
        if input.iterator.shard == 0 {
            return self.reply(&get_records::Output::end(vec![child()]));
        }
        let next = ShardIterator {
            from: 1,
            ..input.iterator
        };
        self.reply(&get_records::Output::new(vec![record()], &next, 0))
    }

    fn put_record(&mut self) -> Answer {
        let input: put_record::Input = self.decode()?;
        exists(&input.stream)?;
        input.check_order(NOW_MS)?;
        if input.dry_run {
            return Err(errors::dry_run());
        }
        self.reply(&put_record::Output {
            shard_id: ShardId(1),
            sequence_number: number(1),
            encryption_type: None,
        })
    }

    fn put_records(&mut self) -> Answer {
        let input: put_records::Input = self.decode()?;
        exists(&input.stream)?;
        let outcomes = (1..).zip(&input.records).map(|(index, record)| {
            if record.hash_key == Some(HashKey::MAX) {
                return errors::throughput_exceeded(ShardId(1), &input.stream).into();
            }
            Outcome::Put {
                sequence_number: number(index),
                shard_id: ShardId(1),
            }
        });
        self.reply(&put_records::Output::new(outcomes.collect(), None))
    }

    fn subscribe_to_shard(&mut self) -> Answer {
        let input: subscribe_to_shard::Input = self.decode()?;
        exists(&input.consumer.stream)?;
        let event = Event::from(SubscribeToShardEvent {
            records: vec![record()],
            continuation_sequence_number: Some(record().sequence_number),
            millis_behind_latest: 0,
            child_shards: Vec::new(),
        });
        let end = errors::subscription_in_use(&input.consumer, input.shard);
        let events = stream::iter([Ok(event), Err(end)]);
        Ok(self
            .call
            .stream(&subscribe_to_shard::Output {}, events, REQUEST_ID))
    }
}

/// What the node finds out, not the decoding: as the stream's name wants it.
fn exists(stream: &StreamRef) -> Result<(), ApiError> {
    Err(match stream.name.as_str() {
        "missing" => errors::stream_not_found(stream),
        "taken" => errors::stream_exists(stream),
        "changing" => errors::stream_in_use(stream, StreamStatus::Updating),
        "read" => errors::stream_has_consumers(stream),
        "on-demand" => errors::stream_is_on_demand(stream),
        "throttled" => errors::rate_exceeded(stream),
        _ => return Ok(()),
    })
}

fn state(stream: &StreamRef) -> Result<StreamState, ApiError> {
    exists(stream)?;
    Ok(StreamState {
        stream: stream.clone(),
        status: StreamStatus::Active,
        created: Timestamp::from_millis(CREATED_MS).unwrap(),
        settings: StreamSettings {
            shard_level_metrics: [ShardLevelMetric::IncomingBytes].into(),
            ..StreamSettings::default()
        },
    })
}

/// A shard that was split, and its children.
fn shards(after: Option<ShardId>) -> impl Iterator<Item = Shard> {
    let halves = HashRange::evenly(2);
    let shard = |shard_id: ShardId, hash_key_range, parent_shard_id: Option<ShardId>| Shard {
        shard_id,
        parent_shard_id,
        adjacent_parent_shard_id: None,
        hash_key_range,
        sequence_number_range: SequenceNumberRange {
            starting_sequence_number: SequenceNumber::first(shard_id, 1_700_000_000),
            ending_sequence_number: parent_shard_id
                .is_none()
                .then(|| SequenceNumber::last(shard_id, 1_700_000_000, 1_700_000_060)),
        },
    };
    let shards = [
        shard(ShardId(0), HashRange::evenly(1)[0], None),
        shard(ShardId(1), halves[0], Some(ShardId(0))),
        shard(ShardId(2), halves[1], Some(ShardId(0))),
    ];
    shards
        .into_iter()
        .filter(move |shard| Some(shard.shard_id) > after)
}

fn child() -> ChildShard {
    ChildShard {
        shard_id: ShardId(1),
        parent_shards: vec![ShardId(0)],
        hash_key_range: HashRange::evenly(2)[0],
    }
}

fn number(index: u64) -> SequenceNumber {
    SequenceNumber {
        born_seconds: 1_700_000_000,
        index,
        arrived_seconds: 1_700_000_060,
        shard: 1,
    }
}

fn record() -> Record {
    Record {
        sequence_number: number(0),
        approximate_arrival_timestamp: Timestamp::from_millis(NOW_MS + 7).unwrap(),
        data: Blob(Bytes::from_static(b"\xf3\x89\x9a\xc2")),
        partition_key: "Zürich".to_owned(),
        encryption_type: None,
    }
}

fn consumer(stream: &StreamRef, name: &str) -> ConsumerRef {
    ConsumerRef {
        stream: stream.clone(),
        name: name.to_owned(),
        created_seconds: 1_700_000_060,
    }
}

/// All consumers but one exist.
fn known(id: &ConsumerId) -> Result<ConsumerRef, ApiError> {
    match id {
        ConsumerId::Arn(consumer) => Ok(consumer.clone()),
        ConsumerId::Name { name, .. } if name == "missing" => Err(id.not_found()),
        ConsumerId::Name { stream, name } => Ok(consumer(stream, name)),
    }
}

fn tags_of_all() -> Tags {
    let tags = [("Stage", ""), ("team", "shop")];
    tags.map(|(key, value)| (key.to_owned(), value.to_owned())).into()
}

fn settings_of_account(status: CommitmentStatus) -> AccountSettings {
    AccountSettings {
        minimum_throughput_billing_commitment: Commitment {
            status,
            started_at: None,
            ended_at: None,
        },
    }
}
