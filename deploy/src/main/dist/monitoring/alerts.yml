# What a person must hear of when a Lograft cluster is watched by Prometheus. Each alert has a page in docs/runbooks.
# One cluster is one scrape job; severity critical: somebody cannot write or read, or soon will not; warning: within the day.
#
# An alert must not clear because its data has disappeared. The last term of such an expression keeps a firing alert, with the
# value NaN, while its metric is absent and the cluster's metrics are incomplete. All rules are in one group, because only
# within a group do they see the recorded series of the same evaluation.
groups:
  - name: lograft
    rules:
      # Present while a target of the job is down, denied or without a controller, or a partition has no leader, and for two minutes more.
      - record: lograft:incomplete
        expr: >-
          count by (job) (
            min_over_time(up{job=~".*lograft.*"}[2m]) == 0
            or max_over_time(lograft_metrics_denied[2m]) > 0
            or min_over_time(lograft_session_live[2m]) == 0
            or max_over_time(lograft_partitions_offline[2m]) > 0
          )

      - alert: LograftNodeDown
        expr: up{job=~".*lograft.*"} == 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "Node {{ $labels.instance }} cannot be scraped"
          description: "Its process has exited, hangs or is unreachable, or it refuses the login of Prometheus. If it is down, a second failure may block writes."
          runbook: docs/runbooks/LograftNodeDown.md

      - alert: LograftMetricsDenied
        expr: lograft_metrics_denied == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.instance }} denies its metrics to Prometheus"
          description: "The node runs, but no other alert can fire for it."
          runbook: docs/runbooks/LograftMetricsDenied.md

      - alert: LograftNoController
        expr: >-
          max by (job) (lograft_controller_active) == 0
          or NaN * max without (alertname, alertstate, severity) (ALERTS{alertname="LograftNoController",alertstate="firing"})
            unless on (job) lograft_controller_active and on (job) lograft:incomplete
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
        expr: lograft_fenced == 1 or lograft_session_live == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.instance }} runs and is out of service"
          description: "The controller gives it no partitions to lead: it receives no heartbeats from the node, or the node is still starting."
          runbook: docs/runbooks/LograftBrokerFenced.md

      - alert: LograftRaftFollowerBehind
        expr: lograft_raft_follower_lag_entries > 1000 or lograft_raft_follower_silence_seconds > 120
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Voter {{ $labels.follower }} lacks entries of the metadata, or does not respond"
          description: "Until it catches up, the quorum tolerates one voter failure fewer."
          runbook: docs/runbooks/LograftRaftFollowerBehind.md

      # Partitions
      - alert: LograftPartitionsOffline
        expr: >-
          max by (job) (lograft_partitions_offline) > 0
          or NaN * max without (alertname, alertstate, severity) (ALERTS{alertname="LograftPartitionsOffline",alertstate="firing"})
            unless on (job) lograft_partitions_offline and on (job) lograft:incomplete
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $value | humanize }} partitions of {{ $labels.job }} have no leader"
          description: "Clients cannot produce to or consume from them until a replica with all acknowledged records is back online."
          runbook: docs/runbooks/LograftPartitionsOffline.md

      - alert: LograftPartitionDataLost
        expr: >-
          max by (job) (lograft_partitions_data_lost) > 0
          or NaN * max without (alertname, alertstate, severity) (ALERTS{alertname="LograftPartitionDataLost",alertstate="firing"})
            unless on (job) lograft_partitions_data_lost and on (job) lograft:incomplete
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

      - alert: LograftReplicaDamaged
        expr: >-
          increase(lograft_replicas_damaged_total[1h]) > 0
          or lograft_replicas_damaged_total > 0 and on (job, instance) time() - process_start_time_seconds < 3600
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.instance }} has found damaged replicas"
          description: "In the last hour, replicas were corrupt, empty or older. They are copied again from their leaders."
          runbook: docs/runbooks/LograftReplicaDamaged.md

      - alert: LograftUnderMinIsr
        expr: >-
          sum by (job) (lograft_partitions_under_min_isr) > 0
          or NaN * max without (alertname, alertstate, severity) (ALERTS{alertname="LograftUnderMinIsr",alertstate="firing"})
            unless on (job) lograft_partitions_under_min_isr and on (job) lograft:incomplete
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value | humanize }} partitions of {{ $labels.job }} refuse writes with acks=all"
          description: "They have fewer in-sync replicas than min.insync.replicas."
          runbook: docs/runbooks/LograftUnderMinIsr.md

      - alert: LograftUnderReplicated
        expr: >-
          sum by (job) (lograft_partitions_under_replicated) > 0
          or NaN * max without (alertname, alertstate, severity) (ALERTS{alertname="LograftUnderReplicated",alertstate="firing"})
            unless on (job) lograft_partitions_under_replicated and on (job) lograft:incomplete
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanize }} partitions of {{ $labels.job }} lack an in-sync replica"
          description: "A node is down, or a follower does not keep up. Another failure may stop writes."
          runbook: docs/runbooks/LograftUnderReplicated.md

      - alert: LograftBelowReplicationFactor
        expr: >-
          max by (job) (lograft_partitions_below_replication_factor) > 0
          or NaN * max without (alertname, alertstate, severity) (ALERTS{alertname="LograftBelowReplicationFactor",alertstate="firing"})
            unless on (job) lograft_partitions_below_replication_factor and on (job) lograft:incomplete
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanize }} partitions of {{ $labels.job }} are assigned too few replicas"
          description: "They survive fewer failures than the data beside them, until they are reassigned."
          runbook: docs/runbooks/LograftBelowReplicationFactor.md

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

      # Storage
      - alert: LograftDiskFailed
        expr: >-
          lograft_disks_failed > 0
          or NaN * max without (alertname, alertstate, severity) (ALERTS{alertname="LograftDiskFailed",alertstate="firing"})
            unless on (job, instance) lograft_disks_failed and on (job) lograft:incomplete
        labels:
          severity: critical
        annotations:
          summary: "Node {{ $labels.instance }} has {{ $value | humanize }} failed data directories"
          description: "A write or a sync failed, or the directory could not be opened. Its replicas are offline."
          runbook: docs/runbooks/LograftDiskFailed.md

      - alert: LograftDiskFull
        expr: >-
          lograft_disks_full > 0
          or NaN * max without (alertname, alertstate, severity) (ALERTS{alertname="LograftDiskFull",alertstate="firing"})
            unless on (job, instance) lograft_disks_full and on (job) lograft:incomplete
        labels:
          severity: critical
        annotations:
          summary: "A disk of node {{ $labels.instance }} is full"
          description: "Free space is below disk.reserve.bytes. Partitions that the node leads refuse producers."
          runbook: docs/runbooks/LograftDiskFull.md

      - alert: LograftDiskNearlyFull
        expr: >-
          lograft_disk_free_bytes - lograft_disk_reserve_bytes < 0.1 * lograft_disk_size_bytes
          or NaN * max without (alertname, alertstate, severity) (ALERTS{alertname="LograftDiskNearlyFull",alertstate="firing"})
            unless on (job, instance, directory) lograft_disk_free_bytes and on (job) lograft:incomplete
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

      # Groups, queues and transactions
      - alert: LograftGroupLagGrowing
        expr: >-
          max by (job, group, topic) (lograft_group_lag_seconds) > 60
            and max by (job, group, topic) (delta(lograft_group_lag_records[10m])) > 0
          or NaN * max without (alertname, alertstate, severity) (ALERTS{alertname="LograftGroupLagGrowing",alertstate="firing"})
            unless on (job, group, topic) lograft_group_lag_seconds and on (job) lograft:incomplete
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Group {{ $labels.group }} falls behind in {{ $labels.topic }}"
          description: "Its lag is growing, and the oldest unconsumed record is {{ $value | humanizeDuration }} old."
          runbook: docs/runbooks/LograftGroupLagGrowing.md

      - alert: LograftGroupLagUnknown
        expr: >-
          max by (job, group, topic) (lograft_group_lag_unknown_partitions) > 0
          or NaN * max without (alertname, alertstate, severity) (ALERTS{alertname="LograftGroupLagUnknown",alertstate="firing"})
            unless on (job, group, topic) lograft_group_lag_unknown_partitions and on (job) lograft:incomplete
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The lag of {{ $labels.group }} in {{ $labels.topic }} is unknown"
          description: "A member has committed nothing in a partition that has records, or a leader does not respond."
          runbook: docs/runbooks/LograftGroupLagUnknown.md

      - alert: LograftUnreadRecordsDeleted
        expr: >-
          max by (job, group, topic) (max_over_time(lograft_group_deleted_unread_records[1h])) > 0
          or sum by (job, topic) (increase(lograft_topic_fetches_below_start_total[1h])) > 0
        labels:
          severity: warning
        annotations:
          summary: "Records of {{ $labels.topic }} were deleted before a consumer read them"
          description: "In the last hour, retention or a deletion overtook the consumer{{ with $labels.group }} group {{ . }}{{ end }}."
          runbook: docs/runbooks/LograftUnreadRecordsDeleted.md
      - alert: LograftQueueRecordsWaiting
        expr: >-
          max by (job, queue, topic) (lograft_queue_oldest_waiting_seconds) > 300
          or NaN * max without (alertname, alertstate, severity) (ALERTS{alertname="LograftQueueRecordsWaiting",alertstate="firing"})
            unless on (job, queue, topic) lograft_queue_oldest_waiting_seconds and on (job) lograft:incomplete
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Records of {{ $labels.topic }} wait in queue {{ $labels.queue }}"
          description: "The oldest one has waited for a worker for {{ $value | humanizeDuration }}."
          runbook: docs/runbooks/LograftQueueRecordsWaiting.md
      - alert: LograftQueueRecordsFailing
        expr: >-
          max by (job, queue, topic) (lograft_queue_failing_records) > 0
          or NaN * max without (alertname, alertstate, severity) (ALERTS{alertname="LograftQueueRecordsFailing",alertstate="firing"})
            unless on (job, queue, topic) lograft_queue_failing_records and on (job) lograft:incomplete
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
          or NaN * max without (alertname, alertstate, severity) (ALERTS{alertname="LograftQueueRecordsDiscarded",alertstate="firing"})
            unless on (job, queue, topic) lograft_queue_discarded_records and on (job) lograft:incomplete
        labels:
          severity: warning
        annotations:
          summary: "Queue {{ $labels.queue }} has discarded records of {{ $labels.topic }}"
          description: "In the last hour, {{ $value }} records ended without being accepted and without a dead letter."
          runbook: docs/runbooks/LograftQueueRecordsDiscarded.md
      - alert: LograftTransactionOpenTooLong
        expr: >-
          lograft_transaction_oldest_open_seconds > 900
          or NaN * max without (alertname, alertstate, severity) (ALERTS{alertname="LograftTransactionOpenTooLong",alertstate="firing"})
            unless on (job, instance) lograft_transaction_oldest_open_seconds and on (job) lograft:incomplete
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "A transaction holds back consumers on {{ $labels.instance }}"
          description: "It has been open for {{ $value | humanizeDuration }}. Consumers with read_committed cannot read past it."
          runbook: docs/runbooks/LograftTransactionOpenTooLong.md

      # The process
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

      - alert: LograftClockWrong
        expr: abs(lograft_time_seconds - timestamp(lograft_time_seconds)) > 60
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from that of Prometheus by {{ $value | humanizeDuration }}"
          description: "With a clock that is ahead, retention deletes records too early."
          runbook: docs/runbooks/LograftClockWrong.md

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
        expr: >-
          lograft_tls_certificate_expiry_timestamp_seconds - time() < 14 * 86400
          or NaN * max without (alertname, alertstate, severity) (ALERTS{alertname="LograftCertificateExpiring",alertstate="firing"})
            unless on (job, instance) lograft_tls_certificate_expiry_timestamp_seconds and on (job) lograft:incomplete
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The {{ $labels.certificate }} certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: "After that, TLS connections to the node fail."
          runbook: docs/runbooks/LograftCertificateExpiring.md

      - alert: LograftCertificateReloadFailed
        expr: >-
          lograft_tls_reload_failed == 1
          or NaN * max without (alertname, alertstate, severity) (ALERTS{alertname="LograftCertificateReloadFailed",alertstate="firing"})
            unless on (job, instance) lograft_tls_reload_failed and on (job) lograft:incomplete
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.instance }} cannot use its changed TLS files"
          description: "It keeps the earlier certificate until that expires, and may not start again."
          runbook: docs/runbooks/LograftCertificateReloadFailed.md

      # Connect
      - alert: LograftConnectTaskFailed
        expr: >-
          sum by (job, connector) (kafka_connect_connector_task_status{status="failed"} or kafka_connect_connector_status{status="failed"}) > 0
          or NaN * max without (alertname, alertstate, severity) (ALERTS{alertname="LograftConnectTaskFailed",alertstate="firing"})
            unless on (job, connector) kafka_connect_connector_status and on (job) lograft:incomplete
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Connector {{ $labels.connector }} or one of its tasks has failed"
          description: "It stays failed until it is restarted."
          runbook: docs/runbooks/LograftConnectTaskFailed.md

      - alert: LograftConnectorCopiesNothing
        expr: >-
          sum by (job, connector) (kafka_connect_source_task_source_record_poll_total) == 0
          and on (job, connector) kafka_connect_connector_task_status{status="running"}
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "Source connector {{ $labels.connector }} has read no record"
          description: "Its tasks have been running for 30 minutes without reading anything."
          runbook: docs/runbooks/LograftConnectorCopiesNothing.md

      # SQL
      - alert: LograftSqlQueryStalled
        expr: >-
          lograft_sql_query_up == 0
          or NaN * max without (alertname, alertstate, severity) (ALERTS{alertname="LograftSqlQueryStalled",alertstate="firing"})
            unless on (job, query) lograft_sql_query_up and on (job) lograft:incomplete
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

      # Cluster links
      - alert: LograftLinkBehind
        expr: >-
          (max by (job, link) (lograft_link_lag_seconds) > 60
          or max by (job, link) (lograft_link_stopped_partitions) > 0
          or max by (job, link) (lograft_link_problems) > 0)
          unless max by (job, link) (lograft_link_paused) == 1
          or NaN * max without (alertname, alertstate, severity) (ALERTS{alertname="LograftLinkBehind",alertstate="firing"})
            unless on (job, link) lograft_link_paused and on (job) lograft:incomplete
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The cluster link {{ $labels.link }} does not keep up with its source"
          description: "It lags, has stopped a partition, or cannot follow a topic or a group."
          runbook: docs/runbooks/LograftLinkBehind.md

      - alert: LograftLinkPaused
        expr: >-
          max by (job, link) (lograft_link_paused) == 1
          or NaN * max without (alertname, alertstate, severity) (ALERTS{alertname="LograftLinkPaused",alertstate="firing"})
            unless on (job, link) lograft_link_paused and on (job) lograft:incomplete
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The cluster link {{ $labels.link }} is paused"
          description: "It has copied nothing for an hour."
          runbook: docs/runbooks/LograftLinkPaused.md

      - alert: LograftLinkMissedRecords
        expr: sum by (job, link) (increase(lograft_link_missed_offsets_total[1h])) > 0
        labels:
          severity: warning
        annotations:
          summary: "The cluster link {{ $labels.link }} has missed records"
          description: "In the last hour, the source deleted about {{ $value | humanize }} offsets before they were copied."
          runbook: docs/runbooks/LograftLinkMissedRecords.md

      # Tiered storage
      - alert: LograftTieredStorageBehind
        expr: >-
          lograft_remote_problems > 0 or lograft_remote_upload_overdue_seconds > 0
          or NaN * max without (alertname, alertstate, severity) (ALERTS{alertname="LograftTieredStorageBehind",alertstate="firing"})
            unless on (job, instance) lograft_remote_problems and on (job) lograft:incomplete
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Records of {{ $labels.instance }} do not reach tiered storage"
          description: "Its disks fill, and a restore would lose more than the upload interval."
          runbook: docs/runbooks/LograftTieredStorageBehind.md

      - alert: LograftObjectsLost
        expr: >-
          sum by (job) (lograft_remote_lost_objects) > 0
          or NaN * max without (alertname, alertstate, severity) (ALERTS{alertname="LograftObjectsLost",alertstate="firing"})
            unless on (job) lograft_remote_lost_objects and on (job) lograft:incomplete
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The object store of {{ $labels.job }} has lost {{ $value | humanize }} objects"
          description: "Consumers of their records wait, and a restore of their topics fails."
          runbook: docs/runbooks/LograftObjectsLost.md
