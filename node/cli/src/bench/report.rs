//! Formats the results of `millrace bench`.

use std::time::Duration;

use clap::ValueEnum;
use hdrhistogram::Histogram;
use indicatif::HumanBytes;
use serde_json::{Value, json};

use super::BenchFlags;
use super::measures::BenchMeasurements;
use crate::OutputFormat;

/// The latency percentiles to report.
const PERCENTILES: [f64; 4] = [50.0, 90.0, 99.0, 99.9];

pub(super) fn print(flags: &BenchFlags, measures: &BenchMeasurements, took: Duration) {
    match flags.output {
        OutputFormat::Json => println!("{}", document(flags, measures, took)),
        OutputFormat::Table => print!("{}", table(flags, measures, took)),
    }
}

fn per_second(count: u64, took: Duration) -> f64 {
    count as f64 / took.as_secs_f64().max(f64::EPSILON)
}

fn ms(micros: u64) -> f64 {
    micros as f64 / 1e3
}

fn document(flags: &BenchFlags, measures: &BenchMeasurements, took: Duration) -> Value {
    let operation = |(name, times): (&&str, &Histogram<u64>)| {
        let mut operation = json!({ "operation": name, "calls": times.len() });
        for percent in PERCENTILES {
            operation[format!("p{percent}_ms")] = ms(times.value_at_percentile(percent)).into();
        }
        operation["max_ms"] = ms(times.max()).into();
        operation
    };
    json!({
        "work": flags.work.to_possible_value().map(|work| work.get_name().to_owned()),
        "connections": flags.connections,
        "queues": flags.queues,
        "shards": flags.shards,
        "fifo": flags.fifo,
        "size": flags.size,
        "batch": flags.batch,
        "seconds": took.as_secs_f64(),
        "messages": measures.messages,
        "messages_per_second": per_second(measures.messages, took),
        "operations": measures.calls.iter().map(operation).collect::<Vec<Value>>(),
        "errors": measures.errors,
    })
}

fn table(flags: &BenchFlags, measures: &BenchMeasurements, took: Duration) -> String {
    let rate = per_second(measures.messages, took);
    let bytes = HumanBytes((rate * flags.size as f64) as u64);
    let mut text = format!(
        "{rate:.0} messages a second ({bytes}/s), {} in {:.1} s\n\n",
        measures.messages,
        took.as_secs_f64()
    );
    text += "OPERATION              CALLS  CALLS/S  P50 MS  P90 MS  P99 MS  P99.9 MS   MAX MS\n";
    for (name, times) in &measures.calls {
        let [p50, p90, p99, p999] = PERCENTILES.map(|p| ms(times.value_at_percentile(p)));
        text += &format!(
            "{name:<19} {:>8} {:>8.0} {p50:>7.2} {p90:>7.2} {p99:>7.2} {p999:>9.2} {:>8.2}\n",
            times.len(),
            per_second(times.len(), took),
            ms(times.max()),
        );
    }
    for (error, times) in &measures.errors {
        text += &format!("{times} times: {error}\n");
    }
    text
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::*;

    #[derive(Parser)]
    struct Command {
        #[command(flatten)]
        flags: BenchFlags,
    }

    #[test]
    fn rates_and_percentiles_are_those_of_the_calls() {
        let flags = Command::parse_from(["bench", "--size", "1000"]).flags;
        let mut measures = BenchMeasurements::default();
        for micros in 1..=1_000 {
            measures.called("SendMessage", Duration::from_micros(micros * 10));
            measures.messages += 1;
        }
        measures.failed(&anyhow::anyhow!("throttled"));
        let took = Duration::from_secs(2);
        let document = document(&flags, &measures, took);
        assert_eq!(document["messages_per_second"], 500.0);
        let operation = &document["operations"][0];
        assert_eq!((&operation["calls"], &operation["max_ms"]), (&1_000.into(), &10.007.into()));
        let p50 = operation["p50_ms"].as_f64().unwrap();
        assert!((4.99..5.01).contains(&p50), "{p50}");
        assert_eq!(document["errors"]["throttled"], 1);
        let table = table(&flags, &measures, took);
        assert!(
            table.starts_with("500 messages a second (488.28 KiB/s), 1000 in 2.0 s"),
            "{table}"
        );
        assert!(table.ends_with("1 times: throttled\n"), "{table}");
    }
}
