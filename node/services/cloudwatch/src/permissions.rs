//! Who may call each operation, and the condition keys that policies see.

use api_cloudwatch::{
    GetMetricDataInput, GetMetricStatisticsInput, ListMetricsInput, put_metric_data,
};
use node_core::access::{ConditionKeys, PolicyTarget};
use node_core::service::ServiceRequest;

use crate::CloudWatch;

node_core::permissions! { CloudWatch, |context, input|
    put_metric_data::CheckedMetricData => {
        let keys = ConditionKeys::default().with("cloudwatch:namespace", &input.namespace);
        context.authorize(&action(context), &PolicyTarget::any(), &keys)
    };
    // As on AWS, a policy cannot limit reads to some metrics.
    GetMetricDataInput, GetMetricStatisticsInput, ListMetricsInput => {
        context.authorize(&action(context), &PolicyTarget::any(), &ConditionKeys::default())
    };
}

/// The operation's action. Its prefix differs from the signing name, which is `monitoring`.
pub(crate) fn action(request: &ServiceRequest<'_>) -> String {
    format!("cloudwatch:{}", request.call.operation.0.name)
}
