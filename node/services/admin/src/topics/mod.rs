//! The calls on topics.

mod archive;
mod filters;
mod listing;

pub(crate) use archive::{ReadArchive, SeekArchive, peek};
pub(crate) use filters::test_filters;
pub(crate) use listing::{
    CountDeliveries, ListSubscriptions, SubscriptionListing, inspect_topic, subscriptions,
    without_secrets,
};
