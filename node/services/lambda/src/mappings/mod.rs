//! Event source mappings: they feed a function with batches from a queue or a stream.

pub(crate) mod control;
pub(crate) mod filters;
pub(crate) mod permissions;
pub(crate) mod queue;
pub(crate) mod queue_errors;
pub(crate) mod record;
mod settings;
pub(crate) mod status;
pub(crate) mod store;
pub(crate) mod stream;
