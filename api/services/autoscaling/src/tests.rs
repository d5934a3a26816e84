//! The rules that depend on time or on workers. `autoscaling/conformance.py` tests the operations.

use api_wire::timestamp::Timestamp;
use api_wire::validation::ValidatedRequest;
use serde_json::{Value, json};

use crate::advance::{BackendObservation, ScalingPlan};
use crate::group::{ActivitySubject, InstanceLifecycle, ScalingGroup};
use crate::scale::AlarmBreach;

const MINUTE: u64 = 60_000;
const HOUR: u64 = 60 * MINUTE;

/// A group whose workers started at time 0.
fn group(desired: u32) -> ScalingGroup {
    let (name, region) = ("g".into(), "us-east-1".into());
    let mut group =
        ScalingGroup { name, region, desired, max: 100, cooldown: 60, ..ScalingGroup::default() };
    see(&mut group, desired, 0);
    group
}

fn see(group: &mut ScalingGroup, workers: u32, now_ms: u64) -> ScalingPlan {
    let instances =
        (0..workers).map(|n| (format!("i-{n}"), InstanceLifecycle::InService)).collect();
    group.advance(&BackendObservation { instances, stops_by_id: true }, now_ms)
}

fn request<R: ValidatedRequest>(name: &str, mut members: Value) -> R {
    for member in ["AutoScalingGroupName", "PolicyName", "ScheduledActionName"] {
        members[member] = json!(name);
    }
    R::validated(serde_json::from_value(members).unwrap()).unwrap()
}

/// Runs the policy `p` with a threshold of 50, and returns the desired capacity.
fn fire(group: &mut ScalingGroup, values: &[f64], now_ms: u64) -> u32 {
    drop(group.trigger(
        "p",
        AlarmBreach { threshold: 50.0, values, ..AlarmBreach::default() },
        now_ms,
    ));
    group.desired
}

fn with_steps(aggregation: &str) -> ScalingGroup {
    let bounds = [None, Some(-20), Some(-10), Some(10), Some(20), None];
    let steps = bounds.windows(2).zip([-30, -10, 0, 10, 30]).map(|(pair, amount)| {
        json!({
            "MetricIntervalLowerBound": pair[0], "MetricIntervalUpperBound": pair[1],
            "ScalingAdjustment": amount,
        })
    });
    let policy = json!({
        "PolicyType": "StepScaling", "AdjustmentType": "PercentChangeInCapacity",
        "StepAdjustments": Vec::from_iter(steps), "MetricAggregationType": aggregation,
    });
    let mut group = group(10);
    group.put_policy(request("p", policy)).unwrap();
    serde_json::from_str(&json!(group).to_string()).unwrap()
}

fn track(group: &mut ScalingGroup, name: &str, disables_scale_in: bool) -> Vec<String> {
    let policy = json!({
        "PolicyType": "TargetTrackingScaling",
        "TargetTrackingConfiguration": { "TargetValue": 50, "DisableScaleIn": disables_scale_in },
    });
    group.put_policy(request(name, policy)).unwrap().alarm_names()
}

#[test]
fn a_step_includes_the_bound_nearer_to_the_threshold() {
    for (value, desired) in
        [(30, 7), (31, 9), (40, 9), (41, 10), (50, 10), (59, 10), (60, 11), (70, 13)]
    {
        assert_eq!(fire(&mut with_steps("Average"), &[value.into()], HOUR), desired, "{value}");
    }
    for (aggregation, desired) in [("Minimum", 9), ("Average", 11), ("Maximum", 13)] {
        assert_eq!(fire(&mut with_steps(aggregation), &[40.0, 80.0], HOUR), desired);
    }
}

#[test]
fn warming_workers_count_towards_a_step_and_block_scale_in() {
    let group = &mut with_steps("Average");
    assert_eq!([60.0, 62.0, 70.0].map(|value| fire(group, &[value], HOUR)), [11, 11, 13]);
    see(group, 13, HOUR);
    assert_eq!([70.0, 0.0].map(|value| fire(group, &[value], HOUR + MINUTE - 1)), [13, 13]);
    assert_eq!(fire(&mut group.clone(), &[70.0], HOUR + MINUTE), 16);
    group.warmup = Some(120);
    assert_eq!(fire(group, &[0.0], HOUR + MINUTE), 13);
    group.policies.get_mut("p").unwrap().definition.estimated_instance_warmup = Some(1);
    assert_eq!(fire(group, &[0.0], HOUR + MINUTE), 10);
}

#[test]
fn a_simple_policy_waits_for_its_cooldown() {
    for (cooldown, end_ms) in [(None, MINUTE), (Some(5), 5000)] {
        let group = &mut group(0);
        let policy = json!({
            "AdjustmentType": "ChangeInCapacity", "ScalingAdjustment": 1, "Cooldown": cooldown,
        });
        group.put_policy(request("p", policy)).unwrap();
        assert_eq!([0, end_ms - 1, end_ms].map(|now| fire(group, &[], now)), [1, 1, 2]);
        group.suspended.insert("AlarmNotification".into(), 0);
        assert_eq!(fire(group, &[], HOUR), 2);
    }
}

