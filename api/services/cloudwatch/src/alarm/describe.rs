//! Alarms as replies show them, and the filters of requests.

use api_wire::timestamp::Timestamp;

use super::{AlarmDefinition, Suppression};
use crate::{
    AlarmType, CompositeAlarm, DescribeAlarmsForMetricInput, DescribeAlarmsInput, MetricAlarm,
};

impl AlarmDefinition {
    /// Whether it passes a request's filters for type, prefix, state and action.
    pub fn matches(&self, input: &DescribeAlarmsInput) -> bool {
        let has_action = |prefix| self.all_actions().any(|action| action.starts_with(prefix));
        self.alarm_type().is_among(input.alarm_types.as_deref())
            && self.name().starts_with(input.alarm_name_prefix.as_deref().unwrap_or_default())
            && input.state_value.is_none_or(|state| state == self.status.value)
            && input.action_prefix.as_deref().is_none_or(has_action)
    }

    /// Whether it watches exactly this metric. As on AWS, alarms with metric math never match.
    pub fn watches(&self, input: &DescribeAlarmsForMetricInput) -> bool {
        let config = &self.config;
        let [own, wanted] =
            [&config.dimensions, &input.dimensions].map(|all| all.as_deref().unwrap_or_default());
        config.metric_name.as_ref() == Some(&input.metric_name)
            && config.namespace.as_ref() == Some(&input.namespace)
            && own.len() == wanted.len()
            && own.iter().all(|dimension| wanted.contains(dimension))
            && (input.statistic.is_none() || input.statistic == config.statistic)
            && (input.extended_statistic.is_none()
                || input.extended_statistic == config.extended_statistic)
            && (input.period.is_none() || input.period == config.period)
            && (input.unit.is_none() || input.unit == config.unit)
    }
}

impl AlarmType {
    /// A request without types means metric alarms.
    pub(super) fn is_among(self, types: Option<&[AlarmType]>) -> bool {
        let types = types.filter(|types| !types.is_empty());
        types.unwrap_or(&[AlarmType::MetricAlarm]).contains(&self)
    }
}

impl From<AlarmDefinition> for MetricAlarm {
    fn from(alarm: AlarmDefinition) -> MetricAlarm {
        let config = alarm.config;
        MetricAlarm {
            alarm_name: Some(config.alarm_name),
            alarm_arn: Some(alarm.arn),
            alarm_description: config.alarm_description,
            alarm_configuration_updated_timestamp: Timestamp::from_millis(alarm.configured_ms),
            actions_enabled: config.actions_enabled.or(Some(true)),
            ok_actions: Some(config.ok_actions.unwrap_or_default()),
            alarm_actions: Some(config.alarm_actions.unwrap_or_default()),
            insufficient_data_actions: Some(config.insufficient_data_actions.unwrap_or_default()),
            state_value: Some(alarm.status.value),
            state_reason: Some(alarm.status.reason),
            state_reason_data: alarm.status.data,
            state_updated_timestamp: Timestamp::from_millis(alarm.changed_ms),
            state_transitioned_timestamp: Timestamp::from_millis(alarm.changed_ms),
            metric_name: config.metric_name,
            namespace: config.namespace,
            statistic: config.statistic,
            extended_statistic: config.extended_statistic,
            period: config.period,
            unit: config.unit,
            evaluation_periods: config.evaluation_periods,
            datapoints_to_alarm: config.datapoints_to_alarm,
            threshold: config.threshold,
            comparison_operator: config.comparison_operator,
            treat_missing_data: config.treat_missing_data,
            evaluate_low_sample_count_percentile: config.evaluate_low_sample_count_percentile,
            metrics: config.metrics,
            evaluation_window: config.evaluation_window,
            action_configuration: config.action_configuration,
            dimensions: Some(config.dimensions.unwrap_or_default()),
            ..MetricAlarm::default()
        }
    }
}

impl From<AlarmDefinition> for CompositeAlarm {
    fn from(alarm: AlarmDefinition) -> CompositeAlarm {
        let (config, suppressor) = (alarm.config, alarm.suppressor);
        let suppressed_by = alarm.suppression.map(Suppression::kind);
        CompositeAlarm {
            alarm_name: Some(config.alarm_name),
            alarm_arn: Some(alarm.arn),
            alarm_description: config.alarm_description,
            alarm_configuration_updated_timestamp: Timestamp::from_millis(alarm.configured_ms),
            actions_enabled: config.actions_enabled.or(Some(true)),
            ok_actions: Some(config.ok_actions.unwrap_or_default()),
            alarm_actions: Some(config.alarm_actions.unwrap_or_default()),
            insufficient_data_actions: Some(config.insufficient_data_actions.unwrap_or_default()),
            state_value: Some(alarm.status.value),
            state_reason: Some(alarm.status.reason),
            state_reason_data: alarm.status.data,
            state_updated_timestamp: Timestamp::from_millis(alarm.changed_ms),
            state_transitioned_timestamp: Timestamp::from_millis(alarm.changed_ms),
            alarm_rule: alarm.rule,
            action_configuration: config.action_configuration,
            actions_suppressed_by: suppressed_by,
            actions_suppressed_reason: suppressed_by
                .map(|by| format!("Actions suppressed by {by}")),
            actions_suppressor_wait_period: suppressor.as_ref().map(|own| own.wait_seconds),
            actions_suppressor_extension_period: suppressor
                .as_ref()
                .map(|own| own.extension_seconds),
            actions_suppressor: suppressor.map(|own| own.alarm),
        }
    }
}
