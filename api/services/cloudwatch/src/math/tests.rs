use super::*;
use crate::{Metric, MetricDataQuery, MetricStat};

/// Five minutes of each metric. `-` is a missing point.
const METRICS: [(&str, &str); 4] =
    [("m1", "8 - 2 0 -"), ("m2", "4 3 0 - -"), ("flag", "1 1 0 0 -"), ("empty", "- - - - -")];
const WINDOW: QueryWindow = QueryWindow { start_seconds: 0, end_seconds: 300 };

/// The metrics, and the expressions `e0`, `e1` and so on. Only `e0` is returned.
fn queries(expressions: &str) -> Vec<MetricDataQuery> {
    let metrics = METRICS.iter().map(|(id, _)| MetricDataQuery {
        id: id.to_string(),
        metric_stat: Some(MetricStat {
            metric: Metric {
                namespace: Some("App".into()),
                metric_name: Some(id.to_uppercase()),
                dimensions: Some(vec![Dimension { name: "Queue".into(), value: "jobs".into() }]),
            },
            period: 60,
            stat: "p99.5".into(),
            unit: None,
        }),
        return_data: Some(false),
        ..Default::default()
    });
    let expressions = expressions.split(';').enumerate().map(|(at, text)| MetricDataQuery {
        id: format!("e{at}"),
        expression: Some(text.into()),
        return_data: Some(at == 0),
        ..Default::default()
    });
    expressions.chain(metrics).collect()
}

fn outputs(queries: &[MetricDataQuery], window: QueryWindow) -> Result<Vec<QueryResult>, String> {
    let plan = QueryPlan::new(queries).map_err(|error| error.message().to_owned())?;
    let data = plan.sources().iter().zip(METRICS).map(|(source, (_, values))| {
        let MetricSelector::Metric(metric) = &source.selector else { panic!("{source:?}") };
        let points = (0..).step_by(60).zip(values.split(' '));
        let points = points.filter_map(|(time, value)| Some((time, value.parse().ok()?)));
        vec![(metric.clone(), points.collect())]
    });
    let labels = LabelContext { offset_seconds: 3600, ..Default::default() };
    let outputs = plan.evaluate(window, &Vec::from_iter(data), &labels);
    outputs.map_err(|error| error.message().to_owned())
}

fn shown(output: &QueryResult) -> String {
    let mut values = vec!["-".to_owned(); 5];
    for (time, value) in output.points.iter() {
        values[*time as usize / 60] = value.to_string();
    }
    values.join(" ")
}

