//! A metric raises an alarm, the alarm runs a policy, and the policy starts workers.

use std::fs;
use std::net::SocketAddr;
use std::time::Duration;

use harness::root::query;
use harness::{TestCluster, TestLoad, poll, raw};
use serde_json::{Value, json};

use super::{Background, LIMIT, command, millrace};

const GROUP: (&str, &str) = ("AutoScalingGroupName", "fleet");
/// The time between two data points.
const PACE: Duration = Duration::from_millis(500);

#[test]
fn an_alarm_starts_workers() {
    TestLoad::Idle.reserve();
    let cluster = TestCluster::start_with(3, &["--scaling-template=workers=processes"]);
    let nodes = cluster.addresses();
    let alarm = json!({
        "AlarmName": "busy",
        "Namespace": "Shop",
        "MetricName": "Backlog",
        "Statistic": "Maximum",
        "Period": 10,
        "EvaluationPeriods": 1,
        "ComparisonOperator": "GreaterThanThreshold",
        "Threshold": 100,
        "AlarmActions": [create_policy(nodes[0])],
    });
    cloudwatch(nodes[1], "PutMetricAlarm", &alarm);
    let started = cluster.directory().join("started");
    fs::create_dir(&started).unwrap();
    let worker = r#"touch "$MILLRACE_INSTANCE_ID"; exec sleep 600"#;
    let mut supervisor = command(nodes[2], &["workers", "fleet", "--", "sh", "-c", worker]);
    let _supervisor = Background::start(&cluster, supervisor.current_dir(&started));

    let point = json!({"MetricName": "Backlog", "Value": 500, "StorageResolution": 1});
    let workers = poll::until(LIMIT, "two workers", || {
        cloudwatch(nodes[0], "PutMetricData", &json!({"Namespace": "Shop", "MetricData": [point]}));
        std::thread::sleep(PACE);
        Some(fs::read_dir(&started).unwrap().count()).filter(|count| *count >= 2)
    });
    assert_eq!(workers, Ok(2));
    let shown = millrace(nodes[1], &["scaling", "show", "fleet"]);
    assert!(shown.contains("alarm busy"), "{shown}");
}

/// Creates an empty group, and returns the ARN of a policy that gives it two workers.
fn create_policy(node: SocketAddr) -> Value {
    let group = [
        GROUP,
        ("MinSize", "0"),
        ("MaxSize", "5"),
        ("LaunchTemplate.LaunchTemplateName", "workers"),
        ("AvailabilityZones.member.1", "us-east-1a"),
    ];
    query(node, "autoscaling", "CreateAutoScalingGroup", &group);
    let policy = [
        GROUP,
        ("PolicyName", "two"),
        ("AdjustmentType", "ExactCapacity"),
        ("ScalingAdjustment", "2"),
    ];
    query(node, "autoscaling", "PutScalingPolicy", &policy)["PolicyARN"].take()
}

fn cloudwatch(node: SocketAddr, operation: &str, input: &Value) {
    let target = format!("GraniteServiceVersion20100801.{operation}");
    let headers = [("content-type", "application/x-amz-json-1.0"), ("x-amz-target", &target)];
    let answer = raw(node, "POST", "/", &headers, input.to_string().as_bytes()).unwrap();
    assert_eq!(answer.status, 200, "{answer:?}");
}
