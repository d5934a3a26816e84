//! `InspectTopic`. The newest replica lists the subscriptions, and then each node adds its counts.

use std::sync::Arc;

use api_admin::{PageOfResource, Subscription, Topic};
use api_sns::subscription_arn::SubscriptionId;
use api_sns::subscription_attributes::SubscriptionSettings;
use api_wire::arn::Arn;
use api_wire::error::{ApiError, service_unavailable};
use node_core::routing::catalog::ResourceView;
use node_core::routing::router::NodeQuestion;
use node_core::service::Backend;
use node_sns::{Sns, SubscriptionCounts};
use prost::Message;
use raft::command::catalog::{ResourceKey, ResourceType};
use raft::command::topic::TopicSubscription as Stored;
use raft::machine::tables::SUBSCRIPTIONS;
use raft::types::GroupId;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use crate::matcher::foreign_token;
use crate::{AdminService, Context, parked, resources};

/// The most subscriptions on a page. It also ends with the one that reaches the bytes.
const PAGE_MAX: usize = 100;
const PAGE_BYTES_MAX: usize = 256 << 10;
/// A node lists no further topic once its answer has this size.
const ANSWER_BYTES_MAX: usize = 2 << 20;

type TopicView = Arc<ResourceView<node_sns::TopicResource>>;

/// A page of a topic's subscriptions, in the order of their ids.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct SubscriptionListing {
    pub(crate) subscriptions: Vec<Subscription>,
    pub(crate) next_token: Option<String>,
    /// The entries that its replica had applied.
    applied: u64,
    bytes: usize,
}

pub(crate) async fn inspect_topic(
    context: &Context<'_>,
    input: PageOfResource,
) -> Result<Topic, ApiError> {
    let topic = resources::topic(context, &input.arn).await?;
    let listing = page(context.backend, topic.clone(), input.next_token).await?;
    Ok(Topic {
        has_archive: topic.settings.archive_ms.is_some(),
        attributes: topic.record.attributes.clone(),
        subscriptions: listing.subscriptions,
        next_token: listing.next_token,
    })
}

/// The first page of each topic. `None` for one whose replicas did not answer.
pub(crate) async fn subscriptions(
    backend: &Backend,
    topics: &[TopicView],
) -> Vec<Option<SubscriptionListing>> {
    gather(backend, topics, None).await
}

pub(super) async fn page(
    backend: &Backend,
    topic: TopicView,
    token: Option<String>,
) -> Result<SubscriptionListing, ApiError> {
    let after = token.map(|token| SubscriptionId::parse(&token).ok_or_else(foreign_token));
    let mut listings = gather(backend, &[topic], after.transpose()?).await;
    listings.pop().flatten().ok_or_else(service_unavailable)
}

/// The token of the page after a subscription: its id.
pub(super) fn token_after(arn: &str) -> String {
    arn.rsplit(':').next().unwrap_or_default().to_owned()
}

async fn gather(
    backend: &Backend,
    topics: &[TopicView],
    after: Option<SubscriptionId>,
) -> Vec<Option<SubscriptionListing>> {
    let groups: Vec<u64> = topics.iter().map(|topic| topic.partition(0).group.0).collect();
    let question = ListSubscriptions { groups, after: after.map(|id| id.0) };
    let mut answers = backend.router.ask_all(&question).await;
    let newest = (0..topics.len()).map(|at| {
        let listings = answers.values_mut().filter_map(|answer| answer.get_mut(at)?.take());
        listings.max_by_key(|listing| listing.applied)
    });
    let mut listings: Vec<_> = newest.collect();
    let ids = listings.iter().zip(question.groups).filter_map(|(listing, group)| {
        Some((
            group,
            listing.as_ref()?.subscriptions.iter().map(|one| token_after(&one.arn)).collect(),
        ))
    });
    let question = CountDeliveries(ids.collect());
    // Only nodes that answered are asked, so a dead one delays the call once.
    let requests = answers.keys().map(|node| backend.router.ask(*node, &question));
    let counts = futures::future::join_all(requests).await;
    let all = listings.iter_mut().flatten().flat_map(|listing| &mut listing.subscriptions);
    for (at, subscription) in all.enumerate() {
        add(subscription, counts.iter().flatten().filter_map(|counts| counts.get(at)).collect());
    }
    listings
}

fn add(subscription: &mut Subscription, nodes: Vec<&Counted>) {
    let mut counts: Vec<_> = nodes.iter().filter_map(|node| node.0.as_ref()).collect();
    counts.sort_by_key(|counts| counts.idle.unwrap_or(std::time::Duration::MAX));
    subscription.delivered = counts.iter().map(|counts| counts.delivered).sum();
    subscription.filtered = counts.iter().map(|counts| counts.filtered).sum();
    subscription.failed = counts.iter().map(|counts| counts.failed).sum();
    subscription.rate = Some(counts.iter().fold(0.0, |sum, counts| sum + counts.rate));
    subscription.last_error = counts.iter().find_map(|counts| counts.last_error.clone());
    if subscription.trouble.is_none() && counts.first().is_some_and(|latest| latest.is_failing) {
        let error = subscription.last_error.as_ref();
        subscription.trouble = error.map(|error| format!("The last delivery failed: {error}."));
    }
    if !matches!(&*subscription.protocol, "sqs" | "firehose") {
        let queued = nodes.iter().filter_map(|node| node.1).max();
        subscription.pending = subscription.pending.zip(queued).map(|(log, queue)| log + queue);
    }
}

/// Asks a node for a page of each topic that it has a replica of.
#[derive(Serialize, Deserialize)]
pub(crate) struct ListSubscriptions {
    groups: Vec<u64>,
    after: Option<[u8; 16]>,
}

