# Tests for alerts.yaml, run by `promtool test rules`. Each gives input series and the alerts expected at given times.
rule_files:
  - alerts.yaml
evaluation_interval: 30s

tests:
  - name: a node that is not ready for two minutes, and one that is only for a moment
    interval: 30s
    input_series:
      - series: millrace_ready{instance="one"}
        values: 1 1 0x20
      - series: millrace_ready{instance="two"}
        values: 1 0 1x20
    alert_rule_test:
      - eval_time: 2m30s
        alertname: MillraceNodeNotReady
        exp_alerts: []
      - eval_time: 4m
        alertname: MillraceNodeNotReady
        exp_alerts:
          - exp_labels: { severity: critical, instance: one }
            exp_annotations:
              summary: one is not ready for clients
              description: The node is running, but it has not caught up with the catalog or has lost contact with the catalog's leader.
              runbook: The node's log says what it is waiting for. If it cannot reach its peers, check the network (port 4567) and its seeds. Otherwise wait for it to catch up.

  - name: a node that founded a cluster of its own
    interval: 30s
    input_series:
      - series: millrace_seeds_of_other_clusters{instance="one"}
        values: 0x10
      - series: millrace_seeds_of_other_clusters{instance="four"}
        values: 0 0 3x8
    alert_rule_test:
      - eval_time: 1m30s
        alertname: MillraceTwoClusters
        exp_alerts: []
      - eval_time: 3m
        alertname: MillraceTwoClusters
        exp_alerts:
          - exp_labels: { severity: critical, instance: four }
            exp_annotations:
              summary: four and 3 of its seeds belong to different clusters
              description: Two clusters were bootstrapped instead of one. Messages sent to one cannot be received from the other.
              runbook: Remove the smaller cluster's nodes from the load balancer and drain their queues. Then restart them with empty data directories, new node ids and `--join`.

  - name: one of three nodes is gone, and its groups have only a majority left
    interval: 30s
    input_series:
      - series: millrace_build_info{instance="one", version="1", node="1"}
        values: 1x60
      - series: millrace_build_info{instance="two", version="1", node="2"}
        values: 1x60
      - series: millrace_build_info{instance="three", version="1", node="3"}
        values: 1x10 stale
      - series: millrace_catalog_nodes{instance="one"}
        values: 3x60
      - series: millrace_raft_groups_critical{instance="one"}
        values: 0x10 4x50
      - series: millrace_raft_groups_critical{instance="two"}
        values: 0x10 2x50
      - series: millrace_raft_groups_leaderless{instance="one"}
        values: 0x10 3 0x50
    promql_expr_test:
      - expr: sum(ALERTS{alertstate="firing"}) by (alertname)
        eval_time: 4m30s
        exp_samples: []
      - expr: sum(ALERTS{alertstate="firing"}) by (alertname)
        eval_time: 10m
        exp_samples:
          - labels: '{alertname="MillraceNodeMissing"}'
            value: 1
      - expr: sum(ALERTS{alertstate="firing"}) by (alertname)
        eval_time: 20m
        exp_samples:
          - labels: '{alertname="MillraceNodeMissing"}'
            value: 1
          - labels: '{alertname="MillraceGroupOneFailureFromStopping"}'
            value: 1

  - name: a group without a leader for longer than an election
    interval: 15s
    input_series:
      - series: millrace_raft_groups_leaderless{instance="one"}
        values: 0 0 1x20
      - series: millrace_raft_groups_leaderless{instance="two"}
        values: 0x22
    alert_rule_test:
      - eval_time: 1m
        alertname: MillraceGroupWithoutLeader
        exp_alerts: []
    promql_expr_test:
      - expr: ALERTS{alertname="MillraceGroupWithoutLeader", alertstate="firing"}
        eval_time: 3m
        exp_samples:
          - labels: ALERTS{alertname="MillraceGroupWithoutLeader", alertstate="firing", severity="critical"}
            value: 1

  - name: moves that make no progress, and one that only took its time
    interval: 30s
    input_series:
      - series: millrace_placement_groups_stuck{instance="one"}
        values: 0x10 1x10 0x10 3x60
      - series: millrace_placement_groups_stuck{instance="two"}
        values: 0x90
    promql_expr_test:
      - expr: ALERTS{alertname="MillraceGroupMoveStuck", alertstate="firing"}
        eval_time: 28m
        exp_samples: []
      - expr: ALERTS{alertname="MillraceGroupMoveStuck", alertstate="firing"}
        eval_time: 33m
        exp_samples:
          - labels: ALERTS{alertname="MillraceGroupMoveStuck", alertstate="firing", severity="warning"}
            value: 1

  - name: errors of the client are none of ours
    interval: 1m
    input_series:
      - series: millrace_requests_total{operation="SendMessage", status="200", code=""}
        values: 0+6000x60
      - series: millrace_requests_total{operation="SendMessage", status="400", code="QueueDoesNotExist"}
        values: 0+6000x60
      # From the 20th minute on.
      - series: millrace_requests_total{operation="SendMessage", status="503", code="ServiceUnavailable"}
        values: 0x20 0+600x40
    promql_expr_test:
      - expr: count(ALERTS{alertname="MillraceErrors", alertstate="firing"})
        eval_time: 19m
        exp_samples: []
      - expr: count(ALERTS{alertname="MillraceErrors", alertstate="firing"})
        eval_time: 35m
        exp_samples:
          - value: 1

  - name: a fifth of the requests is slow for an hour, then none is any more
    interval: 1m
    input_series:
      - series: millrace_request_duration_seconds_bucket{operation="SendMessage", le="0.1024"}
        values: 0+80x90 7300+100x30
      - series: millrace_request_duration_seconds_count{operation="SendMessage"}
        values: 0+100x120
    promql_expr_test:
      - expr: count(ALERTS{alertname="MillraceLatencyBudgetBurns", alertstate="firing"})
        eval_time: 80m
        exp_samples:
          - value: 1
      - expr: count(ALERTS{alertname="MillraceLatencyBudgetBurns", alertstate="firing"})
        eval_time: 100m
        exp_samples: []

  - name: a disk that loses a gigabyte every ten minutes
    interval: 5m
    input_series:
      - series: millrace_disk_free_bytes{instance="one"}
        values: 60000000000-500000000x120
      - series: millrace_disk_size_bytes{instance="one"}
        values: 100000000000x120
      # As little, but it stays.
      - series: millrace_disk_free_bytes{instance="two"}
        values: 30000000000x120
      - series: millrace_disk_size_bytes{instance="two"}
        values: 100000000000x120
    promql_expr_test:
      - expr: ALERTS{alertname=~"MillraceDisk.*", alertstate="firing"}
        eval_time: 3h
        exp_samples: []
      - expr: ALERTS{alertname=~"MillraceDisk.*", alertstate="firing"}
        eval_time: 6h
        exp_samples:
          - labels: ALERTS{alertname="MillraceDiskFillsUp", alertstate="firing", instance="one", severity="warning"}
            value: 1
      - expr: ALERTS{alertname="MillraceDiskAlmostFull", alertstate="firing"}
        eval_time: 9h
        exp_samples:
          - labels: ALERTS{alertname="MillraceDiskAlmostFull", alertstate="firing", instance="one", severity="critical"}
            value: 1

  - name: a disk that is full until consumers have made room
    interval: 30s
    input_series:
      - series: millrace_admission_full{instance="one", resource="disk"}
        values: 0x4 1x10 0x20
      - series: millrace_admission_full{instance="one", resource="memory"}
        values: 0x4 1 0x30
    promql_expr_test:
      - expr: ALERTS{alertname="MillraceNodeFull", alertstate="firing"}
        eval_time: 5m
        exp_samples:
          - labels: ALERTS{alertname="MillraceNodeFull", alertstate="firing", instance="one", resource="disk", severity="critical"}
            value: 1
      - expr: ALERTS{alertname="MillraceNodeFull", alertstate="firing"}
        eval_time: 10m
        exp_samples: []

  - name: video that is throttled for a moment
    interval: 30s
    input_series:
      - series: millrace_video_disk_full{instance="one"}
        values: 0x4 1 0x40
    promql_expr_test:
      - expr: ALERTS{alertname="MillraceVideoDiskFull", alertstate="firing"}
        eval_time: 5m
        exp_samples:
          - labels: ALERTS{alertname="MillraceVideoDiskFull", alertstate="firing", instance="one", severity="critical"}
            value: 1
      - expr: ALERTS{alertname="MillraceVideoDiskFull", alertstate="firing"}
        eval_time: 15m
        exp_samples: []

  - name: a clock that is a year behind, one that was off for a moment, and a node that hears too few
    interval: 30s
    input_series:
      - series: millrace_clock_offset_seconds{instance="one"}
        values: -31536000x40
      - series: millrace_clock_offset_seconds{instance="two"}
        values: 0 0 90 0.2x40
      - series: millrace_clock_agreed{instance="one"}
        values: 1x40
      - series: millrace_clock_agreed{instance="two"}
        values: 1x10 0x30
    promql_expr_test:
      - expr: ALERTS{alertname=~"MillraceClock.*|MillraceTime.*", alertstate="firing"}
        eval_time: 3m
        exp_samples:
          - labels: ALERTS{alertname="MillraceClockOff", alertstate="firing", instance="one", severity="warning"}
            value: 1
      - expr: ALERTS{alertname="MillraceTimeNotAgreed", alertstate="firing"}
        eval_time: 10m
        exp_samples:
          - labels: ALERTS{alertname="MillraceTimeNotAgreed", alertstate="firing", instance="two", severity="critical"}
            value: 1

  - name: a slow disk beside a good one
    interval: 1m
    input_series:
      - series: millrace_wal_sync_duration_seconds_bucket{instance="slow", le="0.08192"}
        values: 0+900x40
      - series: millrace_wal_sync_duration_seconds_bucket{instance="slow", le="0.16384"}
        values: 0+1000x40
      - series: millrace_wal_sync_duration_seconds_bucket{instance="slow", le="+Inf"}
        values: 0+1000x40
      - series: millrace_wal_sync_duration_seconds_bucket{instance="good", le="0.08192"}
        values: 0+1000x40
      - series: millrace_wal_sync_duration_seconds_bucket{instance="good", le="0.16384"}
        values: 0+1000x40
      - series: millrace_wal_sync_duration_seconds_bucket{instance="good", le="+Inf"}
        values: 0+1000x40
    promql_expr_test:
      - expr: ALERTS{alertname="MillraceFsyncSlow", alertstate="firing"}
        eval_time: 30m
        exp_samples:
          - labels: ALERTS{alertname="MillraceFsyncSlow", alertstate="firing", instance="slow", severity="warning"}
            value: 1

  - name: an old message, whose age each partition's leader tells
    interval: 1m
    input_series:
      - series: millrace_queue_oldest_message_age_seconds{account="0", region="r", queue="orders", instance="one"}
        values: 0+60x120
      - series: millrace_queue_oldest_message_age_seconds{account="0", region="r", queue="orders", instance="two"}
        values: 0x120
      - series: millrace_queue_oldest_message_age_seconds{account="0", region="r", queue="mails", instance="two"}
        values: 3000x120
    promql_expr_test:
      - expr: ALERTS{alertname="MillraceOldestMessageTooOld", alertstate="firing"}
        eval_time: 65m
        exp_samples: []
      - expr: ALERTS{alertname="MillraceOldestMessageTooOld", alertstate="firing"}
        eval_time: 75m
        exp_samples:
          - labels: ALERTS{alertname="MillraceOldestMessageTooOld", alertstate="firing", account="0", region="r", queue="orders", severity="warning"}
            value: 1

  - name: a node that restarts again and again, beside a program that is not ours
    interval: 1m
    input_series:
      - series: process_start_time_seconds{instance="one", job="millrace"}
        values: 100x5 400x5 700x5 1000x20
      - series: millrace_build_info{instance="one", job="millrace", version="1", node="1"}
        values: 1x40
      - series: process_start_time_seconds{instance="other", job="other"}
        values: 100x5 400x5 700x5 1000x20
    promql_expr_test:
      - expr: ALERTS{alertname="MillraceRestartLoop", alertstate="firing"}
        eval_time: 12m
        exp_samples: []
      - expr: ALERTS{alertname="MillraceRestartLoop", alertstate="firing"}
        eval_time: 22m
        exp_samples:
          - labels: ALERTS{alertname="MillraceRestartLoop", alertstate="firing", instance="one", job="millrace", severity="critical"}
            value: 1

  - name: a disk that lost what was synced
    interval: 1m
    input_series:
      - series: millrace_raft_followers_reverted_total{instance="one"}
        values: 0x20 1x100
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 15m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 25m
        exp_samples:
          - labels: ALERTS{alertname="MillraceFollowerReverted", alertstate="firing", instance="one", severity="critical"}
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 100m
        exp_samples: []

  - name: more calls than can be remembered
    interval: 1m
    input_series:
      - series: millrace_reply_cache_early_evictions_total{instance="one"}
        values: 0x20 0+100x60
      - series: millrace_reply_cache_early_evictions_total{instance="two"}
        values: 7x80
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 20m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 60m
        exp_samples:
          - labels: ALERTS{alertname="MillraceCallsForgotten", alertstate="firing", severity="warning"}
            value: 1

  - name: a node whose cached replies approach their budget
    interval: 1m
    input_series:
      - series: millrace_reply_cache_bytes{instance="one"}
        values: 700x20 900x40
      - series: millrace_reply_cache_limit_bytes{instance="one"}
        values: 1000x60
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 20m
        exp_samples: []
      - expr: ALERTS{alertstate="firing"}
        eval_time: 60m
        exp_samples:
          - labels: ALERTS{alertname="MillraceRepliesNearLimit", alertstate="firing", instance="one", severity="warning"}
            value: 1

  - name: a runtime whose threads stand still, and one where that happened once
    interval: 1m
    input_series:
      - series: millrace_runtime_stall_duration_seconds_sum{instance="one"}
        values: 0+3x60
      - series: millrace_runtime_stall_duration_seconds_sum{instance="two"}
        values: 0x20 5x40
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 30m
        exp_samples:
          - labels: ALERTS{alertname="MillraceRuntimeStandsStill", alertstate="firing", instance="one", severity="warning"}
            value: 1

  - name: a log without space, which finds some again
    interval: 1m
    input_series:
      - series: millrace_wal_out_of_space{instance="one"}
        values: 0x5 1x2 2x2 0x10
    promql_expr_test:
      - expr: ALERTS{alertname="MillraceLogWithoutSpace", alertstate="firing"}
        eval_time: 5m
        exp_samples: []
      - expr: ALERTS{alertname="MillraceLogWithoutSpace", alertstate="firing"}
        eval_time: 9m
        exp_samples:
          - labels: ALERTS{alertname="MillraceLogWithoutSpace", alertstate="firing", instance="one", severity="critical"}
            value: 1
      - expr: ALERTS{alertname="MillraceLogWithoutSpace", alertstate="firing"}
        eval_time: 13m
        exp_samples: []

  - name: a log that lets nothing go, and an upgrade that stopped halfway
    interval: 1m
    input_series:
      - series: millrace_wal_needed_bytes{instance="one"}
        values: 1000000000x40 2000000000x40
      - series: millrace_wal_budget_bytes{instance="one"}
        values: 1000000000x80
      - series: millrace_build_info{instance="one", version="1", node="1"}
        values: 1x200
      - series: millrace_build_info{instance="two", version="2", node="2"}
        values: 1x200
    promql_expr_test:
      - expr: sum by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: []
      - expr: sum by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 70m
        exp_samples:
          - labels: '{alertname="MillraceLogNotShrinking"}'
            value: 1
      - expr: ALERTS{alertname="MillraceVersionSkew", alertstate="firing"}
        eval_time: 150m
        exp_samples:
          - labels: ALERTS{alertname="MillraceVersionSkew", alertstate="firing", severity="warning"}
            value: 1

  - name: a replica that cannot apply an entry, and one whose files are replaced in a minute
    interval: 30s
    input_series:
      - series: millrace_raft_groups_quarantined{instance="one", cause="entry"}
        values: 0 1x20
      - series: millrace_raft_groups_quarantined{instance="two", cause="files"}
        values: 0 1 1 0x20
    alert_rule_test:
      - eval_time: 2m
        alertname: MillraceReplicaQuarantined
        exp_alerts: []
      - eval_time: 4m
        alertname: MillraceReplicaQuarantined
        exp_alerts:
          - exp_labels: { severity: critical, instance: one, cause: entry }
            exp_annotations:
              summary: "one has quarantined 1 of its replicas (cause: entry)"
              description: A quarantined replica does not vote or serve requests, and its data is left untouched. If a majority of a group is quarantined, its queue returns ServiceUnavailable. Other queues are not affected.
              runbook: "`millrace cluster status` shows the replicas and the reasons. For cause `entry`, keep the node's log for a bug report, upgrade to a fixed version and run `millrace cluster retry GROUP`. For cause `files`, make sure that the group's other replicas are reachable, and replace the disk if it happens again. For cause `level`, run the newer version on this node."

  - name: a worker that panics once, beside one that does not
    interval: 1m
    input_series:
      - series: millrace_worker_panics_total{instance="one", worker="endpoints"}
        values: 0x5 1x30
      - series: millrace_worker_panics_total{instance="one", worker="dead_letters"}
        values: 0x36
    promql_expr_test:
      - expr: ALERTS{alertname="MillraceWorkerPanicked"}
        eval_time: 4m
        exp_samples: []
      - expr: ALERTS{alertname="MillraceWorkerPanicked"}
        eval_time: 7m
        exp_samples:
          - labels: ALERTS{alertname="MillraceWorkerPanicked", alertstate="firing", severity="critical", instance="one", worker="endpoints"}
            value: 1
      - expr: ALERTS{alertname="MillraceWorkerPanicked"}
        eval_time: 25m
        exp_samples: []

  - name: uploads that keep failing, beside a read that failed once
    interval: 1m
    input_series:
      - series: millrace_tier_failures_total{instance="one", operation="upload"}
        values: 0+3x20
      - series: millrace_tier_failures_total{instance="one", operation="read"}
        values: 0x2 1x18
    promql_expr_test:
      - expr: ALERTS{alertname="MillraceTieredStorageFails"}
        eval_time: 15m
        exp_samples:
          - labels: ALERTS{alertname="MillraceTieredStorageFails", alertstate="firing", severity="warning", instance="one", operation="upload"}
            value: 1

  - name: a tiered object that stays missing, beside one that was put back at once
    interval: 1m
    input_series:
      - series: millrace_tier_objects_damaged{instance="one"}
        values: 1x10
      - series: millrace_tier_objects_damaged{instance="two"}
        values: 1x2 0x8
    promql_expr_test:
      - expr: ALERTS{alertname="MillraceTieredObjectDamaged"}
        eval_time: 8m
        exp_samples:
          - labels: ALERTS{alertname="MillraceTieredObjectDamaged", alertstate="firing", severity="critical", instance="one"}
            value: 1

  - name: a damaged checkpoint that is kept until there is another state
    interval: 1m
    input_series:
      - series: millrace_checkpoints_set_aside{instance="one"}
        values: 0x5 1x10 0x5
      - series: millrace_checkpoints_set_aside{instance="two"}
        values: 0x20
    promql_expr_test:
      - expr: ALERTS{alertname="MillraceCheckpointDamaged", alertstate="firing"}
        eval_time: 4m
        exp_samples: []
      - expr: ALERTS{alertname="MillraceCheckpointDamaged", alertstate="firing"}
        eval_time: 8m
        exp_samples:
          - labels: ALERTS{alertname="MillraceCheckpointDamaged", alertstate="firing", instance="one", severity="warning"}
            value: 1
      - expr: ALERTS{alertname="MillraceCheckpointDamaged", alertstate="firing"}
        eval_time: 20m
        exp_samples: []

  - name: a damaged payload that is repaired after ten minutes
    interval: 1m
    input_series:
      - series: millrace_payloads_unrepaired{instance="one"}
        values: 1x10 0x10
      - series: millrace_payloads_repaired_total{instance="one"}
        values: 0x10 1x10
    promql_expr_test:
      - expr: ALERTS{alertname=~"MillracePayloads.*", alertstate="firing"}
        eval_time: 3m
        exp_samples: []
      - expr: ALERTS{alertname=~"MillracePayloads.*", alertstate="firing"}
        eval_time: 8m
        exp_samples:
          - labels: ALERTS{alertname="MillracePayloadsUnrepaired", alertstate="firing", instance="one", severity="critical"}
            value: 1
      - expr: ALERTS{alertname=~"MillracePayloads.*", alertstate="firing"}
        eval_time: 15m
        exp_samples:
          - labels: ALERTS{alertname="MillracePayloadsRepaired", alertstate="firing", instance="one", severity="warning"}
            value: 1

  - name: a replica that has no room to catch up
    interval: 1m
    input_series:
      - series: millrace_snapshot_blocked_bytes{instance="one"}
        values: 0x5 900000000x10
    promql_expr_test:
      - expr: ALERTS{alertname="MillraceNoRoomToCatchUp", alertstate="firing"}
        eval_time: 8m
        exp_samples: []
      - expr: ALERTS{alertname="MillraceNoRoomToCatchUp", alertstate="firing"}
        eval_time: 14m
        exp_samples:
          - labels: ALERTS{alertname="MillraceNoRoomToCatchUp", alertstate="firing", instance="one", severity="warning"}
            value: 1

  - name: a replica whose state is another one
    interval: 1m
    input_series:
      - series: millrace_replicas_diverged{instance="one"}
        values: 0x5 1x10
      - series: millrace_replicas_diverged{instance="two"}
        values: 0x15
    promql_expr_test:
      - expr: ALERTS{alertname="MillraceReplicasDiverge", alertstate="firing"}
        eval_time: 4m
        exp_samples: []
      - expr: ALERTS{alertname="MillraceReplicasDiverge", alertstate="firing"}
        eval_time: 8m
        exp_samples:
          - labels: ALERTS{alertname="MillraceReplicasDiverge", alertstate="firing", instance="one", severity="critical"}
            value: 1

  - name: a certificate that was not renewed, and one that was
    interval: 1m
    input_series:
      - series: millrace_certificate_expiry_seconds{instance="one"}
        values: 1296000x2000
      - series: millrace_certificate_expiry_seconds{instance="two"}
        values: 1296000x1200 9072000x800
    promql_expr_test:
      - expr: ALERTS{alertname="MillraceCertificateExpires", alertstate="firing"}
        eval_time: 20h
        exp_samples: []
      - expr: ALERTS{alertname="MillraceCertificateExpires", alertstate="firing"}
        eval_time: 30h
        exp_samples:
          - labels: ALERTS{alertname="MillraceCertificateExpires", alertstate="firing", instance="one", severity="warning"}
            value: 1

  - name: a certificate for clients that was not renewed
    interval: 1m
    input_series:
      - series: millrace_api_certificate_expiry_seconds{instance="one"}
        values: 1296000x2000
    promql_expr_test:
      - expr: ALERTS{alertname="MillraceApiCertificateExpires", alertstate="firing"}
        eval_time: 20h
        exp_samples: []
      - expr: ALERTS{alertname="MillraceApiCertificateExpires", alertstate="firing"}
        eval_time: 30h
        exp_samples:
          - labels: ALERTS{alertname="MillraceApiCertificateExpires", alertstate="firing", instance="one", severity="warning"}
            value: 1

  - name: denials that go on, and a single burst
    interval: 1m
    input_series:
      - series: millrace_access_denied_total{instance="one", service="sqs", reason="policy"}
        values: 0+3x30
      - series: millrace_access_denied_total{instance="one", service="sqs", reason="signature"}
        values: 0 0 500x28
    promql_expr_test:
      - expr: ALERTS{alertname="MillraceAccessDenied", alertstate="firing"}
        eval_time: 5m
        exp_samples: []
      - expr: ALERTS{alertname="MillraceAccessDenied", alertstate="firing"}
        eval_time: 15m
        exp_samples:
          - labels: ALERTS{alertname="MillraceAccessDenied", alertstate="firing", reason="policy", severity="warning"}
            value: 1

  - name: a gap in the audit log
    interval: 1m
    input_series:
      - series: millrace_audit_log_dropped_total{instance="one"}
        values: 0x5 7x30
    promql_expr_test:
      - expr: ALERTS{alertname="MillraceAuditLogDropsRecords"}
        eval_time: 8m
        exp_samples:
          - labels: ALERTS{alertname="MillraceAuditLogDropsRecords", alertstate="firing", instance="one", severity="warning"}
            value: 1
      - expr: ALERTS{alertname="MillraceAuditLogDropsRecords"}
        eval_time: 30m
        exp_samples: []

  - name: a delivery stream that is stuck, and one with the longest interval
    interval: 1m
    input_series:
      - series: millrace_firehose_oldest_record_age_seconds{instance="one", stream="stuck"}
        values: 0+60x45
      - series: millrace_firehose_oldest_record_age_seconds{instance="one", stream="slow"}
        values: 0+60x15 0+60x15 0+60x15
    promql_expr_test:
      - expr: ALERTS{alertname="MillraceDeliveryStreamStuck"}
        eval_time: 15m
        exp_samples: []
      - expr: ALERTS{alertname="MillraceDeliveryStreamStuck"}
        eval_time: 45m
        exp_samples:
          - labels: ALERTS{alertname="MillraceDeliveryStreamStuck", alertstate="firing", stream="stuck", severity="warning"}
            value: 1

  - name: a Flink application that keeps failing, and one that recovers
    interval: 1m
    input_series:
      - series: millrace_flink_application_failing{instance="one", application="broken"}
        values: 1x15
      - series: millrace_flink_application_failing{instance="one", application="brief"}
        values: 0x7 1 1 1 0x4
    promql_expr_test:
      - expr: ALERTS{alertname="MillraceFlinkApplicationFails", alertstate="firing"}
        eval_time: 10m
        exp_samples:
          - labels: ALERTS{alertname="MillraceFlinkApplicationFails", alertstate="firing", application="broken", severity="warning"}
            value: 1

  - name: a scaling back end that keeps failing, and one that recovers
    interval: 1m
    input_series:
      - series: millrace_scaling_failing{instance="one", scaling_group="broken"}
        values: 1x15
      - series: millrace_scaling_failing{instance="one", scaling_group="brief"}
        values: 0x7 1 1 1 0x4
    promql_expr_test:
      - expr: ALERTS{alertname="MillraceScalingFails", alertstate="firing"}
        eval_time: 10m
        exp_samples:
          - labels: ALERTS{alertname="MillraceScalingFails", alertstate="firing", scaling_group="broken", severity="warning"}
            value: 1
