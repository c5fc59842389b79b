# Each alert fires where it should, and keeps quiet where it nearly should: promtool test rules alerts_test.yml
rule_files:
  - ../../main/dist/monitoring/alerts.yml
evaluation_interval: 15s
tests:
  # LograftNodeDown
  - interval: 1m
    input_series:
      - series: 'up{instance="a:9095",job="lograft"}'
        values: '1 1 0x20'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftNodeDown",alertstate="firing"}
        eval_time: 4m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftNodeDown",alertstate="firing",severity="critical",instance="a:9095",job="lograft"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'up{instance="a:9095",job="lograft"}'
        values: '1x20'
    alert_rule_test:
      - alertname: LograftNodeDown
        eval_time: 4m
        exp_alerts: []
  # LograftNoController
  - interval: 1m
    input_series:
      - series: 'lograft_controller_active{instance="a:9095",job="lograft"}'
        values: '1 0x20'
      - series: 'lograft_controller_active{instance="b:9095",job="lograft"}'
        values: '0x21'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftNoController",alertstate="firing"}
        eval_time: 3m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftNoController",alertstate="firing",severity="critical",job="lograft"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_controller_active{instance="a:9095",job="lograft"}'
        values: '1 0x20'
      - series: 'lograft_controller_active{instance="b:9095",job="lograft"}'
        values: '0 1x20'
    alert_rule_test:
      - alertname: LograftNoController
        eval_time: 3m
        exp_alerts: []
  # LograftControllerUnstable
  - interval: 1m
    input_series:
      - series: 'lograft_controller_activations_total{instance="a:9095",job="lograft"}'
        values: '0+1x20'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftControllerUnstable",alertstate="firing"}
        eval_time: 16m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftControllerUnstable",alertstate="firing",severity="warning",job="lograft"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_controller_activations_total{instance="a:9095",job="lograft"}'
        values: '0 1 1 2x20'
    alert_rule_test:
      - alertname: LograftControllerUnstable
        eval_time: 16m
        exp_alerts: []
  # LograftBrokerFenced
  - interval: 1m
    input_series:
      - series: 'lograft_fenced{instance="a:9095",job="lograft"}'
        values: '0x20'
      - series: 'lograft_session_live{instance="a:9095",job="lograft"}'
        values: '0x20'
    promql_expr_test:
      - expr: count(ALERTS{alertname="LograftBrokerFenced",alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_fenced{instance="a:9095",job="lograft"}'
        values: '1x20'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftBrokerFenced",alertstate="firing"}
        eval_time: 5m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftBrokerFenced",alertstate="firing",severity="warning",instance="a:9095",job="lograft"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_fenced{instance="a:9095",job="lograft"}'
        values: '1 0x20'
    alert_rule_test:
      - alertname: LograftBrokerFenced
        eval_time: 5m
        exp_alerts: []
  # LograftRaftFollowerBehind
  - interval: 1m
    input_series:
      - series: 'lograft_raft_follower_silence_seconds{instance="a:9095",job="lograft",follower="2"}'
        values: '0+60x20'
    promql_expr_test:
      - expr: count(ALERTS{alertname="LograftRaftFollowerBehind",alertstate="firing"})
        eval_time: 9m
        exp_samples:
          - value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_raft_follower_lag_entries{instance="a:9095",job="lograft",follower="2"}'
        values: '0+1000x20'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftRaftFollowerBehind",alertstate="firing"}
        eval_time: 7m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftRaftFollowerBehind",alertstate="firing",severity="warning",instance="a:9095",job="lograft",follower="2"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_raft_follower_lag_entries{instance="a:9095",job="lograft",follower="2"}'
        values: '5000 3x20'
    alert_rule_test:
      - alertname: LograftRaftFollowerBehind
        eval_time: 7m
        exp_alerts: []
  # LograftPartitionDataLost
  - interval: 1m
    input_series:
      - series: 'lograft_partitions_data_lost{instance="a:9095",job="lograft"}'
        values: '2x20'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftPartitionDataLost",alertstate="firing"}
        eval_time: 1m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftPartitionDataLost",alertstate="firing",severity="critical",job="lograft"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_partitions_data_lost{instance="a:9095",job="lograft"}'
        values: '0x20'
    alert_rule_test:
      - alertname: LograftPartitionDataLost
        eval_time: 2m
        exp_alerts: []
  # LograftLossyElection
  - interval: 1m
    input_series:
      - series: 'lograft_lossy_elections_total{instance="a:9095",job="lograft",cause="unclean"}'
        values: '0x70 1x80'
      - series: 'process_start_time_seconds{instance="a:9095",job="lograft"}'
        values: '0x150'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftLossyElection",alertstate="firing"}
        eval_time: 75m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftLossyElection",alertstate="firing",severity="critical",job="lograft",cause="unclean"}'
            value: 1
    alert_rule_test:
      - alertname: LograftLossyElection
        eval_time: 140m
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'lograft_lossy_elections_total{instance="a:9095",job="lograft",cause="flush_async"}'
        values: '1x90'
      - series: 'process_start_time_seconds{instance="a:9095",job="lograft"}'
        values: '0x70 4200x19'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftLossyElection",alertstate="firing"}
        eval_time: 75m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftLossyElection",alertstate="firing",severity="critical",job="lograft",cause="flush_async"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_lossy_elections_total{instance="a:9095",job="lograft",cause="accepted"}'
        values: '0x20'
      - series: 'process_start_time_seconds{instance="a:9095",job="lograft"}'
        values: '0x20'
    alert_rule_test:
      - alertname: LograftLossyElection
        eval_time: 10m
        exp_alerts: []
  # LograftReplicaDamaged
  - interval: 1m
    input_series:
      - series: 'lograft_replicas_damaged_total{instance="a:9095",job="lograft"}'
        values: '2x90 3x90'
      - series: 'process_start_time_seconds{instance="a:9095",job="lograft"}'
        values: '0x180'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftReplicaDamaged",alertstate="firing"}
        eval_time: 5m
        exp_samples: &damaged
          - labels: 'ALERTS{alertname="LograftReplicaDamaged",alertstate="firing",severity="warning",job="lograft",instance="a:9095"}'
            value: 1
      - expr: ALERTS{alertname="LograftReplicaDamaged",alertstate="firing"}
        eval_time: 95m
        exp_samples: *damaged
    alert_rule_test:
      - alertname: LograftReplicaDamaged
        eval_time: 80m
        exp_alerts: []
  # LograftClockWrong
  - interval: 1m
    input_series:
      - series: 'lograft_time_seconds{instance="a:9095",job="lograft"}'
        values: '5+60x10 4260+60x10'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftClockWrong",alertstate="firing"}
        eval_time: 18m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftClockWrong",alertstate="firing",severity="warning",job="lograft",instance="a:9095"}'
            value: 1
    alert_rule_test:
      - alertname: LograftClockWrong
        eval_time: 10m
        exp_alerts: []
  # LograftPartitionsOffline
  - interval: 1m
    input_series:
      - series: 'lograft_partitions_offline{instance="a:9095",job="lograft"}'
        values: '2x20'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftPartitionsOffline",alertstate="firing"}
        eval_time: 2m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftPartitionsOffline",alertstate="firing",severity="critical",job="lograft"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_partitions_offline{instance="a:9095",job="lograft"}'
        values: '0x20'
    alert_rule_test:
      - alertname: LograftPartitionsOffline
        eval_time: 2m
        exp_alerts: []
  # LograftUnderMinIsr
  - interval: 1m
    input_series:
      - series: 'lograft_partitions_under_min_isr{instance="a:9095",job="lograft"}'
        values: '2x20'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftUnderMinIsr",alertstate="firing"}
        eval_time: 2m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftUnderMinIsr",alertstate="firing",severity="critical",job="lograft"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_partitions_under_min_isr{instance="a:9095",job="lograft"}'
        values: '2 0x20'
    alert_rule_test:
      - alertname: LograftUnderMinIsr
        eval_time: 2m
        exp_alerts: []
  # LograftUnderReplicated
  - interval: 1m
    input_series:
      - series: 'lograft_partitions_under_replicated{instance="a:9095",job="lograft"}'
        values: '2x20'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftUnderReplicated",alertstate="firing"}
        eval_time: 7m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftUnderReplicated",alertstate="firing",severity="warning",job="lograft"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_partitions_under_replicated{instance="a:9095",job="lograft"}'
        values: '2 2 2 0x20'
    alert_rule_test:
      - alertname: LograftUnderReplicated
        eval_time: 7m
        exp_alerts: []
  # LograftProduceSlow
  - interval: 1m
    input_series:
      - series: 'lograft_requests_seconds_bucket{instance="a:9095",job="lograft",request="produce",le="1.0"}'
        values: '0+60x30'
      - series: 'lograft_requests_seconds_bucket{instance="a:9095",job="lograft",request="produce",le="2.0"}'
        values: '0+100x30'
      - series: 'lograft_requests_seconds_bucket{instance="a:9095",job="lograft",request="produce",le="+Inf"}'
        values: '0+100x30'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftProduceSlow",alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftProduceSlow",alertstate="firing",severity="warning",instance="a:9095",job="lograft"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_requests_seconds_bucket{instance="a:9095",job="lograft",request="produce",le="1.0"}'
        values: '0+100x30'
      - series: 'lograft_requests_seconds_bucket{instance="a:9095",job="lograft",request="produce",le="2.0"}'
        values: '0+100x30'
      - series: 'lograft_requests_seconds_bucket{instance="a:9095",job="lograft",request="produce",le="+Inf"}'
        values: '0+100x30'
    alert_rule_test:
      - alertname: LograftProduceSlow
        eval_time: 20m
        exp_alerts: []
  # LograftDiskFailed
  - interval: 1m
    input_series:
      - series: 'lograft_disks_failed{instance="a:9095",job="lograft"}'
        values: '0 1x20'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftDiskFailed",alertstate="firing"}
        eval_time: 1m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftDiskFailed",alertstate="firing",severity="critical",instance="a:9095",job="lograft"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_disks_failed{instance="a:9095",job="lograft"}'
        values: '0x20'
    alert_rule_test:
      - alertname: LograftDiskFailed
        eval_time: 1m
        exp_alerts: []
  # LograftDiskFull
  - interval: 1m
    input_series:
      - series: 'lograft_disks_full{instance="a:9095",job="lograft"}'
        values: '0 1x20'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftDiskFull",alertstate="firing"}
        eval_time: 1m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftDiskFull",alertstate="firing",severity="critical",instance="a:9095",job="lograft"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_disks_full{instance="a:9095",job="lograft"}'
        values: '0x20'
    alert_rule_test:
      - alertname: LograftDiskFull
        eval_time: 1m
        exp_alerts: []
  # LograftDiskNearlyFull
  - interval: 1m
    input_series:
      - series: 'lograft_disk_free_bytes{instance="a:9095",job="lograft",directory="/d"}'
        values: '110x20'
      - series: 'lograft_disk_reserve_bytes{instance="a:9095",job="lograft",directory="/d"}'
        values: '20x20'
      - series: 'lograft_disk_size_bytes{instance="a:9095",job="lograft",directory="/d"}'
        values: '1000x20'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftDiskNearlyFull",alertstate="firing"}
        eval_time: 7m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftDiskNearlyFull",alertstate="firing",severity="warning",instance="a:9095",job="lograft",directory="/d"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_disk_free_bytes{instance="a:9095",job="lograft",directory="/d"}'
        values: '130x20'
      - series: 'lograft_disk_reserve_bytes{instance="a:9095",job="lograft",directory="/d"}'
        values: '20x20'
      - series: 'lograft_disk_size_bytes{instance="a:9095",job="lograft",directory="/d"}'
        values: '1000x20'
    alert_rule_test:
      - alertname: LograftDiskNearlyFull
        eval_time: 7m
        exp_alerts: []
  # LograftFlushSlow
  - interval: 1m
    input_series:
      - series: 'lograft_flush_seconds_bucket{instance="a:9095",job="lograft",directory="/d",le="0.5"}'
        values: '0+60x30'
      - series: 'lograft_flush_seconds_bucket{instance="a:9095",job="lograft",directory="/d",le="1.0"}'
        values: '0+100x30'
      - series: 'lograft_flush_seconds_bucket{instance="a:9095",job="lograft",directory="/d",le="+Inf"}'
        values: '0+100x30'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftFlushSlow",alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftFlushSlow",alertstate="firing",severity="warning",instance="a:9095",job="lograft",directory="/d"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_flush_seconds_bucket{instance="a:9095",job="lograft",directory="/d",le="0.5"}'
        values: '0+100x30'
      - series: 'lograft_flush_seconds_bucket{instance="a:9095",job="lograft",directory="/d",le="1.0"}'
        values: '0+100x30'
      - series: 'lograft_flush_seconds_bucket{instance="a:9095",job="lograft",directory="/d",le="+Inf"}'
        values: '0+100x30'
    alert_rule_test:
      - alertname: LograftFlushSlow
        eval_time: 20m
        exp_alerts: []
  # LograftGroupLagGrowing
  - interval: 1m
    input_series:
      - series: 'lograft_group_lag_records{instance="a:9095",job="lograft",group="g",topic="t"}'
        values: '0+500x30'
      - series: 'lograft_group_lag_seconds{instance="a:9095",job="lograft",group="g",topic="t"}'
        values: '0+60x30'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftGroupLagGrowing",alertstate="firing"}
        eval_time: 25m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftGroupLagGrowing",alertstate="firing",severity="warning",job="lograft",group="g",topic="t"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_group_lag_records{instance="a:9095",job="lograft",group="g",topic="t"}'
        values: '90000-500x30'
      - series: 'lograft_group_lag_seconds{instance="a:9095",job="lograft",group="g",topic="t"}'
        values: '600x30'
    alert_rule_test:
      - alertname: LograftGroupLagGrowing
        eval_time: 25m
        exp_alerts: []
  # LograftQueueRecordsWaiting
  - interval: 1m
    input_series:
      - series: 'lograft_queue_oldest_waiting_seconds{instance="a:9095",job="lograft",queue="q",topic="t"}'
        values: '0+60x30'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftQueueRecordsWaiting",alertstate="firing"}
        eval_time: 15m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftQueueRecordsWaiting",alertstate="firing",severity="warning",job="lograft",queue="q",topic="t"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_queue_oldest_waiting_seconds{instance="a:9095",job="lograft",queue="q",topic="t"}'
        values: '200x30'
    alert_rule_test:
      - alertname: LograftQueueRecordsWaiting
        eval_time: 25m
        exp_alerts: []
  # LograftQueueRecordsFailing
  - interval: 1m
    input_series:
      - series: 'lograft_queue_failing_records{instance="a:9095",job="lograft",queue="q",topic="t"}'
        values: '1x30'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftQueueRecordsFailing",alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftQueueRecordsFailing",alertstate="firing",severity="warning",job="lograft",queue="q",topic="t"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_queue_failing_records{instance="a:9095",job="lograft",queue="q",topic="t"}'
        values: '1x5 0x25'
    alert_rule_test:
      - alertname: LograftQueueRecordsFailing
        eval_time: 20m
        exp_alerts: []
  # LograftQueueRecordsDiscarded
  - interval: 1m
    input_series:
      - series: 'lograft_queue_discarded_records{instance="a:9095",job="lograft",queue="q",topic="t"}'
        values: '4x10 5x20'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftQueueRecordsDiscarded",alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftQueueRecordsDiscarded",alertstate="firing",severity="warning",job="lograft",queue="q",topic="t"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_queue_discarded_records{instance="a:9095",job="lograft",queue="q",topic="t"}'
        values: '4x10 0x20'
    alert_rule_test:
      - alertname: LograftQueueRecordsDiscarded
        eval_time: 20m
        exp_alerts: []
  # LograftGarbageCollection
  - interval: 1m
    input_series:
      - series: 'jvm_gc_seconds_total{instance="a:9095",job="lograft",gc="Copy"}'
        values: '0+12x30'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftGarbageCollection",alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftGarbageCollection",alertstate="firing",severity="warning",instance="a:9095",job="lograft"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'jvm_gc_seconds_total{instance="a:9095",job="lograft",gc="Copy"}'
        values: '0+3x30'
    alert_rule_test:
      - alertname: LograftGarbageCollection
        eval_time: 20m
        exp_alerts: []
  # LograftOpenFiles
  - interval: 1m
    input_series:
      - series: 'process_files_open_files{instance="a:9095",job="lograft"}'
        values: '900x20'
      - series: 'process_files_max_files{instance="a:9095",job="lograft"}'
        values: '1000x20'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftOpenFiles",alertstate="firing"}
        eval_time: 7m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftOpenFiles",alertstate="firing",severity="warning",instance="a:9095",job="lograft"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'process_files_open_files{instance="a:9095",job="lograft"}'
        values: '700x20'
      - series: 'process_files_max_files{instance="a:9095",job="lograft"}'
        values: '1000x20'
    alert_rule_test:
      - alertname: LograftOpenFiles
        eval_time: 7m
        exp_alerts: []
  # LograftLimitReached
  - interval: 1m
    input_series:
      - series: 'lograft_limit_reached{instance="a:9095",job="lograft",limit="open_files"}'
        values: '1x20'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftLimitReached",alertstate="firing"}
        eval_time: 4m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftLimitReached",alertstate="firing",severity="warning",instance="a:9095",job="lograft",limit="open_files"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_limit_reached{instance="a:9095",job="lograft",limit="open_files"}'
        values: '0 1 0x20'
    alert_rule_test:
      - alertname: LograftLimitReached
        eval_time: 4m
        exp_alerts: []
  # LograftCertificateExpiring
  - interval: 1m
    input_series:
      - series: 'lograft_tls_certificate_expiry_timestamp_seconds{certificate="node",instance="a:9095",job="lograft"}'
        values: '1210200x20'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftCertificateExpiring",alertstate="firing"}
        eval_time: 18m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftCertificateExpiring",alertstate="firing",severity="warning",certificate="node",instance="a:9095",job="lograft"}'
            value: 1
    alert_rule_test:
      - alertname: LograftCertificateExpiring
        eval_time: 9m
        exp_alerts: []
  # LograftTransactionOpenTooLong
  - interval: 1m
    input_series:
      - series: 'lograft_transaction_oldest_open_seconds{instance="a:9095",job="lograft"}'
        values: '0+60x20'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftTransactionOpenTooLong",alertstate="firing"}
        eval_time: 18m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftTransactionOpenTooLong",alertstate="firing",severity="warning",instance="a:9095",job="lograft"}'
            value: 1
    alert_rule_test:
      - alertname: LograftTransactionOpenTooLong
        eval_time: 10m
        exp_alerts: []
  # LograftConnectTaskFailed
  - interval: 1m
    input_series:
      - series: 'kafka_connect_connector_task_status{job="connect",connector="orders",task="0",status="running"}'
        values: '1x10'
      - series: 'kafka_connect_connector_task_status{job="connect",connector="orders",task="1",status="failed"}'
        values: '_x5 1x5'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftConnectTaskFailed",alertstate="firing"}
        eval_time: 8m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftConnectTaskFailed",alertstate="firing",severity="warning",connector="orders",job="connect"}'
            value: 1
    alert_rule_test:
      - alertname: LograftConnectTaskFailed
        eval_time: 4m
        exp_alerts: []
  # LograftSqlQueryStalled
  - interval: 1m
    input_series:
      - series: 'lograft_sql_query_up{job="sql",query="CTAS_A_1"}'
        values: '1x10'
      - series: 'lograft_sql_query_up{job="sql",query="CTAS_B_2"}'
        values: '1x2 0x8'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftSqlQueryStalled",alertstate="firing"}
        eval_time: 9m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftSqlQueryStalled",alertstate="firing",severity="warning",query="CTAS_B_2",job="sql"}'
            value: 1
    alert_rule_test:
      - alertname: LograftSqlQueryStalled
        eval_time: 6m
        exp_alerts: []
  # LograftSqlQueryDropsRecords
  - interval: 1m
    input_series:
      - series: 'lograft_sql_query_records_late_total{job="sql",query="CTAS_A_1"}'
        values: '0x5 3x5'
      - series: 'lograft_sql_query_records_skipped_total{job="sql",query="CTAS_B_2"}'
        values: '0x5 1x5'
      - series: 'lograft_sql_query_records_skipped_total{job="sql",query="CTAS_C_3"}'
        values: '4x10'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftSqlQueryDropsRecords",alertstate="firing"}
        eval_time: 9m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftSqlQueryDropsRecords",alertstate="firing",severity="warning",query="CTAS_A_1",job="sql"}'
            value: 1
          - labels: 'ALERTS{alertname="LograftSqlQueryDropsRecords",alertstate="firing",severity="warning",query="CTAS_B_2",job="sql"}'
            value: 1
    alert_rule_test:
      - alertname: LograftSqlQueryDropsRecords
        eval_time: 4m
        exp_alerts: []
  # LograftLinkBehind
  - interval: 1m
    input_series:
      - series: 'lograft_link_lag_seconds{job="lograft",link="late",topic="orders"}'
        values: '0x2 90x8'
      - series: 'lograft_link_lag_seconds{job="lograft",link="paused",topic="payments"}'
        values: '90x10'
      - series: 'lograft_link_paused{job="lograft",link="paused"}'
        values: '1x10'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftLinkBehind",alertstate="firing"}
        eval_time: 9m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftLinkBehind",alertstate="firing",severity="warning",link="late",job="lograft"}'
            value: 1
    alert_rule_test:
      - alertname: LograftLinkBehind
        eval_time: 6m
        exp_alerts: []

  # LograftTieredStorageBehind
  - interval: 1m
    input_series:
      - series: 'lograft_remote_problems{job="lograft",instance="failing"}'
        values: '0x2 1x14'
      - series: 'lograft_remote_upload_overdue_seconds{job="lograft",instance="recovered"}'
        values: '30x4 0x12'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftTieredStorageBehind",alertstate="firing"}
        eval_time: 14m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftTieredStorageBehind",alertstate="firing",severity="warning",instance="failing",job="lograft"}'
            value: 1
    alert_rule_test:
      - alertname: LograftTieredStorageBehind
        eval_time: 11m
        exp_alerts: []
  # LograftMetricsDenied
  - interval: 1m
    input_series:
      - series: 'lograft_metrics_denied{instance="a:9095",job="lograft"}'
        values: '1x9'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftMetricsDenied",alertstate="firing"}
        eval_time: 4m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftMetricsDenied",alertstate="firing",severity="warning",instance="a:9095",job="lograft"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_metrics_denied{instance="a:9095",job="lograft"}'
        values: '1 0x9'
    alert_rule_test:
      - alertname: LograftMetricsDenied
        eval_time: 4m
        exp_alerts: []
  # LograftBelowReplicationFactor
  - interval: 1m
    input_series:
      - series: 'lograft_partitions_below_replication_factor{instance="a:9095",job="lograft"}'
        values: '3x40'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftBelowReplicationFactor",alertstate="firing"}
        eval_time: 35m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftBelowReplicationFactor",alertstate="firing",severity="warning",job="lograft"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_partitions_below_replication_factor{instance="a:9095",job="lograft"}'
        values: '3x20 0x20'
    alert_rule_test:
      - alertname: LograftBelowReplicationFactor
        eval_time: 35m
        exp_alerts: []
  # LograftGroupLagUnknown
  - interval: 1m
    input_series:
      - series: 'lograft_group_lag_unknown_partitions{group="g",topic="t",instance="a:9095",job="lograft"}'
        values: '2x30'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftGroupLagUnknown",alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftGroupLagUnknown",alertstate="firing",severity="warning",group="g",topic="t",job="lograft"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_group_lag_unknown_partitions{group="g",topic="t",instance="a:9095",job="lograft"}'
        values: '2x5 0x30'
    alert_rule_test:
      - alertname: LograftGroupLagUnknown
        eval_time: 20m
        exp_alerts: []
  # LograftUnreadRecordsDeleted
  - interval: 1m
    input_series:
      - series: 'lograft_group_deleted_unread_records{group="g",topic="t",instance="a:9095",job="lograft"}'
        values: '0 15 0x20'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftUnreadRecordsDeleted",alertstate="firing"}
        eval_time: 10m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftUnreadRecordsDeleted",alertstate="firing",severity="warning",group="g",topic="t",job="lograft"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_group_deleted_unread_records{group="g",topic="t",instance="a:9095",job="lograft"}'
        values: '0x20'
      - series: 'lograft_topic_fetches_below_start_total{topic="t",instance="a:9095",job="lograft"}'
        values: '4x20'
    alert_rule_test:
      - alertname: LograftUnreadRecordsDeleted
        eval_time: 10m
        exp_alerts: []
  # LograftCertificateReloadFailed
  - interval: 1m
    input_series:
      - series: 'lograft_tls_reload_failed{instance="a:9095",job="lograft"}'
        values: '1x20'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftCertificateReloadFailed",alertstate="firing"}
        eval_time: 8m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftCertificateReloadFailed",alertstate="firing",severity="warning",instance="a:9095",job="lograft"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_tls_reload_failed{instance="a:9095",job="lograft"}'
        values: '1 1 0x20'
    alert_rule_test:
      - alertname: LograftCertificateReloadFailed
        eval_time: 8m
        exp_alerts: []
  # LograftConnectorCopiesNothing
  - interval: 1m
    input_series:
      - series: 'kafka_connect_source_task_source_record_poll_total{connector="c",instance="a:9095",job="lograft"}'
        values: '0x40'
      - series: 'kafka_connect_connector_task_status{connector="c",status="running",instance="a:9095",job="lograft"}'
        values: '1x40'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftConnectorCopiesNothing",alertstate="firing"}
        eval_time: 35m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftConnectorCopiesNothing",alertstate="firing",severity="warning",connector="c",job="lograft"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'kafka_connect_source_task_source_record_poll_total{connector="c",instance="a:9095",job="lograft"}'
        values: '0 5x40'
      - series: 'kafka_connect_connector_task_status{connector="c",status="running",instance="a:9095",job="lograft"}'
        values: '1x40'
    alert_rule_test:
      - alertname: LograftConnectorCopiesNothing
        eval_time: 35m
        exp_alerts: []
  # LograftLinkPaused
  - interval: 1m
    input_series:
      - series: 'lograft_link_paused{link="l",instance="a:9095",job="lograft"}'
        values: '1x70'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftLinkPaused",alertstate="firing"}
        eval_time: 65m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftLinkPaused",alertstate="firing",severity="warning",link="l",job="lograft"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_link_paused{link="l",instance="a:9095",job="lograft"}'
        values: '1x30 0x40'
    alert_rule_test:
      - alertname: LograftLinkPaused
        eval_time: 65m
        exp_alerts: []
  # LograftLinkMissedRecords
  - interval: 1m
    input_series:
      - series: 'lograft_link_missed_offsets_total{link="l",instance="a:9095",job="lograft"}'
        values: '0 0 500x20'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftLinkMissedRecords",alertstate="firing"}
        eval_time: 10m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftLinkMissedRecords",alertstate="firing",severity="warning",link="l",job="lograft"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_link_missed_offsets_total{link="l",instance="a:9095",job="lograft"}'
        values: '500x20'
    alert_rule_test:
      - alertname: LograftLinkMissedRecords
        eval_time: 10m
        exp_alerts: []
  # LograftObjectsLost
  - interval: 1m
    input_series:
      - series: 'lograft_remote_lost_objects{instance="a:9095",job="lograft"}'
        values: '0 1x9'
    promql_expr_test:
      - expr: ALERTS{alertname="LograftObjectsLost",alertstate="firing"}
        eval_time: 4m
        exp_samples:
          - labels: 'ALERTS{alertname="LograftObjectsLost",alertstate="firing",severity="critical",job="lograft"}'
            value: 1
  - interval: 1m
    input_series:
      - series: 'lograft_remote_lost_objects{instance="a:9095",job="lograft"}'
        values: '0 1 0x9'
    alert_rule_test:
      - alertname: LograftObjectsLost
        eval_time: 4m
        exp_alerts: []
  # An alert stays while its node is down, and clears once the node reports the repair.
  - interval: 1m
    input_series:
      - series: 'up{instance="a:9095",job="lograft"}'
        values: '1x3 0x9 1x9'
      - series: 'lograft_disks_failed{instance="a:9095",job="lograft"}'
        values: '1x3 stale _x9 0x9'
    promql_expr_test:
      - expr: count(ALERTS{alertname="LograftDiskFailed",alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - value: 1
    alert_rule_test:
      - alertname: LograftDiskFailed
        eval_time: 15m
        exp_alerts: []
  # An alert stays while a partition without a leader hides its metric, but not after its queue is deleted.
  - interval: 1m
    input_series:
      - series: 'lograft_partitions_offline{instance="a:9095",job="lograft"}'
        values: '0x9 1x9 0x9'
      - series: 'lograft_queue_oldest_waiting_seconds{queue="q",topic="t",instance="a:9095",job="lograft"}'
        values: '400x9 stale'
    promql_expr_test:
      - expr: count(ALERTS{alertname="LograftQueueRecordsWaiting",alertstate="firing"})
        eval_time: 19m
        exp_samples:
          - value: 1
    alert_rule_test:
      - alertname: LograftQueueRecordsWaiting
        eval_time: 25m
        exp_alerts: []
  # An alert stays while its node has no controller, and so cannot know.
  - interval: 1m
    input_series:
      - series: 'lograft_session_live{instance="a:9095",job="lograft"}'
        values: '1x3 0x9 1x9'
      - series: 'lograft_partitions_under_min_isr{instance="a:9095",job="lograft"}'
        values: '1x3 stale _x9 0x9'
    promql_expr_test:
      - expr: count(ALERTS{alertname="LograftUnderMinIsr",alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - value: 1
    alert_rule_test:
      - alertname: LograftUnderMinIsr
        eval_time: 15m
        exp_alerts: []