impl NodeQuestion for ListSubscriptions {
    const NAME: &'static str = "list-subscriptions";
    type Answerer = AdminService;
    type Answer = Vec<Option<SubscriptionListing>>;

    async fn answer(self, admin: &AdminService) -> Option<Self::Answer> {
        let (deadline, mut listings, mut bytes) =
            (Instant::now() + parked::DISK_WAIT, Vec::new(), 0);
        for group in &self.groups {
            let listing = self.list(admin, GroupId(*group), deadline).await;
            bytes += listing.as_ref().map_or(0, |listing| listing.bytes);
            listings.push(listing);
            if bytes >= ANSWER_BYTES_MAX {
                break;
            }
            tokio::task::consume_budget().await;
        }
        Some(listings)
    }
}

impl ListSubscriptions {
    async fn list(
        &self,
        admin: &AdminService,
        id: GroupId,
        deadline: Instant,
    ) -> Option<SubscriptionListing> {
        let key = key_of(&admin.backend, id)?;
        let (applied, mut all): (u64, Vec<(Arc<Stored>, u64)>) = match admin.backend.groups.get(id)
        {
            Some(group) => {
                let applied = *group.replica().applied().borrow();
                group.replica().read(|machine| {
                    let topic = machine.as_topic()?;
                    let all = topic.subscriptions().map(|one| (one.clone(), topic.backlog_of(one)));
                    Some((applied, all.collect()))
                })?
            }
            None => {
                let (applied, rows) = parked::rows(admin, id, SUBSCRIPTIONS, deadline).await?;
                let all = rows.iter().filter_map(|row| Stored::decode(row.clone()).ok());
                (applied, all.map(|one| (Arc::new(one), 0)).collect())
            }
        };
        all.retain(|(one, _)| !one.ended && self.after.is_none_or(|after| one.id[..] > after[..]));
        all.sort_unstable_by(|a, b| a.0.id.cmp(&b.0.id));
        let arn = Arn::new("sns", &key.region, &key.account, &key.name).to_string();
        let mut listing = SubscriptionListing { applied, ..SubscriptionListing::default() };
        for (stored, backlog) in all {
            if listing.subscriptions.len() >= PAGE_MAX || listing.bytes >= PAGE_BYTES_MAX {
                listing.next_token =
                    listing.subscriptions.last().map(|last| token_after(&last.arn));
                break;
            }
            listing.bytes += stored.encoded_len() + arn.len();
            listing.subscriptions.push(to_output(&admin.backend, &arn, &stored, backlog));
        }
        Some(listing)
    }
}

/// Asks a node about subscriptions, by their topic's group and their ids.
#[derive(Serialize, Deserialize)]
pub(crate) struct CountDeliveries(Vec<(u64, Vec<String>)>);

/// A subscription's counts on one node, and its messages in the topic's delivery queue.
type Counted = (Option<SubscriptionCounts>, Option<u64>);

impl NodeQuestion for CountDeliveries {
    const NAME: &'static str = "count-deliveries";
    type Answerer = AdminService;
    type Answer = Vec<Counted>;

    async fn answer(self, admin: &AdminService) -> Option<Vec<Counted>> {
        let backend = &admin.backend;
        backend.with_service(|sns: &Sns| {
            let counted = self.0.iter().flat_map(|(topic, ids)| {
                let key = key_of(backend, GroupId(*topic))
                    .unwrap_or_default()
                    .with_type(ResourceType::Deliveries);
                let queue = backend.catalog.read(|c| c.resource(&key)?.partitions.first().copied());
                ids.iter().map(move |id| {
                    let counts = SubscriptionId::parse(id).and_then(|id| sns.counts_of(id));
                    (counts, queue.and_then(|queue| queued(backend, GroupId(queue), id)))
                })
            });
            counted.collect()
        })
    }
}

fn queued(backend: &Backend, queue: GroupId, id: &str) -> Option<u64> {
    match backend.groups.get(queue).filter(|group| group.leadership().leads) {
        Some(group) => group.replica().read(|machine| machine.as_queue()?.tenant_count(id)),
        None => (backend.groups.parked_messages(queue)?.count == 0).then_some(0),
    }
}

fn key_of(backend: &Backend, group: GroupId) -> Option<ResourceKey> {
    backend.catalog.read(|c| c.group(group)?.resource.clone())
}

fn to_output(backend: &Backend, topic_arn: &str, stored: &Stored, backlog: u64) -> Subscription {
    let settings = SubscriptionSettings::of(&stored.attributes);
    let id = SubscriptionId(stored.id[..].try_into().unwrap_or_default());
    Subscription {
        arn: format!("{topic_arn}:{id}"),
        protocol: stored.protocol.clone(),
        endpoint: without_secrets(&stored.endpoint),
        filter_scope: settings.filter.as_ref().map(|(_, scope)| scope.to_string()),
        filter: settings.filter.map(|(text, _)| text),
        dead_letter_arn: settings.dead_letters.map(|queue| queue.to_string()),
        pending: (!stored.is_pending()).then_some(backlog),
        trouble: node_sns::undeliverable_reason(backend, topic_arn, stored).map(str::to_owned),
        ..Subscription::default()
    }
}

/// Keeps only a URL's scheme, host and port. Many webhooks have their secret in the path.
pub(crate) fn without_secrets(endpoint: &str) -> String {
    let Some((scheme, rest)) = endpoint.split_once("://") else {
        return endpoint.to_owned();
    };
    let (authority, tail) = rest.split_once(['/', '?', '#']).unwrap_or((rest, ""));
    let host = authority.rsplit('@').next().unwrap_or_default();
    format!("{scheme}://{host}{}", if tail.is_empty() { "" } else { "/****" })
}
