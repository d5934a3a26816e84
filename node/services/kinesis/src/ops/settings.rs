//! Changes a stream's settings.

use api_kinesis::{
    DisableEnhancedMonitoringInput, DisableEnhancedMonitoringOutput, EmptyOutput,
    EnableEnhancedMonitoringInput, EnableEnhancedMonitoringOutput, EncryptionType, OnStream,
    ShardLevelMetric, StartStreamEncryptionInput, StopStreamEncryptionInput, StreamMode, StreamRef,
    StreamSettings, UpdateMaxRecordSizeInput, UpdateStreamModeInput,
    UpdateStreamRecordDistributionStrategyInput, UpdateStreamWarmThroughputInput,
    UpdateStreamWarmThroughputOutput, errors,
};
use node_streams::{StreamView, StreamViewExt, encryption, stream_key};
use raft::types::Millis;

use super::change::{StreamChange, change_stream};
use super::encryption::data_key;
use super::{Result, check_active, current_stream};
use crate::ops::Context;

/// Maximum number of mode changes per stream and day.
const MODE_CHANGES_MAX: usize = 2;
const DAY: Millis = Millis(24 * 60 * 60 * 1000);

/// Changes settings of an active stream.
pub(super) async fn change_settings(
    context: &Context<'_>,
    stream: &StreamRef,
    change: impl Fn(&mut StreamSettings) -> Result<()> + Sync,
) -> Result<EmptyOutput> {
    let work_out = |view: &StreamView, _| {
        check_active(view, stream)?;
        let mut settings = view.settings.clone();
        change(&mut settings)?;
        Ok(StreamChange { content: None, settings: Some(settings) })
    };
    change_stream(context, stream, work_out).await.map(|_| EmptyOutput {})
}

pub(super) async fn update_max_record_size(
    context: &Context<'_>,
    input: OnStream<UpdateMaxRecordSizeInput>,
) -> Result<EmptyOutput> {
    let change = |settings: &mut StreamSettings| {
        settings.max_record_size_kib = input.request.max_record_size_in_ki_b;
        Ok(())
    };
    change_settings(context, &input.stream, change).await
}

pub(super) async fn update_stream_mode(
    context: &Context<'_>,
    input: OnStream<UpdateStreamModeInput>,
) -> Result<EmptyOutput> {
    let OnStream { stream, request } = &input;
    let mode = request.stream_mode_details.stream_mode;
    let work_out = |view: &StreamView, now: Millis| {
        check_active(view, stream)?;
        let mut settings = view.settings.clone();
        settings.warm_throughput_mibps = request.warm_throughput_mi_bps;
        if settings.mode == mode {
            return Ok(StreamChange {
                content: None,
                settings: request.warm_throughput_mi_bps.map(|_| settings),
            });
        }
        request.check_existing(settings.record_distribution_strategy)?;
        settings.mode = mode;
        let mut content = view.content().clone();
        content.mode_changed_ms.retain(|at| Millis(*at).after(DAY) > now);
        if content.mode_changed_ms.len() >= MODE_CHANGES_MAX {
            return Err(errors::mode_changed_too_often(stream, MODE_CHANGES_MAX));
        }
        content.mode_changed_ms.push(now.0);
        Ok(StreamChange { content: Some(content), settings: Some(settings) })
    };
    change_stream(context, stream, work_out).await.map(|_| EmptyOutput {})
}

pub(super) async fn update_stream_warm_throughput(
    context: &Context<'_>,
    input: OnStream<UpdateStreamWarmThroughputInput>,
) -> Result<UpdateStreamWarmThroughputOutput> {
    let change = |settings: &mut StreamSettings| {
        if settings.mode == StreamMode::Provisioned {
            return Err(errors::stream_is_provisioned(&input.stream));
        }
        settings.warm_throughput_mibps = Some(input.request.warm_throughput_mi_bps);
        Ok(())
    };
    change_settings(context, &input.stream, change).await?;
    Ok(input.into())
}

pub(super) async fn start_stream_encryption(
    context: &Context<'_>,
    input: OnStream<StartStreamEncryptionInput>,
) -> Result<EmptyOutput> {
    current_stream(context, &input.stream).await?;
    // An unusable key would stop all producers.
    let wanted = encryption(&stream_key(&input.stream), &input.request.key_id);
    data_key(context, Some(&wanted)).await?;
    let change = |settings: &mut StreamSettings| {
        settings.encryption_type = EncryptionType::Kms;
        settings.key_id = Some(input.request.key_id.clone());
        Ok(())
    };
    change_settings(context, &input.stream, change).await
}

pub(super) async fn stop_stream_encryption(
    context: &Context<'_>,
    input: OnStream<StopStreamEncryptionInput>,
) -> Result<EmptyOutput> {
    let change = |settings: &mut StreamSettings| {
        settings.encryption_type = EncryptionType::None;
        settings.key_id = None;
        Ok(())
    };
    change_settings(context, &input.stream, change).await
}

pub(super) async fn enable_enhanced_monitoring(
    context: &Context<'_>,
    input: OnStream<EnableEnhancedMonitoringInput>,
) -> Result<EnableEnhancedMonitoringOutput> {
    let current = current_stream(context, &input.stream).await?;
    let current = current.settings.shard_level_metrics.clone();
    let desired = input.request.desired(&current);
    monitor(context, &input.stream, &desired).await?;
    Ok(EnableEnhancedMonitoringOutput::new(input.stream, current, desired))
}

pub(super) async fn disable_enhanced_monitoring(
    context: &Context<'_>,
    input: OnStream<DisableEnhancedMonitoringInput>,
) -> Result<DisableEnhancedMonitoringOutput> {
    let current = current_stream(context, &input.stream).await?;
    let current = current.settings.shard_level_metrics.clone();
    let desired = input.request.desired(&current);
    monitor(context, &input.stream, &desired).await?;
    Ok(DisableEnhancedMonitoringOutput::new(input.stream, current, desired))
}

async fn monitor(
    context: &Context<'_>,
    stream: &StreamRef,
    metrics: &std::collections::BTreeSet<ShardLevelMetric>,
) -> Result<EmptyOutput> {
    let change = |settings: &mut StreamSettings| {
        settings.shard_level_metrics.clone_from(metrics);
        Ok(())
    };
    change_settings(context, stream, change).await
}

pub(super) async fn update_stream_record_distribution_strategy(
    context: &Context<'_>,
    input: OnStream<UpdateStreamRecordDistributionStrategyInput>,
) -> Result<EmptyOutput> {
    let change = |settings: &mut StreamSettings| {
        if settings.mode == StreamMode::Provisioned {
            return Err(errors::stream_is_provisioned(&input.stream));
        }
        settings.record_distribution_strategy = input.request.record_distribution_strategy;
        Ok(())
    };
    change_settings(context, &input.stream, change).await
}
