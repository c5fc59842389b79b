package io.lograft.server.metrics;

import static io.lograft.server.metrics.MetricKind.COUNTER;
import static io.lograft.server.metrics.MetricKind.GAUGE;
import static io.lograft.server.metrics.MetricKind.HISTOGRAM;
import static io.lograft.server.metrics.MetricKind.SUMMARY;

import java.util.List;

/**
 * Every metric that a node can show. What is not in this table cannot be bound; the reference page {@code docs/metrics.md} is
 * written from it, and tests hold dashboards, alert rules and running nodes to it. The last ones are bound by Micrometer.
 */
public enum Metric {
    NODE(MetricSection.NODE, GAUGE, "lograft_node", "Always 1; its labels say which node this is.", "node", "version"),
    SESSION_LIVE(MetricSection.NODE, GAUGE, "lograft_session_live", "1 while the session with the controller holds."),
    FENCED(MetricSection.NODE, GAUGE, "lograft_fenced", "1 while the controller holds this broker out of service."),
    METADATA_VERSION(
            MetricSection.NODE,
            GAUGE,
            "lograft_metadata_version",
            "Raft index of the newest metadata that this node knows."),
    BROKERS(MetricSection.NODE, GAUGE, "lograft_brokers", "Registered brokers of the cluster."),
    BROKERS_FENCED(
            MetricSection.NODE,
            GAUGE,
            "lograft_brokers_fenced",
            "Registered brokers of the cluster that are out of service."),
    TOPIC_COUNT(MetricSection.NODE, GAUGE, "lograft_topics", "Topics of the cluster."),
    PARTITIONS_OFFLINE(
            MetricSection.NODE,
            GAUGE,
            "lograft_partitions_offline",
            "Partitions of the cluster without a leader, as this node knows it."),

