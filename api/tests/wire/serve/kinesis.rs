//! The same for Kinesis. What a stream is like, its name says.

use api::error::ApiError;
use api::kinesis::tags::Tags;
use api::kinesis::*;
use api::protocol::StreamEvent;
use api::timestamp::Timestamp;
use bytes::Bytes;
use futures::stream;

use super::{Answer, REQUEST_ID, Server};

const CREATED_MS: u64 = 1_700_000_000_250;
/// When all requests of the transcripts are served.
const NOW_MS: u64 = 1_700_000_060_000;

impl Server {
    pub(super) fn kinesis(&mut self, operation: Operation) -> Answer {
        if !operation.spec().has_result {
            self.changed(operation)?;
            return self.reply(&EmptyOutput {});
        }
        match operation {
            Operation::GetRecords => self.get_records(),
            Operation::GetShardIterator => self.get_shard_iterator(),
            Operation::ListShards => self.list_shards(),
            Operation::ListStreams => self.list_streams(),
            Operation::PutRecord => self.put_record(),
            Operation::PutRecords => self.put_records(),
            Operation::SubscribeToShard => self.subscribe_to_shard(),
            _ => self.described(operation),
        }
    }

    /// Operations that answer nothing but success.
    fn changed(&mut self, operation: Operation) -> Result<(), ApiError> {
        match operation {
            Operation::AddTagsToStream => {
                decode!(self, i: OnStream<AddTagsToStreamInput> => {
                    stream: i.stream,
                    tags: i.request.tags,
                });
                exists(&i.stream)
            }
            Operation::CreateStream => exists(&self.decode::<CreateStream>()?.stream),
            Operation::DeleteResourcePolicy => {
                decode!(self, i: OnResource<DeleteResourcePolicyInput> => { resource: i.resource });
                Ok(())
            }
            Operation::DeleteStream => {
                decode!(self, i: OnStream<DeleteStreamInput> => {
                    stream: i.stream,
                    enforce_consumer_deletion: i.request.enforce_consumer_deletion == Some(true),
                });
                exists(&i.stream)
            }
            Operation::DeregisterStreamConsumer => {
                decode!(self, i: OnConsumer<DeregisterStreamConsumerInput> => {
                    consumer: i.consumer,
                });
                known(&i.consumer.id).map(drop)
            }
            Operation::MergeShards => {
                let i: MergeShards = self.decode()?;
                let range = |shard: ShardId| HashRange::evenly(3)[shard.0 as usize];
                i.merge(&range(i.shard), &range(i.adjacent)).map(drop)
            }
            Operation::PutResourcePolicy => {
                decode!(self, i: OnResource<PutResourcePolicyInput> => {
                    resource: i.resource,
                    policy: i.request.policy,
                });
                Ok(())
            }
            Operation::RemoveTagsFromStream => {
                decode!(self, i: OnStream<RemoveTagsFromStreamInput> => {
                    stream: i.stream,
                    keys: i.request.tag_keys,
                });
                exists(&i.stream)
            }
            Operation::SplitShard => {
                let i: SplitShard = self.decode()?;
                i.split(&HashRange::evenly(1)[0]).map(drop)
            }
            Operation::TagResource => {
                decode!(self, i: OnResource<TagResourceInput> => {
                    resource: i.resource,
                    tags: i.request.tags,
                });
                Ok(())
            }
            Operation::UntagResource => {
                decode!(self, i: OnResource<UntagResourceInput> => {
                    resource: i.resource,
                    keys: i.request.tag_keys,
                });
                Ok(())
            }
            _ => self.changed_setting(operation),
        }
    }

