//! Turns requests into alarms, with the rules that the model cannot express.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::tags::{self, Tags};
use serde_json::json;

use super::{AlarmDefinition, AlarmStatus, CompositeRule, SuppressorSettings, stored_config};
use crate::errors::{invalid, too_many, validation};
use crate::math::QueryPlan;
use crate::stat::MetricStatistic;
use crate::{
    Metric, MetricDataQuery, MetricStat, PutCompositeAlarmInput, PutMetricAlarmInput, StateValue,
    Tag,
};

const TAGS_MAX: usize = 50;
const DAY_SECONDS: u64 = 24 * 60 * 60;

/// What an alarm can run, with its ARN.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum AlarmAction<'a> {
    /// A standard topic.
    Topic(&'a str),
    /// A function, or one of its versions or aliases.
    Function(&'a str),
    /// A policy of an Auto Scaling group.
    Policy(&'a str),
}

impl AlarmAction<'_> {
    /// The action with this ARN, if it is supported.
    pub fn parse(text: &str) -> Option<AlarmAction<'_>> {
        let Arn { service, resource, .. } = Arn::parse(text)?;
        match service {
            "sns" if !resource.ends_with(".fifo") => Some(AlarmAction::Topic(text)),
            "lambda" if resource.starts_with("function:") => Some(AlarmAction::Function(text)),
            "autoscaling" if resource.starts_with("scalingPolicy:") => {
                Some(AlarmAction::Policy(text))
            }
            _ => None,
        }
    }
}

impl AlarmDefinition {
    /// A new metric alarm, whose times are not set yet.
    ///
    /// # Errors
    /// `ValidationError` for invalid or unsupported settings.
    pub fn metric(arn: String, config: PutMetricAlarmInput) -> Result<AlarmDefinition, ApiError> {
        // Auto Scaling builds inputs itself, and what is stored must be readable.
        stored_config(json!(config)).map_err(validation)?;
        ensure(
            config.threshold_metric_id.is_none(),
            "ThresholdMetricId is not supported: Millrace has no anomaly detection. Use Threshold.",
        )?;
        let account = Arn::parse(&arn).map(|arn| arn.account);
        let mut accounts = config.metrics.iter().flatten().flat_map(|query| &query.account_id);
        ensure(
            accounts.all(|id| Some(id.as_str()) == account),
            "AccountId must be your own: accounts cannot share metrics.",
        )?;
        let window = config.evaluation_window.as_ref();
        unsupported(&[
            ("WallClockWindow", window.is_some_and(|own| own.wall_clock_window.is_some())),
            ("EvaluationCriteria", config.evaluation_criteria.is_some()),
            ("EvaluationInterval", config.evaluation_interval.is_some()),
            ("WarmUpConfiguration", config.warm_up_configuration.is_some()),
        ])?;
        let alarm = AlarmDefinition::new(arn, config, None)?;
        alarm.check_condition(alarm.period_seconds())?;
        alarm.plan()?;
        Ok(alarm)
    }

    /// Like [`AlarmDefinition::metric`], for a composite alarm. Its children are not looked up.
    pub fn composite(
        arn: String,
        input: PutCompositeAlarmInput,
    ) -> Result<AlarmDefinition, ApiError> {
        let suppressor = SuppressorSettings::of(&input)?;
        CompositeRule::parse(&input.alarm_rule, &arn)?;
        let config = PutMetricAlarmInput {
            alarm_name: input.alarm_name,
            alarm_description: input.alarm_description,
            actions_enabled: input.actions_enabled,
            ok_actions: input.ok_actions,
            alarm_actions: input.alarm_actions,
            insufficient_data_actions: input.insufficient_data_actions,
            action_configuration: input.action_configuration,
            tags: input.tags,
            ..PutMetricAlarmInput::default()
        };
        Ok(AlarmDefinition {
            suppressor,
            ..AlarmDefinition::new(arn, config, Some(input.alarm_rule))?
        })
    }

    /// The query of a metric alarm.
    ///
    /// # Errors
    /// `ValidationError` unless the settings describe exactly one series.
    pub fn plan(&self) -> Result<QueryPlan, ApiError> {
        let config = &self.config;
        let metric = Metric {
            namespace: config.namespace.clone(),
            metric_name: config.metric_name.clone(),
            dimensions: config.dimensions.clone().filter(|all| !all.is_empty()),
        };
        let simple = config.statistic.map(|statistic| statistic.to_string());
        let extended = config.extended_statistic.clone();
        if let Some(queries) = &config.metrics {
            let has_more =
                simple.or(extended).is_some() || config.period.is_some() || config.unit.is_some();
            ensure(
                metric == Metric::default() && !has_more,
                "Metrics cannot be combined with the parameters of a single metric.",
            )?;
            return QueryPlan::for_alarm(queries);
        }
        required(metric.metric_name.as_ref(), "MetricName or Metrics")?;
        required(metric.namespace.as_ref(), "Namespace")?;
        let metric_stat = MetricStat {
            metric,
            period: required(config.period, "Period")?,
            stat: required(simple.xor(extended), "Exactly one of Statistic and ExtendedStatistic")?,
            unit: config.unit,
        };
        QueryPlan::for_alarm(&[MetricDataQuery {
            id: "m1".to_owned(),
            metric_stat: Some(metric_stat),
            ..MetricDataQuery::default()
        }])
    }

