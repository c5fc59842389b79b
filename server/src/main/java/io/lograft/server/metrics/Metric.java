package io.lograft.server.metrics;

import static io.lograft.features.api.monitoring.MetricKind.COUNTER;
import static io.lograft.features.api.monitoring.MetricKind.GAUGE;
import static io.lograft.features.api.monitoring.MetricKind.HISTOGRAM;
import static io.lograft.features.api.monitoring.MetricKind.SUMMARY;

import io.lograft.features.api.monitoring.MetricDefinition;
import io.lograft.features.api.monitoring.MetricKind;
import java.util.List;

/**
 * The metrics of a node, apart from those that its features declare; {@link MetricTable} has all.
 * The last ones come from Micrometer's JVM binders.
 */
public enum Metric {
    NODE(MetricSection.NODE, GAUGE, "lograft_node", "Always 1; the labels identify the node.", "node", "version"),
    METRICS_DENIED(
            MetricSection.NODE,
            GAUGE,
            "lograft_metrics_denied",
            "1, as the only metric of the page, if Prometheus has logged in but lacks Describe on the cluster."),
    SESSION_LIVE(
            MetricSection.NODE,
            GAUGE,
            "lograft_session_live",
            "1 while the broker has a live session with the controller."),
    FENCED(MetricSection.NODE, GAUGE, "lograft_fenced", "1 while this broker is fenced."),
    METADATA_VERSION(
            MetricSection.NODE, GAUGE, "lograft_metadata_version", "Raft index of the latest metadata on this node."),
    BROKERS(MetricSection.NODE, GAUGE, "lograft_brokers", "Registered brokers in the cluster."),
    BROKERS_FENCED(MetricSection.NODE, GAUGE, "lograft_brokers_fenced", "Fenced brokers in the cluster."),
    TOPIC_COUNT(MetricSection.NODE, GAUGE, "lograft_topics", "Topics in the cluster."),
    PARTITIONS_OFFLINE(
            MetricSection.NODE,
            GAUGE,
            "lograft_partitions_offline",
            "Partitions without a leader, according to this node's metadata."),
    PARTITIONS_DATA_LOST(
            MetricSection.NODE,
            GAUGE,
            "lograft_partitions_data_lost",
            "Partitions without a leader that wait for their data to return, or for an operator to accept its loss."),
    PARTITIONS_BELOW_FACTOR(
            MetricSection.NODE,
            GAUGE,
            "lograft_partitions_below_replication_factor",
            "Partitions that are assigned fewer replicas than others of their topic. An internal topic is compared with the other topics, up to three replicas."),
    LOSSY_ELECTIONS(
            MetricSection.NODE,
            COUNTER,
            "lograft_lossy_elections_total",
            "Elections of this broker that may have lost acknowledged records. The cause is accepted, unclean,"
                    + " flush_async or disk_failure.",
            "cause"),
    REPLICAS_DAMAGED(
            MetricSection.NODE,
            COUNTER,
            "lograft_replicas_damaged_total",
            "Replicas of this broker that were found corrupt, empty or older, or that may have lost records in a power failure."),
    TIME(MetricSection.NODE, GAUGE, "lograft_time_seconds", "The time on the node's system clock, since 1970."),

