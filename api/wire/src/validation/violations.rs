//! AWS's message for broken constraints: "2 validation errors detected: Value … at …".

use std::fmt::{self, Display};

use super::rules::ShapeRule;
use crate::error::{ApiError, ErrorSpec};

/// A message lists at most this many violations.
const LISTED_MAX: usize = 10;

/// The constraints that a request breaks, in the order in which they were found.
#[derive(Debug, Default)]
pub struct Violations(Vec<String>);

impl Violations {
    /// Rejects the request if there is a violation.
    ///
    /// # Errors
    /// `spec`, with all violations in its message.
    #[inline]
    pub(super) fn into_result(self, spec: &'static ErrorSpec) -> Result<(), ApiError> {
        if self.0.is_empty() { Ok(()) } else { Err(ApiError::new(spec, self.to_string())) }
    }

    /// The error for hand-written checks, which stop at the first violation.
    pub fn single(spec: &'static ErrorSpec, add: impl FnOnce(&mut Violations)) -> ApiError {
        let mut violations = Violations::default();
        add(&mut violations);
        ApiError::new(spec, violations.to_string())
    }

    /// Adds a violation that does not show its value.
    pub fn add_without_value(&mut self, at: impl Display, constraint: impl Display) {
        self.push(format_args!("Value at '{at}' failed to satisfy constraint: {constraint}"));
    }

    /// Adds a violation. `value` is shown as it is, so most values need [`QuotedValue`].
    pub fn add(&mut self, at: impl Display, value: impl Display, constraint: impl Display) {
        self.push(format_args!(
            "Value {value} at '{at}' failed to satisfy constraint: {constraint}"
        ));
    }

    /// Adds the violation for a required member that is missing.
    pub fn missing(&mut self, at: impl Display) {
        self.add(at, "null", "Member must not be null");
    }

    /// Checks a member that may be missing.
    pub fn optional<R: ShapeRule>(
        &mut self,
        at: MemberPath,
        value: Option<R::Unchecked>,
        rule: &R,
    ) -> Option<R::Valid> {
        rule.check(value?, &at, self)
    }

    /// Checks a member that must be present.
    pub fn required<R: ShapeRule>(
        &mut self,
        at: MemberPath,
        value: Option<R::Unchecked>,
        rule: &R,
    ) -> Option<R::Valid> {
        match value.filter(|value| !R::is_blank(value)) {
            Some(value) => rule.check(value, &at, self),
            None => {
                self.missing(at);
                None
            }
        }
    }

    /// Adds a violation with the quoted value, or without it if the member is sensitive.
    #[cold]
    pub(super) fn broken(
        &mut self,
        at: &MemberPath,
        value: &dyn Display,
        constraint: &dyn Display,
    ) {
        if at.is_sensitive {
            self.add_without_value(at, constraint)
        } else {
            self.add(at, QuotedValue(value), constraint)
        }
    }

    fn push(&mut self, violation: fmt::Arguments) {
        if self.0.len() < LISTED_MAX {
            self.0.push(violation.to_string());
        }
    }
}

impl Display for Violations {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (count, list) = (self.0.len(), self.0.join("; "));
        let plural = if count == 1 { "" } else { "s" };
        write!(f, "{count} validation error{plural} detected: {list}")
    }
}

/// A value in single quotes, as violations show it.
pub struct QuotedValue<T>(pub T);

impl<T: Display> Display for QuotedValue<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "'{}'", self.0)
    }
}

/// The position of a value in a request, such as `records.2.member.data`. It lives on the stack
/// and is formatted only for a violation.
#[derive(Clone, Copy)]
pub struct MemberPath<'a> {
    /// `None` for the request itself.
    parent: Option<&'a MemberPath<'a>>,
    step: Step<'a>,
    is_sensitive: bool,
}

#[derive(Clone, Copy)]
enum Step<'a> {
    Member(&'a str),
    /// An item of a list, by its number, or a value of a map, by its key.
    Item(&'a dyn Display),
}

impl<'a> MemberPath<'a> {
    /// The request itself.
    pub const ROOT: MemberPath<'static> =
        MemberPath { parent: None, step: Step::Member(""), is_sensitive: false };

    /// A member of this structure. AWS writes its name with a lower-case first letter.
    #[inline]
    pub fn member(&'a self, name: &'a str) -> MemberPath<'a> {
        self.then(Step::Member(name))
    }

    /// Keeps the value, and all values inside it, out of messages.
    pub fn sensitive(mut self) -> MemberPath<'a> {
        self.is_sensitive = true;
        self
    }

    #[inline]
    pub(super) fn item(&'a self, key: &'a dyn Display) -> MemberPath<'a> {
        self.then(Step::Item(key))
    }

    /// The name of the innermost member.
    pub(super) fn name(&self) -> &'a str {
        match self.step {
            Step::Member(name) => name,
            Step::Item(_) => "items",
        }
    }

    #[inline]
    fn then(&'a self, step: Step<'a>) -> MemberPath<'a> {
        MemberPath { parent: Some(self), step, is_sensitive: self.is_sensitive }
    }
}

impl Display for MemberPath<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(parent) = self.parent.filter(|parent| parent.parent.is_some()) {
            write!(f, "{parent}.")?;
        }
        match self.step {
            Step::Member(name) => f.write_str(name),
            Step::Item(key) => write!(f, "{key}.member"),
        }
    }
}
