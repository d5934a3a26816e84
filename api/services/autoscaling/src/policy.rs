//! Scaling policies: their validation, and the alarms of target tracking.

use api_wire::error::ApiError;
use serde_json::{Value, json};

use crate::errors::{check_count, check_name, ensure, invalid, one_of};
use crate::generated::{PutScalingPolicyInput, StepAdjustment, TargetTrackingConfiguration};
use crate::group::{GroupPolicy, ScalingGroup};

const SIMPLE: &str = "SimpleScaling";
const STEP: &str = "StepScaling";
const TRACKING: &str = "TargetTrackingScaling";
pub(crate) const EXACT: &str = "ExactCapacity";
pub(crate) const PERCENT: &str = "PercentChangeInCapacity";

/// The members that only some types of policies have, and whether those require them.
const MEMBERS: &[(&str, &[&str], bool)] = &[
    ("AdjustmentType", &[SIMPLE, STEP], true),
    ("ScalingAdjustment", &[SIMPLE], true),
    ("StepAdjustments", &[STEP], true),
    ("TargetTrackingConfiguration", &[TRACKING], true),
    ("Cooldown", &[SIMPLE], false),
    ("MetricAggregationType", &[STEP], false),
    ("EstimatedInstanceWarmup", &[STEP, TRACKING], false),
    ("PredictiveScalingConfiguration", &[], false),
];

impl ScalingGroup {
    /// Adds or replaces a policy, and returns it.
    ///
    /// # Errors
    /// `ValidationError` if its members do not fit its type; `LimitExceeded` beyond 20 steps.
    pub fn put_policy(
        &mut self,
        mut definition: PutScalingPolicyInput,
    ) -> Result<GroupPolicy, ApiError> {
        complete(&mut definition)?;
        let name = definition.policy_name.clone();
        let arn = self.policies.remove(&name).map(|old| old.arn).unwrap_or_else(|| {
            let id = self.next_id();
            self.arn_of("scalingPolicy", &id, &format!(":policyName/{name}"))
        });
        let policy = GroupPolicy { arn, definition, needed: None };
        self.policies.insert(name, policy.clone());
        Ok(policy)
    }

    /// The policy with this name or ARN.
    pub fn policy(&self, name: &str) -> Option<&GroupPolicy> {
        self.policies.get(name).or_else(|| self.policies.values().find(|own| own.arn == name))
    }
}

/// The name of the group in a policy's ARN.
pub fn group_of(arn: &str) -> Option<&str> {
    arn.split(':').nth(7)?.strip_prefix("autoScalingGroupName/")
}

impl GroupPolicy {
    /// The names of the alarms that it manages: none, the high one, or the high and the low one.
    pub fn alarm_names(&self) -> Vec<String> {
        let sides: &[&str] = match &self.definition.target_tracking_configuration {
            None => &[],
            Some(tracking) if tracking.disable_scale_in == Some(true) => &["High"],
            Some(_) => &["High", "Low"],
        };
        let group = &self.definition.auto_scaling_group_name;
        let id = self.arn.split(':').nth(6).unwrap_or_default();
        sides.iter().map(|side| format!("TargetTracking-{group:.190}-Alarm{side}-{id}")).collect()
    }

    /// The `PutMetricAlarm` requests for those alarms, in AWS JSON. The numbers of periods were
    /// recorded on AWS. It does not document the low threshold.
    ///
    /// # Errors
    /// `ValidationError` for a predefined metric, or a period other than 10, 30 or 60 seconds.
    pub fn alarms(&self) -> Result<Vec<Value>, ApiError> {
        let Some(tracking) = &self.definition.target_tracking_configuration else {
            return Ok(Vec::new());
        };
        let mut alarm = metric_of(tracking)?;
        alarm["AlarmActions"] = json!([self.arn]);
        alarm["AlarmDescription"] =
            json!(format!("DO NOT EDIT OR DELETE. For {TRACKING} policy {}.", self.arn));
        let sides = [("GreaterThanThreshold", 3, 1.0), ("LessThanThreshold", 15, 0.9)];
        let named = self.alarm_names().into_iter().zip(sides);
        let alarms = named.map(|(name, (operator, periods, share))| {
            alarm["AlarmName"] = json!(name);
            alarm["ComparisonOperator"] = json!(operator);
            alarm["EvaluationPeriods"] = json!(periods);
            alarm["Threshold"] = json!(tracking.target_value * share);
            alarm.clone()
        });
        Ok(alarms.collect())
    }
}