    REPLICAS(MetricSection.REPLICATION, GAUGE, "lograft_replicas", "Replicas on this node."),
    LEADERS(MetricSection.REPLICATION, GAUGE, "lograft_leaders", "Partitions that this node leads."),
    REPLICAS_OFFLINE(MetricSection.REPLICATION, GAUGE, "lograft_replicas_offline", "Replicas whose disk failed."),
    UNDER_REPLICATED(
            MetricSection.REPLICATION,
            GAUGE,
            "lograft_partitions_under_replicated",
            "Partitions led by this node whose ISR is smaller than the replica set."),
    UNDER_MIN_ISR(
            MetricSection.REPLICATION,
            GAUGE,
            "lograft_partitions_under_min_isr",
            "Partitions led by this node whose ISR is below min.insync.replicas; they reject acks=all."),
    ISR_SHRINKS(MetricSection.REPLICATION, COUNTER, "lograft_isr_shrinks_total", "Number of ISR shrinks."),
    ISR_EXPANDS(MetricSection.REPLICATION, COUNTER, "lograft_isr_expands_total", "Number of ISR expansions."),
    REPLICATION_LAG_RECORDS(
            MetricSection.REPLICATION,
            GAUGE,
            "lograft_replication_lag_records",
            "Maximum follower lag, in records, of the partitions led by this node."),
    REPLICATION_LAG_SECONDS(
            MetricSection.REPLICATION,
            GAUGE,
            "lograft_replication_lag_seconds",
            "Maximum time since a follower of a partition led by this node was last caught up."),
    PUSHED_BYTES(
            MetricSection.REPLICATION, COUNTER, "lograft_pushed_bytes_total", "Bytes of batches pushed to followers."),
    REPLICATED_BYTES(
            MetricSection.REPLICATION,
            COUNTER,
            "lograft_replicated_bytes_total",
            "Bytes of batches appended as follower."),
    TRUNCATIONS(
            MetricSection.REPLICATION,
            COUNTER,
            "lograft_truncations_total",
            "Follower log truncations that removed at least one record."),

    PRODUCED_BYTES(
            MetricSection.TRAFFIC, COUNTER, "lograft_produced_bytes_total", "Bytes of batches appended as leader."),
    PRODUCED_BATCHES(MetricSection.TRAFFIC, COUNTER, "lograft_produced_batches_total", "Batches appended as leader."),
    PRODUCED_RECORDS(MetricSection.TRAFFIC, COUNTER, "lograft_produced_records_total", "Records appended as leader."),
    FETCHED_BYTES(
            MetricSection.TRAFFIC, COUNTER, "lograft_fetched_bytes_total", "Bytes of batches fetched by consumers."),
    FETCHED_RECORDS(
            MetricSection.TRAFFIC,
            COUNTER,
            "lograft_fetched_records_total",
            "Records fetched by consumers, counted by offset."),
    RECEIVED_BYTES(
            MetricSection.TRAFFIC,
            COUNTER,
            "lograft_received_bytes_total",
            "Bytes of record batches received from clients, including rejected batches."),
    SENT_BYTES(MetricSection.TRAFFIC, COUNTER, "lograft_sent_bytes_total", "Bytes of record batches sent to clients."),
    RACK_SENT_BYTES(
            MetricSection.TRAFFIC,
            COUNTER,
            "lograft_rack_sent_bytes_total",
            "The same by this node's rack and the consumer's, which is (none) if unset and (other) if no broker is in it.",
            "rack",
            "client_rack"),

    TOPIC_PRODUCED_BYTES(
            MetricSection.TOPICS,
            COUNTER,
            "lograft_topic_produced_bytes_total",
            "Bytes of batches appended as leader.",
            "topic"),
    TOPIC_PRODUCED_RECORDS(
            MetricSection.TOPICS,
            COUNTER,
            "lograft_topic_produced_records_total",
            "Records appended as leader.",
            "topic"),
    TOPIC_FETCHED_BYTES(
            MetricSection.TOPICS,
            COUNTER,
            "lograft_topic_fetched_bytes_total",
            "Bytes of batches fetched by consumers.",
            "topic"),
    TOPIC_FETCHES_BELOW_START(
            MetricSection.TOPICS,
            COUNTER,
            "lograft_topic_fetches_below_start_total",
            "Fetches for an offset that was already deleted, other than offset 0. The consumer misses those records.",
            "topic"),
    TOPIC_FETCHED_RECORDS(
            MetricSection.TOPICS,
            COUNTER,
            "lograft_topic_fetched_records_total",
            "Records fetched by consumers, counted by offset.",
            "topic"),
    TOPIC_LEADERS(MetricSection.TOPICS, GAUGE, "lograft_topic_leaders", "Partitions that this node leads.", "topic"),
    TOPIC_IN_SYNC(
            MetricSection.TOPICS,
            GAUGE,
            "lograft_topic_in_sync_replicas",
            "Smallest ISR size of the partitions led by this node.",
            "topic"),
    TOPIC_UNDER_REPLICATED(
            MetricSection.TOPICS,
            GAUGE,
            "lograft_topic_under_replicated",
            "Partitions led by this node whose ISR is smaller than the replica set.",
            "topic"),
    TOPIC_LAG_RECORDS(
            MetricSection.TOPICS,
            GAUGE,
            "lograft_topic_replication_lag_records",
            "Maximum follower lag, in records, of the partitions led by this node.",
            "topic"),
    TOPIC_LAG_SECONDS(
            MetricSection.TOPICS,
            GAUGE,
            "lograft_topic_replication_lag_seconds",
            "Maximum time since a follower of a partition led by this node was last caught up.",
            "topic"),
    TOPIC_SIZE(
            MetricSection.TOPICS,
            GAUGE,
            "lograft_topic_size_bytes",
            "Bytes of the topic's logs on this node.",
            "topic"),
    TOPICS_LEFT_OUT(
            MetricSection.TOPICS,
            GAUGE,
            "lograft_topics_left_out",
            "Topics omitted from the per-topic metrics because of metrics.topics.max."),

