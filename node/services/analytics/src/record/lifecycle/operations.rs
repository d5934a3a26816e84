//! The history of an application's operations.

use api_analytics::OperationStatus;
use serde::{Deserialize, Serialize};

use super::ApplicationLifecycle;

pub(super) const OPERATIONS_MAX: usize = 50;
/// The limit of AWS's `ErrorString`.
const ERROR_BYTES_MAX: usize = 512;
pub(super) const SYSTEM_ROLLBACK: &str = "SystemRollbackApplication";

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct ApplicationOperation {
    pub(crate) number: u64,
    pub(crate) name: String,
    /// The version that it created.
    pub(crate) version: Option<u64>,
    pub(crate) started_ms: u64,
    pub(crate) ended_ms: Option<u64>,
    pub(crate) error: Option<String>,
    is_cancelled: bool,
}

impl ApplicationOperation {
    pub(crate) fn id(&self) -> String {
        format!("{:011x}{:x}", self.started_ms, self.number)
    }

    pub(crate) fn status(&self) -> OperationStatus {
        match (self.ended_ms, &self.error) {
            (None, _) => OperationStatus::InProgress,
            (_, Some(_)) => OperationStatus::Failed,
            _ if self.is_cancelled => OperationStatus::Cancelled,
            _ => OperationStatus::Successful,
        }
    }
}

impl ApplicationLifecycle {
    pub(crate) fn last_operation_id(&self) -> Option<String> {
        self.operations.last().map(ApplicationOperation::id)
    }

    /// The automatic rollback that followed a failed operation.
    pub(crate) fn rollback_of(
        &self,
        failed: &ApplicationOperation,
    ) -> Option<&ApplicationOperation> {
        let next = self.operations.iter().find(|next| next.number > failed.number);
        next.filter(|next| next.name == SYSTEM_ROLLBACK)
    }

    /// Why the last operation failed. A successful automatic rollback does not hide its cause.
    pub(crate) fn last_error(&self) -> Option<String> {
        let counts =
            |last: &&ApplicationOperation| last.error.is_some() || last.name != SYSTEM_ROLLBACK;
        self.operations.iter().rfind(counts)?.error.clone()
    }

    /// Begins an operation, and cancels the one in progress.
    pub(super) fn begin(&mut self, name: &str, version: Option<u64>, now_ms: u64) {
        if let Some(operation) = self.end(None, now_ms) {
            operation.is_cancelled = true;
        }
        if self.operations.len() >= OPERATIONS_MAX {
            self.operations.remove(0);
        }
        self.counter += 1;
        self.operations.push(ApplicationOperation {
            number: self.counter,
            name: name.to_owned(),
            version,
            started_ms: now_ms,
            ended_ms: None,
            error: None,
            is_cancelled: false,
        });
    }

    /// Ends the operation in progress, if there is one.
    pub(super) fn end(
        &mut self,
        error: Option<&str>,
        now_ms: u64,
    ) -> Option<&mut ApplicationOperation> {
        let operation = self.operations.last_mut().filter(|last| last.ended_ms.is_none())?;
        operation.ended_ms = Some(now_ms.max(operation.started_ms));
        operation.error = error.map(shorten);
        Some(operation)
    }
}

/// The beginning of a runner's error message.
pub(crate) fn shorten(error: &str) -> String {
    let end = (0..=ERROR_BYTES_MAX).rfind(|end| error.is_char_boundary(*end));
    error[..end.unwrap_or(0)].to_owned()
}
