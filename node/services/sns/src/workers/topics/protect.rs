//! Applies a topic's data protection policy to what its subscribers get.
//!
//! Most subscribers of a topic may have the same. So each message is looked at once for all of
//! them, and those that get it without some data share one changed message, with its envelope.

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

/// Bytes that are read at a time if they are searched. It keeps a round short.
const PROTECTED_BYTES_MAX: usize = 256 << 10;

/// In which form subscribers get a message.
#[derive(Clone)]
enum Form {
    /// As it is.
    Whole,
    /// Without some data.
    Changed(Arc<Message>),
    /// Not at all.
    Denied,
}

/// For whom a form is: the rules for a subscriber, and the key of its own text if it has one.
type Key = (Rules, Option<&'static str>);

/// The forms of a message, each made once.
#[derive(Default)]
pub(super) struct Forms(Mutex<BTreeMap<Key, Arc<OnceCell<Form>>>>);

impl Message {
    /// The form in which a subscriber gets the message.
    ///
    /// # Errors
    /// If the node ends meanwhile.
    async fn form(
        &self,
        protection: &Arc<Protection>,
        rules: &Rules,
        text_key: &'static str,
    ) -> Result<Form, JoinError> {
        let own = Some(text_key).filter(|key| self.has_text_for(key));
        let form = self
            .forms
            .0
            .lock()
            .entry((rules.clone(), own))
            .or_default()
            .clone();
        let judge = async || {
            let (rules, text) = (rules.clone(), self.text_for(text_key));
            let bytes = text.len();
            let judge = move |protection: &Protection| protection.judge(&rules, &text);
            let verdict = look(protection, bytes, judge).await?;
            // A thousand messages take a while, in which this thread has other things to do.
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
    /// Bytes of messages that are read at a time.
    pub(super) fn bytes_max(&self) -> usize {
        match self.protection {
            Some(_) => PROTECTED_BYTES_MAX,
            None => BYTES_MAX,
        }
    }
}

impl Delivery {
    /// Delivers what a subscriber may have of messages. The rest counts as failed. It becomes no
    /// dead letter: that would be another way to the subscriber.
    ///
    /// # Errors
    /// If the queue does not answer within `timeout`. All messages may be delivered again then.
    /// Searching and signing do not count: they cannot be cancelled, and a retry would repeat them.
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
        let allowed = messages
            .iter()
            .zip(&forms)
            .filter_map(|(message, form)| match form {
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
        }
        Ok(())
    }
}
