//! Writes errors to the log streams of `CloudWatchLoggingOptions`, in AWS's format.
//!
//! As on AWS, the events are samples. One that cannot be written is dropped.

use std::collections::BTreeMap;
use std::time::Duration;

use api_firehose::settings::{DeliverySettings, ErrorLog};
use api_wire::foreign::excerpt;
use bytes::Bytes;
use node_core::service::{Backend, random_id};
use node_shared::logs::{self, LogAppend, ServiceLogEvent};
use parking_lot::Mutex;
use raft::command::buffer::BufferStage;
use serde_json::json;
use tokio::time::Instant;

use super::{Result, TIMEOUT, assume, interrupted};
use crate::view::DeliveryStreamView;

/// A node writes one event in this time for each stream, stage and error code. So a log group that
/// does not answer delays little.
const SAMPLE_INTERVAL: Duration = Duration::from_secs(60);

pub(super) struct ErrorLogs {
    backend: Backend,
    /// The time of the last event of each kind.
    recent: Mutex<BTreeMap<String, Instant>>,
}

impl ErrorLogs {
    pub(super) fn new(backend: &Backend) -> ErrorLogs {
        ErrorLogs { backend: backend.clone(), recent: Mutex::default() }
    }

    /// Writes an event, unless the stage has no log or a similar event is recent.
    pub(super) async fn write(
        &self,
        stream: &DeliveryStreamView,
        stage: BufferStage,
        code: &str,
        message: &str,
    ) {
        let settings = &stream.settings;
        let log = match stage {
            BufferStage::Processing | BufferStage::Delivery => &settings.log,
            BufferStage::Backup => &settings.backup.as_ref().unwrap_or(&settings.bucket).log,
            BufferStage::Errors => &settings.bucket.log,
        };
        let Some(log) = log else {
            return;
        };
        let created_ms = stream.view.record.created_ms;
        if !self
            .is_due(format!("{} {created_ms} {} {stage:?} {code}", settings.arn, settings.version))
        {
            return;
        }
        let append = self.append(stream, log, event(settings, log, code, message));
        let written = tokio::time::timeout(TIMEOUT, append).await;
        if let Err(error) = written.unwrap_or_else(|_| Err(interrupted())) {
            tracing::warn!(stream = settings.arn, %error, "cannot write to a delivery stream's log");
        }
    }

    fn is_due(&self, kind: String) -> bool {
        let mut recent = self.recent.lock();
        if recent.get(&kind).is_some_and(|last| last.elapsed() < SAMPLE_INTERVAL) {
            return false;
        }
        recent.retain(|_, last| last.elapsed() < SAMPLE_INTERVAL);
        recent.insert(kind, Instant::now());
        true
    }

    async fn append(
        &self,
        stream: &DeliveryStreamView,
        log: &ErrorLog,
        message: String,
    ) -> Result<()> {
        let backend = &self.backend;
        let key = stream.view.record.key.as_ref().ok_or_else(interrupted)?;
        let role =
            assume(&backend.access, &backend.catalog, stream, &log.role_arn, "AccessDenied")?;
        let events = [ServiceLogEvent { time_ms: backend.env.clock.now().0, message }];
        let append = LogAppend {
            sender: &role,
            account: &key.account,
            region: &key.region,
            group: &log.group,
            stream: &log.stream,
            id: Bytes::copy_from_slice(&random_id(&backend.env).0),
            events: &events,
        };
        logs::append(backend, append).await
    }
}

fn event(settings: &DeliverySettings, log: &ErrorLog, code: &str, message: &str) -> String {
    let mut event = json!({
        "deliveryStreamARN": settings.arn,
        "destination": log.destination,
        "deliveryStreamVersionId": settings.version,
        "message": excerpt(message),
        "errorCode": code,
    });
    if let Some(function) = &settings.processing.function {
        event["processor"] = function.arn.as_str().into();
    }
    event.to_string()
}
