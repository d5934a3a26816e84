//! The rules for trouble of each kind of resource. These are pure functions.

use std::collections::BTreeSet;

use api_admin::{Kind, Resource, Severity, Verdict};
use node_lambda::LastInvocations;
use raft::types::NodeId;

use super::alarms::AlarmState;
use crate::queues::{counted, no_majority_of, span};

const MINUTE_MS: u64 = 60_000;
/// A camera is silent after this time without a fragment.
const SILENCE_MS: u64 = MINUTE_MS;
/// A reader lags when it is this much further behind than its settings explain.
const LAG_MS: u64 = 5 * MINUTE_MS;
/// A function's failure counts for this long even after a success, so that it does not flicker.
const FAILURE_MS_MIN: u64 = MINUTE_MS;
/// A failure counts for this long if no success follows.
const FAILURE_MS_MAX: u64 = 60 * MINUTE_MS;

const RESTARTING_ADVICE: &str = "The job restarts until the cause is gone. An update continues \
    from its last checkpoint.";

/// What the rules know about a resource, apart from its members on the map.
#[derive(Default)]
pub(super) struct HealthSignals {
    pub(super) now_ms: u64,
    /// The nodes that are missing from its groups without a majority.
    pub(super) lost_nodes: BTreeSet<NodeId>,
    /// Whether no replica of one of its groups has answered.
    pub(super) is_unknown: bool,
    /// A queue's worst verdict.
    pub(super) diagnosis: Option<Verdict>,
    pub(super) failing_subscriptions: u64,
    pub(super) is_throttled: bool,
    /// The current error, or the reason of an alarm's state.
    pub(super) error: Option<String>,
    pub(super) is_restarting: bool,
    /// The part of its lag that batching, buffering and delays cannot explain.
    pub(super) overdue_ms: u64,
    pub(super) invocations: LastInvocations,
    pub(super) has_failing_mapping: bool,
    pub(super) alarm: AlarmState,
}

type Rule = fn(&Resource, &HealthSignals) -> Option<Verdict>;

/// The verdict of the first rule that applies. Do not add a wildcard: a new kind needs rules.
pub(super) fn assess_health(resource: &Resource, signs: &HealthSignals) -> Option<Verdict> {
    let rules: &[Rule] = match resource.kind {
        Kind::Queue => &[|_, signs| signs.diagnosis.clone()],
        Kind::Topic => &[unreachable, subscriptions_failing],
        Kind::Stream => &[unreachable, throttled],
        Kind::VideoStream => &[unreachable, silent],
        Kind::Function => &[unreachable, function_errors, mapping_failing, throttled, lagging],
        Kind::Application => &[unreachable, application_failing, lagging],
        Kind::DeliveryStream => {
            &[unreachable, |it, on| failing(it, on, "DeliveryFailing"), lagging]
        }
        Kind::ScalingGroup => &[unreachable, |it, on| failing(it, on, "ScalingFailing")],
        Kind::Alarm => &[unreachable, alarm],
        // Their groups are those of the bucket's events, and of the consumer's stream.
        Kind::Bucket | Kind::Consumer => &[unreachable],
        // It is outside the cluster. Its link has the error of a delivery.
        Kind::Endpoint => &[],
    };
    rules.iter().find_map(|rule| rule(resource, signs))
}

fn unreachable(_: &Resource, signs: &HealthSignals) -> Option<Verdict> {
    no_majority_of(&signs.lost_nodes).or_else(|| {
        signs.is_unknown.then(|| Verdict {
            code: "Unknown".to_owned(),
            severity: Severity::Warning,
            summary: "No replica of a partition answered in time.".to_owned(),
            advice: Some("Try again. The nodes may be starting or overloaded.".to_owned()),
            command: Some("millrace status".to_owned()),
        })
    })
}

fn subscriptions_failing(topic: &Resource, signs: &HealthSignals) -> Option<Verdict> {
    let failing = Some(signs.failing_subscriptions).filter(|count| *count > 0)?;
    let summary = format!("Messages do not reach {}.", counted(failing, "subscription"));
    Some(warning(topic, "SubscriptionFailing", summary, "show"))
}

fn throttled(resource: &Resource, signs: &HealthSignals) -> Option<Verdict> {
    let summary = match resource.kind {
        Kind::Stream => "Writes exceed the limit of a shard.",
        _ => "Invocations are throttled.",
    };
    signs.is_throttled.then(|| warning(resource, "Throttled", summary.to_owned(), "show"))
}

fn silent(stream: &Resource, signs: &HealthSignals) -> Option<Verdict> {
    let summary = match stream.last_fragment_time.map(|time| signs.now_ms.saturating_sub(time)) {
        Some(..SILENCE_MS) => return None,
        Some(silence_ms) => format!("No video has arrived for {}.", span(silence_ms)),
        None => "No video has arrived, or all of it has expired.".to_owned(),
    };
    let advice = Some("Check the camera, and the producer that sends its video.".to_owned());
    Some(Verdict { advice, ..warning(stream, "Silent", summary, "show") })
}

/// The summary lacks the error's text, which not every caller may see.
fn function_errors(function: &Resource, signs: &HealthSignals) -> Option<Verdict> {
    let (failed_ms, _) = signs.invocations.failed.as_ref()?;
    let ago_ms = signs.now_ms.saturating_sub(*failed_ms);
    let (subject, ms_max) = if *failed_ms >= signs.invocations.succeeded_ms {
        ("Its last invocation", FAILURE_MS_MAX)
    } else {
        ("Some invocations fail. One", FAILURE_MS_MIN)
    };
    let summary = format!("{subject} failed {} ago.", span(ago_ms));
    (ago_ms < ms_max).then(|| warning(function, "FunctionErrors", summary, "logs"))
}

