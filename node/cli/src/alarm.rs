//! `millrace alarm`: CloudWatch alarms from the command line.

use api_wire::timestamp::utc;
use clap::{ArgGroup, Args, Subcommand};
use node_client::api::CLOUDWATCH;
use node_client::{ApiConnection, text};
use raft::env::Env;
use serde_json::{Value, json};

use crate::access::{SharedAccessFlags, items};
use crate::manage::{ALARM, CreateFlags, DeleteFlags};
use crate::parse;

/// The subcommands of `alarm`.
#[derive(Subcommand, Debug)]
pub enum AlarmCommand {
    /// List the alarms in the region: name, state, time of the last change, and reason.
    List {
        /// List only the alarms in this state.
        #[arg(long, value_parser = ["OK", "ALARM", "INSUFFICIENT_DATA"])]
        state: Option<String>,
    },
    /// Show an alarm's settings and state.
    Show {
        /// The alarm's name.
        alarm: String,
    },
    /// Create or replace a metric alarm (PutMetricAlarm).
    Create {
        /// The name and further settings.
        #[command(flatten)]
        create: CreateFlags,
        /// The metric and its threshold.
        #[command(flatten)]
        condition: Box<AlarmConditionFlags>,
    },
    /// Delete an alarm.
    Delete(DeleteFlags),
}

impl AlarmCommand {
    pub(crate) async fn run(&self, env: &Env, shared: &SharedAccessFlags) -> anyhow::Result<()> {
        let connection = &mut shared.target.client(env).await?;
        let state = match self {
            AlarmCommand::List { state } => state,
            AlarmCommand::Show { alarm } => return ALARM.show(connection, shared, alarm).await,
            AlarmCommand::Create { create, condition } => {
                let input = condition.input(connection).await?;
                return ALARM.create(connection, shared, create, input).await;
            }
            AlarmCommand::Delete(flags) => return ALARM.delete(connection, shared, flags).await,
        };
        let types = ["MetricAlarm", "CompositeAlarm"];
        let mut input = json!({"AlarmTypes": types, "StateValue": state, "MaxRecords": 100});
        let mut alarms = Vec::new();
        loop {
            let mut page = connection.invoke(CLOUDWATCH, "DescribeAlarms", &input).await?;
            alarms.extend(
                items(&page["MetricAlarms"]).chain(items(&page["CompositeAlarms"])).cloned(),
            );
            match page["NextToken"].take() {
                Value::Null => break,
                token => input["NextToken"] = token,
            }
        }
        alarms.sort_by_cached_key(|alarm| text(&alarm["AlarmName"]).to_owned());
        let widths = alarms.iter().map(|alarm| text(&alarm["AlarmName"]).chars().count());
        let width = widths.max().unwrap_or_default();
        shared.print(&json!(alarms), alarms.iter().map(|alarm| line(alarm, width)));
        Ok(())
    }
}

/// The flags of `create` for an alarm on one metric.
#[derive(Args, Debug)]
#[command(group(ArgGroup::new("subject").args(["queue", "namespace"]).requires("threshold")))]
#[command(group(ArgGroup::new("threshold").args(["above", "below"]).requires("subject")))]
pub struct AlarmConditionFlags {
    /// Watch the queue with this name. The default --metric is its number of visible messages.
    #[arg(long, required_unless_present_any = ["namespace", "input"])]
    queue: Option<String>,
    /// Watch a metric of this namespace, such as AWS/Lambda.
    #[arg(long, requires = "metric")]
    namespace: Option<String>,
    /// The metric's name.
    #[arg(long, requires = "subject")]
    metric: Option<String>,
    /// A dimension of the metric. Can be repeated.
    #[arg(long, value_name = "NAME=VALUE", value_parser = parse::pair, requires = "subject")]
    dimension: Vec<(String, String)>,
    /// Fire while the statistic is greater than this.
    #[arg(long, value_name = "NUMBER", allow_negative_numbers = true)]
    above: Option<f64>,
    /// Fire while the statistic is less than this.
    #[arg(long, value_name = "NUMBER", allow_negative_numbers = true)]
    below: Option<f64>,
    /// Average, Sum, Minimum, Maximum, SampleCount, or a percentile such as p99.
    #[arg(long, default_value = "Average", requires = "subject")]
    statistic: String,
    /// The length of a period.
    #[arg(long, value_name = "SECONDS", default_value_t = 60, requires = "subject")]
    period: u32,
    /// How many periods in a row must breach the threshold.
    #[arg(long, value_name = "COUNT", default_value_t = 1, requires = "subject")]
    periods: u32,
    /// What it notifies: a topic's name, or the ARN of a topic, function or scaling policy. Can be
    /// repeated.
    #[arg(long, value_name = "TOPIC|ARN")]
    notify: Vec<String>,
}

impl AlarmConditionFlags {
    async fn input(&self, client: &mut ApiConnection) -> anyhow::Result<Value> {
        let mut actions = self.notify.clone();
        for topic in actions.iter_mut().filter(|action| !action.starts_with("arn:")) {
            *topic = client.resolve("sns", topic).await?;
        }
        let (operator, threshold) = match (self.above, self.below) {
            (Some(threshold), _) => ("GreaterThanThreshold", threshold),
            (_, Some(threshold)) => ("LessThanThreshold", threshold),
            _ => return Ok(json!({ "AlarmActions": actions })),
        };
        let queue = self.queue.clone().map(|name| ("QueueName".to_owned(), name));
        let dimensions = queue.iter().chain(&self.dimension);
        let dimensions = dimensions.map(|(name, value)| json!({ "Name": name, "Value": value }));
        let is_percentile = self.statistic.contains(|c: char| c.is_ascii_digit());
        let statistic = if is_percentile { "ExtendedStatistic" } else { "Statistic" };
        Ok(json!({
            "Namespace": self.namespace.as_deref().unwrap_or("AWS/SQS"),
            "MetricName": self.metric.as_deref().unwrap_or("ApproximateNumberOfMessagesVisible"),
            "Dimensions": Vec::from_iter(dimensions),
            statistic: self.statistic,
            "Period": self.period,
            "EvaluationPeriods": self.periods,
            "ComparisonOperator": operator,
            "Threshold": threshold,
            "AlarmActions": actions,
        }))
    }
}

fn line(alarm: &Value, width: usize) -> String {
    let [name, state, reason] =
        ["AlarmName", "StateValue", "StateReason"].map(|key| text(&alarm[key]));
    let since = utc(alarm["StateUpdatedTimestamp"].as_f64().unwrap_or_default() as u64 * 1000);
    // Callers of SetAlarmState choose the reason, and must not control the terminal.
    format!("{name:width$}  {state:17}  {since}  {reason}").replace(char::is_control, " ")
}
