//! A producer. Like the real ones, it begins each connection with the first fragment that was not
//! acknowledged as persisted, and it ends a request only after the last acknowledgement.

use std::cell::{Cell, RefCell};
use std::time::Duration;

use anyhow::{Result, ensure};
use bytes::Bytes;
use futures::StreamExt;
use futures::channel::mpsc::{UnboundedSender, unbounded};
use futures::future::try_join;
use http_body_util::{BodyExt, StreamBody};
use hyper::body::Frame;
use serde_json::Value;
use tokio::time::timeout;

use super::ledger::{FRAGMENT_MS, FragmentLedger, header};
use super::{IDLE_TIMEOUT, Transfer, open, text};
use crate::now::now;
use crate::rng::Rng;
use crate::services::{WorkloadContext, pause};

/// The camera films at least this many, even if the set-up took all of the load's time.
const FRAGMENTS_MIN: usize = 10;
/// The camera stops filming while this many fragments are not acknowledged.
const BUFFER_MAX: usize = 8;
/// After a clean end, equal bytes at another producer time are a new fragment. A stream tells a
/// straggling older connection from a new one by the clock. So no request ends cleanly this soon
/// after an unanswered one.
const AMBIGUOUS: Duration = Duration::from_secs(2);

/// Records until the load ends and every fragment is acknowledged.
pub(super) async fn record(
    context: &WorkloadContext,
    ledger: &RefCell<FragmentLedger>,
) -> Result<()> {
    let mut rng = context.rng.child("camera");
    let unanswered = Cell::new(Duration::ZERO);
    loop {
        let (filmed, acknowledged) =
            (ledger.borrow().footage.len(), ledger.borrow().unacknowledged());
        let is_filming = context.is_loading() || filmed < FRAGMENTS_MIN;
        if !is_filming && acknowledged == filmed {
            return Ok(());
        }
        if is_filming && filmed - acknowledged < BUFFER_MAX {
            (0..rng.range(1..5)).for_each(|_| ledger.borrow_mut().generate_fragments());
        }
        let first = send(context, ledger, &unanswered, Rng::new(rng.next()));
        let overlapping = async {
            if !rng.percent(25) {
                return Ok(None);
            }
            pause(&mut rng, 400).await;
            send(context, ledger, &unanswered, Rng::new(rng.next())).await
        };
        let (first, overlapping) = try_join(first, overlapping).await?;
        for (sender, mut transfer) in first.into_iter().chain(overlapping) {
            if now() < unanswered.get() + AMBIGUOUS + context.setting.clock_slack {
                break;
            }
            if is_filming && rng.percent(30) {
                // A producer that renews its connection may end the old one inside a frame.
                let mut ledger = ledger.borrow_mut();
                ledger.generate_fragments();
                let next = &ledger.footage[ledger.unacknowledged()];
                _ = sender.unbounded_send(next.bytes.slice(..next.border + 20));
            }
            drop(sender);
            _ = timeout(IDLE_TIMEOUT, (&mut transfer.body).collect()).await;
        }
        pause(&mut rng, 200).await;
    }
}

/// Sends all that is not acknowledged on a new connection. Returns that unless it has broken.
async fn send(
    context: &WorkloadContext,
    ledger: &RefCell<FragmentLedger>,
    unanswered: &Cell<Duration>,
    mut rng: Rng,
) -> Result<Option<(UnboundedSender<Bytes>, Transfer)>> {
    let (sender, pieces) = unbounded();
    let body = StreamBody::new(pieces.map(|piece| Ok(Frame::data(piece)))).boxed_unsync();
    let request = http::Request::post("/putMedia")
        .header("x-amzn-stream-name", &context.name)
        .header("x-amzn-fragment-timecode-type", "RELATIVE")
        .header("x-amzn-producer-start-timestamp", 2_000_000_000 + now().as_secs());
    _ = sender.unbounded_send(Bytes::from(header()));
    let Some(mut transfer) = open(context, &mut rng, request, body).await? else {
        return Ok(None);
    };
    let indexes = ledger.borrow().unacknowledged()..ledger.borrow().footage.len();
    if indexes.is_empty() {
        return Ok(None);
    }
    let send_until_break = async {
        for index in indexes.clone() {
            let footage = ledger.borrow().footage[index].clone();
            let anywhere = 1 + rng.below(footage.bytes.len() - 1);
            let cut = *rng.pick(&[footage.border, anywhere]);
            for piece in [footage.bytes.slice(..cut), footage.bytes.slice(cut..)] {
                _ = sender.unbounded_send(piece);
                let pause_ms = *rng.pick(&[10, FRAGMENT_MS]);
                pause(&mut rng, pause_ms).await;
                if rng.percent(6) {
                    return;
                }
            }
        }
        std::future::pending().await
    };
    let mut is_answered = false;
    let is_complete = tokio::select! {
        biased;
        () = send_until_break => false,
        acknowledged = listen(&mut transfer, ledger, indexes.end - 1, &mut is_answered) => acknowledged?,
    };
    if !is_answered {
        unanswered.set(now());
    }
    Ok(is_complete.then_some((sender, transfer)))
}

/// Reads acknowledgements. Returns whether that of the `last` fragment came.
async fn listen(
    transfer: &mut Transfer,
    ledger: &RefCell<FragmentLedger>,
    last: usize,
    is_answered: &mut bool,
) -> Result<bool> {
    let mut buffer = Vec::new();
    while let Ok(Some(Ok(frame))) = timeout(IDLE_TIMEOUT, transfer.body.frame()).await {
        buffer.extend(frame.into_data().unwrap_or_default());
        while let Some(end) = buffer.iter().position(|byte| *byte == b'\n') {
            let event: Value = serde_json::from_slice(buffer.drain(..=end).as_slice())?;
            tracing::debug!(%event, "acknowledgement");
            if let Some(id) = event["ErrorId"].as_u64() {
                // After any other error, a real producer drops the fragment.
                ensure!(matches!(id, 4000 | 4003 | 5000..), "good media was rejected: {event}");
                return Ok(false);
            }
            *is_answered |= event["EventType"] == "BUFFERING";
            if event["EventType"] == "PERSISTED" {
                let index =
                    (event["FragmentTimecode"].as_u64().unwrap_or(0) / FRAGMENT_MS) as usize;
                ledger.borrow_mut().persisted(index, text(&event["FragmentNumber"]))?;
                if index == last {
                    return Ok(true);
                }
            }
        }
    }
    Ok(false)
}
