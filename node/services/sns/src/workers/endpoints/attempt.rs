//! One attempt to deliver one message.

use std::sync::Arc;
use std::time::Duration;

use api_sns::delivery_policy::DeliveryOutcome;
use api_sns::platform::{EndpointEventType, FailedPush, PushFailure};
use bytes::Bytes;
use node_core::keys::KeyError;
use node_core::workers::frame::lanes::{
    CALLS_MAX, CallDenied, CallPermit, LaneLimits, LaneTicket, TargetOutage,
};
use node_core::workers::frame::{BudgetReservation, WorkerTurn, after};
use prost::Message;
use raft::command::catalog::ResourceKey;
use raft::command::queue::{DeliveredMessage, DeliveryReceipt, VisibilityEntry};
use raft::command::topic::DeliveryFields;
use raft::planted::{PlantedBug, planted};
use tokio::sync::OwnedSemaphorePermit;
use tokio::time::{Instant, timeout, timeout_at};

use super::EndpointWorker;
use super::dead_letters::invocation;
use super::gateways::GatewayOutcome;
use super::outbound::{OutboundContents, OutboundMessage};
use super::recipient::DeliveryRecipient;
use super::report::DeliveryReport;
use super::retries::{FUNCTION_PAUSE, STRIKES_MAX, attempts_during};
use super::state::EndpointState;
use super::target::DeliveryTarget;

/// Delay before retrying after a failure that the endpoint did not cause.
const OWN_PAUSE: Duration = Duration::from_secs(5);
/// Maximum time a message waits for its call to start.
const WAIT_MAX: Duration = Duration::from_secs(12);
/// Maximum duration of a call. It may need two requests: one for a token or challenge, and the
/// delivery.
const CALL_MAX: Duration = Duration::from_secs(30);
/// The longest pause between probes, unless the retry policy has only shorter delays.
const PROBE_PAUSE_MAX: Duration = Duration::from_secs(20);
/// The longest pause before another try to decrypt a message.
const KEY_PAUSE_MAX_MS: u64 = 15 * 60 * 1000;
/// The message on which this worker panics if [`PlantedBug::PoisonPanics`] is planted.
const POISON: &[u8] = b"poison: the worker panics on this message";

/// The action to take on a message after an attempt.
pub(super) enum AttemptDisposition {
    /// Delete the message.
    Done(DeliveryReceipt),
    /// Retry the message later.
    Later(VisibilityEntry),
    /// Retry the message later, and do not count this attempt.
    Undone(VisibilityEntry),
}

/// A received message, with its slot in the endpoint's lane.
pub(super) struct DeliveryAttempt<'a> {
    worker: &'a EndpointWorker,
    turn: &'a WorkerTurn,
    sender: &'a ResourceKey,
    endpoint_state: Arc<EndpointState>,
    lane_slot: LaneTicket,
    message: DeliveredMessage,
    fields: DeliveryFields,
    receipt: DeliveryReceipt,
}

/// An attempt that ended without a verdict on the endpoint. The message is retried after this
/// delay.
struct Postponed(Duration);

