//! The resources and links of a scope, before any permission is applied.

use std::collections::{BTreeMap, BTreeSet};

use api_admin::{Kind, Link, LinkKind, Resource};
use api_wire::arn::Arn;
use node_core::access::PolicyTarget;
use node_core::service::Backend;

use super::health::{HealthSignals, assess_health};
use super::scope::{self, OverviewScope};

const LINKS_MAX: usize = 20_000;
/// A longer filter is cut.
const FILTER_CHARS_MAX: usize = 500;

#[derive(Default)]
pub(super) struct ResourceGraph {
    /// The scope's resources, by ARN.
    pub(super) listed: BTreeMap<String, Resource>,
    /// The other ends of links: endpoints, and resources that are missing or elsewhere.
    pub(super) unlisted: BTreeMap<String, Resource>,
    pub(super) links: Vec<Link>,
    /// By the ARN of a function or an application.
    pub(super) errors: BTreeMap<String, GuardedError>,
    pub(super) regions: BTreeSet<(Kind, String)>,
    /// The kinds of which resources or links were left out.
    pub(super) truncated: BTreeSet<Kind>,
}

/// An error's text, which can show records. It needs an action beyond listing.
pub(super) struct GuardedError {
    pub(super) text: String,
    pub(super) action: &'static str,
    pub(super) target: PolicyTarget,
}

impl ResourceGraph {
    pub(super) fn add(&mut self, kind: Kind, arn: &str, name: &str) -> &mut Resource {
        let all = if kind == Kind::Endpoint { &mut self.unlisted } else { &mut self.listed };
        all.entry(arn.to_owned()).or_insert_with(|| resource(kind, arn, name))
    }

    /// Adds a link between two ARNs, as the settings of their resources spell them.
    pub(super) fn link(&mut self, from: &str, kind: LinkKind, to: &str) -> &mut Link {
        let at = self.links.len();
        self.links.push(Link { from: from.to_owned(), to: to.to_owned(), kind, ..Link::default() });
        &mut self.links[at]
    }

    pub(super) fn kind_of(&self, arn: &str) -> Kind {
        self.get(arn).map_or(Kind::Endpoint, |found| found.kind)
    }

    /// Adds the creation time to the ARN of a video stream that is listed. Other ARNs stay.
    pub(super) fn full_arn(&self, arn: &str) -> String {
        let prefix = format!("{arn}/");
        let next = self.listed.range(prefix.clone()..).next();
        let found = next.filter(|(at, it)| it.kind == Kind::VideoStream && at.starts_with(&prefix));
        found.map_or(arn, |(whole, _)| whole).to_owned()
    }

    /// Gives each resource its trouble. Where its state is unknown, it loses its figures.
    pub(super) async fn assess_health(
        &mut self,
        mut all: BTreeMap<String, HealthSignals>,
        now_ms: u64,
    ) {
        let mut unknown = BTreeSet::new();
        for (arn, resource) in &mut self.listed {
            let signs = HealthSignals { now_ms, ..all.remove(arn).unwrap_or_default() };
            resource.trouble = assess_health(resource, &signs);
            if resource.trouble.as_ref().is_some_and(|it| it.code == "NoMajority")
                || signs.is_unknown
            {
                (resource.rate_in, resource.rate_out, resource.lag_millis) = (None, None, None);
                // The details of other kinds are settings.
                let kinds = [Kind::Alarm, Kind::ScalingGroup, Kind::Application];
                resource.detail.take_if(|_| kinds.contains(&resource.kind));
                unknown.insert(arn);
            }
            tokio::task::consume_budget().await;
        }
        for link in self.links.iter_mut().filter(|link| unknown.contains(&link.from)) {
            link.rate = None;
        }
    }

    fn get(&self, arn: &str) -> Option<&Resource> {
        self.listed.get(arn).or_else(|| self.unlisted.get(arn))
    }

    /// Gives each link a resource at both ends, and drops repeated links.
    pub(super) async fn resolve_links(&mut self, backend: &Backend, scope: &OverviewScope) {
        let mut seen = BTreeSet::new();
        for mut link in std::mem::take(&mut self.links) {
            for arn in [&mut link.from, &mut link.to] {
                if self.get(arn).is_none() {
                    let end = identify(backend, scope, arn);
                    arn.clone_from(&end.arn);
                    if !self.listed.contains_key(arn) {
                        self.unlisted.entry(end.arn.clone()).or_insert(end);
                    }
                }
                if let Some(end) = self.get(arn).filter(|end| end.missing.is_some()) {
                    link.trouble = Some(format!("{} does not exist.", end.name));
                }
            }
            let target = self.listed.get_mut(&link.to).or(self.unlisted.get_mut(&link.to));
            if let Some(queue) = target.filter(|target| target.kind == Kind::Queue)
                && link.kind == LinkKind::DeadLetter
            {
                queue.is_dead_letter_queue = Some(true);
            }
            if let Some(filter) = &mut link.filter
                && let Some((at, _)) = filter.char_indices().nth(FILTER_CHARS_MAX)
            {
                filter.replace_range(at.., "…");
            }
            let texts = [link.filter.clone(), link.trouble.clone()];
            if self.links.len() == LINKS_MAX {
                self.truncated.insert(self.kind_of(&link.from));
            } else if seen.insert((link.from.clone(), link.kind, link.to.clone(), texts)) {
                self.links.push(link);
            }
            tokio::task::consume_budget().await;
        }
    }
}

/// The resource that an ARN names. It does not reveal whether another account has it.
fn identify(backend: &Backend, scope: &OverviewScope, text: &str) -> Resource {
    let arn = Arn::parse(text);
    if let Some(Arn { resource: name, .. }) = arn.filter(|arn| arn.service == "s3") {
        // Its ARN does not say whose it is, so none counts as missing.
        return resource(Kind::Bucket, &scope::bucket_arn(&scope.region, name), name);
    }
    let key = arn.and_then(scope::key_of);
    let Some(((kind, arn), key)) = key.as_ref().and_then(scope::describe).zip(key) else {
        return resource(Kind::Endpoint, text, text);
    };
    let mut found = resource(kind, &arn, &key.name);
    if key.account != scope.account {
        found.detail = Some(format!("in account {}", key.account));
    } else if key.region != scope.region {
        found.detail = Some(format!("in {}", key.region));
    } else if backend.catalog.read(|catalog| catalog.resource(&key).is_none()) {
        found.missing = Some(true);
    }
    found
}

fn resource(kind: Kind, arn: &str, name: &str) -> Resource {
    Resource { arn: arn.to_owned(), kind, name: name.to_owned(), ..Resource::default() }
}