    /// The percentile that the alarm watches, from 0 to 100. An expression has none.
    pub(super) fn percentile(&self) -> Option<f64> {
        let mut queries = self.config.metrics.iter().flatten();
        let stat = match queries.find(|query| query.return_data != Some(false)) {
            Some(query) => &query.metric_stat.as_ref()?.stat,
            None => self.config.extended_statistic.as_ref()?,
        };
        match MetricStatistic::parse(stat)? {
            MetricStatistic::Percentile(percentile) => Some(percentile),
            _ => None,
        }
    }

    fn new(
        arn: String,
        mut config: PutMetricAlarmInput,
        rule: Option<String>,
    ) -> Result<AlarmDefinition, ApiError> {
        let actions = config.action_configuration.as_ref();
        let tags = actions.and_then(|own| own.alarm_tags_propagation.as_ref());
        ensure(!tags.is_some_and(|own| own.enabled), "AlarmTagsPropagation cannot be Enabled.")?;
        ensure(
            !config.alarm_name.contains(char::is_control),
            "AlarmName must not contain control characters.",
        )?;
        config.metrics.take_if(|queries| queries.is_empty());
        let alarm = AlarmDefinition {
            arn,
            tags: checked_tags(Tags::new(), &config.tags.take().unwrap_or_default())?,
            config,
            rule,
            configured_ms: 0,
            parents: Default::default(),
            status: AlarmStatus {
                value: StateValue::InsufficientData,
                reason: "Unchecked: Initial alarm creation".to_owned(),
                data: None,
            },
            changed_ms: 0,
            changes: 0,
            scaled_ms: 0,
            due_ms: 0,
            held_at: None,
            recovered_ms: 0,
            suppressor: None,
            suppression: None,
            unannounced: None,
        };
        alarm.all_actions().try_for_each(|action| alarm.check_action(action))?;
        Ok(alarm)
    }

    fn check_action(&self, action: &str) -> Result<(), ApiError> {
        let problem =
            match (AlarmAction::parse(action), Arn::parse(action).zip(Arn::parse(&self.arn))) {
                (None, _) => "is neither a standard SNS topic, a function nor a scaling policy",
                (_, Some((to, own))) if to.region != own.region => "is in another region",
                (Some(AlarmAction::Policy(_)), Some((to, own))) if to.account != own.account => {
                    "is in another account"
                }
                (Some(AlarmAction::Policy(_)), _) if self.rule.is_some() => "needs a metric alarm",
                _ => return Ok(()),
            };
        Err(validation(format!("The action {action} {problem}.")))
    }

    fn check_condition(&self, period_seconds: u64) -> Result<(), ApiError> {
        let config = &self.config;
        let periods = required(config.evaluation_periods, "EvaluationPeriods")?;
        required(config.threshold.filter(|value| value.is_finite()), "A finite Threshold")?;
        required(config.comparison_operator, "ComparisonOperator")?;
        unsupported(&[(
            "A ComparisonOperator for anomaly detection",
            self.comparison().is_none(),
        )])?;
        ensure(
            matches!(period_seconds, 10 | 20 | 30) || period_seconds.is_multiple_of(60),
            "Period must be 10, 20, 30 or a multiple of 60.",
        )?;
        let span_max = DAY_SECONDS * if period_seconds < 3600 { 1 } else { 7 };
        ensure(
            u64::from(periods) * period_seconds <= span_max,
            &format!("EvaluationPeriods * Period must be at most {span_max}."),
        )?;
        // Older points are kept only by the minute.
        ensure(
            period_seconds >= 60 || u64::from(periods) * period_seconds <= 3600,
            "EvaluationPeriods * Period must be at most 3600 for a period under 60.",
        )?;
        ensure(
            config.datapoints_to_alarm <= Some(periods),
            "DatapointsToAlarm must be less than or equal to EvaluationPeriods.",
        )?;
        ensure(
            matches!(self.missing_data(), "missing" | "ignore" | "breaching" | "notBreaching"),
            "TreatMissingData must be breaching, notBreaching, ignore or missing.",
        )?;
        let low_samples = config.evaluate_low_sample_count_percentile.as_deref();
        ensure(
            matches!(
                (low_samples, self.percentile()),
                (None | Some("evaluate"), _) | (Some("ignore"), Some(_))
            ),
            "EvaluateLowSampleCountPercentile must be evaluate, or ignore for a percentile.",
        )
    }
}

/// Adds tags to an alarm's tags.
///
/// # Errors
/// `InvalidParameterValue` for a reserved or repeated key, or for more than 50 tags in all.
pub fn checked_tags(mut all: Tags, added: &[Tag]) -> Result<Tags, ApiError> {
    const RULES: tags::TagRulePass = &[
        (tags::TagRule::DistinctKeys, |_| invalid("Tags", "with a repeated key")),
        (tags::TagRule::NoReservedPrefixInAnyCase, |at| invalid("Tags.Key", at.key)),
    ];
    let added = added.iter().map(|tag| (tag.key.clone(), tag.value.clone()));
    all.extend(tags::check(&[RULES], added, "")?);
    (all.len() <= TAGS_MAX).then_some(all).ok_or_else(|| too_many("Tags", TAGS_MAX))
}

fn ensure(holds: bool, message: &str) -> Result<(), ApiError> {
    holds.then_some(()).ok_or_else(|| validation(message))
}

fn required<T>(value: Option<T>, member: &str) -> Result<T, ApiError> {
    value.ok_or_else(|| validation(format!("{member} must be specified.")))
}

fn unsupported(options: &[(&str, bool)]) -> Result<(), ApiError> {
    let given = options.iter().find(|(_, is_given)| *is_given);
    given.map_or(Ok(()), |(name, _)| Err(validation(format!("{name} is not supported."))))
}
