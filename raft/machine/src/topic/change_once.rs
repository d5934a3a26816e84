//! Makes or changes a subscription once for each call.
//!
//! A node that was cut off may deliver a call's first attempt long after a retry has succeeded. By
//! then the caller may have changed or ended the subscription. The late attempt must not undo that.

use bytes::Bytes;

use super::remembered::Remembered;
use super::{ApplyContext, Topic};
use crate::base::dedup::Original;
use crate::base::idempotency;
use crate::command::topic::{Subscription, TopicAnswer};

impl Topic {
    /// Runs `change`, unless it has succeeded under this invocation. A repetition gets the
    /// subscription as it is now. If that is gone, it gets `wanted` with the first answer's id.
    pub(super) fn change_once(
        &mut self,
        context: ApplyContext,
        invocation: &[u8],
        wanted: Subscription,
        change: impl FnOnce(&mut Topic) -> TopicAnswer,
    ) -> TopicAnswer {
        let Some(key) = idempotency::key(invocation) else {
            return change(self);
        };
        let first = self
            .invocations
            .get(&key)
            .and_then(|Remembered(made)| made.first());
        if let Some(Original { id, sequence }) = first {
            let (id, number) = (Bytes::copy_from_slice(id), *sequence);
            return TopicAnswer::Subscription(match self.subscriptions.of_id(&id) {
                Some(found) => (**found).clone(),
                None => Subscription {
                    id,
                    number,
                    ..wanted
                },
            });
        }
        let answer = change(self);
        if let TopicAnswer::Subscription(made) = &answer
            && let Ok(id) = made.id[..].try_into()
        {
            let sequence = made.number;
            let remembered = Remembered([Original { id, sequence }].into());
            self.invocations.record(key, context.now, remembered);
        }
        answer
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::{apply, subscribe};
    use super::*;
    use crate::command::topic::{List, SetSubscription, Subscribe, TopicOp, Unsubscribe};
    use crate::{Machine, MachineKind};

    const FIRST: &[u8] = &[1; 16];

    fn all(topic: &mut Machine) -> Vec<Subscription> {
        let list = List {
            max: 10,
            ..List::default()
        };
        match apply(topic, 1_000, b"", TopicOp::List(list)) {
            TopicAnswer::Listed(listed) => listed.subscriptions,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn a_late_attempt_brings_no_subscription_back() {
        let mut topic = Machine::new(MachineKind::Topic);
        let call = TopicOp::Subscribe(Subscribe::default());
        let answer = apply(&mut topic, 1_000, FIRST, call.clone());
        let end = Unsubscribe {
            id: all(&mut topic)[0].id.clone(),
            ..Unsubscribe::default()
        };
        apply(&mut topic, 1_000, b"", TopicOp::Unsubscribe(end));
        assert_eq!(apply(&mut topic, 1_000, FIRST, call), answer);
        assert_eq!(all(&mut topic), []);
    }

    #[test]
    fn a_late_attempt_brings_no_attribute_back() {
        let mut topic = Machine::new(MachineKind::Topic);
        let id = subscribe(&mut topic, "queue").id;
        for (invocation, raw) in [(FIRST, "true"), (&[2; 16], "false"), (FIRST, "true")] {
            let set = SetSubscription {
                id: id.clone(),
                changes: [("RawMessageDelivery".into(), raw.into())].into(),
                ..SetSubscription::default()
            };
            apply(&mut topic, 1_000, invocation, TopicOp::SetSubscription(set));
        }
        assert_eq!(all(&mut topic)[0].attributes["RawMessageDelivery"], "false");
    }
}
