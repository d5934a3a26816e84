//! The checks that the requests of many operations share.

use std::collections::BTreeMap;

use api_wire::error::ApiError;

use super::errors;

/// Attributes by name.
pub type Map = BTreeMap<String, String>;

/// Implements `FromRequest` for requests in which one member needs a check, and names the resource.
///
/// `$parse` turns that member into the input's `$field`. The closure returns the ARN that access
/// policies see.
macro_rules! on_resource {
    (
        $input:ident<$($request:ty),+> { $field:ident: $parse:ident($member:ident) },
        |$resource:pat_param| $arn:expr
    ) => {$(
        impl FromRequest for $input<$request> {
            type Request = $request;

            fn parse(request: $request, caller: &Caller) -> Result<Self, ApiError> {
                Ok($input { $field: $parse(request.$member.as_deref(), caller)?, request })
            }

            fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
                let $resource = &self.$field;
                $arn
            }
        }
    )+};
}

pub(crate) use on_resource;

/// A required member. `path` is its name as AWS quotes it, with a lower-case first letter.
pub(super) fn required<T>(value: Option<T>, path: &str) -> Result<T, ApiError> {
    value.ok_or_else(|| errors::missing(path))
}

/// A required map of attributes. A form cannot distinguish an empty map from a missing one.
pub(super) fn required_attributes(attributes: Option<Map>) -> Result<Map, ApiError> {
    required(attributes.filter(|attributes| !attributes.is_empty()), "attributes")
}
