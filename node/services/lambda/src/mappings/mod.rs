//! Event source mappings: they feed a function with batches from a queue or a stream.

pub(crate) mod filters;
pub(crate) mod queue;
pub(crate) mod record;
pub(crate) mod status;
pub(crate) mod store;
pub(crate) mod stream;
