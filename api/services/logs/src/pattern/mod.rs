//! Filter patterns: terms for any text, and conditions for JSON and for space-delimited fields.

use api_wire::error::ApiError;
use api_wire::parsing;
use regex::Regex;
use serde_json::Value;

use crate::invalid;

mod condition;
mod fields;
mod tokens;

use condition::LogCondition;
use fields::DelimitedFields;
use tokens::{PatternToken, PatternTokens, REGEXES_MAX, TOKENS_MAX};

/// A parsed pattern. The default matches every event.
#[derive(Debug, Default)]
pub struct LogFilterPattern {
    required: Vec<Term>,
    excluded: Vec<Term>,
    optional: Vec<Term>,
    json: Option<LogCondition>,
    fields: Option<DelimitedFields>,
}

#[derive(Debug)]
enum Term {
    Text(String),
    Regex(Regex),
}

impl LogFilterPattern {
    /// Parses a pattern.
    ///
    /// # Errors
    /// If it is malformed or too long.
    pub fn parse(text: &str) -> Result<LogFilterPattern, ApiError> {
        LogFilterPattern::of_any_kind(text.trim()).ok_or_else(|| {
            invalid(format!(
                "Invalid filter pattern. Use terms, {{ $.key = value }} or [field, ...], with up \
                 to {TOKENS_MAX} tokens and {REGEXES_MAX} regular expressions."
            ))
        })
    }

    /// Whether a message matches.
    pub fn matches(&self, message: &str) -> bool {
        if let Some(condition) = &self.json {
            // Runtimes put the time and the request's id before a function's line.
            let object = message.trim_start_matches(|c: char| c != '{');
            let event = parsing::json::<Value>(message).or_else(|_| parsing::json(object));
            return event.is_ok_and(|event| condition.matches_event(&event));
        }
        if let Some(fields) = &self.fields {
            return fields.matches(message);
        }
        let has = |term: &Term| match term {
            Term::Text(text) => message.contains(text.as_str()),
            Term::Regex(regex) => regex.is_match(message),
        };
        // AWS ignores optional terms beside others.
        if self.required.is_empty() && self.excluded.is_empty() {
            return self.optional.is_empty() || self.optional.iter().any(has);
        }
        self.required.iter().all(has) && !self.excluded.iter().any(has)
    }

    fn of_any_kind(text: &str) -> Option<LogFilterPattern> {
        if let Some(rest) = text.strip_prefix('{') {
            let mut tokens = PatternTokens::of_conditions(rest.strip_suffix('}')?)?;
            let json = Some(LogCondition::parse(&mut tokens, &condition::json_path)?);
            return tokens
                .is_empty()
                .then(|| LogFilterPattern { json, ..LogFilterPattern::default() });
        }
        if let Some(rest) = text.strip_prefix('[') {
            let fields = Some(DelimitedFields::parse(PatternTokens::of_conditions(
                rest.strip_suffix(']')?,
            )?)?);
            return Some(LogFilterPattern { fields, ..LogFilterPattern::default() });
        }
        let (mut pattern, mut tokens) =
            (LogFilterPattern::default(), PatternTokens::of_terms(text)?);
        while !tokens.is_empty() {
            let terms = if tokens.take("?") {
                &mut pattern.optional
            } else if tokens.take("-") {
                &mut pattern.excluded
            } else {
                &mut pattern.required
            };
            match tokens.pop()? {
                // AWS documents `" "` as matching everything.
                PatternToken::Text(text) if text == " " => {}
                PatternToken::Text(text) => terms.push(Term::Text(text)),
                PatternToken::Regex(regex) => terms.push(Term::Regex(regex)),
                PatternToken::Operator(_) => return None,
            }
        }
        Some(pattern)
    }
}