#[test]
fn target_tracking_scales_out_in_proportion_even_from_zero() {
    for (workers, desired) in [(0, 3), (4, 9)] {
        let group = &mut group(workers);
        track(group, "p", false);
        assert_eq!(fire(group, &[60.0, 101.0], HOUR), desired);
        see(group, desired, HOUR);
        assert_eq!(fire(group, &[101.0], HOUR), desired);
        assert_eq!(fire(group, &[1e300], HOUR), 100);
    }
}

#[test]
fn target_tracking_scales_in_only_as_far_as_all_policies_agree() {
    let group = &mut group(10);
    let all = [("p", false), ("q", false), ("r", true)]
        .map(|(name, only_out)| track(group, name, only_out).pop().unwrap());
    let mut low = |policy, alarm, value, firing| {
        group
            .trigger(
                policy,
                AlarmBreach { alarm, values: &[value], firing, ..AlarmBreach::default() },
                HOUR,
            )
            .unwrap();
        group.desired
    };
    assert_eq!(low("p", &all[0], 30.0, &all[..1]), 10);
    assert_eq!(low("q", &all[1], 0.0, &all), 10);
    assert_eq!(low("q", &all[1], 0.0, &all[..2]), 6);
    assert_eq!(low("p", &all[0], 0.0, &all[..2]), 0);
}

#[test]
fn protected_workers_stay_until_the_group_is_deleted() {
    let group = &mut group(2);
    group.protects_new = true;
    group.desired = 0;
    group.protect("i-0", true).unwrap();
    let plan = see(group, 3, 1);
    assert_eq!((plan.capacity, plan.stop), (2, vec!["i-1".into()]));
    assert!(group.protect("i-1", true).is_err());
    assert!(group.delete(false, 2).is_err());
    group.delete(true, 2).unwrap();
    let plan = see(group, 3, 3);
    assert_eq!((plan.capacity, plan.stop.len(), plan.is_deleted), (0, 3, false));
    assert!(see(group, 0, 4).is_deleted);
}

#[test]
fn suspension_holds_the_capacity_in_one_direction() {
    for (process, desired, capacity) in
        [("Launch", 5, 2), ("Launch", 1, 1), ("Terminate", 1, 2), ("Terminate", 5, 5)]
    {
        let mut group =
            ScalingGroup { desired, suspended: [(process.into(), 0)].into(), ..group(2) };
        assert_eq!(see(&mut group, 2, 1).capacity, capacity);
    }
}

#[test]
fn each_event_is_announced_once_and_the_history_is_bounded() {
    let group = &mut group(0);
    let types = ["LAUNCH", "LAUNCH_ERROR"].map(|kind| format!("autoscaling:EC2_INSTANCE_{kind}"));
    group.put_topic("arn:aws:sns:us-east-1:000000000000:t", &types, 0).unwrap();
    group.request_capacity(70, 0).unwrap();
    assert_eq!([1, 2, 3, 4].map(|now| see(group, 70, now).notifications.len()), [20, 20, 20, 10]);
    let at_rest = group.clone();
    see(group, 70, HOUR);
    assert_eq!(*group, at_rest);
    assert_eq!(see(group, 69, HOUR).notifications, []);
    assert_eq!(["a", "b"].map(|error| group.fail(error, HOUR).len()), [1, 0]);
    assert_eq!(["a", "b"].map(|error| group.fail(error, 2 * HOUR).len()), [0, 1]);
    assert_eq!(
        (group.activities.len(), &group.activities[0].event),
        (51, &ActivitySubject::Resized(70))
    );
}

#[test]
fn schedules_follow_their_zone_and_catch_up_in_order() {
    // Summer time starts on the 29th.
    let at = |time| Timestamp::parse(&format!("2026-03-{time}:00.5Z")).unwrap().as_millis();
    let group = &mut group(0);
    for (name, hour, desired) in [("day", 8, 5), ("night", 20, 1)] {
        let action = json!({
            "Recurrence": format!("0 {hour} * * *"), "TimeZone": "Europe/Paris",
            "DesiredCapacity": desired, "EndTime": "2026-03-31T00:00:00Z",
        });
        group.put_schedule(&request(name, action), at("20T00:00")).unwrap();
    }
    let times = ["20T06:59", "20T07:00", "20T19:00", "25T12:00", "29T05:59", "29T06:00"];
    assert_eq!(times.map(|time| see(group, 0, at(time)).capacity), [0, 5, 1, 5, 1, 5]);
    group.desired = 3;
    assert_eq!(see(group, 0, at("29T06:00")).capacity, 3);
    group.suspended.insert("ScheduledActions".into(), 0);
    assert_eq!(see(group, 0, at("30T23:00")).capacity, 3);
    assert!(group.schedules.is_empty());
}

#[test]
fn a_schedule_beyond_the_bounds_fails_visibly() {
    let group = &mut group(0);
    group.put_schedule(&request("s", json!({ "StartTime": 1, "MinSize": 101 })), 0).unwrap();
    assert_eq!(see(group, 0, HOUR).capacity, 0);
    assert!(matches!(group.activities[0].event, ActivitySubject::Failed(_)));
}
