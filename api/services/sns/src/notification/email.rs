//! Emails to subscribers of the protocol `email`: plain text for people.

use super::{ConfirmationKind, SubscriptionConfirmation, TopicNotification};

/// AWS's email subject for a message that has none.
const SUBJECT: &str = "AWS Notification Message";

/// An email to one subscriber.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NotificationEmail {
    /// Its subject.
    pub subject: String,
    /// Its text.
    pub text: String,
}

impl TopicNotification<'_> {
    /// The message, with a link that ends the subscription.
    pub fn email(&self, unsubscribe_url: &str) -> NotificationEmail {
        NotificationEmail {
            subject: self.subject.unwrap_or(SUBJECT).to_owned(),
            text: format!(
                "{}\n\n--\nTo stop receiving emails from this topic, open this \
                 link:\n{unsubscribe_url}\n",
                self.message
            ),
        }
    }
}

impl SubscriptionConfirmation<'_> {
    /// The email that asks to confirm a subscription or reports its end. Its link confirms or
    /// restores the subscription.
    pub fn email(&self) -> NotificationEmail {
        let (topic, url) = (self.topic_arn, self.subscribe_url);
        let (subject, text) = match self.kind {
            ConfirmationKind::Subscribe => (
                "AWS Notification - Subscription Confirmation",
                format!(
                    "Somebody has asked to send this address the messages of the topic\n{topic}\n\n\
                     To confirm the subscription, open this link:\n{url}\n\n\
                     If you did not ask for it, do nothing: you will get no messages.\n"
                ),
            ),
            ConfirmationKind::Unsubscribe { .. } => (
                "AWS Notification - Unsubscribe Confirmation",
                format!(
                    "This address gets no more messages of the topic\n{topic}\n\n\
                     If this was a mistake, open this link to subscribe again:\n{url}\n"
                ),
            ),
        };
        NotificationEmail { subject: subject.to_owned(), text }
    }
}
