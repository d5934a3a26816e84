//! S3's errors. Codes and statuses are those of its API reference.

use std::fmt::Display;

use api_wire::error::{ApiError, ErrorSpec, SERVICE_UNAVAILABLE, specs};
use api_wire::json::JsonFragment;
use api_wire::signature::AuthError;

specs! {
    /// The caller may not do this.
    ACCESS_DENIED = ErrorSpec::sender("AccessDenied").status(403);
    /// The signature is malformed.
    MALFORMED_AUTHORIZATION = ErrorSpec::sender("AuthorizationHeaderMalformed");
    /// A checksum does not match the body.
    BAD_DIGEST = ErrorSpec::sender("BadDigest");
    /// Another account has the name.
    BUCKET_ALREADY_EXISTS = ErrorSpec::sender("BucketAlreadyExists").status(409);
    /// The caller already has the bucket.
    BUCKET_ALREADY_OWNED_BY_YOU = ErrorSpec::sender("BucketAlreadyOwnedByYou").status(409);
    /// The bucket still has objects.
    BUCKET_NOT_EMPTY = ErrorSpec::sender("BucketNotEmpty").status(409);
    /// Another conditional write of the key was in progress.
    CONDITIONAL_REQUEST_CONFLICT = ErrorSpec::sender("ConditionalRequestConflict").status(409);
    /// The upload is too large.
    ENTITY_TOO_LARGE = ErrorSpec::sender("EntityTooLarge");
    /// The upload, or a part that is not the last, is too small.
    ENTITY_TOO_SMALL = ErrorSpec::sender("EntityTooSmall");
    /// The session has ended.
    EXPIRED_TOKEN = ErrorSpec::sender("ExpiredToken");
    /// The body does not have its declared length or encoding.
    INCOMPLETE_BODY = ErrorSpec::sender("IncompleteBody");
    /// The access key is unknown.
    INVALID_ACCESS_KEY_ID = ErrorSpec::sender("InvalidAccessKeyId").status(403);
    /// A value is invalid.
    INVALID_ARGUMENT = ErrorSpec::sender("InvalidArgument");
    /// The name breaks S3's rules.
    INVALID_BUCKET_NAME = ErrorSpec::sender("InvalidBucketName");
    /// A listed part was not uploaded.
    INVALID_PART = ErrorSpec::sender("InvalidPart");
    /// The object has no such part.
    INVALID_PART_NUMBER = ErrorSpec::sender("InvalidPartNumber").status(416);
    /// The parts are not in ascending order.
    INVALID_PART_ORDER = ErrorSpec::sender("InvalidPartOrder");
    /// The range starts after the end of the object.
    INVALID_RANGE = ErrorSpec::sender("InvalidRange").status(416);
    /// The request is invalid in another way.
    INVALID_REQUEST = ErrorSpec::sender("InvalidRequest");
    /// The store lacks the storage class.
    INVALID_STORAGE_CLASS = ErrorSpec::sender("InvalidStorageClass");
    /// A tag breaks S3's rules.
    INVALID_TAG = ErrorSpec::sender("InvalidTag");
    /// The key is valid, but the store would take it for another.
    INVALID_URI = ErrorSpec::sender("InvalidURI");
    /// The key has more than 1,024 bytes.
    KEY_TOO_LONG = ErrorSpec::sender("KeyTooLongError");
    /// A bucket's policy is invalid.
    MALFORMED_POLICY = ErrorSpec::sender("MalformedPolicy");
    /// The form cannot be read.
    MALFORMED_POST = ErrorSpec::sender("MalformedPOSTRequest");
    /// The document cannot be read.
    MALFORMED_XML = ErrorSpec::sender("MalformedXML");
    /// The object's headers are too large.
    METADATA_TOO_LARGE = ErrorSpec::sender("MetadataTooLarge");
    /// The version is a delete marker.
    METHOD_NOT_ALLOWED = ErrorSpec::sender("MethodNotAllowed").status(405);
    /// An upload does not declare its length.
    MISSING_CONTENT_LENGTH = ErrorSpec::sender("MissingContentLength").status(411);
    /// The bucket has no default encryption.
    NO_ENCRYPTION = ErrorSpec::sender("ServerSideEncryptionConfigurationNotFoundError").status(404);
    /// The bucket has no lifecycle.
    NO_LIFECYCLE = ErrorSpec::sender("NoSuchLifecycleConfiguration").status(404);
    /// The bucket's ownership controls were deleted.
    NO_OWNERSHIP_CONTROLS = ErrorSpec::sender("OwnershipControlsNotFoundError").status(404);
    /// The bucket has no policy.
    NO_POLICY = ErrorSpec::sender("NoSuchBucketPolicy").status(404);
    /// The bucket's public access block was deleted.
    NO_PUBLIC_ACCESS_BLOCK = ErrorSpec::sender("NoSuchPublicAccessBlockConfiguration").status(404);
    /// The bucket does not exist.
    NO_SUCH_BUCKET = ErrorSpec::sender("NoSuchBucket").status(404);
    /// The object does not exist.
    NO_SUCH_KEY = ErrorSpec::sender("NoSuchKey").status(404);
    /// The bucket has no tags.
    NO_SUCH_TAG_SET = ErrorSpec::sender("NoSuchTagSet").status(404);
    /// The multipart upload does not exist.
    NO_SUCH_UPLOAD = ErrorSpec::sender("NoSuchUpload").status(404);
    /// The version does not exist.
    NO_SUCH_VERSION = ErrorSpec::sender("NoSuchVersion").status(404);
    /// The operation or option is not served.
    NOT_IMPLEMENTED = ErrorSpec::sender("NotImplemented").status(501);
    /// A condition in a header does not hold.
    PRECONDITION_FAILED = ErrorSpec::sender("PreconditionFailed").status(412);
    /// The client's clock is wrong.
    REQUEST_TIME_TOO_SKEWED = ErrorSpec::sender("RequestTimeTooSkewed").status(403);
    /// The signature is wrong.
    SIGNATURE_DOES_NOT_MATCH = ErrorSpec::sender("SignatureDoesNotMatch").status(403);
    /// The node or the store is overloaded. SDKs retry.
    SLOW_DOWN = ErrorSpec::sender("SlowDown").receiver(503);
    /// The quota is reached.
    TOO_MANY_BUCKETS = ErrorSpec::sender("TooManyBuckets");
    /// The body is not the one that was signed.
    HASH_MISMATCH = ErrorSpec::sender("XAmzContentSHA256Mismatch");
}

