//! Descriptions of services and operations for the protocol layer. The service table is passed in,
//! so nothing here names a service.

use std::fmt::Debug;

use http::Method;

use super::codec::Codec;
use super::members::CollectionMember;
use super::route::{BoundMembers, RestRoute};
use crate::error::{self, ApiError, AuthError, ErrorSpec};

/// A service as protocols see it.
#[derive(Debug)]
pub struct ServiceSpec {
    /// The display name, such as `Amazon SQS`.
    pub title: &'static str,
    /// Its name in credential scopes, such as `sqs`.
    pub signing_name: &'static str,
    /// The part of `X-Amz-Target` before the dot, such as `AmazonSQS`. Empty if it has no targets.
    pub target_prefix: &'static str,
    /// The `Version` of its query protocol. Empty if it has none.
    pub version: &'static str,
    /// The supported protocols. The first suitable one is the default for requests that name none.
    pub protocols: &'static [Codec],
    /// The namespace of its own error shapes in the `__type` of AWS JSON 1.0.
    pub json_namespace: &'static str,
    /// Whether its JSON errors carry the query protocol's code in `x-amzn-query-error`.
    pub query_compatible: bool,
    /// The namespace of its XML replies. Empty if it has none.
    pub xml_namespace: &'static str,
    /// Whether its XML errors have an element `Detail`, which is empty.
    pub xml_errors_have_detail: bool,
    /// Lists and maps that all its operations name alike.
    pub members: &'static [CollectionMember],
    /// Members of results with another name where the query protocol answers in JSON.
    pub query_json_names: &'static [(&'static str, &'static str)],
    /// The member that a resource's own path stands for, if resources have paths.
    pub resource_member: Option<&'static str>,
    /// The routes of its REST operations. The first matching row wins.
    pub routes: &'static [RestRoute],
    /// Whether it takes bodies that are compressed with gzip, as its model says.
    pub takes_gzip: bool,
    /// Whether operations without output answer with an empty body instead of an empty object.
    pub omits_empty_output: bool,
    /// Its throttling error.
    pub throttled: fn() -> ApiError,
    /// Its error for a parameter whose value it does not accept.
    pub invalid: &'static ErrorSpec,
    /// Its error for a caller without permission, if that is not `AccessDenied`.
    pub denied: Option<&'static ErrorSpec>,
    /// Its errors for callers that are not authenticated, if they are not the common ones.
    pub auth_error: Option<fn(AuthError) -> ApiError>,
    /// How far the time of a signature may be from the server's.
    pub clock_skew_minutes: u64,
}

impl ServiceSpec {
    /// The placeholder for a service that is not in the table. It uses the errors of AWS's common
    /// framework. Rows also take their defaults from it, as `..Service::UNKNOWN`.
    pub const UNKNOWN: ServiceSpec = ServiceSpec {
        title: "",
        signing_name: "",
        target_prefix: "",
        version: "",
        protocols: &[Codec::AwsJson10, Codec::AwsJson11, Codec::Cbor, Codec::RpcCbor, Codec::Query],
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
        denied: None,
        auth_error: None,
        clock_skew_minutes: 15,
    };

    pub(super) fn supports(&self, codec: Codec) -> bool {
        self.protocols.contains(&codec)
    }

    /// The codec of a request with a target: the declared one, if the service supports it.
    pub(super) fn target_codec(&self, declared: Option<Codec>) -> Codec {
        let supported = declared.filter(|codec| self.supports(*codec));
        let own = || self.protocols.iter().copied().find(|codec| codec.has_target());
        supported.or_else(own).unwrap_or(Codec::AwsJson10)
    }

    /// The operation at a path, and the members bound to the path. The first match wins.
    pub(super) fn route(
        &self,
        method: &Method,
        path: &str,
        url_query: Option<&str>,
    ) -> Option<(&'static RestRoute, BoundMembers)> {
        let mut found = self.routes.iter();
        found.find_map(|route| Some((route, route.labels(method, path, url_query)?)))
    }
}

/// A row of a table of services. `O` is any operation of any service in the table.
#[derive(Debug)]
pub struct ServiceEntry<O: 'static> {
    /// The service.
    pub service: ServiceSpec,
    /// Looks up an operation by name.
    pub operation: fn(&str) -> Option<O>,
}

impl<O> ServiceEntry<O> {
    /// The service's operation of that name.
    pub(super) fn named(&self, name: &str) -> Option<O> {
        (self.operation)(name)
    }
}

/// An operation of any service in a table.
pub trait ServiceOperation: Copy + Debug + 'static {
    /// The protocols that calls of these operations can arrive in. A [`ApiCall`](super::ApiCall)
    /// compiles only their decoders and encoders for each input and output, which saves build time
    /// and code.
    const PROTOCOLS: &'static [Codec] = Codec::ALL;

    /// Its row.
    fn spec(self) -> &'static OperationSpec;
}

/// An operation as protocols see it.
#[derive(Debug)]
pub struct OperationSpec {
    /// Its name in the service's model.
    pub name: &'static str,
    /// Whether it targets a resource, so that it can also be sent to the resource's own path.
    pub on_resource: bool,
    /// Whether its output has members; one without has no result element in XML.
    pub has_result: bool,
    /// List and map names that are specific to this operation.
    pub members: &'static [CollectionMember],
}
