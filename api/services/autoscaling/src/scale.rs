//! The capacity that a policy asks for, by the rules of the Amazon EC2 Auto Scaling User Guide.

use api_wire::error::ApiError;

use crate::errors::{ensure, invalid, not_found};
use crate::generated::{ExecutePolicyInput, PutScalingPolicyInput, specs};
use crate::group::{GroupPolicy, InstanceLifecycle, ScalingGroup};
use crate::policy::{EXACT, PERCENT};

/// An alarm that runs a policy.
#[derive(Clone, Copy, Debug, Default)]
pub struct AlarmBreach<'a> {
    /// The alarm's name.
    pub alarm: &'a str,
    /// Its state, such as `ALARM`.
    pub state: &'a str,
    /// Its threshold.
    pub threshold: f64,
    /// The values that it has evaluated, oldest first.
    pub values: &'a [f64],
    /// The names of the group's target-tracking alarms that are in the state `ALARM`.
    pub firing: &'a [String],
}

impl ScalingGroup {
    /// Runs a policy for an alarm.
    ///
    /// # Errors
    /// Why it did not run. The group is then unchanged.
    pub fn trigger(
        &mut self,
        policy: &str,
        breach: AlarmBreach<'_>,
        now_ms: u64,
    ) -> Result<(), ApiError> {
        let policy = self.enabled_policy(policy)?;
        ensure!(!self.is_suspended("AlarmNotification"), "AlarmNotification is suspended");
        if is_simple(&policy.definition) {
            self.check_cooldown(now_ms)?;
        }
        let actor = format!("a monitor alarm {} in state {} triggered", breach.alarm, breach.state);
        self.run(&policy, breach, &actor, now_ms)
    }

    /// Runs a simple or step policy for a caller.
    ///
    /// # Errors
    /// `ValidationError`; `ScalingActivityInProgress` during a cooldown that is to be honored.
    pub fn execute(&mut self, input: &ExecutePolicyInput, now_ms: u64) -> Result<(), ApiError> {
        let policy = self.enabled_policy(&input.policy_name)?;
        ensure!(policy.alarm_names().is_empty(), "Target tracking policies cannot be executed");
        let has_steps = !is_simple(&policy.definition);
        ensure!(
            [input.metric_value, input.breach_threshold].map(|own| own.is_some()) == [has_steps; 2],
            "MetricValue and BreachThreshold are required for StepScaling, and only for it"
        );
        if input.honor_cooldown == Some(true) {
            ensure!(!has_steps, "HonorCooldown is not supported for StepScaling");
            self.check_cooldown(now_ms)?;
        }
        let breach = AlarmBreach {
            threshold: input.breach_threshold.unwrap_or_default(),
            values: input.metric_value.as_slice(),
            ..AlarmBreach::default()
        };
        self.run(&policy, breach, "a user request executed", now_ms)
    }

    /// Sets the desired capacity for a caller. A change starts the default cooldown.
    ///
    /// # Errors
    /// `ValidationError` if it is out of bounds.
    pub fn request_capacity(&mut self, desired: u32, now_ms: u64) -> Result<(), ApiError> {
        let (min, max) = (self.min, self.max);
        let value = format!("New SetDesiredCapacity value {desired}");
        ensure!(desired <= max, "{value} is above max value {max} for the AutoScalingGroup.");
        ensure!(desired >= min, "{value} is below min value {min} for the AutoScalingGroup.");
        if self.set_desired(desired, "a user request explicitly set group desired capacity", now_ms)
        {
            self.cooldown_end_ms = cooldown_end(now_ms, self.cooldown);
        }
        Ok(())
    }

    /// Returns `ScalingActivityInProgress` during a cooldown.
    pub fn check_cooldown(&self, now_ms: u64) -> Result<(), ApiError> {
        let spec = &specs::SCALING_ACTIVITY_IN_PROGRESS_FAULT;
        let error = || ApiError::new(spec, "The group is in its cooldown period.");
        (now_ms >= self.cooldown_end_ms).then_some(()).ok_or_else(error)
    }

    fn enabled_policy(&self, name: &str) -> Result<GroupPolicy, ApiError> {
        let policy = self.policy(name).ok_or_else(|| not_found("Policy", name))?;
        ensure!(policy.definition.enabled != Some(false), "The policy is disabled");
        Ok(policy.clone())
    }

    fn run(
        &mut self,
        policy: &GroupPolicy,
        breach: AlarmBreach<'_>,
        actor: &str,
        now_ms: u64,
    ) -> Result<(), ApiError> {
        let own = &policy.definition;
        let wanted = if is_simple(own) {
            adjust(own, self.desired, own.scaling_adjustment.unwrap_or_default())
        } else {
            self.follow_metric(policy, breach, now_ms)?
        };
        let reason = format!("{actor} policy {}", own.policy_name);
        if self.set_desired(wanted, &reason, now_ms) && is_simple(own) {
            self.cooldown_end_ms = cooldown_end(now_ms, own.cooldown.unwrap_or(self.cooldown));
        }
        Ok(())
    }

