//! Adds statements to a policy and removes them. Everything else stays as it is, byte for byte.
//!
//! The catalog edits queues' policies in replicated commands. A change of this output therefore
//! needs a new feature level, and it must not depend on how a build of `serde_json` orders members.

use std::collections::BTreeMap;

use api_arn::Arn;
use serde::Serialize;
use serde_json::value::{RawValue, to_raw_value};

use crate::document::DEFAULT_VERSION;

const STATEMENT: &str = "Statement";

/// A policy that is being edited. The default has no members.
#[derive(Debug, Default)]
pub struct PolicyEditor {
    /// All members but the statements.
    members: BTreeMap<String, Box<RawValue>>,
    statements: Vec<Box<RawValue>>,
}

/// The arguments of `AddPermission`: accounts may perform actions on a resource.
#[derive(Debug)]
pub struct PermissionGrant<'a> {
    /// The statement's `Sid`.
    pub label: &'a str,
    /// The partition in the accounts' ARNs.
    pub partition: &'a str,
    /// Account ids.
    pub accounts: Vec<&'a str>,
    /// The prefix of the actions, such as `SQS`.
    pub service: &'a str,
    /// Names of operations, or `*`.
    pub actions: &'a [String],
    /// The resource's ARN.
    pub resource: &'a str,
}

impl PolicyEditor {
    /// Returns `None` unless `json` is an object. A single statement needs no list around it.
    pub fn parse(json: &str) -> Option<PolicyEditor> {
        let mut members: BTreeMap<String, Box<RawValue>> = serde_json::from_str(json).ok()?;
        let statements = match members.remove(STATEMENT) {
            Some(one) if one.get().starts_with('{') => vec![one],
            Some(list) => serde_json::from_str(list.get()).ok()?,
            None => Vec::new(),
        };
        Some(PolicyEditor { members, statements })
    }

    /// Sets `Version` and `Id` where they are missing.
    pub fn with_defaults(mut self, id: &str) -> PolicyEditor {
        for (name, value) in [("Version", DEFAULT_VERSION), ("Id", id)] {
            self.members.entry(name.to_owned()).or_insert_with(|| raw(&value));
        }
        self
    }

    /// The number of statements.
    pub fn statement_count(&self) -> usize {
        self.statements.len()
    }

    /// Whether a statement has this label.
    pub fn has(&self, label: &str) -> bool {
        self.statements.iter().any(|statement| has_label(statement, label))
    }

    /// Appends a statement that allows what the permission says.
    pub fn add(&mut self, permission: &PermissionGrant<'_>) {
        let PermissionGrant { partition, service, .. } = *permission;
        let root = |id| Arn { partition, ..Arn::iam("", id, "root") }.to_string();
        let roots = permission.accounts.iter().copied().map(root);
        let actions = permission.actions.iter().map(|action| format!("{service}:{action}"));
        self.statements.push(raw(&BTreeMap::from([
            ("Action", one_or_list(actions.collect())),
            ("Effect", raw(&"Allow")),
            ("Principal", raw(&BTreeMap::from([("AWS", one_or_list(roots.collect()))]))),
            ("Resource", raw(&permission.resource)),
            ("Sid", raw(&permission.label)),
        ])));
    }

    /// Removes the statements with this label.
    pub fn remove(&mut self, label: &str) {
        self.statements.retain(|statement| !has_label(statement, label));
    }

    /// The document, with its top-level members sorted.
    pub fn into_json(mut self) -> String {
        self.members.insert(STATEMENT.to_owned(), raw(&self.statements));
        raw(&self.members).get().to_owned()
    }
}

fn has_label(statement: &RawValue, label: &str) -> bool {
    let members: Option<BTreeMap<String, &RawValue>> = serde_json::from_str(statement.get()).ok();
    let sid =
        members.and_then(|members| serde_json::from_str::<String>(members.get("Sid")?.get()).ok());
    sid.as_deref() == Some(label)
}

/// AWS writes a list of one without brackets.
fn one_or_list(items: Vec<String>) -> Box<RawValue> {
    match items.as_slice() {
        [one] => raw(one),
        list => raw(&list),
    }
}

fn raw(value: &impl Serialize) -> Box<RawValue> {
    to_raw_value(value).expect("strings, and lists and maps of them, are JSON")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn other_statements_stay_as_they_are() {
        let mut policy =
            PolicyEditor::parse(r#"{"Statement":{"Z":1.0e0,"Sid":"a"},"Id":"i"}"#).unwrap();
        policy.add(&PermissionGrant {
            label: "b",
            partition: "aws-cn",
            accounts: vec!["1"],
            service: "SQS",
            actions: &["A".into(), "B".into()],
            resource: "r",
        });
        policy.remove("c");
        assert!(policy.has("a") && policy.has("b") && !policy.has("c"));
        assert_eq!(
            policy.with_defaults("unused").into_json(),
            concat!(
                r#"{"Id":"i","Statement":[{"Z":1.0e0,"Sid":"a"},{"Action":["SQS:A","SQS:B"],"#,
                r#""Effect":"Allow","Principal":{"AWS":"arn:aws-cn:iam::1:root"},"Resource":"r","#,
                r#""Sid":"b"}],"Version":"2008-10-17"}"#
            )
        );
    }
}
