//! The API's single error type, which every protocol can encode.
//!
//! An [`ErrorSpec`] is a row of a service's error table: the error's names and statuses in the JSON
//! and query protocols. An [`ApiError`] is a row plus a message. This module has the rows that all
//! services share. Each service has its own in its `errors` module.

use std::borrow::Cow;
use std::fmt;

use crate::json::ErrorMembers;

/// The party at fault. It decides whether SDKs blame the caller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultParty {
    /// The caller's.
    Sender,
    /// The service's.
    Receiver,
}

impl FaultParty {
    /// As `Type` of an XML error and after the `;` of `x-amzn-query-error`.
    pub fn as_str(self) -> &'static str {
        match self {
            FaultParty::Sender => "Sender",
            FaultParty::Receiver => "Receiver",
        }
    }
}

/// One kind of error, as a row of a table.
#[derive(Debug, PartialEq, Eq)]
pub struct ErrorSpec {
    /// The shape's name in the service model. In JSON it follows the `#` in `__type`.
    pub shape: &'static str,
    /// The code in the query protocol, in `x-amzn-query-error` and in failed batch entries.
    pub query_code: &'static str,
    /// A fixed message that replaces the error's own in the query protocol.
    pub query_message: Option<&'static str>,
    /// HTTP status in AWS JSON and CBOR.
    pub json_status: u16,
    /// HTTP status in the query protocol and in REST protocols.
    pub query_status: u16,
    /// The party at fault.
    pub fault: FaultParty,
    /// Whether the shape belongs to the service's own model. Other shapes belong to AWS's common
    /// framework and use its namespace.
    pub modelled: bool,
    /// Its members in REST with JSON: the message by its name there, and perhaps `Type`.
    pub rest_members: &'static [&'static str],
}

impl ErrorSpec {
    /// A sender's error with the same name in both protocols and status 400.
    pub const fn sender(name: &'static str) -> ErrorSpec {
        ErrorSpec {
            shape: name,
            query_code: name,
            query_message: None,
            json_status: 400,
            query_status: 400,
            fault: FaultParty::Sender,
            modelled: true,
            rest_members: &["message"],
        }
    }

    /// Sets the members in REST with JSON.
    pub const fn rest_members(mut self, members: &'static [&'static str]) -> ErrorSpec {
        self.rest_members = members;
        self
    }

    /// Sets the query code.
    pub const fn query_code(mut self, code: &'static str) -> ErrorSpec {
        self.query_code = code;
        self
    }

    /// Sets a fixed message for the query protocol.
    pub const fn query_message(mut self, message: &'static str) -> ErrorSpec {
        self.query_message = Some(message);
        self
    }

    /// Sets the status in every protocol.
    pub const fn status(mut self, status: u16) -> ErrorSpec {
        self.json_status = status;
        self.query_status = status;
        self
    }

    /// Sets the status in the query protocol only.
    pub const fn query_status(mut self, status: u16) -> ErrorSpec {
        self.query_status = status;
        self
    }

    /// Marks the error as the service's fault, and sets the status in every protocol.
    pub const fn receiver(mut self, status: u16) -> ErrorSpec {
        self.fault = FaultParty::Receiver;
        self.status(status)
    }

    /// Marks the error as part of the common framework, and sets the status in every protocol.
    pub const fn common(mut self, status: u16) -> ErrorSpec {
        self.modelled = false;
        if status >= 500 {
            self.fault = FaultParty::Receiver;
        }
        self.status(status)
    }
}

/// An error that is sent to a client.
#[derive(Clone, PartialEq, Eq)]
pub struct ApiError {
    spec: &'static ErrorSpec,
    message: Cow<'static, str>,
    members: Option<Box<ErrorMembers>>,
}

impl ApiError {
    /// An error of the given kind. A message of more than 16 KiB is cut.
    pub fn new(spec: &'static ErrorSpec, message: impl Into<Cow<'static, str>>) -> ApiError {
        ApiError { spec, message: crate::text::truncate_message(message.into()), members: None }
    }

    /// Adds members that the JSON protocols show next to the message.
    pub fn with_members(mut self, members: ErrorMembers) -> ApiError {
        self.members = Some(Box::new(members));
        self
    }

