//! What protocols must know of services and their operations, as data. The table of services is
//! handed in: nothing here names one.

use std::fmt::Debug;

use http::Method;

use super::codec::Codec;
use super::members::Member;
use super::route::{BoundMembers, Route};
use crate::error::{self, ApiError, ErrorSpec};

/// A service as protocols see it.
#[derive(Debug)]
pub struct Service {
    /// What people call it, such as `Amazon SQS`.
    pub title: &'static str,
    /// Its name in credential scopes, such as `sqs`.
    pub signing_name: &'static str,
    /// What `X-Amz-Target` says before the dot, such as `AmazonSQS`. Empty if it has no targets.
    pub target_prefix: &'static str,
    /// The `Version` of its query protocol. Empty if it has none.
    pub version: &'static str,
    /// The protocols it speaks. The first one that fits answers requests that do not say which.
    pub protocols: &'static [Codec],
    /// The name space of its own error shapes in the `__type` of AWS JSON 1.0.
    pub json_namespace: &'static str,
    /// Whether its JSON errors carry the query protocol's code in `x-amzn-query-error`.
    pub query_compatible: bool,
    /// The name space of its XML replies. Empty if it has none.
    pub xml_namespace: &'static str,
    /// Whether its XML errors have an element `Detail`, which is empty.
    pub xml_errors_have_detail: bool,
    /// Lists and maps that all its operations name alike.
    pub members: &'static [Member],
    /// Members of results with another name where the query protocol answers in JSON.
    pub query_json_names: &'static [(&'static str, &'static str)],
    /// The member that a resource's own path stands for, if resources have paths.
    pub resource_member: Option<&'static str>,
    /// Where its operations are in REST protocols. The first row that fits a request counts.
    pub routes: &'static [Route],
    /// Whether it takes bodies that are compressed with gzip, as its model says.
    pub takes_gzip: bool,
    /// Whether operations without output answer with an empty body instead of an empty object.
    pub omits_empty_output: bool,
    /// What it answers when there is too much to do.
    pub throttled: fn() -> ApiError,
    /// Its error for a parameter whose value it does not accept.
    pub invalid: &'static ErrorSpec,
}

impl Service {
    /// Stands for a service that is in no table: its errors are those of AWS's common framework.
    /// It is also what rows begin with, as `..Service::UNKNOWN`.
    pub const UNKNOWN: Service = Service {
        title: "",
        signing_name: "",
        target_prefix: "",
        version: "",
        protocols: &[
            Codec::AwsJson10,
            Codec::AwsJson11,
            Codec::Cbor,
            Codec::RpcCbor,
            Codec::Query,
        ],
        json_namespace: "",
        query_compatible: false,
        xml_namespace: "",
        xml_errors_have_detail: true,
        members: &[],
        query_json_names: &[],
        resource_member: None,
        routes: &[],
        takes_gzip: false,
        omits_empty_output: false,
        throttled: error::throttling,
        invalid: &error::INVALID_PARAMETER_VALUE,
    };

    pub(super) fn speaks(&self, codec: Codec) -> bool {
        self.protocols.contains(&codec)
    }

    /// The codec of a request that names its operation by a target: what it says, if the service
    /// speaks that.
    pub(super) fn target_codec(&self, said: Option<Codec>) -> Codec {
        let spoken = said.filter(|codec| self.speaks(*codec));
        let own = || self.protocols.iter().copied().find(|codec| codec.has_target());
        spoken.or_else(own).unwrap_or(Codec::AwsJson10)
    }

    /// The operation at a path, and the members that stand in the path.
    pub(super) fn route(
        &self,
        method: &Method,
        path: &str,
    ) -> Option<(&'static Route, BoundMembers)> {
        let mut found = self.routes.iter();
        found.find_map(|route| Some((route, route.labels(method, path)?)))
    }
}

/// A row of a table of services. `O` is any operation of any service in the table.
#[derive(Debug)]
pub struct Entry<O: 'static> {
    /// The service.
    pub service: Service,
    /// Finds its operation of a name. Absent if the service is known and not served.
    pub operation: Option<fn(&str) -> Option<O>>,
}

impl<O> Entry<O> {
    /// The service's operation of that name.
    pub(super) fn named(&self, name: &str) -> Option<O> {
        self.operation?(name)
    }
}

/// An operation of any service in a table.
pub trait Operation: Copy + Debug + 'static {
    /// The protocols that calls of these operations can arrive in. A [`Call`](super::Call) compiles
    /// only their decoders and encoders for each input and output, which saves build time and code.
    const PROTOCOLS: &'static [Codec] = Codec::ALL;

    /// Its row.
    fn spec(self) -> &'static OperationSpec;
}

/// An operation as protocols see it.
#[derive(Debug)]
pub struct OperationSpec {
    /// Its name in the service's model.
    pub name: &'static str,
    /// Whether it is addressed to a resource, whose own path is an address for it as well.
    pub on_resource: bool,
    /// Whether its output has members; one without has no result element in XML.
    pub has_result: bool,
    /// Lists and maps that it alone names so.
    pub members: &'static [Member],
}
