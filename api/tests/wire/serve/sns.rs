//! The same for SNS. What a topic is like, its name says.

use api::error::ApiError;
use api::sns::endpoint::{DeliveryProtocol, SubscriptionEndpoint};
use api::sns::message::PublishedMessage;
use api::sns::page::AccountListing;
use api::sns::subscription_arn::{SubscriptionId, SubscriptionRef};
use api::sns::tags::Tags;
use api::sns::topic_arn::TopicRef;
use api::sns::topic_attributes::{Map, SubscriptionTotals, TopicSettings};
use api::sns::topic_name::TopicName;
use api::sns::{
    BatchPublication, ConfirmSubscriptionOutput, ConfirmationAttempt, CreateTopicOutput,
    DeleteTopicInput, EmptyDataProtectionPolicy, EmptyOutput, GetDataProtectionPolicyInput,
    GetDataProtectionPolicyOutput, GetSubscriptionAttributesInput, GetSubscriptionAttributesOutput,
    GetTopicAttributesInput, GetTopicAttributesOutput, ListSubscriptionsByTopicOutput,
    ListSubscriptionsInput, ListSubscriptionsOutput, ListTagsForResourceInput,
    ListTagsForResourceOutput, ListTopicsInput, ListTopicsOutput, ListedSubscription,
    NewSubscription, NewTopic, OnSubscription, OnTopic, Operation, Publication, PublishBatchOutput,
    PublishBatchResultEntry, PublishOutput, PublishTarget, SubscribeOutput, SubscriptionUpdate,
    TagResourceOutput, TopicGrant, TopicRevocation, TopicSubscriptionListing, TopicTagging,
    TopicUntagging, TopicUpdate, UnsubscribeInput, UntagResourceOutput, errors,
    subscription_attributes, topic_attributes,
};
use api::sqs::batch::{BatchRequestEntry, FailedBatchEntry};
use api::sqs::sequence_number::SequenceNumber;
use api::timestamp::Timestamp;

use super::{Answer, MESSAGE_ID, Server};

impl Server {
    pub(super) fn sns(&mut self, operation: Operation) -> Answer {
        use Operation::*;
        match operation {
            AddPermission => {
                let input: TopicGrant = self.decode()?;
                exists(&input.topic)?;
                self.reply(&EmptyOutput {})
            }
            ConfirmSubscription => self.confirm_subscription(),
            CreateTopic => self.create_topic(),
            DeleteTopic => {
                decode!(self, input: OnTopic<DeleteTopicInput> => { topic: input.topic });
                self.reply(&EmptyOutput {})
            }
            GetDataProtectionPolicy => {
                decode!(self, input: OnTopic<GetDataProtectionPolicyInput> => {
                    topic: input.topic,
                });
                exists(&input.topic)?;
                self.reply(&GetDataProtectionPolicyOutput {})
            }
            GetSubscriptionAttributes => self.get_subscription_attributes(),
            GetTopicAttributes => self.get_topic_attributes(),
            ListSubscriptions => self.list_subscriptions(),
            ListSubscriptionsByTopic => self.list_subscriptions_by_topic(),
            ListTagsForResource => self.list_tags_for_resource(),
            ListTopics => self.list_topics(),
            Publish => self.publish(),
            PublishBatch => self.publish_batch(),
            PutDataProtectionPolicy => {
                let input: EmptyDataProtectionPolicy = self.decode()?;
                exists(&input.topic)?;
                self.reply(&EmptyOutput {})
            }
            RemovePermission => {
                let input: TopicRevocation = self.decode()?;
                exists(&input.topic)?;
                self.reply(&EmptyOutput {})
            }
            SetSubscriptionAttributes => self.set_subscription_attributes(),
            SetTopicAttributes => {
                let input: TopicUpdate = self.decode()?;
                let after =
                    input.change.apply_to(&exists(&input.topic)?, [DeliveryProtocol::Sqs])?;
                self.decoded.push(format!("after {after:?}"));
                self.reply(&EmptyOutput {})
            }
            Subscribe => self.subscribe(),
            TagResource => {
                let input: TopicTagging = self.decode()?;
                tagged(&input.topic)?;
                self.reply(&TagResourceOutput {})
            }
            Unsubscribe => {
                decode!(self, input: OnSubscription<UnsubscribeInput> => {
                    subscription: input.subscription,
                });
                self.reply(&EmptyOutput {})
            }
            UntagResource => {
                let input: TopicUntagging = self.decode()?;
                tagged(&input.topic)?;
                self.reply(&UntagResourceOutput {})
            }
            _ => self.platform(operation),
        }
    }

