//! Space-delimited patterns, such as `[ip, ..., status = 4*, bytes > 1000]`.

use std::collections::VecDeque;

use serde_json::{Map, Value};

use super::condition::LogCondition;
use super::tokens::PatternTokens;

#[derive(Debug)]
pub(super) struct DelimitedFields {
    /// A field without a name has an empty one.
    names: Vec<String>,
    /// The number of names before `...`. The others name a message's last fields.
    gap: Option<usize>,
    conditions: Vec<LogCondition>,
}

impl DelimitedFields {
    pub(super) fn parse(mut tokens: PatternTokens) -> Option<DelimitedFields> {
        let mut fields = DelimitedFields { names: Vec::new(), gap: None, conditions: Vec::new() };
        while !tokens.is_empty() {
            if tokens.take(",") {
                fields.names.push(String::new());
                continue;
            }
            if fields.gap.is_none() && tokens.take_word("...") {
                fields.gap = Some(fields.names.len());
            } else {
                let name = tokens.peek_text().filter(|name| *name != "...")?;
                fields.names.push(name.to_owned());
                if !tokens.take_lone_text() {
                    let path_of = |name: &str| Some(vec![name.to_owned()]);
                    fields.conditions.push(LogCondition::parse(&mut tokens, &path_of)?);
                }
            }
            if !tokens.is_empty() && !tokens.take(",") {
                return None;
            }
        }
        Some(fields)
    }

    pub(super) fn matches(&self, message: &str) -> bool {
        let (mut rest, mut found) = (message.trim(), VecDeque::new());
        while !rest.is_empty() {
            let (mut field, mut after) = first_field(rest);
            // Without `...`, the last name gets the rest of the message.
            if self.gap.is_none() && found.len() + 1 >= self.names.len() && !after.is_empty() {
                (field, after) = (rest, "");
            }
            found.push_back(field);
            if let Some(gap) = self.gap.filter(|_| found.len() > self.names.len()) {
                found.remove(gap);
            }
            rest = after.trim_start();
        }
        if found.len() < self.names.len() {
            return false;
        }
        let value = |field: &str| field.parse().map_or_else(|_| field.into(), Value::Number);
        let members = self.names.iter().cloned().zip(found.into_iter().map(value));
        let event = Value::Object(members.collect::<Map<String, Value>>());
        self.conditions.iter().all(|condition| condition.matches_event(&event))
    }
}

/// Splits off one field. Quotes and brackets hold a field together, and are not part of it.
fn first_field(text: &str) -> (&str, &str) {
    let enclosed = |open: char, close: char| {
        let inner = text.strip_prefix(open)?;
        // A field that never closes takes the rest, so that no byte is searched twice.
        Some(inner.split_once(close).unwrap_or((inner, "")))
    };
    let field = enclosed('"', '"').or_else(|| enclosed('[', ']'));
    field.or_else(|| text.split_once(char::is_whitespace)).unwrap_or((text, ""))
}