/// The errors of a store that reach the client under their own code.
#[rustfmt::skip]
static RELAYED: &[&ErrorSpec] = &[
    &BUCKET_ALREADY_EXISTS, &BUCKET_ALREADY_OWNED_BY_YOU, &BUCKET_NOT_EMPTY,
    &CONDITIONAL_REQUEST_CONFLICT, &ENTITY_TOO_LARGE, &ENTITY_TOO_SMALL, &INVALID_ARGUMENT,
    &INVALID_BUCKET_NAME, &INVALID_PART, &INVALID_PART_ORDER, &INVALID_RANGE, &INVALID_TAG,
    &KEY_TOO_LONG, &METADATA_TOO_LARGE, &NO_SUCH_BUCKET, &NO_SUCH_KEY, &NO_SUCH_UPLOAD,
    &NOT_IMPLEMENTED, &PRECONDITION_FAILED, &SLOW_DOWN, &TOO_MANY_BUCKETS, &INVALID_PART_NUMBER,
    &INVALID_STORAGE_CLASS, &METHOD_NOT_ALLOWED, &NO_ENCRYPTION, &NO_LIFECYCLE, &NO_SUCH_VERSION,
];

/// The errors whose documents have the element `BucketName`.
#[rustfmt::skip]
static OF_BUCKET: &[&ErrorSpec] = &[
    &BUCKET_ALREADY_EXISTS, &BUCKET_ALREADY_OWNED_BY_YOU, &BUCKET_NOT_EMPTY, &NO_ENCRYPTION,
    &NO_LIFECYCLE, &NO_OWNERSHIP_CONTROLS, &NO_POLICY, &NO_PUBLIC_ACCESS_BLOCK, &NO_SUCH_BUCKET,
    &NO_SUCH_TAG_SET,
];

/// Adds the element that names an error's bucket or key, unless the error has elements.
pub fn naming(error: ApiError, bucket: &str, key: &str) -> ApiError {
    let (element, name) = if OF_BUCKET.iter().any(|spec| error.is(spec)) {
        ("BucketName", bucket)
    } else if error.is(&NO_SUCH_KEY) || error.is(&NO_SUCH_VERSION) {
        ("Key", key)
    } else {
        return error;
    };
    if error.members().is_some() {
        return error;
    }
    error.with_members([(element, JsonFragment::of(&name))].into())
}

