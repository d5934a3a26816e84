//! ARNs of consumers with enhanced fan-out: the stream's ARN and `/consumer/<name>:<created>`.

use std::fmt;

use serde::{Serialize, Serializer};

use super::patterns::is_name;
use super::stream_ref::StreamRef;

const LENGTH_MAX: usize = 128;
const TYPE: &str = "/consumer/";

/// The consumer that an operation targets.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ConsumerRef {
    /// The stream that it reads.
    pub stream: StreamRef,
    /// Its name: 1 to 128 of `[a-zA-Z0-9_.-]`.
    pub name: String,
    /// The registration time in seconds since 1970. It distinguishes consumers with the same name.
    pub created_seconds: u64,
}

impl ConsumerRef {
    /// The consumer of an ARN, if it is one.
    pub fn read(arn: &str) -> Option<ConsumerRef> {
        let (stream, consumer) = arn.split_once(TYPE)?;
        let (name, created) = consumer.split_once(':')?;
        let consumer = ConsumerRef {
            stream: StreamRef::read(stream)?,
            name: name.to_owned(),
            created_seconds: created.parse().ok()?,
        };
        let is_canonical = consumer.created_seconds.to_string() == created;
        let valid = is_name(name) && name.len() <= LENGTH_MAX && is_canonical;
        valid.then_some(consumer)
    }

    /// The resource part of its ARN, for [`StreamRef::arn_of`].
    pub(super) fn resource(&self) -> String {
        let stream = self.stream.name.as_resource();
        format!("{stream}{TYPE}{}:{}", self.name, self.created_seconds)
    }
}

impl fmt::Display for ConsumerRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.stream.arn_of(&self.resource()).fmt(f)
    }
}

impl Serialize for ConsumerRef {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_consumer_is_named_by_its_arn() {
        let stream = "arn:aws:kinesis:us-east-2:123456789012:stream/clicks";
        let arn = format!("{stream}/consumer/con.1:1540591608");
        let consumer = ConsumerRef::read(&arn).unwrap();
        assert_eq!(consumer.to_string(), arn);
        assert_eq!((consumer.name.as_str(), consumer.created_seconds), ("con.1", 1_540_591_608));
        for other in [
            stream,
            &format!("{stream}/consumer/c"),
            &format!("{stream}/consumer/:1"),
            &format!("{stream}/consumer/c:+1"),
            &format!("{stream}/consumer/c:01"),
            &format!("{stream}/consumer/c d:1"),
            &format!("{stream}/consumer/{}:1", "c".repeat(129)),
        ] {
            assert_eq!(ConsumerRef::read(other), None, "{other}");
        }
    }
}