    /// Those of them that change a setting.
    fn changed_setting(&mut self, operation: Operation) -> Result<(), ApiError> {
        match operation {
            Operation::DecreaseStreamRetentionPeriod => {
                decode!(self, i: OnStream<DecreaseStreamRetentionPeriodInput> => {
                    stream: i.stream,
                    hours: i.request.retention_period_hours,
                });
                i.new_hours(168).map(drop)
            }
            Operation::IncreaseStreamRetentionPeriod => {
                decode!(self, i: OnStream<IncreaseStreamRetentionPeriodInput> => {
                    stream: i.stream,
                    hours: i.request.retention_period_hours,
                });
                i.new_hours(24).map(drop)
            }
            Operation::StartStreamEncryption => {
                decode!(self, i: OnStream<StartStreamEncryptionInput> => {
                    stream: i.stream,
                    key_id: i.request.key_id,
                });
                exists(&i.stream)
            }
            Operation::StopStreamEncryption => {
                decode!(self, i: OnStream<StopStreamEncryptionInput> => {
                    stream: i.stream,
                    key_id: i.request.key_id,
                });
                exists(&i.stream)
            }
            Operation::UpdateMaxRecordSize => {
                decode!(self, i: OnStream<UpdateMaxRecordSizeInput> => {
                    stream: i.stream,
                    max_record_size_kib: i.request.max_record_size_in_ki_b,
                });
                exists(&i.stream)
            }
            Operation::UpdateStreamMode => {
                decode!(self, i: OnStream<UpdateStreamModeInput> => {
                    stream: i.stream,
                    mode: i.request.stream_mode_details.stream_mode,
                    warm_throughput_mibps: i.request.warm_throughput_mi_bps,
                });
                exists(&i.stream)
            }
            Operation::UpdateStreamRecordDistributionStrategy => {
                decode!(self, i: OnStream<UpdateStreamRecordDistributionStrategyInput> => {
                    stream: i.stream,
                    strategy: i.request.record_distribution_strategy,
                });
                exists(&i.stream)
            }
            other => panic!("{other:?} is served elsewhere"),
        }
    }

    /// Operations that describe consumers, resources and accounts.
    fn described(&mut self, operation: Operation) -> Answer {
        match operation {
            Operation::DescribeAccountSettings => {
                decode!(self, _i: DescribeAccountSettingsInput => {});
                self.reply(&DescribeAccountSettingsOutput {
                    minimum_throughput_billing_commitment: commitment(CommitmentStatus::Disabled),
                })
            }
            Operation::UpdateAccountSettings => {
                decode!(self, i: UpdateAccountSettingsInput => {
                    commitment: i.minimum_throughput_billing_commitment.status,
                });
                let status = i.minimum_throughput_billing_commitment.status;
                self.reply(&UpdateAccountSettingsOutput {
                    minimum_throughput_billing_commitment: commitment(status),
                })
            }
            Operation::DescribeLimits => {
                decode!(self, _i: DescribeLimitsInput => {});
                self.reply(&DescribeLimitsOutput {
                    shard_limit: 500,
                    open_shard_count: 7,
                    on_demand_stream_count: 1,
                    on_demand_stream_count_limit: 50,
                })
            }
            Operation::DescribeStreamConsumer => {
                decode!(self, i: OnConsumer<DescribeStreamConsumerInput> => {
                    consumer: i.consumer,
                });
                let consumer = known(&i.consumer.id)?;
                self.reply(&DescribeStreamConsumerOutput::new(consumer, ConsumerStatus::Active))
            }
            Operation::RegisterStreamConsumer => {
                decode!(self, i: OnStream<RegisterStreamConsumerInput> => {
                    stream: i.stream,
                    name: i.request.consumer_name,
                    tags: i.request.tags.unwrap_or_default(),
                });
                exists(&i.stream)?;
                let consumer = consumer(&i.stream, &i.request.consumer_name);
                let consumer = Consumer::new(consumer, ConsumerStatus::Creating);
                self.reply(&RegisterStreamConsumerOutput { consumer })
            }
            Operation::GetResourcePolicy => {
                decode!(self, i: OnResource<GetResourcePolicyInput> => { resource: i.resource });
                self.reply(&GetResourcePolicyOutput::from(None))
            }
            Operation::ListTagsForResource => {
                decode!(self, i: OnResource<ListTagsForResourceInput> => { resource: i.resource });
                self.reply(&ListTagsForResourceOutput::from(&tags_of_all()))
            }
            Operation::ListStreamConsumers => self.list_stream_consumers(),
            _ => self.described_stream(operation),
        }
    }

