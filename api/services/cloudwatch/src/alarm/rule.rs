//! The rules of composite alarms, such as `ALARM(a) AND NOT (OK("b c") OR FALSE)`.

use std::collections::BTreeSet;

use api_wire::error::ApiError;
use api_wire::timestamp::utc;
use api_wire::validation::Enumeration;
use serde_json::json;

use super::message::iso_time;
use super::{AlarmDefinition, AlarmStatus};
use crate::StateValue;
use crate::errors::validation;

const DEPTH_MAX: usize = 32;
/// AWS's limit.
const CHILDREN_MAX: usize = 100;

/// A parsed rule. `NOT` binds tighter than `AND`, and `AND` tighter than `OR`.
#[derive(Clone, Debug)]
pub struct CompositeRule {
    /// The names of the alarms in it.
    pub children: BTreeSet<String>,
    root: Term,
}

#[derive(Clone, Debug)]
enum Term {
    Is(StateValue, String),
    Not(Box<Term>),
    All(Vec<Term>),
    Any(Vec<Term>),
}

impl CompositeRule {
    /// Parses the rule of the alarm `own_arn`. Children are names, or ARNs in the same region.
    ///
    /// # Errors
    /// `ValidationError` for bad syntax, more than 32 levels or more than 100 children.
    pub fn parse(text: &str, own_arn: &str) -> Result<CompositeRule, ApiError> {
        let mut parser = Parser {
            rest: text,
            arn_prefix: own_arn.split_inclusive(':').take(6).collect(),
            children: BTreeSet::new(),
        };
        let root = parser.any(0).filter(|_| parser.rest.trim().is_empty());
        let Parser { rest, children, .. } = parser;
        match root {
            Some(root) if children.len() <= CHILDREN_MAX => Ok(CompositeRule { children, root }),
            Some(_) => {
                Err(validation(format!("AlarmRule can name at most {CHILDREN_MAX} alarms.")))
            }
            None => Err(validation(format!(
                "AlarmRule has invalid or unsupported syntax at position {}.",
                text.len() - rest.len()
            ))),
        }
    }

    /// The new state of `alarm`, if its children call for another one. A child that is absent has
    /// insufficient data.
    pub fn decide(
        &self,
        alarm: &AlarmDefinition,
        children: &[&AlarmDefinition],
    ) -> Option<AlarmStatus> {
        let value = if self.root.evaluate(children) { StateValue::Alarm } else { StateValue::Ok };
        let changes = children.iter().map(|child| child.changes).sum();
        if value == alarm.status.value || alarm.held_at == Some(changes) {
            return None;
        }
        let cause = children.iter().max_by_key(|child| child.changed_ms);
        let reason = match cause.filter(|child| child.changed_ms >= alarm.configured_ms) {
            Some(child) => {
                let time = utc(child.changed_ms).format("%A %d %B, %Y %H:%M:%S UTC");
                format!("{} transitioned to {} at {time}", child.arn, child.status.value)
            }
            None => {
                let event = if alarm.changes == 0 { "created" } else { "updated" };
                format!("{} was {event} and its alarm rule evaluates to {value}", alarm.arn)
            }
        };
        let cause = cause.map(|child| {
            let (value, time) = (child.status.value, iso_time(child.changed_ms));
            json!({"arn": child.arn, "state": {"value": value, "timestamp": time}})
        });
        let data = Some(json!({"triggeringAlarms": cause.as_slice()}).to_string());
        Some(AlarmStatus { value, reason, data })
    }
}

impl AlarmDefinition {
    /// The rule of a composite alarm.
    pub fn parsed_rule(&self) -> Option<CompositeRule> {
        CompositeRule::parse(self.rule.as_ref()?, &self.arn).ok()
    }

    /// The names of the alarms in its rule.
    pub fn children(&self) -> BTreeSet<String> {
        self.parsed_rule().map(|rule| rule.children).unwrap_or_default()
    }
}

impl Term {
    fn evaluate(&self, children: &[&AlarmDefinition]) -> bool {
        match self {
            Term::Is(state, name) => {
                let child = children.iter().find(|child| child.name() == name);
                child.map_or(StateValue::InsufficientData, |child| child.status.value) == *state
            }
            Term::Not(term) => !term.evaluate(children),
            Term::All(terms) => terms.iter().all(|term| term.evaluate(children)),
            Term::Any(terms) => terms.iter().any(|term| term.evaluate(children)),
        }
    }
}

struct Parser<'a> {
    rest: &'a str,
    arn_prefix: String,
    children: BTreeSet<String>,
}

impl Parser<'_> {
    fn any(&mut self, depth: usize) -> Option<Term> {
        let mut any = Vec::new();
        while any.is_empty() || self.accept("OR") {
            let mut all = Vec::new();
            while all.is_empty() || self.accept("AND") {
                all.push(self.operand(depth)?);
            }
            any.push(Term::All(all));
        }
        Some(Term::Any(any))
    }

    fn operand(&mut self, depth: usize) -> Option<Term> {
        if depth > DEPTH_MAX {
            None
        } else if self.accept("NOT") {
            Some(Term::Not(Box::new(self.operand(depth + 1)?)))
        } else if self.accept("TRUE") {
            Some(Term::All(Vec::new()))
        } else if self.accept("FALSE") {
            Some(Term::Any(Vec::new()))
        } else if self.accept("(") {
            self.any(depth + 1).filter(|_| self.accept(")"))
        } else {
            let state = StateValue::ALL.iter().find(|state| self.accept(state.name()))?;
            self.accept("(").then_some(())?;
            let name = self.name().filter(|_| self.accept(")"))?;
            self.children.insert(name.clone());
            Some(Term::Is(*state, name))
        }
    }

    fn name(&mut self) -> Option<String> {
        let (name, rest) = match ["\"", "'"].into_iter().find(|quote| self.accept(quote)) {
            Some(quote) => self.rest.split_once(quote)?,
            None => self.rest.split_at(self.rest.split_once(')')?.0.trim_end().len()),
        };
        self.rest = rest;
        Some(name.strip_prefix(&self.arn_prefix).unwrap_or(name).to_owned())
    }

    /// Skips white space, and then the token if it is next.
    fn accept(&mut self, token: &str) -> bool {
        self.rest = self.rest.trim_start();
        let is_word = |text: &str| text.starts_with(char::is_alphanumeric);
        let rest = self.rest.strip_prefix(token).filter(|rest| !(is_word(token) && is_word(rest)));
        self.rest = rest.unwrap_or(self.rest);
        rest.is_some()
    }
}
