//! `StopStreamEncryption`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;

use super::encryption::EncryptionWire;
use super::stream_ref::StreamRef;

/// A stream that is not to be encrypted any more.
#[derive(Debug)]
pub struct Input {
    /// The stream.
    pub stream: StreamRef,
    /// The key.
    pub key_id: String,
}

impl protocol::Input for Input {
    type Wire = EncryptionWire;

    fn check(wire: EncryptionWire, caller: &Caller) -> Result<Input, ApiError> {
        let (stream, key_id) = wire.check(caller)?;
        Ok(Input { stream, key_id })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}
