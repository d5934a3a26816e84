//! The operations that list alarms and their history.

use api_cloudwatch::alarm::{AlarmDefinition, HistoryEntry};
use api_cloudwatch::errors::validation;
use api_cloudwatch::*;
use api_wire::error::ApiError;
use api_wire::page::{self, ListIdentity};
use node_shared::records::{RecordStore, decode};

use super::Result;
use super::ops::{AlarmContext, all_authorized};

/// The size of a page unless the request has one.
const ALARMS_PAGE: u32 = 50;
const HISTORY_PAGE: u32 = 100;

pub(crate) async fn describe_alarms(
    context: &AlarmContext<'_>,
    input: DescribeAlarmsInput,
) -> Result<DescribeAlarmsOutput> {
    let list = ListIdentity::of(&["alarms"]);
    let after: Option<String> = position(list, input.next_token.as_deref())?;
    let rest = selected(context, &input).await?.into_iter();
    let rest = rest.filter(|alarm| Some(alarm.name()) > after.as_deref());
    let (alarms, more) = page::take(rest, input.max_records.unwrap_or(ALARMS_PAGE) as usize);
    let next_token = alarms.last().filter(|_| more).map(|last| list.token(last.name()));
    let (composite, metric): (Vec<_>, _) =
        alarms.into_iter().partition(|alarm| alarm.rule.is_some());
    Ok(DescribeAlarmsOutput {
        composite_alarms: Some(composite.into_iter().map(Into::into).collect()),
        metric_alarms: Some(metric.into_iter().map(Into::into).collect()),
        next_token,
    })
}

/// The alarms of all pages, sorted by name.
async fn selected(
    context: &AlarmContext<'_>,
    input: &DescribeAlarmsInput,
) -> Result<Vec<AlarmDefinition>> {
    let names = input.alarm_names.as_deref().unwrap_or_default();
    let (parent, child) = (&input.children_of_alarm_name, &input.parents_of_alarm_name);
    let selectors = [parent, child, &input.alarm_name_prefix].into_iter().flatten().count();
    if selectors + usize::from(!names.is_empty()) > 1 {
        return Err(validation(
            "Only one of AlarmNames, AlarmNamePrefix, ChildrenOfAlarmName and ParentsOfAlarmName \
             can be specified.",
        ));
    }
    let state = RecordStore::of_caller(context).await?;
    let mut alarms = all_authorized(context, &state.begin(), names).await?;
    let Some(relative) = parent.as_ref().or(child.as_ref()) else {
        if names.is_empty() {
            alarms
                .extend(state.scan::<AlarmDefinition>().await?.into_iter().map(|(_, alarm)| alarm));
        }
        alarms.retain(|alarm| alarm.matches(input));
        return Ok(alarms);
    };
    if input.state_value.is_some() || input.action_prefix.is_some() || input.alarm_types.is_some() {
        return Err(validation("The children or parents of an alarm cannot be filtered."));
    }
    let related = |alarm: AlarmDefinition| {
        if parent.is_some() { alarm.children() } else { alarm.parents }
    };
    for name in state.get(relative).await?.map(related).unwrap_or_default() {
        alarms.extend(state.get::<AlarmDefinition>(&name).await?);
    }
    Ok(alarms)
}

pub(crate) async fn describe_alarms_for_metric(
    context: &AlarmContext<'_>,
    input: DescribeAlarmsForMetricInput,
) -> Result<DescribeAlarmsForMetricOutput> {
    let all = RecordStore::of_caller(context).await?.scan::<AlarmDefinition>().await?;
    let watching = all.into_iter().filter(|(_, alarm)| alarm.watches(&input));
    let metric_alarms = Some(watching.map(|(_, alarm)| alarm.into()).collect());
    Ok(DescribeAlarmsForMetricOutput { metric_alarms })
}

pub(crate) async fn describe_alarm_history(
    context: &AlarmContext<'_>,
    input: DescribeAlarmHistoryInput,
) -> Result<DescribeAlarmHistoryOutput> {
    let is_ascending = input.scan_by == Some(ScanBy::TimestampAscending);
    let list = ListIdentity::of(&["history", &is_ascending.to_string()]);
    let first: u64 = position(list, input.next_token.as_deref())?.unwrap_or_default();
    let state = RecordStore::of_caller(context).await?;
    all_authorized(context, &state.begin(), input.alarm_name.as_slice()).await?;
    // Item numbers have the order of the log, even if the nodes' clocks differ.
    let rank = |number: u64| if is_ascending { number } else { !number };
    let mut items = state.items::<HistoryEntry>(input.alarm_name.as_deref()).await?;
    items.retain(|item| rank(item.number) >= first);
    items.sort_unstable_by_key(|item| rank(item.number));
    let (mut entries, mut next_token) = (Vec::new(), None);
    for item in items {
        let entry = decode::<HistoryEntry>(&item.value)?.1.select(&input);
        if entry.is_some() && entries.len() == input.max_records.unwrap_or(HISTORY_PAGE) as usize {
            next_token = Some(list.token(&rank(item.number).to_string()));
            break;
        }
        entries.extend(entry);
        tokio::task::consume_budget().await;
    }
    Ok(DescribeAlarmHistoryOutput { alarm_history_items: Some(entries), next_token })
}

fn position<T: std::str::FromStr>(list: ListIdentity, token: Option<&str>) -> Result<Option<T>> {
    let invalid = || ApiError::new(&specs::INVALID_NEXT_TOKEN, "The NextToken is invalid.");
    let open = |token| list.open(token).ok()?.parse().ok();
    token.map(|token| open(token).ok_or_else(invalid)).transpose()
}
