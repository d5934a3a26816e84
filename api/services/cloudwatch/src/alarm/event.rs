//! The event that an alarm sends to a function, in AWS's format.

use api_wire::arn::Arn;
use serde_json::{Map, Value, json};

use super::message::iso_time;
use super::{AlarmDefinition, AlarmStatus};
use crate::{Dimension, MetricDataQuery};

impl AlarmDefinition {
    /// The JSON event for the change to the current state from `old`, which began at `old_ms`.
    pub fn function_event(&self, old: &AlarmStatus, old_ms: u64) -> String {
        let arn = Arn::parse(&self.arn);
        let mut event = json!({
            "source": "aws.cloudwatch",
            "alarmArn": self.arn,
            "accountId": arn.map(|arn| arn.account),
            "time": iso_time(self.changed_ms),
            "region": arn.map(|arn| arn.region),
            "alarmData": {
                "alarmName": self.name(),
                "state": state(&self.status, self.changed_ms),
                "previousState": state(old, old_ms),
                "configuration": {
                    "description": self.config.alarm_description,
                    "alarmRule": self.rule,
                    "metrics": self.rule.is_none().then(|| self.metrics()),
                },
            },
        });
        remove_nulls(&mut event);
        event.to_string()
    }

    fn metrics(&self) -> Value {
        let config = &self.config;
        if let Some(queries) = &config.metrics {
            return queries.iter().map(query).collect();
        }
        let statistic = config.statistic.map(|statistic| statistic.to_string());
        let stat = json!({
            "metric": {
                "namespace": config.namespace,
                "name": config.metric_name,
                "dimensions": by_name(config.dimensions.as_deref()),
            },
            "period": config.period,
            "stat": statistic.as_ref().or(config.extended_statistic.as_ref()),
            "unit": config.unit,
        });
        json!([{"id": "m1", "metricStat": stat, "returnData": true}])
    }
}

fn state(status: &AlarmStatus, since_ms: u64) -> Value {
    let (AlarmStatus { value, reason, data }, time) = (status, iso_time(since_ms));
    json!({"value": value, "reason": reason, "reasonData": data, "timestamp": time})
}

fn query(query: &MetricDataQuery) -> Value {
    let stat = query.metric_stat.as_ref().map(|stat| {
        let metric = json!({
            "namespace": stat.metric.namespace,
            "name": stat.metric.metric_name,
            "dimensions": by_name(stat.metric.dimensions.as_deref()),
        });
        json!({"metric": metric, "period": stat.period, "stat": stat.stat, "unit": stat.unit})
    });
    json!({
        "id": query.id,
        "metricStat": stat,
        "expression": query.expression,
        "label": query.label,
        "period": query.period,
        "returnData": query.return_data != Some(false),
    })
}

fn by_name(dimensions: Option<&[Dimension]>) -> Map<String, Value> {
    dimensions.into_iter().flatten().map(|one| (one.name.clone(), json!(one.value))).collect()
}

fn remove_nulls(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(remove_nulls),
        Value::Object(members) => members.retain(|_, member| {
            remove_nulls(member);
            !member.is_null()
        }),
        _ => {}
    }
}
