//! Validation of requests against their service's model, with AWS's messages.
//!
//! The code that `api/codegen` generates is built on this module. A request is decoded into a
//! struct whose members are all optional. [`Validate`] applies a [`ShapeRule`] to each member,
//! collects the [`Violations`], and builds the struct that handlers get.

mod enumeration;
mod rules;
#[cfg(test)]
mod tests;
mod violations;

use serde::de::DeserializeOwned;

use crate::arn::Arn;
use crate::error::{ApiError, ErrorSpec};
use crate::protocol::OperationInput;
use crate::sigv4::Caller;

pub use ::regex::Regex;
pub use enumeration::{Enumeration, enumeration};
pub use rules::{
    AnyRule, BlobRule, DoubleRule, EnumRule, IntegerRule, ListRule, MapRule, ShapeRule,
    StructureRule, TextRule, regex,
};
pub use violations::{MemberPath, QuotedValue, Violations};

/// A structure of a request that satisfies the constraints of its model.
pub trait Validate: Sized {
    /// The structure as it is decoded: any member may be missing or out of bounds.
    type Unchecked: DeserializeOwned;

    /// Checks all members. Returns `None` only after it has added a violation.
    fn validate(
        unchecked: Self::Unchecked,
        at: &MemberPath,
        violations: &mut Violations,
    ) -> Option<Self>;
}

/// Recursive structures contain themselves in a box.
impl<T: Validate> Validate for Box<T> {
    type Unchecked = Box<T::Unchecked>;

    fn validate(
        unchecked: Self::Unchecked,
        at: &MemberPath,
        violations: &mut Violations,
    ) -> Option<Self> {
        T::validate(*unchecked, at, violations).map(Box::new)
    }
}

/// The whole request of an operation.
pub trait ValidatedRequest: Validate {
    /// The service's error for violations.
    const REJECTION: &'static ErrorSpec;

    /// Validates a decoded request.
    ///
    /// # Errors
    /// [`ValidatedRequest::REJECTION`], which lists the violations.
    fn validated(unchecked: Self::Unchecked) -> Result<Self, ApiError> {
        let mut violations = Violations::default();
        let request = Self::validate(unchecked, &MemberPath::ROOT, &mut violations);
        violations.into_result(Self::REJECTION)?;
        Ok(request.expect("a request without violations is complete"))
    }
}

/// A handler's input that is built from a valid request. Implementing this makes it an
/// [`OperationInput`].
pub trait FromRequest: Sized {
    /// The generated request.
    type Request: ValidatedRequest;

    /// Parses names, ARNs and tokens, and applies the rules that the model cannot express.
    fn parse(request: Self::Request, caller: &Caller) -> Result<Self, ApiError>;

    /// See [`OperationInput::resource`].
    fn arn<'a>(&'a self, caller: &'a Caller) -> Option<Arn<'a>>;
}

impl<T: FromRequest> OperationInput for T {
    type Wire = <T::Request as Validate>::Unchecked;

    fn check(wire: Self::Wire, caller: &Caller) -> Result<T, ApiError> {
        T::parse(T::Request::validated(wire)?, caller)
    }

    fn resource<'a>(&'a self, caller: &'a Caller) -> Option<Arn<'a>> {
        self.arn(caller)
    }
}
