# What an operator of Millrace wants to be woken for (critical) or to look at during the day (warning). Each rule says in its
# `runbook` what to do. The rules use Millrace's own metrics only (deploy/metrics.md), so that they do not depend on how jobs are called;
# where several clusters share a Prometheus, add the label that tells them apart to each `sum`, `max` and `count`.
# Checked by .ci/alerts with the stories in alerts-test.yaml.
groups:
  - name: millrace-availability
    rules:
      - alert: MillraceNodeNotReady
        expr: millrace_ready == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is not ready for clients"
          description: The node runs, but it has not caught up with the catalog, or has lost touch with the catalog's leader.
          runbook: "Its log says what it waits for. If it cannot reach the others, repair the network (port 4567) or its seeds, else wait for it to catch up."

      - alert: MillraceTwoClusters
        expr: millrace_seeds_of_other_clusters > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} and {{ $value }} of its seeds belong to different clusters"
          description: Two clusters were founded where one was meant. Messages that are sent to one of them cannot be received from the other.
          runbook: Take the nodes of the smaller cluster out of the load balancer, receive what is in their queues, and start them again with empty data folders, new numbers and `--join`.

      - alert: MillraceCertificateExpires
        expr: millrace_certificate_expiry_seconds - time() < 14 * 86400
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "the certificate of {{ $labels.instance }} expires within 14 days"
          description: After that other nodes refuse its new connections, and it falls out of the cluster.
          runbook: Replace the files in its `--peer-tls-dir`; `deploy/certificates.md` says how. They take effect without a restart.

      - alert: MillraceApiCertificateExpires
        expr: millrace_api_certificate_expiry_seconds - time() < 14 * 86400
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "the certificate that clients of {{ $labels.instance }} see expires within 14 days"
          description: After that, clients that check certificates cannot connect by HTTPS.
          runbook: Replace the files in its `--api-tls-dir`; `deploy/certificates.md` says how. They take effect without a restart.

      - alert: MillraceNodeMissing
        expr: max(millrace_catalog_nodes) > count(millrace_build_info)
        for: 3m
        labels:
          severity: critical
        annotations:
          summary: "a node of the cluster shows no metrics ({{ $value }} nodes belong to it)"
          description: The catalog knows more nodes than are scraped, so that at least one is down or cut off from the monitoring.
          runbook: Find it with `millrace status` (state "unreachable") and start it again on its old data folder; if its disk is lost for good, start a new node and take the lost one out with `millrace cluster remove NODE --lost`.

      - alert: MillraceGroupWithoutLeader
        expr: max(millrace_raft_groups_leaderless) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} groups have no leader"
          description: An election takes about a second. A group without a leader for a minute has lost the majority of its replicas; its queue (or, for group 0, the catalog) takes no requests.
          runbook: "`curl NODE:4568/metrics/groups | grep 'raft_group_leader{.*} 0$'` names the groups, `millrace status` the nodes that are missing: bring back enough of them for a majority. If they are lost for good, `deploy/recovery.md` says how to go on."

      - alert: MillraceGroupOneFailureFromStopping
        expr: sum(millrace_raft_groups_critical) > 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} groups would stop with the loss of one more replica"
          description: These groups work with only just a majority of replicas that answer and are up to date. No rolling restart and no node drain should begin now.
          runbook: Bring back the node that `millrace status` shows as unreachable; if a replica is there but behind, look at its node's disk (fsync latency) and network.

      - alert: MillraceGroupDegraded
        expr: sum(millrace_raft_groups_degraded) > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} groups have a replica that is silent or far behind"
          description: They are available, with fewer replicas than they should have.
          runbook: See which follower lags with `curl LEADER:4568/metrics/groups | grep follower`, and look at that node's log, disk and network; a node that does not come back is to be replaced.

      - alert: MillraceGroupMoveStuck
        expr: max(millrace_placement_groups_stuck) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} groups that are to live elsewhere make no progress"
          description: A node drains or is dead, or nodes are to be evened out, and the members of these groups cannot be changed. Other groups are moved meanwhile.
          runbook: "`millrace cluster status` names the groups and what each waits for. A group without a leader has lost its majority: bring back its nodes. If they are lost for good, `deploy/recovery.md` says how to go on."

      - alert: MillraceReplicaNotOpen
        expr: millrace_raft_groups_not_open > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has not opened {{ $value }} of its replicas"
          description: A replica that lost its checkpoint stays closed until another one gives it the state.
          runbook: The node's log says which group asks for its state; make sure that the other replicas of that group are up and reachable from this node.

      - alert: MillraceReplicaQuarantined
        expr: millrace_raft_groups_quarantined > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has quarantined {{ $value }} of its replicas (cause: {{ $labels.cause }})"
          description: The replica does not vote or serve, and its data stays as it is. If the same group is quarantined on most of its nodes, its queue answers ServiceUnavailable. Other queues are not affected.
          runbook: "`millrace cluster status` says which, where and why. Cause entry: keep the node's log for a bug report, upgrade to a version that fixes it, then `millrace cluster retry GROUP`. Cause files: see that other replicas of the group are reachable, and replace the disk if this happens again. Cause level: run the newer version on this node."

      - alert: MillraceWorkerPanicked
        expr: increase(millrace_worker_panics_total[15m]) > 0
        labels:
          severity: critical
        annotations:
          summary: "the worker {{ $labels.worker }} panicked on {{ $labels.instance }}"
          description: A panic is a bug in Millrace. The node keeps running, and only this worker pauses for one group, for up to a minute. Deliveries or dead letters of that group may stand still. A notification to an endpoint is given up after three panics.
          runbook: "Search the node's log for `a worker panicked`, which names the group and the reason. `millrace cluster status` names the group's resource. Keep the log for a bug report, and upgrade to a version with the fix. The worker resumes by itself. Notifications that were given up are in the subscription's dead-letter queue, if it has one."

      - alert: MillraceElectionStorm
        expr: max(increase(millrace_raft_terms_total[15m])) > 3 * max(millrace_raft_groups)
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: groups elect leaders again and again
          description: On average each group has had more than three elections in 15 minutes. Each one holds up its requests for about a second.
          runbook: "Leaders are lost when heartbeats come too late: look for nodes without processor time (throttled containers), slow disks, and a network that loses packets; the election time-outs can be raised."

      - alert: MillracePeerUnreachable
        expr: millrace_peer_connected == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has no connection to node {{ $labels.peer }}"
          description: One direction between two nodes does not work. If the other node is up, that is a partition of the network or a wrong address.
          runbook: Check that port 4567 of that node can be reached from this one (NetworkPolicy, firewall) and that it advertises the right address (`millrace status`).

      - alert: MillraceRestartLoop
        expr: changes(process_start_time_seconds[30m]) > 2 and on (instance, job) max_over_time(millrace_build_info[30m])
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has restarted {{ $value }} times in 30 minutes"
          description: A node ends by itself if its log or its disk fails, or if it is refused by its cluster; it says why in its last lines.
          runbook: Read the last lines of the previous life (`kubectl logs --previous`); for a failing disk replace the node, for an exhausted memory limit raise it.

      - alert: MillraceVersionSkew
        expr: count(count by (version) (millrace_build_info)) > 1
        for: 2h
        labels:
          severity: warning
        annotations:
          summary: nodes run {{ $value }} different versions
          description: That is normal during a rolling upgrade, and only then.
          runbook: Finish the upgrade (`kubectl rollout status`), or roll it back; see why the next pod does not become ready.

  - name: millrace-requests
    rules:
      - alert: MillraceErrors
        expr: |
          sum(rate(millrace_requests_total{status=~"5.."}[5m]))
            / sum(rate(millrace_requests_total[5m])) > 0.01
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value | humanizePercentage }} of all requests fail on our side"
          description: More than one request in a hundred is answered with an error of the service. SDKs repeat them, which hides a part of it from applications.
          runbook: "`sum by (instance, operation, code) (rate(millrace_requests_total{status=~\"5..\"}[5m]))` says where: ServiceUnavailable means a group without leader, InternalFailure is a fault whose reason is in the node's log."

      # The objective: 99 % of requests take less than 102 ms of work (waiting for a message is none). Burning 14.4 times as fast as
      # allowed spends the budget of a month in two days.
      - alert: MillraceLatencyBudgetBurns
        expr: |
          (
            1 - sum(rate(millrace_request_duration_seconds_bucket{le="0.1024"}[1h]))
              / sum(rate(millrace_request_duration_seconds_count[1h])) > 14.4 * 0.01
          )
          and
          (
            1 - sum(rate(millrace_request_duration_seconds_bucket{le="0.1024"}[5m]))
              / sum(rate(millrace_request_duration_seconds_count[5m])) > 14.4 * 0.01
          )
        labels:
          severity: critical
        annotations:
          summary: "{{ $value | humanizePercentage }} of requests take longer than 100 ms"
          description: The share of slow requests is so high, for the last hour and still now, that a month's budget of 1 % is spent within two days.
          runbook: Compare the panels "fsync" and "commands waiting" of the dashboard; a slow disk shows in the first, too much work for a partition in the second (spread it over more queues or message groups, or add nodes).

      - alert: MillraceThrottling
        expr: sum(rate(millrace_requests_total{code="RequestThrottled"}[5m])) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanize }} requests a second are throttled"
          description: Nodes or groups have more to do than they may queue. Clients slow down and try again.
          runbook: If `millrace_raft_commands_refused_total` rises, a partition is saturated (does the queue grow? FIFO queues cannot); if `millrace_requests_refused_total` does, nodes are at their limits of requests or bodies, so add nodes or raise the limits.

      - alert: MillraceInFlightLimitReached
        expr: sum(rate(millrace_requests_total{operation="ReceiveMessage", code="OverLimit"}[5m])) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: receives are refused because 120,000 messages of a queue are in flight
          description: Consumers take messages without deleting them, so that nobody gets any more of that queue.
          runbook: "`topk(3, sum by (account, region, queue) (millrace_queue_messages_in_flight))` names the queue; look at why its consumers do not delete, or shorten its visibility timeout."

      - alert: MillraceConnectionsFull
        expr: millrace_connections / millrace_connections_max > 0.9
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of the connections that it may have"
          description: Further clients will wait to be accepted.
          runbook: Look for a client that opens connections without reusing them; else spread clients over more nodes, or raise the limit of connections and of open files.

      - alert: MillracePollsFull
        expr: millrace_polls_waiting / millrace_polls_max > 0.9
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} keeps {{ $value | humanizePercentage }} of the long polls that it may keep waiting"
          description: Further receives will be throttled. They wait at the node that leads the queue.
          runbook: Reduce idle consumers, spread leaders with `millrace cluster rebalance`, or raise `--max-polls`.

  - name: millrace-queues
    rules:
      # One hour is a guess: set it to what your consumers promise, and exclude dead-letter queues by their names, for example
      # with {queue!~".*-dlq(\\.fifo)?"}, or give them a rule of their own that fires when they are not empty.
      - alert: MillraceOldestMessageTooOld
        expr: max by (account, region, queue) (millrace_queue_oldest_message_age_seconds) > 3600
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "the oldest message of {{ $labels.queue }} ({{ $labels.account }}, {{ $labels.region }}) was sent {{ $value | humanizeDuration }} ago"
          description: Consumers do not keep up, or a message fails again and again.
          runbook: If `millrace_queue_messages_deleted_total` of the queue stands still its consumers are down; if it rises add consumers; if only one message is old, give the queue a dead-letter queue.

  - name: millrace-admission
    rules:
      - alert: MillraceNodeFull
        expr: millrace_admission_full == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "the {{ $labels.resource }} of {{ $labels.instance }} is full or nearly full"
          description: Its largest resources may not grow on this node, and soon none may. Writes go on where a majority of the replicas has room, but the replica here falls behind, so those groups cannot lose another node. Other writes are throttled. Receives and deletes go on.
          runbook: Add consumers, or delete queues, topics, streams or tables that nobody needs; `millrace status` shows which nodes are FULL and how many bytes each group has. Or grow the volume or the memory limit. If other files fill the disk, remove those.

  - name: millrace-clock
    rules:
      - alert: MillraceClockOff
        expr: abs(millrace_clock_offset_seconds) > 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "the clock of {{ $labels.instance }} is off by {{ $value | humanizeDuration }}"
          description: The node goes by the time that a majority's clocks allow, and serves as before. But if a second clock goes wrong, nobody can tell which one is right.
          runbook: Look at time synchronisation on that machine (`timedatectl`, `chronyc tracking`) and correct its clock; the node notices by itself. In a cluster of one node, restart the node after that.

      - alert: MillraceTimeNotAgreed
        expr: millrace_clock_agreed == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} hears no majority of clocks that agree"
          description: Its time goes on with the monotonic clock. If it restarts now, it writes nothing until a majority's clocks agree within 30 s.
          runbook: "`millrace status` shows which nodes do not answer and whose CLOCK is off: start those nodes, or correct those clocks. Do not restart nodes before."

  - name: millrace-disk
    rules:
      - alert: MillraceDiskFillsUp
        expr: |
          millrace_disk_free_bytes / millrace_disk_size_bytes < 0.4
          and predict_linear(millrace_disk_free_bytes[6h], 24 * 3600) < 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "the disk of {{ $labels.instance }} will be full within a day"
          description: Free space has been falling for hours, and less than 40 % is left.
          runbook: "`millrace_disk_used_bytes` tells log, checkpoints and letters apart: growing letters are a backlog (add consumers), a growing log is a group that lets nothing go; or grow the volume."

      - alert: MillraceDiskAlmostFull
        expr: millrace_disk_free_bytes / millrace_disk_size_bytes < 0.1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "the disk of {{ $labels.instance }} has only {{ $value | humanizePercentage }} left"
          description: When it is full, sends to every queue with a replica on this node are throttled.
          runbook: Grow the volume now, or purge a queue that nobody needs; do not delete files of the data folder.

      - alert: MillraceLogWithoutSpace
        expr: millrace_wal_without_space > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "the log of {{ $labels.instance }} finds no space on the disk"
          description: It goes on in its reserve (value 1), or entries wait (value 2). Nothing is lost, but this node holds up the queues that need it for a majority.
          runbook: Remove other files from the volume or grow it now; consumers and purges make room, too. Do not delete files of the data folder.

      - alert: MillraceLogNotShrinking
        expr: millrace_wal_needed_bytes > 1.25 * millrace_wal_budget_bytes
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "the log of {{ $labels.instance }} needs {{ $value | humanize1024 }}B, more than its budget"
          description: Entries of some group are kept although the log asks for their space, because a checkpoint is not written, a follower is being sent them, or the log of a quarantined replica cannot be moved to a file.
          runbook: Look for failed or slow checkpoints (`millrace_checkpoints_failed_total`, `millrace_checkpoint_duration_seconds_sum`) and, with `/metrics/groups`, for the group with the highest `millrace_raft_group_log_holds_bytes`.

      - alert: MillraceFsyncSlow
        expr: histogram_quantile(0.99, sum by (instance, job, le) (rate(millrace_wal_sync_duration_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "one write of the log in a hundred takes {{ $value | humanizeDuration }} on {{ $labels.instance }}"
          description: Every acknowledged write waits for an fdatasync on a majority of replicas. A good disk needs less than 5 ms.
          runbook: See what else uses the disk (`iostat -x 1`), whether a cloud volume is throttled, or whether the device reports errors (`dmesg`); then move the data folder or replace the node.

      - alert: MillraceFollowerReverted
        expr: increase(millrace_raft_followers_reverted_total[1h]) > 0
        labels:
          severity: critical
        annotations:
          summary: "a follower of {{ $labels.instance }} has lost log entries that it had acknowledged"
          description: A replica counted for a majority with entries that its disk does not have any more. With another loss, acknowledged messages could be gone.
          runbook: "The log of the leader names the node (\"do not trust its disk\"). If its data folder was restored from a backup or a snapshot, never do that; else its disk loses what was synced (write cache without power protection, a faulty volume). Start a new node, and take this one out with `millrace cluster remove NODE --lost`."

      - alert: MillraceCallsForgotten
        expr: max(increase(millrace_calls_forgotten_early_total[15m])) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "answers to {{ $value }} calls were forgotten in less than 5 minutes"
          description: A node remembers answers up to 512 MiB, about 15,000 calls a second. Beyond that a call that an SDK repeats late may take effect twice.
          runbook: "Spread the load over more nodes (`millrace cluster add` says how to start one). Until then, shorter time-outs of the SDKs (boto3: `read_timeout`) let retries come sooner."

      - alert: MillraceRuntimeStandsStill
        expr: rate(millrace_runtime_standstill_duration_seconds_sum[10m]) > 0.02
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "runtime threads of {{ $labels.instance }} stand still {{ $value | humanizePercentage }} of the time"
          description: A task keeps its thread for 50 ms and longer, again and again. Heartbeats and requests of all groups wait so long, and leaders may be lost.
          runbook: "The node's log names the tasks (\"a runtime thread stands still\"). Without enough processor time every task looks like that: compare with the use and the throttling of processors first. If there is enough, report the lines of the log."

      - alert: MillraceCheckpointsFail
        expr: increase(millrace_checkpoints_failed_total[15m]) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot write checkpoints"
          description: Without them the log cannot let anything go, and a restart has much to replay.
          runbook: The node's log says why. With "no space for a checkpoint" make room, and it goes on by itself. With "the checkpoint store has failed" the disk is the usual reason. Nothing is lost, restart the node once the disk works.

      - alert: MillraceCheckpointDamaged
        expr: millrace_checkpoints_put_aside > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} found {{ $value }} damaged checkpoints and put them aside"
          description: The disk gave back other bytes than were written. Each group concerned gets its state from another replica; the damaged files are kept until that is done.
          runbook: "`millrace cluster status` names the groups and the node's log the files (\"a checkpoint is damaged and was put aside\"). If the alert stays, no other replica could give the state: bring the group's other nodes back. Then look at the disk (`dmesg`, `smartctl -a`) and replace the node if it reports errors."

      - alert: MillraceReplicasDiverge
        expr: millrace_replicas_diverged > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} replicas of {{ $labels.instance }} have another state than their leaders"
          description: Replicas that applied the same entries are equal. One that is not has a damaged memory or disk, or this is a bug of the program. Clients may see different messages after a change of leader.
          runbook: "`millrace cluster verify` names the groups and nodes. If one node differs in several groups, take its memory and disk for broken: `millrace cluster drain` and replace it. If most replicas of a group agree, the odd one is wrong: stop that node, remove the group's file from its `checkpoints` folder and start it, and it takes the state from its leader. Should the leader be the odd one, `millrace cluster transfer` the group first. Keep the files and report the bug."

      - alert: MillraceDescriptorsRunOut
        expr: process_open_fds / process_max_fds > 0.9 and on (instance, job) millrace_build_info
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its file descriptors open"
          description: Connections and files of payloads take one each. Without any left the node accepts no clients and cannot write.
          runbook: Raise the limit of open files (LimitNOFILE, or the container runtime's) and restart the node.
