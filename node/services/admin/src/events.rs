//! `ListEvents`: the newest events in the journals of all nodes that answer.

use std::time::Duration;

use api_admin::{Events, EventsInput, JournalEvent, LIMIT_DEFAULT, parse_arn};
use api_wire::error::{self, ApiError};
use node_core::journal::{Event, Filter};
use node_core::routing::router::Question;
use serde::{Deserialize, Serialize};

use crate::{Admin, Context, resources};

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
    let mut events: Vec<JournalEvent> = answers.into_values().flatten().collect();
    events.sort_by_key(|event| event.time);
    events.reverse();
    events.truncate(limit);
    Ok(Events { events })
}

#[derive(Serialize, Deserialize)]
pub(crate) struct ReadJournal {
    subjects: Vec<String>,
    limit: usize,
}

impl Question for ReadJournal {
    const NAME: &'static str = "read-journal";
    type Answerer = Admin;
    type Answer = Vec<JournalEvent>;

    async fn answer(self, admin: &Admin) -> Option<Vec<JournalEvent>> {
        let shows_subject = self.subjects.is_empty();
        let filter = Filter {
            time_ms: 0..u64::MAX,
            kinds: Vec::new(),
            subject: String::new(),
            subjects: self.subjects,
            limit: self.limit,
        };
        let events = admin.backend.journal.read(filter, READ_TIMEOUT).await.ok()?;
        let events = events.iter().map(|event| JournalEvent {
            time: event.time_ms,
            node: admin.backend.groups.me().0,
            kind: event.kind.name().to_owned(),
            text: text(event, shows_subject),
        });
        Some(events.collect())
    }
}

fn text(event: &Event, shows_subject: bool) -> String {
    let mut words = vec![event.action.clone()];
    words.extend((shows_subject && !event.subject.is_empty()).then(|| event.subject.clone()));
    let fields = event.fields.iter().filter(|(name, _)| !OMITTED.contains(&name.as_str()));
    // Clients choose some values, which must not pass for further fields.
    words.extend(fields.map(|(name, value)| match value.contains([' ', '=', '"']) {
        true => format!("{name}={value:?}"),
        false => format!("{name}={value}"),
    }));
    words.join(" ")
}