    PARTITION_END_OFFSET(
            MetricSection.PARTITIONS, GAUGE, "lograft_partition_end_offset", "Log end offset.", "topic", "partition"),
    PARTITION_SIZE(
            MetricSection.PARTITIONS,
            GAUGE,
            "lograft_partition_size_bytes",
            "Size of the replica's log.",
            "topic",
            "partition"),
    PARTITION_IN_SYNC(
            MetricSection.PARTITIONS,
            GAUGE,
            "lograft_partition_in_sync_replicas",
            "ISR size; reported by the leader.",
            "topic",
            "partition"),
    PARTITION_LAG_RECORDS(
            MetricSection.PARTITIONS,
            GAUGE,
            "lograft_partition_replication_lag_records",
            "Maximum follower lag in records; reported by the leader.",
            "topic",
            "partition"),

    QUOTA_DELAY(
            MetricSection.REQUESTS,
            COUNTER,
            "lograft_quota_delay_seconds_total",
            "Sum of the pauses that quotas imposed on clients."),
    REQUESTS(
            MetricSection.REQUESTS,
            HISTOGRAM,
            "lograft_requests_seconds",
            "Request latency from arrival to response; each produced batch counts as one request.",
            "request"),
    REQUEST_ERRORS(
            MetricSection.REQUESTS,
            COUNTER,
            "lograft_request_errors_total",
            "Failed requests, by error code.",
            "request",
            "error"),

    KAFKA_REQUESTS(
            MetricSection.REQUESTS,
            HISTOGRAM,
            "lograft_kafka_requests_seconds",
            "Latency of Kafka protocol requests, including the wait of long polls and joins.",
            "api"),
    KAFKA_REQUEST_ERRORS(
            MetricSection.REQUESTS,
            COUNTER,
            "lograft_kafka_request_errors_total",
            "Kafka protocol responses with an error, by their first error code.",
            "api",
            "error"),

