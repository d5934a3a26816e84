//! `GetOverview`. One graph is built for an account and a region. Each caller sees a part of it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Weak};
use std::time::Duration;

use api_admin::{Kind, Link, LinkKind, Overview, OverviewInput, Resource};
use api_wire::error::ApiError;
use node_core::access::{AccessMode, ConditionKeys, PolicyTarget};
use node_core::service::Backend;
use parking_lot::Mutex;
use tokio::sync::OnceCell;

use crate::Context;

mod alarms;
mod graph;
mod health;
mod kinds;
mod scope;
mod survey;

use graph::ResourceGraph;
use scope::OverviewScope;
pub(crate) use survey::{ReportQueues, SurveyScope};

/// After this time, the local catalog is shown as it is.
const CATALOG_WAIT: Duration = Duration::from_millis(500);

/// The action that shows each kind. An endpoint is shown with the link that leads to it.
const LIST_ACTIONS: [(Kind, &str); 11] = [
    (Kind::Bucket, "s3:ListAllMyBuckets"),
    (Kind::Topic, "sns:ListTopics"),
    (Kind::Queue, "sqs:ListQueues"),
    (Kind::Stream, "kinesis:ListStreams"),
    (Kind::Function, "lambda:ListFunctions"),
    (Kind::Application, "kinesisanalytics:ListApplications"),
    (Kind::DeliveryStream, "firehose:ListDeliveryStreams"),
    (Kind::ScalingGroup, "autoscaling:DescribeAutoScalingGroups"),
    (Kind::VideoStream, "kinesisvideo:ListStreams"),
    (Kind::Consumer, "kinesis:ListStreamConsumers"),
    (Kind::Alarm, "cloudwatch:DescribeAlarms"),
];

pub(crate) async fn get_overview(
    context: &Context<'_>,
    input: OverviewInput,
) -> Result<Overview, ApiError> {
    let scope = OverviewScope {
        account: context.call.caller.account.to_string(),
        region: context.call.caller.region.to_string(),
    };
    let graph = context.service.viewers.graph(context.backend, scope).await;

    let listable = LIST_ACTIONS.iter().filter(|(_, action)| is_allowed(context, action));
    let allowed: BTreeSet<Kind> = listable.map(|(kind, _)| *kind).chain([Kind::Endpoint]).collect();
    let is_wanted = |kind: &Kind| {
        allowed.contains(kind) && input.kinds.as_ref().is_none_or(|kinds| kinds.contains(kind))
    };
    let [subscriptions, mappings] = ["sns:ListSubscriptions", "lambda:ListEventSourceMappings"]
        .map(|action| is_allowed(context, action));
    let links = graph.links.iter().filter(|link| {
        let ends = [&link.from, &link.to].map(|arn| graph.kind_of(arn));
        (link.kind != LinkKind::Subscription || subscriptions)
            && (link.kind != LinkKind::Trigger || mappings)
            && ends.iter().all(|kind| allowed.contains(kind))
            && ends.iter().any(is_wanted)
    });
    let links: Vec<Link> = links.cloned().collect();
    let ends: BTreeSet<&String> = links.iter().flat_map(|link| [&link.from, &link.to]).collect();
    let linked = ends.into_iter().filter_map(|arn| graph.unlisted.get(arn));
    let resources = graph.listed.values().chain(linked).filter(|one| is_wanted(&one.kind));
    let regions = graph.regions.iter().filter(|(kind, _)| allowed.contains(kind));
    let regions: BTreeSet<&String> = regions.map(|(_, region)| region).collect();
    let now = context.backend.env.clock.stamp();
    Ok(Overview {
        time: now.unwrap_or_else(|| context.backend.catalog.time()).0,
        resources: resources
            .map(|one| redact_by_permission(context, &graph, one.clone()))
            .collect(),
        links,
        regions: regions.into_iter().cloned().collect(),
        truncated: graph.truncated.iter().any(is_wanted),
    })
}

/// Dashboards and errors can show records, so listing is not enough for them.
fn redact_by_permission(
    context: &Context<'_>,
    graph: &ResourceGraph,
    mut resource: Resource,
) -> Resource {
    resource.dashboard.take_if(|_| {
        let target = PolicyTarget::named(resource.arn.clone());
        !is_allowed_on(context, "kinesisanalytics:CreateApplicationPresignedUrl", &target)
    });
    if let Some((error, problem)) = graph.errors.get(&resource.arn).zip(resource.trouble.as_mut())
        && is_allowed_on(context, error.action, &error.target)
    {
        match problem.code.as_str() {
            "Failing" => problem.summary.clone_from(&error.text),
            "FunctionErrors" => problem.summary += &format!(" {}", error.text),
            _ => {}
        }
    }
    resource
}

fn is_allowed(context: &Context<'_>, action: &str) -> bool {
    let region = context.call.caller.region.as_str();
    let buckets = action.starts_with("s3:").then(|| scope::bucket_arn(region, "*"));
    is_allowed_on(context, action, &buckets.map_or_else(PolicyTarget::any, PolicyTarget::named))
}

/// A denial only hides something, so it is not recorded.
fn is_allowed_on(context: &Context<'_>, action: &str, target: &PolicyTarget) -> bool {
    let access = &context.backend.access;
    access.mode() != AccessMode::Enforce
        || access.denial(&context.requester, action, target, &ConditionKeys::default()).is_none()
}

/// The calls in progress, by their scope. No graph outlives its calls.
#[derive(Default)]
pub(crate) struct OverviewCalls(Mutex<BTreeMap<OverviewScope, Weak<Rounds<Arc<ResourceGraph>>>>>);

impl OverviewCalls {
    async fn graph(&self, backend: &Backend, scope: OverviewScope) -> Arc<ResourceGraph> {
        let rounds = {
            let mut all = self.0.lock();
            all.retain(|_, rounds| rounds.strong_count() > 0);
            let rounds = all.get(&scope).and_then(Weak::upgrade).unwrap_or_default();
            all.insert(scope.clone(), Arc::downgrade(&rounds));
            rounds
        };
        let build = async {
            let _ = backend.catalog.catch_up(CATALOG_WAIT).await;
            Arc::new(kinds::build(backend, scope).await)
        };
        rounds.share(build).await
    }
}

/// Runs one round of work at a time. All calls that arrive meanwhile share the next round, so no
/// result is older than its call.
#[derive(Default)]
struct Rounds<T> {
    next: Mutex<Arc<OnceCell<T>>>,
    running: tokio::sync::Mutex<()>,
}

impl<T: Clone> Rounds<T> {
    async fn share(&self, work: impl Future<Output = T>) -> T {
        let round = self.next.lock().clone();
        let result = round.get_or_init(|| async {
            let _running = self.running.lock().await;
            *self.next.lock() = Arc::default();
            work.await
        });
        result.await.clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn calls_that_arrive_during_a_round_share_the_next() {
        let rounds = Rounds::default();
        let call = |number: u32| {
            rounds.share(async move {
                tokio::task::yield_now().await;
                number
            })
        };
        assert_eq!(futures::future::join_all([1, 2, 3, 4].map(call)).await, [1, 2, 2, 2]);
        assert_eq!(call(5).await, 5);
    }
}
