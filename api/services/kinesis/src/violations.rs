//! The bounds that the service's model sets to members of requests, and what AWS says of those that
//! are broken: all in one `ValidationException`.
//!
//! An input hands each of its members to [`Violations`], together with the rule for it, and gets
//! the checked value back. Where the model is broken it gets a stand-in. Nobody sees that, because
//! [`Violations::refuse`] comes next.

use std::fmt::{self, Display, Write};

use api_wire::error::ApiError;
use api_wire::integer::{Integer, in_range};

use super::choices::{self, Choice};
use super::errors;
use super::rules::TextRule;

/// A refusal names at most this many violations.
const LISTED_MAX: usize = 10;

/// What of a request breaks the model.
#[derive(Debug, Default)]
pub(super) struct Violations {
    found: usize,
    listed: String,
}

impl Violations {
    /// Refuses the request if anything was found.
    pub(super) fn refuse(self) -> Result<(), ApiError> {
        let plural = if self.found == 1 { "" } else { "s" };
        match self.found {
            0 => Ok(()),
            found => Err(errors::validation(format!(
                "{found} validation error{plural} detected: {}",
                self.listed
            ))),
        }
    }

    /// Notes that a value at a place in the request breaks a bound. A place is its member's name
    /// with a small first letter.
    pub(super) fn add(&mut self, place: impl Display, value: impl Display, bound: impl Display) {
        if self.found == LISTED_MAX {
            return;
        }
        let separator = if self.found == 0 { "" } else { "; " };
        self.found += 1;
        write!(
            self.listed,
            "{separator}Value {value} at '{place}' failed to satisfy constraint: {bound}"
        )
        .expect("a String takes all that is written to it");
    }

    /// Notes that a member is missing that must be there.
    pub(super) fn missing(&mut self, place: impl Display) {
        self.add(place, "null", "Member must not be null");
    }

    /// A member that must be there.
    pub(super) fn needed<T: Default>(&mut self, place: impl Display, value: Option<T>) -> T {
        value.unwrap_or_else(|| {
            self.missing(place);
            T::default()
        })
    }

    /// A text, if it is there.
    pub(super) fn text(&mut self, place: impl Display, value: Option<&str>, rule: &TextRule) {
        let Some(value) = value else {
            return;
        };
        if !(rule.fits)(value) {
            let bound =
                format_args!("Member must satisfy regular expression pattern: {}", rule.pattern);
            self.add(&place, Quoted(value), bound);
        }
        self.length(place, Quoted(value), value.chars().count(), rule.length);
    }

    /// The length of anything that has one: a text, a list, a map or bytes.
    pub(super) fn length(
        &mut self,
        place: impl Display,
        value: impl Display,
        length: usize,
        (min, max): (usize, usize),
    ) {
        let bound = match length {
            _ if length < min => format!("greater than or equal to {min}"),
            _ if length > max => format!("less than or equal to {max}"),
            _ => return,
        };
        self.add(place, value, format_args!("Member must have length {bound}"));
    }

    /// A text that must be there.
    pub(super) fn needed_text(
        &mut self,
        place: &str,
        value: Option<String>,
        rule: &TextRule,
    ) -> String {
        self.text(place, value.as_deref(), rule);
        self.needed(place, value)
    }

    /// A number between two others, if it is there.
    pub(super) fn number(
        &mut self,
        place: &str,
        value: Option<Integer>,
        (min, max): (u32, u32),
    ) -> Option<u32> {
        in_range(value, min, max).unwrap_or_else(|number| {
            let bound = match number < i64::from(min) {
                true => format!("greater than or equal to {min}"),
                false => format!("less than or equal to {max}"),
            };
            let bound = format_args!("Member must have value {bound}");
            self.add(place, Quoted(number), bound);
            None
        })
    }

    /// A number that must be there.
    pub(super) fn needed_number(
        &mut self,
        place: &str,
        value: Option<Integer>,
        bounds: (u32, u32),
    ) -> u32 {
        let is_there = value.is_some();
        let number = self.number(place, value, bounds);
        if !is_there {
            self.missing(place);
        }
        number.unwrap_or_default()
    }

