//! Records management calls in the audit trail: those that change a resource or its settings.
//!
//! Every operation counts as one unless it is a read or its service lists it as a data-plane
//! operation. So a new operation is audited without any code of its own.

use std::fmt::Display;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};

use api_wire::error::ErrorSpec;
use api_wire::protocol::Body;
use http::Response;

use super::{ServiceApiCall, ServiceRequest};
use crate::access::audit::AuditEvent;
use crate::access::{AccessControl, Requester};

/// An operation that starts with one of these verbs only reads.
const READ_VERBS: [&str; 5] = ["Get", "List", "Describe", "Check", "Simulate"];

/// A management call in progress. It is recorded when it is dropped, because a call can take
/// effect even if its client disconnects. It holds nothing of the input except the resource.
pub(crate) struct ManagementCall {
    access: Arc<AccessControl>,
    service: &'static str,
    operation: &'static str,
    requester: Requester,
    access_key_id: Option<String>,
    request_id: String,
    /// The resource's ARN. Unset if the input is invalid.
    resource: OnceLock<String>,
    is_denied: AtomicBool,
    /// The error's name in AWS's model.
    error: Option<&'static str>,
}

impl ManagementCall {
    /// Returns `None` for data-plane calls and reads.
    pub(crate) fn begin(request: &ServiceRequest<'_>) -> Option<Box<ManagementCall>> {
        let operation = request.call.operation.0.name;
        // `Get…Token` issues credentials, so it is not a read.
        let is_read = || {
            READ_VERBS.iter().any(|verb| operation.starts_with(verb))
                && !operation.ends_with("Token")
        };
        if request.target_service.data_operations().contains(&operation) || is_read() {
            return None;
        }
        Some(Box::new(ManagementCall {
            access: request.backend.access.clone(),
            service: request.call.framing.service.signing_name,
            operation,
            requester: request.requester.clone(),
            access_key_id: request.call.caller.access_key.clone(),
            request_id: request.request_id.to_owned(),
            resource: OnceLock::new(),
            is_denied: AtomicBool::new(false),
            error: Some("interrupted"),
        }))
    }

    /// Sets the resource. Only the first call counts.
    pub(super) fn name_resource(&self, arn: &dyn Display) {
        self.resource.get_or_init(|| arn.to_string());
    }

    /// Notes that the audit trail already has this call as a denial.
    pub(super) fn note_denial(&self) {
        self.is_denied.store(true, Ordering::Relaxed);
    }
}

impl ServiceRequest<'_> {
    /// Stores the call's outcome for its audit record.
    pub fn finish(&mut self, response: &Response<Body>) {
        if let Some(call) = &mut self.management {
            let error = response.extensions().get::<&'static ErrorSpec>();
            call.error = error.map(|error| error.shape);
        }
    }
}

impl Drop for ManagementCall {
    fn drop(&mut self) {
        // A denial has been recorded already. A failed unsigned call is skipped, so that callers
        // without a token cannot use up the rate limit of those with one.
        if self.error.is_some() && (*self.is_denied.get_mut() || self.requester.account().is_none())
        {
            return;
        }
        let event = AuditEvent {
            service: self.service,
            operation: self.operation,
            requester: &self.requester,
            access_key_id: self.access_key_id.as_deref(),
            request_id: Some(&self.request_id),
            resource: self.resource.get().map_or("", String::as_str),
        };
        self.access.trail.record_call(&event, self.error);
    }
}

/// Describes a call for the audit trail.
pub(super) fn audit_event<'a>(
    call: &'a ServiceApiCall,
    requester: &'a Requester,
    request_id: &'a str,
    resource: &'a str,
) -> AuditEvent<'a> {
    AuditEvent {
        service: call.framing.service.signing_name,
        operation: call.operation.0.name,
        requester,
        access_key_id: call.caller.access_key.as_deref(),
        request_id: Some(request_id),
        resource,
    }
}
