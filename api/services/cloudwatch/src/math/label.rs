//! Default labels, and the placeholders of "Using dynamic labels" in CloudWatch's user guide.

use std::collections::BTreeSet;
use std::sync::Arc;

use api_wire::text::prefix;
use api_wire::timestamp::utc;

use super::FetchedMetrics;
use super::evaluate::MathSeries;

/// Longer labels are cut.
const BYTES_MAX: usize = 2048;

/// What placeholders show about the request.
#[derive(Clone, Debug, Default)]
pub struct LabelContext {
    /// The account of all metrics.
    pub account: String,
    /// Their region.
    pub region: String,
    /// How far the times in labels are ahead of UTC.
    pub offset_seconds: i64,
}

/// A label for each metric: the parts that tell it from the others, or else its name.
pub(super) fn defaults(fetched: &FetchedMetrics) -> Vec<Arc<str>> {
    let Some((first, _)) = fetched.first() else {
        return Vec::new();
    };
    let metrics = || fetched.iter().map(|(metric, _)| metric);
    let namespaces_differ = metrics().any(|metric| metric.namespace != first.namespace);
    let names_differ = metrics().any(|metric| metric.name != first.name);
    let mut shared = BTreeSet::from_iter(&first.dimensions);
    shared.retain(|(name, value)| metrics().all(|one| one.dimensions.get(*name) == Some(value)));
    let labels = metrics().map(|metric| {
        let mut parts = Vec::from_iter(namespaces_differ.then_some(metric.namespace.as_str()));
        let own = metric.dimensions.iter().filter(|dimension| !shared.contains(dimension));
        parts.extend(own.map(|(_, value)| value.as_str()));
        if names_differ || parts.is_empty() {
            parts.push(&metric.name);
        }
        prefix(&parts.join(" "), BYTES_MAX).into()
    });
    labels.collect()
}

/// Replaces the placeholders of a template. Unknown ones stay as they are.
pub(super) fn render(template: &str, series: &MathSeries, context: &LabelContext) -> Arc<str> {
    let (mut label, mut rest) = (String::new(), template);
    while label.len() < BYTES_MAX
        && let Some((before, inside)) = rest.split_once("${")
        && let Some((name, after)) = inside.split_once('}')
    {
        label += before;
        label += &placeholder(name, series, context).unwrap_or_else(|| format!("${{{name}}}"));
        rest = after;
    }
    prefix(&(label + rest), BYTES_MAX).into()
}

/// The text of a known placeholder. It is empty if the series has no such value.
fn placeholder(name: &str, series: &MathSeries, context: &LabelContext) -> Option<String> {
    let (points, origin) = (&series.points, series.origin.as_ref());
    let sum = || points.iter().map(|point| point.1).reduce(|a, b| a + b);
    let text = match name {
        "LABEL" => Some(series.label.to_string()),
        "SUM" => sum().map(|sum| sum.to_string()),
        "AVG" => sum().map(|sum| (sum / points.len() as f64).to_string()),
        "DATAPOINT_COUNT" => Some(points.len().to_string()),
        "PROP('AccountId')" => Some(context.account.clone()),
        "PROP('Region')" => Some(context.region.clone()),
        "PROP('Period')" => Some(series.period_seconds.to_string()),
        "PROP('Namespace')" => origin.map(|(metric, _)| metric.namespace.clone()),
        "PROP('MetricName')" => origin.map(|(metric, _)| metric.name.clone()),
        "PROP('Stat')" => origin.map(|(_, stat)| stat.to_string()),
        _ if name.starts_with("PROP") => {
            let dimension = name.strip_prefix("PROP('Dim.")?.strip_suffix("')")?;
            origin.and_then(|(metric, _)| metric.dimensions.get(dimension).cloned())
        }
        _ => {
            let time_of = name.strip_suffix("_TIME");
            let point = match time_of.unwrap_or(name) {
                "FIRST" => points.first(),
                "LAST" => points.last(),
                "MIN" => points.iter().min_by(|a, b| a.1.total_cmp(&b.1)),
                "MAX" => points.iter().max_by(|a, b| a.1.total_cmp(&b.1)),
                _ => return None,
            };
            point.map(|(time, value)| {
                let local = time.saturating_add_signed(context.offset_seconds);
                let local = utc(local.saturating_mul(1000)).naive_utc();
                time_of.map_or(value.to_string(), |_| local.to_string())
            })
        }
    };
    Some(text.unwrap_or_default())
}