/// The client's error for a store's. A denial concerns the node's credentials, so it is not the
/// client's fault, and its message is withheld.
pub fn of_store(status: u16, code: &str, message: &str) -> ApiError {
    match (RELAYED.iter().find(|spec| spec.shape == code), status) {
        (_, 401 | 403) => store_failed("it denied the node's request"),
        (Some(spec), _) => ApiError::new(spec, message.to_owned()),
        (None, 412) => precondition_failed(),
        (None, 416) => invalid_range(),
        (None, 429) => slow_down(),
        (None, 400 | 405 | 409) if code != "RequestTimeout" => {
            invalid_request(format!("The object store rejected the request: {code:.64}"))
        }
        (None, _) => store_failed(format_args!("it answered with status {status} {code:.64}")),
    }
}

/// `ServiceUnavailable`, with the reason. A write may have had its effect.
pub fn store_failed(reason: impl Display) -> ApiError {
    ApiError::new(&SERVICE_UNAVAILABLE, format!("The object store failed: {reason}"))
}

/// [`NOT_IMPLEMENTED`]. `feature` is the object of a sentence.
pub fn not_implemented(feature: impl Display) -> ApiError {
    ApiError::new(&NOT_IMPLEMENTED, format!("This S3 gateway does not support {feature}."))
}

/// [`INVALID_ARGUMENT`].
pub fn invalid_argument(message: impl Into<String>) -> ApiError {
    ApiError::new(&INVALID_ARGUMENT, message.into())
}

/// [`INVALID_REQUEST`].
pub fn invalid_request(message: impl Into<String>) -> ApiError {
    ApiError::new(&INVALID_REQUEST, message.into())
}

/// [`ACCESS_DENIED`].
pub fn access_denied(message: impl Into<String>) -> ApiError {
    ApiError::new(&ACCESS_DENIED, message.into())
}

/// [`NO_SUCH_BUCKET`].
pub fn no_such_bucket() -> ApiError {
    ApiError::new(&NO_SUCH_BUCKET, "The specified bucket does not exist")
}

/// [`NO_SUCH_KEY`].
pub fn no_such_key() -> ApiError {
    ApiError::new(&NO_SUCH_KEY, "The specified key does not exist.")
}

/// [`MALFORMED_XML`].
pub(crate) fn malformed_xml() -> ApiError {
    ApiError::new(&MALFORMED_XML, "The XML is malformed, or does not fit the operation.")
}

/// [`INCOMPLETE_BODY`].
pub fn incomplete_body() -> ApiError {
    ApiError::new(&INCOMPLETE_BODY, "The body does not have its declared length or encoding.")
}

/// [`ENTITY_TOO_LARGE`].
pub fn entity_too_large() -> ApiError {
    ApiError::new(&ENTITY_TOO_LARGE, "The upload is larger than allowed.")
}

/// [`PRECONDITION_FAILED`].
pub fn precondition_failed() -> ApiError {
    ApiError::new(&PRECONDITION_FAILED, "A condition of the request does not hold.")
}

/// [`INVALID_RANGE`].
pub fn invalid_range() -> ApiError {
    ApiError::new(&INVALID_RANGE, "The range is outside the object.")
}

/// [`SLOW_DOWN`].
pub fn slow_down() -> ApiError {
    ApiError::new(&SLOW_DOWN, "Please reduce your request rate.")
}

pub(crate) fn unauthenticated(error: AuthError) -> ApiError {
    match error {
        AuthError::Unsigned => access_denied("Access Denied"),
        AuthError::Incomplete(message) => ApiError::new(&MALFORMED_AUTHORIZATION, message),
        AuthError::UnknownKey => {
            ApiError::new(&INVALID_ACCESS_KEY_ID, "The access key id or its token is unknown.")
        }
        AuthError::ExpiredToken => ApiError::new(&EXPIRED_TOKEN, "The provided token has expired."),
        AuthError::Skewed(message) if message == URL_EXPIRED => access_denied(message),
        AuthError::Skewed(message) => ApiError::new(&REQUEST_TIME_TOO_SKEWED, message),
        AuthError::Mismatch(message) => ApiError::new(&SIGNATURE_DOES_NOT_MATCH, message),
    }
}

/// S3's message for a presigned URL after its end.
pub(crate) const URL_EXPIRED: &str = "Request has expired";