    /// A value of an enumeration, if it is there.
    pub(super) fn choice<C: Choice>(&mut self, place: &str, value: Option<&str>) -> Option<C> {
        let value = value?;
        let found = choices::read(value);
        if found.is_none() {
            let all: Vec<&str> = C::ALL.iter().map(|choice| choice.text()).collect();
            let all = all.join(", ");
            let bound = format_args!("Member must satisfy enum value set: [{all}]");
            self.add(place, Quoted(value), bound);
        }
        found
    }

    /// A value of an enumeration that must be there.
    pub(super) fn needed_choice<C: Choice>(&mut self, place: &str, value: Option<&str>) -> C {
        if value.is_none() {
            self.missing(place);
        }
        self.choice(place, value).unwrap_or(C::ALL[0])
    }
}

/// A value as refusals show it.
pub(super) struct Quoted<T>(pub(super) T);

impl<T: Display> Display for Quoted<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "'{}'", self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rules::{NAME, SEQUENCE_NUMBER};
    use crate::starting_position::PositionType;

    fn integer(number: i64) -> Option<Integer> {
        Some(serde_json::from_value(number.into()).unwrap())
    }

    fn message(found: Violations) -> String {
        let error = found.refuse().unwrap_err();
        assert!(error.is(&errors::VALIDATION));
        error.message().to_owned()
    }

    #[test]
    fn a_request_within_its_bounds_passes() {
        let mut model = Violations::default();
        model.text("streamName", Some("a"), &NAME);
        model.text("streamName", None, &NAME);
        assert_eq!(model.number("limit", integer(7), (1, 10)), Some(7));
        assert_eq!(model.number("limit", None, (1, 10)), None);
        assert_eq!(model.choice("type", Some("LATEST")), Some(PositionType::Latest));
        assert_eq!(model.needed_text("shardId", Some("x".to_owned()), &NAME), "x");
        assert_eq!(model.refuse(), Ok(()));
    }

    /// What kinesalite recorded of AWS.
    #[test]
    fn all_violations_are_one_refusal() {
        let mut model = Violations::default();
        model.needed_text("shardId", Some(String::new()), &NAME);
        model.needed_choice::<PositionType>("shardIteratorType", Some(""));
        model.text("startingSequenceNumber", Some(""), &SEQUENCE_NUMBER);
        assert_eq!(
            message(model),
            "4 validation errors detected: \
             Value '' at 'shardId' failed to satisfy constraint: \
             Member must satisfy regular expression pattern: [a-zA-Z0-9_.-]+; \
             Value '' at 'shardId' failed to satisfy constraint: \
             Member must have length greater than or equal to 1; \
             Value '' at 'shardIteratorType' failed to satisfy constraint: \
             Member must satisfy enum value set: [AFTER_SEQUENCE_NUMBER, LATEST, AT_TIMESTAMP, \
             AT_SEQUENCE_NUMBER, TRIM_HORIZON]; \
             Value '' at 'startingSequenceNumber' failed to satisfy constraint: \
             Member must satisfy regular expression pattern: 0|([1-9]\\d{0,128})"
        );
    }

    #[test]
    fn missing_members_and_wrong_numbers_are_violations() {
        let mut model = Violations::default();
        model.needed_number("limit", integer(0), (1, 10_000));
        assert_eq!(
            message(model),
            "1 validation error detected: Value '0' at 'limit' failed to satisfy constraint: \
             Member must have value greater than or equal to 1"
        );
        let mut model = Violations::default();
        model.number("limit", integer(100_000), (1, 10_000));
        model.needed_number("target", None, (1, 2));
        model.needed::<Vec<u8>>("records", None);
        model.needed_choice::<PositionType>("type", None);
        assert_eq!(
            message(model),
            "4 validation errors detected: Value '100000' at 'limit' failed to satisfy \
             constraint: Member must have value less than or equal to 10000; \
             Value null at 'target' failed to satisfy constraint: Member must not be null; \
             Value null at 'records' failed to satisfy constraint: Member must not be null; \
             Value null at 'type' failed to satisfy constraint: Member must not be null"
        );
    }

    #[test]
    fn at_most_ten_violations_are_named() {
        let mut model = Violations::default();
        for place in 1..=500 {
            model.needed::<String>(format_args!("records.{place}.member.data"), None);
        }
        let message = message(model);
        assert!(
            message.starts_with("10 validation errors detected: "),
            "{message}"
        );
        assert_eq!(message.matches("null at").count(), 10);
    }
}
