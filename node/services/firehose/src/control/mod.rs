//! The operations that manage delivery streams. Each changes only the catalog, in one command.

use api_firehose::{EmptyOutput, errors};
use api_wire::error::ApiError;
use api_wire::tags::Tags;
use node_core::routing::catalog::ResourceView;
use raft::command::catalog::ResourceRecord;

use crate::Context;
use crate::stored::{self, DeliveryAttributes};
use crate::view::DeliveryStream;

mod checks;
pub(crate) mod encryption;
pub(crate) mod streams;
pub(crate) mod tags;

type Result<T = EmptyOutput> = std::result::Result<T, ApiError>;

/// A stream of the caller, with all changes that were acknowledged before the call.
pub(crate) async fn current(context: &Context<'_>, name: &str) -> Result<ResourceRecord> {
    context.catch_up().await?;
    let key = stored::key(&context.call.caller, name);
    let record = context.backend.catalog.read(|c| c.resource(&key).cloned());
    record.ok_or_else(|| errors::not_found(&context.call.caller, name))
}

/// Edits a stream, unless an earlier attempt of this call has done so.
async fn change(
    context: &Context<'_>,
    name: &str,
    edit: impl Fn(&mut DeliveryAttributes, &Tags) -> Result<()> + Sync,
) -> Result {
    let caller = &context.call.caller;
    let attributes = |view: &ResourceView<DeliveryStream>| {
        let mut attributes = view.record.attributes.clone();
        let mut stream = DeliveryAttributes::read(&view.record)?;
        edit(&mut stream, &view.record.tags)?;
        stream.write(&mut attributes);
        Ok(attributes)
    };
    let missing = || errors::not_found(caller, name);
    context.update(&stored::key(caller, name), missing, attributes).await?;
    Ok(EmptyOutput {})
}
