//! Creating, finding, listing, purging and deleting queues.

use std::collections::BTreeMap;

use api_wire::arn::Arn;
use api_wire::error::{ApiError, INVALID_PARAMETER_VALUE, invalid_value};
use api_wire::protocol;
use api_wire::sigv4::Caller;
use api_wire::types::AccountId;
use serde::{Deserialize, Serialize};

use crate::attributes::{self, NewAttributes};
use crate::errors::{self, OVER_LIMIT};
use crate::page::{Page, PageRequest};
use crate::queue_name::QueueName;
use crate::queue_url::{QueueRef, queue_arn};
use crate::tags::{self, Tags};
use crate::wire::{self, Integer, OnlyQueue};

/// `CreateQueue`.
pub mod create_queue {
    use super::*;

    /// The queue to create, or to find if it is already there.
    #[derive(Debug)]
    pub struct Input {
        pub name: QueueName,
        pub attributes: NewAttributes,
        /// Its redrive policy as the caller wrote it, which rejections quote.
        pub redrive_policy: Option<String>,
        pub tags: Tags,
    }

    #[derive(Debug, Deserialize)]
    pub struct Wire {
        #[serde(rename = "QueueName")]
        queue_name: Option<String>,
        #[serde(rename = "Attributes")]
        attributes: Option<BTreeMap<String, String>>,
        tags: Option<Tags>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
            let name = wire::required(wire.queue_name, "QueueName")?;
            let mut given = wire.attributes.unwrap_or_default();
            attributes::expand_principals(&mut given, &caller.region);
            let fifo = attributes::requests_fifo(&given);
            let redrive_policy = given.get(attributes::REDRIVE_POLICY).cloned();
            let in_region = attributes::check_region(&given, &caller.region);
            let name_checked = QueueName::of_new_queue(&name, fifo)?;
            let attributes = attributes::of_new_queue(given, fifo).map_err(over_limit)?;
            in_region?;
            Ok(Input {
                name: name_checked,
                attributes,
                redrive_policy,
                tags: tags::check(wire.tags.unwrap_or_default(), &name)?,
            })
        }

        fn resource<'a>(&'a self, caller: &'a Caller) -> Option<Arn<'a>> {
            Some(queue_arn(&caller.region, &caller.account, &self.name))
        }
    }

    /// A policy over its limits gets a different code here than when it is set later.
    fn over_limit(error: ApiError) -> ApiError {
        if error.is(&OVER_LIMIT) {
            ApiError::new(&INVALID_PARAMETER_VALUE, error.message().to_owned())
        } else {
            error
        }
    }

    /// The queue's URL.
    pub type Output = crate::get_queue_url::Output;
}

/// `GetQueueUrl`.
pub mod get_queue_url {
    use super::*;

    /// The queue to look up.
    #[derive(Debug)]
    pub struct Input {
        pub name: QueueName,
        /// Its owner; the caller if absent.
        pub owner: Option<AccountId>,
    }

    #[derive(Debug, Deserialize)]
    pub struct Wire {
        #[serde(rename = "QueueName")]
        queue_name: Option<String>,
        #[serde(rename = "QueueOwnerAWSAccountId")]
        owner: Option<String>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, _: &Caller) -> Result<Input, ApiError> {
            let name = wire::required(wire.queue_name, "QueueName")?;
            let owner = wire.owner.filter(|owner| !owner.is_empty()).map(|owner| {
                let reason = "An account id must have 12 digits.";
                AccountId::parse(&owner)
                    .ok_or_else(|| invalid_value(&owner, "QueueOwnerAWSAccountId", reason))
            });
            Ok(Input {
                // No queue can have an invalid name.
                name: QueueName::parse(&name).ok_or_else(errors::queue_does_not_exist)?,
                owner: owner.transpose()?,
            })
        }

        fn resource<'a>(&'a self, caller: &'a Caller) -> Option<Arn<'a>> {
            let owner = self.owner.as_ref().unwrap_or(&caller.account);
            Some(queue_arn(&caller.region, owner, &self.name))
        }
    }

    /// The queue's URL.
    #[derive(Debug, Serialize)]
    pub struct Output {
        /// See [`crate::queue_url`].
        #[serde(rename = "QueueUrl")]
        pub queue_url: String,
    }
}

