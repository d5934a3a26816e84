//! The message that an alarm sends to a topic, in the format of AWS's messages.

use api_wire::arn::Arn;
use api_wire::timestamp::utc;
use serde_json::{Value, json};

use super::{AlarmDefinition, AlarmStatus};
use crate::{Dimension, MetricDataQuery, StateValue, Statistic};

/// The regions that every AWS account has. Others are shown by their code.
const REGIONS: &[(&str, &str)] = &[
    ("ap-northeast-1", "Asia Pacific (Tokyo)"),
    ("ap-northeast-2", "Asia Pacific (Seoul)"),
    ("ap-northeast-3", "Asia Pacific (Osaka)"),
    ("ap-south-1", "Asia Pacific (Mumbai)"),
    ("ap-southeast-1", "Asia Pacific (Singapore)"),
    ("ap-southeast-2", "Asia Pacific (Sydney)"),
    ("ca-central-1", "Canada (Central)"),
    ("eu-central-1", "EU (Frankfurt)"),
    ("eu-north-1", "EU (Stockholm)"),
    ("eu-west-1", "EU (Ireland)"),
    ("eu-west-2", "EU (London)"),
    ("eu-west-3", "EU (Paris)"),
    ("sa-east-1", "South America (Sao Paulo)"),
    ("us-east-1", "US East (N. Virginia)"),
    ("us-east-2", "US East (Ohio)"),
    ("us-west-1", "US West (N. California)"),
    ("us-west-2", "US West (Oregon)"),
];

impl AlarmDefinition {
    /// The subject and the JSON body that announce the change from `old` to the current state.
    pub fn announcement(&self, old: StateValue) -> (String, String) {
        let (account, code) =
            Arn::parse(&self.arn).map_or(("", ""), |arn| (arn.account, arn.region));
        let region = REGIONS.iter().find(|(known, _)| *known == code);
        let region = region.map_or(code, |(_, name)| name);
        let mut body = json!({
            "AlarmName": self.name(),
            "AlarmDescription": self.config.alarm_description,
            "AWSAccountId": account,
            "NewStateValue": self.status.value,
            "NewStateReason": self.status.reason,
            "StateChangeTime": iso_time(self.changed_ms),
            "Region": region,
            "AlarmArn": self.arn,
            "OldStateValue": old,
            "OKActions": self.actions(StateValue::Ok),
            "AlarmActions": self.actions(StateValue::Alarm),
            "InsufficientDataActions": self.actions(StateValue::InsufficientData),
        });
        if let Some(rule) = &self.rule {
            let data = self.status.parsed_data();
            let children = data["triggeringAlarms"].as_array().into_iter().flatten();
            body["AlarmRule"] = json!(rule);
            body["TriggeringChildren"] = Value::from_iter(children.map(|child| {
                let (value, time) = (&child["state"]["value"], &child["state"]["timestamp"]);
                json!({"Arn": child["arn"], "State": {"Value": value, "Timestamp": time}})
            }));
        } else {
            body["AlarmConfigurationUpdatedTimestamp"] = iso_time(self.configured_ms).into();
            body["Trigger"] = self.trigger();
        }
        (format!("{}: \"{}\" in {region}", self.status.value, self.name()), body.to_string())
    }

    fn trigger(&self) -> Value {
        let config = &self.config;
        let low_samples = config.evaluate_low_sample_count_percentile.as_deref();
        let mut trigger = json!({
            "Period": self.period_seconds(),
            "EvaluationPeriods": config.evaluation_periods,
            "ComparisonOperator": config.comparison_operator,
            "Threshold": config.threshold,
            "TreatMissingData": self.missing_data(),
            "EvaluateLowSampleCountPercentile": low_samples.unwrap_or_default(),
        });
        if let Some(needed) = config.datapoints_to_alarm {
            trigger["DatapointsToAlarm"] = needed.into();
        }
        if let Some(queries) = &config.metrics {
            trigger["Metrics"] = queries.iter().map(query).collect();
            return trigger;
        }
        let (kind, statistic) = match config.statistic {
            Some(Statistic::SampleCount) => ("Statistic", json!("SAMPLE_COUNT")),
            Some(other) => ("Statistic", json!(other.to_string().to_uppercase())),
            None => ("ExtendedStatistic", json!(config.extended_statistic)),
        };
        trigger["StatisticType"] = kind.into();
        trigger[kind] = statistic;
        trigger["MetricName"] = json!(config.metric_name);
        trigger["Namespace"] = json!(config.namespace);
        trigger["Unit"] = json!(config.unit);
        trigger["Dimensions"] = dimensions(config.dimensions.as_deref());
        trigger
    }
}

impl AlarmStatus {
    /// The data, or null if there is none or it is not JSON.
    pub fn parsed_data(&self) -> Value {
        serde_json::from_str(self.data.as_deref().unwrap_or_default()).unwrap_or_default()
    }
}

/// Such as `2025-05-14T01:58:11.589+0000`.
pub(super) fn iso_time(ms: u64) -> String {
    utc(ms).format("%Y-%m-%dT%H:%M:%S%.3f+0000").to_string()
}

fn query(query: &MetricDataQuery) -> Value {
    let mut shown = json!(query);
    if let Some(stat) = &query.metric_stat {
        shown["MetricStat"]["Metric"]["Dimensions"] = dimensions(stat.metric.dimensions.as_deref());
    }
    shown
}

fn dimensions(all: Option<&[Dimension]>) -> Value {
    let all = all.into_iter().flatten();
    all.map(|one| json!({"name": one.name, "value": one.value})).collect()
}
