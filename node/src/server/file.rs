//! The configuration file. Flags and environment variables take precedence over it.

use std::path::Path;

use anyhow::Context;

use super::Server;

impl Server {
    /// Fills unset settings from the configuration file, if there is one.
    pub(super) fn with_file(self) -> anyhow::Result<Server> {
        let file = match &self.config {
            Some(path) => read(path)?,
            None => Server::default(),
        };
        Ok(self.or(file))
    }

    /// Fills unset settings from `file`.
    fn or(self, file: Server) -> Server {
        macro_rules! each {
            ($($setting:ident)*) => {
                Server { $($setting: self.$setting.or(file.$setting),)* }
            };
        }
        each! {
            config node_id renumber data_dir listen peer_listen admin_listen advertise await_restore
            peer_tls_dir insecure_peers open_metrics queues_in_metrics service_metrics seeds
            bootstrap_expect join zone zone_from_kubernetes_node replicas replace_after_seconds
            park_after_seconds master_key_file video_disk_bytes
            partitions partitions_max grow_after_seconds grow_at_percent fifo_partitions
            heartbeat_ms election_min_ms election_max_ms checkpoint_bytes segment_bytes
            scrub_bytes_per_second scrub_pause_seconds
            snapshot_bytes_per_second disk_high_percent disk_low_percent memory_limit_bytes
            max_connections max_requests level_max max_polls api_tls_dir api_tls_required
            public_url trust_forwarded cors_origins unsigned_queue_notifications
            private_endpoints unlimited_shards split_after_seconds merge_after_seconds gateways
            quotas access cloudwatch firehose lambda oidc s3 tier scaling ffmpeg
        }
    }
}

fn read(path: &Path) -> anyhow::Result<Server> {
    let text =
        std::fs::read_to_string(path).with_context(|| format!("cannot read {}", path.display()))?;
    toml::from_str(&text)
        .with_context(|| format!("{} is not a valid configuration", path.display()))
}