    DISK_FREE(MetricSection.STORAGE, GAUGE, "lograft_disk_free_bytes", "Free disk space.", "directory"),
    DISK_SIZE(MetricSection.STORAGE, GAUGE, "lograft_disk_size_bytes", "Size of the disk.", "directory"),
    DISK_RESERVE(
            MetricSection.STORAGE,
            GAUGE,
            "lograft_disk_reserve_bytes",
            "Free space below which producers are refused (disk.reserve.bytes).",
            "directory"),
    DISKS_FULL(MetricSection.STORAGE, GAUGE, "lograft_disks_full", "Data directories that are full."),
    DISKS_FAILED(
            MetricSection.STORAGE, GAUGE, "lograft_disks_failed", "Data directories that are offline after a failure."),
    FLUSH(
            MetricSection.STORAGE,
            HISTOGRAM,
            "lograft_flush_seconds",
            "Latency of the log fsyncs that acknowledgements wait for.",
            "directory"),
    DISK_SYNCS(MetricSection.STORAGE, COUNTER, "lograft_disk_syncs_total", "Number of file fsyncs."),
    RECOVERY(
            MetricSection.STORAGE,
            GAUGE,
            "lograft_recovery_seconds",
            "Duration of log recovery at startup.",
            "directory"),
    LOG_SIZE(MetricSection.STORAGE, GAUGE, "lograft_log_size_bytes", "Total size of the partition logs on this node."),
    SEGMENTS(MetricSection.STORAGE, GAUGE, "lograft_log_segments", "Log segments on this node."),
    TAIL_CACHE(MetricSection.STORAGE, GAUGE, "lograft_tail_cache_bytes", "Bytes in the tail cache."),
    SCRUBBED_BYTES(
            MetricSection.STORAGE,
            COUNTER,
            "lograft_scrubbed_bytes_total",
            "Bytes of closed segments checked for corruption."),
    COMPACTED_BYTES(
            MetricSection.STORAGE, COUNTER, "lograft_compacted_bytes_total", "Bytes read and written by compaction."),
    COMPACTED_RECORDS(
            MetricSection.STORAGE, COUNTER, "lograft_compacted_records_total", "Records removed by compaction."),

    CONTROLLER_ACTIVE(
            MetricSection.CONTROLLER,
            GAUGE,
            "lograft_controller_active",
            "1 while this node is the active controller."),
    CONTROLLER_EPOCH(
            MetricSection.CONTROLLER,
            GAUGE,
            "lograft_controller_epoch",
            "Latest epoch in which this node was the active controller."),
    CONTROLLER_ACTIVATIONS(
            MetricSection.CONTROLLER,
            COUNTER,
            "lograft_controller_activations_total",
            "Number of times this node became the active controller."),
    CONTROLLER_SESSIONS(
            MetricSection.CONTROLLER, GAUGE, "lograft_controller_sessions", "Broker sessions on this controller."),
    CONTROLLER_FENCINGS(
            MetricSection.CONTROLLER,
            COUNTER,
            "lograft_controller_fencings_total",
            "Brokers fenced by this controller."),
    CONTROLLER_PENDING(
            MetricSection.CONTROLLER,
            GAUGE,
            "lograft_controller_pending_requests",
            "Requests waiting for a metadata log commit."),
    CONTROLLER_DECISIONS(
            MetricSection.CONTROLLER,
            HISTOGRAM,
            "lograft_controller_decision_seconds",
            "Controller queue and processing time of a request, excluding the commit."),
    CONTROLLER_COMMITS(
            MetricSection.CONTROLLER,
            HISTOGRAM,
            "lograft_controller_commit_seconds",
            "Time from submitting a metadata log entry until it is applied."),

    RAFT_TERM(MetricSection.RAFT, GAUGE, "lograft_raft_term", "Current Raft term of this voter."),
    RAFT_LEADER(MetricSection.RAFT, GAUGE, "lograft_raft_leader", "Node ID of the quorum leader, or -1 if unknown."),
    RAFT_ELECTIONS(MetricSection.RAFT, COUNTER, "lograft_raft_elections_total", "Elections started by this voter."),
    RAFT_LAST_INDEX(
            MetricSection.RAFT, GAUGE, "lograft_raft_last_index", "Index of the last entry in this voter's log."),
    RAFT_COMMITTED_INDEX(MetricSection.RAFT, GAUGE, "lograft_raft_committed_index", "Commit index of this voter."),
    RAFT_APPLIED_INDEX(
            MetricSection.RAFT, GAUGE, "lograft_raft_applied_index", "Index of the last entry applied by this voter."),
    RAFT_SNAPSHOT_INDEX(
            MetricSection.RAFT,
            GAUGE,
            "lograft_raft_snapshot_index",
            "Last index included in this voter's latest snapshot."),
    RAFT_LOG_SIZE(MetricSection.RAFT, GAUGE, "lograft_raft_log_size_bytes", "Size of this voter's Raft log."),
    RAFT_SYNC(MetricSection.RAFT, SUMMARY, "lograft_raft_sync_seconds", "Latency of Raft log fsyncs."),
    RAFT_SNAPSHOTS(MetricSection.RAFT, SUMMARY, "lograft_raft_snapshot_seconds", "Time spent taking snapshots."),
    RAFT_INSTALLS(
            MetricSection.RAFT,
            COUNTER,
            "lograft_raft_installed_snapshots_total",
            "Snapshots installed from the leader because this voter was too far behind."),
    RAFT_FOLLOWER_LAG(
            MetricSection.RAFT,
            GAUGE,
            "lograft_raft_follower_lag_entries",
            "Follower lag in entries; reported by the quorum leader.",
            "follower"),
    RAFT_FOLLOWER_SILENCE(
            MetricSection.RAFT,
            GAUGE,
            "lograft_raft_follower_silence_seconds",
            "Time since a follower last responded; reported by the quorum leader.",
            "follower"),
    RAFT_APPEND(
            MetricSection.RAFT,
            SUMMARY,
            "lograft_raft_append_seconds",
            "Round-trip time of appends to a follower; reported by the quorum leader.",
            "follower"),

