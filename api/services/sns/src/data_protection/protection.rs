//! A compiled data protection policy.

use std::ops::Range;
use std::sync::Arc;

use serde_json::Value;

use super::custom::CustomIdentifiers;
use super::deidentify::{self, Method};
use super::finder::{Finder, MATCHES_MAX};
use super::operation::Operation;
use super::statement::{Direction, Statement, statements};
use super::{Rejected, identifiers};

/// The only version of the policy language.
const VERSION: &str = "2021-06-01";

type Object = serde_json::Map<String, Value>;

/// A compiled data protection policy.
#[derive(Debug)]
pub struct Protection {
    pub(super) statements: Vec<Statement>,
    /// The distinct finders that the statements use.
    pub(super) finders: Vec<Arc<Finder>>,
}

/// The statements that apply to a publisher or a subscriber.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Rules(Vec<usize>);

/// The result of applying rules to a string.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// It passes unchanged.
    Unchanged,
    /// It is replaced by this UTF-8 string.
    Changed(Vec<u8>),
    /// It is blocked.
    Denied,
}

impl Protection {
    pub(super) fn read(document: &Object) -> Rejected<Protection> {
        // AWS was seen to name a wrong direction before anything else.
        let statements = statements(document)?;
        let text = |name: &str| document.get(name).and_then(Value::as_str);
        if text("Name").is_none_or(str::is_empty) {
            return Err("Policy must have a Name".to_owned());
        }
        if document.get("Description").is_some_and(|text| !text.is_string()) {
            return Err("Policy Description must be a string".to_owned());
        }
        if text("Version") != Some(VERSION) {
            return Err(format!("Policy Version must be {VERSION}"));
        }
        let custom = CustomIdentifiers::read(document.get("Configuration"))?;
        let mut finders: Vec<Arc<Finder>> = Vec::new();
        let mut find = |identifier: &str| {
            let found = match custom.find(identifier) {
                Some(finder) => finder,
                None => identifiers::managed(identifier)?,
            };
            let known = finders.iter().position(|known| Arc::ptr_eq(known, &found));
            Ok(known.unwrap_or_else(|| {
                finders.push(found);
                finders.len() - 1
            }))
        };
        let statements = statements.into_iter();
        let statements: Rejected<Vec<Statement>> = statements
            .map(|(direction, members)| Statement::read(direction, members, &mut find))
            .collect();
        let statements = statements?;
        if statements.iter().filter(|one| one.audit().is_some()).count() > 1 {
            return Err("Policy must not have more than one Audit statement".to_owned());
        }
        Ok(Protection { statements, finders })
    }

    /// The rules for messages that an account publishes.
    pub fn for_publisher(&self, account: &str) -> Option<Rules> {
        self.rules(Direction::Inbound, account)
    }

    /// The rules for deliveries to an account's subscriptions.
    pub fn for_subscriber(&self, account: &str) -> Option<Rules> {
        self.rules(Direction::Outbound, account)
    }

    /// Whether the policy inspects deliveries.
    pub fn has_outbound(&self) -> bool {
        let mut statements = self.statements.iter();
        statements.any(|one| one.direction == Direction::Outbound)
    }

    /// The cost of searching a string of this many bytes. A cost of 250,000 takes about 1 ms.
    pub fn cost(&self, bytes: usize) -> usize {
        let costs = self.finders.iter().map(|finder| finder.cost);
        bytes.saturating_mul(costs.sum())
    }

    /// Excludes audits, because they change nothing.
    fn rules(&self, direction: Direction, account: &str) -> Option<Rules> {
        let holds = |one: &Statement| one.audit().is_none() && one.is_for(direction, account);
        let statements = self.statements.iter().enumerate();
        let rules = statements.filter(|(_, one)| holds(one)).map(|(number, _)| number);
        let rules: Vec<usize> = rules.collect();
        (!rules.is_empty()).then_some(Rules(rules))
    }

    /// Applies the rules to a string. Every statement sees the original, so none can hide data from
    /// another. A string that ends up empty is denied. So is one whose search exceeded its budget,
    /// because the rest may contain forbidden data.
    pub fn judge(&self, rules: &Rules, text: &[u8]) -> Verdict {
        // Whether the text has each identifier's data, once that is known.
        let mut has_data: Vec<Option<bool>> = vec![None; self.finders.len()];
        let mut parts: Vec<(Range<usize>, Method)> = Vec::new();
        for statement in rules.0.iter().map(|number| &self.statements[*number]) {
            for number in &statement.identifiers {
                // The first statement that names an identifier decides how its data is removed.
                if has_data[*number].is_none() {
                    let found = self.finders[*number].find(text);
                    if found.is_partial || parts.len() + found.ranges.len() > MATCHES_MAX {
                        return Verdict::Denied;
                    }
                    has_data[*number] = Some(!found.ranges.is_empty());
                    if let Operation::Deidentify(method) = &statement.operation {
                        parts.extend(found.ranges.into_iter().map(|range| (range, *method)));
                    }
                }
                if matches!(statement.operation, Operation::Deny) && has_data[*number] == Some(true)
                {
                    return Verdict::Denied;
                }
            }
        }
        if parts.is_empty() {
            return Verdict::Unchanged;
        }
        let changed = deidentify::apply(text, parts);
        match changed.iter().all(u8::is_ascii_whitespace) {
            true => Verdict::Denied,
            false => Verdict::Changed(changed),
        }
    }
}
