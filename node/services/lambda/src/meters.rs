//! The metrics of the namespace `AWS/Lambda`.

use node_core::meters::{MeterNamespace, ResourceMetric};

pub(crate) static LAMBDA: MeterNamespace =
    MeterNamespace { name: "AWS/Lambda", dimension: "FunctionName" };

pub(crate) const INVOCATIONS: ResourceMetric = LAMBDA.count("Invocations");
pub(crate) const ERRORS: ResourceMetric = LAMBDA.count("Errors");
pub(crate) const THROTTLES: ResourceMetric = LAMBDA.count("Throttles");
pub(crate) const CONCURRENT_EXECUTIONS: ResourceMetric = LAMBDA.count("ConcurrentExecutions");
pub(crate) const DURATION: ResourceMetric = LAMBDA.metric("Duration", "Milliseconds");
/// Only the map shows it.
pub(crate) const RECORDS_READ: ResourceMetric = LAMBDA.count("RecordsRead");
pub(crate) const ITERATOR_AGE: ResourceMetric = LAMBDA.metric("IteratorAge", "Milliseconds");
