//! `millrace alarm`: CloudWatch alarms from the command line.

use api_wire::timestamp::utc;
use clap::Subcommand;
use node_client::api::CLOUDWATCH;
use node_client::text;
use raft::env::Env;
use serde_json::{Value, json};

use crate::access::{Shared, items};
use crate::manage::{ALARM, Create, Delete};

/// The subcommands of `alarm`.
#[derive(Subcommand, Debug)]
pub enum Alarm {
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
    Create(Create),
    /// Delete an alarm.
    Delete(Delete),
}

impl Alarm {
    pub(crate) async fn run(&self, env: &Env, shared: &Shared) -> anyhow::Result<()> {
        let connection = &mut shared.target.client(env).await?;
        let state = match self {
            Alarm::List { state } => state,
            Alarm::Show { alarm } => return ALARM.show(connection, shared, alarm).await,
            Alarm::Create(flags) => {
                return ALARM.create(connection, shared, flags, json!({})).await;
            }
            Alarm::Delete(flags) => return ALARM.delete(connection, shared, flags).await,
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

fn line(alarm: &Value, width: usize) -> String {
    let [name, state, reason] =
        ["AlarmName", "StateValue", "StateReason"].map(|key| text(&alarm[key]));
    let since = utc(alarm["StateUpdatedTimestamp"].as_f64().unwrap_or_default() as u64 * 1000);
    // Callers of SetAlarmState choose the reason, and must not control the terminal.
    format!("{name:width$}  {state:17}  {since}  {reason}").replace(char::is_control, " ")
}
