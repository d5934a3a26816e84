//! Sends emails through the operator's mail server.

use api_sns::delivery_policy::Outcome;
use lettre::message::header::ContentType;
use lettre::message::{Mailbox, Message};
use lettre::{AsyncSmtpTransport, AsyncTransport, Tokio1Executor};

use super::Sent;
use crate::config;

/// An email to one subscriber.
pub(in crate::workers::endpoints) struct Letter {
    pub(in crate::workers::endpoints) to: String,
    pub(in crate::workers::endpoints) subject: String,
}

/// Sends emails over pooled connections.
pub(super) struct Mail {
    server: AsyncSmtpTransport<Tokio1Executor>,
    from: Mailbox,
}

impl Mail {
    /// # Errors
    /// If the server's URL or the sender's address is invalid.
    pub(super) fn new(gateway: &config::Mail) -> anyhow::Result<Mail> {
        let server = AsyncSmtpTransport::<Tokio1Executor>::from_url(&gateway.url)?;
        Ok(Mail {
            server: server.timeout(Some(node_core::http_client::TIMEOUT)).build(),
            from: gateway.from.parse()?,
        })
    }

    pub(super) async fn send(&self, letter: &Letter, text: &[u8]) -> Sent {
        let message = match self.message(letter, text) {
            Ok(message) => message,
            Err(error) => return Sent::new(Outcome::Rejected, error.to_string()),
        };
        match self.server.send(message).await {
            Ok(_) => Sent::new(Outcome::Delivered, "accepted by the mail server".to_owned()),
            Err(error) => {
                let outcome = match error.is_permanent() {
                    true => Outcome::Rejected,
                    false => Outcome::Retry,
                };
                Sent::new(outcome, error.to_string())
            }
        }
    }

    fn message(&self, letter: &Letter, text: &[u8]) -> anyhow::Result<Message> {
        let message = Message::builder()
            .from(self.from.clone())
            .to(letter.to.parse()?)
            .subject(&letter.subject)
            .header(ContentType::TEXT_PLAIN)
            .body(String::from_utf8_lossy(text).into_owned())?;
        Ok(message)
    }
}
