//! Selects the part of a history that matters for a violation: its calls, and their service's
//! account of them.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::history::{CallHistory, RecordedCall};
use crate::rules::Violation;
use crate::services;

/// What matters of a history.
pub(super) struct RelevantHistory {
    /// In the order in which the calls began.
    pub(super) lines: Vec<String>,
    /// The calls that the lines are about.
    pub(super) calls: BTreeSet<usize>,
    /// When the first of the violation's own calls began.
    pub(super) began: Duration,
}

/// Beyond so many lines, only those of the violation's own calls and near to them are shown.
const LINES_MAX: usize = 60;
/// So long before and after them is around them.
const AROUND: Duration = Duration::from_secs(2);

impl RelevantHistory {
    pub(super) fn of(violation: &Violation, history: &CallHistory) -> RelevantHistory {
        let own: Vec<&RecordedCall> =
            violation.calls.iter().filter_map(|n| history.0.get(*n)).collect();
        let began = own.iter().map(|call| call.began).min().unwrap_or(violation.at);
        let ended = own.iter().map(|call| call.ended).max().unwrap_or(violation.at);
        let around = began.saturating_sub(AROUND)..=ended + AROUND;
        let mut lines = services::describe_history(history, violation, &around);
        let shown: BTreeSet<usize> = lines.keys().map(|(_, call, _)| *call).collect();
        for call in own {
            if !shown.contains(&call.number) {
                lines.insert((call.began, call.number, 0), call.to_string());
            }
        }
        if lines.len() > LINES_MAX {
            lines.retain(|(at, call, _), _| violation.calls.contains(call) || around.contains(at));
        }
        let calls = lines.keys().map(|(_, call, _)| *call).collect();
        let left_out = lines.len().saturating_sub(LINES_MAX);
        let mut lines: Vec<String> = lines.into_values().take(LINES_MAX).collect();
        if left_out > 0 {
            lines.push(format!("and {left_out} more; see --timeline"));
        }
        RelevantHistory { lines, calls, began }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::history::{CallOutcome, CallResource};

    fn queue() -> CallResource {
        CallResource { service: "sqs".to_owned(), label: "q".to_owned() }
    }

    fn call(number: usize, operation: &'static str, input: Value, reply: Value) -> RecordedCall {
        let at = Duration::from_secs(number as u64);
        RecordedCall {
            number,
            client: "c0".to_owned(),
            resource: queue(),
            operation,
            began: at,
            ended: at + Duration::from_millis(5),
            attempts: 1,
            input,
            outcome: CallOutcome::Done(reply),
        }
    }

    #[test]
    fn the_history_of_the_message_in_question_is_told() {
        let send = |number, body: &str| {
            let reply = json!({"MessageId": format!("id-{body}")});
            call(number, "SendMessage", json!({"MessageBody": body}), reply)
        };
        let got = json!({"Messages": [{"Body": "a", "MessageId": "id-a", "ReceiptHandle": "r"}]});
        let history = CallHistory(vec![
            send(0, "a"),
            send(1, "b"),
            call(2, "ReceiveMessage", json!({}), got),
            call(3, "DeleteMessage", json!({"ReceiptHandle": "r"}), Value::Null),
        ]);
        let violation = Violation {
            rule: "deleted".to_owned(),
            resource: Some(queue()),
            what: "\"a\" was received after its delete".to_owned(),
            calls: vec![3],
            at: Duration::from_secs(4),
        };
        let relevant = RelevantHistory::of(&violation, &history);
        assert_eq!(relevant.calls, BTreeSet::from([0, 2, 3]));
        assert!(relevant.lines[0].contains("#0 sends \"a\""));
        assert!(relevant.lines[2].contains("#3 deletes \"a\": done"));
        assert_eq!(relevant.began, Duration::from_secs(3));
    }
}
