//! A message value, with cached forms that tests derive from it.

use std::cell::OnceCell;

use super::operators::IpBytes;
use super::value::FilterValue;

/// A value under test. Each derived form is made once, however many tests need it.
pub(super) struct TestedValue<'a> {
    /// The value itself.
    pub(super) value: &'a FilterValue<'a>,
    lower_case: OnceCell<Option<String>>,
    address: OnceCell<Option<IpBytes>>,
}

impl<'a> TestedValue<'a> {
    /// Puts a value under test.
    pub(super) fn new(value: &'a FilterValue<'a>) -> TestedValue<'a> {
        TestedValue { value, lower_case: OnceCell::new(), address: OnceCell::new() }
    }

    /// A string's text in lower case.
    pub(super) fn lower_case(&self) -> Option<&str> {
        let make = || self.value.as_str().map(str::to_lowercase);
        self.lower_case.get_or_init(make).as_deref()
    }

    /// The string as an IP address.
    pub(super) fn address(&self) -> Option<&IpBytes> {
        let make = || self.value.as_str().and_then(IpBytes::parse);
        self.address.get_or_init(make).as_ref()
    }
}
