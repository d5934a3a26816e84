//! What requests about the encryption of a stream have in common. The key is kept and shown, and
//! encrypts nothing.

use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::rules::KEY_ID;
use super::stream_ref::StreamRef;
use super::stream_settings::EncryptionType;
use super::violations::Violations;
use super::{errors, wire};

/// A stream and a key as requests have them.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct EncryptionWire {
    stream_name: Option<String>,
    #[serde(rename = "StreamARN")]
    stream_arn: Option<String>,
    encryption_type: Option<String>,
    key_id: Option<String>,
}

impl EncryptionWire {
    /// The stream and the key. Only a key of the key service encrypts.
    pub(super) fn check(self, caller: &Caller) -> Result<(StreamRef, String), ApiError> {
        let mut model = Violations::default();
        let kind = self.encryption_type.as_deref();
        let kind = model.needed_choice("encryptionType", kind);
        let key = model.needed_text("keyId", self.key_id, &KEY_ID);
        let (name, arn) = (self.stream_name.as_deref(), self.stream_arn.as_deref());
        let stream = wire::stream(model, name, arn, caller)?;
        match kind {
            EncryptionType::Kms => Ok((stream, key)),
            EncryptionType::None => Err(errors::no_encryption_type()),
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::example::{input, refusal};
    use crate::start_stream_encryption::Input;

    #[test]
    fn a_key_encrypts_a_stream() {
        let key = "alias/aws/kinesis";
        let wire = json!({ "StreamName": "s", "EncryptionType": "KMS", "KeyId": key });
        assert_eq!(input::<Input>(wire).unwrap().key_id, key);
        let wire = json!({ "StreamName": "s", "EncryptionType": "NONE", "KeyId": key });
        assert_eq!(refusal::<Input>(wire), errors::no_encryption_type().to_string());
        let message = refusal::<Input>(json!({ "StreamName": "s", "EncryptionType": "X" }));
        for text in ["enum value set: [NONE, KMS]", "null at 'keyId'"] {
            assert!(message.contains(text), "{message}");
        }
    }
}
