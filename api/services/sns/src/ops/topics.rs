//! Operations on topics, on their attributes, on their tags and on their policies.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use api_wire::types::AccountId;
use api_wire::validation::FromRequest;

use crate::errors::{invalid, invalid_because};
use crate::generated::*;
use crate::page::{AccountListRequest, SnsPage};
use crate::policy;
use crate::tags::{self, Tags};
use crate::topic_arn::{TopicRef, topic_arn};
use crate::topic_attributes::{self, NewAttributes, TopicAttributeChange};
use crate::topic_name::TopicName;
use crate::wire::{on_resource, required};

/// AWS documents no bound for a topic's labels. This is the bound of a statement id in Lambda, and
/// above the 80 characters of SQS.
const LABEL_LENGTH_MAX: usize = 100;

/// A request whose only checked member names a topic.
#[derive(Debug)]
pub struct OnTopic<R> {
    pub topic: TopicRef,
    pub request: R,
}

on_resource! {
    OnTopic<DeleteTopicInput, GetTopicAttributesInput> { topic: parse_topic(topic_arn) },
    |topic| Some(topic.arn())
}

on_resource! {
    OnTopic<GetDataProtectionPolicyInput, ListTagsForResourceInput> {
        topic: parse_resource(resource_arn)
    },
    |topic| Some(topic.arn())
}

/// The input of `CreateTopic`: the topic to create, or to find if it already exists.
#[derive(Debug)]
pub struct NewTopic {
    pub name: TopicName,
    pub attributes: NewAttributes,
    /// Its tags, if the caller set any.
    pub tags: Option<Tags>,
}

impl FromRequest for NewTopic {
    type Request = CreateTopicInput;

    fn parse(request: Self::Request, caller: &Caller) -> Result<Self, ApiError> {
        let name = required(request.name, "name")?;
        let given = request.attributes.unwrap_or_default();
        let fifo = topic_attributes::requests_fifo(&given);
        reject_data_protection(&request.data_protection_policy.unwrap_or_default())?;
        let tags = request.tags.filter(|tags| !tags.is_empty());
        Ok(NewTopic {
            name: TopicName::of_new_topic(&name, fifo)?,
            attributes: topic_attributes::of_new_topic(given, fifo, &caller.account)?,
            tags: tags.map(tags::check).transpose()?,
        })
    }

    fn arn<'a>(&'a self, caller: &'a Caller) -> Option<Arn<'a>> {
        Some(topic_arn(&caller.region, &caller.account, &self.name))
    }
}

impl AccountListRequest for ListTopicsInput {
    type Key = TopicName;

    fn page(self, caller: &Caller) -> Result<SnsPage<TopicName>, ApiError> {
        SnsPage::of_account("ListTopics", self.next_token, caller, TopicName::parse)
    }
}

impl ListTopicsOutput {
    /// Fills the page from topics that are sorted by name and all after [`SnsPage::after`].
    pub fn new(page: &SnsPage<TopicName>, topics: impl Iterator<Item = TopicRef>) -> Self {
        let (topics, next_token) = page.fill(topics, |topic| topic.name.clone());
        let entry = |topic: &TopicRef| TopicArnEntry { topic_arn: Some(topic.to_string()) };
        Self { topics: Some(topics.iter().map(entry).collect()), next_token }
    }
}

/// The input of `SetTopicAttributes`.
#[derive(Debug)]
pub struct TopicUpdate {
    pub topic: TopicRef,
    /// The change, which still has to be [applied](TopicAttributeChange::apply_to) to the topic.
    pub change: TopicAttributeChange,
}

impl FromRequest for TopicUpdate {
    type Request = SetTopicAttributesInput;

    fn parse(request: Self::Request, caller: &Caller) -> Result<Self, ApiError> {
        let topic = parse_topic(request.topic_arn.as_deref(), caller)?;
        let change =
            TopicAttributeChange::check(request.attribute_name, request.attribute_value, &topic)?;
        Ok(TopicUpdate { topic, change })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.topic.arn())
    }
}

/// The input of `TagResource`. Existing keys get the new value.
#[derive(Debug)]
pub struct TopicTagging {
    pub topic: TopicRef,
    pub tags: Tags,
}

impl FromRequest for TopicTagging {
    type Request = TagResourceInput;

    fn parse(request: Self::Request, caller: &Caller) -> Result<Self, ApiError> {
        let topic = parse_resource(request.resource_arn.as_deref(), caller)?;
        Ok(TopicTagging { topic, tags: tags::check(required(request.tags, "tags")?)? })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.topic.arn())
    }
}

