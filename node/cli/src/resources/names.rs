//! The kinds of resources, and the references that keep accounts and regions out of a file.

use std::collections::BTreeMap;

use anyhow::ensure;
use api_wire::arn::Arn;
use node_client::text;
use serde_json::Value;

use super::schema::items;

/// In the order of creation: a resource can depend on earlier kinds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum DeclaredKind {
    Queue,
    Topic,
    Stream,
    VideoStream,
    Table,
    Function,
    Bucket,
    DeliveryStream,
    Application,
    ScalingGroup,
    Alarm,
}

/// Each kind's section, its service, and the text before the name in its ARNs.
pub(super) const KINDS: [(DeclaredKind, &str, &str, &str); 11] = [
    (DeclaredKind::Queue, "queues", "sqs", ""),
    (DeclaredKind::Topic, "topics", "sns", ""),
    (DeclaredKind::Stream, "streams", "kinesis", "stream/"),
    (DeclaredKind::VideoStream, "video-streams", "kinesisvideo", "stream/"),
    (DeclaredKind::Table, "tables", "dynamodb", "table/"),
    (DeclaredKind::Function, "functions", "lambda", "function:"),
    (DeclaredKind::Bucket, "buckets", "s3", ""),
    (DeclaredKind::DeliveryStream, "delivery-streams", "firehose", "deliverystream/"),
    (DeclaredKind::Application, "applications", "kinesisanalytics", "application/"),
    (DeclaredKind::ScalingGroup, "scaling-groups", "autoscaling", ""),
    (DeclaredKind::Alarm, "alarms", "cloudwatch", "alarm:"),
];

const POLICY_PREFIX: &str = "scaling-groups.";

impl DeclaredKind {
    pub(super) fn section(self) -> &'static str {
        KINDS[self as usize].1
    }

    pub(super) fn of(section: &str) -> Option<DeclaredKind> {
        KINDS.iter().find(|row| row.1 == section).map(|row| row.0)
    }
}

/// The settings of resources, by kind and name.
pub(super) type DeclaredResources = BTreeMap<(DeclaredKind, String), Value>;

/// The account and the region that a file is applied to, or exported from.
pub(super) struct ApplyScope {
    pub(super) account: String,
    pub(super) region: String,
    /// The ARNs of the scaling policies that have been read, by their references.
    pub(super) policies: BTreeMap<String, String>,
}

impl ApplyScope {
    pub(super) fn arn(&self, kind: DeclaredKind, name: &str) -> String {
        let (_, _, service, prefix) = KINDS[kind as usize];
        let resource = format!("{prefix}{name}");
        let mut arn = Arn::new(service, &self.region, &self.account, &resource);
        if kind == DeclaredKind::Bucket {
            (arn.region, arn.account) = ("", "");
        }
        arn.to_string()
    }

    /// Notes the policies in a description. Their ARNs have ids, so no name gives them.
    pub(super) fn learn(&mut self, name: &str, found: &Value) {
        for policy in items(&found["Policies"]) {
            let reference = format!("{POLICY_PREFIX}{name}:{}", text(&policy["PolicyName"]));
            self.policies.insert(reference, text(&policy["PolicyARN"]).to_owned());
        }
    }

    /// Replaces references and placeholders. A reference to a policy stays until the policy exists.
    pub(super) fn resolve(
        &self,
        settings: &mut Value,
        all: &DeclaredResources,
    ) -> anyhow::Result<()> {
        for (key, text) in strings("", settings) {
            *text = text.replace("${account}", &self.account).replace("${region}", &self.region);
            let is_bare_name =
                !text.is_empty() && !text.contains(':') && !text.starts_with("queues.");
            ensure!(
                key != "deadLetterTargetArn" || !is_bare_name,
                "{key} takes an ARN, or a reference such as \"queues.{text}\""
            );
            if let Some((group, name)) = policy_of(text).filter(|_| takes_arn(key)) {
                let group = all.get(&(DeclaredKind::ScalingGroup, group.to_owned()));
                let mut policies = group.into_iter().flat_map(|group| items(&group["Policies"]));
                let is_declared = policies.any(|policy| policy["PolicyName"] == name);
                ensure!(is_declared, "{text} is not in the file; declare it, or give an ARN");
                *text = self.policies.get(text).unwrap_or(text).clone();
                continue;
            }
            let reference = text.split_once('.').filter(|_| takes_arn(key) && !text.contains('@'));
            let Some((section, name)) = reference else {
                continue;
            };
            if section == "roles" {
                *text = Arn::iam(&self.region, &self.account, &format!("role/{name}")).to_string();
            } else if let Some(kind) = DeclaredKind::of(section) {
                ensure!(
                    !matches!(kind, DeclaredKind::VideoStream | DeclaredKind::ScalingGroup),
                    "{text} has no fixed ARN; for a policy, write {POLICY_PREFIX}GROUP:POLICY"
                );
                let is_declared = all.contains_key(&(kind, name.to_owned()));
                ensure!(is_declared, "{text} is not in the file; declare it, or give an ARN");
                *text = self.arn(kind, name);
            }
        }
        Ok(())
    }

    /// Reverses [`ApplyScope::resolve`].
    pub(super) fn make_portable(&self, all: &mut DeclaredResources) {
        let references: BTreeMap<String, String> = all
            .keys()
            .map(|(kind, name)| (self.arn(*kind, name), format!("{}.{name}", kind.section())))
            .chain(self.policies.iter().map(|(reference, arn)| (arn.clone(), reference.clone())))
            .collect();
        let ApplyScope { account, region, .. } = self;
        let roles = Arn::iam(region, account, "role/").to_string();
        for (key, text) in all.values_mut().flat_map(|settings| strings("", settings)) {
            let role = text.strip_prefix(&roles).filter(|name| !name.contains('@'));
            let role = role.map(|name| format!("roles.{name}"));
            *text = match references.get(text).cloned().or(role) {
                Some(reference) if takes_arn(key) => reference,
                _ if text == account => "${account}".to_owned(),
                _ => text
                    .replace(&format!(":{region}:{account}:"), ":${region}:${account}:")
                    .replace(&format!(":{account}:"), ":${account}:"),
            };
        }
    }
}

/// The group and the policy in a reference to a policy. Their names have no colon.
pub(super) fn policy_of(reference: &str) -> Option<(&str, &str)> {
    reference.strip_prefix(POLICY_PREFIX)?.split_once(':')
}

fn takes_arn(key: &str) -> bool {
    let endings = ["Arn", "ARN", "Arns", "Resource", "Actions", "Role"];
    matches!(key, "Destination" | "Endpoint" | "ParameterValue")
        || endings.iter().any(|ending| key.ends_with(ending))
}

/// Each string with its key. Tags and filters are an application's data, and are skipped.
fn strings<'a>(key: &'a str, value: &'a mut Value) -> Vec<(&'a str, &'a mut String)> {
    match value {
        _ if matches!(key, "Tags" | "FilterPolicy" | "FilterCriteria") => Vec::new(),
        Value::String(text) => vec![(key, text)],
        Value::Array(items) => items.iter_mut().flat_map(|item| strings(key, item)).collect(),
        Value::Object(all) => all.iter_mut().flat_map(|(key, item)| strings(key, item)).collect(),
        _ => Vec::new(),
    }
}
