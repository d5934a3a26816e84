//! A producer that puts records, singly and in batches, under a few partition keys that all
//! producers share.

use std::time::Duration;

use serde_json::{Value, json};

use super::{RunningWorkload, SimStream, WorkloadContext, now, pause};
use crate::rng::Rng;
use crate::services::CallStyle;

/// Partition keys of a stream.
const KEYS: usize = 4;
/// The length of a record's text. What follows it in the record's data is padding.
const TEXT: usize = 12;

/// What a producer does.
#[derive(Clone, Copy, Debug)]
struct Producing {
    /// So many of a hundred calls put several records.
    batch_percent: u64,
    /// So many of a hundred calls do not hear the first answer.
    lost_percent: u64,
    /// Characters that follow the text of a record: only large ones soon fill a block.
    padding: usize,
    /// Pause between two calls, at most.
    pause_ms: u64,
}

impl Producing {
    fn draw(rng: &mut Rng) -> Producing {
        Producing {
            batch_percent: *rng.pick(&[0, 20, 70]),
            lost_percent: *rng.pick(&[0, 5, 20]),
            padding: *rng.pick(&[0, 0, 4_000]),
            pause_ms: *rng.pick(&[20, 100, 500]),
        }
    }
}

/// The producers of a stream, until the load ends.
pub(super) fn producers(context: &WorkloadContext, stream: &SimStream) -> Vec<RunningWorkload> {
    let count = 1 + context.rng.child("producers").below(3);
    let all = (0..count).map(|number| {
        let mut rng = context.rng.child(&format!("producer {number}"));
        let producer = Producer { number, description: Producing::draw(&mut rng), rng, records: 0 };
        let (stream, until) = (stream.clone(), context.setting.load_end);
        let run: RunningWorkload = Box::pin(async move {
            producer.run(&stream, until).await;
            Ok(())
        });
        run
    });
    all.collect()
}

/// A producer at work.
struct Producer {
    number: usize,
    description: Producing,
    rng: Rng,
    records: u64,
}

impl Producer {
    async fn run(mut self, stream: &SimStream, until: Duration) {
        while now() < until {
            let style = CallStyle {
                lost_replies: usize::from(self.rng.percent(self.description.lost_percent)),
                ..CallStyle::SDK_DEFAULT
            };
            let (operation, input) = if self.rng.percent(self.description.batch_percent) {
                let records = 0..self.rng.range(1..21);
                let records: Vec<Value> = records.map(|_| self.record()).collect();
                ("PutRecords", json!({"Records": records}))
            } else {
                ("PutRecord", self.record())
            };
            stream.call_with(style, operation, input).await;
            pause(&mut self.rng, self.description.pause_ms).await;
        }
    }

    /// Its data is Base64 as it stands, so that a history can be read without decoding it.
    fn record(&mut self) -> Value {
        self.records += 1;
        let (producer, number, padding) = (self.number, self.records, self.description.padding);
        let key = format!("k{}", self.rng.below(KEYS));
        json!({"Data": format!("p{producer}/{number:08}/{:A<padding$}", ""), "PartitionKey": key})
    }
}

/// The text of a record with this data.
pub(in crate::services::kinesis) fn text_of(data: &Value) -> String {
    let data = data.as_str().unwrap_or_default();
    data.get(..TEXT).unwrap_or(data).to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn data_is_base64_that_begins_with_the_text() {
        let description = Producing { batch_percent: 0, lost_percent: 0, padding: 8, pause_ms: 0 };
        let mut producer = Producer { number: 2, description, rng: Rng::new(1), records: 41 };
        let data = producer.record()["Data"].take();
        assert_eq!(data, "p2/00000042/AAAAAAAA");
        assert_eq!(text_of(&data), "p2/00000042/");
    }
}
