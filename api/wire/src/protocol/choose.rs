//! Which service and which codec a request is for.
//!
//! Four things name the service, and the first one that is in the table decides: the prefix of
//! `X-Amz-Target` (or the service in the path of Smithy RPC v2), the service that the request is
//! signed for, the `Version` of a form, and its `Action`. Programs sign with odd or no credentials,
//! so none of them must be there. A request that names nothing is for the first service of the
//! table.
//!
//! A call of Smithy RPC v2 says which protocol it speaks, and names service and operation in its
//! path. `X-Amz-Target` makes a request AWS JSON, or CBOR. Anything else is a form with an
//! `Action`, in the body or in the URL, at `/` or at a resource's own path. Some programs and
//! proxies set headers on all requests that fit only some: then an `Action` decides. Services of
//! REST protocols have neither: their operations are methods and paths.

use super::asked::Asked;
use super::codec::Codec;
use super::framing::Framing;
use super::service::{Entry, Service};
use crate::sigv4::Signature;

/// Answers for a service that is in no table.
static UNKNOWN: Service = Service::UNKNOWN;

/// The service, if it is in the table, and how to answer.
pub(super) fn choose<O>(
    table: &'static [Entry<O>],
    asked: &Asked<'_>,
    action: Option<&str>,
    signature: &Signature<'_>,
) -> (Option<&'static Entry<O>>, Framing) {
    let entry = find(table, asked, action, signature);
    let names_none = asked.target.is_none() && signature.service().is_none();
    let default = table.first().filter(|_| names_none);
    let service = entry.or(default).map_or(&UNKNOWN, |entry| &entry.service);
    let codec = codec(service, asked, action.is_some());
    (entry, Framing { codec, service })
}

/// The service that a request names.
fn find<O>(
    table: &'static [Entry<O>],
    asked: &Asked<'_>,
    action: Option<&str>,
    signature: &Signature<'_>,
) -> Option<&'static Entry<O>> {
    let named = |column: fn(&Service) -> &'static str, name: Option<&str>| {
        let name = name.filter(|name| !name.is_empty())?;
        table.iter().find(|entry| column(&entry.service) == name)
    };
    let by_version = || {
        let version = action.and_then(|_| asked.parameter("Version"));
        named(|service| service.version, version.as_deref())
    };
    let has_operation = |entry: &&Entry<O>| match action {
        Some(action) => entry.named(action).is_some(),
        None => entry.service.route(asked.method, asked.path).is_some(),
    };
    let prefix = asked.target.and_then(|target| target.split_once('.'));
    let prefix = prefix.or_else(|| asked.rpc()).map(|(prefix, _)| prefix);
    named(|service| service.target_prefix, prefix)
        .or_else(|| named(|service| service.signing_name, signature.service()))
        .or_else(by_version)
        .or_else(|| table.iter().find(has_operation))
}

fn codec(service: &Service, asked: &Asked<'_>, has_action: bool) -> Codec {
    let said = Codec::of_media_type(asked.media_type());
    let has_target = !has_action && (asked.target.is_some() || said.is_some());
    let has_routes = service.speaks(Codec::RestJson);
    if asked.rpc().is_some() && service.speaks(Codec::RpcCbor) {
        return Codec::RpcCbor;
    }
    if has_target {
        service.target_codec(said)
    } else if service.speaks(Codec::Query) && (has_action || !has_routes) {
        match asked.accepts_json() {
            true => Codec::QueryInJson,
            false => Codec::Query,
        }
    } else if has_routes {
        Codec::RestJson
    } else {
        service.target_codec(said)
    }
}