    /// The additional members, if any.
    pub fn members(&self) -> Option<&ErrorMembers> {
        self.members.as_deref()
    }

    /// The kind of error.
    pub fn spec(&self) -> &'static ErrorSpec {
        self.spec
    }

    /// The human-readable message.
    pub fn message(&self) -> &str {
        &self.message
    }

    /// Whether it is of the given kind.
    pub fn is(&self, spec: &ErrorSpec) -> bool {
        self.spec == spec
    }
}

impl fmt::Debug for ApiError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self}")
    }
}

impl fmt::Display for ApiError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.spec.query_code, self.message)
    }
}

impl std::error::Error for ApiError {}

/// Why a request was not authenticated. The strings are messages for the client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AuthError {
    /// The request has no signature.
    Unsigned,
    /// The signature is malformed.
    Incomplete(String),
    /// The access key is unknown or inactive, or the session token is not its own.
    UnknownKey,
    /// The session has ended.
    ExpiredToken,
    /// The request was signed too long ago, or in the future.
    Skewed(String),
    /// The signature is wrong.
    Mismatch(String),
}

/// Declares a `static` [`ErrorSpec`] for each row.
#[macro_export]
macro_rules! specs {
    ($($(#[$doc:meta])* $name:ident = $spec:expr;)*) => {
        $($(#[$doc])* pub static $name: $crate::error::ErrorSpec = $spec;)*
    };
}
pub use specs;

specs! {
    /// The operation's name is unknown (query), or not allowed at this path.
    INVALID_ACTION = ErrorSpec::sender("InvalidAction").common(400);
    /// The operation's name is unknown (JSON), or the request names none (query).
    UNKNOWN_OPERATION = ErrorSpec::sender("UnknownOperationException").query_code("InvalidAction").common(400).query_status(404);
    /// The form is malformed.
    MALFORMED_QUERY = ErrorSpec::sender("MalformedQueryString").common(400);
    /// The body is compressed.
    UNSUPPORTED_MEDIA_TYPE = ErrorSpec::sender("UnsupportedMediaTypeException").common(415);
    /// The body is not JSON, or a member has the wrong type.
    SERIALIZATION = ErrorSpec::sender("SerializationException").query_code("MalformedInput").common(400);
    /// The body exceeds the server's size limit.
    REQUEST_TOO_LARGE = ErrorSpec::sender("RequestEntityTooLargeException").query_code("RequestEntityTooLarge").common(413);
    /// A header that the response depends on is malformed.
    MALFORMED_HTTP_REQUEST = ErrorSpec::sender("MalformedHttpRequestException").common(400);
    /// The body did not arrive in time.
    REQUEST_TIMEOUT = ErrorSpec::sender("RequestTimeoutException").query_code("RequestTimeout").common(408);
    /// A required member is missing.
    MISSING_PARAMETER = ErrorSpec::sender("MissingRequiredParameterException").query_code("MissingParameter").common(400);
    /// A value is out of range or does not fit the resource.
    INVALID_PARAMETER_VALUE = ErrorSpec::sender("InvalidParameterValueException").query_code("InvalidParameterValue").common(400);
    /// The request is not signed.
    MISSING_AUTHENTICATION_TOKEN = ErrorSpec::sender("MissingAuthenticationTokenException").query_code("MissingAuthenticationToken").common(403);
    /// The signature is not well formed.
    INCOMPLETE_SIGNATURE = ErrorSpec::sender("IncompleteSignatureException").query_code("IncompleteSignature").common(400);
    /// The request came over plain HTTP.
    INVALID_SECURITY = ErrorSpec::sender("InvalidSecurity").common(403);
    /// The caller may not do this.
    ACCESS_DENIED = ErrorSpec::sender("AccessDeniedException").query_code("AccessDenied").common(403);
    /// The server is overloaded. SDKs retry.
    THROTTLING = ErrorSpec::sender("ThrottlingException").query_code("Throttling").common(400);
    /// The server failed; the call may have had its effect.
    INTERNAL_FAILURE = ErrorSpec::sender("InternalFailure").common(500);
    /// Stored data has no good copy. SDKs do not retry. AWS has no such error.
    DATA_DAMAGED = ErrorSpec::sender("DataDamaged").common(424).receiver(424);
    /// No majority is reachable in time. SDKs retry.
    SERVICE_UNAVAILABLE = ErrorSpec::sender("ServiceUnavailable").common(503);
}

/// [`THROTTLING`], for services that have no throttling error of their own.
pub fn throttling() -> ApiError {
    ApiError::new(&THROTTLING, "Rate exceeded")
}

/// [`INTERNAL_FAILURE`]. Log the reason instead of sending it to the client.
pub fn internal_failure() -> ApiError {
    ApiError::new(
        &INTERNAL_FAILURE,
        "The request processing has failed because of an unknown error, exception or failure.",
    )
}

/// [`SERVICE_UNAVAILABLE`].
pub fn service_unavailable() -> ApiError {
    ApiError::new(
        &SERVICE_UNAVAILABLE,
        "The request has failed due to a temporary failure of the server.",
    )
}

/// [`SERVICE_UNAVAILABLE`] for a resource whose replicas were taken out of service: it lasts until
/// an operator acts.
pub fn quarantined() -> ApiError {
    ApiError::new(
        &SERVICE_UNAVAILABLE,
        "The request has failed because the replicas of the resource are quarantined. Nothing of it is lost; an operator has to act.",
    )
}

/// [`SERVICE_UNAVAILABLE`] for data that has left the disks.
pub fn tier_unavailable() -> ApiError {
    ApiError::new(
        &SERVICE_UNAVAILABLE,
        "The data is in tiered storage, which cannot be read now. If this persists, check the \
         object store and each node's --tier-url.",
    )
}

/// [`DATA_DAMAGED`].
pub fn data_damaged() -> ApiError {
    ApiError::new(
        &DATA_DAMAGED,
        "Stored data is missing or damaged, and the cluster has no good copy. An operator must \
         put it back or accept the loss. See `millrace status`.",
    )
}

/// [`REQUEST_TOO_LARGE`] with the greatest length that the server takes.
pub fn request_too_large(bytes_max: usize) -> ApiError {
    ApiError::new(
        &REQUEST_TOO_LARGE,
        format!("The request body must not be longer than {bytes_max} bytes."),
    )
}

/// [`REQUEST_TIMEOUT`].
pub fn request_timeout() -> ApiError {
    ApiError::new(&REQUEST_TIMEOUT, "The request body did not arrive in time.")
}

/// [`MISSING_AUTHENTICATION_TOKEN`].
pub fn missing_authentication_token() -> ApiError {
    ApiError::new(
        &MISSING_AUTHENTICATION_TOKEN,
        "The request must contain either a valid (registered) AWS access key ID or X.509 certificate.",
    )
}

/// [`INVALID_SECURITY`].
pub fn https_required() -> ApiError {
    ApiError::new(&INVALID_SECURITY, "The request must be made over HTTPS.")
}

/// [`ACCESS_DENIED`], with the resource named in the message.
pub fn access_denied(resource: &str) -> ApiError {
    ApiError::new(&ACCESS_DENIED, format!("Access to the resource {resource} is denied."))
}

/// [`MISSING_PARAMETER`].
pub fn missing_parameter(member: &str) -> ApiError {
    ApiError::new(&MISSING_PARAMETER, format!("The request must contain the parameter {member}."))
}

/// [`INVALID_PARAMETER_VALUE`] in AWS's usual wording.
pub fn invalid_value(
    value: impl fmt::Display,
    member: &str,
    reason: impl fmt::Display,
) -> ApiError {
    ApiError::new(
        &INVALID_PARAMETER_VALUE,
        format!("Value {value} for parameter {member} is invalid. Reason: {reason}"),
    )
}

/// `INVALID_PARAMETER_VALUE` for cases where AWS does not quote the value.
pub fn invalid(member: &str, reason: impl fmt::Display) -> ApiError {
    let message = format!("Value for parameter {member} is invalid. Reason: {reason}");
    ApiError::new(&INVALID_PARAMETER_VALUE, message)
}

/// The message for an account that has reached its quota. `resources` is the plural of what is
/// counted.
pub fn quota_reached(limit: u64, resources: &str) -> String {
    format!("The account has reached its limit of {limit} {resources} in this region.")
}