/// The mapping's link has the error.
fn mapping_failing(function: &Resource, signs: &HealthSignals) -> Option<Verdict> {
    signs.has_failing_mapping.then(|| {
        let summary = "The last attempt of an event source mapping failed.".to_owned();
        let command = Some("millrace function list".to_owned());
        Verdict { command, ..warning(function, "MappingFailing", summary, "show") }
    })
}

fn lagging(reader: &Resource, signs: &HealthSignals) -> Option<Verdict> {
    let lag_ms = reader.lag_millis.filter(|_| signs.overdue_ms >= LAG_MS)?;
    Some(warning(reader, "Lagging", format!("It is {} behind.", span(lag_ms)), "show"))
}

/// The summary lacks the error's text, which not every caller may see.
fn application_failing(application: &Resource, signs: &HealthSignals) -> Option<Verdict> {
    signs.error.as_ref()?;
    let verdict = |verb| warning(application, "Failing", "It has failed.".to_owned(), verb);
    if !signs.is_restarting {
        return Some(verdict("show"));
    }
    let advice = Some(RESTARTING_ADVICE.to_owned());
    Some(Verdict { severity: Severity::Critical, advice, ..verdict("logs") })
}

fn failing(resource: &Resource, signs: &HealthSignals, code: &str) -> Option<Verdict> {
    Some(warning(resource, code, signs.error.clone()?, "show"))
}

fn alarm(alarm: &Resource, signs: &HealthSignals) -> Option<Verdict> {
    let (code, severity) = match signs.alarm {
        AlarmState::Quiet | AlarmState::ScalingIn => return None,
        // Alarms on idle resources often lack data. That is no trouble, but not healthy either.
        AlarmState::NoData => ("NoData", Severity::Ok),
        AlarmState::ScalingOut => ("Firing", Severity::Warning),
        AlarmState::Firing => ("Firing", Severity::Critical),
    };
    Some(Verdict { severity, ..warning(alarm, code, signs.error.clone()?, "show") })
}

/// `verb` is the subcommand that tells more about the resource.
fn warning(resource: &Resource, code: &str, summary: String, verb: &str) -> Verdict {
    let noun = match resource.kind {
        Kind::Queue => Some("queue"),
        Kind::Topic => Some("topic"),
        Kind::Stream => Some("stream"),
        Kind::VideoStream => Some("video"),
        Kind::Function => Some("function"),
        Kind::Application => Some("analytics"),
        Kind::DeliveryStream => Some("firehose"),
        Kind::ScalingGroup => Some("scaling"),
        Kind::Alarm => Some("alarm"),
        Kind::Bucket | Kind::Consumer | Kind::Endpoint => None,
    };
    let name = &resource.name;
    // The name of an alarm or a scaling group may have characters that a shell interprets.
    let is_plain = name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c));
    let noun = noun.filter(|_| is_plain && !name.starts_with('-'));
    Verdict {
        code: code.to_owned(),
        severity: Severity::Warning,
        summary,
        advice: None,
        command: noun.map(|noun| format!("millrace {noun} {verb} {name}")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW_MS: u64 = 1_000 * MINUTE_MS;

    fn summary(resource: Resource, signs: HealthSignals) -> Option<String> {
        assess_health(&resource, &HealthSignals { now_ms: NOW_MS, ..signs })
            .map(|verdict| verdict.summary)
    }

    #[test]
    fn a_camera_is_silent_after_a_minute() {
        let after = |ms: u64| {
            let (kind, last_fragment_time) = (Kind::VideoStream, Some(NOW_MS - ms));
            summary(
                Resource { kind, last_fragment_time, ..Resource::default() },
                HealthSignals::default(),
            )
        };
        assert_eq!(after(59_000), None);
        assert_eq!(after(60_000).unwrap(), "No video has arrived for 60 seconds.");
    }

    #[test]
    fn a_failure_outlasts_pauses_and_single_successes() {
        let minutes_ago = |failure: u64, success: u64| {
            let invocations = LastInvocations {
                succeeded_ms: NOW_MS - success * MINUTE_MS,
                failed: Some((NOW_MS - failure * MINUTE_MS, "secret".to_owned())),
            };
            let function = Resource { kind: Kind::Function, ..Resource::default() };
            summary(function, HealthSignals { invocations, ..HealthSignals::default() })
        };
        assert_eq!(minutes_ago(59, 100).unwrap(), "Its last invocation failed 59 minutes ago.");
        assert_eq!(minutes_ago(60, 100), None);
        assert_eq!(minutes_ago(1, 0), None);
    }

    #[test]
    fn readers_lag_after_five_unexplained_minutes() {
        for kind in [Kind::Function, Kind::DeliveryStream, Kind::Application] {
            let overdue = |overdue_ms| {
                let reader = Resource { kind, lag_millis: Some(2 * LAG_MS), ..Resource::default() };
                summary(reader, HealthSignals { overdue_ms, ..HealthSignals::default() })
            };
            assert_eq!(overdue(LAG_MS - 1), None);
            assert_eq!(overdue(LAG_MS).unwrap(), "It is 10 minutes behind.");
        }
    }
}
