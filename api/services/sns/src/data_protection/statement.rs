//! A statement of a policy: which data, of whom, and what happens to it.

use std::collections::BTreeSet;

use serde_json::Value;

use super::Rejected;
use super::operation::{AuditRule, Operation};
use super::principal::Principals;

type Object = serde_json::Map<String, Value>;

/// The direction of messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Direction {
    /// From publishers to the topic.
    Inbound,
    /// From the topic to subscribers.
    Outbound,
}

/// A statement of a policy.
#[derive(Debug)]
pub(super) struct Statement {
    pub(super) direction: Direction,
    principals: Principals,
    /// The identifiers to search for, as indexes into the policy's finders.
    pub(super) identifiers: Vec<usize>,
    pub(super) operation: Operation,
}

/// The members of a policy's statements, with their direction.
pub(super) fn statements(document: &Object) -> Rejected<Vec<(Direction, &Object)>> {
    let statements = document.get("Statement").and_then(Value::as_array);
    let statements = statements.filter(|statements| !statements.is_empty());
    let statements = statements.ok_or("Policy must have a Statement")?;
    let directed = statements.iter().map(|statement| {
        let direction = match statement.get("DataDirection").and_then(Value::as_str) {
            Some("Inbound") => Direction::Inbound,
            Some("Outbound") => Direction::Outbound,
            _ => return None,
        };
        Some((direction, statement.as_object()?))
    });
    let directed: Option<Vec<_>> = directed.collect();
    let reason = "Statement DataDirection must be either Inbound or Outbound";
    Ok(directed.ok_or(reason)?)
}

impl Statement {
    /// `find` returns the index of an identifier's finder.
    pub(super) fn read(
        direction: Direction,
        members: &Object,
        find: &mut impl FnMut(&str) -> Rejected<usize>,
    ) -> Rejected<Statement> {
        if members.get("Sid").is_some_and(|sid| !sid.is_string()) {
            return Err("Statement Sid must be a string".to_owned());
        }
        let identifiers = strings(members.get("DataIdentifier"));
        let identifiers =
            identifiers.ok_or("Statement DataIdentifier must be a list of strings")?;
        let identifiers: Rejected<Vec<usize>> = identifiers.into_iter().map(find).collect();
        // A repeated identifier would be searched for again.
        let mut seen = BTreeSet::new();
        let unique = |all: Vec<usize>| all.into_iter().filter(|one| seen.insert(*one)).collect();
        let identifiers: Rejected<Vec<usize>> = identifiers.map(unique);
        let operation = Operation::read(members.get("Operation"))?;
        if direction == Direction::Outbound && matches!(operation, Operation::Audit(_)) {
            return Err("Audit is supported for Inbound statements only".to_owned());
        }
        Ok(Statement {
            direction,
            principals: Principals::read(members.get("Principal"))?,
            identifiers: identifiers?,
            operation,
        })
    }

    /// Whether the statement applies to this direction and account.
    pub(super) fn is_for(&self, direction: Direction, account: &str) -> bool {
        self.direction == direction && self.principals.have(account)
    }

    /// Its audit rule, if any.
    pub(super) fn audit(&self) -> Option<&AuditRule> {
        match &self.operation {
            Operation::Audit(rule) => Some(rule),
            Operation::Deidentify(_) | Operation::Deny => None,
        }
    }
}

/// A list of strings that is not empty.
pub(super) fn strings(value: Option<&Value>) -> Option<Vec<&str>> {
    let strings: Option<Vec<&str>> = value?.as_array()?.iter().map(Value::as_str).collect();
    strings.filter(|strings| !strings.is_empty())
}
