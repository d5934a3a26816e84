//! Puts each kind of resource on the map, with its links, rates and signs of trouble.

use std::collections::BTreeMap;
use std::sync::Arc;

use api_admin::{Kind, LinkKind, Resource, Severity};
use api_wire::arn::Arn;
use futures::future::join4;
use node_analytics::ApplicationOutline;
use node_core::access::PolicyTarget;
use node_core::routing::catalog::{self, ResourceView};
use node_core::service::Backend;
use node_lambda::{FunctionOutline, MappingOutline};
use node_sqs::view::{ParsedQueue, QueueView};
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType, ShardPhase};
use raft::types::GroupId;
use tokio::task::consume_budget;

use super::alarms::AlarmState;
use super::graph::{GuardedError, ResourceGraph};
use super::health::HealthSignals;
use super::scope::{OTHERS_MAX, OverviewScope, RECORDED, bucket_arn, describe, key_of};
use super::survey::{self, OverviewSurvey, RateKind};
use crate::queues::{QueueFacts, counted, verdicts};
use crate::topics::{self, SubscriptionListing};

/// A queue's message may be this old when it becomes visible.
const DELAY_MS_MAX: u64 = 900_000;

pub(super) async fn build(backend: &Backend, scope: OverviewScope) -> ResourceGraph {
    let (survey, graph, signals) = Default::default();
    let mut map = Builder { backend, scope: &scope, survey, graph, signals };
    let queues = map.views::<ParsedQueue>(Kind::Queue).await;
    let topics = map.views::<node_sns::TopicResource>(Kind::Topic).await;
    let (facts, listings, applications);
    (map.survey, facts, listings, applications) = join4(
        survey::survey(backend, &scope),
        survey::facts(backend, &queues),
        topics::subscriptions(backend, &topics),
        ApplicationOutline::all(backend, &scope.account, &scope.region),
    )
    .await;
    let mut arns = Vec::new();
    for queue in &queues {
        arns.push(map.queue(queue));
        consume_budget().await;
    }
    for (topic, listing) in topics.iter().zip(listings) {
        map.topic(&topic.record, listing);
    }
    for stream in map.views::<node_streams::ParsedStream>(Kind::Stream).await {
        map.stream(&stream.record);
    }
    for stream in map.views::<node_video::VideoStreamSettings>(Kind::VideoStream).await {
        map.video_stream(&stream);
    }
    for key in map.keys(Kind::Function, ResourceType::Function) {
        map.function(&key);
    }
    for key in map.keys(Kind::Function, ResourceType::EventSourceMapping) {
        map.mapping(&key);
    }
    for key in map.keys(Kind::DeliveryStream, ResourceType::DeliveryStream) {
        map.delivery_stream(&key);
    }
    for application in applications {
        map.application(application);
    }
    map.buckets();
    map.scaling_groups_and_alarms();
    map.regions();
    map.graph.resolve_links(backend, &scope).await;
    // Only now is it known which queues get dead letters.
    for (arn, facts) in arns.into_iter().zip(facts) {
        if let Some(arn) = arn
            && let Some(queue) = map.graph.listed.get_mut(&arn)
        {
            show_facts(queue, map.signals.entry(arn).or_default(), facts);
        }
        consume_budget().await;
    }
    let now = backend.env.clock.stamp().unwrap_or_else(|| backend.env.clock.now());
    map.graph.assess_health(map.signals, now.0).await;
    map.graph
}

/// Its methods return `None` for a resource that was deleted meanwhile.
struct Builder<'a> {
    backend: &'a Backend,
    scope: &'a OverviewScope,
    survey: OverviewSurvey,
    graph: ResourceGraph,
    /// By ARN.
    signals: BTreeMap<String, HealthSignals>,
}