    /// Step scaling and target tracking. Scale-out starts from the warm instances, so an alarm that
    /// repeats adds no more. Scale-in waits for the warm-up, but not for workers that never start.
    fn follow_metric(
        &mut self,
        policy: &GroupPolicy,
        breach: AlarmBreach<'_>,
        now_ms: u64,
    ) -> Result<u32, ApiError> {
        let (own, desired) = (&policy.definition, self.desired);
        let newest =
            breach.values.last().ok_or_else(|| invalid("The alarm has no metric value"))?;
        let warmup = own.estimated_instance_warmup.or(self.warmup).unwrap_or(self.cooldown);
        let in_service =
            self.instances.values().filter(|own| own.state == InstanceLifecycle::InService);
        let starts = in_service.filter_map(|own| own.in_service_ms);
        let warm =
            starts.filter(|&start| warmup == 0 || after(start, warmup) <= now_ms).count() as u32;
        let wanted = if let Some(tracking) = &own.target_tracking_configuration {
            let needed = |workers: u32| {
                (f64::from(workers.max(1)) * newest / tracking.target_value).ceil() as u32
            };
            if policy.alarm_names().get(1).is_some_and(|low| low == breach.alarm) {
                let needed = needed(self.count(InstanceLifecycle::InService));
                self.agree_on_scale_in(&own.policy_name, needed, breach.firing)
            } else {
                needed(warm).max(desired)
            }
        } else {
            let amount = step_for(own, breach)?;
            match adjust(own, desired, amount) {
                fewer if fewer <= desired => fewer,
                _ => adjust(own, warm.min(desired), amount).max(desired),
            }
        };
        let is_warming = warm < self.count(InstanceLifecycle::InService);
        Ok(if is_warming { wanted.max(desired) } else { wanted })
    }

    /// Notes what one target-tracking policy needs, and returns the most that any of them needs.
    fn agree_on_scale_in(&mut self, name: &str, needed: u32, firing: &[String]) -> u32 {
        self.policies.entry(name.into()).and_modify(|own| own.needed = Some(needed));
        let enabled = self.policies.values().filter(|own| own.definition.enabled != Some(false));
        let needs = enabled.map(|policy| match &policy.alarm_names()[..] {
            [] => 0,
            [high] if !firing.contains(high) => 0,
            [_, low] if firing.contains(low) => policy.needed.unwrap_or(self.desired),
            _ => self.desired,
        });
        needs.fold(needed, u32::max).min(self.desired)
    }
}

fn is_simple(policy: &PutScalingPolicyInput) -> bool {
    policy.step_adjustments.is_none() && policy.target_tracking_configuration.is_none()
}

/// A cooldown of zero blocks nothing, not even a call with a slightly earlier time.
fn cooldown_end(now_ms: u64, seconds: u32) -> u64 {
    if seconds == 0 { 0 } else { after(now_ms, seconds) }
}

fn after(time_ms: u64, seconds: u32) -> u64 {
    time_ms + u64::from(seconds) * 1000
}

/// The adjustment of the matching step. A step includes the bound that is nearer to the threshold.
fn step_for(policy: &PutScalingPolicyInput, breach: AlarmBreach<'_>) -> Result<i32, ApiError> {
    let values = breach.values.iter().copied();
    let value = match policy.metric_aggregation_type.as_deref() {
        Some("Minimum") => values.fold(f64::INFINITY, f64::min),
        Some("Maximum") => values.fold(f64::NEG_INFINITY, f64::max),
        _ => values.sum::<f64>() / breach.values.len() as f64,
    };
    let (delta, steps) = (value - breach.threshold, || policy.step_adjustments.iter().flatten());
    let above = steps().find(|step| delta >= step.bounds().0.max(0.0) && delta < step.bounds().1);
    let below = steps().find(|step| delta <= step.bounds().1.min(0.0) && delta > step.bounds().0);
    let amount = above.or(below).map(|step| step.scaling_adjustment);
    amount.ok_or_else(|| invalid(format!("No step adjustment found for metric value {value}")))
}

/// Percentages round toward zero, but change the capacity by at least one.
fn adjust(policy: &PutScalingPolicyInput, capacity: u32, amount: i32) -> u32 {
    let (capacity, amount) = (i64::from(capacity), i64::from(amount));
    let least = policy.min_adjustment_magnitude.or(policy.min_adjustment_step).unwrap_or(1).max(1);
    let adjusted = match policy.adjustment_type.as_deref() {
        Some(EXACT) => amount,
        Some(PERCENT) => {
            capacity + amount.signum() * (capacity * amount.abs() / 100).max(least.into())
        }
        _ => capacity + amount,
    };
    adjusted.max(0).try_into().unwrap_or(u32::MAX)
}
