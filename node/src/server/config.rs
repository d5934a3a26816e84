//! Builds a configuration from the given settings: applies defaults, and checks ranges and
//! consistency. Errors are reported in the order of the checks here.

use std::ops::RangeInclusive;
use std::time::Duration;

use api_wire::endpoint::Endpoint;
use node_core::access::{AccessConfig, Mode};
use node_core::admission::Marks;
use node_core::config::errors::ConfigErrors;
use node_core::config::{
    ApiTls, CHECKPOINT_BYTES, Config, HttpOptions, Limits, Origins, PARK_AFTER, Partitions,
    REPLACE_AFTER, Saturation,
};
use node_kinesis::config::{KinesisConfig, ShardScaling};
use node_sns::config::{Signatures, SnsConfig};
use node_sts::StsConfig;
use raft::groups::ScrubOptions;
use raft::peers::snapshot::SnapshotOptions;
use raft::store::BlobOptions;
use raft::types::NodeId;
use raft::wal::WalOptions;

use super::Server;
use super::addresses::Addresses;
use super::security::peer_security;
use crate::ServicesConfig;
use crate::settings::master_keys::master_keys;

/// More partitions than a queue needs on any current cluster.
const PARTITIONS_MAX: u32 = 64;
/// The minimum fits several full batches, because an entry that exceeds a segment needs a new file.
const SEGMENT_BYTES: RangeInclusive<u64> = 4 << 20..=1 << 30;
/// With less, a node could store almost nothing.
const MEMORY_BYTES_MIN: u64 = 64 << 20;
/// More connections, requests or polls than any machine has room for.
const CLIENTS_MAX: usize = 10_000_000;
const YEAR_SECONDS: u64 = 365 * 86_400;

impl Server {
    /// Merges flags and variables over the file, and the file over the defaults. `wrong` holds the
    /// errors found so far.
    ///
    /// # Errors
    /// If the file cannot be read, or settings are missing or out of range. All invalid settings
    /// are listed.
    pub fn resolve(self, mut wrong: ConfigErrors) -> anyhow::Result<(Config, ServicesConfig)> {
        let config = self.with_file()?.checked(&mut wrong);
        wrong.end()?;
        Ok(config)
    }

    fn checked(self, wrong: &mut ConfigErrors) -> (Config, ServicesConfig) {
        let node_id = match self.node_id {
            Some(number) => wrong.at_least("--node-id", number, 1),
            None => wrong.required("--node-id", None),
        };
        let data_dir = wrong.required("--data-dir", self.data_dir.clone());
        let addresses = Addresses::of(&self, wrong);
        let peer_security = peer_security(&self, wrong);
        let partitions = partitions(&self, wrong);
        let replace_after = replace_after(&self, wrong);
        let park_after = park_after(&self, wrong);
        let timing = crate::dev::flags::timing(
            self.heartbeat_ms,
            self.election_min_ms,
            self.election_max_ms,
            wrong,
        );
        let (disk_high_percent, disk_low_percent) = disk_percents(&self, wrong);
        let public_url = public_url(&self, wrong);
        let api_tls = api_tls(&self, wrong);
        let services = services(&self, wrong);
        let config = Config {
            node_id: NodeId(node_id),
            renumber: self.renumber.unwrap_or(false),
            data_dir,
            master_keys: master_keys(self.master_key_file.as_deref(), wrong),
            listen: addresses.listen,
            peer_listen: addresses.peer_listen,
            admin_listen: addresses.admin_listen,
            advertise: addresses.advertise,
            seeds: addresses.seeds,
            bootstrap_expect: addresses.bootstrap_expect,
            partitions,
            replace_after,
            await_restore: self.await_restore.unwrap_or(false),
            keeps_journal: true,
            park_after,
            timing,
            wal: wal(&self, wrong),
            blobs: BlobOptions::default(),
            checkpoint_bytes: checkpoint_bytes(&self, wrong),
            snapshots: snapshots(&self),
            scrub: scrub(&self, wrong),
            marks: Marks {
                disk_high_percent,
                disk_low_percent,
                video_disk_bytes: self.video_disk_bytes,
                memory_limit_bytes: self
                    .memory_limit_bytes
                    .map(|bytes| wrong.at_least("--memory-limit-bytes", bytes, MEMORY_BYTES_MIN)),
            },
            limits: limits(&self, wrong),
            access: access(&self, wrong),
            http: HttpOptions {
                public_url,
                trusts_forwarded: self.trust_forwarded.unwrap_or(false),
                origins: self.cors_origins.map_or(Origins::All, Origins::from),
                tls: api_tls,
            },
            peer_security,
            zone: self.zone.unwrap_or_default(),
            zone_from_kubernetes_node: self
                .zone_from_kubernetes_node
                .filter(|node| !node.is_empty()),
        };
        (config, services)
    }
}