    GROUP_COUNT(MetricSection.GROUPS, GAUGE, "lograft_groups", "Consumer groups that this node coordinates."),
    GROUP_MEMBERS(MetricSection.GROUPS, GAUGE, "lograft_group_members", "Members of a group.", "group"),
    GROUP_LAG_RECORDS(
            MetricSection.GROUPS,
            GAUGE,
            "lograft_group_lag_records",
            "Consumer group lag in records; the `partition` label requires group.lag.partitions=true.",
            "group",
            "topic",
            "partition"),
    GROUP_LAG_SECONDS(
            MetricSection.GROUPS,
            GAUGE,
            "lograft_group_lag_seconds",
            "Estimated age of the oldest unconsumed record; the `partition` label requires group.lag.partitions=true.",
            "group",
            "topic",
            "partition"),
    GROUP_LAG_UNKNOWN(
            MetricSection.GROUPS,
            GAUGE,
            "lograft_group_lag_unknown_partitions",
            "Partitions whose lag is unknown, because the leader does not respond, or because the group has no offset in a partition that has records, or one beyond its end. The lag of a group, or the waiting records of a queue, are then a lower bound, which is omitted if it is 0.",
            "group",
            "topic"),
    GROUP_DELETED_UNREAD(
            MetricSection.GROUPS,
            GAUGE,
            "lograft_group_deleted_unread_records",
            "Offsets between the committed offset and the log start, which were deleted before the group committed them. A known transaction marker is not counted.",
            "group",
            "topic"),

    GROUPS_LEFT_OUT(
            MetricSection.GROUPS,
            GAUGE,
            "lograft_group_lag_left_out",
            "Groups omitted from the lag metrics because of group.lag.series.max."),
    GROUP_REBALANCES(
            MetricSection.GROUPS,
            COUNTER,
            "lograft_group_rebalances_total",
            "Rebalances on this coordinator that changed an assignment."),
    GROUP_STATE(
            MetricSection.GROUPS,
            GAUGE,
            "lograft_group_state_bytes",
            "Estimated memory of the groups that this node coordinates or replicates."),
    TRANSACTIONS_ACTIVE(
            MetricSection.TRANSACTIONS,
            GAUGE,
            "lograft_transactions_active",
            "Transactions of this coordinator that are open or whose markers are being written."),
    TRANSACTIONS_COMMITTED(
            MetricSection.TRANSACTIONS,
            COUNTER,
            "lograft_transactions_committed_total",
            "Transactions whose commit this coordinator completed."),
    TRANSACTIONS_ABORTED(
            MetricSection.TRANSACTIONS,
            COUNTER,
            "lograft_transactions_aborted_total",
            "Transactions whose abort this coordinator completed, including timeouts."),
    TRANSACTION_AGE(
            MetricSection.TRANSACTIONS,
            GAUGE,
            "lograft_transaction_oldest_open_seconds",
            "Age of the oldest open transaction in the partitions that this node leads. It holds back read_committed consumers."),

