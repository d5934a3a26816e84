//! The challenges in a `WWW-Authenticate` header (RFC 9110, section 11.6.1).

use std::collections::BTreeMap;

/// A longer header is ignored. Its values would be copied into the next request.
const HEADER_BYTES_MAX: usize = 4 << 10;

/// One way to authenticate that a server offers.
pub(super) struct AuthChallenge {
    /// In lower case.
    pub(super) scheme: String,
    /// By their names in lower case, without quotes.
    parameters: BTreeMap<String, String>,
}

impl AuthChallenge {
    /// Reads all challenges of a header, and skips what is malformed.
    pub(super) fn all(header: &str) -> Vec<AuthChallenge> {
        let mut challenges: Vec<AuthChallenge> = Vec::new();
        let mut rest = if header.len() <= HEADER_BYTES_MAX { header } else { "" };
        loop {
            rest = rest.trim_start_matches([' ', '\t', ',']);
            if rest.is_empty() {
                return challenges;
            }
            let (name, after) = take_until(rest, &[' ', '\t', ',', '=']);
            let name = name.to_ascii_lowercase();
            let Some(after) = after.trim_start().strip_prefix('=') else {
                challenges.push(AuthChallenge { scheme: name, parameters: BTreeMap::new() });
                rest = after;
                continue;
            };
            let (value, after) = take_value(after.trim_start());
            if let Some(challenge) = challenges.last_mut() {
                challenge.parameters.insert(name, value);
            }
            rest = after;
        }
    }

    pub(super) fn get(&self, name: &str) -> Option<&str> {
        self.parameters.get(name).map(String::as_str)
    }
}

fn take_until<'a>(input: &'a str, ends: &[char]) -> (&'a str, &'a str) {
    input.split_at(input.find(ends).unwrap_or(input.len()))
}

/// Splits off a token or a quoted string.
fn take_value(input: &str) -> (String, &str) {
    let Some(quoted) = input.strip_prefix('"') else {
        let (token, rest) = take_until(input, &[' ', '\t', ',']);
        return (token.to_owned(), rest);
    };
    let (mut value, mut chars) = (String::new(), quoted.chars());
    while let Some(next) = chars.next() {
        match next {
            '"' => break,
            '\\' => value.extend(chars.next()),
            _ => value.push(next),
        }
    }
    (value, chars.as_str())
}
