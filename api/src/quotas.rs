//! The errors for an account that has as many resources of a kind as its quota allows.

pub use api_dynamodb::errors::too_many_tables;
pub use api_kinesis::errors::too_many_streams;
pub use api_sns::errors::{too_many_applications, too_many_topics};
pub use api_sqs::errors::too_many_queues;