/// `ListQueues`.
pub mod list_queues {
    use super::*;

    /// A filter for the caller's queues.
    #[derive(Debug)]
    pub struct Input {
        /// The name prefix.
        pub prefix: String,
        page: PageRequest,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Wire {
        queue_name_prefix: Option<String>,
        next_token: Option<String>,
        max_results: Option<Integer>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, _: &Caller) -> Result<Input, ApiError> {
            Ok(Input {
                prefix: wire.queue_name_prefix.unwrap_or_default(),
                page: PageRequest::check(wire.max_results, wire.next_token)?,
            })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            None
        }
    }

    impl Input {
        /// The page that is asked for.
        pub fn page(&self, caller: &Caller) -> Result<Page, ApiError> {
            let (account, region) = (caller.account.as_str(), caller.region.as_str());
            self.page.of(&["ListQueues", account, region, &self.prefix])
        }
    }

    /// A page of queues; no list at all if there are none.
    #[derive(Debug, Serialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Output {
        #[serde(skip_serializing_if = "Vec::is_empty")]
        queue_urls: Vec<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        next_token: Option<String>,
    }

    impl Output {
        /// Builds a page from names in ascending order, all after [`Page::after`]. `url` builds a
        /// queue's URL.
        pub fn new<'a>(
            page: &Page,
            names: impl Iterator<Item = &'a str>,
            url: impl Fn(&str) -> String,
        ) -> Output {
            let (names, next_token) = page.fill(names);
            Output { queue_urls: names.into_iter().map(url).collect(), next_token }
        }
    }
}

/// `ListDeadLetterSourceQueues`.
pub mod list_dead_letter_source_queues {
    use super::*;

    /// The dead-letter queue whose sources to list.
    #[derive(Debug)]
    pub struct Input {
        /// The queue that dead letters go to.
        pub queue: QueueRef,
        page: PageRequest,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Wire {
        queue_url: Option<String>,
        next_token: Option<String>,
        max_results: Option<wire::Integer>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
            Ok(Input {
                queue: wire::queue(wire.queue_url, caller)?,
                page: PageRequest::check(wire.max_results, wire.next_token)?,
            })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.queue.arn())
        }
    }

    impl Input {
        /// The page that is asked for.
        pub fn page(&self) -> Result<Page, ApiError> {
            self.page.of(&["ListDeadLetterSourceQueues", &self.queue.arn().to_string()])
        }
    }

    /// A page of queues. The list is there even if it is empty: the model demands it. Its name
    /// begins with a lower-case letter, unlike all others.
    #[derive(Debug, Serialize)]
    pub struct Output {
        #[serde(rename = "queueUrls")]
        queue_urls: Vec<String>,
        #[serde(rename = "NextToken", skip_serializing_if = "Option::is_none")]
        next_token: Option<String>,
    }

    impl Output {
        /// Builds a page from names in ascending order, all after [`Page::after`]. `url` builds a
        /// queue's URL.
        pub fn new<'a>(
            page: &Page,
            names: impl Iterator<Item = &'a str>,
            url: impl Fn(&str) -> String,
        ) -> Output {
            let (names, next_token) = page.fill(names);
            Output { queue_urls: names.into_iter().map(url).collect(), next_token }
        }
    }
}

/// `DeleteQueue`.
pub mod delete_queue {
    use super::*;

    /// The queue to delete.
    #[derive(Debug)]
    pub struct Input {
        pub queue: QueueRef,
    }

    impl protocol::Input for Input {
        type Wire = OnlyQueue;

        fn check(wire: OnlyQueue, caller: &Caller) -> Result<Input, ApiError> {
            Ok(Input { queue: wire::queue(wire.queue_url, caller)? })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.queue.arn())
        }
    }

    pub type Output = crate::Done;
}

/// `PurgeQueue`.
pub mod purge_queue {
    pub use crate::delete_queue::Input;

    pub type Output = crate::Done;
}
