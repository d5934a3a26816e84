//! Changes of a stream's settings.

use api_kinesis::{
    Done, EncryptionType, ShardLevelMetric, StreamMode, StreamRef, StreamSettings,
    disable_enhanced_monitoring, enable_enhanced_monitoring, errors, start_stream_encryption,
    stop_stream_encryption, update_max_record_size, update_stream_mode,
    update_stream_record_distribution_strategy, update_stream_warm_throughput,
};
use raft::types::Millis;

use super::change::{Change, change_stream};
use super::{Result, check_active, current_stream};
use crate::ops::Context;
use crate::view::{StreamView, StreamViewExt};

/// How often a stream's mode can be changed within a day.
const MODE_CHANGES_MAX: usize = 2;
const DAY: Millis = Millis(24 * 60 * 60 * 1000);

/// Changes settings of an active stream.
pub(super) async fn change_settings(
    context: &Context<'_>,
    stream: &StreamRef,
    change: impl Fn(&mut StreamSettings) -> Result<()>,
) -> Result<Done> {
    let work_out = |view: &StreamView, _| {
        check_active(view, stream)?;
        let mut settings = view.settings.clone();
        change(&mut settings)?;
        Ok(Change {
            content: None,
            settings: Some(settings),
        })
    };
    change_stream(context, stream, work_out).await.map(|_| Done {})
}

pub(super) async fn max_record_size(
    context: &Context<'_>,
    input: update_max_record_size::Input,
) -> Result<Done> {
    let change = |settings: &mut StreamSettings| {
        settings.max_record_size_kib = input.max_record_size_kib;
        Ok(())
    };
    change_settings(context, &input.stream, change).await
}

pub(super) async fn mode(context: &Context<'_>, input: update_stream_mode::Input) -> Result<Done> {
    let stream = &input.stream;
    let work_out = |view: &StreamView, now: Millis| {
        check_active(view, stream)?;
        let mut settings = view.settings.clone();
        settings.warm_throughput_mibps = input.warm_throughput_mibps;
        if settings.mode == input.mode {
            return Ok(Change {
                content: None,
                settings: input.warm_throughput_mibps.map(|_| settings),
            });
        }
        input.check_existing(settings.record_distribution_strategy)?;
        settings.mode = input.mode;
        let mut content = view.content().clone();
        content.mode_changed_ms.retain(|at| Millis(*at).after(DAY) > now);
        if content.mode_changed_ms.len() >= MODE_CHANGES_MAX {
            return Err(errors::mode_changed_too_often(stream, MODE_CHANGES_MAX));
        }
        content.mode_changed_ms.push(now.0);
        Ok(Change {
            content: Some(content),
            settings: Some(settings),
        })
    };
    change_stream(context, stream, work_out).await.map(|_| Done {})
}

pub(super) async fn warm_throughput(
    context: &Context<'_>,
    input: update_stream_warm_throughput::Input,
) -> Result<update_stream_warm_throughput::Output> {
    let change = |settings: &mut StreamSettings| {
        if settings.mode == StreamMode::Provisioned {
            return Err(errors::stream_is_provisioned(&input.stream));
        }
        settings.warm_throughput_mibps = Some(input.mibps);
        Ok(())
    };
    change_settings(context, &input.stream, change).await?;
    Ok(input.into())
}

pub(super) async fn encrypt(
    context: &Context<'_>,
    input: start_stream_encryption::Input,
) -> Result<Done> {
    let change = |settings: &mut StreamSettings| {
        settings.encryption_type = EncryptionType::Kms;
        settings.key_id = Some(input.key_id.clone());
        Ok(())
    };
    change_settings(context, &input.stream, change).await
}

pub(super) async fn do_not_encrypt(
    context: &Context<'_>,
    input: stop_stream_encryption::Input,
) -> Result<Done> {
    let change = |settings: &mut StreamSettings| {
        settings.encryption_type = EncryptionType::None;
        settings.key_id = None;
        Ok(())
    };
    change_settings(context, &input.stream, change).await
}

pub(super) async fn monitor_more(
    context: &Context<'_>,
    input: enable_enhanced_monitoring::Input,
) -> Result<enable_enhanced_monitoring::Output> {
    let current = current_stream(context, &input.stream).await?;
    let current = current.settings.shard_level_metrics.clone();
    let desired = input.desired(&current);
    monitor(context, &input.stream, &desired).await?;
    Ok(enable_enhanced_monitoring::Output::new(
        input.stream,
        current,
        desired,
    ))
}

pub(super) async fn monitor_less(
    context: &Context<'_>,
    input: disable_enhanced_monitoring::Input,
) -> Result<disable_enhanced_monitoring::Output> {
    let current = current_stream(context, &input.stream).await?;
    let current = current.settings.shard_level_metrics.clone();
    let desired = input.desired(&current);
    monitor(context, &input.stream, &desired).await?;
    Ok(disable_enhanced_monitoring::Output::new(
        input.stream,
        current,
        desired,
    ))
}

async fn monitor(
    context: &Context<'_>,
    stream: &StreamRef,
    metrics: &std::collections::BTreeSet<ShardLevelMetric>,
) -> Result<Done> {
    let change = |settings: &mut StreamSettings| {
        settings.shard_level_metrics.clone_from(metrics);
        Ok(())
    };
    change_settings(context, stream, change).await
}

pub(super) async fn distribution(
    context: &Context<'_>,
    input: update_stream_record_distribution_strategy::Input,
) -> Result<Done> {
    let change = |settings: &mut StreamSettings| {
        if settings.mode == StreamMode::Provisioned {
            return Err(errors::stream_is_provisioned(&input.stream));
        }
        settings.record_distribution_strategy = input.strategy;
        Ok(())
    };
    change_settings(context, &input.stream, change).await
}
