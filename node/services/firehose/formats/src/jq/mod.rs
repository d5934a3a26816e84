//! Partition keys by JQ. An expression gives the answers of jq 1.6, or [`parser`] rejects it.
//!
//! Later versions of jq differ in numbers, errors and syntax, and the Rust libraries follow those.
//! So this module has its own evaluator. `node/tests/clients/tests/firehose_jq.rs` compares it
//! with the real program.

use std::collections::BTreeMap;

use api_firehose::formats::PartitionQuery;

mod evaluator;
mod functions;
mod json;
mod operators;
mod parser;
mod pattern;
mod time;
mod value;

use evaluator::JqTerm;
use value::{JqBudget, JqError, JqValue};

pub(crate) struct JqProgram {
    term: JqTerm,
    names: Vec<String>,
}

impl JqProgram {
    pub(crate) fn new(expression: &str) -> Result<JqProgram, String> {
        let rejected = |reason: &str| format!("The JQ expression {reason}.");
        let term = parser::parse(expression).map_err(|reason| rejected(&reason))?;
        let names = names(&term)
            .ok_or_else(|| rejected("must end in an object with fixed keys, such as {id: .id}"))?;
        Ok(JqProgram { term, names })
    }
}

fn names(term: &JqTerm) -> Option<Vec<String>> {
    match term {
        JqTerm::Pipe(_, last) | JqTerm::Bind(_, last) => names(last),
        JqTerm::Object(members) => Some(members.iter().map(|(key, _)| key.to_string()).collect()),
        _ => None,
    }
}

impl PartitionQuery for JqProgram {
    fn names(&self) -> Vec<String> {
        self.names.clone()
    }

    fn keys(&self, record: &[u8]) -> Result<BTreeMap<String, String>, String> {
        let input = json::parse(record, &mut JqBudget::unlimited())
            .map_err(|_| "The record is not one JSON value.")?;
        let members = match evaluator::run(&self.term, &input, JqBudget::for_record(record)) {
            Ok(JqValue::Object(members)) => members,
            Err(JqError::Error(reason)) => {
                return Err(format!("The JQ expression failed: {reason}."));
            }
            Err(JqError::Limit) => return Err("The JQ expression needs too much work.".to_owned()),
            _ => return Err("The JQ expression has no result.".to_owned()),
        };
        let keys = members.iter().map(|(name, value)| match value {
            JqValue::Bool(_) | JqValue::String(_) => Ok((name.to_string(), json::text(value))),
            JqValue::Number(number) if !number.is_nan() => {
                Ok((name.to_string(), json::text(value)))
            }
            _ => Err(format!("The partition key {name} is not a string, a number or a boolean.")),
        });
        keys.collect()
    }
}

#[cfg(test)]
mod tests;