    REPLICAS(MetricSection.REPLICATION, GAUGE, "lograft_replicas", "Replicas on this node."),
    LEADERS(MetricSection.REPLICATION, GAUGE, "lograft_leaders", "Partitions that this node leads."),
    REPLICAS_OFFLINE(MetricSection.REPLICATION, GAUGE, "lograft_replicas_offline", "Replicas whose disk failed."),
    UNDER_REPLICATED(
            MetricSection.REPLICATION,
            GAUGE,
            "lograft_partitions_under_replicated",
            "Led partitions with fewer in-sync replicas than replicas."),
    UNDER_MIN_ISR(
            MetricSection.REPLICATION,
            GAUGE,
            "lograft_partitions_under_min_isr",
            "Led partitions with fewer in-sync replicas than min.insync.replicas; they refuse acks=all."),
    ISR_SHRINKS(MetricSection.REPLICATION, COUNTER, "lograft_isr_shrinks_total", "Times that a member left an ISR."),
    ISR_EXPANDS(MetricSection.REPLICATION, COUNTER, "lograft_isr_expands_total", "Times that a member joined an ISR."),
    REPLICATION_LAG_RECORDS(
            MetricSection.REPLICATION,
            GAUGE,
            "lograft_replication_lag_records",
            "Records that the slowest follower of a led partition has yet to confirm."),
    REPLICATION_LAG_SECONDS(
            MetricSection.REPLICATION,
            GAUGE,
            "lograft_replication_lag_seconds",
            "Time since the slowest follower of a led partition last had everything."),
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
            "Times that a follower's log was cut by at least one record."),

    PRODUCED_BYTES(
            MetricSection.TRAFFIC, COUNTER, "lograft_produced_bytes_total", "Bytes of batches appended as leader."),
    PRODUCED_BATCHES(MetricSection.TRAFFIC, COUNTER, "lograft_produced_batches_total", "Batches appended as leader."),
    PRODUCED_RECORDS(MetricSection.TRAFFIC, COUNTER, "lograft_produced_records_total", "Records appended as leader."),
    FETCHED_BYTES(MetricSection.TRAFFIC, COUNTER, "lograft_fetched_bytes_total", "Bytes of batches handed to readers."),
    FETCHED_RECORDS(
            MetricSection.TRAFFIC, COUNTER, "lograft_fetched_records_total", "Records that readers advanced by."),
    RECEIVED_BYTES(
            MetricSection.TRAFFIC,
            COUNTER,
            "lograft_received_bytes_total",
            "Bytes of record batches received from clients, refused ones included."),
    SENT_BYTES(MetricSection.TRAFFIC, COUNTER, "lograft_sent_bytes_total", "Bytes of record batches sent to clients."),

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
            "Bytes of batches handed to readers.",
            "topic"),
    TOPIC_FETCHED_RECORDS(
            MetricSection.TOPICS,
            COUNTER,
            "lograft_topic_fetched_records_total",
            "Records that readers advanced by.",
            "topic"),
    TOPIC_LEADERS(MetricSection.TOPICS, GAUGE, "lograft_topic_leaders", "Partitions that this node leads.", "topic"),
    TOPIC_IN_SYNC(
            MetricSection.TOPICS,
            GAUGE,
            "lograft_topic_in_sync_replicas",
            "Size of the smallest ISR among the led partitions.",
            "topic"),
    TOPIC_UNDER_REPLICATED(
            MetricSection.TOPICS,
            GAUGE,
            "lograft_topic_under_replicated",
            "Led partitions with fewer in-sync replicas than replicas.",
            "topic"),
    TOPIC_LAG_RECORDS(
            MetricSection.TOPICS,
            GAUGE,
            "lograft_topic_replication_lag_records",
            "Records that the slowest follower of a led partition has yet to confirm.",
            "topic"),
    TOPIC_LAG_SECONDS(
            MetricSection.TOPICS,
            GAUGE,
            "lograft_topic_replication_lag_seconds",
            "Time since the slowest follower of a led partition last had everything.",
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
            "Topics with replicas here that are not shown, because of metrics.topics.max."),

    PARTITION_END_OFFSET(
            MetricSection.PARTITIONS,
            GAUGE,
            "lograft_partition_end_offset",
            "Offset that the next record gets.",
            "topic",
            "partition"),
    PARTITION_SIZE(
            MetricSection.PARTITIONS,
            GAUGE,
            "lograft_partition_size_bytes",
            "Bytes of the replica's log.",
            "topic",
            "partition"),
    PARTITION_IN_SYNC(
            MetricSection.PARTITIONS,
            GAUGE,
            "lograft_partition_in_sync_replicas",
            "Size of the ISR; by the leader only.",
            "topic",
            "partition"),
    PARTITION_LAG_RECORDS(
            MetricSection.PARTITIONS,
            GAUGE,
            "lograft_partition_replication_lag_records",
            "Records that the slowest follower has yet to confirm; by the leader only.",
            "topic",
            "partition"),

    REQUESTS(
            MetricSection.REQUESTS,
            HISTOGRAM,
            "lograft_requests_seconds",
            "Requests answered, from arrival to answer; a produce counts once for each batch.",
            "request"),
    REQUEST_ERRORS(
            MetricSection.REQUESTS,
            COUNTER,
            "lograft_request_errors_total",
            "Requests that were not carried out, by error code.",
            "request",
            "error"),

    DISK_FREE(MetricSection.STORAGE, GAUGE, "lograft_disk_free_bytes", "Free space of the disk.", "directory"),
    DISK_SIZE(MetricSection.STORAGE, GAUGE, "lograft_disk_size_bytes", "Size of the disk.", "directory"),
    DISK_RESERVE(
            MetricSection.STORAGE,
            GAUGE,
            "lograft_disk_reserve_bytes",
            "Below so much free space records are refused: disk.reserve.bytes.",
            "directory"),
    DISKS_FULL(MetricSection.STORAGE, GAUGE, "lograft_disks_full", "Data directories without space for records."),
    DISKS_FAILED(MetricSection.STORAGE, GAUGE, "lograft_disks_failed", "Data directories that were given up."),
    FLUSH(
            MetricSection.STORAGE,
            HISTOGRAM,
            "lograft_flush_seconds",
            "Syncs of partitions' files, which acknowledgements wait for.",
            "directory"),
    DISK_SYNCS(
            MetricSection.STORAGE, COUNTER, "lograft_disk_syncs_total", "Times that the data of any file was synced."),
    RECOVERY(
            MetricSection.STORAGE,
            GAUGE,
            "lograft_recovery_seconds",
            "How long it took to open the logs at the node's start.",
            "directory"),
    LOG_SIZE(MetricSection.STORAGE, GAUGE, "lograft_log_size_bytes", "Bytes of all partitions' logs."),
    SEGMENTS(MetricSection.STORAGE, GAUGE, "lograft_log_segments", "Segments of all partitions' logs."),
    TAIL_CACHE(MetricSection.STORAGE, GAUGE, "lograft_tail_cache_bytes", "Bytes that the tail cache holds."),
    SCRUBBED_BYTES(
            MetricSection.STORAGE,
            COUNTER,
            "lograft_scrubbed_bytes_total",
            "Bytes of closed segments read again to find damage."),
    COMPACTED_BYTES(
            MetricSection.STORAGE, COUNTER, "lograft_compacted_bytes_total", "Bytes read and written by compaction."),
    COMPACTED_RECORDS(
            MetricSection.STORAGE, COUNTER, "lograft_compacted_records_total", "Records that compaction removed."),

    CONTROLLER_ACTIVE(
            MetricSection.CONTROLLER,
            GAUGE,
            "lograft_controller_active",
            "1 while this node is the active controller."),
    CONTROLLER_EPOCH(
            MetricSection.CONTROLLER,
            GAUGE,
            "lograft_controller_epoch",
            "Epoch of the last time that this node was the active controller."),
    CONTROLLER_ACTIVATIONS(
            MetricSection.CONTROLLER,
            COUNTER,
            "lograft_controller_activations_total",
            "Times that this node became the active controller."),
    CONTROLLER_SESSIONS(
            MetricSection.CONTROLLER,
            GAUGE,
            "lograft_controller_sessions",
            "Sessions of brokers with this controller."),
    CONTROLLER_FENCINGS(
            MetricSection.CONTROLLER,
            COUNTER,
            "lograft_controller_fencings_total",
            "Brokers fenced by this controller."),
    CONTROLLER_PENDING(
            MetricSection.CONTROLLER,
            GAUGE,
            "lograft_controller_pending_requests",
            "Requests that are decided and wait for the metadata log."),
    CONTROLLER_DECISIONS(
            MetricSection.CONTROLLER,
            HISTOGRAM,
            "lograft_controller_decision_seconds",
            "From a request's arrival at the controller to its decision."),
    CONTROLLER_COMMITS(
            MetricSection.CONTROLLER,
            HISTOGRAM,
            "lograft_controller_commit_seconds",
            "From sending an entry to the metadata log until it is applied."),

    RAFT_TERM(MetricSection.RAFT, GAUGE, "lograft_raft_term", "Raft term as this voter knows it."),
    RAFT_LEADER(MetricSection.RAFT, GAUGE, "lograft_raft_leader", "Node id of the quorum's leader, -1 if unknown."),
    RAFT_ELECTIONS(MetricSection.RAFT, COUNTER, "lograft_raft_elections_total", "Elections that this voter stood in."),
    RAFT_LAST_INDEX(
            MetricSection.RAFT, GAUGE, "lograft_raft_last_index", "Index of the newest entry in this voter's log."),
    RAFT_COMMITTED_INDEX(
            MetricSection.RAFT,
            GAUGE,
            "lograft_raft_committed_index",
            "Index of the newest entry that this voter knows to be committed."),
    RAFT_APPLIED_INDEX(
            MetricSection.RAFT, GAUGE, "lograft_raft_applied_index", "Index of the newest entry applied here."),
    RAFT_SNAPSHOT_INDEX(
            MetricSection.RAFT,
            GAUGE,
            "lograft_raft_snapshot_index",
            "Index up to which this voter's newest snapshot reaches."),
    RAFT_LOG_SIZE(MetricSection.RAFT, GAUGE, "lograft_raft_log_size_bytes", "Bytes of this voter's Raft log."),
    RAFT_SYNC(MetricSection.RAFT, SUMMARY, "lograft_raft_sync_seconds", "Syncs of this voter's Raft log."),
    RAFT_SNAPSHOTS(MetricSection.RAFT, SUMMARY, "lograft_raft_snapshot_seconds", "Snapshots that this voter took."),
    RAFT_INSTALLS(
            MetricSection.RAFT,
            COUNTER,
            "lograft_raft_installed_snapshots_total",
            "Snapshots that this voter got from the leader because its log was too far behind."),
    RAFT_FOLLOWER_LAG(
            MetricSection.RAFT,
            GAUGE,
            "lograft_raft_follower_lag_entries",
            "Entries that another voter has yet to confirm; by the quorum's leader only.",
            "follower"),
    RAFT_APPEND(
            MetricSection.RAFT,
            SUMMARY,
            "lograft_raft_append_seconds",
            "From sending entries to another voter until it answers; by the quorum's leader only.",
            "follower"),

    GROUP_COUNT(MetricSection.GROUPS, GAUGE, "lograft_groups", "Consumer groups that this node coordinates."),
    GROUP_MEMBERS(MetricSection.GROUPS, GAUGE, "lograft_group_members", "Members of a group.", "group"),
    GROUP_LAG_RECORDS(
            MetricSection.GROUPS,
            GAUGE,
            "lograft_group_lag_records",
            "Committed records that a group has yet to read; `partition` only with group.lag.partitions=true.",
            "group",
            "topic",
            "partition"),
    GROUP_LAG_SECONDS(
            MetricSection.GROUPS,
            GAUGE,
            "lograft_group_lag_seconds",
            "About how long ago the oldest record was written that a group has yet to read; `partition` as above.",
            "group",
            "topic",
            "partition"),
    GROUPS_LEFT_OUT(
            MetricSection.GROUPS,
            GAUGE,
            "lograft_group_lag_left_out",
            "Groups that are not shown, because of group.lag.series.max."),
    GROUP_REBALANCES(
            MetricSection.GROUPS,
            COUNTER,
            "lograft_group_rebalances_total",
            "Times that this node gave the partitions of a group to other members than before."),
    GROUP_STATE(
            MetricSection.GROUPS,
            GAUGE,
            "lograft_group_state_bytes",
            "Estimated memory of the groups that this node coordinates or replicates."),

    MEMORY_USED(MetricSection.MEMORY, GAUGE, "lograft_memory_pool_used_bytes", "Bytes reserved or in use.", "pool"),
    MEMORY_LIMIT(MetricSection.MEMORY, GAUGE, "lograft_memory_pool_limit_bytes", "Size of the pool.", "pool"),
    MEMORY_WAITERS(MetricSection.MEMORY, GAUGE, "lograft_memory_pool_waiters", "Streams that wait for memory.", "pool"),
    PRODUCER_EVICTIONS(
            MetricSection.MEMORY,
            COUNTER,
            "lograft_producer_evictions_total",
            "Producer entries that were dropped before they expired, to stay within producer.state.bytes.max."),
    MEMORY_REJECTIONS(
            MetricSection.MEMORY,
            COUNTER,
            "lograft_memory_rejections_total",
            "Connections and calls that were refused or ended to stay within a pool."),

    GATEWAY_OPEN(
            MetricSection.GATEWAY,
            GAUGE,
            "lograft_gateway_open",
            "Publishes, publish streams and subscriptions that are open on this node."),
    GATEWAY_PUBLISHED(
            MetricSection.GATEWAY,
            GAUGE,
            "lograft_gateway_published_bytes",
            "Bytes of published records that wait for their acknowledgement."),
    GATEWAY_FETCHED(
            MetricSection.GATEWAY,
            GAUGE,
            "lograft_gateway_fetched_bytes",
            "Bytes of fetched records that wait for their subscribers."),
    PUBLISHED_BYTES(
            MetricSection.GATEWAY,
            COUNTER,
            "lograft_published_bytes_total",
            "Bytes of publish requests that this node took as a gateway."),
    DELIVERED_BYTES(
            MetricSection.GATEWAY,
            COUNTER,
            "lograft_delivered_bytes_total",
            "Bytes of records that this node delivered to subscribers as a gateway."),

    RESIDENT_MEMORY(
            MetricSection.PROCESS,
            GAUGE,
            "process_resident_memory_bytes",
            "Memory of the process that is in RAM; -1 where the system does not tell."),
    GC_SECONDS(MetricSection.PROCESS, COUNTER, "jvm_gc_seconds_total", "Time spent in garbage collection.", "gc"),
    GC_COUNT(MetricSection.PROCESS, COUNTER, "jvm_gc_collections_total", "Garbage collections.", "gc"),
    CPU_USAGE(
            MetricSection.PROCESS,
            GAUGE,
            "process_cpu_usage",
            "Share of the machine's processors that the process uses, 0 to 1."),
    CPU_TIME(
            MetricSection.PROCESS,
            COUNTER,
            "process_cpu_time_ns_total",
            "Processor time of the process, in nanoseconds."),
    START_TIME(
            MetricSection.PROCESS,
            GAUGE,
            "process_start_time_seconds",
            "When the process began, in seconds since 1970."),
    UPTIME(MetricSection.PROCESS, GAUGE, "process_uptime_seconds", "How long the process has run."),
    OPEN_FILES(MetricSection.PROCESS, GAUGE, "process_files_open_files", "Files and connections that are open."),
    MAX_FILES(MetricSection.PROCESS, GAUGE, "process_files_max_files", "How many of them the system allows."),
    SYSTEM_CPUS(MetricSection.PROCESS, GAUGE, "system_cpu_count", "Processors that the JVM may use."),
    SYSTEM_CPU_USAGE(
            MetricSection.PROCESS,
            GAUGE,
            "system_cpu_usage",
            "Share of the machine's processors that is in use, 0 to 1."),
    SYSTEM_LOAD(MetricSection.PROCESS, GAUGE, "system_load_average_1m", "Load of the machine."),
    HEAP_USED(MetricSection.PROCESS, GAUGE, "jvm_memory_used_bytes", "Memory in use.", "area", "id"),
    HEAP_COMMITTED(
            MetricSection.PROCESS, GAUGE, "jvm_memory_committed_bytes", "Memory that the JVM holds.", "area", "id"),
    HEAP_MAX(
            MetricSection.PROCESS,
            GAUGE,
            "jvm_memory_max_bytes",
            "Memory that the JVM may use, -1 without a limit.",
            "area",
            "id"),
    BUFFERS(MetricSection.PROCESS, GAUGE, "jvm_buffer_count_buffers", "Buffers outside the heap.", "id"),
    BUFFERS_USED(MetricSection.PROCESS, GAUGE, "jvm_buffer_memory_used_bytes", "Memory of these buffers.", "id"),
    BUFFERS_CAPACITY(
            MetricSection.PROCESS, GAUGE, "jvm_buffer_total_capacity_bytes", "Capacity of these buffers.", "id"),
    THREADS(MetricSection.PROCESS, GAUGE, "jvm_threads_live_threads", "Threads."),
    THREADS_DAEMON(
            MetricSection.PROCESS, GAUGE, "jvm_threads_daemon_threads", "Threads that do not keep the process alive."),
    THREADS_PEAK(MetricSection.PROCESS, GAUGE, "jvm_threads_peak_threads", "Most threads that there were at a time."),
    THREADS_STARTED(MetricSection.PROCESS, COUNTER, "jvm_threads_started_threads_total", "Threads ever started."),
    THREAD_STATES(MetricSection.PROCESS, GAUGE, "jvm_threads_states_threads", "Threads by what they do.", "state"),
    CLASSES(MetricSection.PROCESS, GAUGE, "jvm_classes_loaded_classes", "Classes that are loaded."),
    CLASSES_LOADED(MetricSection.PROCESS, COUNTER, "jvm_classes_loaded_count_classes_total", "Classes ever loaded."),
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
