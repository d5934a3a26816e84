//! Counters: a service that exists in tests only. It shows what a further service takes, and how it
//! looks over protocols that SQS does not speak.

use api_wire::arn::Arn;
use api_wire::error::{ApiError, ErrorSpec, missing_parameter, specs};
use api_wire::protocol::{Codec, Service, operations};
use api_wire::sigv4::Caller;

pub mod add_to_counter;
pub mod create_counter;

operations! {
    AddToCounter { on_resource: false, has_result: true, members: &[] }
    CreateCounter { on_resource: false, has_result: true, members: &[] }
}

/// How the protocols serve this service.
pub const SERVICE: Service = Service {
    title: "Test Counters",
    signing_name: "counter",
    target_prefix: "TestCounters",
    version: "2026-12-21",
    protocols: &[Codec::Cbor, Codec::Query, Codec::AwsJson10],
    xml_namespace: "http://counter.example.org/doc/2026-12-21/",
    ..Service::UNKNOWN
};

specs! {
    /// There is no such counter.
    NO_SUCH_COUNTER = ErrorSpec::sender("NoSuchCounter").status(404);
}

/// [`NO_SUCH_COUNTER`].
pub fn no_such_counter() -> ApiError {
    ApiError::new(&NO_SUCH_COUNTER, "The counter does not exist.")
}

fn name(name: Option<String>) -> Result<String, ApiError> {
    let name = name.filter(|name| !name.is_empty() && !name.contains('\0'));
    name.ok_or_else(|| missing_parameter("CounterName"))
}

fn arn<'a>(name: &'a str, caller: &'a Caller) -> Arn<'a> {
    Arn::new(SERVICE.signing_name, caller.region.as_str(), caller.account.as_str(), name)
}
