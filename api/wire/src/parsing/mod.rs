//! Parsing of untrusted input, with a bound on the memory that it takes.
//!
//! Two bytes of JSON can become hundreds of bytes in memory, so a limit on a body's length is not
//! enough. Every protocol of [`crate::protocol`] reads through this module, which charges each list
//! item and map entry to a [`budget`]. Documents inside a request, such as policies, are read with
//! [`json`]. Type errors are worded here too: they name the member and the wire type.
//!
//! A value goes from the parser through `guard.rs` and `decoder.rs` into its type.

pub mod budget;
mod children;
mod decoder;
mod guard;
mod mismatch;

use std::marker::PhantomData;

use serde::de::{Deserialize, DeserializeOwned, DeserializeSeed, Deserializer};

use decoder::{Decoded, Decoder, ReadValue, ValueParser, decode, once};
use guard::{Seed, ValueRole};
pub(crate) use mismatch::wrong_type;

/// Parses a JSON document that a client wrote.
///
/// The document has a budget of its own, which depends only on its length. So a document that was
/// accepted once can always be parsed again.
///
/// # Errors
/// If it is not JSON, does not fit `T`, or has too many values for its budget.
pub fn json<'a, T: Deserialize<'a>>(
    document: &'a (impl AsRef<[u8]> + ?Sized),
) -> serde_json::Result<T> {
    let document = document.as_ref();
    let parse = || decode(PhantomData, |read| json_in_budget(document, read));
    budget::within(document.len(), parse).map(once)
}

/// Parses JSON within the budget that is in force.
pub(crate) fn json_in_budget<'de>(
    json: &'de [u8],
    read: ReadValue<'_, 'de>,
) -> serde_json::Result<()> {
    let mut parser = serde_json::Deserializer::from_slice(json);
    parse::<_, true>(&mut parser, read)?;
    parser.end()
}

/// Decodes a request's input, which borrows nothing from its parser. It may be called again.
pub(crate) type ReadInput<'a> = &'a mut dyn for<'de> FnMut(&mut dyn ValueParser<'de>) -> Decoded;

/// Returns the `T` that `run` has decoded last. So `run` need not be compiled for each `T`.
pub(crate) fn input<T: DeserializeOwned, E>(
    run: impl FnOnce(ReadInput<'_>) -> Result<(), E>,
) -> Result<T, E> {
    let mut input = None;
    run(&mut |parser| {
        input = Some(T::deserialize(Decoder(parser))?);
        Ok(())
    })?;
    Ok(once(input))
}

/// Parses one document within the budget in force. `JSON` says whether the parser is serde_json.
pub(crate) fn parse<'de, D: Deserializer<'de>, const JSON: bool>(
    parser: D,
    read: ReadValue<'_, 'de>,
) -> Result<(), D::Error> {
    mismatch::truncate_path(0);
    Seed::<JSON>(read, ValueRole::Value).deserialize(parser)
}

/// A `T` that is parsed within the budget, for ciborium, which does not expose its parser.
pub(crate) struct Guarded<T>(pub(crate) T);

impl<'de, T: Deserialize<'de>> Deserialize<'de> for Guarded<T> {
    fn deserialize<D: Deserializer<'de>>(parser: D) -> Result<Self, D::Error> {
        decode(PhantomData, |read| parse::<D, false>(parser, read)).map(once).map(Guarded)
    }
}

/// Whether parsing failed because an object has two members of one name.
pub(crate) fn is_duplicate(error: &serde_json::Error) -> bool {
    error.is_data() && error.to_string().contains(mismatch::DUPLICATE)
}

#[cfg(test)]
mod tests;
