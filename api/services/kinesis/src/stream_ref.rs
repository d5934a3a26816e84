//! ARNs of streams: `arn:aws:kinesis:<region>:<account>:stream/<name>`.

use std::fmt;

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use api_wire::timestamp::Timestamp;
use api_wire::types::{AccountId, Region};
use serde::{Serialize, Serializer};

use super::errors;
use super::shard_id::ShardId;
use super::stream_name::StreamName;

/// Which stream an operation is for.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct StreamRef {
    /// Where it is.
    pub region: Region,
    /// Whose stream.
    pub account: AccountId,
    /// Its name.
    pub name: StreamName,
}

impl StreamRef {
    /// The stream of an ARN, if it is one.
    pub fn read(arn: &str) -> Option<StreamRef> {
        let arn = Arn::parse(arn)?;
        let stream = StreamRef {
            region: Region::parse(arn.region)?,
            account: AccountId::parse(arn.account)?,
            name: StreamName::of_resource(arn.resource)?,
        };
        // The same parts may name another service's resource.
        stream.arn().is_named_by(arn).then_some(stream)
    }

    /// The caller's own stream of that name.
    pub fn own(caller: &Caller, name: StreamName) -> StreamRef {
        StreamRef {
            region: caller.region.clone(),
            account: caller.account.clone(),
            name,
        }
    }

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
        match given.map(Timestamp::as_millis).is_none_or(fits) {
            true => Ok(()),
            false => Err(errors::stream_not_found(self)),
        }
    }

    /// Each region serves its own streams only. A request without credentials is for no region.
    pub(super) fn check_region(&self, caller: &Caller) -> Result<(), ApiError> {
        match caller.access_key {
            Some(_) if self.region != caller.region => Err(errors::stream_not_found(self)),
            _ => Ok(()),
        }
    }

    /// The stream's ARN.
    pub fn arn(&self) -> Arn<'_> {
        self.arn_of(self.name.as_resource())
    }

    /// The ARN of something in the same place, such as a consumer of the stream.
    pub(super) fn arn_of<'a>(&'a self, resource: &'a str) -> Arn<'a> {
        Arn::new("kinesis", self.region.as_str(), self.account.as_str(), resource)
    }
}

impl fmt::Display for StreamRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.arn().fmt(f)
    }
}

impl Serialize for StreamRef {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::example::{caller, stream};

    const ARN: &str = "arn:aws:kinesis:us-east-1:111122223333:stream/clicks";

    #[test]
    fn a_stream_is_named_by_its_arn() {
        let stream = StreamRef::read(ARN).unwrap();
        assert_eq!(stream.name.as_str(), "clicks");
        assert_eq!(stream.to_string(), ARN);
        for other in [
            "clicks",
            "arn:aws:kinesis:us-east-1:111122223333:clicks",
            "arn:aws:kinesis:us-east-1:1:stream/clicks",
            "arn:aws:kinesis:us-east-1:111122223333:stream/clicks/consumer/c:1",
            "arn:aws:firehose:us-east-1:111122223333:stream/clicks",
        ] {
            assert_eq!(StreamRef::read(other), None, "{other}");
        }
    }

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
        let anyone = Caller {
            access_key: None,
            ..caller()
        };
        assert!(StreamRef::given(None, Some(arn), &anyone).is_ok());
    }
}
