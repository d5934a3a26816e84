//! `GetCallerIdentity`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

/// The prefix of the ids of IAM users.
const USER_PREFIX: &str = "AIDA";
/// The characters after the prefix: 17 of base 32.
const USER_ID_LENGTH: usize = 17;
const BASE_32: &[u8; 32] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

/// The request has no members.
#[derive(Clone, Copy, Debug, Deserialize)]
pub struct Input {}

impl protocol::Input for Input {
    type Wire = Input;

    fn check(wire: Input, _: &Caller) -> Result<Input, ApiError> {
        Ok(wire)
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

/// Who calls.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    arn: String,
    user_id: String,
    account: String,
}

impl From<&Caller> for Output {
    /// The id of an account's root is the account id, as on AWS. A user's id follows from its ARN,
    /// so that all nodes give the same one.
    fn from(caller: &Caller) -> Output {
        let (arn, account) = (caller.principal_arn(), caller.account.to_string());
        let user_id = match arn.ends_with(":root") {
            true => account.clone(),
            false => {
                let digest = Sha256::digest(&arn).into_iter().take(USER_ID_LENGTH);
                let letters = digest.map(|byte| char::from(BASE_32[usize::from(byte % 32)]));
                USER_PREFIX.chars().chain(letters).collect()
            }
        };
        Output {
            arn,
            user_id,
            account,
        }
    }
}
