//! `ListEvents`: the newest events in the journals of all nodes that answer.

use std::time::Duration;

use api_admin::{Events, EventsInput, JournalEvent, LIMIT_DEFAULT, parse_arn};
use api_wire::error::{self, ApiError};
use api_wire::sigv4::Caller;
use node_cluster::admin::{event_of, pb, sentence};
use node_core::journal::JournalFilter;
use node_core::routing::router::NodeQuestion;
use serde::{Deserialize, Serialize};

use crate::{AdminService, Context, resources};

const READ_TIMEOUT: Duration = Duration::from_secs(1);
/// These fields of audit events are only for `millrace events` and the audit log.
const OMITTED: [&str; 3] = ["access_key_id", "account", "request_id"];

pub(crate) async fn list_events(
    context: &Context<'_>,
    input: EventsInput,
) -> Result<Events, ApiError> {
    let mut subjects = Vec::new();
    if let Some(arn) = &input.arn {
        // Calls name a resource by its ARN, and elections and moves by its key.
        subjects.push(parse_arn(arn)?.to_string());
        subjects.extend(resources::key_of(arn).map(|key| key.to_string()));
    }
    let limit = input.limit.unwrap_or(LIMIT_DEFAULT) as usize;
    let answers = context.backend.router.ask_all(&ReadJournal { subjects, limit }).await;
    if answers.is_empty() {
        return Err(error::service_unavailable());
    }
    let mut events: Vec<pb::Event> = answers.into_values().flatten().collect();
    events.sort_by_key(|event| event.time_ms);
    events.reverse();
    events.truncate(limit);
    let events = events.into_iter().map(|event| describe(event, &context.call.caller));
    Ok(Events { events: events.collect() })
}

#[derive(Serialize, Deserialize)]
pub(crate) struct ReadJournal {
    subjects: Vec<String>,
    limit: usize,
}

impl NodeQuestion for ReadJournal {
    const NAME: &'static str = "journal-events";
    type Answerer = AdminService;
    type Answer = Vec<pb::Event>;

    async fn answer(self, admin: &AdminService) -> Option<Vec<pb::Event>> {
        let filter = JournalFilter {
            time_ms: 0..u64::MAX,
            kinds: Vec::new(),
            subject: String::new(),
            subjects: self.subjects,
            limit: self.limit,
        };
        let events = admin.backend.journal.read(filter, READ_TIMEOUT).await.ok()?;
        let (node, catalog) = (admin.backend.groups.node_id().0, &*admin.backend.catalog);
        let events = events.into_iter().map(|event| event_of(event, node, Some(catalog)));
        Some(events.collect())
    }
}

fn describe(mut event: pb::Event, reader: &Caller) -> JournalEvent {
    event.fields.retain(|name, _| !OMITTED.contains(&name.as_str()));
    let text = sentence(&event, Some(reader));
    let pb::Event { node, time_ms: time, kind, action, subject, fields } = event;
    JournalEvent { time, node, kind, text, action, subject, fields }
}