    /// Operations that describe a stream.
    fn described_stream(&mut self, operation: Operation) -> Answer {
        match operation {
            Operation::DescribeStream => {
                let input: DescribeStream = self.decode()?;
                let state = state(&input.stream)?;
                self.reply(&DescribeStreamOutput::new(&input, state, shards(input.after)))
            }
            Operation::DescribeStreamSummary => {
                decode!(self, i: OnStream<DescribeStreamSummaryInput> => { stream: i.stream });
                self.reply(&DescribeStreamSummaryOutput::new(state(&i.stream)?, 2, 1))
            }
            Operation::DisableEnhancedMonitoring => {
                decode!(self, i: OnStream<DisableEnhancedMonitoringInput> => {
                    stream: i.stream,
                    metrics: ShardLevelMetric::expand(&i.request.shard_level_metrics),
                });
                let now = state(&i.stream)?.settings.shard_level_metrics;
                let then = i.request.desired(&now);
                self.reply(&EnhancedMonitoringOutput::new(i.stream, now, then))
            }
            Operation::EnableEnhancedMonitoring => {
                decode!(self, i: OnStream<EnableEnhancedMonitoringInput> => {
                    stream: i.stream,
                    metrics: ShardLevelMetric::expand(&i.request.shard_level_metrics),
                });
                let now = state(&i.stream)?.settings.shard_level_metrics;
                let then = i.request.desired(&now);
                self.reply(&EnhancedMonitoringOutput::new(i.stream, now, then))
            }
            Operation::ListTagsForStream => {
                decode!(self, i: OnStream<ListTagsForStreamInput> => {
                    stream: i.stream,
                    after: i.request.exclusive_start_tag_key,
                    limit: i.request.limit.unwrap(),
                });
                exists(&i.stream)?;
                self.reply(&ListTagsForStreamOutput::new(&i.request, &tags_of_all()))
            }
            Operation::UpdateShardCount => {
                decode!(self, i: OnStream<UpdateShardCountInput> => {
                    stream: i.stream,
                    target: i.request.target_shard_count,
                });
                exists(&i.stream)?;
                i.request.check_target(2)?;
                self.reply(&UpdateShardCountOutput::new(i, 2))
            }
            Operation::UpdateStreamWarmThroughput => {
                decode!(self, i: OnStream<UpdateStreamWarmThroughputInput> => {
                    stream: i.stream,
                    mibps: i.request.warm_throughput_mi_bps,
                });
                exists(&i.stream)?;
                self.reply(&UpdateStreamWarmThroughputOutput::from(i))
            }
            other => panic!("{other:?} is served elsewhere"),
        }
    }

    fn list_stream_consumers(&mut self) -> Answer {
        let input: ListStreamConsumers = self.decode()?;
        exists(&input.stream)?;
        let names = ["one", "two"].into_iter();
        let names = names.filter(|name| input.page.after().is_none_or(|after| **name > **after));
        let consumers = names.map(|name| consumer(&input.stream, name));
        let consumers = consumers.map(|one| Consumer::new(one, ConsumerStatus::Active));
        self.reply(&ListStreamConsumersOutput::new(&input.page, consumers, NOW_MS)?)
    }

    fn list_streams(&mut self) -> Answer {
        let input: ListStreams = self.decode()?;
        let names = ["clicks", "orders"].map(|name| StreamName::parse(name).unwrap());
        let names = names.into_iter().filter(|name| Some(name) > input.page.after());
        let caller = self.call.caller.clone();
        let streams = names.map(|name| {
            let state = state(&StreamRef::own(&caller, name)).unwrap();
            let mode = state.settings.mode;
            StreamSummary::new(state.stream, state.status, mode, state.created)
        });
        self.reply(&ListStreamsOutput::new(&input.page, streams, NOW_MS)?)
    }