    fn confirm_subscription(&mut self) -> Answer {
        let input: ConfirmationAttempt = self.decode()?;
        if !input.token.starts_with("2336") {
            return Err(errors::unknown_token());
        }
        let subscription_arn = subscription(&input.topic, 1).to_string();
        self.reply(&ConfirmSubscriptionOutput { subscription_arn: Some(subscription_arn) })
    }

    fn list_subscriptions(&mut self) -> Answer {
        let input: AccountListing<ListSubscriptionsInput> = self.decode()?;
        let news = TopicRef::own(&self.call.caller, TopicName::parse("news").unwrap());
        let after = input.page.after().cloned();
        let listed = listed(&news).filter(|listed| Some(&listed.subscription) > after.as_ref());
        self.reply(&ListSubscriptionsOutput::new(&input.page, listed))
    }

    fn list_subscriptions_by_topic(&mut self) -> Answer {
        let input: TopicSubscriptionListing = self.decode()?;
        exists(&input.topic)?;
        let has_any = input.topic.name.as_str() != "empty";
        let listed = listed(&input.topic).filter(|_| has_any);
        let page = ListSubscriptionsOutput::new(&input.page, listed);
        self.reply(&ListSubscriptionsByTopicOutput::from(page))
    }

    fn list_tags_for_resource(&mut self) -> Answer {
        decode!(self, input: OnTopic<ListTagsForResourceInput> => { topic: input.topic });
        tagged(&input.topic)?;
        let tags = [("Stage", ""), ("team", "shop & <more>")];
        let tags = tags.map(|(key, value)| (key.to_owned(), value.to_owned()));
        let has_any = input.topic.name.as_str() != "empty";
        let tags: Tags = tags.into_iter().filter(|_| has_any).collect();
        self.reply(&ListTagsForResourceOutput::new(tags))
    }

    fn subscribe(&mut self) -> Answer {
        let input: NewSubscription = self.decode()?;
        input.check_with(&TopicSettings::of(&exists(&input.topic)?))?;
        let pending = input.endpoint.protocol.needs_confirmation();
        let subscription = subscription(&input.topic, 1);
        self.reply(&SubscribeOutput::new(&subscription, pending, input.return_arn))
    }

    fn create_topic(&mut self) -> Answer {
        let input: NewTopic = self.decode()?;
        let topic_arn = TopicRef::own(&self.call.caller, input.name);
        exists(&topic_arn)?;
        self.reply(&CreateTopicOutput { topic_arn: Some(topic_arn.to_string()) })
    }

    fn get_topic_attributes(&mut self) -> Answer {
        decode!(self, input: OnTopic<GetTopicAttributesInput> => { topic: input.topic });
        let attributes = exists(&input.topic)?;
        let counts = SubscriptionTotals { confirmed: 2, pending: 1, deleted: 0 };
        let archive = TopicSettings::of(&attributes).archive_ms;
        let begin = archive.and_then(|_| Timestamp::from_millis(1_700_000_000_123));
        let attributes =
            topic_attributes::visible_attributes(&input.topic, &attributes, counts, begin);
        self.reply(&GetTopicAttributesOutput { attributes: Some(attributes) })
    }

    fn list_topics(&mut self) -> Answer {
        let input: AccountListing<ListTopicsInput> = self.decode()?;
        let caller = self.call.caller.clone();
        let names = (0..101).map(|number| format!("topic-{number:03}"));
        let names = names.filter_map(|name| TopicName::parse(&name));
        let names = names.filter(|name| Some(name) > input.page.after());
        let topics = names.map(|name| TopicRef::own(&caller, name));
        self.reply(&ListTopicsOutput::new(&input.page, topics))
    }

