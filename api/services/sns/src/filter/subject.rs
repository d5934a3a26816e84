//! A message value, with cached forms that tests derive from it.

use std::cell::OnceCell;

use super::operators::Address;
use super::value::Value;

/// A value under test. Each derived form is made once, however many tests need it.
pub(super) struct Subject<'a> {
    /// The value itself.
    pub(super) value: &'a Value<'a>,
    lower_case: OnceCell<Option<String>>,
    address: OnceCell<Option<Address>>,
}

impl<'a> Subject<'a> {
    /// Puts a value under test.
    pub(super) fn new(value: &'a Value<'a>) -> Subject<'a> {
        Subject { value, lower_case: OnceCell::new(), address: OnceCell::new() }
    }

    /// A string's text in lower case.
    pub(super) fn lower_case(&self) -> Option<&str> {
        let make = || self.value.as_str().map(str::to_lowercase);
        self.lower_case.get_or_init(make).as_deref()
    }

    /// The string as an IP address.
    pub(super) fn address(&self) -> Option<&Address> {
        let make = || self.value.as_str().and_then(Address::parse);
        self.address.get_or_init(make).as_ref()
    }
}