    fn list_shards(&mut self) -> Answer {
        let input: ListShards = self.decode()?;
        exists(&input.stream)?;
        input.check_created(CREATED_MS)?;
        let listed = shards(input.after).filter(|shard| {
            let opening = OpenPeriod {
                opened_ms: CREATED_MS,
                closed_ms: shard.sequence_number_range.ending_sequence_number.map(|_| NOW_MS),
            };
            let has = |filter: ShardFilter| filter.has(shard.shard_id, opening, CREATED_MS);
            input.filter.is_none_or(has)
        });
        self.reply(&ListShardsOutput::new(&input, listed, NOW_MS)?)
    }

    fn get_shard_iterator(&mut self) -> Answer {
        let input: GetShardIterator = self.decode()?;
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
        let shard_iterator = Some(iterator.encode());
        self.reply(&GetShardIteratorOutput { shard_iterator })
    }

    fn get_records(&mut self) -> Answer {
        let input: GetRecords = self.decode()?;
        input.iterator.check_age(NOW_MS)?;
        if input.iterator.shard == 0 {
            return self.reply(&GetRecordsOutput::end(vec![child()]));
        }
        let next = ShardIterator { from: 1, ..input.iterator };
        self.reply(&GetRecordsOutput::new(vec![record()], &next, 0))
    }

    fn put_record(&mut self) -> Answer {
        let input: PutRecord = self.decode()?;
        exists(&input.stream)?;
        input.check_order(NOW_MS)?;
        if input.dry_run {
            return Err(errors::dry_run());
        }
        self.reply(&PutRecordOutput {
            shard_id: ShardId(1),
            sequence_number: number(1),
            encryption_type: None,
        })
    }

    fn put_records(&mut self) -> Answer {
        let input: PutRecords = self.decode()?;
        exists(&input.stream)?;
        let outcomes = (1..).zip(&input.records).map(|(index, record)| {
            if record.hash_key == Some(HashKey::MAX) {
                return errors::throughput_exceeded(ShardId(1), &input.stream).into();
            }
            PutRecordOutcome::Put { sequence_number: number(index), shard_id: ShardId(1) }
        });
        self.reply(&PutRecordsOutput::new(outcomes.collect(), None))
    }

    fn subscribe_to_shard(&mut self) -> Answer {
        let input: SubscribeToShard = self.decode()?;
        exists(&input.consumer.stream)?;
        let event = StreamEvent::from(SubscribeToShardEvent {
            records: vec![record()],
            continuation_sequence_number: Some(record().sequence_number),
            millis_behind_latest: 0,
            child_shards: None,
        });
        let end = errors::subscription_in_use(&input.consumer, input.shard);
        let events = stream::iter([Ok(event), Err(end)]);
        Ok(self.call.stream(&SubscribeToShardOutput {}, events, REQUEST_ID))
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
    shards.into_iter().filter(move |shard| Some(shard.shard_id) > after)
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
        shard_created_seconds: 1_700_000_000,
        index,
        arrived_seconds: 1_700_000_060,
        shard: 1,
    }
}

fn record() -> Record {
    Record {
        sequence_number: number(0),
        approximate_arrival_timestamp: Timestamp::from_millis(NOW_MS + 7),
        data: RecordData(Bytes::from_static(b"\xf3\x89\x9a\xc2")),
        partition_key: Some(RecordKey("Zürich".into())),
        encryption_type: None,
    }
}

fn consumer(stream: &StreamRef, name: &str) -> ConsumerRef {
    ConsumerRef { stream: stream.clone(), name: name.to_owned(), created_seconds: 1_700_000_060 }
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

fn commitment(status: CommitmentStatus) -> Option<Commitment> {
    Some(Commitment { status, started_at: None, ended_at: None })
}