fn services(given: &Server, wrong: &mut ConfigErrors) -> ServicesConfig {
    let sns = sns(given, wrong);
    ServicesConfig {
        video: video(given, wrong),
        admin: node_admin::AdminConfig::default(),
        scaling: given.scaling.checked(wrong),
        cloudwatch: given.cloudwatch.resolve(),
        logs: given.cloudwatch.logs(),
        firehose: given.firehose.resolve(&sns),
        lambda: given.lambda.resolve(&sns),
        analytics: Default::default(),
        sns,
        sqs: node_sqs::SqsConfig::default(),
        kinesis: kinesis(given, wrong),
        sts: sts(given, wrong),
        s3: node_s3::S3Config { tier: given.tier.checked(wrong), ..given.s3.checked(wrong) },
    }
}

fn video(given: &Server, wrong: &mut ConfigErrors) -> node_video::VideoConfig {
    let ffmpeg = given.ffmpeg.as_deref().and_then(crate::settings::ffmpeg::find);
    if let (Some(name), None) = (&given.ffmpeg, &ffmpeg) {
        wrong.add(format!("--ffmpeg: {} is not an executable file", name.display()));
    }
    node_video::VideoConfig { ffmpeg }
}

fn access(given: &Server, wrong: &mut ConfigErrors) -> AccessConfig {
    given.access.open(Mode::Enforce).unwrap_or_else(|error| {
        wrong.ensure(false, || format!("{error:#}"));
        AccessConfig::default()
    })
}

fn partitions(given: &Server, wrong: &mut ConfigErrors) -> Partitions {
    let replicas = wrong.within("--replicas", given.replicas.unwrap_or(3), 1..=9);
    let mut within = |flag, partitions| wrong.within(flag, partitions, 1..=PARTITIONS_MAX);
    Partitions {
        replicas,
        standard: within("--partitions", given.partitions.unwrap_or(1)),
        max: given.partitions_max.map(|max| within("--partitions-max", max)),
        fifo: given.fifo_partitions.map(|fifo| within("--fifo-partitions", fifo)),
        saturation: saturation(given, wrong),
    }
}

fn saturation(given: &Server, wrong: &mut ConfigErrors) -> Saturation {
    let usual = Saturation::default();
    let seconds = given.grow_after_seconds.unwrap_or(usual.span.as_secs());
    let percent = given.grow_at_percent.unwrap_or(usual.percent);
    Saturation {
        span: Duration::from_secs(wrong.within("--grow-after-seconds", seconds, 1..=86_400)),
        percent: wrong.within("--grow-at-percent", percent, 1..=100),
        ..usual
    }
}

fn sns(given: &Server, wrong: &mut ConfigErrors) -> SnsConfig {
    SnsConfig {
        private_endpoints: given.private_endpoints.unwrap_or(false),
        signatures: Signatures {
            unsigned_for_queues: given.unsigned_queue_notifications.unwrap_or(false),
            cryptography: None,
        },
        gateways: given.gateways.clone().checked(wrong),
    }
}

fn sts(given: &Server, wrong: &mut ConfigErrors) -> StsConfig {
    StsConfig {
        private_endpoints: given.private_endpoints.unwrap_or(false),
        private_issuer: given.oidc.checked(wrong),
    }
}

fn kinesis(given: &Server, wrong: &mut ConfigErrors) -> KinesisConfig {
    KinesisConfig {
        limits_shards: !given.unlimited_shards.unwrap_or(false),
        shard_scaling: shard_scaling(given, wrong),
    }
}

fn shard_scaling(given: &Server, wrong: &mut ConfigErrors) -> ShardScaling {
    let usual = ShardScaling::default();
    let split = given.split_after_seconds.unwrap_or(usual.split_after.as_secs());
    let merge = given.merge_after_seconds.unwrap_or(usual.merge_after.as_secs());
    ShardScaling {
        split_after: Duration::from_secs(wrong.within("--split-after-seconds", split, 1..=86_400)),
        merge_after: Duration::from_secs(wrong.within("--merge-after-seconds", merge, 1..=86_400)),
    }
}

