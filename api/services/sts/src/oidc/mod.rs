//! OpenID Connect: a provider's discovery document, its keys, and the tokens that it signs.
//!
//! All three are untrusted input. The node fetches the documents and supplies the time.

mod keys;
#[cfg(test)]
mod tests;
mod token;

pub use keys::{KeySet, discovery_url, key_set_url};
pub use token::{UnverifiedToken, WebIdentity};
