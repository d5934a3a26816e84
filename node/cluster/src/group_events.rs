//! How the journal's events name a group.

use node_core::journal::JournalEvent;
use node_core::routing::catalog::CatalogView;
use raft::types::GroupId;

/// Makes the group's resource the subject. The event also gets the resource's type, because the
/// resource may be deleted before anyone reads it.
pub(crate) fn about_group(
    event: JournalEvent,
    action: &str,
    catalog: &CatalogView,
    id: GroupId,
) -> JournalEvent {
    let event = event.of(action, catalog.group_name(id)).with("group", id.0);
    match catalog.read(|c| Some(c.group(id)?.resource.as_ref()?.resource_type())) {
        Some(resource_type) => event.with("type", format_args!("{resource_type:?}")),
        None => event,
    }
}
