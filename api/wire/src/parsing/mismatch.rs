//! Errors for input that does not fit its type.
//!
//! They name the member and the wire type. serde's own errors name Rust types and quote the value,
//! which may be megabytes long.

use std::cell::RefCell;
use std::fmt::{self, Display, Write};

use serde::de::{Error, Expected, Unexpected};

use crate::text::prefix;

/// The end of the message for a repeated member.
pub(super) const DUPLICATE: &str = "occurs twice";
/// Longer keys are cut in messages.
const KEY_BYTES_MAX: usize = 64;

thread_local! {
    /// The path of the member that this thread is parsing, such as `.Entries[2].Id`.
    static PATH: RefCell<String> = const { RefCell::new(String::new()) };
}

/// The length of the current path, for [`truncate_path`].
pub(super) fn position() -> usize {
    PATH.with_borrow(String::len)
}

/// Cuts the path back to an earlier [`position`].
pub(super) fn truncate_path(position: usize) {
    PATH.with_borrow_mut(|path| path.truncate(position));
}

pub(super) fn enter_member(key: &str) {
    PATH.with_borrow_mut(|path| path.extend([".", prefix(key, KEY_BYTES_MAX)]));
}

pub(super) fn enter_item(index: usize) {
    PATH.with_borrow_mut(|path| write!(path, "[{index}]").expect("a String takes every write"));
}

/// A sentence about the current member.
fn member_message(predicate: impl Display) -> String {
    PATH.with_borrow(|path| match path.strip_prefix('.').unwrap_or(path) {
        "" => format!("The input {predicate}."),
        path => format!("The member {path} {predicate}."),
    })
}

/// The message for the member at which parsing stopped. `expected` is a parser's word for its type.
pub(crate) fn wrong_type(expected: &str) -> String {
    member_message(format_args!("must be {}", wire_type(expected)))
}

/// The wire's word for what serde or ciborium expects.
fn wire_type(expected: &str) -> &str {
    match expected {
        "a map" | "map" => "an object",
        "a sequence" | "array" => "a list",
        "str" | "string" => "a string",
        "bool" => "a boolean",
        "integer" | "i8" | "i16" | "i32" | "i64" | "u8" | "u16" | "u32" | "u64" | "usize" => {
            "an integer"
        }
        "float" | "f32" | "f64" => "a number",
        _ if expected.starts_with("struct ") || expected.starts_with("enum") => "an object",
        _ => expected,
    }
}

/// The error that `Deserialize` implementations make and see, whatever the parser is. It is one
/// pointer, because each member of each type has a `Result` with it.
#[derive(Debug)]
pub(crate) struct DecodeError(Box<Cause>);

#[derive(Debug)]
struct Cause {
    message: String,
    /// Whether this stands for the error in a [`ParserError`].
    is_from_parser: bool,
}

/// Holds a parser's own error while a [`DecodeError`] stands for it. Callers need the original to
/// tell bad syntax from a wrong type.
pub(super) struct ParserError<E>(pub(super) Option<E>);

impl<E: Error> ParserError<E> {
    /// Keeps the error of a call to the parser.
    pub(super) fn keep<T>(&mut self, result: Result<T, E>) -> Result<T, DecodeError> {
        result.map_err(|error| {
            let message = self.0.insert(error).to_string();
            DecodeError(Box::new(Cause { message, is_from_parser: true }))
        })
    }

    /// Converts an error back to the parser's type.
    pub(super) fn restore(&mut self, error: DecodeError) -> E {
        self.0.take().filter(|_| error.0.is_from_parser).unwrap_or_else(|| E::custom(error))
    }
}

impl Display for DecodeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.message)
    }
}

impl std::error::Error for DecodeError {}

impl Error for DecodeError {
    fn custom<T: Display>(message: T) -> Self {
        DecodeError(Box::new(Cause { message: message.to_string(), is_from_parser: false }))
    }

    fn invalid_type(found: Unexpected<'_>, expected: &dyn Expected) -> Self {
        let found = match found {
            Unexpected::Bool(_) => "a boolean",
            Unexpected::Unsigned(_) | Unexpected::Signed(_) => "an integer",
            Unexpected::Float(_) => "a floating-point number",
            Unexpected::Char(_) | Unexpected::Str(_) | Unexpected::UnitVariant => "a string",
            Unexpected::Bytes(_) => "bytes",
            Unexpected::Unit | Unexpected::Option => "null",
            Unexpected::Seq => "a list",
            Unexpected::Map => "an object",
            _ => "another type",
        };
        let expected = expected.to_string();
        let expected = wire_type(&expected);
        Self::custom(member_message(format_args!("must be {expected}, not {found}")))
    }

    fn invalid_value(_: Unexpected<'_>, expected: &dyn Expected) -> Self {
        Self::custom(wrong_type(&expected.to_string()))
    }

    fn invalid_length(_: usize, expected: &dyn Expected) -> Self {
        Self::custom(wrong_type(&expected.to_string()))
    }

    fn unknown_variant(_: &str, known: &'static [&'static str]) -> Self {
        Self::custom(member_message(format_args!("must be one of {}", known.join(", "))))
    }

    fn unknown_field(_: &str, _: &'static [&'static str]) -> Self {
        Self::custom(member_message("is not known"))
    }

    fn missing_field(name: &'static str) -> Self {
        Self::custom(member_message(format_args!("must have the member {name}")))
    }

    fn duplicate_field(_: &'static str) -> Self {
        Self::custom(member_message(DUPLICATE))
    }
}
