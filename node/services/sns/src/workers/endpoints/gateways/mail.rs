//! Sends emails through the operator's mail server.

use api_sns::delivery_policy::DeliveryOutcome;
use lettre::message::header::ContentType;
use lettre::message::{Mailbox, Message};
use lettre::{AsyncSmtpTransport, AsyncTransport, Tokio1Executor};

use super::GatewayOutcome;
use crate::config;

/// An email to one subscriber.
pub(in crate::workers::endpoints) struct EmailDelivery {
    pub(in crate::workers::endpoints) to: String,
    pub(in crate::workers::endpoints) subject: String,
}

/// Sends emails over pooled connections.
pub(super) struct SmtpGateway {
    server: AsyncSmtpTransport<Tokio1Executor>,
    from: Mailbox,
}

impl SmtpGateway {
    /// # Errors
    /// If the server's URL or the sender's address is invalid.
    pub(super) fn new(gateway: &config::SmtpConfig) -> anyhow::Result<SmtpGateway> {
        let server = AsyncSmtpTransport::<Tokio1Executor>::from_url(&gateway.url)?;
        Ok(SmtpGateway {
            server: server.timeout(Some(node_core::http_client::TIMEOUT)).build(),
            from: gateway.from.parse()?,
        })
    }

    pub(super) async fn send(&self, email: &EmailDelivery, text: &[u8]) -> GatewayOutcome {
        let message = match self.message(email, text) {
            Ok(message) => message,
            Err(error) => return GatewayOutcome::new(DeliveryOutcome::Rejected, error.to_string()),
        };
        match self.server.send(message).await {
            Ok(_) => GatewayOutcome::new(
                DeliveryOutcome::Delivered,
                "accepted by the mail server".to_owned(),
            ),
            Err(error) => {
                let outcome = if error.is_permanent() {
                    DeliveryOutcome::Rejected
                } else {
                    DeliveryOutcome::Retry
                };
                GatewayOutcome::new(outcome, error.to_string())
            }
        }
    }

    fn message(&self, email: &EmailDelivery, text: &[u8]) -> anyhow::Result<Message> {
        let message = Message::builder()
            .from(self.from.clone())
            .to(email.to.parse()?)
            .subject(&email.subject)
            .header(ContentType::TEXT_PLAIN)
            .body(String::from_utf8_lossy(text).into_owned())?;
        Ok(message)
    }
}