impl Builder<'_> {
    /// Returns its ARN.
    fn queue(&mut self, queue: &QueueView) -> Option<String> {
        let (arn, _) = self.add(queue.record.key.as_ref()?)?;
        if let Some((_, target)) = &queue.redrive {
            self.graph.link(&arn, LinkKind::DeadLetter, &describe(target)?.1);
        }
        Some(arn)
    }

    fn topic(
        &mut self,
        record: &ResourceRecord,
        listing: Option<SubscriptionListing>,
    ) -> Option<()> {
        let (key, is_unknown) = (record.key.as_ref()?, listing.is_none());
        let (arn, topic) = self.add(key)?;
        let is_whole = listing.as_ref().is_some_and(|page| page.next_token.is_none());
        let all = listing.unwrap_or_default().subscriptions;
        topic.detail = is_whole.then(|| counted(all.len() as u64, "subscription"));
        let failing = all.iter().filter(|one| one.trouble.is_some()).count() as u64;
        let deliveries = self.scope.groups(self.backend, ResourceType::Deliveries, &key.name);
        let signals = self.depends(&arn, &[deliveries, record.partitions.clone()].concat());
        signals.failing_subscriptions = failing;
        signals.is_unknown |= is_unknown;
        self.graph.truncated.extend((!is_whole).then_some(Kind::Topic));
        for one in all {
            let mut to = &one.endpoint;
            if !matches!(&*one.protocol, "sqs" | "lambda" | "firehose") {
                to = &one.arn;
                self.graph.add(Kind::Endpoint, to, &one.endpoint).detail = Some(one.protocol);
            }
            let link = self.graph.link(&arn, LinkKind::Subscription, to);
            (link.filter, link.rate, link.trouble) = (one.filter, one.rate, one.trouble);
            if let Some(queue) = &one.dead_letter_arn {
                self.graph.link(&arn, LinkKind::DeadLetter, queue);
            }
        }
        Some(())
    }

    fn stream(&mut self, record: &ResourceRecord) -> Option<()> {
        let (key, content) = (record.key.as_ref()?, record.stream.as_ref()?);
        let is_throttled = self.rate(&describe(key)?.1, RateKind::Throttled) > Some(0.0);
        let (arn, stream) = self.add(key)?;
        let phases = content.shards.iter().map(|shard| shard.phase());
        let open = phases.filter(|phase| matches!(phase, ShardPhase::Open | ShardPhase::Closing));
        stream.detail = Some(counted(open.count() as u64, "shard"));
        self.depends(&arn, &record.partitions).is_throttled = is_throttled;
        for consumer in &content.consumers {
            let to = format!("{arn}/consumer/{}:{}", consumer.name, consumer.created_ms / 1_000);
            let rate = self.rate(&arn, RateKind::Pushed(consumer.name.clone()));
            self.graph.add(Kind::Consumer, &to, &consumer.name).rate_in = rate;
            self.graph.link(&arn, LinkKind::Delivery, &to).rate = rate;
            self.depends(&to, &record.partitions);
        }
        Some(())
    }

    fn video_stream(&mut self, view: &node_video::VideoStream) -> Option<()> {
        let (kind, metered) = describe(view.record.key.as_ref()?)?;
        let rates = (self.rate(&metered, RateKind::In), self.rate(&metered, RateKind::Out));
        let stream = self.graph.add(kind, &view.arn, &view.name);
        (stream.rate_in, stream.rate_out) = rates;
        let group = view.record.partitions.first()?;
        stream.stored_bytes = self.survey.video_bytes.get(group).copied();
        let last_ms = self.survey.fragments_ms.get(group).copied();
        stream.last_fragment_time = last_ms.filter(|time| *time > 0);
        stream.detail = Some(match view.retention_hours {
            0 => "no retention".to_owned(),
            hours => format!("kept for {}", counted(hours.into(), "hour")),
        });
        self.depends(&view.arn, &[*group]).is_unknown |= last_ms.is_none();
        if let Some(topic) = view.topic() {
            self.graph.link(&view.arn, LinkKind::Notification, topic);
        }
        Some(())
    }

    fn function(&mut self, key: &ResourceKey) -> Option<()> {
        let (outline, (_, arn)) = (FunctionOutline::of(self.backend, key)?, describe(key)?);
        let [failed, throttled] =
            [RateKind::Failed, RateKind::Throttled].map(|of| self.rate(&arn, of).unwrap_or(0.0));
        let (_, function) = self.add(key)?;
        function.detail = Some(outline.runtime);
        function.rate_out = function.rate_in.map(|all| rounded(all - failed));
        let mut last = self.survey.invocations.remove(&key.name).unwrap_or_default();
        // An update may have mended it.
        last.failed.take_if(|(failed_ms, _)| *failed_ms < outline.modified_ms);
        if let Some((_, text)) = last.failed.clone() {
            let log_group = self.scope.key(ResourceType::LogGroup, &outline.log_group);
            let target = node_shared::logs::target(self.backend, &log_group, Some(""));
            let error = GuardedError { text, action: "logs:FilterLogEvents", target };
            self.graph.errors.insert(arn.clone(), error);
        }
        let mut groups = self.scope.groups(self.backend, ResourceType::FunctionEvents, &key.name);
        groups.extend(outline.coordinator.map(|group| group.0));
        let signals = self.depends(&arn, &groups);
        (signals.invocations, signals.is_throttled) = (last, throttled > 0.0);
        for to in &outline.on_success {
            self.graph.link(&arn, LinkKind::Delivery, to);
        }
        for to in &outline.on_failure {
            self.graph.link(&arn, LinkKind::DeadLetter, to);
        }
        Some(())
    }

    fn mapping(&mut self, key: &ResourceKey) -> Option<()> {
        let mapping = MappingOutline::of(self.backend, key)?;
        let (from, to) = (&mapping.source_arn, &mapping.function_arn);
        let is_queue = self.graph.kind_of(from) == Kind::Queue;
        let (metered, flow) =
            if is_queue { (from, RateKind::Received) } else { (&key.name, RateKind::In) };
        let rate = self.rate(metered, flow).filter(|_| mapping.is_enabled);
        let error = self.survey.errors.remove(&key.name);
        let function = describe(&key_of(Arn::parse(to)?)?)?.1;
        if mapping.is_enabled {
            let window_ms = u64::from(mapping.batching_window_seconds) * 1_000;
            let explained_ms = window_ms + if is_queue { DELAY_MS_MAX } else { 0 };
            let lag_ms = self.survey.lags_ms.get(&key.name).copied();
            self.lags(&function, lag_ms, explained_ms).has_failing_mapping |= error.is_some();
        }
        let link = self.graph.link(from, LinkKind::Trigger, to);
        link.rate = rate;
        link.filter = (!mapping.patterns.is_empty()).then(|| mapping.patterns.join(" or "));
        link.trouble =
            if mapping.is_enabled { error } else { Some("The mapping is disabled.".to_owned()) };
        if let Some(destination) = &mapping.on_failure {
            self.graph.link(to, LinkKind::DeadLetter, destination);
        }
        Some(())
    }

    fn application(&mut self, outline: ApplicationOutline) -> Option<()> {
        let scope = self.scope;
        let (kind, arn) = describe(&scope.key(ResourceType::Application, &outline.name))?;
        let application = self.graph.add(kind, &arn, &outline.name);
        application.detail = Some(application_detail(&outline));
        application.dashboard = outline.dashboard;
        if let Some(text) = outline.error.clone() {
            let action = "kinesisanalytics:DescribeApplicationOperation";
            let target = PolicyTarget::named(arn.clone());
            self.graph.errors.insert(arn.clone(), GuardedError { text, action, target });
        }
        self.lags(&arn, outline.lag_ms, 0);
        // The catalog's leader directs the runners.
        let signals = self.depends(&arn, &[GroupId::CATALOG.0]);
        (signals.error, signals.is_restarting) = (outline.error, outline.is_failing);
        let stream_arn = |name: String| {
            if name.starts_with("arn:") {
                Some(name)
            } else {
                Some(describe(&scope.key(ResourceType::Stream, &name))?.1)
            }
        };
        for source in outline.sources.into_iter().filter_map(stream_arn) {
            self.graph.link(&source, LinkKind::Delivery, &arn);
        }
        for sink in outline.sinks.into_iter().filter_map(stream_arn) {
            self.graph.link(&arn, LinkKind::Delivery, &sink);
        }
        Some(())
    }

    fn delivery_stream(&mut self, key: &ResourceKey) -> Option<()> {
        let settings = node_firehose::delivery_settings(self.backend, key)?;
        let error = self.survey.errors.remove(&describe(key)?.1);
        let (arn, stream) = self.add(key)?;
        let (rate_in, rate_out) = (stream.rate_in, stream.rate_out);
        stream.detail = Some(format!("buffers for {} s", settings.buffering.interval_seconds));
        let groups = self.scope.groups(self.backend, ResourceType::DeliveryStream, &key.name);
        self.depends(&arn, &groups).error = error;
        let processing = settings.processing.function.iter().map(|function| &function.buffering);
        let waits = processing.chain([&settings.buffering]).map(|it| it.interval_seconds * 1_000);
        self.lags(&arn, self.survey.lags_ms.get(&arn).copied(), waits.sum());
        if let Some(source) = &settings.source {
            self.graph.link(&source.stream_arn, LinkKind::Delivery, &arn).rate = rate_in;
        }
        if let Some(function) = &settings.processing.function {
            self.graph.link(&arn, LinkKind::Trigger, &function.arn);
        }
        let mut to = bucket_arn(&key.region, &settings.bucket.name);
        if let Some(endpoint) = &settings.endpoint {
            self.graph.link(&arn, LinkKind::DeadLetter, &to);
            to = format!("{arn}/endpoint");
            let server =
                self.graph.add(Kind::Endpoint, &to, &topics::without_secrets(&endpoint.url));
            server.detail = endpoint.index.as_ref().map(|index| format!("index {}", index.name));
        }
        self.graph.link(&arn, LinkKind::Delivery, &to).rate = rate_out;
        if let Some(backup) = &settings.backup {
            self.graph.link(&arn, LinkKind::Delivery, &bucket_arn(&key.region, &backup.name));
        }
        Some(())
    }

    fn buckets(&mut self) {
        let scope = self.scope;
        let mut all = self.backend.catalog.read(|c| node_s3::buckets_of(c, &scope.account));
        self.graph.regions.extend(all.iter().map(|(_, region, _)| (Kind::Bucket, region.clone())));
        all.retain(|(_, region, _)| *region == scope.region);
        self.graph.truncated.extend((all.len() > OTHERS_MAX).then_some(Kind::Bucket));
        let events = scope.groups_of_all(self.backend, ResourceType::BucketEvents);
        for (name, region, rules) in all.iter().take(OTHERS_MAX) {
            let arn = bucket_arn(region, name);
            self.graph.add(Kind::Bucket, &arn, name);
            self.depends(&arn, if rules.is_empty() { &[] } else { &events });
            for rule in rules {
                let link = self.graph.link(&arn, LinkKind::Notification, &rule.destination);
                link.filter = rule.key_pattern();
            }
        }
    }

    /// One group stores both.
    fn scaling_groups_and_alarms(&mut self) {
        let groups = self.scope.groups_of_all(self.backend, ResourceType::Alarms);
        if self.survey.reach(self.backend, &groups).1 {
            self.graph.truncated.extend([Kind::ScalingGroup, Kind::Alarm]);
        }
        let mut scaled = BTreeMap::new();
        for outline in std::mem::take(&mut self.survey.scaling_groups) {
            let group = self.graph.add(Kind::ScalingGroup, &outline.arn, &outline.name);
            let desired = counted(outline.desired.into(), "worker");
            group.detail = Some(format!("{} of {desired}", outline.in_service));
            self.depends(&outline.arn, &groups).error = outline.error;
            for (dimension, name) in &outline.dimensions {
                let of = match dimension.as_str() {
                    "QueueName" => ResourceType::Queue,
                    "TopicName" => ResourceType::Topic,
                    "StreamName" => ResourceType::Stream,
                    _ => continue,
                };
                if let Some((_, from)) = describe(&self.scope.key(of, name)) {
                    self.graph.link(&from, LinkKind::Scaling, &outline.arn);
                }
            }
            scaled.insert(outline.name, outline.arn);
        }
        let (alarms, has_more) = std::mem::take(&mut self.survey.alarms);
        self.graph.truncated.extend(has_more.then_some(Kind::Alarm));
        let arns = BTreeMap::from_iter(alarms.iter().map(|alarm| (&alarm.name, &alarm.arn)));
        for alarm in &alarms {
            let detail = match alarm.state {
                AlarmState::Quiet => "quiet",
                AlarmState::NoData => "no data",
                AlarmState::ScalingIn => "low, may scale in",
                AlarmState::ScalingOut | AlarmState::Firing => "in alarm",
            };
            self.graph.add(Kind::Alarm, &alarm.arn, &alarm.name).detail = Some(detail.to_owned());
            let signals = self.depends(&alarm.arn, &groups);
            (signals.alarm, signals.error) = (alarm.state, Some(alarm.reason.clone()));
            let children = alarm.children.iter().filter_map(|name| arns.get(name).copied());
            for from in alarm.watched.iter().chain(children) {
                let from = self.graph.full_arn(from);
                self.graph.link(&from, LinkKind::Watch, &alarm.arn);
            }
            for to in &alarm.notified {
                self.graph.link(&alarm.arn, LinkKind::Notification, to);
            }
            for to in alarm.scaled.iter().filter_map(|name| scaled.get(name)) {
                self.graph.link(&alarm.arn, LinkKind::Scaling, to);
            }
        }
    }

    fn regions(&mut self) {
        let recorded = RECORDED.iter().map(|(kind, of, ..)| (*kind, *of));
        let items = [Kind::ScalingGroup, Kind::Alarm].map(|kind| (kind, ResourceType::Alarms));
        for (kind, of) in recorded.chain(items) {
            let regions = self.scope.regions(self.backend, of).into_iter();
            // Auto Scaling keeps its claims under a pseudo-region.
            let regions = regions.filter(|name| api_wire::types::Region::parse(name).is_some());
            self.graph.regions.extend(regions.map(|region| (kind, region)));
        }
    }

    fn keys(&mut self, kind: Kind, of: ResourceType) -> Vec<ResourceKey> {
        let (keys, has_more) = self.scope.keys(self.backend, of);
        self.graph.truncated.extend(has_more.then_some(kind));
        keys
    }

    async fn views<R: catalog::ParsedResource>(&mut self, kind: Kind) -> Vec<Arc<ResourceView<R>>> {
        let mut views = Vec::new();
        for key in self.keys(kind, R::TYPE) {
            views.extend(self.backend.catalog.local_resource(&key));
            consume_budget().await;
        }
        views
    }

    /// Adds a resource with its rates, and returns it with its ARN.
    fn add(&mut self, key: &ResourceKey) -> Option<(String, &mut Resource)> {
        let (kind, arn) = describe(key)?;
        let rates = (self.rate(&arn, RateKind::In), self.rate(&arn, RateKind::Out));
        let resource = self.graph.add(kind, &arn, &key.name);
        (resource.rate_in, resource.rate_out) = rates;
        Some((arn, resource))
    }

    /// Notes that a resource needs these groups, and returns its signs.
    fn depends(&mut self, arn: &str, groups: &[u64]) -> &mut HealthSignals {
        let reach = self.survey.reach(self.backend, groups);
        let signals = self.signals.entry(arn.to_owned()).or_default();
        (signals.lost_nodes, signals.is_unknown) = reach;
        signals
    }

    /// Notes a lag, of which settings explain a part, and returns the resource's signs.
    fn lags(&mut self, arn: &str, lag_ms: Option<u64>, explained_ms: u64) -> &mut HealthSignals {
        if let Some(reader) = self.graph.listed.get_mut(arn) {
            reader.lag_millis = reader.lag_millis.max(lag_ms);
        }
        let signals = self.signals.entry(arn.to_owned()).or_default();
        signals.overdue_ms =
            signals.overdue_ms.max(lag_ms.unwrap_or(0).saturating_sub(explained_ms));
        signals
    }

    /// `None` if service metrics are off, or no node answered.
    fn rate(&self, arn: &str, flow: RateKind) -> Option<f64> {
        let rates = self.survey.rates.get(arn).into_iter().flatten();
        let sum = rates.filter(|(of, _)| *of == flow).fold(0.0, |sum, (_, rate)| sum + rate);
        (self.backend.limits.service_metrics && !self.survey.nodes.is_empty()).then(|| rounded(sum))
    }
}