    MEMORY_USED(MetricSection.MEMORY, GAUGE, "lograft_memory_pool_used_bytes", "Bytes reserved or in use.", "pool"),
    MEMORY_LIMIT(MetricSection.MEMORY, GAUGE, "lograft_memory_pool_limit_bytes", "Size of the pool.", "pool"),
    MEMORY_WAITERS(MetricSection.MEMORY, GAUGE, "lograft_memory_pool_waiters", "Streams waiting for memory.", "pool"),
    PRODUCER_EVICTIONS(
            MetricSection.MEMORY,
            COUNTER,
            "lograft_producer_evictions_total",
            "Producer entries that were dropped before they expired, to stay within producer.state.bytes.max."),
    MEMORY_REJECTIONS(
            MetricSection.MEMORY,
            COUNTER,
            "lograft_memory_rejections_total",
            "Connections and calls rejected or closed to stay within a memory pool."),
    LIMIT_REACHED(
            MetricSection.MEMORY,
            GAUGE,
            "lograft_limit_reached",
            "1 if the node has refused clients at this limit in the last minute.",
            "limit"),

    GATEWAY_OPEN(
            MetricSection.GATEWAY,
            GAUGE,
            "lograft_gateway_open",
            "Open publish calls, publish streams and subscriptions."),
    GATEWAY_PUBLISHED(
            MetricSection.GATEWAY,
            GAUGE,
            "lograft_gateway_published_bytes",
            "Bytes of published records awaiting acknowledgement."),
    GATEWAY_FETCHED(
            MetricSection.GATEWAY,
            GAUGE,
            "lograft_gateway_fetched_bytes",
            "Bytes of fetched records awaiting delivery to subscribers."),
    PUBLISHED_BYTES(
            MetricSection.GATEWAY,
            COUNTER,
            "lograft_published_bytes_total",
            "Bytes of publish requests received by the gateway."),
    DELIVERED_BYTES(
            MetricSection.GATEWAY,
            COUNTER,
            "lograft_delivered_bytes_total",
            "Bytes of records delivered to subscribers by the gateway."),

    CERTIFICATE_EXPIRY(
            MetricSection.SECURITY,
            GAUGE,
            "lograft_tls_certificate_expiry_timestamp_seconds",
            "When the node's certificate, and the first of its issuers, expire; in seconds since the Unix epoch.",
            "certificate"),
    CERTIFICATE_RELOAD_FAILED(
            MetricSection.SECURITY,
            GAUGE,
            "lograft_tls_reload_failed",
            "1 while the TLS files on disk cannot be used, and earlier ones still are."),
    TLS_REFUSALS(
            MetricSection.SECURITY,
            COUNTER,
            "lograft_tls_refusals_total",
            "Connections to the client, node and HTTP ports that failed for a certificate or a protocol, plaintext included."),
    LOGINS(MetricSection.SECURITY, COUNTER, "lograft_logins_total", "Logins.", "outcome"),
    DENIALS(MetricSection.SECURITY, COUNTER, "lograft_acl_denials_total", "Operations that ACLs denied."),
    AUDIT_DROPPED(
            MetricSection.SECURITY,
            COUNTER,
            "lograft_audit_dropped_total",
            "Audit events that were dropped because the log could not keep up."),

