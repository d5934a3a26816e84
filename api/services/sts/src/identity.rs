//! The identity of a caller.

use api_wire::sigv4::Caller;
use sha2::{Digest, Sha256};

use super::generated::GetCallerIdentityOutput;

/// The prefix of the ids of IAM users.
const USER_PREFIX: &str = "AIDA";
/// The characters after the prefix: 17 of base 32.
const USER_ID_LENGTH: usize = 17;
const BASE_32: &[u8; 32] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

impl From<&Caller> for GetCallerIdentityOutput {
    /// The id of an account's root is the account id, as on AWS. A user's id follows from its ARN,
    /// so that all nodes give the same one.
    fn from(caller: &Caller) -> Self {
        let (arn, account) = (caller.principal_arn(), caller.account.to_string());
        let user_id = match arn.ends_with(":root") {
            true => account.clone(),
            false => {
                let digest = Sha256::digest(&arn).into_iter().take(USER_ID_LENGTH);
                let letters = digest.map(|byte| char::from(BASE_32[usize::from(byte % 32)]));
                USER_PREFIX.chars().chain(letters).collect()
            }
        };
        GetCallerIdentityOutput {
            arn: Some(arn),
            user_id: Some(user_id),
            account: Some(account),
        }
    }
}
