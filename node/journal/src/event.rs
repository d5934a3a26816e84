//! Events, and the filter that selects them.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

/// The longest subject, in bytes. It fits the ARN of a topic with the longest name.
const SUBJECT_BYTES_MAX: usize = 384;
/// The longest action or field value, in bytes. sled has deadlocked on large values.
const VALUE_BYTES_MAX: usize = 160;
const FIELDS_MAX: usize = 6;

/// The category of an event. Each kind has its own bounds, so it cannot displace the others.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum JournalKind {
    /// A node started, stopped, became unreachable or came back.
    Node,
    /// A group has a new leader.
    Leader,
    /// A group's replicas move to other nodes.
    Move,
    /// A replica was quarantined or released.
    Quarantine,
    /// Throttling started or ended.
    Throttle,
    /// A background worker panicked and was paused.
    Worker,
    /// An operator called the admin API.
    Admin,
    /// A client called an AWS operation that changes a resource or its settings.
    Api,
    /// Such a call was not signed. A token or a resource's policy allowed it.
    Unsigned,
    /// A request was denied, or would be if access were enforced.
    Denied,
    /// The journal dropped events or was replaced.
    Journal,
}

impl JournalKind {
    /// Every kind, in the order of declaration.
    pub const ALL: [JournalKind; 11] = [
        JournalKind::Node,
        JournalKind::Leader,
        JournalKind::Move,
        JournalKind::Quarantine,
        JournalKind::Throttle,
        JournalKind::Worker,
        JournalKind::Admin,
        JournalKind::Api,
        JournalKind::Unsigned,
        JournalKind::Denied,
        JournalKind::Journal,
    ];

    /// The name that users see. It is also part of the stored key, so it must not change.
    pub fn name(self) -> &'static str {
        match self {
            JournalKind::Node => "node",
            JournalKind::Leader => "leader",
            JournalKind::Move => "move",
            JournalKind::Quarantine => "quarantine",
            JournalKind::Throttle => "throttle",
            JournalKind::Worker => "worker",
            JournalKind::Admin => "admin",
            JournalKind::Api => "api",
            JournalKind::Unsigned => "unsigned",
            JournalKind::Denied => "denied",
            JournalKind::Journal => "journal",
        }
    }
}

impl FromStr for JournalKind {
    type Err = String;

    fn from_str(name: &str) -> Result<JournalKind, String> {
        let kind = JournalKind::ALL.into_iter().find(|kind| kind.name() == name);
        kind.ok_or_else(|| {
            format!("expected one of: {}", JournalKind::ALL.map(JournalKind::name).join(", "))
        })
    }
}

/// One entry of the journal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct JournalEvent {
    /// Milliseconds since the Unix epoch, by the system clock that also stamps the node's log.
    pub time_ms: u64,
    /// The event's category.
    pub kind: JournalKind,
    /// What happened, such as `elected` or `CreateQueue`.
    pub action: String,
    /// What it happened to, such as a resource or a node. May be empty.
    pub subject: String,
    /// Details by name.
    pub fields: BTreeMap<String, String>,
}

impl JournalEvent {
    pub(crate) fn now(kind: JournalKind) -> JournalEvent {
        let since_epoch = std::time::UNIX_EPOCH.elapsed().unwrap_or_default();
        JournalEvent {
            time_ms: u64::try_from(since_epoch.as_millis()).unwrap_or(u64::MAX),
            kind,
            action: String::new(),
            subject: String::new(),
            fields: BTreeMap::new(),
        }
    }

    /// Sets the action and the subject. Long strings are truncated.
    pub fn of(mut self, action: &str, subject: impl Display) -> JournalEvent {
        self.action = printable(action, VALUE_BYTES_MAX);
        self.subject = printable(&subject.to_string(), SUBJECT_BYTES_MAX);
        self
    }

    /// Adds a field, unless there are six already. A long value is truncated. Never pass a message
    /// body or a secret.
    pub fn with(mut self, name: &'static str, value: impl Display) -> JournalEvent {
        if self.fields.len() < FIELDS_MAX {
            let value = printable(&value.to_string(), VALUE_BYTES_MAX);
            self.fields.insert(name.to_owned(), value);
        }
        self
    }
}

/// Truncates a string and replaces its control characters: clients choose some of these strings,
/// and operators print them on a terminal.
fn printable(string: &str, bytes_max: usize) -> String {
    let kept = string.char_indices().take_while(|(at, _)| *at < bytes_max);
    let mut short: String = kept.map(|(_, c)| if c.is_control() { ' ' } else { c }).collect();
    if string.len() > bytes_max {
        short.push_str("...");
    }
    short
}

/// Selects events.
#[derive(Clone, Debug)]
pub struct JournalFilter {
    /// The range of [`JournalEvent::time_ms`].
    pub time_ms: std::ops::Range<u64>,
    /// The kinds to return. Empty means all.
    pub kinds: Vec<JournalKind>,
    /// A string that the subject must contain.
    pub subject: String,
    /// The subject must equal one of these, unless there are none.
    pub subjects: Vec<String>,
    /// The number of events to return at most. The newest are kept.
    pub limit: usize,
}

impl JournalFilter {
    pub(crate) fn includes(&self, kind: JournalKind) -> bool {
        self.kinds.is_empty() || self.kinds.contains(&kind)
    }

    pub(crate) fn matches(&self, event: &JournalEvent) -> bool {
        self.time_ms.contains(&event.time_ms)
            && event.subject.contains(&self.subject)
            && (self.subjects.is_empty() || self.subjects.contains(&event.subject))
    }
}
