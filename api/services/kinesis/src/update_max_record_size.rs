//! `UpdateMaxRecordSize`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::integer::Integer;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::stream_ref::StreamRef;
use super::violations::Violations;
use super::wire;

/// What the greatest record may have, in KiB.
pub(super) const SIZE_KIB: (u32, u32) = (1024, 10_240);

/// The greatest size of a stream's records.
#[derive(Debug)]
pub struct Input {
    /// The stream.
    pub stream: StreamRef,
    /// Their size, with their partition keys.
    pub max_record_size_kib: u32,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    #[serde(rename = "StreamARN")]
    stream_arn: Option<String>,
    #[serde(rename = "MaxRecordSizeInKiB")]
    size: Option<Integer>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        let size = model.needed_number("maxRecordSizeInKiB", wire.size, SIZE_KIB);
        Ok(Input {
            stream: wire::stream(model, None, wire.stream_arn.as_deref(), caller)?,
            max_record_size_kib: size,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::example::{input, refusal, stream};

    #[test]
    fn records_have_from_one_to_ten_mebibytes() {
        let of = |size: u32| json!({ "StreamARN": stream("s"), "MaxRecordSizeInKiB": size });
        assert_eq!(input::<Input>(of(10_240)).unwrap().max_record_size_kib, 10_240);
        for (size, bound) in [(1023, "greater than or equal to 1024"), (10_241, "less than")] {
            let message = refusal::<Input>(of(size));
            assert!(message.contains(bound), "{message}");
        }
    }
}
