//! Records how a message became a dead letter. The record is part of the message's attributes, so
//! other messages pay nothing for it.

use bytes::Bytes;
use node_core::routing::catalog::CatalogView;
use prost::Message as _;
use raft::command::queue::{DeadLetterOrigin, StoredAttributes};

/// The origin of a dead letter that is sent now.
pub fn new(
    catalog: &CatalogView,
    source: &str,
    attempts: u32,
    cause: &'static str,
) -> Box<DeadLetterOrigin> {
    Box::new(DeadLetterOrigin {
        source: source.to_owned(),
        time_ms: catalog.time().0,
        attempts,
        cause: cause.to_owned(),
    })
}

/// Adds an origin to encoded attributes.
pub fn attach(attributes: Bytes, origin: Box<DeadLetterOrigin>) -> Bytes {
    let others = StoredAttributes::decode(attributes).unwrap_or_default();
    StoredAttributes { origin: Some(origin), ..others }.encode_to_vec().into()
}