#[test]
fn expressions_have_these_values() {
    for (expression, expected) in [
        ("m1 + m2", "12 3 2 0 -"),
        ("m1 / m2", "2 0 - - -"),
        ("IF(m2 > 0, m1 / m2, m1)", "2 0 2 - -"),
        ("IF(m1 == 0, 0, IF(m2 > 0, m1 / m2, m1))", "2 - 2 0 -"),
        ("10 - m1 - 1", "1 - 7 9 -"),
        ("1 + m1 * 2 ^ 2", "33 - 9 1 -"),
        ("-m1 ^ 2 + 2 ^ 3 ^ 2", "448 - 508 512 -"),
        ("(m1+2)*5e-1", "5 - 2 1 -"),
        ("[m1 < m2, m1 <= 2, m1 >= 2]", "0 1 0 0 - | 0 - 1 1 - | 1 - 1 0 -"),
        ("[m1 == 2, m1 != 2]", "0 - 1 0 - | 1 - 0 1 -"),
        ("m1 == 2 OR m1 > 0 AND m2 > 0", "1 0 1 0 -"),
        ("[m1 && m2, m1 || m2]", "1 0 0 0 - | 1 1 1 0 -"),
        ("IF(flag, m1, m2)", "8 0 0 - -"),
        ("IF(flag, 7)", "7 7 - - -"),
        ("IF(flag, m1, 7)", "8 0 7 7 -"),
        ("[IF(1, m1, m2), IF(0, m1, m2), IF(0, m1)]", "8 - 2 0 - | 4 3 0 - - | - - - - -"),
        ("FILL([m1, empty], 9)", "8 9 2 0 9 | 9 9 9 9 9"),
        ("FILL(m1, m2)", "8 3 2 0 -"),
        ("FILL(m1, REPEAT)", "8 8 2 0 0"),
        ("FILL(m1, LINEAR)", "8 5 2 0 -"),
        ("SUM(METRICS())", "13 4 2 0 -"),
        ("AVG([m1, m2])", "6 1.5 1 0 -"),
        ("[MIN([m1, m2]), MAX([m1, m2])]", "4 3 0 0 - | 8 3 2 0 -"),
        ("flag * SUM(m1) + MAX(m2) + MIN(m1 + 1) + AVG(flag)", "15.5 15.5 5.5 5.5 -"),
        ("m1 > MAX(empty)", "- - - - -"),
        ("[ABS(-m1), CEIL(m1 / 3), FLOOR(m1 / 3)]", "8 - 2 0 - | 3 - 1 0 - | 2 - 0 0 -"),
        ("RATE(m1) * PERIOD(m1)", "- - -3 -2 -"),
        ("[DIFF(m1), DIFF_TIME(m1), RUNNING_SUM(m1)]", "- - -6 -2 - | - - 120 60 - | 8 - 10 10 -"),
        ("[TIME_SERIES(METRIC_COUNT(METRICS())), MINUTE(empty)]", "4 4 4 4 4 | 0 1 2 3 4"),
        ("[DAY(m1), EPOCH(m1)]", "4 4 4 4 4 | 0 60 120 180 240"),
        ("SORT([empty, m2, m1], MAX, DESC, 2)", "8 - 2 0 - | 4 3 0 - -"),
        ("SLICE(SORT(METRICS(), SUM, ASC), 2)", "8 - 2 0 - | - - - - -"),
        ("24 / REMOVE_EMPTY(METRICS(\"m\"))", "3 - 12 - - | 6 8 - - -"),
        ("e1 + e2;e2 * m1;2", "18 - 6 2 -"),
        (&format!("m1{}", "+1".repeat(1000)), "1008 - 1002 1000 -"),
    ] {
        let all = outputs(&queries(expression), WINDOW).unwrap();
        assert_eq!(Vec::from_iter(all.iter().map(shown)).join(" | "), expected, "{expression}");
    }
}

#[test]
fn bad_expressions_are_rejected_before_any_read() {
    let doubling = Vec::from_iter((1..40).map(|next| format!("[e{next}, e{next}];"))).concat();
    for (expression, reason) in [
        ("m1 +", "Unexpected end"),
        ("m1 m2", "Invalid syntax at 'm2'"),
        ("m3", "No query has the id 'm3'"),
        ("e1;e0", "cycle"),
        ("SUM(m1)", "Expected a time series"),
        ("m1 + REPEAT", "Expected a time series"),
        ("METRICS() + METRICS()", "One operand"),
        ("FILL(m1)", "Unsupported operands for FILL"),
        ("FILL(m1, ASC)", "Unsupported operands for FILL"),
        ("SORT(METRICS(), ASC, SUM)", "Unsupported operands for SORT"),
        ("ANOMALY_DETECTION_BAND(m1)", "not supported"),
        ("SELECT MAX(x) FROM y", "Metrics Insights"),
        ("SEARCH('a', 'Sum')", "needs a period"),
        ("SEARCH('a', 'Sum', 0)", "multiple of 60"),
        ("SEARCH('a', 'p101', 60)", "statistic"),
        ("SEARCH('\"a', 'Sum', 60)", "closing quote"),
        (&"(".repeat(2000), "nested"),
        (&"2^".repeat(1000), "nested"),
        (&format!("SEARCH('{}', 'Sum', 60)", "(".repeat(1000)), "nested"),
        (&"SEARCH('a', 'Sum', 60);".repeat(101), "100 searches"),
        (&format!("m1{};", "+1".repeat(1000)).repeat(5), "10000 terms"),
        (&(doubling + "m1"), "Too many"),
    ] {
        let error = QueryPlan::new(&queries(expression)).unwrap_err();
        assert!(error.message().contains(reason), "{expression}: {error}");
    }
}

