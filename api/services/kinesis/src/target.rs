//! Requests that go to their handler as generated, together with the stream or consumer they name.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use api_wire::validation::{FromRequest, ValidatedRequest};

use super::consumer_id::NamedConsumer;
use super::resource::KinesisResource;
use super::stream_ref::StreamRef;

/// A request that names a stream, a consumer or a resource.
pub(super) trait AddressedRequest: ValidatedRequest {
    /// The type of what it names.
    type Target;

    /// Parses the members that name the target. Then applies the rules that the model lacks.
    fn resolve(&self, caller: &Caller) -> Result<Self::Target, ApiError>;
}

/// Implements [`AddressedRequest`]. A row is the request, the constructor of its target with the
/// members that it takes, and optionally a further check of the request.
macro_rules! addressed {
    ($($request:ty => $target:ident::$parse:ident($($member:ident),*) $(, $check:expr)?;)*) => {$(
        impl $crate::target::AddressedRequest for $request {
            type Target = $target;

            fn resolve(&self, caller: &api_wire::sigv4::Caller) -> Result<$target, ApiError> {
                let target = $target::$parse($(&self.$member,)* caller)?;
                $(
                    let check: fn(&Self) -> Result<(), ApiError> = $check;
                    check(self)?;
                )?
                Ok(target)
            }
        }
    )*};
}
pub(super) use addressed;

/// Declares a pair of a target and its request.
macro_rules! with_target {
    ($(#[$doc:meta])* $name:ident { $field:ident: $target:ty }) => {
        $(#[$doc])*
        #[derive(Debug)]
        pub struct $name<R> {
            /// The target, parsed from the request's members.
            pub $field: $target,
            /// The validated request.
            pub request: R,
        }

        impl<R: AddressedRequest<Target = $target>> FromRequest for $name<R> {
            type Request = R;

            fn parse(request: R, caller: &Caller) -> Result<Self, ApiError> {
                let $field = request.resolve(caller)?;
                Ok($name { $field, request })
            }

            fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
                Some(self.$field.arn())
            }
        }
    };
}

with_target! {
    /// A request and the stream that it names.
    OnStream { stream: StreamRef }
}

with_target! {
    /// A request and the consumer that it names.
    OnConsumer { consumer: NamedConsumer }
}

with_target! {
    /// A request and the stream or consumer of its `ResourceARN`.
    OnResource { resource: KinesisResource }
}