impl<'a> DeliveryAttempt<'a> {
    pub(super) fn new(
        worker: &'a EndpointWorker,
        turn: &'a WorkerTurn,
        sender: &'a ResourceKey,
        endpoint_state: Arc<EndpointState>,
        message: DeliveredMessage,
    ) -> DeliveryAttempt<'a> {
        DeliveryAttempt {
            worker,
            turn,
            sender,
            lane_slot: endpoint_state.lanes.enter(&message.group),
            endpoint_state,
            // This version encoded it.
            fields: DeliveryFields::decode(message.attributes.clone()).unwrap_or_default(),
            receipt: message.receipt.unwrap_or_default(),
            message,
        }
    }

    /// Sends the message, unless its subscription has ended. A message that causes repeated panics
    /// is abandoned.
    pub(super) async fn run(mut self, _share: BudgetReservation) -> AttemptDisposition {
        let mut opener = self.worker.sealer.opener(None, None);
        if let Err(error) = opener.open_text(&mut self.message.body).await {
            return self.wait_for_key(&error).await;
        }
        let (guard, group) = (self.turn.guard(), Some(self.turn.group));
        let settled = match guard.catch(group, self.deliver()).await {
            Some(settled) => settled,
            None if self.endpoint_state.strike(self.receipt.sequence) < STRIKES_MAX => {
                Err(Postponed(Duration::ZERO))
            }
            None => guard.catch(group, self.give_up_poison()).await.unwrap_or_else(|| {
                self.worker.metrics.lost();
                Ok(AttemptDisposition::Done(self.receipt))
            }),
        };
        settled.unwrap_or_else(|Postponed(pause)| self.retry_after(pause))
    }

    /// Keeps a message that cannot be decrypted, with all its retries. The pause grows with its
    /// age, so that a backlog costs little.
    async fn wait_for_key(&self, error: &KeyError) -> AttemptDisposition {
        if matches!(self.target().await, Ok(None)) {
            return AttemptDisposition::Done(self.receipt);
        }
        self.worker.topics.waits_for_key(self.sender, error);
        let now = self.worker.internal.catalog.time();
        let age_ms = now.0.saturating_sub(self.message.sent_ms);
        AttemptDisposition::Undone(VisibilityEntry {
            receipt: Some(self.receipt),
            visibility_ms: (age_ms / 4).clamp(1_000, KEY_PAUSE_MAX_MS),
        })
    }

    async fn deliver(&self) -> Result<AttemptDisposition, Postponed> {
        let is_poison = planted(PlantedBug::PoisonPanics) && self.message.body == POISON;
        assert!(!is_poison, "a planted bug");
        let Some(target) = self.target().await? else {
            self.lane_slot.set_draining(true);
            return Ok(AttemptDisposition::Done(self.receipt));
        };
        let function = match &target.to {
            DeliveryRecipient::Function(arn) => self.worker.gateways.call_limit(arn),
            _ => None,
        };
        let delay_max = Duration::from_secs(target.retries.max_delay_target.into());
        let limits = LaneLimits {
            calls_max: function.as_ref().map_or(CALLS_MAX, |limit| limit.max.min(CALLS_MAX)),
            per_second_max: target.per_second_max,
            pause_max: delay_max.min(PROBE_PAUSE_MAX),
        };
        let deadline = after(Instant::now(), WAIT_MAX);
        let call = match self.lane_slot.call(limits, deadline).await {
            Ok(call) => call,
            Err(CallDenied::Busy(pause)) => return Err(Postponed(pause)),
            Err(CallDenied::Down(outage)) => {
                return self.skip_during_outage(&target, &outage).await;
            }
        };
        let permit = match function {
            Some(limit) => {
                let permit = timeout_at(deadline, limit.permits.acquire_owned()).await;
                permit.map_err(|_| Postponed(OWN_PAUSE))?.ok()
            }
            None => None,
        };
        let outbound = self.build_outbound(&target).await?;
        let sent = self.send(call, permit, &target, &outbound).await;
        self.log(&target, &sent);
        let cause = match sent.outcome {
            DeliveryOutcome::Delivered => {
                self.worker.report(&self.ended(&target, &sent.reason, true));
                return Ok(AttemptDisposition::Done(self.receipt));
            }
            DeliveryOutcome::Retry => {
                if let Some(pause) = self.next_attempt(&target, &sent) {
                    return Ok(self.retry_after(pause.max(sent.retry_after.unwrap_or_default())));
                }
                "retries exhausted"
            }
            DeliveryOutcome::Rejected => "rejected by the endpoint",
        };
        self.report_push_failure(&target, sent.failure).await?;
        self.give_up(&target, &sent.reason, outbound.body, cause).await
    }

    async fn send(
        &self,
        call: CallPermit<'_>,
        permit: Option<OwnedSemaphorePermit>,
        target: &DeliveryTarget,
        outbound: &OutboundMessage,
    ) -> GatewayOutcome {
        let begun = Instant::now();
        let sent = timeout(CALL_MAX, self.worker.gateways.send(outbound, permit)).await;
        let too_late =
            |_| GatewayOutcome::new(DeliveryOutcome::Retry, "request timed out".to_owned());
        let sent = sent.unwrap_or_else(too_late);
        self.worker.metrics.attempted(sent.outcome, begun.elapsed());
        let reason = &sent.reason;
        let (counts, subscription) = (&self.worker.topics.subscriptions, &self.fields.subscription);
        match sent.outcome {
            // A confirmation request is not counted, but it ends a run of failures.
            DeliveryOutcome::Delivered => counts.delivered(subscription, 0),
            DeliveryOutcome::Retry | DeliveryOutcome::Rejected => {
                counts.failed(subscription, 0, reason)
            }
        }
        if sent.outcome != DeliveryOutcome::Retry || sent.is_function_error {
            call.answered();
        } else if call.failed(reason, sent.retry_after.unwrap_or_default()) {
            tracing::info!(endpoint = target.name(), %reason, "an endpoint started failing");
        }
        tracing::debug!(endpoint = target.name(), %reason, "sent a notification");
        sent
    }

    /// The pause after a failed call, or `None` if the message has no attempts left.
    fn next_attempt(&self, target: &DeliveryTarget, sent: &GatewayOutcome) -> Option<Duration> {
        if sent.is_function_error {
            let strikes = self.endpoint_state.strike(self.receipt.sequence);
            return (strikes < STRIKES_MAX).then(|| FUNCTION_PAUSE.saturating_mul(strikes));
        }
        let by_time = self.lane_slot.outage().map_or(0, |outage| self.attempts(target, &outage));
        let attempts = self.message.receive_count.max(by_time);
        let pause = target.retries.delay_before(attempts.saturating_add(1));
        self.lane_slot.set_draining(pause.is_none());
        pause
    }

    /// Postpones or abandons a message whose endpoint is down. It is signed only if it becomes a
    /// dead letter.
    async fn skip_during_outage(
        &self,
        target: &DeliveryTarget,
        outage: &TargetOutage,
    ) -> Result<AttemptDisposition, Postponed> {
        self.worker.metrics.skipped();
        let attempts = self.attempts(target, outage);
        let pause = target.retries.delay_before(attempts.saturating_add(1));
        self.lane_slot.set_draining(pause.is_none());
        if let Some(pause) = pause {
            // Each receive counts as an attempt, so receives must not come sooner than retries.
            let pause = pause.max(target.retries.delay_before(2).unwrap_or_default());
            return Ok(
                self.retry_after(pause.max(outage.next_probe.duration_since(Instant::now())))
            );
        }
        let dead_letter_body = match target.dead_letters {
            Some(_) => self.build_outbound(target).await?.body,
            None => Bytes::new(),
        };
        self.report_push_failure(target, PushFailure::UNAVAILABLE).await?;
        self.log(target, &GatewayOutcome::new(DeliveryOutcome::Retry, outage.reason.clone()));
        self.give_up(target, &outage.reason, dead_letter_body, "retries exhausted").await
    }

    fn attempts(&self, target: &DeliveryTarget, outage: &TargetOutage) -> u32 {
        let now = self.worker.internal.catalog.time();
        let age = Duration::from_millis(now.0.saturating_sub(self.message.sent_ms));
        attempts_during(outage, &target.retries, age)
    }

    /// The dead letter is the bare message, because packing it may be what panics.
    async fn give_up_poison(&self) -> Result<AttemptDisposition, Postponed> {
        let Some(target) = self.target().await? else {
            return Ok(AttemptDisposition::Done(self.receipt));
        };
        let body = self.message.body.clone();
        self.report_push_failure(&target, PushFailure::OTHER).await?;
        let failed = GatewayOutcome::new(
            DeliveryOutcome::Rejected,
            "internal error while sending".to_owned(),
        );
        self.log(&target, &failed);
        self.give_up(&target, &failed.reason, body, "internal error").await
    }

    /// Tells a device's application that the message is given up.
    async fn report_push_failure(
        &self,
        target: &DeliveryTarget,
        failure: PushFailure,
    ) -> Result<(), Postponed> {
        let DeliveryRecipient::Device(device) = &target.to else {
            return Ok(());
        };
        // If the device subscribes to the topic for failures, each event would cause another.
        if EndpointEventType::DeliveryFailure.has_subject(&self.fields.subject) {
            return Ok(());
        }
        let message_id = self.ended(target, "", false).message_id();
        let push = FailedPush { message_id, attempts: self.message.receive_count, failure };
        let invocation = invocation(self.turn.group, &self.message);
        self.worker.gateways.report_failure(device, push, invocation).await.map_err(|error| {
            tracing::debug!(%device, %error, "the event of a failed delivery has to wait");
            Postponed(OWN_PAUSE)
        })
    }

    async fn give_up(
        &self,
        target: &DeliveryTarget,
        reason: &str,
        dead_letter_body: Bytes,
        cause: &'static str,
    ) -> Result<AttemptDisposition, Postponed> {
        let (endpoint, ended) = (target.name(), self.ended(target, reason, false));
        tracing::info!(%endpoint, %reason, "an endpoint rejected a notification");
        if let Err(error) =
            self.worker.send_dead_letter(self.turn.group, &ended, dead_letter_body, cause).await
        {
            tracing::debug!(%endpoint, %error, "a dead letter has to wait");
            return Err(Postponed(OWN_PAUSE));
        }
        self.worker.report(&ended);
        Ok(AttemptDisposition::Done(self.receipt))
    }

    async fn target(&self) -> Result<Option<Arc<DeliveryTarget>>, Postponed> {
        self.worker.target(self.sender, &self.fields).await.map_err(|error| {
            tracing::debug!(sender = %self.sender, %error, "a subscription is not known yet");
            Postponed(OWN_PAUSE)
        })
    }

    async fn build_outbound(&self, target: &DeliveryTarget) -> Result<OutboundMessage, Postponed> {
        let contents = OutboundContents {
            target,
            fields: &self.fields,
            text: &self.message.body,
            position: [self.turn.group.0, self.receipt.sequence],
            endpoint: &self.worker.endpoint,
        };
        contents.build(&self.worker.signing).await.map_err(|error| {
            tracing::warn!(sender = %self.sender, %error, "could not build a notification");
            Postponed(OWN_PAUSE)
        })
    }

    fn log(&self, target: &DeliveryTarget, sent: &GatewayOutcome) {
        let is_success = sent.outcome == DeliveryOutcome::Delivered;
        self.worker.log(&self.ended(target, &sent.reason, is_success), sent);
    }

    fn ended<'b>(
        &'b self,
        target: &'b DeliveryTarget,
        response: &'b str,
        is_success: bool,
    ) -> DeliveryReport<'b> {
        DeliveryReport {
            sender: self.sender,
            target,
            fields: &self.fields,
            message: &self.message,
            response,
            is_success,
        }
    }

    fn retry_after(&self, pause: Duration) -> AttemptDisposition {
        AttemptDisposition::Later(VisibilityEntry {
            receipt: Some(self.receipt),
            visibility_ms: u64::try_from(pause.as_millis()).unwrap_or(u64::MAX),
        })
    }
}
