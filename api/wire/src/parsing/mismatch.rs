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

/// A parser's error, with our wording for the errors that `Deserialize` implementations make.
#[derive(Debug)]
pub(super) struct RewordedError<E>(pub(super) E);

impl<E: Display> Display for RewordedError<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl<E: Error> std::error::Error for RewordedError<E> {}

impl<E: Error> Error for RewordedError<E> {
    fn custom<T: Display>(message: T) -> Self {
        RewordedError(E::custom(message))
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