fn park_after(given: &Server, wrong: &mut ConfigErrors) -> Duration {
    let seconds = given.park_after_seconds.unwrap_or(PARK_AFTER.as_secs());
    Duration::from_secs(wrong.within("--park-after-seconds", seconds, 1..=YEAR_SECONDS))
}

fn replace_after(given: &Server, wrong: &mut ConfigErrors) -> Duration {
    let seconds = given.replace_after_seconds.unwrap_or(REPLACE_AFTER.as_secs());
    Duration::from_secs(wrong.within("--replace-after-seconds", seconds, 1..=YEAR_SECONDS))
}

/// The disk watermarks. Sends are rejected above the first, and accepted again below the second.
fn disk_percents(given: &Server, wrong: &mut ConfigErrors) -> (u64, u64) {
    let high = given.disk_high_percent.unwrap_or(Marks::default().disk_high_percent);
    let low = given.disk_low_percent.unwrap_or(high.saturating_sub(5));
    wrong.within("--disk-high-percent", high, 10..=98);
    wrong.ensure(low < high, || {
        "--disk-low-percent must be less than --disk-high-percent".to_owned()
    });
    (high, low)
}

fn public_url(given: &Server, wrong: &mut ConfigErrors) -> Option<Endpoint> {
    let url = given.public_url.as_ref().filter(|url| !url.is_empty())?;
    let parsed = Endpoint::parse(url);
    wrong.ensure(parsed.is_some(), || {
        format!("--public-url must be a URL such as https://queues.example.com, not {url}")
    });
    parsed
}

fn api_tls(given: &Server, wrong: &mut ConfigErrors) -> ApiTls {
    let dir = given.api_tls_dir.clone();
    // An empty string in an environment variable means unset.
    let dir = dir.filter(|dir| !dir.as_os_str().is_empty());
    let required = given.api_tls_required.unwrap_or(false);
    wrong.ensure(!required || dir.is_some(), || {
        "--api-tls-required needs --api-tls-dir: clients cannot verify a self-signed certificate"
            .to_owned()
    });
    ApiTls { dir, required, server: None }
}

fn wal(given: &Server, wrong: &mut ConfigErrors) -> WalOptions {
    let usual = WalOptions::default();
    let bytes = given.segment_bytes.unwrap_or(usual.segment_bytes);
    WalOptions { segment_bytes: wrong.within("--segment-bytes", bytes, SEGMENT_BYTES), ..usual }
}

fn checkpoint_bytes(given: &Server, wrong: &mut ConfigErrors) -> u64 {
    let bytes = given.checkpoint_bytes.unwrap_or(CHECKPOINT_BYTES);
    wrong.at_least("--checkpoint-bytes", bytes, 4096)
}

fn snapshots(given: &Server) -> SnapshotOptions {
    let usual = SnapshotOptions::default();
    SnapshotOptions {
        bytes_per_second: given.snapshot_bytes_per_second.unwrap_or(usual.bytes_per_second),
        ..usual
    }
}

fn scrub(given: &Server, wrong: &mut ConfigErrors) -> ScrubOptions {
    let usual = ScrubOptions::default();
    let pause = given.scrub_pause_seconds.unwrap_or(usual.pause.as_secs());
    ScrubOptions {
        bytes_per_second: given.scrub_bytes_per_second.unwrap_or(usual.bytes_per_second),
        pause: Duration::from_secs(wrong.at_least("--scrub-pause-seconds", pause, 1)),
    }
}

fn limits(given: &Server, wrong: &mut ConfigErrors) -> Limits {
    let usual = Limits::default();
    let mut within = |flag, given: Option<usize>, usual| {
        wrong.within(flag, given.unwrap_or(usual), 1..=CLIENTS_MAX)
    };
    Limits {
        connections: within("--max-connections", given.max_connections, usual.connections),
        requests: within("--max-requests", given.max_requests, usual.requests),
        polls: within("--max-polls", given.max_polls, usual.polls),
        queues_in_metrics: match given.queues_in_metrics {
            Some(0) => usize::MAX,
            given => given.unwrap_or(usual.queues_in_metrics),
        },
        service_metrics: given.service_metrics.unwrap_or(true),
        quotas: given.quotas.resolve(),
        ..usual
    }
}