/// AWS's status stays `RUNNING` while a job fails, so it is replaced here.
fn application_detail(outline: &ApplicationOutline) -> String {
    let mut parts = vec![outline.status.to_lowercase().replace('_', " ")];
    if outline.is_failing {
        parts.retain(|status| status != "running");
        parts.push("failing".to_owned());
        let restarts = outline.restarts.filter(|count| *count > 0);
        parts.extend(restarts.map(|count| counted(count, "restart")));
    }
    let lag_ms = outline.lag_ms.filter(|lag_ms| *lag_ms >= 1000);
    parts.extend(lag_ms.map(|lag_ms| format!("{} s behind", lag_ms / 1000)));
    let skipped = outline.bad_records.filter(|count| *count > 0);
    parts.extend(skipped.map(|count| counted(count, "bad record")));
    parts.join(", ")
}

fn show_facts(queue: &mut Resource, signals: &mut HealthSignals, mut facts: QueueFacts) {
    facts.is_dead_letter_queue |= queue.is_dead_letter_queue.is_some();
    queue.is_dead_letter_queue = facts.is_dead_letter_queue.then_some(true);
    signals.diagnosis = verdicts(&facts).into_iter().find(|one| one.severity > Severity::Ok);
    if let Some(counts) = facts.counts {
        queue.waiting_receives = Some(facts.waiting_receives);
        queue.visible = Some(counts.visible);
        queue.in_flight = Some(counts.in_flight);
        queue.delayed = Some(counts.delayed);
        queue.oldest_time = counts.oldest_ms;
    }
}

fn rounded(rate: f64) -> f64 {
    (rate * 100.0).round() / 100.0
}
