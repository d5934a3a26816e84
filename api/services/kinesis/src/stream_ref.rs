//! ARNs of streams: `arn:aws:kinesis:<region>:<account>:stream/<name>`.

use std::fmt;

use api_wire::arn::Arn;
use api_wire::sigv4::Caller;
use api_wire::types::{AccountId, Region};
use serde::{Serialize, Serializer};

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
        StreamRef { region: caller.region.clone(), account: caller.account.clone(), name }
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
}