    RESIDENT_MEMORY(
            MetricSection.PROCESS, GAUGE, "process_resident_memory_bytes", "Resident set size, or -1 if unavailable."),
    GC_SECONDS(MetricSection.PROCESS, COUNTER, "jvm_gc_seconds_total", "Time spent in garbage collection.", "gc"),
    GC_COUNT(MetricSection.PROCESS, COUNTER, "jvm_gc_collections_total", "Garbage collections.", "gc"),
    CPU_USAGE(MetricSection.PROCESS, GAUGE, "process_cpu_usage", "CPU usage of the process, from 0 to 1."),
    CPU_TIME(MetricSection.PROCESS, COUNTER, "process_cpu_time_ns_total", "CPU time of the process, in nanoseconds."),
    START_TIME(
            MetricSection.PROCESS,
            GAUGE,
            "process_start_time_seconds",
            "Process start time, in seconds since the Unix epoch."),
    UPTIME(MetricSection.PROCESS, GAUGE, "process_uptime_seconds", "Process uptime."),
    OPEN_FILES(MetricSection.PROCESS, GAUGE, "process_files_open_files", "Open file descriptors."),
    MAX_FILES(MetricSection.PROCESS, GAUGE, "process_files_max_files", "File descriptor limit."),
    SYSTEM_CPUS(MetricSection.PROCESS, GAUGE, "system_cpu_count", "Processors available to the JVM."),
    SYSTEM_CPU_USAGE(MetricSection.PROCESS, GAUGE, "system_cpu_usage", "CPU usage of the system, from 0 to 1."),
    SYSTEM_LOAD(MetricSection.PROCESS, GAUGE, "system_load_average_1m", "One-minute load average."),
    HEAP_USED(MetricSection.PROCESS, GAUGE, "jvm_memory_used_bytes", "Memory in use.", "area", "id"),
    HEAP_COMMITTED(
            MetricSection.PROCESS, GAUGE, "jvm_memory_committed_bytes", "Memory committed by the JVM.", "area", "id"),
    HEAP_MAX(
            MetricSection.PROCESS,
            GAUGE,
            "jvm_memory_max_bytes",
            "Memory limit, or -1 if there is none.",
            "area",
            "id"),
    BUFFERS(MetricSection.PROCESS, GAUGE, "jvm_buffer_count_buffers", "Off-heap buffers.", "id"),
    BUFFERS_USED(
            MetricSection.PROCESS, GAUGE, "jvm_buffer_memory_used_bytes", "Memory used by off-heap buffers.", "id"),
    BUFFERS_CAPACITY(
            MetricSection.PROCESS,
            GAUGE,
            "jvm_buffer_total_capacity_bytes",
            "Total capacity of off-heap buffers.",
            "id"),
    THREADS(MetricSection.PROCESS, GAUGE, "jvm_threads_live_threads", "Live threads."),
    THREADS_DAEMON(MetricSection.PROCESS, GAUGE, "jvm_threads_daemon_threads", "Live daemon threads."),
    THREADS_PEAK(MetricSection.PROCESS, GAUGE, "jvm_threads_peak_threads", "Peak number of live threads."),
    THREADS_STARTED(
            MetricSection.PROCESS, COUNTER, "jvm_threads_started_threads_total", "Threads started since startup."),
    THREAD_STATES(MetricSection.PROCESS, GAUGE, "jvm_threads_states_threads", "Threads by state.", "state"),
    CLASSES(MetricSection.PROCESS, GAUGE, "jvm_classes_loaded_classes", "Classes currently loaded."),
    CLASSES_LOADED(
            MetricSection.PROCESS, COUNTER, "jvm_classes_loaded_count_classes_total", "Classes loaded since startup."),
    CLASSES_UNLOADED(MetricSection.PROCESS, COUNTER, "jvm_classes_unloaded_classes_total", "Classes unloaded.");

    private final MetricSection section;
    private final MetricKind kind;
    private final String fullName;
    private final String description;
    private final List<String> labels;

    Metric(MetricSection section, MetricKind kind, String fullName, String description, String... labels) {
        this.section = section;
        this.kind = kind;
        this.fullName = fullName;
        this.description = description;
        this.labels = List.of(labels);
    }

    public MetricDefinition definition() {
        return new MetricDefinition(kind, fullName, description, labels);
    }

    public MetricSection section() {
        return section;
    }

    public MetricKind kind() {
        return kind;
    }

    /** The name in Prometheus, without what a histogram's or a summary's series add to it. */
    public String fullName() {
        return fullName;
    }

    public String description() {
        return description;
    }

    /** Names of its labels; a reader may add more. */
    public List<String> labels() {
        return labels;
    }
}
