//! Amazon CloudWatch, as far as the Kinesis libraries call it: they put metrics. These are checked
//! and counted. Nobody can read them yet.

use api_wire::protocol::{Codec, Member, Service, operations};
use serde::Serialize;

pub mod errors;
pub mod put_metric_data;

operations! {
    PutMetricData { on_resource: false, has_result: false, members: &[] }
}

/// How the protocols serve this service.
pub const SERVICE: Service = Service {
    title: "Amazon CloudWatch",
    signing_name: "monitoring",
    target_prefix: "GraniteServiceVersion20100801",
    version: "2010-08-01",
    protocols: &[Codec::AwsJson10, Codec::RpcCbor, Codec::Query],
    json_namespace: "com.amazonaws.cloudwatch",
    query_compatible: true,
    xml_namespace: "http://monitoring.amazonaws.com/doc/2010-08-01/",
    members: MEMBERS,
    takes_gzip: true,
    ..Service::UNKNOWN
};

const MEMBERS: &[Member] = &[
    Member::wrapped_list("Counts"),
    Member::wrapped_list("Dimensions"),
    Member::wrapped_list("EntityMetricData"),
    Member::wrapped_list("MetricData"),
    Member::wrapped_list("Values"),
];

/// The output of operations that return nothing.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Done {}
