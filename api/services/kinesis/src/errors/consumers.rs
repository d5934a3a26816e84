//! Errors about consumers with enhanced fan-out.

use std::fmt::Display;

use api_wire::error::ApiError;

use super::streams::named;
use super::{
    INVALID_ARGUMENT, LIMIT_EXCEEDED, RESOURCE_IN_USE, RESOURCE_NOT_FOUND, one_of_required,
};
use crate::consumer_ref::ConsumerRef;
use crate::shard_id::ShardId;
use crate::stream_ref::StreamRef;

/// [`RESOURCE_NOT_FOUND`] for a consumer that is named by its ARN or its name.
pub(crate) fn consumer_not_found(consumer: impl Display, stream: &StreamRef) -> ApiError {
    let message = format!("Consumer {consumer} under stream {} not found.", named(stream));
    ApiError::new(&RESOURCE_NOT_FOUND, message)
}

/// [`RESOURCE_IN_USE`]: the stream has a consumer of that name.
pub fn consumer_exists(name: &str, stream: &StreamRef) -> ApiError {
    let message = format!("Consumer {name} under stream {} already exists.", named(stream));
    ApiError::new(&RESOURCE_IN_USE, message)
}

/// [`RESOURCE_IN_USE`]: the consumer reads the shard already, or does so now.
pub fn already_subscribed(consumer: &ConsumerRef, shard: ShardId) -> ApiError {
    let message = format!(
        "Another active subscription exists for this consumer: {}:{}:{}:{shard}",
        consumer.stream.account, consumer.stream.name, consumer.name
    );
    ApiError::new(&RESOURCE_IN_USE, message)
}

/// [`LIMIT_EXCEEDED`]: the stream has the maximum number of consumers.
pub fn too_many_consumers(stream: &StreamRef, consumers_max: usize) -> ApiError {
    let message = format!(
        "Stream {} has the maximum number of registered consumers, which is {consumers_max}.",
        named(stream)
    );
    ApiError::new(&LIMIT_EXCEEDED, message)
}

/// [`RESOURCE_IN_USE`]: the consumer reads the shard elsewhere.
pub fn subscription_in_use(consumer: &ConsumerRef, shard: ShardId) -> ApiError {
    let ConsumerRef { stream, name, .. } = consumer;
    let message = format!(
        "Another active subscription exists for this consumer: {}:{}:{shard}:{name}",
        stream.account, stream.name
    );
    ApiError::new(&RESOURCE_IN_USE, message)
}

/// [`INVALID_ARGUMENT`]: the request names no consumer.
pub(crate) fn no_consumer_named() -> ApiError {
    one_of_required("ConsumerARN or both StreamARN and ConsumerName")
}

/// [`INVALID_ARGUMENT`]: the request names two consumers.
pub(crate) fn two_consumers_named() -> ApiError {
    ApiError::new(
        &INVALID_ARGUMENT,
        "ConsumerARN, StreamARN and ConsumerName must name the same consumer.",
    )
}