impl StepAdjustment {
    /// The lower and the upper bound, relative to the threshold.
    pub(crate) fn bounds(&self) -> (f64, f64) {
        let lower = self.metric_interval_lower_bound.unwrap_or(f64::NEG_INFINITY);
        (lower, self.metric_interval_upper_bound.unwrap_or(f64::INFINITY))
    }
}

/// The members of an alarm that name the metric. Unlike a policy, an alarm has no default period.
fn metric_of(tracking: &TargetTrackingConfiguration) -> Result<Value, ApiError> {
    let metric = tracking.customized_metric_specification.clone();
    let metric = metric.filter(|_| tracking.predefined_metric_specification.is_none());
    let mut metric = metric
        .ok_or_else(|| invalid("Use CustomizedMetricSpecification: predefined metrics need EC2"))?;
    let shared = metric.period.take();
    let period = |own: Option<u32>| -> Result<_, ApiError> {
        let seconds = own.or(shared).unwrap_or(60);
        ensure!([10, 30, 60].contains(&seconds), "Period must be 10, 30 or 60");
        Ok(Some(seconds))
    };
    for query in metric.metrics.iter_mut().flatten() {
        if let Some(stat) = &mut query.metric_stat {
            stat.period = period(stat.period.or(query.period.take()))?;
        }
    }
    if metric.metrics.is_none() {
        metric.period = period(None)?;
    }
    Ok(json!(metric))
}

/// Checks a definition and fills in its defaults.
fn complete(policy: &mut PutScalingPolicyInput) -> Result<(), ApiError> {
    check_name(&policy.policy_name)?;
    let kind = policy.policy_type.get_or_insert(SIMPLE.into()).clone();
    one_of("PolicyType", &kind, &[SIMPLE, STEP, TRACKING])?;
    policy.step_adjustments.take_if(|steps| steps.is_empty());
    let given = json!(policy);
    for &(member, kinds, is_required) in MEMBERS {
        // Terraform sends zero for numbers that do not apply.
        match (given.get(member), kinds.contains(&kind.as_str())) {
            (None, true) => ensure!(!is_required, "{member} is required for {kind}"),
            (Some(value), false) => ensure!(value == 0, "{member} is not supported for {kind}"),
            _ => {}
        }
    }
    let adjustment = policy.adjustment_type.as_deref().unwrap_or(EXACT);
    one_of("AdjustmentType", adjustment, &["ChangeInCapacity", EXACT, PERCENT])?;
    let magnitude = policy.min_adjustment_magnitude.or(policy.min_adjustment_step);
    ensure!(
        adjustment == PERCENT || magnitude.unwrap_or(0) == 0,
        "MinAdjustmentMagnitude needs {PERCENT}"
    );
    let amounts = policy.step_adjustments.iter().flatten().map(|step| step.scaling_adjustment);
    let has_negative = amounts.chain(policy.scaling_adjustment).any(i32::is_negative);
    ensure!(adjustment != EXACT || !has_negative, "An {EXACT} cannot be negative");
    if let Some(steps) = &policy.step_adjustments {
        let aggregation = policy.metric_aggregation_type.get_or_insert("Average".into());
        one_of("MetricAggregationType", aggregation, &["Average", "Minimum", "Maximum"])?;
        check_steps(steps)?;
    }
    if let Some(tracking) = &mut policy.target_tracking_configuration {
        let target = tracking.target_value;
        ensure!(target > 0.0 && target.is_finite(), "TargetValue must be a positive number");
        tracking.disable_scale_in.get_or_insert(false);
    }
    policy.enabled.get_or_insert(true);
    Ok(())
}

/// The rules of `StepAdjustment` in AWS's API reference. `steps` is not empty.
fn check_steps(steps: &[StepAdjustment]) -> Result<(), ApiError> {
    check_count(steps.len(), 20, "steps per policy")?;
    let mut bounds = Vec::from_iter(steps.iter().map(StepAdjustment::bounds));
    bounds.sort_by(|left, right| left.0.total_cmp(&right.0));
    for (lower, upper) in &bounds {
        ensure!(lower < upper, "A step's lower bound must be less than its upper bound");
        ensure!(lower.is_finite() || upper.is_finite(), "A step needs at least one bound");
    }
    let is_joined = bounds.windows(2).all(|pair| pair[0].1 == pair[1].0);
    ensure!(is_joined, "Steps cannot overlap or have gaps between them");
    let (first, last) = (bounds[0].0, bounds[bounds.len() - 1].1);
    ensure!(first >= 0.0 || first.is_infinite(), "One step must have no lower bound");
    ensure!(last <= 0.0 || last.is_infinite(), "One step must have no upper bound");
    Ok(())
}
