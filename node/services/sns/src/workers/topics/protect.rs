//! Applies a topic's data protection policy to outgoing messages.
//!
//! Most subscribers of a topic have the same rules, so each message is searched once for all of
//! them. Subscribers that get a redacted message share one copy and its envelope.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use api_sns::data_protection::{Protection, Rules, Verdict};
use node_core::routing::router::RouteError;
use parking_lot::Mutex;
use tokio::sync::OnceCell;
use tokio::task::{JoinError, yield_now};

use super::audience::Subscriber;
use super::deliver::Sender;
use super::message::Message;
use super::{BYTES_MAX, Delivery};
use crate::protection::look;

/// Maximum bytes per read when messages are searched. This keeps a round short.
const PROTECTED_BYTES_MAX: usize = 256 << 10;

/// The form in which subscribers get a message.
#[derive(Clone)]
enum Form {
    /// Unchanged.
    Whole,
    /// Redacted.
    Changed(Arc<Message>),
    /// Not delivered.
    Denied,
}

/// Identifies a form: the subscriber's rules, and its text key if the message has a specific text.
type Key = (Rules, Option<&'static str>);

/// The forms of a message, each built once.
#[derive(Default)]
pub(super) struct Forms(Mutex<BTreeMap<Key, Arc<OnceCell<Form>>>>);

impl Message {
    /// The form in which a subscriber gets the message.
    ///
    /// # Errors
    /// If the node shuts down meanwhile.
    async fn form(
        &self,
        protection: &Arc<Protection>,
        rules: &Rules,
        text_key: &'static str,
    ) -> Result<Form, JoinError> {
        let own = Some(text_key).filter(|key| self.has_text_for(key));
        let form = self.forms.0.lock().entry((rules.clone(), own)).or_default().clone();
        let judge = async || {
            let (rules, text) = (rules.clone(), self.text_for(text_key));
            let bytes = text.len();
            let judge = move |protection: &Protection| protection.judge(&rules, &text);
            let verdict = look(protection, bytes, judge).await?;
            // Searching a thousand messages takes a while, so let other tasks run.
            yield_now().await;
            Ok(match verdict {
                Verdict::Unchanged => Form::Whole,
                Verdict::Changed(text) => Form::Changed(Arc::new(self.with_text(own, text))),
                Verdict::Denied => Form::Denied,
            })
        };
        form.get_or_try_init(judge).await.cloned()
    }
}

impl Sender {
    /// Maximum bytes of messages per read.
    pub(super) fn bytes_max(&self) -> usize {
        match self.protection {
            Some(_) => PROTECTED_BYTES_MAX,
            None => BYTES_MAX,
        }
    }
}

impl Delivery {
    /// Delivers what the policy allows a subscriber to see. Denied messages count as failed. They
    /// do not become dead letters, which the subscriber could also read.
    ///
    /// # Errors
    /// If the queue does not answer within `timeout`. It is then safe to deliver all messages
    /// again. Searching and signing do not count toward the timeout: they cannot be cancelled, and
    /// a retry would repeat them.
    pub(super) async fn deliver(
        &self,
        topic: &Sender,
        to: &Subscriber,
        messages: &[&Message],
        timeout: Duration,
    ) -> Result<(), RouteError> {
        let protection = topic.protection.as_ref();
        let ruled = protection.and_then(|p| Some((p, p.for_subscriber(&to.owner)?)));
        let Some((protection, rules)) = ruled else {
            return self.deliver_all(topic, to, messages, timeout).await;
        };
        let mut forms = Vec::with_capacity(messages.len());
        for message in messages {
            let form = message.form(protection, &rules, to.text_key).await;
            forms.push(form.map_err(|_| RouteError::Unavailable(topic.group))?);
        }
        let allowed = messages.iter().zip(&forms).filter_map(|(message, form)| match form {
            Form::Whole => Some(*message),
            Form::Changed(message) => Some(message.as_ref()),
            Form::Denied => None,
        });
        let allowed: Vec<&Message> = allowed.collect();
        if !allowed.is_empty() {
            self.deliver_all(topic, to, &allowed, timeout).await?;
        }
        let denied = (messages.len() - allowed.len()) as u64;
        if denied > 0 {
            let (topic_arn, subscription) = (&topic.arn, &to.id);
            tracing::info!(
                topic = topic_arn,
                %subscription,
                denied,
                "the data protection policy prohibits deliveries"
            );
            self.totals.count(&topic.key, |totals| totals.failed += denied);
            let reason = "the data protection policy denied the message";
            self.totals.subscriptions.failed(&to.id.0, denied, reason);
        }
        Ok(())
    }
}