/// The input of `UntagResource`. The topic need not have the keys.
#[derive(Debug)]
pub struct TopicUntagging {
    pub topic: TopicRef,
    pub tag_keys: Vec<String>,
}

impl FromRequest for TopicUntagging {
    type Request = UntagResourceInput;

    fn parse(request: Self::Request, caller: &Caller) -> Result<Self, ApiError> {
        let topic = parse_resource(request.resource_arn.as_deref(), caller)?;
        let tag_keys = tags::check_keys(required(request.tag_keys, "tagKeys")?)?;
        Ok(TopicUntagging { topic, tag_keys })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.topic.arn())
    }
}

impl ListTagsForResourceOutput {
    pub fn new(tags: Tags) -> Self {
        Self { tags: Some(api_wire::tags::to_list(tags)) }
    }
}

/// The input of `AddPermission`, which becomes a statement of the topic's policy.
#[derive(Debug)]
pub struct TopicGrant {
    pub topic: TopicRef,
    pub label: String,
    /// The accounts that get access, at least one.
    pub accounts: Vec<AccountId>,
    /// The granted operation names, at least one.
    pub actions: Vec<String>,
}

impl FromRequest for TopicGrant {
    type Request = AddPermissionInput;

    fn parse(request: Self::Request, caller: &Caller) -> Result<Self, ApiError> {
        let topic = parse_topic(request.topic_arn.as_deref(), caller)?;
        let label = required(request.label, "label")?;
        if label.chars().count() > LABEL_LENGTH_MAX {
            return Err(invalid(format_args!(
                "Label must not be longer than {LABEL_LENGTH_MAX} characters"
            )));
        }
        let accounts = required(request.aws_account_id, "aWSAccountId")?;
        let actions = required(request.action_name, "actionName")?;
        if actions.is_empty() || !actions.iter().all(|action| policy::is_action(action)) {
            return Err(invalid(policy::OUT_OF_SCOPE));
        }
        let accounts: Option<Vec<AccountId>> =
            accounts.iter().map(|account| AccountId::parse(account)).collect();
        let accounts = accounts.filter(|accounts| !accounts.is_empty());
        let accounts = accounts.ok_or_else(|| invalid("A provided account ID is not valid"))?;
        Ok(TopicGrant { topic, label, accounts, actions })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.topic.arn())
    }
}

/// The input of `RemovePermission`. The policy need not have the label.
#[derive(Debug)]
pub struct TopicRevocation {
    pub topic: TopicRef,
    pub label: String,
}

impl FromRequest for TopicRevocation {
    type Request = RemovePermissionInput;

    fn parse(request: Self::Request, caller: &Caller) -> Result<Self, ApiError> {
        let topic = parse_topic(request.topic_arn.as_deref(), caller)?;
        Ok(TopicRevocation { topic, label: required(request.label, "label")? })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.topic.arn())
    }
}

/// The input of `PutDataProtectionPolicy`. Only an empty policy is accepted.
#[derive(Debug)]
pub struct EmptyDataProtectionPolicy {
    pub topic: TopicRef,
}

impl FromRequest for EmptyDataProtectionPolicy {
    type Request = PutDataProtectionPolicyInput;

    fn parse(request: Self::Request, caller: &Caller) -> Result<Self, ApiError> {
        let topic = parse_resource(request.resource_arn.as_deref(), caller)?;
        reject_data_protection(&required(request.data_protection_policy, "dataProtectionPolicy")?)?;
        Ok(EmptyDataProtectionPolicy { topic })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.topic.arn())
    }
}

/// Parses the member `TopicArn`.
pub(super) fn parse_topic(arn: Option<&str>, caller: &Caller) -> Result<TopicRef, ApiError> {
    TopicRef::parse(arn, "TopicArn", caller)
}

/// Parses the member `ResourceArn`. Only topics have tags.
fn parse_resource(arn: Option<&str>, caller: &Caller) -> Result<TopicRef, ApiError> {
    TopicRef::parse(arn, "ResourceArn", caller)
}

/// Rejects a data protection policy, which would protect nothing here. An empty one means "no
/// policy", and Terraform sends it to remove one.
fn reject_data_protection(policy: &str) -> Result<(), ApiError> {
    if policy.is_empty() {
        return Ok(());
    }
    let reason = "Millrace does not support message data protection";
    Err(invalid_because("DataProtectionPolicy", reason))
}