    fn get_subscription_attributes(&mut self) -> Answer {
        decode!(self, input: OnSubscription<GetSubscriptionAttributesInput> => {
            subscription: input.subscription,
        });
        let listed = subscribed(&input.subscription)?;
        let described = subscription_attributes::SubscriptionInfo {
            subscription: input.subscription,
            owner: listed.owner,
            principal: Some(self.root_arn()),
            endpoint: listed.endpoint,
            pending: listed.pending,
            authenticated: true,
            is_replaying: None,
            effective_delivery_policy: None,
        };
        let policy = ("FilterPolicy".to_owned(), r#"{"a":["<b>"]}"#.to_owned());
        let attributes =
            subscription_attributes::visible_attributes(&Map::from([policy]), &described);
        self.reply(&GetSubscriptionAttributesOutput { attributes: Some(attributes) })
    }

    fn set_subscription_attributes(&mut self) -> Answer {
        let input: SubscriptionUpdate = self.decode()?;
        let listed = subscribed(&input.subscription)?;
        let topic = TopicSettings::of(&exists(&input.subscription.topic)?);
        let after = input.change.apply_to(&Map::new(), &listed.endpoint, &topic)?;
        self.decoded.push(format!("after {after:?}"));
        self.reply(&EmptyOutput {})
    }

    fn publish(&mut self) -> Answer {
        let input: Publication = self.decode()?;
        let fifo = match &input.target {
            PublishTarget::Topic(topic) => {
                let settings = TopicSettings::of(&exists(topic)?);
                self.published(&input.message.prepare(&settings)?);
                settings.fifo
            }
            PublishTarget::Endpoint(_) => return Err(errors::no_such_endpoint()),
            PublishTarget::Phone(_) => false,
        };
        self.reply(&PublishOutput {
            message_id: MESSAGE_ID,
            sequence_number: fifo.then_some(SequenceNumber(41)),
        })
    }

    fn publish_batch(&mut self) -> Answer {
        let input: BatchPublication = self.decode()?;
        let settings = TopicSettings::of(&exists(&input.topic)?);
        let mut output = PublishBatchOutput::default();
        for BatchRequestEntry { id, content } in input.prepare(&settings)? {
            match content {
                Ok(_) => output.successful.push(PublishBatchResultEntry {
                    id,
                    message_id: MESSAGE_ID,
                    sequence_number: settings.fifo.then_some(SequenceNumber(41)),
                }),
                Err(error) => output.failed.push(FailedBatchEntry::new(id, &error)),
            }
        }
        self.reply(&output)
    }

    fn published(&mut self, message: &PublishedMessage) {
        let sent =
            [DeliveryProtocol::Sqs, DeliveryProtocol::Email].map(|protocol| message.text(protocol));
        self.decoded.push(format!(
            "prepared deduplication_id={:?} sqs={:?} email={:?}",
            message.deduplication_id, sent[0], sent[1]
        ));
    }
}

/// The attributes of a topic, which its name decides.
fn exists(topic: &TopicRef) -> Result<Map, ApiError> {
    let attributes: &[(&str, &str)] = match topic.name.as_str() {
        "missing" => return Err(errors::topic_does_not_exist()),
        "exists" => return Err(errors::topic_has_other_attributes()),
        "exists-tagged" => return Err(errors::topic_has_other_tags()),
        "shared" => return Err(errors::statement_exists()),
        "subscribed" => return Err(errors::subscription_has_other_attributes()),
        "small" => &[("MaximumMessageSize", "1024")],
        "news.fifo" => &[("ContentBasedDeduplication", "false"), ("FifoTopic", "true")],
        "archived.fifo" => &[
            ("ArchivePolicy", r#"{"MessageRetentionPeriod":"30"}"#),
            ("ContentBasedDeduplication", "true"),
            ("FifoTopic", "true"),
        ],
        _ => &[],
    };
    let own = |(name, value): &(&str, &str)| ((*name).to_owned(), (*value).to_owned());
    Ok(attributes.iter().map(own).collect())
}

fn tagged(topic: &TopicRef) -> Result<(), ApiError> {
    match topic.name.as_str() {
        "missing" => Err(errors::resource_does_not_exist()),
        "much-tagged" => Err(errors::too_many_tags()),
        _ => Ok(()),
    }
}

fn subscription(topic: &TopicRef, number: u8) -> SubscriptionRef {
    SubscriptionRef { topic: topic.clone(), id: SubscriptionId([number; 16]) }
}

/// The subscriptions of a topic: a queue, and an address that is yet to be confirmed.
fn listed(topic: &TopicRef) -> impl Iterator<Item = ListedSubscription> + use<> {
    let queue = "arn:aws:sqs:us-east-1:000000000000:orders";
    let of = |number, protocol, address: &str, pending| ListedSubscription {
        subscription: subscription(topic, number),
        owner: topic.account.clone(),
        endpoint: SubscriptionEndpoint { protocol, address: address.to_owned() },
        pending,
    };
    let both = [
        of(1, DeliveryProtocol::Sqs, queue, false),
        of(2, DeliveryProtocol::Email, "a@example.com", true),
    ];
    both.into_iter()
}

fn subscribed(subscription: &SubscriptionRef) -> Result<ListedSubscription, ApiError> {
    let found = listed(&subscription.topic).find(|listed| listed.subscription == *subscription);
    found.ok_or_else(errors::subscription_does_not_exist)
}
