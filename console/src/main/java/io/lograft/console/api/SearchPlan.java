package io.lograft.console.api;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.base.text.Values;
import io.lograft.client.Admin;
import io.lograft.client.OffsetAndTimestamp;
import io.lograft.diagnostics.lag.LogRanges;
import io.lograft.proto.v1.PartitionStart;
import io.lograft.proto.v1.Position;
import io.lograft.proto.v1.SubscribeStart;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Which offsets a search reads.
 *
 * @param partition -1 for all
 * @param at the offset or time to start from
 */
record SearchPlan(String topic, int partition, String from, long at, String filter, int limit, boolean readCommitted) {
    /** Shared evenly by the partitions. */
    static final int SCANNED_MAX = 100_000;

    private static final int FILTER_LENGTH_MAX = 200;
    private static final int LIMIT_MAX = 500;

    /**
     * The subscription.
     *
     * @param partial whether it leaves out some of the requested records
     * @param offline how many partitions have no leader
     * @param heldBack how many offsets it leaves out because of open transactions
     */
    record Ranges(SubscribeStart start, boolean partial, int offline, long heldBack) {}

    static SearchPlan of(Query query) {
        String from = query.only("topic", "partition", "from", "at", "filter", "limit", "isolation")
                .choice("from", "newest", "earliest", "offset", "time", "tail");
        String filter = query.optional("filter");
        if (filter.length() > FILTER_LENGTH_MAX) {
            throw Query.invalid("filter has " + filter.length() + " characters; give at most " + FILTER_LENGTH_MAX);
        }
        return new SearchPlan(
                query.required("topic"),
                (int) query.number("partition", 0, Integer.MAX_VALUE, -1),
                from,
                from.equals("offset") || from.equals("time") ? query.number("at", 0, Long.MAX_VALUE) : 0,
                filter,
                (int) query.number("limit", 1, LIMIT_MAX, 50),
                query.choice("isolation", "read_committed", "read_uncommitted").equals("read_committed"));
    }

    boolean isTail() {
        return from.equals("tail");
    }

    boolean keepsNewest() {
        return isTail() || from.equals("newest");
    }

    CompletableFuture<Ranges> resolve(Admin admin) {
        return admin.describeTopic(topic).thenCompose(described -> {
            int count = described.partitions().size();
            if (partition >= count) {
                throw new LograftException(
                        ErrorCode.UNKNOWN_PARTITION,
                        "topic " + Values.shown(topic) + " has no partition " + partition + "; give 0 to "
                                + (count - 1));
            }
            return LogRanges.of(admin, List.of(described), id -> partition < 0 || id.partition() == partition)
                    .thenCompose(all -> (readCommitted ? all.committed(admin) : CompletableFuture.completedFuture(all))
                            .thenCombine(
                                    times(admin, all),
                                    (logs, times) -> ranges(
                                            logs, times, partition < 0 ? count : 1, all.total() - logs.total())));
        });
    }

    private CompletableFuture<Map<TopicPartition, OffsetAndTimestamp>> times(Admin admin, LogRanges logs) {
        return from.equals("time") && !logs.ends().isEmpty()
                ? admin.offsetsForTimes(logs.ends().keySet().stream().collect(Collectors.toMap(id -> id, id -> at)))
                : CompletableFuture.completedFuture(Map.of());
    }

    private Ranges ranges(
            LogRanges logs, Map<TopicPartition, OffsetAndTimestamp> times, int partitions, long heldBack) {
        long share = Math.max(1, SCANNED_MAX / partitions);
        // Transaction markers take offsets too.
        long window = filter.isEmpty() ? Math.min(share, 2L * limit) : share;
        SubscribeStart.Builder start =
                SubscribeStart.newBuilder().setTopic(topic).setReadUncommitted(!readCommitted);
        boolean partial = false;
        for (Map.Entry<TopicPartition, Long> log : logs.ends().entrySet()) {
            long end = log.getValue();
            OffsetAndTimestamp timed = times.get(log.getKey());
            long wanted = from.equals("time") ? (timed == null ? end : timed.offset()) : at;
            long first = Math.min(end, Math.max(wanted, logs.starts().getOrDefault(log.getKey(), 0L)));
            long count = Math.min(window, end - first);
            long begin = keepsNewest() ? end - count : first;
            PartitionStart.Builder range =
                    PartitionStart.newBuilder().setPartition(log.getKey().partition());
            if (isTail()) {
                start.addPartitions(range.setStart(offset(end)));
            } else if (count > 0) {
                start.addPartitions(range.setStart(offset(begin)).setStop(offset(begin + count)));
                partial |= count < end - first;
            }
        }
        return new Ranges(start.build(), partial, partitions - logs.ends().size(), isTail() ? 0 : heldBack);
    }

    private static Position offset(long offset) {
        return Position.newBuilder().setOffset(offset).build();
    }
}
