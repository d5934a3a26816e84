//! Records management calls in the journal: those that change a resource or its settings.

use api_wire::error::ErrorSpec;
use api_wire::protocol::Body;
use http::Response;
use node_journal::{Journal, Kind};

use super::{Call, Service};

/// AWS names every operation that only reads with one of these verbs.
const READ_VERBS: [&str; 4] = ["Get", "List", "Describe", "Check"];

/// A management call in progress. It is recorded when it is dropped, because a call can take
/// effect even if its client disconnects. It holds nothing of the input except the resource.
pub(crate) struct ManagementCall {
    journal: Journal,
    operation: &'static str,
    account: String,
    access_key: Option<String>,
    request_id: String,
    /// The ARN. Empty if the input is invalid or names no resource.
    pub(super) resource: String,
    outcome: &'static str,
}

impl ManagementCall {
    /// Returns `None` for data-plane calls and reads.
    pub(crate) fn begin(
        journal: &Journal,
        service: &dyn Service,
        call: &Call,
        request_id: &str,
    ) -> Option<Box<ManagementCall>> {
        let operation = call.operation.0.name;
        let is_read = || READ_VERBS.iter().any(|verb| operation.starts_with(verb));
        if service.data_operations().contains(&operation) || is_read() {
            return None;
        }
        Some(Box::new(ManagementCall {
            journal: journal.clone(),
            operation,
            account: call.caller.account.as_str().to_owned(),
            access_key: call.caller.access_key.clone(),
            request_id: request_id.to_owned(),
            resource: String::new(),
            outcome: "interrupted",
        }))
    }

    /// Takes the outcome from the response: `ok`, or the error's name in AWS's model.
    pub(crate) fn finish(&mut self, response: &Response<Body>) {
        let error = response.extensions().get::<&'static ErrorSpec>();
        self.outcome = error.map_or("ok", |error| error.shape);
    }
}

impl Drop for ManagementCall {
    fn drop(&mut self) {
        self.journal.record(Kind::Api, |event| {
            event
                .of(self.operation, &self.resource)
                .with("account", &self.account)
                .with("access_key_id", self.access_key.as_deref().unwrap_or("none"))
                .with("outcome", self.outcome)
                .with("request_id", &self.request_id)
        });
    }
}
