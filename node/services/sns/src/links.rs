//! Signs the secrets in the links that confirm and end subscriptions.
//!
//! Anyone can call such a link. Only the topic's group knows the real tokens and ids, and asking it
//! wakes it and writes to its log. So each has a signature that any node checks from the catalog.

use std::collections::BTreeMap;

use api_sns::topic_arn::TopicRef;
use api_wire::error::{self, ApiError};
use node_core::routing::catalog::CatalogView;
use node_core::service::{fresh_invocation, random_id};
use raft::command::catalog::ResourceRecord;
use raft::env::Env;
use raft::types::GroupId;
use ring::hmac;
use ring::rand::{SecureRandom, SystemRandom};

use crate::view::{deliveries_key, topic_of};

/// The attribute of a topic's delivery queue that holds the key. No operation shows it.
const SECRET: &str = "LinkSecret";
/// A token's first digits name the topic's group.
const GROUP_DIGITS: usize = 16;
/// Its random part follows, and then that part's signature. AWS's tokens are about as long.
const RANDOM_BYTES: usize = 32;

/// The key for one topic's links.
pub(crate) struct LinkKey(hmac::Key);

impl LinkKey {
    /// The attributes that give a new delivery queue its key.
    pub(crate) fn new_attributes(env: &Env) -> BTreeMap<String, String> {
        BTreeMap::from([(SECRET.to_owned(), hex::encode(fresh_invocation(env)))])
    }

    pub(crate) fn of(deliveries: &ResourceRecord) -> LinkKey {
        let secret = deliveries.attributes.get(SECRET).map_or("", String::as_str);
        LinkKey(hmac::Key::new(hmac::HMAC_SHA256, secret.as_bytes()))
    }

    /// A topic's key, if the local catalog has it.
    pub(crate) fn find(catalog: &CatalogView, topic: &TopicRef) -> Option<LinkKey> {
        catalog.read(|c| c.resource(&deliveries_key(topic)).map(LinkKey::of))
    }

    /// A confirmation token, in hexadecimal digits.
    pub(crate) fn new_token(&self, topic: GroupId) -> Result<String, ApiError> {
        let mut random = [0; RANDOM_BYTES];
        SystemRandom::new().fill(&mut random).map_err(|_| error::internal_failure())?;
        let signature = hex::encode(hmac::sign(&self.0, &random));
        Ok(format!("{:0GROUP_DIGITS$x}{}{signature}", topic.0, hex::encode(random)))
    }

    /// The id of a subscription that its unsubscribe link may end.
    pub(crate) fn new_id(&self, env: &Env) -> [u8; 16] {
        self.signed(random_id(env).0)
    }

    pub(crate) fn has_issued(&self, id: [u8; 16]) -> bool {
        u128::from_be_bytes(self.signed(id)) == u128::from_be_bytes(id)
    }

    /// Replaces the second half of a UUID by the signature of the first, except for its variant.
    fn signed(&self, mut id: [u8; 16]) -> [u8; 16] {
        let signature = hmac::sign(&self.0, &id[..8]);
        id[8..].copy_from_slice(&signature.as_ref()[..8]);
        id[8] = (id[8] & 0x3f) | 0x80;
        id
    }
}

/// The topic that signed a confirmation token, as far as the local catalog knows.
pub(crate) fn issuer_of(catalog: &CatalogView, token: &str) -> Option<TopicRef> {
    let (group, rest) = token.split_at_checked(GROUP_DIGITS)?;
    let group = GroupId(u64::from_str_radix(group, 16).ok()?);
    let topic = topic_of(&catalog.read(|c| c.group(group)?.resource.clone())?)?;
    let rest = hex::decode(rest).ok()?;
    let (random, signature) = rest.split_first_chunk::<RANDOM_BYTES>()?;
    hmac::verify(&LinkKey::find(catalog, &topic)?.0, random, signature).ok()?;
    Some(topic)
}
