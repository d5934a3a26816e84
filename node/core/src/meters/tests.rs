//! Tests that each event is flushed exactly once, that only changed gauges are passed on, and that
//! rates stay correct across a flush.
//!
use super::*;

const QUEUES: MeterNamespace = MeterNamespace { name: "AWS/SQS", dimension: "QueueName" };
const SIZE: ResourceMetric = QUEUES.bytes("Size");

#[tokio::test]
async fn the_events_of_all_threads_are_taken_once() {
    let (meters, key) = (&Meters::enabled(), &ResourceKey::default());
    std::thread::scope(|scope| {
        for size in [3, 9, 5] {
            scope.spawn(move || meters.record(Some(key), |events| events.add(SIZE, size)));
        }
    });
    let tally = meters.take().await[key].0[&(ResourcePart::Whole, SIZE)];
    assert_eq!((tally.count, tally.sum, tally.min, tally.max), (3, 17, 3, 9));
    assert!(meters.take().await.is_empty());
    Meters::default().record(Some(key), |_| panic!("disabled meters record nothing"));
}

#[tokio::test]
async fn only_changes_of_gauges_are_passed_on() {
    let (mut gauges, key) = (Gauges::default(), ResourceKey::default());
    let size = |bytes| vec![(SIZE, GaugeReading::Number(bytes))];
    let change = |bytes: Option<u64>| [(key.clone(), SIZE, bytes.map(GaugeReading::Number))];
    gauges.set(&key, size(1));
    assert_eq!(gauges.end_tick().await, change(Some(1)));
    gauges.set(&key, size(1));
    assert_eq!(gauges.end_tick().await, []);
    assert_eq!(gauges.end_tick().await, change(None));
    gauges.hold(&key, size(2));
    assert_eq!(gauges.end_tick().await, change(Some(2)));
    assert_eq!(gauges.end_tick().await, []);
    gauges.repeat_all().await;
    assert_eq!(gauges.end_tick().await, change(Some(2)));
}

#[tokio::test(start_paused = true)]
async fn a_rate_outlasts_a_flush_and_then_fades() {
    let (meters, key) = (Meters::enabled(), ResourceKey::default());
    let rate =
        || Some(meters.rates(|_| true).get(&key)?[&(ResourcePart::Whole, "Size")].sum.round());
    let pass = |seconds| tokio::time::advance(std::time::Duration::from_secs(seconds));
    meters.record(Some(&key), |events| events.add(SIZE, 1_000));
    assert_eq!(rate(), Some(100.0));
    meters.take().await;
    assert_eq!(rate(), Some(100.0));
    pass(4).await;
    assert_eq!(rate(), Some(60.0));
    pass(6).await;
    assert_eq!(rate(), None);
    // The next flush is late.
    pass(10).await;
    meters.record(Some(&key), |events| events.add(SIZE, 1_000));
    assert_eq!(rate(), Some(50.0));
}