#[test]
fn an_endless_range_is_not_filled() {
    let window = QueryWindow { end_seconds: u64::MAX, ..WINDOW };
    assert!(outputs(&queries("FILL(m1, 0)"), window).unwrap_err().contains("Too many"));
}

#[test]
fn an_alarm_watches_one_series_of_one_period() {
    let reason = |expression, change: fn(&mut [MetricDataQuery])| {
        let mut queries = queries(expression);
        change(&mut queries);
        QueryPlan::for_alarm(&queries).unwrap_err().message().to_owned()
    };
    assert_eq!(QueryPlan::for_alarm(&queries("SUM(METRICS())")).unwrap().period_seconds(), 60);
    assert!(reason("METRICS('m1')", |_| ()).contains("single time series"));
    assert!(reason("SUM(SEARCH('a', 'Sum', 60))", |_| ()).contains("SEARCH"));
    assert!(reason("m1", |all| all[1].return_data = None).contains("Exactly one"));
    assert!(reason("m1", |all| all[0].period = Some(10)).contains("same period"));
    assert!(reason("m1", |all| all[0].id = "m2".into()).contains("not unique"));
    assert!(reason("m1", |all| all[0].id = "Total".into()).contains("must match"));
}

#[test]
fn labels_have_defaults_and_placeholders() {
    for (expression, template, expected) in [
        ("m1 + m2", "", "e0"),
        ("[m1, m2] * 2", "", "M1 | M2"),
        ("[m1, m2]", "Jobs:", "Jobs: M1 | Jobs: M2"),
        ("[m1, empty]", "${LABEL}=${MAX}", "M1=8 | EMPTY="),
        ("flag", "${SUM} ${AVG} ${MIN} ${FIRST} ${LAST} ${DATAPOINT_COUNT}", "2 0.5 0 1 0 4"),
        ("m1", "${PROP('Namespace')} ${PROP('MetricName')} ${PROP('Dim.Queue')}", "App M1 jobs"),
        ("m1", "${PROP('Stat')} ${PROP('Period')} ${OTHER} ${", "p99.5 60 ${OTHER} ${"),
        ("m1", "${MIN_TIME}", "1970-01-01 01:03:00"),
    ] {
        let mut queries = queries(expression);
        queries[0].label = Some(template.into());
        let labels = outputs(&queries, WINDOW).unwrap().into_iter().map(|output| output.label);
        assert_eq!(Vec::from_iter(labels).join(" | "), expected);
    }
}

#[test]
fn searches_match_schemas_tokens_and_exact_names() {
    let mut metric = MetricKey::new("AWS/SQS", "DLQMessageAge2", None);
    metric.dimensions.insert("QueueName".into(), "eu-jobs (\"a\")".into());
    for (text, is_match) in [
        ("{AWS/SQS,QueueName}", true),
        ("{AWS/SQS}", false),
        ("{AWS/SNS,QueueName}", false),
        (r#"{"AWS/SQS", "QueueName"}, MetricName="DLQMessageAge2""#, true),
        (r#"Namespace="AWS/SQS" "QueueName""#, true),
        (r#""QueueName"=("x" OR "eu-jobs \(\"a\"\)")"#, true),
        (r#"MetricName="Other" OR jobs"#, true),
        (r#"NOT MetricName="Other""#, true),
        (r#""Message""#, false),
        ("dlq MESSAGE AND Age2 message-age dlqmessageage2", true),
        ("messageage OR mess", false),
        ("MetricName=jobs", false),
        ("(sns OR sqs) NOT eu", false),
        ("sns eu OR QueueName=jobs", true),
    ] {
        let search = MetricSearch::parse(text).unwrap();
        assert_eq!(search.matches(&metric), is_match, "{text}");
        assert!(search.metric_name().is_none_or(|name| name == metric.name), "{text}");
    }
}
