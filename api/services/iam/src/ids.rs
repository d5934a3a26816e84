//! Unique ids and access key ids: a prefix of four letters, and a number in base 32.

const BASE_32: &[u8; 32] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
/// The prefix of long-term access key ids.
pub const LONG_TERM: &str = "AKIA";
/// The prefix of the access key ids of sessions.
pub const TEMPORARY: &str = "ASIA";
/// An access key id has 80 bits: the account, and then this many random ones.
const RANDOM_BITS: u32 = 40;
const KEY_DIGITS: usize = 16;
const UNIQUE_DIGITS: usize = 17;

/// An entity's id of 21 characters, such as `AIDA...` for a user.
pub fn unique_id(prefix: &str, random: u128) -> String {
    encode(prefix, random, UNIQUE_DIGITS)
}

/// An access key id of 20 characters. It contains the account, because sessions are not stored.
pub fn access_key_id(prefix: &str, account: &str, random: u64) -> String {
    let account: u128 = account.parse().unwrap_or_default();
    let random = u128::from(random) % (1 << RANDOM_BITS);
    encode(prefix, account << RANDOM_BITS | random, KEY_DIGITS)
}

/// The account in an access key id. As on AWS, this does not mean that the key exists.
pub fn account_of(access_key_id: &str) -> Option<String> {
    let (prefix, digits) = access_key_id.split_at_checked(LONG_TERM.len())?;
    if ![LONG_TERM, TEMPORARY].contains(&prefix) || digits.len() != KEY_DIGITS {
        return None;
    }
    let number = digits.bytes().try_fold(0, |number: u128, digit| {
        Some(number << 5 | BASE_32.iter().position(|known| *known == digit)? as u128)
    })?;
    Some(format!("{:012}", number >> RANDOM_BITS)).filter(|account| account.len() == 12)
}

fn encode(prefix: &str, number: u128, digits: usize) -> String {
    let digit = |position| char::from(BASE_32[((number >> (5 * position)) % 32_u128) as usize]);
    prefix.chars().chain((0..digits).rev().map(digit)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_access_key_id_names_its_account() {
        for account in ["000000000000", "012345678901", "999999999999"] {
            let id = access_key_id(TEMPORARY, account, u64::MAX);
            assert_eq!((id.len(), account_of(&id).as_deref()), (20, Some(account)));
        }
        for other in ["", "AKIé", "AKIAAAAA", "AIDAAAAAAAAAAAAAAAAA", "AKIA7777777777777777"] {
            assert_eq!(account_of(other), None, "{other}");
        }
    }
}
