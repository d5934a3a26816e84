//! The transports that deliver a message to its endpoint.

use std::time::Duration;

use api_sns::delivery_policy::DeliveryOutcome;
use api_sns::platform::PushFailure;
use api_wire::foreign;
use http::{HeaderValue, StatusCode};
use node_core::http_client::{EndpointResponse, HttpClient};
use node_core::service::Backend;
use tokio::sync::OwnedSemaphorePermit;

use super::outbound::{DeliveryTransport, OutboundMessage};
use crate::config;
use crate::inbox::InboxMessage;

mod functions;
pub(super) mod mail;
pub(super) mod push;
mod sms;

pub(super) use functions::FunctionDelivery;
use mail::SmtpGateway;
use push::PushClients;
pub(super) use sms::SmsDelivery;

/// The clients of all transports.
pub(super) struct GatewayClients {
    config: config::GatewayConfig,
    backend: Backend,
    /// The client for addresses chosen by subscribers.
    subscribers: HttpClient,
    /// The client for addresses chosen by the operator.
    own: HttpClient,
    mail: Option<anyhow::Result<SmtpGateway>>,
    pushes: PushClients,
}

/// The result of sending a message.
pub(super) struct GatewayOutcome {
    pub(super) outcome: DeliveryOutcome,
    /// The delay that the endpoint requested before the next attempt.
    pub(super) retry_after: Option<Duration>,
    /// Whether the endpoint works, and its own code failed on this message.
    pub(super) is_function_error: bool,
    /// A human-readable description.
    pub(super) reason: String,
    /// What a platform application's event says if a device's notification is now given up.
    pub(super) failure: PushFailure,
    /// The status of the HTTP response, if there was one.
    pub(super) status: Option<StatusCode>,
    /// The id that Lambda gave the event.
    pub(super) request_id: Option<HeaderValue>,
}

impl GatewayOutcome {
    pub(super) fn new(outcome: DeliveryOutcome, reason: String) -> GatewayOutcome {
        GatewayOutcome {
            outcome,
            retry_after: None,
            is_function_error: false,
            reason: foreign::excerpt(&reason),
            failure: match outcome {
                DeliveryOutcome::Retry => PushFailure::UNAVAILABLE,
                DeliveryOutcome::Delivered | DeliveryOutcome::Rejected => PushFailure::OTHER,
            },
            status: None,
            request_id: None,
        }
    }

    /// Derives the result from an HTTP response.
    fn of_answer(answer: Result<EndpointResponse, String>) -> GatewayOutcome {
        match answer {
            Ok(answer) => GatewayOutcome {
                retry_after: foreign::retry_after(&answer.headers),
                status: Some(answer.status),
                ..GatewayOutcome::new(
                    DeliveryOutcome::of_status(answer.status),
                    format!("responded with {}", answer.status),
                )
            },
            Err(reason) => GatewayOutcome::new(DeliveryOutcome::Retry, reason),
        }
    }
}

impl GatewayClients {
    pub(super) fn new(
        config: config::GatewayConfig,
        backend: Backend,
        allows_private: bool,
    ) -> GatewayClients {
        let net = backend.env.net.clone();
        GatewayClients {
            subscribers: HttpClient::new(net.clone(), allows_private),
            own: HttpClient::new(net.clone(), true),
            mail: config.mail.as_ref().map(SmtpGateway::new),
            pushes: PushClients::new(net),
            backend,
            config,
        }
    }

    /// Sends a message once. `permit` is set for a function with a concurrency limit.
    pub(super) async fn send(
        &self,
        outbound: &OutboundMessage,
        permit: Option<OwnedSemaphorePermit>,
    ) -> GatewayOutcome {
        let body = outbound.body.clone();
        match &outbound.transport {
            DeliveryTransport::Http { url, headers } => GatewayOutcome::of_answer(
                self.subscribers.post_to_subscriber(url, headers, body).await,
            ),
            DeliveryTransport::Function(function) => self.invoke(function, body, permit).await,
            DeliveryTransport::Mail(email) => match &self.mail {
                Some(Ok(mail)) => mail.send(email, &body).await,
                Some(Err(error)) => GatewayOutcome::new(DeliveryOutcome::Retry, error.to_string()),
                None => self.store_in_inbox(&email.to, Some(&email.subject), &body, "--smtp-url"),
            },
            DeliveryTransport::Text(text) => self.send_text(text, &body).await,
            DeliveryTransport::Push(push) => self.push(push, &body).await,
        }
    }

    /// Stores a message in the inbox, if there is one. `flag` names the missing gateway's option.
    fn store_in_inbox(
        &self,
        to: &str,
        subject: Option<&str>,
        message: &[u8],
        flag: &str,
    ) -> GatewayOutcome {
        let Some(inbox) = &self.config.inbox else {
            return missing(flag);
        };
        inbox.put(InboxMessage {
            to: to.to_owned(),
            subject: subject.map(str::to_owned),
            message: String::from_utf8_lossy(message).into_owned(),
        });
        GatewayOutcome::new(DeliveryOutcome::Delivered, "stored in the inbox".to_owned())
    }
}

/// Retryable: other nodes may have the flag, or this one may be restarted with it.
fn missing(flag: &str) -> GatewayOutcome {
    GatewayOutcome::new(DeliveryOutcome::Retry, format!("this node runs without {flag}"))
}
