//! Checks the members by which a request names a stream.

use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use api_wire::timestamp::Timestamp;

use super::errors;
use super::shard_id::ShardId;
use super::stream_name::StreamName;
use super::stream_ref::StreamRef;

impl StreamRef {
    /// The stream that a request names in `StreamName`, `StreamARN` or both. Both keep the bounds
    /// of the model.
    ///
    /// # Errors
    /// `InvalidArgumentException` if neither is there, or if they name two streams.
    /// `ResourceNotFoundException` if the stream is in another region, whose streams this one does
    /// not have.
    pub(super) fn given(
        name: Option<&str>,
        arn: Option<&str>,
        caller: &Caller,
    ) -> Result<StreamRef, ApiError> {
        let own = match name {
            Some(name) => Some(StreamName::parse(name).ok_or_else(errors::no_stream_named)?),
            None => None,
        };
        let Some(arn) = arn else {
            let own = own.ok_or_else(errors::no_stream_named)?;
            return Ok(StreamRef::own(caller, own));
        };
        let stream = StreamRef::read(arn).ok_or_else(|| errors::invalid_arn("StreamARN", arn))?;
        if own.is_some_and(|own| own != stream.name) {
            return Err(errors::two_streams_named());
        }
        stream.check_region(caller)?;
        Ok(stream)
    }

    /// [`StreamRef::given`], for the members of a request.
    pub(super) fn from_members(
        name: &Option<String>,
        arn: &Option<String>,
        caller: &Caller,
    ) -> Result<StreamRef, ApiError> {
        StreamRef::given(name.as_deref(), arn.as_deref(), caller)
    }

    /// [`StreamRef::given`], for a request that has no `StreamName`.
    pub(super) fn from_arn<'a>(
        arn: impl Into<Option<&'a String>>,
        caller: &Caller,
    ) -> Result<StreamRef, ApiError> {
        StreamRef::given(None, arn.into().map(String::as_str), caller)
    }

    /// The shard of this stream that a request names.
    pub(super) fn shard(&self, id: &str) -> Result<ShardId, ApiError> {
        ShardId::read(id).ok_or_else(|| errors::no_shard_id(id, self))
    }

    /// Rejects a request for an earlier or later stream of the same name. Not all clients send
    /// fractions of the second, and some lose a millisecond when they convert the time.
    pub(super) fn check_created(
        &self,
        given: Option<Timestamp>,
        created_ms: u64,
    ) -> Result<(), ApiError> {
        let fits = |given_ms: u64| {
            given_ms == created_ms / 1000 * 1000 || given_ms.abs_diff(created_ms) <= 1
        };
        if given.map(Timestamp::as_millis).is_none_or(fits) {
            Ok(())
        } else {
            Err(errors::stream_not_found(self))
        }
    }

    /// Each region serves its own streams only. A request without credentials is for no region.
    pub(super) fn check_region(&self, caller: &Caller) -> Result<(), ApiError> {
        match caller.access_key {
            Some(_) if self.region != caller.region => Err(errors::stream_not_found(self)),
            _ => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::example::{caller, stream};

    const ARN: &str = "arn:aws:kinesis:us-east-1:111122223333:stream/clicks";

    #[test]
    fn a_request_names_a_stream_by_name_or_arn() {
        let caller = caller();
        let given = |name, arn| StreamRef::given(name, arn, &caller);
        assert_eq!(given(Some("clicks"), None), Ok(stream("clicks")));
        let others = given(None, Some(ARN)).unwrap();
        assert_eq!(others.account.as_str(), "111122223333");
        assert_eq!(given(Some("clicks"), Some(ARN)), Ok(others));
        assert_eq!(given(Some("x"), Some(ARN)), Err(errors::two_streams_named()));
        assert_eq!(given(None, None), Err(errors::no_stream_named()));
    }

    #[test]
    fn streams_of_other_regions_are_not_found() {
        let arn = "arn:aws:kinesis:eu-west-1:000000000000:stream/clicks";
        let error = StreamRef::given(None, Some(arn), &caller()).unwrap_err();
        assert_eq!(error, errors::stream_not_found(&StreamRef::read(arn).unwrap()));
        let anyone = Caller { access_key: None, ..caller() };
        assert!(StreamRef::given(None, Some(arn), &anyone).is_ok());
    }
}
