//! The kinds of resources, and the references that keep accounts and regions out of a file.

use std::collections::BTreeMap;

use anyhow::ensure;
use api_wire::arn::Arn;
use serde_json::Value;

/// In the order of creation: a resource can depend on earlier kinds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    Queue,
    Topic,
    Stream,
    Table,
    Function,
    Bucket,
    DeliveryStream,
}

/// Each kind's section, its service, and the text before the name in its ARNs.
pub(super) const KINDS: [(Kind, &str, &str, &str); 7] = [
    (Kind::Queue, "queues", "sqs", ""),
    (Kind::Topic, "topics", "sns", ""),
    (Kind::Stream, "streams", "kinesis", "stream/"),
    (Kind::Table, "tables", "dynamodb", "table/"),
    (Kind::Function, "functions", "lambda", "function:"),
    (Kind::Bucket, "buckets", "s3", ""),
    (Kind::DeliveryStream, "delivery-streams", "firehose", "deliverystream/"),
];

impl Kind {
    pub(super) fn section(self) -> &'static str {
        KINDS[self as usize].1
    }

    pub(super) fn of(section: &str) -> Option<Kind> {
        KINDS.iter().find(|row| row.1 == section).map(|row| row.0)
    }
}

/// The settings of resources, by kind and name.
pub(super) type Resources = BTreeMap<(Kind, String), Value>;

/// The account and the region that a file is applied to, or exported from.
pub(super) struct Scope {
    pub(super) account: String,
    pub(super) region: String,
}

impl Scope {
    pub(super) fn arn(&self, kind: Kind, name: &str) -> String {
        let (_, _, service, prefix) = KINDS[kind as usize];
        let resource = format!("{prefix}{name}");
        let mut arn = Arn::new(service, &self.region, &self.account, &resource);
        if kind == Kind::Bucket {
            (arn.region, arn.account) = ("", "");
        }
        arn.to_string()
    }

    /// Replaces references and placeholders.
    pub(super) fn resolve(&self, settings: &mut Value, all: &Resources) -> anyhow::Result<()> {
        for (key, text) in strings("", settings) {
            *text = text.replace("${account}", &self.account).replace("${region}", &self.region);
            let is_bare_name =
                !text.is_empty() && !text.contains(':') && !text.starts_with("queues.");
            ensure!(
                key != "deadLetterTargetArn" || !is_bare_name,
                "{key} takes an ARN, or a reference such as \"queues.{text}\""
            );
            let reference = text.split_once('.').filter(|_| takes_arn(key) && !text.contains('@'));
            let Some((section, name)) = reference else {
                continue;
            };
            if section == "roles" {
                *text = Arn::iam(&self.region, &self.account, &format!("role/{name}")).to_string();
            } else if let Some(kind) = Kind::of(section) {
                let is_declared = all.contains_key(&(kind, name.to_owned()));
                ensure!(is_declared, "{text} is not in the file; declare it, or give an ARN");
                *text = self.arn(kind, name);
            }
        }
        Ok(())
    }

    /// Reverses [`Scope::resolve`].
    pub(super) fn make_portable(&self, all: &mut Resources) {
        let references: BTreeMap<String, String> = all
            .keys()
            .map(|(kind, name)| (self.arn(*kind, name), format!("{}.{name}", kind.section())))
            .collect();
        let Scope { account, region } = self;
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

fn takes_arn(key: &str) -> bool {
    let endings = ["Arn", "ARN", "Arns", "Resource"];
    matches!(key, "Destination" | "Endpoint" | "ParameterValue" | "Role")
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
