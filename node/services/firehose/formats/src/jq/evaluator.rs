//! Evaluates a term. No term loops or has several results, so each runs at most once.
//!
//! In jq 1.6, `try` stays active after its body has given a value. It also catches the errors of
//! all that runs later, until jq backtracks. So the order of evaluation here must be that of jq.

use std::sync::Arc;

use super::functions::JqFunction;
use super::json;
use super::value::{JqBudget, JqError, JqObject, JqResult, JqValue};

pub(super) enum JqTerm {
    Identity,
    Literal(JqValue),
    /// The position of a variable among those in scope, from the outermost.
    Variable(usize),
    Array(Vec<JqTerm>),
    Object(Vec<(Arc<str>, JqTerm)>),
    Pipe(Box<JqTerm>, Box<JqTerm>),
    /// `first as $name | second`.
    Bind(Box<JqTerm>, Box<JqTerm>),
    /// `first // second`.
    Alternative(Box<JqTerm>, Box<JqTerm>),
    /// A condition and two branches. `and`, `or` and `select` are made of this.
    If(Box<[JqTerm; 3]>),
    Try(Box<JqTerm>),
    Empty,
    /// A function, an operator or a step of a path, with its two operands. The second runs first.
    Apply(&'static str, JqFunction, Box<[JqTerm; 2]>),
}

pub(super) fn run(term: &JqTerm, input: &JqValue, budget: JqBudget) -> JqResult {
    Evaluator { budget, variables: Vec::new(), active_tries: 0 }.value(term, input)
}

struct Evaluator {
    budget: JqBudget,
    variables: Vec<JqValue>,
    active_tries: usize,
}

impl Evaluator {
    fn value(&mut self, term: &JqTerm, input: &JqValue) -> JqResult {
        match term {
            JqTerm::Identity => Ok(input.clone()),
            JqTerm::Literal(value) => Ok(value.clone()),
            JqTerm::Variable(position) => Ok(self.variables[*position].clone()),
            JqTerm::Empty => Err(JqError::Empty),
            JqTerm::Array(terms) => self.array(terms, input),
            JqTerm::Object(terms) => self.object(terms, input),
            JqTerm::Apply(name, function, operands) => self.apply(name, function, operands, input),
            JqTerm::Pipe(first, second) => {
                let between = self.value(first, input)?;
                self.value(second, &between)
            }
            JqTerm::Bind(source, body) => {
                let variable = self.value(source, input)?;
                self.variables.push(variable);
                let outcome = self.value(body, input);
                self.variables.pop();
                outcome
            }
            JqTerm::Alternative(first, second) => {
                let before = self.active_tries;
                if let Some(value) = self.attempt(first, input)?.filter(JqValue::is_true) {
                    return Ok(value);
                }
                self.active_tries = before;
                self.value(second, input)
            }
            JqTerm::If(terms) => {
                let is_true = self.value(&terms[0], input)?.is_true();
                self.value(&terms[if is_true { 1 } else { 2 }], input)
            }
            JqTerm::Try(body) => {
                self.active_tries += 1;
                self.value(body, input)
            }
        }
    }

    /// Evaluates a term after which jq can resume. A `try` in it turns an error into `None`.
    fn attempt(&mut self, term: &JqTerm, input: &JqValue) -> JqResult<Option<JqValue>> {
        let before = self.active_tries;
        match self.value(term, input) {
            Err(JqError::Empty) => Ok(None),
            Err(JqError::Error(_)) if self.active_tries > before => Ok(None),
            outcome => outcome.map(Some),
        }
    }

    fn array(&mut self, terms: &[JqTerm], input: &JqValue) -> JqResult {
        let (before, mut elements) = (self.active_tries, Vec::new());
        for term in terms {
            elements.extend(self.attempt(term, input)?);
            self.active_tries = before;
        }
        Ok(JqValue::array(elements))
    }

    fn object(&mut self, terms: &[(Arc<str>, JqTerm)], input: &JqValue) -> JqResult {
        let mut members = JqObject::new();
        for (key, term) in terms {
            let member = self.value(term, input)?;
            // The caller copies a partition key.
            self.budget.spend(member.as_str().map_or(0, str::len), 1)?;
            members.insert(key.clone(), member);
        }
        Ok(JqValue::Object(members.into()))
    }

    fn apply(
        &mut self,
        name: &str,
        function: &JqFunction,
        terms: &[JqTerm; 2],
        input: &JqValue,
    ) -> JqResult {
        let second = self.value(&terms[1], input)?;
        let first = self.value(&terms[0], input)?;
        function.call(&first, &second, &mut self.budget).map_err(|stop| match stop {
            JqError::Invalid if matches!(terms[1], JqTerm::Literal(JqValue::Null)) => {
                JqError::Error(format!("{name} cannot take {}", describe(&first)))
            }
            JqError::Invalid => JqError::Error(format!(
                "{name} cannot take {} and {}",
                describe(&first),
                describe(&second)
            )),
            stop => stop,
        })
    }
}

fn describe(value: &JqValue) -> String {
    match value {
        JqValue::Array(_) | JqValue::Object(_) => format!("an {}", value.kind().1),
        JqValue::String(text) => format!("\"{text:.40}\""),
        scalar => json::dump(scalar),
    }
}
