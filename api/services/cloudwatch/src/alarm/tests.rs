use serde_json::{Value, json};

use super::*;
use crate::math::PeriodValue;

const ARN: &str = "arn:aws:cloudwatch:us-east-1:000000000000:alarm:a";
/// 2021-03-26 22:45:20.
const NOW_MS: u64 = 1_616_798_720_000;

fn alarm(changes: Value) -> AlarmDefinition {
    let mut config = json!({
        "AlarmName": "a", "Namespace": "n", "MetricName": "m", "Statistic": "Sum", "Period": 60,
        "EvaluationPeriods": 3, "Threshold": 21, "ComparisonOperator": "GreaterThanThreshold",
    });
    config.as_object_mut().unwrap().extend(changes.as_object().unwrap().clone());
    AlarmDefinition::metric(ARN.to_owned(), stored_config(config).unwrap()).unwrap()
}

/// One character for each period of the window: `X` breaches, `0` does not, `-` is missing.
fn points(alarm: &AlarmDefinition, row: &str) -> Vec<PeriodValue> {
    let times = alarm.window(NOW_MS).step_by(60);
    assert_eq!(times.clone().count(), row.len());
    let point = |(at_seconds, cell)| PeriodValue {
        at_seconds,
        value: if cell == 'X' { 21.5 } else { 21.0 },
        samples: 100.0,
    };
    times.zip(row.chars()).filter(|(_, cell)| *cell != '-').map(point).collect()
}

#[test]
fn missing_data_is_treated_as_in_both_tables_of_the_user_guide() {
    let rows = [
        (3, "0-X-X", ["OK", "OK", "OK", "OK"]),
        (3, "0----", ["OK", "OK", "OK", "OK"]),
        (3, "-----", ["INSUFFICIENT_DATA", "kept", "ALARM", "OK"]),
        (3, "0XX-X", ["ALARM", "ALARM", "ALARM", "ALARM"]),
        (3, "--X--", ["ALARM", "kept", "ALARM", "OK"]),
        (2, "0-X-X", ["ALARM", "ALARM", "ALARM", "ALARM"]),
        (2, "00X0X", ["ALARM", "ALARM", "ALARM", "ALARM"]),
        (2, "0-X--", ["OK", "OK", "ALARM", "OK"]),
        (2, "----0", ["OK", "OK", "ALARM", "OK"]),
        (2, "---X-", ["ALARM", "kept", "ALARM", "OK"]),
        // Not in the tables: a breach that is too young, and breaches that are too old.
        (3, "---X-", ["kept", "kept", "ALARM", "OK"]),
        (2, "XX00X", ["OK", "OK", "OK", "OK"]),
    ];
    for (needed, row, expected) in rows {
        let found = ["missing", "ignore", "breaching", "notBreaching"].map(|treatment| {
            let alarm = alarm(json!({"DatapointsToAlarm": needed, "TreatMissingData": treatment}));
            alarm.decide(&points(&alarm, row), NOW_MS).map_or("kept", StateValue::name)
        });
        assert_eq!(found, expected, "{needed} of {row}");
    }
}

#[test]
fn reasons_name_the_points_that_decide() {
    let reason = |changes, row| {
        let alarm = alarm(changes);
        let points = points(&alarm, row);
        alarm.explain(alarm.decide(&points, NOW_MS).unwrap(), &points, NOW_MS).reason
    };
    assert_eq!(
        reason(json!({"EvaluationPeriods": 1}), "00X"),
        "Threshold Crossed: 1 datapoint [21.5 (26/03/21 22:44:00)] was greater than the threshold \
         (21.0)."
    );
    assert_eq!(
        reason(json!({"EvaluationPeriods": 2, "TreatMissingData": "breaching"}), "----"),
        "Threshold Crossed: no datapoints were received for 2 periods and 2 missing datapoints \
         were treated as [Breaching]."
    );
    assert_eq!(
        reason(json!({"DatapointsToAlarm": 3}), "XXX0X"),
        "Threshold Crossed: 1 out of the last 3 datapoints [21.0 (26/03/21 22:43:00)] was not \
         greater than the threshold (21.0) (minimum 1 datapoint for ALARM -> OK transition)."
    );
    assert_eq!(reason(json!({}), "-----"), "Insufficient Data: 3 datapoints were unknown.");
}

#[test]
fn a_percentile_with_few_samples_can_be_ignored() {
    let cases = [
        ("p90", "ignore", true),
        ("p91", "ignore", false),
        ("p9", "ignore", false),
        ("p99", "evaluate", true),
    ];
    for (statistic, treatment, is_decided) in cases {
        let alarm = alarm(json!({
            "Statistic": null, "ExtendedStatistic": statistic,
            "EvaluateLowSampleCountPercentile": treatment,
        }));
        assert_eq!(alarm.decide(&points(&alarm, "XXXXX"), NOW_MS).is_some(), is_decided);
    }
}

#[test]
fn the_window_moves_when_the_next_evaluation_is_due() {
    for (period, step) in [(10, 10), (30, 10), (60, 60), (3600, 60)] {
        let alarm = alarm(json!({"Period": period}));
        let (end, due_ms) = (alarm.window(NOW_MS).end, alarm.next_due_ms(NOW_MS));
        assert_eq!([due_ms - 1, due_ms].map(|ms| alarm.window(ms).end), [end, end + step]);
    }
}

#[test]
fn rules_have_the_usual_precedence_and_a_bounded_depth() {
    let (parent, mut child) = (alarm(json!({})), alarm(json!({})));
    child.status.value = StateValue::Alarm;
    let holds = |text: &str| {
        let status = CompositeRule::parse(text, ARN).ok()?.decide(&parent, &[&child]);
        Some(status.unwrap().value == StateValue::Alarm)
    };
    let by_arn = format!("ALARM(\"{ARN}\")");
    for text in ["ALARM( a )", &by_arn, "TRUE OR TRUE AND OK(a)", "INSUFFICIENT_DATA('é )')"] {
        assert_eq!(holds(text), Some(true), "{text}");
    }
    for text in ["NOT FALSE AND OK(a)", "(TRUE OR TRUE)\nAND NOT(ALARM(a))"] {
        assert_eq!(holds(text), Some(false), "{text}");
    }
    let deep = "NOT (".repeat(2000) + "TRUE" + &")".repeat(2000);
    let wide = Vec::from_iter((0..101).map(|child| format!("OK({child})"))).join(" OR ");
    for text in ["", "ALARM(a", "OK(\"a)", "NOTTRUE", "TRUE AND", "TRUE TRUE", &deep, &wide] {
        assert_eq!(holds(text), None, "{text}");
    }
}
