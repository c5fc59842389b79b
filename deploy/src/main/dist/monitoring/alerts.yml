# What a person must hear of when a Lograft cluster is watched by Prometheus. Each alert has a page in docs/runbooks.
# One cluster is one scrape job; severity critical: somebody cannot write or read, or soon will not; warning: within the day.
groups:
  - name: lograft-cluster
    rules:
      - alert: LograftNodeDown
        expr: up{job=~".*lograft.*"} == 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "Node {{ $labels.instance }} is not responding"
          description: "Its process has exited, hangs, or is unreachable. Other brokers took over its partitions; a second failure may block writes."
          runbook: docs/runbooks/LograftNodeDown.md

      - alert: LograftNoController
        expr: max by (job) (lograft_controller_active) == 0
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "Cluster {{ $labels.job }} has no controller"
          description: "Writes wait, and no leader that fails is replaced. A majority of quorum.voters must run and reach each other."
          runbook: docs/runbooks/LograftNoController.md

      - alert: LograftControllerUnstable
        expr: sum by (job) (increase(lograft_controller_activations_total[15m])) > 3
        labels:
          severity: warning
        annotations:
          summary: "The controller of {{ $labels.job }} changes repeatedly"
          description: "{{ $value | humanize }} times in 15 minutes."
          runbook: docs/runbooks/LograftControllerUnstable.md

      - alert: LograftBrokerFenced
        expr: lograft_fenced == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.instance }} runs and is out of service"
          description: "The controller gives it no partitions to lead: it receives no heartbeats from the node, or the node is still starting."
          runbook: docs/runbooks/LograftBrokerFenced.md

      - alert: LograftRaftFollowerBehind
        expr: lograft_raft_follower_lag_entries > 1000
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Voter {{ $labels.follower }} lacks {{ $value | humanize }} entries of the metadata"
          description: "Until it catches up, the quorum tolerates one voter failure fewer."
          runbook: docs/runbooks/LograftRaftFollowerBehind.md

  - name: lograft-partitions
    rules:
      - alert: LograftPartitionsOffline
        expr: max by (job) (lograft_partitions_offline) > 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $value | humanize }} partitions of {{ $labels.job }} have no leader"
          description: "Clients cannot produce to or consume from them until a replica with all acknowledged records is back online."
          runbook: docs/runbooks/LograftPartitionsOffline.md

      - alert: LograftPartitionDataLost
        expr: max by (job) (lograft_partitions_data_lost) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $value | humanize }} partitions of {{ $labels.job }} have lost data and wait for an operator"
          description: "Bring their disks back, or accept the loss with: lograft topic elect-leaders --accept-loss"
          runbook: docs/runbooks/LograftPartitionDataLost.md

      # Such an election often follows a restart, before the first scrape. The second term covers a counter that is new,
      # or that has the same value as before the restart.
      - alert: LograftLossyElection
        expr: >-
          sum by (job, cause) (
            increase(lograft_lossy_elections_total[1h]) > 0
            or lograft_lossy_elections_total > 0 and on (job, instance) time() - process_start_time_seconds < 3600
          )
        labels:
          severity: critical
        annotations:
          summary: "Partitions of {{ $labels.job }} may have lost acknowledged records ({{ $labels.cause }})"
          description: "In the last hour, a replica was elected that was not known to have all acknowledged records."
          runbook: docs/runbooks/LograftLossyElection.md

      - alert: LograftUnderMinIsr
        expr: sum by (job) (lograft_partitions_under_min_isr) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value | humanize }} partitions of {{ $labels.job }} refuse writes with acks=all"
          description: "They have fewer in-sync replicas than min.insync.replicas."
          runbook: docs/runbooks/LograftUnderMinIsr.md

      - alert: LograftUnderReplicated
        expr: sum by (job) (lograft_partitions_under_replicated) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanize }} partitions of {{ $labels.job }} lack an in-sync replica"
          description: "A node is down, or a follower does not keep up. Another failure may stop writes."
          runbook: docs/runbooks/LograftUnderReplicated.md

      - alert: LograftProduceSlow
        expr: |
          histogram_quantile(0.99, sum by (job, instance, le) (rate(lograft_requests_seconds_bucket{request="produce"}[5m]))) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.instance }} acknowledges slowly: p99 {{ $value | humanizeDuration }}"
          description: "An acknowledgement waits for the disks of all in-sync replicas."
          runbook: docs/runbooks/LograftProduceSlow.md

  - name: lograft-storage
    rules:
      - alert: LograftDiskFailed
        expr: lograft_disks_failed > 0
        labels:
          severity: critical
        annotations:
          summary: "Node {{ $labels.instance }} has {{ $value | humanize }} failed data directories"
          description: "A write or a sync failed, or the directory could not be opened. Its replicas are offline."
          runbook: docs/runbooks/LograftDiskFailed.md

      - alert: LograftDiskFull
        expr: lograft_disks_full > 0
        labels:
          severity: critical
        annotations:
          summary: "A disk of node {{ $labels.instance }} is full"
          description: "Free space is below disk.reserve.bytes. Partitions that the node leads refuse producers."
          runbook: docs/runbooks/LograftDiskFull.md

      - alert: LograftDiskNearlyFull
        expr: lograft_disk_free_bytes - lograft_disk_reserve_bytes < 0.1 * lograft_disk_size_bytes
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.directory }} on {{ $labels.instance }} has {{ $value | humanize1024 }}B of free space above the reserve"
          description: "Less than a tenth of the disk is left above disk.reserve.bytes, below which records are refused."
          runbook: docs/runbooks/LograftDiskNearlyFull.md

      - alert: LograftFlushSlow
        expr: |
          histogram_quantile(0.99, sum by (job, instance, directory, le) (rate(lograft_flush_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Syncs of {{ $labels.directory }} on {{ $labels.instance }} are slow: p99 {{ $value | humanizeDuration }}"
          description: "Every acknowledgement of its partitions waits for them."
          runbook: docs/runbooks/LograftFlushSlow.md

  - name: lograft-clients
    rules:
      - alert: LograftGroupLagGrowing
        expr: |
          max by (job, group, topic) (lograft_group_lag_seconds) > 60
            and max by (job, group, topic) (delta(lograft_group_lag_records[10m])) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Group {{ $labels.group }} falls behind in {{ $labels.topic }}"
          description: "Its lag is growing, and the oldest unconsumed record is {{ $value | humanizeDuration }} old."
          runbook: docs/runbooks/LograftGroupLagGrowing.md
      - alert: LograftQueueRecordsWaiting
        expr: max by (job, queue, topic) (lograft_queue_oldest_waiting_seconds) > 300
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Records of {{ $labels.topic }} wait in queue {{ $labels.queue }}"
          description: "The oldest one has waited for a worker for {{ $value | humanizeDuration }}."
          runbook: docs/runbooks/LograftQueueRecordsWaiting.md
      - alert: LograftQueueRecordsFailing
        expr: max by (job, queue, topic) (lograft_queue_failing_records) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Records of {{ $labels.topic }} keep failing in queue {{ $labels.queue }}"
          description: "{{ $value }} records are retried without success. Retention deletes them if that continues."
          runbook: docs/runbooks/LograftQueueRecordsFailing.md
      - alert: LograftQueueRecordsDiscarded
        expr: >-
          max by (job, queue, topic) (lograft_queue_discarded_records)
            - min by (job, queue, topic) (min_over_time(lograft_queue_discarded_records[1h])) > 0
        labels:
          severity: warning
        annotations:
          summary: "Queue {{ $labels.queue }} has discarded records of {{ $labels.topic }}"
          description: "In the last hour, {{ $value }} records ended without being accepted and without a dead letter."
          runbook: docs/runbooks/LograftQueueRecordsDiscarded.md
      - alert: LograftTransactionOpenTooLong
        expr: lograft_transaction_oldest_open_seconds > 900
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "A transaction holds back consumers on {{ $labels.instance }}"
          description: "It has been open for {{ $value | humanizeDuration }}. Consumers with read_committed cannot read past it."
          runbook: docs/runbooks/LograftTransactionOpenTooLong.md

  - name: lograft-process
    rules:
      - alert: LograftGarbageCollection
        expr: sum by (job, instance) (rate(jvm_gc_seconds_total{job=~".*lograft.*"}[5m])) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.instance }} spends {{ $value | humanizePercentage }} of its time on garbage collection"
          description: "Its heap is too small for what it does."
          runbook: docs/runbooks/LograftGarbageCollection.md

      - alert: LograftOpenFiles
        expr: process_files_open_files{job=~".*lograft.*"} / process_files_max_files > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.instance }} uses {{ $value | humanizePercentage }} of the files it may open"
          description: "At the limit it can neither open logs nor take connections."
          runbook: docs/runbooks/LograftOpenFiles.md

      - alert: LograftLimitReached
        expr: lograft_limit_reached == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.instance }} refuses clients at the limit {{ $labels.limit }}"
          description: "Clients that it already serves keep working. New ones wait or fail."
          runbook: docs/runbooks/LograftLimitReached.md

      - alert: LograftCertificateExpiring
        expr: lograft_tls_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The {{ $labels.certificate }} certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: "After that, TLS connections to the node fail."
          runbook: docs/runbooks/LograftCertificateExpiring.md

  - name: lograft-connect
    rules:
      - alert: LograftConnectTaskFailed
        expr: sum by (job, connector) (kafka_connect_connector_task_status{status="failed"} or kafka_connect_connector_status{status="failed"}) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Connector {{ $labels.connector }} or one of its tasks has failed"
          description: "It stays failed until it is restarted."
          runbook: docs/runbooks/LograftConnectTaskFailed.md

  - name: lograft-sql
    rules:
      - alert: LograftSqlQueryStalled
        expr: lograft_sql_query_up == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The persistent query {{ $labels.query }} commits no results"
          description: "It has failed, or has not completed a checkpoint for a long time."
          runbook: docs/runbooks/LograftSqlQueryStalled.md

      - alert: LograftSqlQueryDropsRecords
        expr: >-
          increase(lograft_sql_query_records_skipped_total[15m]) > 0
          or increase(lograft_sql_query_records_late_total[15m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "The persistent query {{ $labels.query }} leaves records out"
          description: "It could not read or write them, or they arrived after the grace period."
          runbook: docs/runbooks/LograftSqlQueryDropsRecords.md

  - name: lograft-links
    rules:
      - alert: LograftLinkBehind
        expr: >-
          (max by (job, link) (lograft_link_lag_seconds) > 60
          or max by (job, link) (lograft_link_stopped_partitions) > 0
          or max by (job, link) (lograft_link_problems) > 0)
          unless max by (job, link) (lograft_link_paused) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The cluster link {{ $labels.link }} does not keep up with its source"
          description: "It lags, has stopped a partition, or cannot follow a topic or a group."
          runbook: docs/runbooks/LograftLinkBehind.md

  - name: lograft-tiered-storage
    rules:
      - alert: LograftTieredStorageBehind
        expr: lograft_remote_problems > 0 or lograft_remote_upload_overdue_seconds > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Records of {{ $labels.instance }} do not reach tiered storage"
          description: "Its disks fill, and a restore would lose more than the upload interval."
          runbook: docs/runbooks/LograftTieredStorageBehind.md
