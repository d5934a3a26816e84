//! Audits record where messages contain sensitive data. They never record the data itself.

use std::collections::BTreeMap;
use std::ops::Range;

use serde::Serialize;

use super::Protection;
use super::statement::Direction;
use crate::message::Published;

/// The maximum number of locations recorded for each kind of data.
const PLACES_MAX: usize = 100;

/// An audit's findings for a message, in AWS's format.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(transparent)]
pub struct Audit(pub Vec<Found>);

/// One kind of data.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Found {
    /// The identifier's name.
    pub name: String,
    /// The number of matches before the search ended or exceeded its budget.
    pub count: usize,
    /// The locations of the first matches.
    pub detections: Vec<Place>,
}

/// A zero-based byte range.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Place {
    /// The first byte.
    pub start: usize,
    /// The byte after the last one.
    pub end: usize,
}

impl Protection {
    /// Audits a message that an account publishes, if the policy requires it. `draw` is a random
    /// number for the policy's sampling rate.
    pub fn audit(&self, account: &str, message: &Published, draw: u64) -> Option<Audit> {
        let statement = self.statements.iter().find(|statement| statement.audit().is_some())?;
        let rule = statement.audit()?;
        let is_drawn = draw % 100 < u64::from(rule.percent);
        if !is_drawn || !statement.is_for(Direction::Inbound, account) {
            return None;
        }
        let mut found: BTreeMap<usize, Found> = BTreeMap::new();
        for text in message.texts() {
            for number in &statement.identifiers {
                let finder = &self.finders[*number];
                for Range { start, end } in finder.find(text).ranges {
                    let found = found.entry(*number).or_insert_with(|| Found {
                        name: finder.name.clone(),
                        count: 0,
                        detections: Vec::new(),
                    });
                    found.count += 1;
                    if found.detections.len() < PLACES_MAX {
                        found.detections.push(Place { start, end });
                    }
                }
            }
        }
        let is_noted = if found.is_empty() { rule.no_findings } else { rule.findings };
        is_noted.then(|| Audit(found.into_values().collect()))
    }
}
