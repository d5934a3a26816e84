//! The operations that manage functions and layers. Each changes a record in one command.

use std::sync::Arc;

use api_lambda::{EmptyOutput, errors};
use api_wire::error::{ApiError, service_unavailable};
use api_wire::page::{self, ListIdentity};
use api_wire::timestamp::utc;
use node_core::routing::catalog::ResourceView;
use node_core::service::random_id;

use crate::Context;
use crate::function::{FunctionName, FunctionRecord};

pub(crate) mod aliases;
pub(crate) mod describe;
pub(crate) mod functions;
pub(crate) mod invocation_settings;
pub(crate) mod layers;
pub(crate) mod policies;
pub(crate) mod settings;
mod sources;
pub(crate) mod tags;

type Result<T = EmptyOutput> = std::result::Result<T, ApiError>;

/// AWS returns no more, whatever `MaxItems` is.
const PAGE_MAX: u32 = 50;

fn qualified(
    context: &Context<'_>,
    name: &str,
    qualifier: &Option<String>,
) -> Result<FunctionName> {
    FunctionName::parse(&context.call.caller, name, qualifier.as_deref())
}

/// The name in an operation on a whole function.
fn unqualified(context: &Context<'_>, name: &str) -> Result<FunctionName> {
    let mut name = qualified(context, name, &None)?;
    api_lambda::ensure!(
        name.qualifier.take().is_none_or(|qualifier| qualifier == crate::function::LATEST),
        "This operation applies to a function, not to one of its versions or aliases."
    );
    Ok(name)
}

/// A function with all changes that were acknowledged before the call.
async fn current(
    context: &Context<'_>,
    name: &FunctionName,
) -> Result<Arc<ResourceView<FunctionRecord>>> {
    context.catch_up().await?;
    context.backend.catalog.local_resource(&name.key).ok_or_else(|| name.not_found())
}

/// Edits a function and returns the result.
async fn change(
    context: &Context<'_>,
    name: &FunctionName,
    edit: impl Fn(&mut FunctionRecord) -> Result<()> + Sync,
) -> Result<FunctionRecord> {
    context.edit(&name.key, &|| name.not_found(), &edit, FunctionRecord::attributes).await
}

/// Replaces a revision, if it is the one that the caller expects.
fn revise(context: &Context<'_>, revision: &mut String, expected: &Option<String>) -> Result<()> {
    if expected.as_ref().is_some_and(|expected| expected != revision) {
        return Err(errors::precondition_failed(
            "The Revision Id provided does not match the latest Revision Id. Call the \
             GetFunction/GetAlias API to retrieve the latest Revision Id",
        ));
    }
    *revision = random_id(&context.backend.env).to_string();
    Ok(())
}

fn now_ms(context: &Context<'_>) -> Result<u64> {
    Ok(context.backend.env.clock.stamp().ok_or_else(service_unavailable)?.0)
}

fn timestamp(time_ms: u64) -> String {
    utc(time_ms).format("%FT%T%.3f%z").to_string()
}

/// The part of a list that a request asks for.
struct Page {
    list: ListIdentity,
    /// The sort key of the previous page's last item.
    after: String,
    size: usize,
}

impl Page {
    fn new(context: &Context<'_>, marker: Option<String>, size: Option<u32>) -> Result<Page> {
        let list = ListIdentity::of(&[&context.action()]);
        let after = marker.map_or(Ok(String::new()), |marker| list.open(&marker));
        let after = after.map_err(|_| errors::invalid("The Marker is invalid."))?;
        Ok(Page { list, after, size: size.unwrap_or(PAGE_MAX).min(PAGE_MAX) as usize })
    }

    /// Takes items with rising sort keys. Returns those of the page, and the next marker.
    fn take<T>(&self, all: impl Iterator<Item = (String, T)>) -> (Option<Vec<T>>, Option<String>) {
        let (items, has_more) = page::take(all.filter(|(key, _)| *key > self.after), self.size);
        let marker = items.last().filter(|_| has_more).map(|(key, _)| self.list.token(key));
        (Some(items.into_iter().map(|(_, item)| item).collect()), marker)
    }
}
